#include "controllers/plane_mover/decision.hpp"

#include "controllers/common/node_tracker.hpp"
#include "controllers/common/scale_rule.hpp"
#include "harness/client/machines/address_plan.hpp"
#include "harness/client/machines/machine_kit.hpp"

namespace skidpad::controllers::plane_mover {
namespace {

using NextStep = std::optional<Step>;

struct Situation {
  const Goal& goal;
  const Status& status;
  const Observation& seen;
};

std::vector<Slot> oldest(std::vector<Slot> slots, std::string_view role, std::int64_t count) {
  std::erase_if(slots, [role](const Slot& slot) { return slot.role != role; });
  slots.resize(std::min(slots.size(), static_cast<std::size_t>(count)));
  return slots;
}

/// The slots that should have an etcd member.
std::vector<Slot> etcd_hosts(const Goal& goal, const std::vector<Slot>& slots) {
  std::vector<Slot> hosts = oldest(slots, "control-plane", goal.etcd - goal.dedicated_etcd());
  std::ranges::copy(oldest(slots, "etcd", goal.dedicated_etcd()), std::back_inserter(hosts));
  return hosts;
}

/// Picks from the end of the network, since the provider assigns addresses from its start. Rotates, so that no address is reused soon.
std::string free_address(const Situation& it) {
  constexpr std::size_t count = client::machines::machines_per_network, turn = 40;
  const std::string& first = it.status.slots.front().address;
  for (std::size_t tried = 0; tried < count; ++tried) {
    const std::string address = first.substr(0, first.rfind('.') + 1) +
                                std::to_string(count - (static_cast<std::size_t>(it.status.steps_begun) % turn + tried) % count);
    if (!it.seen.addresses.contains(address)) return address;
  }
  return "";  // the provider will say that its quota is reached
}

Step new_machine(const Situation& it, const std::string& role) {
  std::int64_t number = it.status.last_number.contains(role) ? it.status.last_number.at(role) : 0;
  for (const Host& host : it.seen.hosts) {
    if (host.slot.role == role) number = std::max(number, number_in(host.slot.name));
  }
  const bool is_worker = role == "worker";
  return {
      Action::add_machine,
      {.name = role + "-" + std::to_string(number + 1), .address = is_worker ? "" : free_address(it), .role = role, .workload = is_worker}};
}

NextStep add_machines(const Situation& it) {
  if (it.status.count("control-plane") < it.goal.control_plane) return new_machine(it, "control-plane");
  if (it.seen.workers() < it.goal.workers_given(it.seen.workers())) return new_machine(it, "worker");
  return std::nullopt;
}

/// Creates all machines of one increment before adding their members. That shortens the time in which etcd has two voters and needs both.
NextStep grow_etcd(const Situation& it) {
  std::vector<Slot> hosts = etcd_hosts(it.goal, it.status.slots);
  const std::int64_t voters = std::ranges::count(hosts, true, &Slot::etcd);
  const ScaleRule rule{it.goal.etcd_min, it.goal.etcd, it.goal.etcd_increment};
  std::int64_t size = rule.min;
  while (size <= voters && size < rule.max) size = next_scale(rule, {.size = size, .healthy = size}).size;
  if (std::ssize(hosts) < size) return new_machine(it, "etcd");
  for (Slot& host : hosts) {
    if (!std::exchange(host.etcd, true)) return Step{Action::add_member, host};
  }
  return std::nullopt;
}

NextStep repoint_api_servers(const Situation& it) {
  const std::string servers = client::machines::etcd_servers_of(with_lasting_members(it.goal, it.status.slots));
  for (const Slot& slot : it.status.slots) {
    const Host& host = it.seen.host(slot.name);
    if (!slot.runs_api() || (host.points_at(servers) && !host.is_marked(machine_label::standby))) continue;
    // The only API server has to restart, so a second one stands in for it, and is removed at the end.
    if (it.status.count("control-plane") == 1) return new_machine(it, "control-plane");
    return Step{Action::repoint_api_server, slot, servers};
  }
  return std::nullopt;
}

NextStep shrink_etcd(const Situation& it) {
  const std::vector<Slot> lasting = with_lasting_members(it.goal, it.status.slots);
  for (std::size_t index = lasting.size(); index-- > 0;) {
    if (it.status.slots[index].etcd && !lasting[index].etcd) return Step{Action::remove_member, lasting[index]};
  }
  return std::nullopt;
}

NextStep move_workload(const Situation& it) {
  const bool takes_it = it.goal.control_plane_takes_workload(it.seen.workers());
  for (Slot slot : oldest(it.status.slots, "control-plane", it.goal.control_plane)) {
    if (std::exchange(slot.workload, takes_it) != takes_it) return Step{Action::move_workload, slot};
  }
  return std::nullopt;
}

NextStep spread_controllers(const Situation& it) {
  if (it.status.controllers_spread_for == it.goal.control_plane) return std::nullopt;
  return Step{Action::spread_controllers, it.status.slots.front()};
}

NextStep remove_machines(const Situation& it) {
  const std::pair<const char*, std::int64_t> wanted[] = {
      {"etcd", it.goal.dedicated_etcd()}, {"control-plane", it.goal.control_plane}, {"worker", it.goal.workers_given(it.seen.workers())}};
  for (const auto& [role, count] : wanted) {
    std::vector<Slot> slots;
    for (const Host& host : it.seen.hosts) {
      if (host.slot.role == role) slots.push_back(host.slot);
    }
    if (std::ssize(slots) > count) {
      return Step{Action::remove_machine, *std::ranges::max_element(slots, {}, [](const Slot& slot) { return number_in(slot.name); })};
    }
  }
  return std::nullopt;
}

std::string mixed_component(const Observation& seen) {
  std::map<std::string, std::string> images;
  for (const Host& host : seen.hosts) {
    for (const auto& [component, pod] : host.pods) {
      const Json& containers = runtime::list_at(*pod, {"spec", "containers"});
      const std::string image = containers.empty() ? "" : runtime::text_at(containers.front(), {"image"});
      if (images.try_emplace(component, image).first->second != image) return component;
    }
  }
  return "";
}

}  // namespace

std::optional<Step> next_step(const Goal& goal, const Status& status, const Observation& seen) {
  for (const auto stage : {add_machines, grow_etcd, repoint_api_servers, shrink_etcd, move_workload, spread_controllers, remove_machines}) {
    if (NextStep step = stage({goal, status, seen})) return step;
  }
  return std::nullopt;
}

bool is_still_wanted(const Goal& goal, Status status, Observation seen) {
  const Step open = std::exchange(status.step, std::nullopt).value();
  if (open.action == Action::add_machine) std::erase_if(seen.hosts, [&open](const Host& host) { return host.slot.name == open.slot.name; });
  const NextStep next = next_step(goal, status, seen);
  return next && next->action == open.action &&
         (open.action == Action::add_machine ? next->slot.role == open.slot.role : next->slot == open.slot);
}

std::vector<Slot> with_lasting_members(const Goal& goal, std::vector<Slot> slots) {
  const std::vector<Slot> hosts = etcd_hosts(goal, slots);
  if (std::ranges::count(hosts, true, &Slot::etcd) < goal.etcd) return slots;  // no member can be removed yet
  for (Slot& slot : slots) slot.etcd = std::ranges::count(hosts, slot.name, &Slot::name) > 0;
  return slots;
}

std::string trouble_of(const Observation& seen, const Host& host) {
  const std::string& name = host.name();
  if (!host.is_running()) return "machine " + name + " is not running";
  if (!host.is_ready()) return "node " + name + " is not Ready";
  const SurveyedMember* const member = seen.member_of(host);
  if (host.slot.etcd && (member == nullptr || !member->is_healthy)) return name + " has no healthy etcd member";
  if (host.slot.runs_api() && (!host.api_answers || !host.pods.contains("kube-apiserver"))) {
    return "the API server of " + name + " is not ready";
  }
  for (const auto& [component, pod] : host.pods) {
    if (!client::is_pod_ready(*pod)) return "pod " + client::name_of(*pod) + " is not Ready";
  }
  return "";
}

std::string trouble_beside(const Observation& seen, const std::string& slot) {
  if (seen.leader() == nullptr) return "etcd has no leader";
  if (!seen.busy_healer.empty()) return seen.busy_healer + " is replacing a machine";
  for (const Host& host : seen.hosts) {
    if (host.slot.name == slot) continue;
    if (std::string trouble = trouble_of(seen, host); !trouble.empty()) return trouble;
    for (const char* mark : {annotations::remediate, annotations::paused, "skidpad.dev/reboot-step", "skidpad.dev/upgrading-kubelet"}) {
      if (host.node && client::annotations_of(*host.node).contains(mark)) return "node " + host.name() + " has the annotation " + mark;
    }
  }
  for (const SurveyedMember& member : seen.members) {
    const auto holds_it = [&](const Host& host) { return seen.member_of(host) == &member && (host.slot.etcd || host.slot.name == slot); };
    if (std::ranges::none_of(seen.hosts, holds_it)) {
      return "etcd lists the unexpected member " + client::to_text(member.id) + " at " + member.address;
    }
  }
  // An upgrade does not block an open step; the upgrade waits for the step to end.
  const std::string component = slot.empty() ? mixed_component(seen) : "";
  return component.empty() ? "" : component + " is being upgraded";
}

Json spec_for(const std::vector<Slot>& slots, bool is_standalone, const Json& etcd_scale_policy) {
  const std::int64_t servers = std::ranges::count_if(slots, &Slot::runs_api), members = std::ranges::count(slots, true, &Slot::etcd);
  const bool overlaps = std::ranges::any_of(slots, [](const Slot& slot) { return slot.runs_api() && slot.etcd; });
  Json spec = {{"type", overlaps ? client::topology_type::overlapping : client::topology_type::separated}};
  if (is_standalone && slots.size() == 1) spec["type"] = client::topology_type::standalone;
  const Goal usual = client::topology_goal(spec).value();
  if (!etcd_scale_policy.is_null()) spec["etcdScalePolicy"] = etcd_scale_policy;
  // An even member count comes from an unfinished move, so round it up.
  if (etcd_scale_policy.is_null() ? members != usual.etcd : overlaps && members > servers) {
    spec["etcd"] = std::min(members | 1, client::plane_size_max);
  }
  if (servers != usual.control_plane || members > usual.etcd) spec["controlPlane"] = servers;
  return spec;
}

std::int64_t number_in(const std::string& slot) { return std::atoi(slot.substr(slot.rfind('-') + 1, 9).c_str()); }

}  // namespace skidpad::controllers::plane_mover
