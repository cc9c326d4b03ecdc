/// @file redfish_settings.hpp
/// The scenario's key `redfish`: how fence agents in the cluster get at the power of its machines.
#pragma once

#include <string>

#include "harness/language/rules.hpp"

namespace skidpad::scenario {

struct RedfishSettings {
  std::string namespace_name;
  std::string secret = "skidpad-redfish";
  friend bool operator==(const RedfishSettings&, const RedfishSettings&) = default;
};

template <class Visitor>
void describe(Visitor& visit, RedfishSettings& it) {
  using language::Field, language::Need;
  visit.field(Field{"namespace", Need::required,
                    "namespace of the Service `skidpad-redfish` (HTTPS, port 443) and of the Secrets; created if it is missing. A node's "
                    "system is `/redfish/v1/Systems/NODE`"},
              it.namespace_name, language::name_rule());
  visit.field(Field{"secret", Need::optional,
                    "name of a Secret with the parameters of `fence_redfish`: `--ip`, `--ipport`, `--username`, `--password` and "
                    "`--ssl-insecure`. For other clients, the Secret `NAME-login` has `url`, `username`, `password` and `ca.crt`"},
              it.secret, language::name_rule());
}

}  // namespace skidpad::scenario
