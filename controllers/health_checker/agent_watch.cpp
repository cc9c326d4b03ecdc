#include "controllers/health_checker/agent_watch.hpp"

#include <algorithm>

#include "controllers/health_checker/member_states.hpp"

namespace skidpad::controllers::health_checker {
namespace {

// In ping intervals. With an interval of 5 s, these are Rancher's 15 s, 30 s, 180 s and 900 s.
constexpr int ping_timeout = 3;
constexpr int pings_until_reconnecting = 6;
constexpr int pings_until_disconnected = 36;
constexpr int pings_before_any_removal = 180;

constexpr Duration host_tick = std::chrono::milliseconds(500);
constexpr Duration answer_delay_max = std::chrono::seconds(3);
/// Changes that arrive faster than this are batched.
constexpr Duration pull_pause = std::chrono::milliseconds(20);
constexpr std::size_t order_error_size_max = 300;
constexpr std::size_t symptom_size_max = 80;
constexpr char hosts_metric[] = "controller_health_hosts";
constexpr char refused_reports_metric[] = "controller_health_reports_refused_total";

/// Shortens an agent's text and limits it to printable ASCII, since it goes into a status.
std::string agents_words(const std::string& text, std::size_t size_max) {
  std::string words = text.substr(0, size_max);
  std::ranges::replace_if(words, [](char letter) { return letter < ' ' || letter > '~'; }, '?');
  return words;
}

Vote vote_of(health::ProbeStatus status) {
  if (status == health::ProbeStatus::init) return Vote::init;
  return status == health::ProbeStatus::up ? Vote::up : Vote::down;
}

/// Only a member's own host can have killed it.
void add_recreations(const health::AgentReport& report, const std::string& check_key, Service& service) {
  for (const health::Recreation& recreation : report.recreations) {
    const auto found = service.subjects.find(recreation.target.second);
    if (found == service.subjects.end() || found->second.node != report.host || found->second.instance != recreation.instance) continue;
    Subject& subject = found->second;
    if (!recreation.error.empty()) subject.order_error = agents_words(recreation.error, order_error_size_max);
    else if (service.spec.host_service.empty()) subject.running = false;
    else subject.instance = subject.instance.substr(0, subject.instance.rfind('/') + 1) + std::to_string(service.status.replacements);
  }
  if (std::ranges::count(report.busy, check_key) > 0 && service.is_control_plane) service.agents_busy = true;
}

void add_opinions(const health::AgentReport& report, const std::string& check_key, std::int64_t question, Service& service) {
  for (auto each = report.findings.lower_bound({check_key, ""}); each != report.findings.end() && each->first.first == check_key; ++each) {
    const health::ProbeFinding& finding = each->second;
    const auto subject = service.subjects.find(each->first.second);
    if (subject == service.subjects.end() || finding.instance != subject->second.instance || finding.settings != question) continue;
    subject->second.opinions[report.host] = {vote_of(finding.status), finding.failing};
    if (finding.status == health::ProbeStatus::down) subject->second.symptom = agents_words(finding.reason, symptom_size_max);
  }
}

/// Deleting a Node makes Kubernetes replace its pods, which needs the quorum like any replacement.
bool needs_node_for_quorum(const Json& check, const std::string& node) {
  bool has_member = false;
  std::int64_t healthy_elsewhere = 0;
  for (const Json& member : runtime::list_at(check, {"status", "members"})) {
    const std::string host = runtime::text_at(member, {"node"});
    if (host == node) {
      has_member = true;
    } else if (runtime::text_at(member, {"state"}) == to_text(State::healthy) &&
               runtime::find(check, {"status", "hosts", host}).is_null()) {
      ++healthy_elsewhere;
    }
  }
  return has_member && healthy_elsewhere < runtime::integer_at(check, {"status", "quorum"});
}

}  // namespace

AgentWatch::Contact::Contact(runtime::Runtime& runtime, ObjectPointer its_node)
    : node(std::move(its_node)),
      feed(runtime, client::name_of(*node), runtime::Endpoint{address_of(*node), health::agent_port}),
      pulling(runtime.stop()) {}

AgentWatch::AgentWatch(client::ControllerHost& host, Caches& caches, const Settings& settings, Listener listener)
    : host_(host),
      runtime_(host.client().runtime()),
      caches_(caches),
      settings_(settings),
      listener_(std::move(listener)),
      started_(runtime_.now()) {
  host.metrics().describe(hosts_metric, "Hosts, by whether their agents answer.");
  host.metrics().describe(refused_reports_metric, "Reports of agents that were refused, by reason.");
  host.metrics().add_collector([this](client::Metrics& metrics) {
    for (const HostState state : {HostState::active, HostState::reconnecting, HostState::disconnected}) {
      const auto count = std::ranges::count_if(hosts_, [state](const auto& each) { return each.second.state == state; });
      metrics.set(hosts_metric, host_.may_act()() ? static_cast<double>(count) : 0, {{"state", std::string(to_text(state))}});
    }
  });
}

Task<void> AgentWatch::run() {
  co_await caches_.nodes.synced().wait();
  for (;;) {
    co_await follow_nodes();
    update_hosts();
    co_await runtime_.sleep_for(host_tick);
    for (auto& [name, contact] : contacts_) {
      contact.unanswered += host_tick;
      contact.unreported += host_tick;
    }
  }
}

Task<void> AgentWatch::follow_nodes() {
  for (auto each = contacts_.begin(); each != contacts_.end();) {
    Contact& contact = each->second;
    const ObjectPointer node = caches_.nodes.store().find(each->first);
    if (node && client::uid_of(*node) == client::uid_of(*contact.node) && address_of(*node) == address_of(*contact.node)) {
      contact.node = node;
      ++each;
      continue;
    }
    co_await contact.pulling.stop_and_join();
    each = contacts_.erase(each);
  }
  for (const auto& [name, node] : caches_.nodes.store().objects()) {
    if (contacts_.contains(name) || address_of(*node).empty()) continue;
    Contact& contact = contacts_.try_emplace(name, runtime_, node).first->second;
    contact.pulling.spawn("pull", pull(contact));
  }
}

Task<void> AgentWatch::pull(Contact& contact) {
  const Duration timeout = std::max(ping_timeout * settings_.ping_interval, report_age_max());
  health::AgentReport announced;
  Duration wait{};  // no wait after a failure, so that a returning host is seen at once
  for (;;) {
    const auto changed = co_await contact.feed.pull(wait, timeout);
    if (!changed) {
      if (changed.error().code == runtime::ErrorCode::invalid && !changed.error().reason.empty()) refuse(contact, changed.error());
      wait = Duration::zero();
      co_await runtime_.sleep_for(settings_.ping_interval / 5);
      continue;
    }
    wait = settings_.ping_interval;
    contact.unanswered = contact.unreported = Duration::zero();
    contact.refusal.clear();
    if (changed.value()) announce_changes(std::exchange(announced, contact.feed.last()), contact.feed.last());
    co_await runtime_.sleep_for(pull_pause);
  }
}

void AgentWatch::announce_changes(const health::AgentReport& before, const health::AgentReport& now) const {
  std::set<std::string> checks;
  for (const auto& [target, finding] : now.findings) {
    const auto known = before.findings.find(target);
    if (known == before.findings.end() || known->second != finding) checks.insert(target.first);
  }
  for (const auto& [target, finding] : before.findings) {
    if (!now.findings.contains(target)) checks.insert(target.first);
  }
  for (const health::Recreation& recreation : now.recreations) checks.insert(recreation.target.first);
  for (const std::string& key : checks) {
    if (caches_.checks.store().find(key)) listener_.reports_changed(key);
  }
}

/// The host is alive, but of no use as a reporter.
void AgentWatch::refuse(Contact& contact, const runtime::Error& error) {
  contact.unanswered = Duration::zero();
  if (!host_.may_act()()) return;
  host_.metrics().count(refused_reports_metric, {{"reason", error.reason}});
  if (std::exchange(contact.refusal, error.reason) == error.reason) return;
  host_.events().record(*contact.node, client::types::nodes, client::EventType::warning, "ReportRefused",
                        error.reason + ": " + error.message);
}

Duration AgentWatch::report_age_max() const { return settings_.ping_interval + answer_delay_max; }

HostState AgentWatch::state_of(Contact& contact) const {
  if (contact.unanswered <= std::max(pings_until_reconnecting * settings_.ping_interval, report_age_max())) {
    contact.lost_at.reset();
    return HostState::active;
  }
  if (!contact.lost_at) contact.lost_at = runtime_.now();
  return runtime_.now() - *contact.lost_at < pings_until_disconnected * settings_.ping_interval ? HostState::reconnecting
                                                                                                : HostState::disconnected;
}

void AgentWatch::update_hosts() {
  Hosts hosts;
  bool awaits_first_report = false;
  for (auto& [name, contact] : contacts_) {
    const Json& node = *contact.node;
    const bool is_recent = contact.unreported < report_age_max(), has_reported = contact.feed.last().sequence > 0;
    const Host& host = hosts[name] = {.address = address_of(node),
                                      .state = state_of(contact),
                                      .reports = is_recent && has_reported,
                                      .skipped = runtime::text_at(client::labels_of(node), {health::skip_label}, "false") != "false",
                                      .cordoned = runtime::bool_at(node, {"spec", "unschedulable"}),
                                      .ready = client::is_node_ready(node)};
    awaits_first_report = awaits_first_report || (is_recent && !has_reported);
    if (hosts_.contains(name) && hosts_.at(name).state != host.state) report_state(node, host.state);
  }
  if (std::exchange(hosts_, hosts) != hosts) listener_.hosts_changed();
  if (!awaits_first_report) warmed_up_.set();
}

void AgentWatch::report_state(const Json& node, HostState state) {
  if (!host_.may_act()()) return;
  const Remark remarks[] = {{"HostActive", "its health agent answers again"},
                            {"HostReconnecting", "its health agent has missed " + std::to_string(pings_until_reconnecting) + " pings"},
                            {"HostDisconnected", "its health agent has been reconnecting for " +
                                                     runtime::format_go_duration(pings_until_disconnected * settings_.ping_interval)}};
  const Remark& remark = remarks[static_cast<std::size_t>(state)];
  host_.events().record(node, client::types::nodes, state == HostState::active ? client::EventType::normal : client::EventType::warning,
                        remark.reason, remark.message);
}

void AgentWatch::add_reports(const std::string& check_key, Service& service) const {
  const std::int64_t question = health::fingerprint(probe_of(service.spec));
  for (const auto& [name, contact] : contacts_) {
    if (contact.unreported < report_age_max()) add_recreations(contact.feed.last(), check_key, service);
  }
  for (const auto& [name, contact] : contacts_) add_opinions(contact.feed.last(), check_key, question, service);
}

bool AgentWatch::may_remove(const Contact& contact) const {
  const Json& node = *contact.node;
  const Json& labels = client::labels_of(node);
  if (runtime_.now() - started_ <= pings_before_any_removal * settings_.ping_interval) return false;
  if (!contact.lost_at ||
      runtime_.now() - *contact.lost_at < pings_until_disconnected * settings_.ping_interval + settings_.host_remove_delay) {
    return false;
  }
  if (client::is_node_ready(node) || client::is_deleting(node) || labels.contains("node-role.kubernetes.io/control-plane") ||
      labels.contains("node-role.kubernetes.io/etcd")) {
    return false;
  }
  Moment moment(runtime_.wall_now());
  if (!recovery_of_node(node, NamespaceView(), moment).empty()) return false;
  return std::ranges::none_of(caches_.checks.store().objects(),
                              [&](const auto& each) { return needs_node_for_quorum(*each.second, client::name_of(node)); });
}

Task<void> AgentWatch::remove_lost_hosts() {
  while (settings_.host_remove_delay >= Duration::zero()) {
    co_await runtime_.sleep_for(settings_.ping_interval);
    const auto lost = std::ranges::find_if(contacts_, [this](const auto& each) { return may_remove(each.second); });
    if (lost == contacts_.end()) continue;
    const ObjectPointer node = lost->second.node;
    client::DeleteOptions as_seen;
    as_seen.uid = client::uid_of(*node);
    as_seen.resource_version = client::resource_version_of(*node);
    const auto removed = co_await caches_.api.remove(client::types::nodes, "", client::name_of(*node), as_seen);
    if (removed) {
      host_.events().record(*node, client::types::nodes, client::EventType::warning, "HostRemoved",
                            "it has been disconnected for more than " + runtime::format_go_duration(settings_.host_remove_delay));
    } else {
      host_.events().record(*node, client::types::nodes, client::EventType::warning, "HostNotRemoved", removed.error().message);
    }
  }
}

}  // namespace skidpad::controllers::health_checker
