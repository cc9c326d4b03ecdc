#include "harness/suites/etcd_operator/suite.hpp"

#include "harness/scenario/running/watcher.hpp"
#include "harness/suites/etcd_operator/faults.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

void add_end_facts(const JudgedRun& run, EndFacts& facts) {
  for (const ClusterStatus* const status : run.all<ClusterStatus>()) {
    const std::string of_it = "etcd_status of " + status->subject + ", ";
    facts[of_it + "available"] = status->available ? "true" : "false";
    facts[of_it + "ready"] = std::to_string(status->ready);
    facts[of_it + "voters"] = std::to_string(status->voters);
    facts[of_it + "version"] = status->version;
    facts[of_it + "phase"] = status->phase;
  }
  for (const RestoreStatus* const restore : run.all<RestoreStatus>()) {
    facts["etcd_restore of " + restore->subject + ", phase"] = restore->phase;
  }
}

}  // namespace

const Suite& suite() {
  using namespace guarantee;
  using namespace fault::types;
  static const Suite described{
      .name = "etcd operator",
      .guarantees = {&no_healthy_voter_removed,
                     &etcd_changed_one_by_one,
                     &no_needless_recovery,
                     &etcd_status_truthful,
                     &etcd_status_exact,
                     &recovery_grace_kept,
                     &old_cluster_ended,
                     &left_alone_without_quorum,
                     &left_alone_while_paused,
                     &upgrade_in_order,
                     &backups_kept,
                     &backups_on_time,
                     &backups_current,
                     &etcd_revisions_rise,
                     &restores_finish,
                     &etcd_whole_in_time,
                     &etcd_prompt,
                     &added_etcd_serves,
                     &single_backup_taken,
                     &etcd_defragmented,
                     &etcd_old_data_kept,
                     &etcd_members_cleared,
                     &etcd_changes_told,
                     &etcd_metrics_exact,
                     &etcd_keeps_serving},
      .waivers = waivers(),
      .event_formats = event_formats,
      .watcher = watcher_for,
      .faults = {change_etcd, add_etcd, empty_etcd_status, restore_etcd, backup_store, damage_backup, former_backup, back_up_etcd,
                 corrupt_data, corrupt_alarm, fragment_etcd, rush_etcd, etcd_times_out},
      .hints = &hints(),
      .add_end_facts = add_end_facts,
      .end_facts =
          {
              {"etcd_status of NAME, FIELD", "the EtcdCluster's last `available`, `ready`, `voters`, `version` or `phase`"},
              {"etcd_restore of NAME, phase", "the EtcdRestore's last phase"},
          },
  };
  return described;
}

}  // namespace skidpad::suites::etcd_operator
