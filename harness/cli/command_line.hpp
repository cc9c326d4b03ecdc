/// @file command_line.hpp
/// The command line of skidpad: parses it, runs the command that it names, and turns errors into exit codes.
#pragma once

namespace skidpad::cli {

/// What the program does when it is called as `skidpad`.
/// @return  0 pass, 1 fail, 2 unknown, 3 not applicable, 64 bad input, 130 interrupted.
int command_line_main(int argument_count, char** arguments);

}  // namespace skidpad::cli
