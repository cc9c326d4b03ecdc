#include "harness/explore/real/round.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "harness/explore/other_cluster.hpp"
#include "harness/explore/real/finds.hpp"
#include "harness/explore/real/forked_calls.hpp"
#include "harness/explore/real/mishap_round.hpp"
#include "harness/explore/shrinker.hpp"
#include "harness/explore/storm.hpp"
#include "harness/explore/varier.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/planning/run_length.hpp"
#include "harness/scenario/triggers.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::explore {

using runtime::Random;
using scenario::Scenario;

namespace {

constexpr Work creation_work = 1'500'000;  ///< the cost of creating a self-hosted cluster and doing one run on it
constexpr Work step_faults_work_max = 16'000'000;
constexpr std::size_t real_runs_of_round = 2;  ///< few: no cluster is kept warm, so that it costs nothing to draw another

/// The newest release of etcd that is a minor version behind the one in use; "" if there is none.
std::string older_etcd_of(const ExperimentOptions& experiment) {
  const auto in_use = experiment.binaries.find("etcd");
  if (in_use == experiment.binaries.end()) return "";
  const auto now = cluster::parse_version(in_use->second.version);
  std::optional<cluster::ComponentVersion> newest;
  for (const auto& [text, release] : experiment.etcd_releases) {
    const auto version = cluster::parse_version(text);
    if (now && version && version.value().minor + 1 == now.value().minor && (!newest || version.value().patch > newest->patch)) {
      newest = version.value();
    }
  }
  return newest ? newest->text : "";
}

/// Runs the scenario with all its expectations, as `skidpad run` does; variations are judged by fewer. None if there is no point in varying
/// it.
std::optional<ExperimentResult> try_as_written(const ExploreOptions& options, const Round& round, const Tell& tell) {
  const Finds finds(options, round);
  ExperimentOptions experiment_options = options.experiment;
  experiment_options.seed = options.seed;
  experiment_options.time_max *= 5;  // some simulate days, and a cluster that stays broken is watched to the deadline
  if (const std::string why = plan_experiment(*round.scenario, experiment_options).not_applicable; !why.empty()) {
    tell({{"not_tried", round.scenario->name + ": " + why}});
    return std::nullopt;
  }
  const Experiment experiment{.scenario = *round.scenario, .keep_in = finds.as_found(), .is_variation = false};
  ExperimentResult result = round.is_surveyed && options.is_guided ? try_and_survey(experiment, experiment_options)
                                                                   : try_from_start(experiment, experiment_options);
  if (result.verdict == "pass") tell({{"survey", to_json(std::exchange(result.survey, {}))}, {"aim", 0}});
  tell(line_of_run(round.scenario->name, experiment_options, result, {}));
  if (result.verdict == "unknown" || result.verdict == "too_long") {
    tell({{"undecided", round.scenario->name + " as it is written: " + result.reason}});
  }
  if (!result.is_finding()) return result;
  if (auto finding = finds.take(experiment, result, options.seed)) {
    finding->is_as_written = true;
    tell({{"finding", to_json(*finding)}});
  }
  std::filesystem::remove_all(finds.as_found());
  return std::nullopt;
}

/// What a round runs on. The later values are fallbacks for a scenario that the first does not suit even without a variation.
enum class Setting {
  drawn,
  own_cluster,  ///< the scenario's faults could not be injected on the drawn cluster
  stock_timers,  ///< also on its own cluster; it failed with short timers, and may need more time
};

/// All experiments on one cluster: variations, and the shrinking of those that fail.
class Batch {
 public:
  Batch(const ExploreOptions& options, const Round& round, Random random, Setting setting,
        const std::optional<ExperimentResult>& as_written, const Tell& tell)
      : options_(options),
        tell_(tell),
        finds_(options, round),
        random_(random),
        scenario_(*round.scenario),
        experiment_(options.experiment),
        work_(round.work),
        tries_base_(round.is_first || ends_at_once(options)) {
    if (!round.step_faults.empty()) {
      plan_step_faults(round.step_faults);
      return;
    }
    experiment_.seed = 1 + random_.below(1'000'000);
    // The round with FaultProfile::with_a_past runs only once, and a random cluster might not reach what the scenario tests.
    OtherCluster other = round.is_with_a_past() ? small_cluster(scenario_) : draw_other_cluster(scenario_, ends_at_once(options), random_);
    if (setting == Setting::drawn && plan_experiment(other.scenario, experiment_).not_applicable.empty()) {
      scenario_ = std::move(other.scenario);
      cluster_changes_ = std::move(other.changes);
    }
    if (ends_at_once(options) && setting == Setting::drawn) scenario_ = prepared_for(round.fault_profiles, std::move(scenario_));
    if (ends_at_once(options) && !experiment_.profile) {
      experiment_.profile = setting == Setting::stock_timers ? scenario::ProfileName::kubernetes : draw_profile();
    }
    varier_.emplace(scenario_, plan_experiment(scenario_, experiment_).timer_value, ends_at_once(options), older_etcd_of(experiment_));
    interesting_.push_back(varier_->base());
    for (const FaultProfile fault_profile : ends_at_once(options) ? round.fault_profiles : std::vector<FaultProfile>()) {
      if (std::optional<Variation> variation =
              varier_->on(fault_profile, random_, as_written ? as_written->last_steps : std::vector<std::string>())) {
        planned_.push_back(std::move(*variation));
      }
    }
    ends_with_planned_ = round.is_with_a_past() || (round.ends_with_fault_profiles && !planned_.empty());
    if (ends_with_planned_ && setting == Setting::drawn) put_base_off();  // a fault profile waits for no trigger
    if (as_written && setting == Setting::drawn) rely_on(*as_written);
  }

  /// What to try instead, if this does not suit the scenario.
  std::optional<Setting> run() {
    if (ends_with_planned_ && planned_.empty()) return std::nullopt;
    const std::string why = options_.try_experiments(varier_->base().scenario, experiment_, [this] {
      return next();
    }, [this](const Experiment& experiment, ExperimentResult result) { ended(experiment, std::move(result)); });
    if (!why.empty() && ends_at_once(options_) && !cluster_changes_.empty()) return Setting::own_cluster;
    if (!why.empty()) tell_({{"not_tried", scenario_.name + ": " + why}});
    return instead_;
  }

 private:
  /// Uses the seed and the timers of the run as written, because the faults are aimed at that run's steps.
  void plan_step_faults(const std::vector<scenario::Fault>& step_faults) {
    experiment_.seed = options_.seed;
    const Varier& varier = varier_.emplace(scenario_, plan_experiment(scenario_, experiment_).timer_value);
    for (const scenario::Fault& step_fault : step_faults) {
      if (std::optional<Variation> variation = varier.with_step_fault(step_fault)) planned_.push_back(std::move(*variation));
    }
    const scenario::RunPlan plan = plan_experiment(scenario_, experiment_);
    std::ranges::stable_sort(planned_, {},
                             [&plan](const Variation& blown) { return plan.resolved(blown.scenario.faults.back().latest.value()); });
    has_step_faults_ = true;
    work_ = step_faults_work_max;
    ends_with_planned_ = true;
    tries_base_ = false;
  }

  /// Uses the run as written in place of a run of the base variation, until a variation fails.
  void rely_on(ExperimentResult as_written) {
    put_base_off();
    work_of_base_ = as_written.work;
    note_moments(interesting_.front(), std::move(as_written));
  }

  void put_base_off() {
    tries_base_ = false;
    is_base_untried_ = true;
  }

  /// Usually draws a timer profile whose runs are cheap. But some things take a controller an hour, which an idle cluster with stock timers
  /// simulates quickly.
  scenario::ProfileName draw_profile() {
    if (hits_creation(scenario_)) return scenario::ProfileName::kubernetes;  // with short timers a pivot is over before a fault can hit it
    ExperimentOptions stock = experiment_, sparse = experiment_;
    stock.profile = scenario::ProfileName::kubernetes;
    sparse.profile = scenario::ProfileName::sparse;
    const scenario::RunPlan with_stock = plan_experiment(scenario_, stock);
    const bool suits = with_stock.resolved(scenario_.deadline) <= std::chrono::hours(1);
    // A second with short timers costs several times as much, which is a loss if the faults last equally long with any timers.
    const runtime::Duration with_quick = scenario::length_of(plan_experiment(scenario_, sparse)).usual;
    if (with_quick > std::chrono::minutes(5) && 4 * with_quick > scenario::length_of(with_stock).usual) {
      return scenario::ProfileName::kubernetes;
    }
    // With short timers a healer runs out of attempts while there are no machines, and etcd's upgrade is over before it is rolled back.
    const auto needs_time = [](const scenario::Fault& fault) {
      return fault.is(types::no_new_machines) || fault.settings.text("version") == "first";
    };
    if (std::any_of(scenario_.faults.begin(), scenario_.faults.end(), needs_time)) return scenario::ProfileName::kubernetes;
    // An upgrade mostly waits for periods that no profile shortens, and short timers poll more often meanwhile.
    const runtime::Ratio of_stock =
        scenario_.controllers.have(cluster::Duty::upgrades_cluster) ? runtime::Ratio{7, 8} : runtime::Ratio{1, 10};
    return suits && random_.chance(of_stock) ? scenario::ProfileName::kubernetes : scenario::ProfileName::sparse;
  }

  std::optional<Experiment> next() {
    if (instead_) return std::nullopt;
    if (shrinker_) return next_smaller();
    branches_.clear();
    if ((put_off_ || doubts_cluster_ || !failed_branches_.empty()) && std::exchange(is_base_untried_, false)) {
      current_ = varier_->base();
      return Experiment{current_.scenario, finds_.as_found()};
    }
    if (!failed_branches_.empty()) {
      current_ = std::move(failed_branches_.begin()->second);
      failed_branches_.erase(failed_branches_.begin());
      return Experiment{current_.scenario, finds_.as_found()};
    }
    if (costs_too_much_ || (ends_with_planned_ && planned_.empty())) return std::nullopt;
    if (ends_at_once(options_) ? spent_ >= work_ * (planned_.empty() ? 1 : 2) && runs_ > (tries_base_ ? 1 : 0)
                               : runs_ == real_runs_of_round) {
      return std::nullopt;
    }
    // The first run is unchanged, and shows which triggers faults can wait for. After that, half of the runs continue from a variation that
    // saw something new.
    if (++runs_ == 1 && tries_base_) {
      current_ = varier_->base();
      return Experiment{current_.scenario, finds_.as_found()};
    }
    if (!planned_.empty()) {
      current_ = std::move(planned_.back());
      planned_.pop_back();
      return has_step_faults_ ? with_earlier_step_faults() : Experiment{current_.scenario, finds_.as_found()};
    }
    const bool goes_on = ends_at_once(options_) || !has_own_etcd_on_trial(scenario_);  // a new storm is worth more than repeating the last
    const Variation& from = interesting_[goes_on && random_.chance({1, 2}) ? random_.below(interesting_.size()) : 0];
    constexpr int draws_max = 100;
    int draws = 0;
    do {
      current_ = varier_->vary(from, random_);
      while (ends_at_once(options_) && random_.chance({1, 3})) current_ = varier_->vary(current_, random_);
    } while (!is_possible(current_.scenario) && ++draws < draws_max);
    if (draws == draws_max) current_ = varier_->base();  // the fallback if the driver supports no variation
    return with_branches();
  }

  /// A cluster that has been through many faults and then an idle period is worth trying several endings on.
  Experiment with_branches() {
    constexpr std::size_t ends_count = 16;
    constexpr Work runs_for_a_branch = 4;  // the cost of reaching the first branch
    const Work left = work_ - std::min(work_, spent_);
    if (!ends_at_once(options_) || left < runs_for_a_branch * work_of_base_) return {current_.scenario, finds_.as_found()};
    branches_ = varier_->with_other_ends(std::move(current_), ends_count, random_);
    current_ = std::move(branches_.back());
    branches_.pop_back();
    Experiment experiment{current_.scenario, finds_.as_found()};
    for (const Variation& branch : branches_) experiment.branches.push_back(branch.scenario);
    experiment.shared = begin_of_last_wave(current_.scenario.faults);
    experiment.branches_work_max = left;
    return experiment;
  }

  /// These experiments are the same run up to their steps, so they can be branches of one.
  Experiment with_earlier_step_faults() {
    branches_ = std::exchange(planned_, {});
    Experiment experiment{.scenario = current_.scenario,
                          .keep_in = finds_.as_found(),
                          .shared = current_.scenario.faults.size() - 1,
                          .branches_work_max = 2 * work_ - spent_};
    for (const Variation& branch : branches_) experiment.branches.push_back(branch.scenario);
    return experiment;
  }

  /// Whether the driver can run the scenario. The simulator always can.
  bool is_possible(const Scenario& scenario) const {
    return experiment_.driver == scenario::DriverName::sim || scenario == varier_->base().scenario ||
           plan_experiment(scenario, experiment_).not_applicable.empty();
  }

  std::optional<Experiment> next_smaller() {
    const bool may_go_on = shrinker_->tries() < options_.shrinking_runs_max && shrinking_work_left_ > 0;
    if (auto smaller = may_go_on ? shrinker_->next() : std::nullopt) return Experiment{std::move(*smaller), ""};
    is_last_ = true;
    return finds_.smallest(finding_, *shrinker_);
  }

  /// The first run of the smallest schedule that fails replaces the original run. That is reported at once, because the time may run out
  /// before the other runs end.
  void smallest_ended(const Experiment& experiment, const ExperimentResult& result) {
    if (result.is_finding()) {
      ++finding_.failed_again;
      finding_.reason = result.reason;
    }
    is_last_ = ++finding_.repeated < options_.tries_each;
    if (!is_last_) shrinker_.reset();
    if (finding_.failed_again == 0) return;
    Finds::keep_smallest(finding_, experiment);
    finding_.is_smallest = !is_last_;
    tell_({{"finding", to_json(finding_)}});
  }

  void ended(const Experiment& experiment, ExperimentResult result) {
    if (is_last_) return smallest_ended(experiment, result);
    for (std::size_t place = 0; place < branches_.size(); ++place) {
      const auto branch = std::ranges::find(result.branches, place, &ExperimentResult::place);
      if (branch != result.branches.end()) branch_ended(branches_[place], *branch);
      else if (has_step_faults_) planned_.push_back(branches_[place]);
    }
    branches_.clear();
    tell_run(result, current_);
    if (shrinker_) {
      const bool fails_alike = result.breaks(finding_.failed.front());
      shrinker_->tried(fails_alike, std::move(result.calls_hit));
      return;
    }
    if (result.is_finding() && is_base_untried_ && !finds_.is_known(result.failed.front())) {
      put_off_ = {current_, std::move(result)};  // its run directory is kept
      return;
    }
    doubts_cluster_ = result.verdict == "unknown" && !cluster_changes_.empty();
    if (auto failure = std::exchange(put_off_, std::nullopt);
        failure && (result.verdict == "pass" || (result.verdict == "unknown" && cluster_changes_.empty()))) {
      current_ = std::move(failure->first);
      return take_in(Experiment{current_.scenario}, std::move(failure->second));
    }
    take_in(experiment, std::move(result));
  }

  /// Processes the result of current_.
  void take_in(const Experiment& experiment, ExperimentResult result) {
    if (result.is_finding() && current_.changes.empty() && !options_.experiment.profile &&
        experiment_.profile == scenario::ProfileName::sparse) {
      instead_ = Setting::stock_timers;
      const std::string cluster = cluster_changes_.empty() ? "" : "; " + runtime::joined(cluster_changes_, "; ");
      tell_({{"not_tried", scenario_.name + " with sparse timers, where it fails unvaried (seed " + std::to_string(experiment_.seed) +
                               cluster + "): " + result.reason}});
    } else if (result.verdict == "unknown" && current_.changes.empty() && !cluster_changes_.empty()) {
      instead_ = Setting::own_cluster;
    } else if (auto found = result.is_finding() ? finds_.take(experiment, result, experiment_.seed) : std::nullopt) {
      finding_ = std::move(*found);
      if (!options_.experiment.profile) finding_.profile = experiment_.profile;
      finding_.changes = all_changes(current_);
      shrinking_work_left_ = finds_.work_for_shrinking(finding_);
      finding_.is_one_of_many = shrinking_work_left_ == 0;
      if (!finding_.is_one_of_many) {
        shrinker_.emplace(current_.scenario, plan_experiment(scenario_, experiment_).timer_value, options_.tries_each,
                          std::move(result.calls_hit));
      }
      tell_({{"finding", to_json(finding_)}});
    } else if (!result.is_finding() && current_.changes.empty()) {
      work_of_base_ = result.work;
      note_moments(interesting_.front(), std::move(result));
    } else if (!result.is_finding() && saw_something_new_) {
      interesting_.push_back(current_);
      note_moments(interesting_.back(), std::move(result));
    }
    std::filesystem::remove_all(finds_.as_found());
  }

  /// A branch that failed is run again from the start, like all findings.
  void branch_ended(const Variation& branch, ExperimentResult result) {
    tell_run(result, branch);
    if (result.is_finding()) {
      if (!finds_.is_known(result.failed.front())) failed_branches_.try_emplace(result.failed.front(), branch);
    } else if (saw_something_new_) {
      interesting_.push_back(branch);
      note_moments(interesting_.back(), std::move(result));
    }
  }

  static void note_moments(Variation& variation, ExperimentResult result) {
    variation.last_steps = std::move(result.last_steps);
    variation.moments = std::move(result.triggers);
    variation.moments.erase(std::string(scenario::recovered));
  }

  std::vector<std::string> all_changes(const Variation& variation) const {
    std::vector<std::string> changes = cluster_changes_;
    changes.insert(changes.end(), variation.changes.begin(), variation.changes.end());
    return changes;
  }

  void tell_run(const ExperimentResult& result, const Variation& variation) {
    tell_(line_of_run(scenario_.name, experiment_, result, shrinker_ ? std::vector<std::string>{made_smaller} : all_changes(variation)));
    if (shrinker_) {
      shrinking_work_left_ -= std::min(shrinking_work_left_, result.work);
      return;
    }
    work_of_base_ = std::min(work_of_base_, result.work);
    spent_ += std::max<Work>(result.work, work_ / 1000);
    costs_too_much_ = costs_too_much_ || result.verdict == "too_long";
    const std::size_t known = moments_.size();
    moments_.insert(result.moments.begin(), result.moments.end());
    saw_something_new_ = moments_.size() > known;
  }

  const ExploreOptions& options_;
  const Tell& tell_;
  Finds finds_;
  Random random_;
  Scenario scenario_;
  std::vector<std::string> cluster_changes_;
  ExperimentOptions experiment_;
  Work work_, spent_ = 0, shrinking_work_left_ = 0, work_of_base_ = 0;
  std::vector<Variation> planned_;  ///< variations still to run, with fault profiles or faults at a step
  bool ends_with_planned_ = false;
  bool has_step_faults_ = false;
  bool tries_base_;
  bool is_base_untried_ = false;  ///< so a variation's failure may be due to the cluster or the timers
  bool doubts_cluster_ = false;  ///< the drawn cluster may be why the last verdict was unknown
  std::set<std::string> moments_;
  std::optional<Varier> varier_;
  std::size_t runs_ = 0;
  std::optional<Setting> instead_;
  bool costs_too_much_ = false;  ///< a run took too long, as most others on this cluster would
  Variation current_;
  bool saw_something_new_ = false;
  std::vector<Variation> interesting_;  ///< the base, then the variations that saw something new
  std::vector<Variation> branches_;  ///< of the experiment under way
  std::map<std::string, Variation> failed_branches_;  ///< by guarantee
  /// A failure that is held back until a run of the base has shown that the cluster suits the scenario.
  std::optional<std::pair<Variation, ExperimentResult>> put_off_;
  std::optional<Shrinker> shrinker_;
  Finding finding_;
  bool is_last_ = false;
};

void try_on_one_cluster(const ExploreOptions& options, const Round& round, const Random& random,
                        const std::optional<ExperimentResult>& as_written, const Tell& tell) {
  for (std::optional<Setting> setting = Setting::drawn; setting;) {
    setting = Batch(options, round, random, *setting, as_written, tell).run();
  }
}

}  // namespace

Json line_of_run(const std::string& scenario, const ExperimentOptions& experiment, const ExperimentResult& result,
                 const std::vector<std::string>& changes) {
  return {{"scenario", scenario},
          {"profile", experiment.profile ? scenario::to_word(*experiment.profile) : ""},
          {"seed", experiment.seed},
          {"changes", changes},
          {"verdict", result.verdict},
          {"simulated", result.simulated_seconds},
          {"processor", result.processor_seconds},
          {"work", result.work},
          {"triggers", result.triggers},
          {"moments", result.moments},
          {"open", result.verdict == "unknown" ? result.failed.front() : ""},
          {"reason", result.reason}};
}

void run_round(const ExploreOptions& options, const Round& round, const std::optional<ExperimentResult>& as_written, const Tell& tell) {
  if (round.sweep) return try_sweep(options, round, *round.sweep, tell);
  if (round.is_as_written()) {
    if (const auto result = ends_at_once(options) ? try_as_written(options, round, tell) : std::nullopt) {
      tell({{"as_written", to_json(*result)}});
    }
    return;
  }
  if (round.is_first && ends_at_once(options) && !as_written) return;
  const std::string name = "turn " + std::to_string(round.number);
  if (!ends_at_once(options) || !hits_creation(*round.scenario) || !round.step_faults.empty()) {
    return try_on_one_cluster(options, round, Random(options.seed).split(name), as_written, tell);
  }
  // The faults under test happen before the fork, so use many clusters, with the minimum of work on each.
  Round brief = round;
  brief.work = 1;
  for (Work spent = 0; spent < round.work; spent += creation_work) {
    try_on_one_cluster(options, brief, Random(options.seed).split(name + " " + std::to_string(spent)), std::nullopt, tell);
  }
}

}  // namespace skidpad::explore
