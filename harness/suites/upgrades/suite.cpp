#include "harness/suites/upgrades/suite.hpp"

#include "harness/scenario/running/watcher.hpp"
#include "harness/suites/upgrades/faults.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {
namespace {

void add_end_facts(const JudgedRun& run, EndFacts& facts) {
  for (const ClusterVersion* const status : run.all<ClusterVersion>()) {
    facts["cluster_version of " + status->subject + ", version"] = status->version;
    facts["cluster_version of " + status->subject + ", desired"] = status->desired;
    if (const std::string etcd = status->of_etcd().version.value_or(""); !etcd.empty()) facts["release of the cluster's etcd"] = etcd;
  }
}

}  // namespace

const Suite& suite() {
  using namespace guarantee;
  using namespace fault::types;
  static const Suite described{
      .name = "upgrades",
      .guarantees = {&releases_in_order, &release_status_truthful, &upgrades_whole, &upgrades_patient, &upgrades_careful,
                     &upgrade_completes, &upgrade_taken_back, &only_differences_exchanged, &api_served_through_upgrades,
                     &component_settings_kept, &upgrade_pauses, &upgrade_history_true, &pruned_after_success, &migrated_once},
      .waivers = waivers(),
      .event_formats = event_formats,
      .watcher = watcher_for,
      .faults = {owner_upgrade, upgrade_cluster, set_flag},
      .hints = &hints(),
      .add_end_facts = add_end_facts,
      .end_facts =
          {
              {"cluster_version of version, FIELD", "the ClusterVersion's last `version` or `desired`"},
              {"release of the cluster's etcd", "the version that the version operator last reported"},
          },
      .interrupted_upgrade = interrupted_upgrade_of,
  };
  return described;
}

}  // namespace skidpad::suites::upgrades
