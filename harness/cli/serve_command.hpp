/// @file serve_command.hpp
/// `skidpad serve`: the runs below a folder in a browser, those that go on among them, and as metrics for Prometheus.
/// Promise: reads only, and only below the folder. What was recorded arrives as text, never as a page of its own, except for skidpad's
/// reports.
#pragma once

#include <string>

namespace skidpad::cli {

struct ServeCommand {
  std::string directory = "run";
  std::string listen = "127.0.0.1:8080";
};

/// Until a stop signal; then 0.
int serve(const ServeCommand& command);

}  // namespace skidpad::cli
