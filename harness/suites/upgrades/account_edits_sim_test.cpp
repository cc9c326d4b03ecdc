// What the guarantees of pauses, history, managed objects and migrations must notice in a record that had passed.
#include "harness/suites/testing/record_edits.hpp"
#include "harness/suites/upgrades/account_events.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades::account_edits {
namespace {

using namespace edits;
using namespace guarantee;

const Base paused{.scenarios = {"upgrade-paused-within-a-component"}};
const Base pruned{.scenarios = {"upgrade-prunes"}};
const Base migrated{.scenarios = {"upgrade-migrates-once"}};

EDIT(upgrade_pauses, the_status_does_not_say_so, paused) {
  e.change<UpgradeAccount>([](auto& it) { it.paused = false; });
}
EDIT(upgrade_pauses, a_kubelet_changes_meanwhile, paused) {
  const UpgradeAccount rest = e.first<UpgradeAccount>([](auto& it) { return it.paused; });
  e.add(rest.time + 10s, "kubelet/worker-1", InstanceSeen{.version = rest.going_to, .runs = true, .ready = true});
}
EDIT_EVIDENCE(upgrade_pauses, the_pause_was_not_seen, paused) { e.drop<UpgradeAccount>(); }

EDIT(upgrade_history_true, somebody_else_asked, paused) {
  e.change<UpgradeAccount>([](auto& it) { it.asked_by = {"alice"}; });
}
EDIT(upgrade_history_true, an_upgrade_has_no_end, paused) {
  e.change_one(e.last<UpgradeAccount>(), [](auto& it) { it.entries.front().completed = 0; });
}
EDIT(upgrade_history_true, an_entry_is_lost, paused) {
  e.change_one(e.last<UpgradeAccount>(), [](auto& it) { it.entries.pop_back(); });
}

EDIT(pruned_after_success, nothing_is_pruned, pruned) {
  e.drop<SystemObject>([](auto& it) { return it.gone; });
}
EDIT(pruned_after_success, an_unlabelled_object_goes, pruned) {
  e.add(e.last<SystemObject>().time, "ConfigMap/bystander", SystemObject{.gone = true});
}
EDIT(pruned_after_success, a_rollback_prunes, pruned) {
  e.add(e.last<ClusterVersion>([](auto& it) { return it.back; }).time, "ConfigMap/dropped", SystemObject{.managed = true, .gone = true});
}
EDIT_EVIDENCE(pruned_after_success, no_object_was_seen, pruned) { e.drop<SystemObject>(); }

EDIT(migrated_once, it_runs_again, migrated) {
  const MigrationJob job = e.last<MigrationJob>();
  e.add(job.time + 1s, job.subject, MigrationJob{.uid = "another"});
}
EDIT(migrated_once, it_never_succeeds, migrated) {
  e.change<MigrationJob>([](auto& it) { it.failed = std::exchange(it.succeeded, false) || it.failed; });
}
EDIT_EVIDENCE(migrated_once, no_job_was_seen, migrated) { e.drop<MigrationJob>(); }

}  // namespace
}  // namespace skidpad::suites::upgrades::account_edits
