/// @file skidpad_command.hpp
/// The program `skidpad` of this build, as a child of a benchmark.
#pragma once

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "harness/cli/installation.hpp"

namespace skidpad {

inline std::string skidpad_program() { return std::filesystem::path(cli::find_installation().bin_directory).parent_path() / "skidpad"; }

/// @param output_file  for what it prints; "": standard error, since standard output is the benchmark's own
inline pid_t start_skidpad(std::vector<std::string> arguments, const std::string& output_file = "") {
  arguments.insert(arguments.begin(), skidpad_program());
  std::vector<char*> words;
  words.reserve(arguments.size() + 1);
  for (std::string& argument : arguments) words.push_back(argument.data());
  words.push_back(nullptr);
  const pid_t child = ::fork();
  if (child != 0) return child;
  ::dup2(output_file.empty() ? STDERR_FILENO : ::creat(output_file.c_str(), 0600), STDOUT_FILENO);
  ::execv(words[0], words.data());
  ::_exit(127);
}

inline int exit_code_of(pid_t child) {
  int status = 0;
  ::waitpid(child, &status, 0);
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128;
}

inline int run_skidpad(std::vector<std::string> arguments, const std::string& output_file = "") {
  return exit_code_of(start_skidpad(std::move(arguments), output_file));
}

/// @param process  its folder in /proc
inline double resident_mib_of(const std::filesystem::path& process) {
  std::ifstream status(process / "status");
  for (std::string line; std::getline(status, line);) {
    if (line.starts_with("VmRSS:")) return std::stod(line.substr(6)) / 1024;
  }
  return 0;
}

}  // namespace skidpad
