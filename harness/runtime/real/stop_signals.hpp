/// @file stop_signals.hpp
/// Ctrl-C and SIGTERM for a simulated run, which has no event loop that could wait for them.
#pragma once

namespace skidpad::runtime {

/// From now on the first SIGINT or SIGTERM is only noted; a second ends the process at once, as on driver process.
void catch_stop_signals();
bool stop_signal_caught();

}  // namespace skidpad::runtime
