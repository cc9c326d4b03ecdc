/// @file serve_command.hpp
/// `skidpad serve`: shows the runs below a folder, including those in progress, in a browser and as metrics for Prometheus.
/// Promise: it only reads, and only below the folder. Recorded files are served as plain text, never as web pages, except for skidpad's
/// reports.
#pragma once

#include <string>

namespace skidpad::cli {

struct ServeCommand {
  std::string directory = "run";
  std::string listen = "127.0.0.1:8080";
};

/// Serves until a stop signal, and then returns 0.
int serve(const ServeCommand& command);

}  // namespace skidpad::cli
