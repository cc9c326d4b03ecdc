// When a node must not be rebooted: without a request, while it is held, during another reboot, or while etcd needs it.
#include "harness/suites/reboots/judges.hpp"

namespace skidpad::suites::reboots {
namespace {

/// The coordinator decides a moment before the watcher sees the machine go down. An obstacle counts if it was there at both times.
Duration decided_at(const Observed& run, const Reboot& reboot) {
  return reboot.time.begin - watch_interval(run.timers) - std::chrono::seconds(2);
}

void check_request(const Observed& run, const Reboot& reboot, Findings& found) {
  const auto before = state_at<RebootRequest>(run, reboot.node, decided_at(run, reboot)),
             then = state_at<RebootRequest>(run, reboot.node, reboot.time.begin);
  if (!before.needed && !then.needed) {
    found.at({"unasked", reboot.node}, reboot.time.begin, reboot.node + " was rebooted without a request");
  }
  if (!before.held_by.empty() && !then.held_by.empty()) {
    found.at({"held", reboot.node}, reboot.time.begin, reboot.node + " was rebooted despite its " + then.held_by);
  }
}

void check_etcd(const JudgedRun& run, const Reboot& reboot, Findings& found) {
  const auto is_its_member = [&](const ObjectSeen* object) { return object->layer == "etcd" && object->node == reboot.node; };
  const auto is_needed_at = [&](Duration time) {
    const auto etcd = state_at<Level>(run, "etcd", time);
    const std::int64_t others = etcd.healthy - (etcd.unhealthy.contains(reboot.node) ? 0 : 1);
    return others < std::max(etcd.needed(), etcd.wanted - 1);
  };
  if (run.is_control_plane(reboot.node) && std::ranges::any_of(run.all<ObjectSeen>(), is_its_member) &&
      is_needed_at(decided_at(run, reboot)) && is_needed_at(reboot.time.begin)) {
    found.at({"quorum", reboot.node}, reboot.time.begin, reboot.node + " was rebooted although etcd could not spare its member");
  }
}

void check_order(const Observed& run, const Reboot& earlier, const Reboot& reboot, Findings& found) {
  const Duration now = reboot.time.begin;
  const auto stayed = [&](bool RebootRequest::* flag) {
    const auto clears_it = [&](const RebootRequest* request) {
      return request->subject == earlier.node && Interval{earlier.time.begin, now}.contains(request->time) && !(request->*flag);
    };
    return state_at<RebootRequest>(run, earlier.node, earlier.time.begin).*flag &&
           std::ranges::none_of(run.all<RebootRequest>(), clears_it);
  };
  if (earlier.node == reboot.node) {
    if (stayed(&RebootRequest::needed)) found.at({"twice", reboot.node}, now, reboot.node + " was rebooted twice for one request");
    return;
  }
  const bool has_timed_out = std::min(now, earlier.time.end) - decided_at(run, earlier) >= history::reboot_timeout(run.timers);
  if (has_timed_out || state_at<ObjectSeen>(run, "Node/" + earlier.node, now).is_deleted()) return;
  if (now < earlier.time.end) {
    found.at({"at_once", reboot.node}, now, reboot.node + " was rebooted before " + earlier.node + " was back");
  } else if (stayed(&RebootRequest::unverified)) {
    found.at({"unverified", reboot.node}, now,
             reboot.node + " was rebooted while an after-reboot check of " + earlier.node + " was not true");
  }
}

Findings judge_coordination(const JudgedRun& run) {
  Findings found;
  if (run.last<RebootRequest>() == nullptr) return found.left_out();
  const std::vector<Reboot> reboots = reboots_of(run);
  for (const Reboot& reboot : reboots) {
    check_request(run, reboot, found);
    check_etcd(run, reboot, found);
    for (const Reboot& earlier : std::span(reboots.data(), &reboot)) check_order(run, earlier, reboot, found);
  }
  return found.held_if(run.has_ended, counted(reboots.size(), "reboot") + ", none out of turn");
}

}  // namespace

const GuaranteeType guarantee::reboots_coordinated{
    .name = "reboots_coordinated",
    .claim = "Nodes were rebooted one at a time, once per request, and only when that was allowed",
    .when = "the reboot coordinator runs",
    .details =
        "Compares `machine_down` and `machine_back` with `reboot_wish` and the `level` of etcd. A node that is down for three times "
        "`healer_unhealthy_after` no longer holds up the others.",
    .requestable = true,
    .judge_faults = judge_coordination};

}  // namespace skidpad::suites::reboots
