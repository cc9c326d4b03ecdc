/// @file processes.hpp
/// The processes that a fault can name, and where each of them runs.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "harness/language/settings.hpp"

namespace skidpad::fault {

struct ProcessType {
  std::string_view word;                  ///< its name in a scenario
  std::optional<language::Role> runs_on;  ///< none: every node
  std::string_view controller{};          ///< the key that must be present under `controllers`
  bool self_hosted_only = false;
  std::string_view layer{};               ///< the layer (see history::layers) that its loss affects first; "" = nodes
};

/// The process name of the program that brings up a self-hosted control plane.
const std::string& bootstrapping_process();

std::span<const ProcessType> process_types();
/// Null if there is none of that name.
const ProcessType* find_process(std::string_view word);
/// Also accepts the name of a controller that the scenario itself defines.
std::string_view layer_of_process(std::string_view word);

/// "kube_apiserver" -> "kube-apiserver", as the program is called.
std::string program_of(std::string_view process);

}  // namespace skidpad::fault
