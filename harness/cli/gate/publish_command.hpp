/// @file publish_command.hpp
/// `skidpad publish` adds a version of a template to a catalog once it has passed the gate. `skidpad withdraw` takes a version out of use.
#pragma once

#include <string>

#include "harness/cli/gate/gate_command.hpp"

namespace skidpad::cli {

struct CatalogCommand {
  std::string catalog;
  std::string name;      ///< the template's folder, such as k8s; "": the template with the same title
  std::string version;   ///< for `withdraw`: a number or a name
  std::string reason;    ///< for `withdraw`
  std::string key;       ///< for `withdraw`: the private key
  GateCommand evidence;  ///< for `publish`: the same inputs as for `verify`
};

/// Exit code: 0 published, 1 refused.
int publish(const Installation& installation, const CatalogCommand& command);
int withdraw(const CatalogCommand& command);

}  // namespace skidpad::cli
