#include "harness/scenario/planning/upgrade_interruptions.hpp"

#include <algorithm>
#include <cctype>

#include "harness/cluster/addon.hpp"
#include "harness/fault/upgrade_fault.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::scenario {
namespace {

constexpr runtime::Duration same_moment_max = std::chrono::milliseconds(100);

/// "version_operator:api_server_replaced" -> "api-server-replaced"
std::string in_a_name(std::string_view step) {
  std::string name(step.substr(step.find(':') + 1));
  std::replace_if(name.begin(), name.end(), [](char c) { return c == ':' || c == '_'; }, '-');
  return name;
}

bool is_upgrade(const Fault& fault) { return fault.kind->word == fault::upgrade_word; }

Target target_of(std::string_view text) { return parse_target(text).value.value(); }

/// The healer replaces a lost worker, as in a self-driving cluster.
void add_healer(Scenario& scenario) {
  const cluster::Addon* const healer = cluster::find_addon(cluster::program_for(cluster::Duty::replaces_nodes));
  if (healer != nullptr) scenario.controllers.settings.emplace(healer->word, default_settings(healer->keys));
}

/// The most specific trigger for a step. If two match the same event, the longer name wins.
const Trigger* step_in(const history::Event& event) {
  const Trigger* found = nullptr;
  for (const Trigger& trigger : triggers()) {
    const bool is_step =
        trigger.text.starts_with(cluster::word_for(cluster::Duty::upgrades_cluster) + ":") && trigger.is_in(event, nullptr);
    if (is_step && (found == nullptr || trigger.text.size() > found->text.size())) found = &trigger;
  }
  return found;
}

}  // namespace

std::span<const Interruption> upgrade_interruptions() {
  static const std::string process = cluster::word_for(cluster::Duty::upgrades_cluster), leader = process + "_leader";
  static const Interruption all[] = {
      {.word = "operator_killed",
       .title = "Operator killed",
       .about = "every version operator ends at once",
       .kind = "kill_process",
       .target = "all_control_planes",
       .process = process},
      {.word = "worker_lost",
       .title = "Worker lost",
       .about = "a worker's machine is destroyed, and the node healer creates another",
       .kind = "destroy_machine",
       .target = "one_worker"},
      {.word = "control_plane_away",
       .title = "Control-plane node away",
       .about = "a control-plane node has no power until long after it was given up",
       .kind = "power_off",
       .target = "one_control_plane",
       .duration = "1x node_monitor_grace_period + 2m"},
      {.word = "partition",
       .title = "Partition",
       .about = "the node of the version operator's leader is cut off for a while",
       .kind = "partition",
       .target = leader,
       .duration = "2x node_monitor_grace_period"},
      {.word = "power_cut",
       .title = "Power cut",
       .about = "all nodes lose power for 10 s",
       .kind = "power_off",
       .target = "all_nodes",
       .duration = "10s"},
      {.word = "quorum_away",
       .title = "Quorum away",
       .about = "most etcd members have no power for a minute",
       .kind = "power_off",
       .target = "etcd_majority",
       .duration = "1m"},
      {.word = "etcd_lost",
       .title = "etcd lost",
       .about = "the control plane loses its disks; a snapshot of etcd is left, and the machines are installed anew",
       .kind = "reinstall_machine",
       .target = "all_control_planes",
       .needs_self_hosted = true},
      {.word = "turned_back",
       .title = "Rollback requested",
       .about = "the administrator requests the previous release",
       .kind = fault::upgrade_word,
       .target = "all_nodes"},
  };
  return all;
}

const Interruption* find_interruption(std::string_view word) {
  const auto found = std::find_if(upgrade_interruptions().begin(), upgrade_interruptions().end(),
                                  [word](const Interruption& each) { return each.word == word; });
  return found == upgrade_interruptions().end() ? nullptr : &*found;
}

std::vector<std::string> upgrade_steps(const history::RunRecord& record) {
  std::vector<std::string> steps;
  std::optional<runtime::Duration> last;
  for (const history::Event& event : record.events) {
    if (event.kind != history::event_kind::kubernetes_event) continue;
    const Trigger* const step = step_in(event);
    const bool is_new =
        step != nullptr && !step->text.ends_with("_completed") && std::find(steps.begin(), steps.end(), step->text) == steps.end();
    if (!is_new) continue;
    // A step that is reported together with the previous one is the same moment, and replaces it.
    if (last && event.time - *last < same_moment_max) steps.pop_back();
    steps.push_back(step->text);
    last = event.time;
  }
  return steps;
}

std::string title_of_step(std::string_view step) {
  constexpr std::string_view start = "component_started:";
  std::string title(step.substr(step.find(':') + 1));
  if (title.starts_with(start)) {
    title.erase(0, start.size());
    std::replace(title.begin(), title.end(), '_', '-');
    return title + " begins";
  }
  std::replace(title.begin(), title.end(), '_', ' ');
  if (title.starts_with("api ")) title.replace(0, 3, "API");
  title.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(title.front())));
  return title;
}

std::string_view meaning_of_step(std::string_view step) {
  const Trigger* const trigger = find_trigger(step);
  return trigger == nullptr ? step : std::string_view(trigger->about);
}

bool asks_for_upgrade(const Scenario& scenario) { return std::any_of(scenario.faults.begin(), scenario.faults.end(), is_upgrade); }

Scenario undisturbed_upgrade(Scenario scenario) {
  Fault request = *std::find_if(scenario.faults.begin(), scenario.faults.end(), is_upgrade);
  request.at = TimeSpan(std::chrono::seconds(2));
  request.after.reset();
  request.when.reset();
  request.latest.reset();
  scenario.faults = {std::move(request)};
  scenario.blast_radius.nodes = node_count(scenario.topology);
  scenario.blast_radius.roles = {Role::control_plane, Role::etcd, Role::worker};
  scenario.behaviours.clear();
  scenario.name = "upgrade-undisturbed";
  scenario.hypothesis = "An upgrade of Kubernetes that nothing interrupts.";
  // A node that joins last has to be seen by the operator, too.
  scenario.steady_state.hold = parse_time_span("2x healer_poll_interval + 5s").value.value();
  scenario.expect = Expect{};
  scenario.expect.guarantees = {"releases_in_order", "release_status_truthful", "upgrades_whole", "no_acknowledged_write_lost",
                                "nothing_left_behind"};
  return scenario;
}

Scenario interrupted_upgrade(Scenario upgrade, const std::string& step, const Interruption& interruption) {
  Fault fault;
  fault.kind = fault_kind(interruption.kind);
  fault.settings = default_settings(fault.kind->keys);
  fault.name = std::string(interruption.word);
  fault.when = step;
  fault.target = target_of(interruption.target);
  if (!interruption.process.empty()) fault.process = std::string(interruption.process);
  if (!interruption.duration.empty()) fault.duration = parse_time_span(interruption.duration).value;
  if (interruption.kind == fault::upgrade_word) fault.settings.set("to", std::string(fault::upgrade_previous));
  if (interruption.word == "worker_lost") add_healer(upgrade);
  if (interruption.word == "etcd_lost") {
    fault.settings.set("snapshot_before", TimeSpan(std::chrono::seconds(1)));
    std::replace(upgrade.expect.guarantees.begin(), upgrade.expect.guarantees.end(), std::string("no_acknowledged_write_lost"),
                 std::string("only_writes_since_snapshot_lost"));
  }
  upgrade.faults.push_back(std::move(fault));
  upgrade.name = in_a_name(step) + "-" + in_a_name(interruption.word);
  upgrade.hypothesis =
      "An upgrade of Kubernetes is interrupted when " + std::string(meaning_of_step(step)) + ": " + std::string(interruption.about) + ".";
  return upgrade;
}

}  // namespace skidpad::scenario
