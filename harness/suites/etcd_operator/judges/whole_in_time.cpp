// The operator soon brings its cluster to full size, as long as the cluster serves, is not paused and has enough workers. Nothing is left
// of a member that it removed.
#include "harness/history/etcd_patience.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

Findings judge_whole(const Observed& run) {
  Findings found;
  const Duration allowed = 1min + history::etcd_member_patience(run.timers) + run.look;
  LastingConditions wanting(found, "too_few", allowed), starting(found, "never_served", allowed);
  std::set<std::string> hosts;
  const bool are_hosts_known = !run.workers().empty();
  const EtcdMembers* look = nullptr;
  bool is_paused = false, has_served = false, has_run = false;
  for (const Seen& event : run.events) {
    if (const ObjectSeen* const worker = event.worker()) {
      if (worker->is_healthy() && !worker->unschedulable) hosts.insert(worker->name());
      else hosts.erase(worker->name());
    } else if (const auto* const status = event.as<ClusterStatus>()) {
      is_paused = status->paused;
    } else if (const auto* const pods = event.as<MemberPods>()) {
      has_run = has_run || std::ranges::count(pods->pods, "Running", &MemberPods::Pod::phase) > 0;
    } else if (const auto* const members = event.as<EtcdMembers>()) {
      look = members;
      has_served = has_served || look->serves;
    } else {
      continue;
    }
    const bool could_grow =
        look != nullptr && look->serves && !is_paused &&
        (are_hosts_known ? std::ssize(hosts) : run.topology("workers").value_or(look->wanted.value_or(0))) >= look->wanted;
    wanting.set("etcd", event.time,
                could_grow && look->serving_count() < look->wanted ? "the cluster had fewer members than its spec" : "");
    starting.set("etcd", event.time, has_run && !has_served ? "members ran, and the cluster never served" : "");
  }
  wanting.end(run.end);
  if (!has_served) starting.end(run.end);
  return look == nullptr ? held_by_members(run, found, "") : found.held("the cluster had all its members, or regained them in time");
}

/// Finds leftovers of removed members: a pod that still runs, or a Secret with keys that are still valid.
Findings judge_cleared(const Observed& run) {
  Findings found;
  LastingConditions left(found, "left_over", run.look), ending(found, "never_ends", run.look);
  std::set<std::string> members, gone;
  const MemberPods* objects = nullptr;
  for (const Seen& event : run.events) {
    const auto* const look = event.as<EtcdMembers>();
    if (look != nullptr && look->serves) {
      gone.merge(members);
      members.clear();
      for (const Member& member : look->members) members.insert(member.name);
      std::erase_if(gone, [&](const std::string& name) {
        if (members.contains(name)) left.set(name, event.time, ""), ending.set(name, event.time, "");
        return name.empty() || members.contains(name);
      });
    } else if (event.as<MemberPods>() != nullptr) {
      objects = event.as<MemberPods>();
    } else {
      continue;
    }
    for (const std::string& name : objects == nullptr ? std::set<std::string>() : gone) {
      const auto is_its = [&name](const std::string& object) { return object == name || object.starts_with(name + "-"); };
      const auto pod = std::ranges::find_if(objects->pods, is_its, &MemberPods::Pod::name);
      const auto secret = std::ranges::find_if(objects->secrets, is_its);
      const bool has_pod = pod != objects->pods.end();
      const std::string object = has_pod && !pod->deleting ? pod->name : secret != objects->secrets.end() ? *secret : "";
      left.keep(name, event.time, object.empty() ? "" : object + " was still there, and " + name + " was no longer a member",
                has_pod ? pod->node : "");
      ending.set(name, event.time, has_pod && pod->deleting ? pod->name + " was stuck terminating" : "", has_pod ? pod->node : "");
    }
  }
  left.end(run.end);
  ending.end(run.end);
  return gone.empty() ? found.nothing_to_judge("no member was ever removed")
                      : found.held("nothing was left of " + counted(gone.size(), "member"));
}

}  // namespace

const GuaranteeType guarantee::etcd_whole_in_time{
    .name = "etcd_whole_in_time",
    .claim = "The etcd operator restored its cluster to full size within a minute whenever that was possible",
    .when = "the etcd operator runs",
    .details = "Applies while there are enough workers. The time for which unresponsive members are tolerated is added.",
    .judge = judge_whole};

const GuaranteeType guarantee::etcd_members_cleared{.name = "etcd_members_cleared",
                                                    .claim = "The etcd operator deleted the pods and Secrets of removed members",
                                                    .when = "a member was removed",
                                                    .details = "Compares `etcd_pods` with `etcd_members`.",
                                                    .judge = judge_cleared};

}  // namespace skidpad::suites::etcd_operator
