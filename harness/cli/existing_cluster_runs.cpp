#include "harness/cli/existing_cluster_runs.hpp"

#include <signal.h>

#include <algorithm>
#include <iostream>

#include "harness/cli/check_command.hpp"
#include "harness/cli/cluster_of_runs.hpp"
#include "harness/cli/graded_runs.hpp"
#include "harness/cli/kind_prospect.hpp"
#include "harness/cli/single_run.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/defaults.hpp"
#include "harness/scenario/rehearsal.hpp"
#include "harness/scenario/run_length.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::cli {
namespace {

using scenario::DriverName;
using scenario::RunPlan;

void tell_misfit(const RunPlan& plan) { std::cout << "n/a  " << plan.scenario.name << ": " << runtime::printable(plan.not_applicable) << std::endl; }

/// Those that apply, the shortest first, so that whoever stops early has most results. Where clusters are made, those for the same one are neighbours.
std::vector<scenario::FoundScenario> applying(GradedRuns& graded, std::vector<scenario::FoundScenario> all, const std::vector<RunPlan>& plans, bool makes_clusters) {
  struct Kept {
    std::pair<int, runtime::Duration> order;
    scenario::FoundScenario wanted;
  };
  std::vector<Kept> kept;
  runtime::Duration together{};
  for (std::size_t index = 0; index < plans.size(); ++index) {
    const RunPlan& plan = plans[index];
    if (!plan.not_applicable.empty()) {  // of many, it needs no run directory
      tell_misfit(plan);
      graded.does_not_apply(plan.scenario.name, plan.not_applicable);
      continue;
    }
    const runtime::Duration length = scenario::length_of(plan).usual;
    const int topology = makes_clusters ? static_cast<int>(all[index].scenario.topology.type) : 0;
    kept.push_back({{topology, length}, std::move(all[index])});
    together += length;
  }
  std::stable_sort(kept.begin(), kept.end(), [](const Kept& a, const Kept& b) { return a.order < b.order; });
  std::vector<scenario::FoundScenario> chosen;
  for (Kept& one : kept) chosen.push_back(std::move(one.wanted));
  std::cerr << "scenarios to run: " << chosen.size() << std::endl;
  if (!chosen.empty()) std::cerr << "together they take about " << scenario::in_minutes(together) << ", and the short ones come first" << std::endl;
  return chosen;
}

/// Of each scenario, before it is run: where kind makes the cluster, by what it would make.
std::vector<RunPlan> look_ahead(const Installation& installation, const Binaries& binaries, const RunCommand& command, ClusterOfRuns& cluster, const std::vector<scenario::FoundScenario>& all) {
  std::vector<RunPlan> plans;
  for (const scenario::FoundScenario& one : all) {
    const cluster::TopologyType topology = one.scenario.topology.type;
    if (cluster.is_made()) {
      const cluster::ExistingCluster to_be = kind_cluster_to_be(installation, KindOptions{"", topology, command.assets.release, command.adopt.workload_image});
      plans.push_back(plan_of(installation, binaries, command, one, &to_be));
      if (std::string never = never_on_kind(one.scenario); !never.empty()) plans.back().not_applicable = std::move(never);  // wins over reasons that the user could fix
    } else {
      const driver::Driver& driver = cluster.driver(topology);
      plans.push_back(plan_of(installation, binaries, command, one, driver.existing()));
      if (plans.back().not_applicable.empty()) plans.back().not_applicable = scenario::missing_capability(plans.back().scenario, driver);
    }
  }
  return plans;
}

int rehearse_on_existing(ClusterOfRuns& cluster, std::vector<RunPlan> plans) {
  for (RunPlan& plan : plans) {
    std::cout << scenario::describe(plan) << std::flush;
    if (!plan.not_applicable.empty()) continue;
    if (cluster.is_made()) {
      std::cout << "  with --cluster=NAME of an existing cluster, each command is shown too" << std::endl;
      continue;
    }
    driver::Driver& driver = cluster.driver(plan.scenario.topology.type);
    driver.run(scenario::rehearse(driver, std::move(plan), [](const std::string& line) { runtime::print_line(std::cout, "  " + line); }));
  }
  return 0;
}

constexpr int in_vain_max = 2;  ///< runs in a row; the next would wait as long for the same thing

}  // namespace

int run_on_existing(const Installation& installation, RunCommand command, std::vector<scenario::FoundScenario> all) {
  if (command.driver == DriverName::remote || !command.adopt.kind_cluster.empty()) {
    for (const scenario::FoundScenario& one : all) scenario::require_written_blast_radius(one.scenario, one.file);
  }
  const Binaries binaries = find_binaries(installation, command);
  ::signal(SIGPIPE, SIG_IGN);
  if (command.driver == DriverName::kind && command.adopt.workload_image.empty()) command.adopt.workload_image = find_workload_image();
  ClusterOfRuns cluster(installation, command);
  if (command.dry_run) return rehearse_on_existing(cluster, look_ahead(installation, binaries, command, cluster, all));
  std::optional<GradedRuns> graded;
  if (all.size() > 1) {
    std::vector<GradedRuns::Wanted> wanted;
    for (const scenario::FoundScenario& one : all) wanted.push_back({one.scenario.name, one.file});
    graded.emplace(command.out, std::string(scenario::to_word(command.driver)), command.seed, std::move(wanted));
    std::erase_if(all, [&graded](const scenario::FoundScenario& one) { return graded->has(one.scenario.name); });  // an earlier command was stopped after them
  } else {
    check_run_directory(new_run_directory(command, all.front().scenario.name, 1));
  }
  // Who waits for the end learns at once how many there are, and no cluster is made for what could not run on it.
  if (graded && !all.empty()) {
    const std::vector<RunPlan> plans = look_ahead(installation, binaries, command, cluster, all);
    const cluster::ExistingCluster& there = *plans.front().options.existing;
    graded->begin(there.name, cluster.is_made() ? command.assets.release : there.spec.release);
    all = applying(*graded, std::move(all), plans, cluster.is_made());
  } else if (cluster.is_made()) {
    const std::vector<RunPlan> plans = look_ahead(installation, binaries, command, cluster, all);
    if (!plans.front().not_applicable.empty()) {
      tell_misfit(plans.front());
      return check::exit_code(check::Verdict::not_applicable);
    }
  }
  int worst = 3;
  int in_vain = 0;  ///< the last so many runs
  for (scenario::FoundScenario& one : all) {
    const bool is_last = &one == &all.back();
    const std::string name = one.scenario.name;
    RunCommand own = command;
    if (graded) own.out = graded->directory_of(name);
    check_run_directory(new_run_directory(own, name, 1));
    std::optional<RunPlan> plan;
    try {
      const driver::Driver& driver = cluster.driver(one.scenario.topology.type);
      plan = plan_of(installation, binaries, command, std::move(one), driver.existing());
    } catch (const UsageError& refused) {
      if (worst == 3) throw;
      std::cerr << "error: " << runtime::printable(refused.what()) << "; " << name << " and what comes after it is not run" << std::endl;
      worst = worse_exit_code(worst, check::exit_code(check::Verdict::unknown));
      break;
    }
    const RunEnd end = run_one(binaries, own, std::move(*plan), 1, cluster.take());
    worst = worse_exit_code(worst, end.code);
    if (graded && !end.stopped && !end.in_vain) graded->ended(name);
    in_vain = end.in_vain ? in_vain + 1 : 0;
    const bool hopeless = in_vain == in_vain_max && !end.stopped && !is_last;
    if (hopeless) std::cerr << "error: " << name << " and the scenario before it could not begin, so the others are not run; fix the cause, and the same command resumes here" << std::endl;
    if (!end.stopped && !hopeless) continue;
    if (!is_last) worst = worse_exit_code(worst, check::exit_code(check::Verdict::unknown));
    break;
  }
  if (graded) worst = worse_exit_code(worst, graded->tell());
  return worst;
}

}  // namespace skidpad::cli
