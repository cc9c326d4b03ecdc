/// @file manual_page.hpp
/// skidpad(1), written from the command line's own description.
#pragma once

#include <string>
#include <string_view>

namespace CLI {
class App;
}

namespace skidpad::cli {

/// Uses the macros of man(7). The app's description is "NAME: what it is", and its footer lists the exit codes.
std::string manual_page(const CLI::App& app, std::string_view version);

}  // namespace skidpad::cli
