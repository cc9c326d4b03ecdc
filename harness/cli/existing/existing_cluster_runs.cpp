#include "harness/cli/existing/existing_cluster_runs.hpp"

#include <signal.h>

#include <algorithm>
#include <iostream>

#include "harness/cli/check_command.hpp"
#include "harness/cli/existing/cluster_of_runs.hpp"
#include "harness/cli/existing/graded_runs.hpp"
#include "harness/cli/kind/kind_needs.hpp"
#include "harness/cli/kind/kind_prospect.hpp"
#include "harness/cli/kind/kind_tools.hpp"
#include "harness/cli/run/single_run.hpp"
#include "harness/cli/run/undisturbed_runs.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/defaults.hpp"
#include "harness/scenario/running/rehearsal.hpp"
#include "harness/scenario/planning/run_length.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::cli {
namespace {

using scenario::DriverName;
using scenario::RunPlan;

void tell_misfit(const RunPlan& plan) {
  std::cout << "n/a  " << plan.scenario.name << ": " << runtime::printable(plan.not_applicable) << std::endl;
}

/// A scenario before it is run.
struct Foreseen {
  scenario::FoundScenario wanted;
  RunPlan plan;
  KindShape shape;  ///< of the cluster that kind makes for it
};

bool upgrades_its_cluster(const RunPlan& plan) { return plan.scenario.controllers.have(cluster::Duty::upgrades_cluster); }

/// Whether the run upgrades or enlarges the cluster, so that the next scenario cannot reuse it.
bool uses_cluster_up(const RunPlan& plan) {
  return upgrades_its_cluster(plan) || std::ranges::any_of(plan.scenario.faults, [](const scenario::Fault& fault) {
    return fault.effects().has(history::Effect::worker_added);
  });
}

/// The scenarios that apply, shortest first, so that a user who stops early has the most results. If clusters are created, scenarios for
/// the same cluster are adjacent.
std::vector<Foreseen> applying(GradedRuns& graded, std::vector<Foreseen> all) {
  std::vector<Foreseen> kept;
  runtime::Duration together{};
  for (Foreseen& one : all) {
    if (!one.plan.not_applicable.empty()) {  // as one of many, it needs no run directory
      tell_misfit(one.plan);
      graded.does_not_apply(one.plan.scenario.name, one.plan.not_applicable);
      continue;
    }
    together += scenario::length_of(one.plan).usual;
    kept.push_back(std::move(one));
  }
  std::ranges::stable_sort(
      kept, {}, [](const Foreseen& one) { return std::tuple(one.shape, uses_cluster_up(one.plan), scenario::length_of(one.plan).usual); });
  std::cerr << "scenarios to run: " << kept.size() << std::endl;
  if (!kept.empty()) {
    std::cerr << "together they take about " << scenario::in_minutes(together) << ", and the short ones come first" << std::endl;
  }
  return kept;
}

/// Whether the scenario has a worker to which a lost etcd member can move, and the plan has none. The member would have to wait for its old
/// node.
bool loses_spare_worker(const scenario::Scenario& written, const RunPlan& plan) {
  const auto etcd = written.controllers.managed_etcd();
  return etcd && written.topology.workers > etcd->size && plan.scenario.topology.workers <= etcd->size;
}

/// Plans the scenario on the nodes of kind-configs/, which many scenarios can share, or on its own nodes if it does not fit those.
Foreseen foresee_on_new_kind(const Installation& installation, const Binaries& binaries, const RunCommand& command,
                             const scenario::FoundScenario& one, const std::string& out_of_reach) {
  constexpr std::size_t own_nodes_max = 12;
  const auto on = [&](const KindShape& shape) {
    const cluster::ExistingCluster to_be = kind_cluster_to_be(installation, KindOptions{"", shape, command.adopt.workload_image});
    return Foreseen{one, plan_of(installation, binaries, command, one, &to_be), shape};
  };
  const scenario::Topology& topology = one.scenario.topology;
  const auto profile = command.profile ? command.profile : one.scenario.profile;
  KindShape shape{command.assets.release, topology.type, std::string(scenario::to_word(profile.value_or(scenario::ProfileName::kind)))};
  const bool upgrades = one.scenario.controllers.have(cluster::Duty::upgrades_cluster);  // shares its cluster with no other
  if (upgrades && !profile) shape.profile = upgrade_profile;
  Foreseen foreseen = on(shape);
  const bool needs_own_nodes = upgrades || !foreseen.plan.not_applicable.empty() || loses_spare_worker(one.scenario, foreseen.plan);
  if (std::string never = never_on_kind(one.scenario); !never.empty()) {
    foreseen.plan.not_applicable = std::move(never);  // wins over reasons that the user could fix
  } else if (needs_own_nodes && topology.type != cluster::TopologyType::standalone &&
             topology.control_plane + topology.workers <= own_nodes_max) {
    shape.control_planes = topology.control_plane;
    shape.workers = topology.workers;
    shape.zones = topology.zones;
    foreseen = on(shape);
  }
  if (!out_of_reach.empty() && foreseen.plan.not_applicable.empty()) {
    cluster::ExistingCluster to_be = kind_cluster_to_be(installation, KindOptions{"", shape, command.adopt.workload_image});
    to_be.makes_machines = false;
    to_be.spec.provider_token.clear();
    const bool needs_provider = plan_of(installation, binaries, command, one, &to_be).left_out != foreseen.plan.left_out;
    to_be.lacks_etcd = out_of_reach;
    if (needs_provider || !plan_of(installation, binaries, command, one, &to_be).not_applicable.empty()) {
      foreseen.plan.not_applicable = out_of_reach + "; fix: " + std::string(reach_advice);
    }
  }
  if (upgrades) foreseen.shape.release = foreseen.plan.release;
  return foreseen;
}

std::vector<Foreseen> look_ahead(const Installation& installation, const Binaries& binaries, const RunCommand& command,
                                 ClusterOfRuns& cluster, const std::vector<scenario::FoundScenario>& all) {
  std::vector<Foreseen> foreseen;
  const std::string out_of_reach = cluster.is_made() ? why_nodes_are_out_of_reach() : "";
  for (const scenario::FoundScenario& one : all) {
    if (cluster.is_made()) {
      foreseen.push_back(foresee_on_new_kind(installation, binaries, command, one, out_of_reach));
      continue;
    }
    const driver::Driver& driver = cluster.driver();
    RunPlan plan = plan_of(installation, binaries, command, one, driver.existing());
    if (plan.not_applicable.empty()) plan.not_applicable = scenario::missing_capability(plan.scenario, driver);
    foreseen.push_back({one, std::move(plan), {}});
  }
  return foreseen;
}

int rehearse_on_existing(const RunCommand& command, ClusterOfRuns& cluster, std::vector<Foreseen> all) {
  for (Foreseen& one : all) {
    std::cout << scenario::describe(one.plan) << std::flush;
    if (!one.plan.not_applicable.empty()) {
      if (command.on_not_applicable) command.on_not_applicable();
      continue;
    }
    if (cluster.is_made()) {
      std::cout << "  with --cluster=NAME of an existing cluster, each command is shown too" << std::endl;
      continue;
    }
    driver::Driver& driver = cluster.driver();
    driver.run(
        scenario::rehearse(driver, std::move(one.plan), [](const std::string& line) { runtime::print_line(std::cout, "  " + line); }));
  }
  return 0;
}

constexpr int in_vain_max = 2;  ///< runs in a row that end before their first fault; the next would wait as long for the same thing

}  // namespace

int run_on_existing(const Installation& installation, RunCommand command, std::vector<scenario::FoundScenario> all) {
  if (command.driver == DriverName::remote || !command.adopt.kind_cluster.empty()) {
    for (const scenario::FoundScenario& one : all) scenario::require_written_blast_radius(one.scenario, one.file);
  }
  Binaries binaries = find_binaries(installation, command);
  UndisturbedRuns undisturbed(command, all);
  for (const scenario::FoundScenario& one : all) undisturbed.make(installation, one.scenario);
  ::signal(SIGPIPE, SIG_IGN);
  ClusterOfRuns cluster(installation, command);
  if (cluster.is_made()) find_upgrades(command, all, binaries);
  if (command.dry_run) return rehearse_on_existing(command, cluster, look_ahead(installation, binaries, command, cluster, all));
  std::optional<GradedRuns> graded;
  if (all.size() > 1) {
    std::vector<GradedRuns::Wanted> wanted;
    for (const scenario::FoundScenario& one : all) wanted.push_back({one.scenario.name, one.file, is_named_by(command, one)});
    graded.emplace(command.out, std::string(scenario::to_word(command.driver)), command.seed, std::move(wanted));
    // Skip the scenarios that an earlier, interrupted command has finished.
    std::erase_if(all, [&graded](const scenario::FoundScenario& one) { return graded->has(one.scenario.name); });
  } else {
    check_run_directory(new_run_directory(command, all.front().scenario.name, 1));
  }
  // Plan ahead, so that the user learns at once how many runs there are, and no cluster is created for a scenario that cannot run on it.
  std::vector<Foreseen> runs = look_ahead(installation, binaries, command, cluster, all);
  if (graded && !runs.empty()) {
    const cluster::ExistingCluster& there = *runs.front().plan.options.existing;
    graded->begin(there.name, cluster.is_made() ? command.assets.release : there.spec.release);
    runs = applying(*graded, std::move(runs));
  } else if (!graded && cluster.is_made() && !runs.front().plan.not_applicable.empty()) {
    tell_misfit(runs.front().plan);
    return check::exit_code(check::Verdict::not_applicable);
  }
  int worst = 3;
  int in_vain = 0;  ///< consecutive runs that ended before their first fault
  for (Foreseen& one : runs) {
    const bool is_last = &one == &runs.back();
    const std::string name = one.wanted.scenario.name;
    RunCommand own = command;
    if (graded) own.out = graded->directory_of(name);
    check_run_directory(new_run_directory(own, name, 1));
    std::optional<RunPlan> plan;
    try {
      if (cluster.is_made() && upgrades_its_cluster(one.plan)) cluster.make_for_upgrade(one.shape, one.plan);
      const driver::Driver& driver = cluster.driver(one.shape);
      plan = plan_of(installation, binaries, command, std::move(one.wanted), driver.existing());
      if (plan->not_applicable.empty()) cluster.load_images(plan->scenario);
    } catch (const std::runtime_error& refused) {  // the runs so far still get their report
      if (worst == 3) throw;
      std::cerr << "error: " << runtime::printable(refused.what()) << "; " << name
                << " and what comes after it is not run; the same command resumes here" << std::endl;
      worst = worse_exit_code(worst, check::exit_code(check::Verdict::unknown));
      break;
    }
    undisturbed.hand_to(*plan);
    const RunEnd end = run_one(binaries, own, std::move(*plan), 1, cluster.take());
    cluster.run_ended();
    worst = worse_exit_code(worst, undisturbed.with_own_failures(one.plan.options.scenario_file, end.code));
    if (graded && !end.stopped && !end.in_vain) graded->ended(name);
    const bool is_whole =
        end.code == check::exit_code(check::Verdict::pass) || end.code == check::exit_code(check::Verdict::not_applicable);
    if (!is_whole || uses_cluster_up(one.plan)) cluster.discard();
    in_vain = end.in_vain ? in_vain + 1 : 0;
    const bool hopeless = in_vain == in_vain_max && !end.stopped && !is_last;
    if (hopeless) {
      std::cerr
          << "error: " << name
          << " and the scenario before it could not begin, so the others are not run; fix the cause, and the same command resumes here"
          << std::endl;
    }
    if (!end.stopped && !hopeless) continue;
    if (!is_last) worst = worse_exit_code(worst, check::exit_code(check::Verdict::unknown));
    break;
  }
  if (graded) worst = worse_exit_code(worst, graded->tell());
  return worst;
}

}  // namespace skidpad::cli
