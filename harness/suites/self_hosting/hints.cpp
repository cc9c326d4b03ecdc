// What exploration may do to the checkpointer.
#include "harness/explore/hints.hpp"
#include "harness/suites/self_hosting/faults.hpp"
#include "harness/suites/self_hosting/suite.hpp"

namespace skidpad::explore {
namespace {

/// The checkpointer has no leader, and runs on every node of a self-hosted control plane.
void add_checkpointer(std::vector<SideFault>& kinds, const Scenario& scenario) {
  for (const fault::Kind word : {types::stray_files, types::stray_secret}) {
    kinds.push_back({.kind = word, .target = "one_control_plane", .length = Length::long_one});
  }
  // Short-lived certificates would expire meanwhile.
  kinds.insert(kinds.end(), 2,
               {.kind = types::config_disk_full,
                .target = "one_control_plane",
                .length = scenario.topology.certificate_lifetime ? Length::brief : Length::long_one});
  kinds.insert(kinds.end(), 2,
               {.kind = types::kill_process, .target = "one_control_plane", .process = "checkpointer", .length = Length::of_its_own});
  kinds.insert(kinds.end(), 2, {.kind = types::mislead_checkpointer, .target = "one_control_plane"});
  for (const char* process : {"kube_scheduler", "kube_controller_manager"}) {
    kinds.push_back({.kind = types::fail_pods, .target = "one_control_plane", .process = process, .length = Length::of_its_own});
  }
}

bool hosts_itself(const Scenario& scenario) { return scenario.topology.hosting == scenario::Hosting::self_hosted; }

class SelfHostingHints final : public Hints {
 public:
  void add_side_faults(std::vector<SideFault>& all, const Scenario& scenario) const override {
    if (hosts_itself(scenario)) add_checkpointer(all, scenario);
  }

  void add_to_fault_profile(FaultProfile fault_profile, std::vector<Fault>& all, const Scenario& scenario, Random& random) const override {
    if (!hosts_itself(scenario)) return;
    if (fault_profile == FaultProfile::second_tries) all.push_back(trouble_with_calls("checkpointer", draw_error(random), std::nullopt));
    if (fault_profile == FaultProfile::bad && random.chance({2, 3})) {
      all.push_back(trouble_with_calls("checkpointer", "failing", runtime::Ratio{1, 8}));
    }
  }

  void add_bystanders(std::vector<Fault>& all, const Scenario& scenario, Random& random) const override {
    if (hosts_itself(scenario) && random.chance({1, 3})) all.push_back(optional_fault(types::stray_files, "all_control_planes"));
  }

  using Hints::is_fair;
  /// If a checkpointer is disturbed while it removes itself, nothing is left to finish the removal.
  bool is_fair(const scenario::Mishap& mishap, bool /*is_after_faults*/, const Scenario& /*base*/) const override {
    return !mishap.call.starts_with("REMOVE ") || mishap.call.find("pod-checkpointer") == std::string::npos;
  }
};

}  // namespace
}  // namespace skidpad::explore

const skidpad::explore::Hints& skidpad::suites::self_hosting::hints() {
  static const explore::SelfHostingHints all;
  return all;
}
