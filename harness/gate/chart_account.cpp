#include "harness/gate/chart_account.hpp"

#include "harness/check/describe.hpp"
#include "harness/check/subjects.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/charts/loaded_chart.hpp"

namespace skidpad::gate {
namespace chart_accounts {
namespace {

struct Column {
  std::string name;
  std::string single_event{};  ///< a redundant workload must stay up through this event
  bool is_aimed = false;       ///< the trial targets one workload
  bool needs_earlier = false;  ///< the trial needs an earlier, published version
};

const std::vector<Column>& columns() {
  static const std::vector<Column> all{{"install"},
                                       {"pod", "the loss of a pod", true},
                                       {"node", "the loss of a node", true},
                                       {"drain", "a drain", true},
                                       {"power"},
                                       {"reapply", "an upgrade"},
                                       {.name = "upgrade", .single_event = "an upgrade", .needs_earlier = true},
                                       {.name = "rollback", .single_event = "a rollback", .needs_earlier = true},
                                       {.name = "up+node", .needs_earlier = true},
                                       {.name = "back+node", .needs_earlier = true},
                                       {"uninstall"},
                                       {"other"}};
  return all;
}

/// The worst outcome among a workload's runs in one trial.
struct Outcome {
  bool is_tried = false, has_failed = false;
  Duration down{};

  std::string text() const {
    if (has_failed || !is_tried) return has_failed ? "FAIL" : "-";
    return down > Duration::zero() ? std::to_string(std::chrono::ceil<std::chrono::seconds>(down).count()) + "s" : "ok";
  }
};

struct Row {
  std::map<std::string, Outcome> outcomes;  ///< by trial
  std::int64_t replicas = 0;
  bool is_stand_in = false;
};

class Account {
 public:
  explicit Account(const PolicyScope& scope) : scope_(scope) {}

  void add(const Evidence& run, bool has_failed) {
    const std::string trial = trial_of(scope_.find(run.header.scenario)->scenario);
    const bool is_aimed = std::ranges::find(columns(), trial, &Column::name)->is_aimed;
    release_[trial].is_tried = true;
    release_[trial].has_failed |= has_failed;
    for (const RunVerdict::Workload& workload : run.judged.workloads) {
      if (trial == "install" && workload.id.starts_with("Pod/") && !workload.has_failed) continue;  // a test's pod
      Row& row = rows_[workload.id];
      row.replicas = std::max(row.replicas, workload.replicas);
      row.is_stand_in |= workload.is_stand_in;
      Outcome& outcome = row.outcomes[trial];
      outcome.is_tried |= !has_failed && (workload.was_disturbed || !is_aimed);
      outcome.has_failed |= has_failed && workload.has_failed;
      if (trial != "uninstall" && workload.replicas > 0) outcome.down = std::max(outcome.down, workload.down);
    }
    untested_.insert(run.judged.untested.begin(), run.judged.untested.end());
    for (const auto& [name, digest] : has_failed ? std::map<std::string, std::string>() : run.header.files) {
      const std::size_t at = name.find(scenario::published_digest_infix);
      if (name.starts_with("install[") && at != std::string::npos) {
        origins_[name.substr(at + scenario::published_digest_infix.size())] = digest;
      }
    }
  }

  Json to_json(const std::vector<Cell>& missing) const {
    std::set<std::string> asked, open;
    for (const Cell& cell : scope_.cells()) asked.insert(trial_of(scope_.find(cell.scenario)->scenario));
    for (const Cell& cell : missing) open.insert(trial_of(scope_.find(cell.scenario)->scenario));
    std::vector<std::string> trials;
    for (const Column& column : columns()) {
      if (asked.contains(column.name)) trials.push_back(column.name);
    }
    const auto cells_of = [&](std::map<std::string, Outcome> outcomes) {
      std::vector<std::string> cells;
      for (const std::string& trial : trials) {
        cells.push_back(open.contains(trial) && !outcomes[trial].has_failed ? "?" : outcomes[trial].text());
      }
      return cells;
    };
    Json rows = Json::array({{{"subject", "release"}, {"cells", cells_of(release_)}}});
    std::vector<std::string> warnings, stand_ins;
    for (const auto& [id, row] : rows_) {
      rows.push_back({{"subject", check::subject_title(id)}, {"cells", cells_of(row.outcomes)}});
      if (std::string warning = warning_about(id, row); !warning.empty()) warnings.push_back(std::move(warning));
      if (row.is_stand_in) stand_ins.push_back(check::subject_title(id));
    }
    std::vector<std::string> untested(untested_.begin(), untested_.end());
    if (!stand_ins.empty()) {
      untested.insert(untested.begin(), "the programs of " + check::listed(stand_ins) + ": stand-ins ran in their place");
    }
    std::ranges::move(gaps_of_policy(asked, missing.empty()), std::back_inserter(untested));
    return {{"trials", trials}, {"rows", rows}, {"warnings", warnings}, {"untested", untested}, {"upgradesFrom", origins_}};
  }

 private:
  /// @param asked  the trials for which the policy has a scenario
  std::vector<std::string> gaps_of_policy(const std::set<std::string>& asked, bool is_complete) const {
    std::vector<std::string> gaps, absent;
    const bool has_earlier = !origins_.empty() || asked.contains("upgrade");
    if (!has_earlier) gaps.emplace_back("upgrade and rollback: no scenario begins with an earlier version");
    for (const Column& column : columns()) {
      if (!asked.contains(column.name) && column.name != "other" && (has_earlier || !column.needs_earlier)) absent.push_back(column.name);
    }
    if (!absent.empty()) gaps.push_back(runtime::joined(absent, ", ") + ": no scenario of the policy is such a trial");
    for (auto [id, row] : rows_) {
      const bool has_controller = id.starts_with("Deployment/") || id.starts_with("StatefulSet/") || id.starts_with("DaemonSet/");
      const bool is_spared = release_.contains("pod") && !release_.at("pod").has_failed && !row.outcomes["pod"].is_tried;
      if (is_complete && has_controller && row.replicas > 0 && is_spared) {
        gaps.push_back(check::subject_title(id) + ": no trial lost one of its pods");
      }
    }
    return gaps;
  }

  static std::string warning_about(const std::string& id, Row row) {
    std::vector<std::string> events;
    for (const Column& column : columns()) {
      const bool counts = !column.single_event.empty() && std::ranges::count(events, column.single_event) == 0;
      if (counts && row.outcomes[column.name].down > Duration::zero()) events.push_back(column.single_event);
    }
    if (events.empty()) return "";
    return check::subject_title(id) + ", with " + check::counted(std::size_t(row.replicas), "replica") + ", is down after " +
           check::listed(events);
  }

  const PolicyScope& scope_;
  std::map<std::string, Outcome> release_;
  std::map<std::string, Row> rows_;  ///< by subject
  std::set<std::string> untested_;
  std::map<std::string, std::string> origins_;
};

std::vector<std::string> texts_in(const Json& list) {
  std::vector<std::string> texts;
  for (const Json& item : list) texts.push_back(runtime::text_at(item, {}));
  return texts;
}

std::vector<std::string> aligned(const std::vector<std::vector<std::string>>& table) {
  std::map<std::size_t, std::size_t> widths;
  for (const auto& row : table) {
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
  }
  std::vector<std::string> lines;
  for (const auto& row : table) {
    std::string& line = lines.emplace_back();
    for (std::size_t i = 0; i < row.size(); ++i) line += row[i] + std::string(i + 1 == row.size() ? 0 : widths[i] + 2 - row[i].size(), ' ');
  }
  return lines;
}

}  // namespace
}  // namespace chart_accounts

std::string trial_of(const scenario::Scenario& scenario) {
  const auto has = [&scenario](std::string_view word) {
    return std::ranges::any_of(scenario.faults, [word](const scenario::Fault& fault) { return fault.kind->word == word; });
  };
  const auto is_fault = [](const scenario::Fault& fault) { return !fault.kind->is_step; };
  const auto faults = std::ranges::count_if(scenario.faults, is_fault);
  const bool changes_version =
      std::ranges::any_of(scenario.install, [](const auto& entry) { return entry.helm && entry.helm->published; }) ||
      std::ranges::any_of(scenario.faults, [](const scenario::Fault& fault) { return fault.step.chart.has_value(); });
  if (has("helm_uninstall")) return "uninstall";
  if (faults == 0 && has("helm_upgrade")) return has("helm_rollback") ? "rollback" : (changes_version ? "upgrade" : "reapply");
  if (faults == 0) return has("helm_test") ? "install" : "other";
  if (has("helm_upgrade")) return !has("power_off") ? "other" : (has("helm_rollback") ? "back+node" : "up+node");
  const scenario::Fault& first = *std::ranges::find_if(scenario.faults, is_fault);
  if (first.target.choice == language::Target::Choice::all_nodes) return has("power_off") ? "power" : "other";
  if (faults > 1) return "other";
  if (has("drain_node")) return "drain";
  if (has("delete_pods")) return "pod";
  return has("power_off") ? "node" : "other";
}

Json account_of_chart(const PolicyScope& scope, const Decision& decision) {
  chart_accounts::Account account(scope);
  for (const Evidence& run : decision.passed) account.add(run, false);
  for (const Evidence& run : decision.failed) account.add(run, true);
  return account.to_json(decision.missing);
}

std::vector<std::string> lines_of_account(const Json& account) {
  using chart_accounts::texts_in;
  std::vector<std::vector<std::string>> table{texts_in(runtime::list_at(account, {"trials"}))};
  table.front().insert(table.front().begin(), "");
  for (const Json& row : runtime::list_at(account, {"rows"})) {
    table.push_back(texts_in(runtime::list_at(row, {"cells"})));
    table.back().insert(table.back().begin(), runtime::text_at(row, {"subject"}));
  }
  std::vector<std::string> lines = chart_accounts::aligned(table);
  lines.insert(lines.end(), {"A time is how long the workload was down. -: not hit or not judged. ?: a run is missing.", ""});
  for (const std::string& warning : texts_in(runtime::list_at(account, {"warnings"}))) lines.push_back("warning  redundancy: " + warning);
  for (const std::string& untested : texts_in(runtime::list_at(account, {"untested"}))) lines.push_back("untested " + untested);
  for (const auto& origin : runtime::list_at(account, {"upgradesFrom"}).items()) {
    lines.push_back("rests on the upgrade from " + origin.key() + " (" + runtime::text_at(origin.value(), {}).substr(0, 12) + ")");
  }
  return lines;
}

}  // namespace skidpad::gate
