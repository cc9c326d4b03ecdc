// What the guarantees of upgrades must notice in a record that had passed.
#include "harness/suites/core/judges.hpp"
#include "harness/history/rollout_state.hpp"
#include "harness/suites/testing/record_edits.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {
namespace {

using namespace edits;
using namespace guarantee;
using core::guarantee::no_outage_without_cause;

/// Three API servers go to the next minor version, and back.
const Base taken_back{.scenarios = {"upgrade-on-trial", "upgrade-cancelled-at-a-node"}, .asks = {&upgrade_taken_back}};
const Base paused{.scenarios = {"upgrade-paused-on-trial"}};
const Base with_etcd{.scenarios = {"upgrade-of-sole-etcd", "upgrade-with-etcd"}};

const std::string status = "version";

/// From the first status of the upgrade to its last.
Interval upgrade(Editor& e) {
  const auto all = e.all<ClusterVersion>([](auto& it) { return !it.going_to.empty(); });
  return {all.front().time, all.back().time};
}
std::string old_release(Editor& e) { return e.state<ClusterVersion>(status, upgrade(e).begin).version; }
std::string new_release(Editor& e) { return e.state<ClusterVersion>(status, upgrade(e).begin).going_to; }
/// One that runs before the upgrade.
InstanceSeen any_instance(Editor& e, const std::string& component) {
  return e.any<InstanceSeen>(
      [&](auto& it) { return it.subject.starts_with(component + "/") && it.ready && it.time < e.run.faults.front().injected; });
}
void take_away(Editor& e, const std::string& instance, Interval time) {
  e.change_during<InstanceSeen>(instance, time, [](auto& it) { it.gone = true; });
}

EDIT(no_outage_without_cause, etcd_loses_its_quorum_in_an_upgrade, taken_back) { e.outage("etcd", e.within(upgrade(e), 1min)); }
EDIT(no_outage_without_cause, a_worker_is_not_ready_through_an_upgrade_of_the_api_servers, taken_back) {
  e.not_ready("worker-1", upgrade(e));
}

EDIT(releases_in_order, a_component_goes_before_the_api_servers, taken_back) {
  const std::string instance = any_instance(e, e.pick(std::vector{"kubelet", "kube-scheduler", "kube-controller-manager"})).subject;
  e.change_during<InstanceSeen>(instance, from(e.calm().begin), [release = new_release(e)](auto& it) { it.version = release; });
}
EDIT(releases_in_order, two_api_servers_go_at_once, taken_back) {
  const Interval time = e.within({upgrade(e).begin, upgrade(e).begin + 2s}, 1s);
  for (const std::string node : {"control-plane-2", "control-plane-3"}) {
    take_away(e, "kube-apiserver/" + node + "/kube-apiserver-" + node, time);
  }
}
EDIT(releases_in_order, etcd_goes_without_a_backup, with_etcd) {
  e.change<ClusterVersion>([](auto& it) {
    if (it.etcd) it.etcd->backup.clear();
  });
  e.change<UpgradeBackups>([](auto& it) { it.nodes.clear(); });
}
EDIT(only_differences_exchanged, an_instance_of_the_wanted_release_is_exchanged, with_etcd) {
  const Interval time = e.recovered(2s);
  take_away(e, e.last<InstanceSeen>([component = e.pick(std::vector{"kube-apiserver/", "kube-scheduler/", "kube-proxy/"})](auto& it) {
    return it.ready && it.subject.starts_with(component);
  }).subject,
            time);
}
EDIT(only_differences_exchanged, an_instance_is_exchanged_within_one_state_of_a_template, with_etcd) {
  const Interval time = e.recovered(2s);
  e.add(time.begin - 1ms, "cluster", history::RolloutState{.state = "Upgrading", .version = "1"});
  e.add(time.begin + 1ms, "cluster", history::RolloutState{.state = "Upgrading", .version = "1", .message = "goes on"});
  take_away(e, e.last<InstanceSeen>([](auto& it) { return it.ready && it.subject.starts_with("kube-scheduler/"); }).subject, time);
}
EDIT(component_settings_kept, the_only_flag_that_no_template_sets_is_lost, with_etcd) {
  e.change_one(e.last<WorkloadSeen>(), [&](auto& it) {
    std::erase(it.flags, e.pick(it.flags));
    for (const std::string& flag : it.flags) it.of_template.push_back(flag.substr(0, flag.find('=')));
  });
}
EDIT(api_served_through_upgrades, the_api_is_away_for_long, taken_back) { e.fail_probes(e.within(upgrade(e), 45s)); }
EDIT(component_settings_kept, a_flag_is_lost, with_etcd) {
  e.change_one(e.last<WorkloadSeen>(), [&](auto& it) { std::erase(it.flags, e.pick(it.flags)); });
}

EDIT(release_status_truthful, it_names_the_release_too_soon, with_etcd) {
  e.change_during<ClusterVersion>(status, from(e.within({upgrade(e).begin, upgrade(e).end - 5s}).begin),
                                  [](auto& it) { it.version = it.desired; });
}
EDIT(release_status_truthful, it_calls_the_kubelets_completed_too_soon, with_etcd) {
  e.change_during<ClusterVersion>(status, from(upgrade(e).begin + e.random.between(0s, 10s)), [](auto& it) {
    std::ranges::find(it.components, "kubelet", &ClusterVersion::Component::name)->state = "Completed";
  });
}
EDIT(release_status_truthful, it_keeps_an_old_failure, with_etcd) {
  e.change_during<ClusterVersion>(status, from(e.calm().begin), [](auto& it) { it.failure = "v1.31.1 was taken back"; });
}

EDIT(upgrades_whole, a_component_keeps_the_old_release, with_etcd) {
  e.change<InstanceSeen>([component = e.pick(std::vector{"kubelet/", "kube-scheduler/", "kube-proxy/"}), old = old_release(e)](auto& it) {
    it.version = it.subject.starts_with(component) ? old : it.version;
  });
}
EDIT(upgrades_whole, a_component_does_not_run_in_the_end, with_etcd) {
  e.change_during<InstanceSeen>(e.last<InstanceSeen>([](auto& it) { return it.ready && it.subject.starts_with("kube-proxy/"); }).subject,
                                from(upgrade(e).end + 1s), [](auto& it) { it.runs = it.ready = false; });
}
EDIT(upgrades_whole, it_goes_back_without_a_reason, taken_back) {
  e.change<ClusterVersion>(from(upgrade(e).begin), [release = new_release(e)](auto& it) { it.desired = release, it.failure.clear(); });
}
EDIT(upgrades_whole, an_api_server_goes_back_to_what_cannot_read_the_store, taken_back) {
  e.change<ReleaseOffered>([release = new_release(e)](auto& it) { it.storage_version += it.subject == release; });
  e.change<InstanceSeen>([](auto& it) { it.emulated.clear(); });
}
EDIT(upgrade_completes, it_is_given_up, paused) {
  e.change_during<ClusterVersion>(status, e.within(upgrade(e), 5s),
                                  [back = e.random.chance({1, 2})](auto& it) { it.back = back, it.halted = !back; });
}
EDIT(upgrade_completes, it_stands_still, paused) {
  e.drop<ClusterVersion>([time = e.within(upgrade(e)).begin](auto& it) { return it.time > time; });
}
EDIT(upgrade_completes, etcd_is_left_out, with_etcd) {
  e.change<ClusterVersion>([old = e.state<ClusterVersion>(status, upgrade(e).begin).etcd](auto& it) { it.etcd = old; });
}
EDIT(upgrade_taken_back, it_does_not_turn_back, taken_back) {
  e.change<ClusterVersion>([](auto& it) { it.back = false; });
}
EDIT(upgrade_taken_back, the_way_back_stands_still, taken_back) {
  e.drop<ClusterVersion>([time = e.any<ClusterVersion>([](auto& it) { return it.back; }).time](auto& it) { return it.time > time; });
}

EDIT(upgrades_patient, the_proving_time_is_cut_short, paused) {
  e.change<ClusterVersion>([](auto& it) {
    if (it.on_trial_ms) it.on_trial_ms = 600'000;
  });
}
EDIT(upgrades_patient, it_goes_on_during_a_pause, paused) {
  e.change<ClusterVersion>(from(e.first<ClusterVersion>([](auto& it) { return it.paused; }).time), [](auto& it) { it.paused = true; });
}
EDIT(upgrades_patient, etcd_gets_no_time, with_etcd) {
  e.change_one(e.last<ClusterVersion>([](auto& it) { return !it.of_etcd().to.empty(); }),
               [](auto& it) { it.etcd_back = it.etcd->to, it.etcd.reset(); });
}
EDIT(upgrades_careful, it_begins_on_a_sick_cluster, taken_back) { e.not_ready("worker-1", {e.calm(30s).begin, upgrade(e).begin + 1s}); }
EDIT(upgrades_careful, it_begins_while_etcd_has_no_member_to_spare, taken_back) {
  if (e.run.topology("etcd") < 3) throw Unfit("it never has one");
  e.change_during<Level>("etcd", {e.calm(30s).begin, upgrade(e).begin + 1s}, [](auto& it) { --it.healthy; });
}
EDIT(upgrades_careful, nobody_asked_for_it, with_etcd) {
  e.change<ClusterVersion>([](auto& it) { it.own_request = true; });
}
EDIT(upgrades_careful, it_goes_on_though_cancelled, with_etcd) {
  e.change_during<ClusterVersion>(status, from(e.within(upgrade(e), 10s).begin), [](auto& it) { it.cancelled = true; });
}
EDIT(upgrades_careful, the_backup_of_etcd_is_nowhere, with_etcd) {
  if (e.last<ClusterVersion>().of_etcd().backup.empty()) throw Unfit("no backup");
  e.change<UpgradeBackups>([](auto& it) { it.nodes.clear(); });
}

}  // namespace
}  // namespace skidpad::suites::upgrades
