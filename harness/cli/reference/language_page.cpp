#include "harness/check/suite_reference.hpp"
#include "harness/cli/reference/key_tables.hpp"
#include "harness/cli/reference/pages.hpp"
#include "harness/history/timers.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/controller_call.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::cli::reference {
namespace {

void add_values(Markdown& page) {
  page.heading(2, "Values");
  page.table({"Value", "Examples", "Also accepted", "Rejected as ambiguous"});
  page.row({"time, up to 999h", "`30s`, `1m30s`, `250ms`; units `h`, `m`, `s`, `ms`, `us`, largest first", "`30 S`, `1.5 min`, `2 hours`",
            "`30`, `1M`, `1,5m`, `30s1m`"});
  page.row({"time relative to [timers](#timers)", "`3x node_monitor_grace_period`, `1.5x floor + 10s`", "`3 * floor`", "`3x`"});
  page.row({"share", "`5%`, `0.5%`, `1/20`", "`5 %`", "`0.05`"});
  page.row({"number", "`3`", "`\"3\"`, `3.0`", "`030`, `1,000`, `1e1`"});
  page.row({"boolean", "`true`, `false`", "`Yes`, `\"true\"`", "`1`"});
  page.row({"key or keyword", "`power_off`, `steady_state`", "`Power-Off`, `steadyState`", ""});
  page.paragraph("Names are case-sensitive. The JSON Schema for editors, `scenarios/schema.json`, accepts only the forms under Examples.");
}

void add_targets(Markdown& page) {
  page.heading(2, "Targets");
  page.table({"Target", "Nodes"});
  for (const language::TargetWord& word : language::target_words()) page.row({code(word.text), word.about});
  page.row({"`worker_0`, `control_plane_0`, `etcd_0`",
            "the node with this index in its role, counted from 0 (`worker_0` is the node `worker-1`), or its replacement"});
  page.row({"`2_workers`, `2_control_planes`, `2_etcd`", "this many nodes of the role, chosen by the seed"});
  page.row({"`NAME_leader`", "the node of the leader of the controller with this name in `controllers.own`"});
  page.row({"`same_as_NAME`",
            "the nodes of the earlier fault with this `name`, or its pods for a fault that takes pods and names no `process`"});
  page.paragraph(
      "A target can also be a map of selectors. A fault with the key `scope` then affects those pods alone, and other faults of nodes "
      "affect their nodes. `kill_process`, `stop_process`, `delete_pods`, `fail_pods` and `evict_pods` affect exactly those pods, unless "
      "`process` names something else on their nodes.");
  add_keys(page, scenario::KeyDescriber::keys_of(language::Selection()));
  page.paragraph(
      "`chaos_mesh: FILE` (or `file: FILE`) in place of `kind` and `target` reads Chaos Mesh's PodChaos, NetworkChaos, StressChaos, "
      "IOChaos, DNSChaos, Schedule and Workflow as faults with such targets. `name`, `at`, `after`, `when`, `latest`, `optional`, "
      "`duration` and `until_recovered` may stand beside it.");
}

void add_processes(Markdown& page) {
  page.heading(2, "Processes");
  const language::ChoiceRule rule = scenario::process_rule();
  page.paragraph(code(runtime::joined(std::vector<std::string>(rule.choices.begin(), rule.choices.end()), "`, `")) +
                 ", or a name from `controllers.own`.");
}

void add_trigger_table(Markdown& page, bool of_controllers) {
  page.table({"Trigger", "Fires when"});
  for (const scenario::Trigger& trigger : scenario::triggers()) {
    if (scenario::is_bundled_controller(trigger.process) == of_controllers) page.row({code(trigger.text), trigger.about});
  }
}

void add_triggers(Markdown& page) {
  page.heading(2, "Triggers");
  add_trigger_table(page, false);
  page.paragraph(
      "`when` can also be a map. With the keys of `steady_state.objects`, it fires as soon as one object meets them, or as many as a count "
      "says. `{event: REASON}` fires when such an Event occurs after the previous fault; `kind`, `namespace` and `name` say what it must "
      "be about. The bundled controllers have [more triggers](#triggers-of-the-bundled-controllers).");
}

/// "" for the floor, which depends on the scenario.
std::string timer_value(std::string_view profile, std::string_view timer) {
  history::Timers timers;
  const bool is_known = history::timers_by_name(profile, timers);
  ASSERT(is_known);
  for (const auto& [name, value] : history::named_durations(timers)) {
    if (name == timer) return runtime::format_go_duration(value);
  }
  return "";
}

void add_timers(Markdown& page) {
  page.heading(2, "Timers");
  page.table({"Timer", "Meaning", "`kubernetes`", "`fast`", "`sparse`", "`eased`", "`kind`", "`crowded`"});
  for (const auto& timer : words(language::Timer{})) {
    page.row({code(timer.text), timer.about, timer_value("kubernetes", timer.text), timer_value("fast", timer.text),
              timer_value("sparse", timer.text), timer_value("eased", timer.text), timer_value("kind", timer.text),
              timer_value("crowded", timer.text)});
  }
}

void add_end_facts(Markdown& page) {
  page.heading(2, "End facts");
  page.paragraph(
      "`expect.end` lists facts with their values, such as `\"worker machines: 3\"`. The guarantee [`same_end`](guarantees.md#same_end) "
      "judges them.");
  page.table({"Fact", "Value"});
  for (const check::SuiteReference& suite : check::suite_references()) {
    for (const runtime::FormatRow& fact : suite.end_facts) page.row({code(fact.names), fact.about});
  }
}

}  // namespace

Markdown language_page() {
  Markdown page;
  page.heading(1, "Scenario language");
  page.paragraph(
      "A scenario is a YAML file that describes a cluster, the faults to inject and the expected recovery. The [tutorial](../tutorial.md) "
      "shows how to write one.");
  page.heading(2, "Keys");
  const std::vector<KeyReference> keys = scenario::scenario_keys();
  add_keys(page, keys);
  const auto is_bundled = [](const std::string& path) {
    return path.starts_with("controllers.") && scenario::is_bundled_controller(path.substr(path.find('.') + 1));
  };
  add_records(page, keys, "", is_bundled);
  add_values(page);
  add_targets(page);
  add_processes(page);
  add_triggers(page);
  add_timers(page);
  add_end_facts(page);
  page.heading(2, "Settings of the bundled controllers");
  add_records(page, std::ranges::find(keys, "controllers", &KeyReference::name)->keys, "controllers.", [](const std::string& path) {
    return std::ranges::count(path, '.') == 1 && !scenario::is_bundled_controller(path.substr(path.find('.') + 1));
  });
  page.heading(2, "Triggers of the bundled controllers");
  add_trigger_table(page, true);
  return page;
}

}  // namespace skidpad::cli::reference
