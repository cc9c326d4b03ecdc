/// @file helm_command.hpp
/// Runs the user's `helm`, version 3 or 4, against the run's cluster.
/// Promise: no variable of the user's environment leads it to another cluster.
#pragma once

#include "harness/scenario/probes/command_site.hpp"

namespace skidpad::scenario {

struct HelmEnd {
  bool exited = false;  ///< otherwise it never started, or hung
  std::string why;      ///< why it failed, on one line; "" if it did not
  std::string output;
};

class HelmCommand {
 public:
  /// @param timeout  for each hook
  HelmCommand(RunContext& run, std::string namespace_name, Duration timeout)
      : run_(run), site_(run), namespace_name_(std::move(namespace_name)), timeout_(timeout) {}

  /// @param words  the verb and its flags
  /// @param edits  as for with_edits(); empty for none
  Task<HelmEnd> run(std::vector<std::string> words, std::vector<std::string> arguments, Json edits);

 private:
  Task<runtime::Result<runtime::HostCommandEnd>> run_to_end(std::vector<std::string> words, std::vector<std::string> arguments, Json edits);
  Task<runtime::Result<void>> add_post_renderer(runtime::HostCommandSpec& spec, const Json& edits);

  RunContext& run_;
  probes::CommandSite site_;
  std::string namespace_name_;
  Duration timeout_;
};

/// Helm's error on one line. Whatever it quotes in braces is left out, because that may be a whole Secret.
std::string complaint_of_helm(const std::string& error_output);

}  // namespace skidpad::scenario
