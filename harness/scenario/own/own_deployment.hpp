/// @file own_deployment.hpp
/// One entry of `controllers.own`: a controller of the user's, named by its Deployment.
#pragma once

#include <optional>
#include <string>

#include "harness/language/rules.hpp"
#include "harness/scenario/own/conduct.hpp"

namespace skidpad::scenario {

struct OwnDeployment {
  std::string name;
  std::string deployment;            ///< "NAMESPACE/NAME"
  std::optional<std::string> lease;  ///< "NAMESPACE/NAME" or "none"; if absent, it is inferred from the calls
  Conduct conduct;
  friend bool operator==(const OwnDeployment&, const OwnDeployment&) = default;
};

language::TextRule own_name_rule();
language::TextRule namespaced_name_rule();
language::TextRule lease_rule();

template <class Visitor>
void describe(Visitor& visit, OwnDeployment& it) {
  using language::Field;
  using language::Need;
  visit.field(Field{"name", Need::required, "its name in reports and in faults: `process: NAME` and `target: NAME_leader`"}, it.name,
              own_name_rule());
  visit.field(Field{"deployment", Need::required,
                    "its Deployment as NAMESPACE/NAME, from `install` or already in the cluster. Its pods call the API through skidpad's "
                    "proxy until the run ends"},
              it.deployment, namespaced_name_rule());
  visit.field(Field{"lease", Need::optional,
                    "the Lease of its leader election as NAMESPACE/NAME, or `none` if it writes Leases only for its application; taken "
                    "from its calls when absent"},
              it.lease, lease_rule());
  describe_conduct(visit, it.conduct);
}

}  // namespace skidpad::scenario
