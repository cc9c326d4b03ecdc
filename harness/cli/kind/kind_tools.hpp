/// @file kind_tools.hpp
/// Finds and runs the program kind and its container engine.
/// Limits: what they print is shown only where they fail.
#pragma once

#include <string>
#include <vector>

namespace skidpad::cli {

inline constexpr std::string_view engine_advice = "apt-get install docker.io";
inline constexpr std::string_view kind_advice = "apt-get install golang-go && GOBIN=/usr/local/bin go install sigs.k8s.io/kind@latest";
inline constexpr std::string_view reach_advice = "use an engine that runs as root on this host";

struct CommandEnd {
  int code = 0;
  std::string output;
};

/// Runs a tool to completion, with this program's environment. Ctrl-C kills it, and throws runtime::Cancelled.
CommandEnd run_tool(std::vector<std::string> arguments);
/// Returns the tool's output. If the tool fails, prints the end of that output and throws.
std::string must_run(const std::vector<std::string>& arguments, const std::string& doing);

/// The path of the engine that kind uses: docker, podman or nerdctl; "" if there is none.
std::string find_engine();
/// The path of kind. If kind or a container engine is missing, throws UsageError with the command that installs it.
std::string find_kind();

/// The node image of a release, such as "kindest/node:v1.33.4", or as SKIDPAD_NODE_IMAGE says. The release "" means kind's default. The
/// result "" leaves the choice to kind.
std::string node_image(const std::string& release);
/// "v1.34.3" for "1.34.3".
std::string as_node_tag(const std::string& release);

}  // namespace skidpad::cli
