#include "controllers/health_checker/assigner.hpp"

#include <set>

namespace skidpad::controllers::health_checker {
namespace {

constexpr char assignment_index[] = "assignment";
constexpr int assignment_writers = 4;

health::AssignedTarget target_of(const std::string& name, const Service& service) {
  const Subject& subject = service.subjects.at(name);
  const std::optional<Replacement>& open = service.status.replacement;
  health::AssignedTarget target;
  target.name = name;
  target.container = subject.container;
  target.instance = subject.instance;
  target.host = subject.node;
  target.address = subject.address;
  for (const auto& [host, vote] : service.status.members.at(name).reporters) target.reporters.push_back(host);
  target.recreate = open && open->step == Replacement::Step::removing && open->method == Method::restart && open->member == name &&
                    open->instance == subject.instance;
  target.in_recovery = !subject.recovery.empty();
  return target;
}

std::optional<health::OutageRule> outage_rule_of(const Service& service, Duration storm_interval) {
  const health::Spec& spec = service.spec;
  if (!service.is_control_plane || spec.strategy == health::Strategy::none || service.status.refusal) return std::nullopt;
  return health::OutageRule{.scale = service.scale,
                            .quorum = health::quorum_of(spec, service.scale),
                            .initializing_timeout = spec.initializing_timeout,
                            .reinitializing_timeout = spec.reinitializing_timeout,
                            .storm_interval = storm_interval};
}

std::set<std::string> hosts_of(const health::AssignedTarget& target) {
  std::set<std::string> hosts(target.reporters.begin(), target.reporters.end());
  hosts.insert(target.host);
  return hosts;
}

}  // namespace

Shares shares_of(const Json& check, const Service& service, Duration storm_interval) {
  const health::AssignedCheck blank{.namespace_name = client::namespace_of(check),
                                    .name = service.name,
                                    .uid = client::uid_of(check),
                                    .probe = probe_of(service.spec),
                                    .targets = {},
                                    .outage = outage_rule_of(service, storm_interval)};
  Shares shares;
  std::vector<health::AssignedTarget> all;
  for (const auto& [name, subject] : service.subjects) {
    if (subject.address.empty() || subject.instance.empty()) continue;
    const health::AssignedTarget& target = all.emplace_back(target_of(name, service));
    for (const std::string& host : hosts_of(target)) shares.try_emplace(host, blank).first->second.targets.push_back(target);
  }
  if (!blank.outage) return shares;
  for (auto& [host, share] : shares) share.targets = all;
  return shares;
}

Assigner::Assigner(client::ControllerHost& host, Caches& caches)
    : host_(host), caches_(caches), queue_(caches.api.runtime(), queue_options("assignments")) {
  caches.nodes.store().add_index(assignment_index, [](const Json& node, std::vector<std::string>& names) {
    names.push_back(health::assignment_name(client::name_of(node)));
  });
  const auto enqueue_node = [this](const ObjectPointer& node) { queue_.add(health::assignment_name(client::name_of(*node))); };
  caches.nodes.add_handler({.added = enqueue_node, .updated = nullptr, .deleted = enqueue_node});
  caches.assignments.add_handler(client::on_any_change([this](const ObjectPointer& stored) { queue_.add(client::name_of(*stored)); }));
}

Task<void> Assigner::lead() {
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup writers(stop);
  shares_.clear();
  enqueue_all();
  const auto write_in_time = [this](std::string name) {
    return runtime::with_timeout(caches_.api.runtime(), reconcile_time_max, write(std::move(name)));
  };
  for (int count = 0; count < assignment_writers; ++count) writers.spawn("assignments", queue_.work(write_in_time));
  co_await writers.join();
}

void Assigner::assign(const std::string& check_key, Shares shares) {
  const bool is_first = !shares_.contains(check_key);
  const Shares before = std::exchange(shares_[check_key], std::move(shares));
  const Shares& now = shares_.at(check_key);
  if (is_first) enqueue_all();
  for (const auto& [host, share] : before) {
    if (!now.contains(host)) queue_.add(health::assignment_name(host));
  }
  for (const auto& [host, share] : now) {
    if (!before.contains(host) || before.at(host) != share) queue_.add(health::assignment_name(host));
  }
}

void Assigner::forget(const std::string& check_key) {
  shares_.erase(check_key);
  enqueue_all();
}

void Assigner::enqueue_all() {
  for (const auto& [key, stored] : caches_.assignments.store().objects()) queue_.add(client::name_of(*stored));
}

health::Assignment Assigner::assignment_for(const std::string& host, const ObjectPointer& stored) const {
  health::Assignment assignment;
  for (const auto& [key, shares] : shares_) {
    if (shares.contains(host)) assignment.checks.push_back(shares.at(host));
  }
  const auto awaits_reconcile = [this](const std::string& key) { return !shares_.contains(key) && caches_.checks.store().find(key); };
  const bool inherits =
      stored && std::ranges::any_of(caches_.checks.store().objects(), [&](const auto& each) { return awaits_reconcile(each.first); });
  if (const auto earlier = inherits ? health::read_assignment(*stored) : health::Assignment()) {
    std::ranges::copy_if(earlier.value().checks, std::back_inserter(assignment.checks), awaits_reconcile, &health::AssignedCheck::key);
  }
  std::ranges::sort(assignment.checks, {}, &health::AssignedCheck::key);
  std::set<std::string> peers;
  for (const health::AssignedCheck& check : assignment.checks) {
    if (!check.outage) continue;
    for (const health::AssignedTarget& target : check.targets) peers.merge(hosts_of(target));
  }
  for (const std::string& peer : peers) {
    if (const ObjectPointer node = caches_.nodes.store().find(peer)) assignment.peers[peer] = address_of(*node);
  }
  return assignment;
}

Task<Result<void>> Assigner::write(std::string name) {
  const std::vector<ObjectPointer> nodes = caches_.nodes.store().by_index(assignment_index, name);
  const ObjectPointer stored = caches_.assignments.store().find(system_namespace, name);
  if (nodes.empty() && stored) {
    CO_TRY(co_await caches_.api.remove(client::types::config_maps, system_namespace, name));
  }
  if (nodes.empty()) co_return runtime::success();

  const std::string& host = client::name_of(*nodes.front());
  const health::Assignment assignment = assignment_for(host, stored);
  Json wanted = health::assignment_config_map(host, assignment);
  if (stored) wanted["metadata"] = stored->at("metadata");
  // So that the ConfigMap is deleted when the add-on is uninstalled.
  if (const ObjectPointer agents = caches_.daemon_sets.store().find(system_namespace, health::agent_name)) {
    wanted["metadata"]["ownerReferences"] = Json::array({client::owner_reference(*agents, client::types::daemon_sets)});
  }
  const bool is_current = stored ? runtime::find(*stored, {"data"}) == wanted["data"] : assignment.checks.empty();
  if (!is_current) {
    auto writing = stored ? caches_.api.update(client::types::config_maps, std::move(wanted))
                          : caches_.api.create(client::types::config_maps, std::move(wanted));
    const auto written = co_await std::move(writing);
    if (!written && is_lasting_failure(queue_, name)) {
      host_.events().record(*nodes.front(), client::types::nodes, client::EventType::warning, "AssignmentFailed", written.error().message);
    }
    if (!written) co_return written.error();
  }
  co_await caches_.api.runtime().sleep_for(pause_after(assignment.checks.size()));
  co_return runtime::success();
}

}  // namespace skidpad::controllers::health_checker
