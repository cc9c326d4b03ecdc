// Whenever the mover reports Settled, the cluster matches the spec. By the end of the run it has reported Settled.
#include "harness/suites/planes/judges.hpp"

namespace skidpad::suites::planes {
namespace {

std::int64_t count_role(const PlanesLook& look, std::string_view role) {
  return std::ranges::count_if(look.machines, [role](const auto& machine) { return machine.second.role == role; });
}

std::string wrong_count(const DesiredTopology& desired, const PlanesLook& look) {
  const bool is_separated = desired.type == "separated-planes";
  const std::int64_t workers = count_role(look, "worker"),
                     dedicated = is_separated ? desired.etcd : std::max<std::int64_t>(0, desired.etcd - desired.control_plane);
  const std::tuple<const char*, std::int64_t, std::int64_t> counts[] = {
      {"etcd member", std::ssize(look.members), desired.etcd},
      {"machine with a voter",
       std::ranges::count_if(look.machines,
                             [&look](const auto& one) {
    return look.members.contains(one.second.address) && look.members.at(one.second.address) == "voter";
  }),
       desired.etcd},
      {"etcd machine", count_role(look, "etcd"), dedicated},
      {"control-plane machine", count_role(look, "control-plane"), desired.control_plane},
      {"worker", workers, desired.workers.value_or(std::max<std::int64_t>(workers, is_separated ? 1 : 0))}};
  for (const auto& [what, seen, wanted] : counts) {
    if (seen != wanted) {
      return "the count of \"" + std::string(what) + "\" was " + std::to_string(seen) + " instead of " + std::to_string(wanted);
    }
  }
  return "";
}

std::string wrong_machine(const DesiredTopology& desired, const PlanesLook& look, const PlanesLook::Machine& machine) {
  if (machine.role.empty()) return "had a Node and no machine";
  if (machine.standby) return "was not back in service";
  const bool has_member = look.members.contains(machine.address), has_api = machine.role == "control-plane";
  const bool takes_pods = machine.role == "worker" || (has_api && (desired.type == "standalone" || count_role(look, "worker") == 0));
  if (machine.role == "etcd" && !has_member) return "had no member";
  for (const auto& [plane, belongs] :
       {std::pair("control-plane", has_api), std::pair("etcd", has_member), std::pair("worker", takes_pods)}) {
    if ((std::ranges::count(machine.planes, plane) > 0) != belongs) {
      return std::string(belongs ? "lacked" : "still had") + " the role " + plane;
    }
  }
  if (machine.tainted == takes_pods) return takes_pods ? "was closed to ordinary pods" : "was open to ordinary pods";
  if (!takes_pods && machine.pods > 0) return "still had ordinary pods";
  if (has_api && !std::ranges::equal(machine.etcd_servers, look.members, {}, {}, [](const auto& member) { return member.first; })) {
    return "had an API server whose endpoints were not etcd's members";
  }
  return "";
}

std::string crowded_controller(const PlanesLook& look) {
  for (const auto& [name, machine] : look.machines) {
    if (const auto twice = std::ranges::adjacent_find(machine.controllers); twice != machine.controllers.end()) {
      return name + " had several replicas of " + *twice;
    }
  }
  return "";
}

/// "" if there is no difference. @param has_grown  the cluster began with a single control-plane machine
std::string difference(const DesiredTopology& desired, const PlanesLook& look, bool has_grown) {
  if (std::string wrong = wrong_count(desired, look); !wrong.empty()) return wrong;
  for (const auto& [name, machine] : look.machines) {
    if (const std::string wrong = wrong_machine(desired, look, machine); !wrong.empty()) return name + " " + wrong;
  }
  return has_grown ? crowded_controller(look) : "";
}

/// The observations with a member list that were current at some time in the interval.
std::vector<const PlanesLook*> looks_during(const Observed& run, Interval time) {
  std::vector<const PlanesLook*> looks;
  for (const PlanesLook* const look : run.all<PlanesLook>()) {
    if (look->time <= time.begin) looks.clear();
    if (look->time <= time.end && !look->members.empty()) looks.push_back(look);
  }
  return looks;
}

Findings judge_reached(const Observed& run) {
  Findings found;
  const DesiredTopology* const last = run.last<DesiredTopology>();
  if (last == nullptr) return found.left_out();
  const DesiredTopology* settled = nullptr;
  bool is_unseen = false, has_moved = false;
  for (const DesiredTopology* const desired : run.all<DesiredTopology>()) {
    if (!desired->phase.empty() && desired->invalid != (desired->phase == "Refused")) {
      found.at({"refusal", "cluster"}, desired->time, desired->invalid ? "an invalid spec was not refused" : "a valid spec was refused");
    }
    has_moved = has_moved || settled == nullptr || !desired->step.empty() ||
                std::tie(desired->type, desired->etcd, desired->control_plane, desired->workers) !=
                    std::tie(settled->type, settled->etcd, settled->control_plane, settled->workers);
    if (desired->phase != "Settled" || !std::exchange(has_moved, false)) continue;
    const bool has_grown = settled != nullptr && settled->control_plane == 1 && desired->control_plane > 1;
    settled = desired;
    const auto looks = looks_during(run, {desired->time - run.timers.healer_poll_interval, desired->time + heard_late_max});
    if (looks.empty()) {
      is_unseen = true;
    } else if (std::ranges::none_of(looks, [&](const PlanesLook* look) { return difference(*desired, *look, has_grown).empty(); })) {
      found.at({"different", "cluster"}, desired->time,
               "the status was Settled for " + desired->type + ", but " + difference(*desired, *looks.back(), has_grown));
    }
  }
  const bool is_at_rest =
      last->phase == "Settled" || (last->step.empty() && (last->phase == "Refused" || (last->phase == "Paused" && last->paused)));
  if (!is_at_rest) {
    found.missed({"unfinished", "cluster"}, {last->time, run.end},
                 "the move to " + last->type + " did not finish" + (last->step.empty() ? "" : ": " + last->step + " " + last->slot));
  }
  if (is_unseen || settled == nullptr) return found.cannot_tell("etcd's members were not listed at a time when the status was Settled");
  if (has_moved) return found.nothing_to_judge("the last move was paused or its spec refused");
  return found.held_if(run.has_ended, settled->type + " with " + counted(static_cast<std::size_t>(settled->etcd), "member") + " and " +
                                          counted(static_cast<std::size_t>(settled->control_plane), "API server"));
}

}  // namespace

const GuaranteeType guarantee::topology_reached{
    .name = "topology_reached",
    .claim = "The cluster became what its ClusterTopology asked for, and an invalid spec was refused",
    .when = "the plane mover runs",
    .details =
        "Compares `cluster_topology` with `planes` each time a move ends: machines, voters, role labels, taints, ordinary pods and the API "
        "servers' etcd endpoints. "
        "After growing from one control-plane machine, no two replicas of a bundled controller may share one.",
    .requestable = true,
    .extent = Extent::outcome,
    .judge = judge_reached,
    .traits = about_recovery};

}  // namespace skidpad::suites::planes
