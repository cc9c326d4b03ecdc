#include "harness/explore/side_faults.hpp"

#include <algorithm>
#include <cmath>

#include "harness/cluster/addon.hpp"
#include "harness/explore/hints.hpp"
#include "harness/explore/storm.hpp"
#include "harness/explore/wrong_clocks.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::explore {

using namespace std::chrono_literals;
using language::Target;
using language::Timer;
using runtime::Random;
using scenario::Fault;
using scenario::Scenario;

namespace {

void add_stock_leader(std::vector<SideFault>& kinds, const language::TargetWord& word) {
  const std::string process = word.target.lease == "kube-scheduler" ? "kube_scheduler" : "kube_controller_manager";
  kinds.push_back({.kind = types::kill_process, .target = word.text, .process = process, .length = Length::of_its_own});
  kinds.push_back({.kind = types::stop_process, .target = word.text, .process = process});
  kinds.push_back({.kind = types::disturb_calls, .target = word.text, .process = process});
}

/// Adds many faults for a controller under test, because it is the subject of the exploration.
void add_controller(std::vector<SideFault>& kinds, const language::TargetWord& word, const std::string& process, bool clock_may_jump) {
  for (const fault::Kind kind : {types::kill_process, types::fail_pods}) {
    kinds.push_back({.kind = kind, .target = word.text, .process = process, .length = Length::of_its_own});
  }
  for (const fault::Kind kind : {types::stop_process, types::disturb_calls, types::disturb_calls, types::disturb_calls}) {
    kinds.push_back({.kind = kind, .target = word.text, .process = process, .length = Length::long_one});
  }
  // A controller may have nothing to write just then. It is hit all the same, so that the run is worth its time.
  const SideFault at_write{.kind = types::kill_at_write,
                           .target = word.text,
                           .process = process,
                           .length = Length::of_its_own,
                           .key = "if_unwritten",
                           .value = "strike"};
  kinds.insert(kinds.end(), 2, at_write);
  kinds.push_back(at_write);
  kinds.back().kind = types::stop_at_write;
  kinds.back().length = Length::long_one;
  if (clock_may_jump) {
    kinds.push_back({.kind = types::process_clock_jump, .target = word.text, .process = process, .length = Length::long_one});
  }
}

/// A leader on that node disappears without notice, and comes back with stale knowledge.
void add_silent_control_plane_node(std::vector<SideFault>& kinds) {
  for (const fault::Kind word : {types::power_off, types::partition}) {
    kinds.push_back({.kind = word, .target = "one_control_plane", .length = Length::long_one});
  }
}

/// If clients use the cluster's own etcd, then etcd itself is under test.
void add_for_own_etcd(std::vector<SideFault>& kinds, const Scenario& scenario) {
  if (!has_own_etcd_on_trial(scenario)) return;
  constexpr std::size_t weight = 8;
  kinds.insert(kinds.end(), weight,
               {.kind = types::kill_process, .target = "etcd_leader", .process = "etcd", .length = Length::of_its_own});
  kinds.insert(kinds.end(), weight, {.kind = types::slow_disk, .target = "etcd_leader", .length = Length::long_one});
  if (scenario.topology.etcd > 1) {
    kinds.insert(kinds.end(), 2 * weight, {.kind = types::partition, .target = "etcd_follower", .length = Length::long_one});
  }
}

std::vector<SideFault> in_swarm(const std::vector<SideFault>& kinds, std::uint64_t swarm) {
  std::vector<SideFault> some;
  std::copy_if(kinds.begin(), kinds.end(), std::back_inserter(some),
               [swarm](const SideFault& kind) { return Random(swarm).split(kind.kind().word).chance({1, 2}); });
  return some.empty() ? kinds : some;
}

bool has_pivot(const Scenario& scenario) {
  const auto brings_pivot = [](const Fault& fault) { return fault.during || fault.effects().has(history::Effect::disk_lost); };
  return scenario.topology.hosting == scenario::Hosting::self_hosted &&
         std::any_of(scenario.faults.begin(), scenario.faults.end(), brings_pivot);
}

std::vector<SideFault> kinds_for(const Scenario& scenario) {
  std::vector<SideFault> kinds;
  for (const language::TargetWord& word : language::target_words()) {
    if (word.target.choice != Target::Choice::lease_holder) continue;
    const cluster::Addon* const controller = cluster::find_addon(word.target.lease);
    if (controller == nullptr) {
      add_stock_leader(kinds, word);
    } else if (scenario.controllers.runs(controller->word)) {
      add_controller(kinds, word, std::string(controller->word), bears_wrong_clock(scenario, controller->word));
    }
  }
  kinds.push_back({.kind = types::kill_process, .target = "one_control_plane", .process = "kube_apiserver", .length = Length::of_its_own});
  kinds.push_back({.kind = types::stop_process, .target = "one_control_plane", .process = "kube_apiserver"});
  kinds.push_back({.kind = types::kill_process, .target = "any_node", .process = "kubelet", .length = Length::of_its_own});
  if (node_count(scenario.topology) > 1) {
    kinds.push_back({.kind = types::packet_loss, .target = "any_node"});
    kinds.push_back({.kind = types::packet_delay, .target = "any_node"});
  }
  if (uses_provider(scenario) && !has_provider_trouble(scenario)) {
    kinds.insert(kinds.end(), 3, {.kind = types::machines_unreliable, .target = "any_node", .length = Length::long_one});
  }
  if (uses_provider(scenario) && scenario.topology.workers > 0) add_silent_worker(kinds);
  if (!scenario.workload.deployments.empty()) {
    kinds.push_back({.kind = types::fail_pods, .target = "worker_with_workload", .process = "workload", .length = Length::of_its_own});
    kinds.push_back({.kind = types::scale_up, .target = "worker_with_workload", .length = Length::long_one});
  }
  add_for_own_etcd(kinds, scenario);
  for (const Hints* const suite : hints()) suite->add_side_faults(kinds, scenario);
  // The API reports a frozen program as Ready until its probes fail, and a bootstrapper has no other source of information.
  if (has_pivot(scenario)) {
    std::erase_if(kinds, [](const SideFault& kind) { return kind.kind == types::stop_process && kind.process.starts_with("kube_"); });
  }
  if (may_lose_control_plane_node(scenario)) add_silent_control_plane_node(kinds);
  return kinds;
}

/// Any value that the key accepts; none where only the scenario's author can know one.
std::optional<language::SettingValue> draw(const language::KeyRule& rule, Random& random) {
  if (std::holds_alternative<language::SpanRule>(rule)) return rounded(long_tailed(random, 10ms, 2s));
  if (std::holds_alternative<language::ShareRule>(rule)) {
    return language::parse_ratio(std::to_string(5 * (1 + random.below(4))) + "%").value.value();
  }
  if (const auto* words = std::get_if<language::ChoiceRule>(&rule)) return std::string(words->choices[random.below(words->choices.size())]);
  if (const auto* count = std::get_if<language::CountRule>(&rule)) {
    constexpr std::uint64_t doublings = 4;  // small ones more often
    return std::min(count->max, count->min + static_cast<std::uint32_t>(random.below(std::uint64_t{1} << random.below(doublings))));
  }
  return std::nullopt;
}

/// Sets about half of the optional keys to random values instead of their defaults.
void change_some(std::span<const language::Key> keys, language::Settings& settings, Random& random) {
  for (const language::Key& key : keys) {
    const bool is_further_time = key.need == language::Need::optional && std::holds_alternative<language::SpanRule>(key.rule);
    if ((!key.otherwise && !is_further_time) || random.chance({1, 2})) continue;
    if (auto value = draw(key.rule, random)) settings.set(key.name, std::move(*value));
  }
}

/// Makes only some calls fail. If all failed, a reconcile would never get past its first call.
void fail_now_and_then(Fault& fault, Random& random) {
  if (fault.settings.text("how") != "failing" && fault.settings.text("how") != "timed_out") return;
  fault.settings.set("chance", language::parse_ratio(std::to_string(5 << random.below(4)) + "%").value.value());
}

}  // namespace

void add_silent_worker(std::vector<SideFault>& kinds) {
  for (const fault::Kind word : {types::power_off, types::partition}) {
    kinds.push_back({.kind = word, .target = "one_worker", .length = Length::long_one});
  }
  kinds.push_back({.kind = types::stop_process, .target = "one_worker", .process = "kubelet", .length = Length::long_one});
  kinds.push_back({.kind = types::runtime_stopped, .target = "one_worker", .length = Length::long_one});
}

bool uses_provider(const Scenario& scenario) {
  return scenario.controllers.node_repair() || scenario.controllers.have(cluster::Duty::upgrades_cluster);
}

Duration long_tailed(Random& random, Duration low, Duration high) {
  constexpr std::uint64_t steps = 1'000'000;
  const double position = static_cast<double>(random.below(steps)) / steps;
  const double seconds = std::chrono::duration<double>(low).count() *
                         std::pow(std::chrono::duration<double>(high) / std::chrono::duration<double>(low), position);
  return std::chrono::duration_cast<Duration>(std::chrono::milliseconds(std::llround(seconds * 1000)));
}

language::TimeSpan rounded(Duration duration) {
  return language::TimeSpan(std::chrono::duration_cast<std::chrono::milliseconds>(duration));
}

bool fill(std::span<const language::Key> keys, language::Settings& settings, Random& random) {
  for (const language::Key& key : keys) {
    if (settings.has(key.name) || key.need == language::Need::optional) continue;
    auto value = draw(key.rule, random);
    if (!value) return false;
    settings.set(key.name, std::move(*value));
  }
  return true;
}

bool may_lose_control_plane_node(const Scenario& scenario) {
  // A machine that is switched on too soon keeps its address.
  const auto moves_machines = [](const Fault& fault) { return fault.settings.text("addresses") == "changed"; };
  return scenario.topology.control_plane > 1 && !has_pivot(scenario) &&
         std::none_of(scenario.faults.begin(), scenario.faults.end(), moves_machines);
}

bool has_provider_trouble(const Scenario& scenario) {
  return std::any_of(scenario.faults.begin(), scenario.faults.end(),
                     [](const Fault& fault) { return fault.kind->word.starts_with("machines_") || fault.is(types::no_new_machines); });
}

std::vector<std::string> controllers_of(const Scenario& scenario) {
  std::vector<std::string> all;
  for (const language::TargetWord& word : language::target_words()) {
    const cluster::Addon* const controller =
        word.target.choice == Target::Choice::lease_holder ? cluster::find_addon(word.target.lease) : nullptr;
    if (controller != nullptr && scenario.controllers.runs(controller->word)) all.emplace_back(controller->word);
  }
  return all;
}

std::optional<language::TimeSpan> progress_deadline_of(const Scenario& scenario, const std::string& controller) {
  const auto settings = scenario.controllers.settings.find(controller);
  return settings == scenario.controllers.settings.end() ? std::nullopt : settings->second.span("progress_deadline");
}

bool strands_worker(const Scenario& scenario) {
  const std::vector<Fault>& faults = scenario.faults;
  const auto forbids = [](const Fault& fault) {
    return fault.settings.text("mark") == "leave_alone" || fault.settings.text("mark") == "pause";
  };
  const auto healer = scenario.controllers.node_repair();
  if (!(healer && !healer->acts) && std::none_of(faults.begin(), faults.end(), forbids)) return false;
  for (auto mark = faults.begin(); mark != faults.end(); ++mark) {
    if (!forbids(*mark) || mark->duration) continue;
    using enum history::Effect;
    const auto next = std::find_if(mark, faults.end(), [&](const Fault& fault) {
      return fault.target == mark->target && !fault.duration && fault.effects().has_any({node_deleted, machine_gone, power_lost});
    });
    if (next != faults.end() && !next->effects().has(node_deleted)) return true;
  }
  for (auto deletion = faults.begin(); deletion != faults.end(); ++deletion) {
    if (!deletion->effects().has(history::Effect::node_deleted)) continue;
    const auto wave_end =
        std::find_if(std::next(deletion), faults.end(), [](const Fault& fault) { return fault.when == scenario::recovered; });
    const auto registers = [&](const Fault& fault) {
      return fault.is(types::kill_process) && fault.process == "kubelet" && fault.target == deletion->target;
    };
    if (std::none_of(deletion, wave_end, registers)) return true;
  }
  return false;
}

Fault optional_fault(std::string_view kind, std::string_view target, std::string_view process) {
  Fault fault;
  fault.kind = scenario::fault_kind(kind);
  fault.settings = language::default_settings(fault.kind->keys);
  fault.target = language::parse_target(target).value.value();
  if (!process.empty()) fault.process = process;
  fault.is_optional = true;
  return fault;
}

std::optional<Fault> draw_hindrance(const Scenario& scenario, const TimerValue& timer_value, Random& random) {
  std::vector<SideFault> kinds = kinds_for(scenario);
  std::erase_if(kinds, [](const SideFault& kind) { return kind.kind != types::disturb_calls || kind.length != Length::long_one; });
  if (kinds.empty()) return std::nullopt;
  const SideFault& chosen = kinds[random.below(kinds.size())];
  Fault fault = optional_fault(chosen.kind, chosen.target, chosen.process);
  const bool is_drawn = fill(fault.kind->keys, fault.settings, random);
  ASSERT(is_drawn);
  change_some(fault.kind->keys, fault.settings, random);
  if (random.chance({1, 3})) fault.settings.set("how", std::string("failing"));
  fail_now_and_then(fault, random);
  if (random.chance({3, 4})) fault.settings.set("spare_leases", true);  // otherwise it usually loses leadership before any step
  if (random.chance({1, 3})) {
    fault = optional_fault(random.chance({1, 2}) ? types::stop_process : types::kill_process, "all_control_planes", chosen.process);
  } else {
    for (const Hints* const suite : hints()) fault = suite->draw_hindrance(scenario, random).value_or(fault);
  }
  const Duration grace = timer_value(Timer::node_monitor_grace_period);
  fault.duration = rounded(long_tailed(random, 3 * grace, 12 * grace));
  return fault;
}

Fault draw_side_fault(const Scenario& scenario, const TimerValue& timer_value, std::uint64_t swarm, Random& random) {
  const std::vector<SideFault> kinds = in_swarm(kinds_for(scenario), swarm);
  const SideFault& chosen = kinds[random.below(kinds.size())];
  Fault fault = optional_fault(chosen.kind, chosen.target, chosen.process);
  const bool is_drawn = fill(fault.kind->keys, fault.settings, random);
  ASSERT(is_drawn);
  // Machines keep their addresses: not every controller is made to follow them.
  if (chosen.kind != types::power_off) change_some(fault.kind->keys, fault.settings, random);
  fail_now_and_then(fault, random);
  // The provider gets few calls, so the chance must be high.
  if (chosen.kind == types::machines_unreliable && random.chance({1, 2})) fault.settings.set("chance", runtime::Ratio{1, 2});
  if (fault.effects().has(history::Effect::worker_added)) fault.settings.set("joins", random.chance({1, 2}));
  if (!chosen.key.empty()) fault.settings.set(chosen.key, std::string(chosen.value));
  if (fault.settings.has("offset")) fault.settings.set("offset", rounded(long_tailed(random, 10s, 1h)));
  const Duration lease = timer_value(Timer::leader_lease_duration);
  const Duration longest = chosen.length == Length::brief ? 3 * lease : 24 * timer_value(Timer::node_monitor_grace_period);
  // Many faults are short, but only long ones make controllers time out.
  if (chosen.length != Length::of_its_own) {
    fault.duration = rounded(long_tailed(random, random.chance({1, 3}) ? longest / 4 : lease / 20, longest));
  }
  return fault;
}

}  // namespace skidpad::explore
