// When and where each waiver of upgrades excuses a violation.
#include "harness/suites/testing/waiver_case.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::waiver_cases::of_upgrades {
namespace {

using namespace upgrades::guarantee;
using upgrades::ClusterVersion;

const std::string old_release = "v1.32.0", new_release = "v1.33.0";

void write_instance(Timeline& run, Duration time, const std::string& subject, const std::string& release) {
  run.add(time, subject, upgrades::InstanceSeen{.version = release, .runs = true, .ready = true});
}
void write_api_server(Timeline& run, Duration time, const std::string& release) {
  write_instance(run, time, "kube-apiserver/control-plane-2/kube-apiserver", release);
}

void upgraded_in_a_minute(Timeline& run) {
  run.add(onset, "version", ClusterVersion{.desired = new_release, .version = old_release, .going_to = new_release});
  run.add(onset + 1min, "version", ClusterVersion{.desired = new_release, .version = new_release});
}

void upgrade_for_20_minutes(Timeline& run) {
  for (const Duration time : {onset, onset + 10min}) {
    run.add(time, "version", ClusterVersion{.desired = new_release, .version = old_release, .going_to = new_release});
  }
  run.add(onset + 20min, "version", ClusterVersion{.desired = new_release, .version = new_release});
}

void sole_member_upgraded(Timeline& run) {
  run.record.header.topology["etcd"] = "1";
  upgrade_for_20_minutes(run);
}

void sole_real_server_upgraded(Timeline& run) {
  run.record.header.topology["control_plane"] = "1";
  run.record.header.binaries["kube-apiserver"].owner = "--assets";
  upgraded_in_a_minute(run);
  write_outage(run, {onset, onset + 1min}, "api");
}

void flawed_release_tried(Timeline& run) {
  run.add(0s, new_release, upgrades::ReleaseOffered{.flaw = "never_ready"});
  upgrade_for_20_minutes(run);
}

void write_claimed_early(Timeline& run, const Spot& spot) {
  write_instance(run, spot.span(10s).begin, "kubelet/" + spot.where, old_release);
  run.add(spot.span(10s).end, "version", ClusterVersion{.desired = new_release, .version = new_release});
}
const Offence claimed_early{&release_status_truthful, "claimed_early", write_claimed_early};

void write_whole_late(Timeline& run, const Spot& spot) {
  run.inject(spot.over(195s).begin, std::nullopt, "kill_process", {spot.where}, "kubelet");
  write_absence(run, spot.over(195s), spot.where);
}
const Offence whole_late{&core::guarantee::whole_after_faults, "late", write_whole_late};

void write_api_unserved(Timeline& run, const Spot& spot) {
  write_api_server(run, 0s, old_release);
  write_api_server(run, spot.over(5s).end, new_release);
  run.gap(spot.over(5s), "api");
}
const Offence api_unserved{&api_served_through_upgrades, "downtime", write_api_unserved};

void write_etcd_given_up(Timeline& run, const Spot& spot) {
  run.add(0s, "version", ClusterVersion{});
  run.add(spot.span(10s).begin, "version", ClusterVersion{.etcd = ClusterVersion::Etcd{.version = "3.5.26", .to = "3.6.0"}});
  run.add(spot.span(10s).end, "version", ClusterVersion{.etcd_back = "3.6.0"});
}
const Offence etcd_given_up{&upgrades_patient, "etcd_given_up", write_etcd_given_up};

void write_rolled_back(Timeline& run, const Spot& spot) {
  const Interval time = spot.span(10s);
  run.add(0s, "version", ClusterVersion{.desired = old_release, .version = old_release});
  run.add(time.begin, "version", ClusterVersion{.desired = new_release, .version = old_release, .going_to = new_release});
  write_api_server(run, time.begin, new_release);
  write_api_server(run, time.end, old_release);
  run.add(time.end, "version",
          ClusterVersion{.desired = new_release, .version = old_release, .failure = "kube-apiserver did not become ready"});
}
const Offence rolled_back{&upgrades_whole, "sound_release", write_rolled_back};

void write_leftover(Timeline& run, const Spot& spot, const char* group) {
  run.add(spot.at, "", history::CleanupDone{.checked = true, .left = {{group, {"a file"}}}});
}
const Offence manifest_left{&core::guarantee::nothing_left_behind, "manifest",
                            [](Timeline& run, const Spot& spot) { write_leftover(run, spot, "rewritten_manifests"); }};
const Offence file_left{&core::guarantee::nothing_left_behind, "kubernetes_file",
                        [](Timeline& run, const Spot& spot) { write_leftover(run, spot, "kubernetes_files"); }};

const Names administrators_flags{"--feature-gates=A=true", "--emulated-version=1.31"};

void emulation_begins(Timeline& run) {
  upgrades::WorkloadSeen seen{.flags = administrators_flags};
  run.add(0s, "DaemonSet/kube-apiserver", seen);
  seen.flags.emplace_back("--emulated-version=1.32");
  run.add(onset, "DaemonSet/kube-apiserver", seen);
}

/// The flag is the administrator's own, unless the operator has added it by then.
void write_flag_lost(Timeline& run, const Spot& spot) {
  upgrades::WorkloadSeen seen{.flags = administrators_flags};
  seen.flags.emplace_back("--emulated-version=1.32");
  if (spot.at < onset) run.record.events.clear();
  if (run.record.events.empty()) run.add(0s, "DaemonSet/kube-apiserver", seen);
  std::erase(seen.flags, spot.where);
  run.add(spot.at, "DaemonSet/kube-apiserver", seen);
}
const Offence flag_lost{&component_settings_kept, "flag_lost", write_flag_lost};

const Cases cases{
    {.waiver = "manifests_upgraded", .impairment = upgraded_in_a_minute, .offence = manifest_left},
    {.waiver = "files_upgraded", .impairment = fault_once("owner_upgrade", {"worker-1"}), .offence = file_left},
    {.waiver = "nodes_rolled", .impairment = fault_once("owner_upgrade", {"worker-1"}), .offence = node_replaced, .elsewhere = "worker-2"},
    {.waiver = "instance_taken",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = claimed_early,
     .until = 1min,
     .elsewhere = "worker-2"},
    {.waiver = "being_upgraded", .impairment = upgraded_in_a_minute, .offence = whole_late, .from = -3s, .until = 1min + 10s},
    {.waiver = "instance_exchanged", .impairment = upgraded_in_a_minute, .offence = api_unanswered, .until = 1min + 10s, .longest = 60s},
    {.waiver = "nothing_to_fall_back_on",
     .impairment = sole_member_upgraded,
     .offence = etcd_outage,
     .from = -3s,
     .until = 20min + 10s,
     .longest = 15min},
    {.waiver = "upgraded_api_server_starts",
     .impairment = sole_real_server_upgraded,
     .offence = slow_recovery,
     .from = 30s,
     .until = 1min + 30s},
    {.waiver = "upgraded_api_server_awaited",
     .impairment = sole_real_server_upgraded,
     .offence = long_gap,
     .from = 30s,
     .until = 1min,
     .where = "api",
     .elsewhere = "web"},
    {.waiver = "release_flawed", .impairment = flawed_release_tried, .offence = api_outage, .until = 20min + 10s, .longest = 15min},
    {.waiver = "api_hit_in_upgrade",
     .impairment = fault_for(1min, "power_off", {"control-plane-1"}),
     .offence = api_unserved,
     .from = -3s,
     .until = 1min + 60s},
    {.waiver = "acts_on_old_view",
     .impairment = fault_for(1min, "stop_process", {"control-plane-1"}, "version_operator"),
     .offence = etcd_given_up,
     .until = 1min + 25s},
    {.waiver = "release_looked_bad",
     .impairment = fault_for(1min, "partition", {"control-plane-2"}),
     .offence = rolled_back,
     .until = 1min + 5min},
    {.waiver = "flag_not_administrators",
     .impairment = emulation_begins,
     .offence = flag_lost,
     .where = "--emulated-version=1.32",
     .elsewhere = administrators_flags[0]},
    {.waiver = "flag_not_administrators",
     .impairment = emulation_begins,
     .offence = flag_lost,
     .where = "--emulated-version=1.32",
     .elsewhere = administrators_flags[1]},
};

/// The verdict on an outage of real API servers with a limit of 4 s, in a run that is upgraded for a minute from the onset.
check::Verdict verdict_on_upgrade(const std::string& servers, Interval outage, bool is_etcd_down = false) {
  Timeline run;
  run.record.header.topology["control_plane"] = servers;
  run.record.header.binaries["kube-apiserver"].owner = "--assets";
  run.record.header.expectations.gap_max["api"] = 4s;
  upgraded_in_a_minute(run);
  write_outage(run, outage, "api");
  if (is_etcd_down) write_outage(run, outage, "etcd");
  run.gap(outage, "api");
  const history::RunRecord record = run.finished();
  return check::judge(core::guarantee::downtime_within_limit, check::JudgedRun(record), check::waivers()).verdict;
}

TEST(UpgradedApiServerAwaited, NeedsASoleInstance) {
  EXPECT_NE(verdict_on_upgrade("1", {onset, onset + 8s}), check::Verdict::fail);
  EXPECT_EQ(verdict_on_upgrade("3", {onset, onset + 8s}), check::Verdict::fail);
}

TEST(UpgradedApiServerAwaited, ExcusesNothingBeforeTheUpgradeOrLongAfterIt) {
  EXPECT_NE(verdict_on_upgrade("1", {onset - 3900ms, onset + 8s}), check::Verdict::fail);
  EXPECT_EQ(verdict_on_upgrade("1", {onset - 4100ms, onset + 8s}), check::Verdict::fail);
  EXPECT_NE(verdict_on_upgrade("1", {onset + 69900ms, onset + 80s}), check::Verdict::fail);
  EXPECT_EQ(verdict_on_upgrade("1", {onset + 70100ms, onset + 80s}), check::Verdict::fail);
}

TEST(UpgradedApiServerAwaited, AddsNothingToTheWaiverAfterAnOutageOfEtcd) {
  EXPECT_NE(verdict_on_upgrade("1", {onset, onset + 33900ms}, true), check::Verdict::fail);
  EXPECT_EQ(verdict_on_upgrade("1", {onset, onset + 34100ms}, true), check::Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::waiver_cases::of_upgrades
