#include "harness/explore/real/turn.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "harness/explore/other_cluster.hpp"
#include "harness/explore/real/finds.hpp"
#include "harness/explore/real/forked_calls.hpp"
#include "harness/explore/real/mishap_turn.hpp"
#include "harness/explore/shrinker.hpp"
#include "harness/explore/storm.hpp"
#include "harness/explore/varier.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/run_length.hpp"
#include "harness/scenario/triggers.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::explore {

using runtime::Random;
using scenario::Scenario;

namespace {

constexpr Work creation_work = 1'500'000;  ///< the cost of creating a self-hosted cluster and doing one run on it
constexpr Work blows_work_max = 16'000'000;
constexpr std::size_t real_runs_of_turn = 2;  ///< few: no cluster is kept warm, so that it costs nothing to draw another

/// The newest release of etcd that is a minor version behind the one in use; "" if there is none.
std::string older_etcd_of(const TrialOptions& trial) {
  const auto in_use = trial.binaries.find("etcd");
  if (in_use == trial.binaries.end()) return "";
  const auto now = cluster::parse_version(in_use->second.version);
  std::optional<cluster::ComponentVersion> newest;
  for (const auto& [text, release] : trial.etcd_releases) {
    const auto version = cluster::parse_version(text);
    if (now && version && version.value().minor + 1 == now.value().minor && (!newest || version.value().patch > newest->patch)) {
      newest = version.value();
    }
  }
  return newest ? newest->text : "";
}

/// Runs the scenario with all its expectations, as `skidpad run` does; variations are judged by fewer. None if there is no point in varying
/// it.
std::optional<TrialResult> try_as_written(const ExploreOptions& options, const Turn& turn, const Tell& tell) {
  const Finds finds(options, turn);
  TrialOptions trial_options = options.trial;
  trial_options.seed = options.seed;
  trial_options.time_max *= 5;  // some simulate days, and a cluster that stays broken is watched to the deadline
  if (const std::string why = plan_trial(*turn.scenario, trial_options).not_applicable; !why.empty()) {
    tell({{"not_tried", turn.scenario->name + ": " + why}});
    return std::nullopt;
  }
  const Trial trial{.scenario = *turn.scenario, .keep_in = finds.as_found(), .is_variation = false};
  TrialResult result = turn.is_surveyed && options.is_guided ? try_and_survey(trial, trial_options) : try_from_start(trial, trial_options);
  if (result.verdict == "pass") tell({{"survey", to_json(std::exchange(result.survey, {}))}, {"aim", 0}});
  tell(line_of_run(turn.scenario->name, trial_options, result, {}));
  if (result.verdict == "unknown" || result.verdict == "too_long") {
    tell({{"undecided", turn.scenario->name + " as it is written: " + result.reason}});
  }
  if (!result.is_finding()) return result;
  if (auto finding = finds.take(trial, result, options.seed)) {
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

/// All trials on one cluster: variations, and the shrinking of those that fail.
class Batch {
 public:
  Batch(const ExploreOptions& options, const Turn& turn, Random random, Setting setting, const std::optional<TrialResult>& as_written,
        const Tell& tell)
      : options_(options),
        tell_(tell),
        finds_(options, turn),
        random_(random),
        scenario_(*turn.scenario),
        trial_(options.trial),
        work_(turn.work),
        tries_base_(turn.is_first || ends_at_once(options)) {
    if (!turn.blows.empty()) {
      plan_blows(turn.blows);
      return;
    }
    trial_.seed = 1 + random_.below(1'000'000);
    // The round with Day::with_a_past runs only once, and a random cluster might not reach what the scenario tests.
    OtherCluster other = turn.is_with_a_past() ? small_cluster(scenario_) : draw_other_cluster(scenario_, ends_at_once(options), random_);
    if (setting == Setting::drawn && plan_trial(other.scenario, trial_).not_applicable.empty()) {
      scenario_ = std::move(other.scenario);
      cluster_changes_ = std::move(other.changes);
    }
    if (ends_at_once(options) && setting == Setting::drawn) scenario_ = prepared_for(turn.days, std::move(scenario_));
    if (ends_at_once(options) && !trial_.profile) {
      trial_.profile = setting == Setting::stock_timers ? scenario::ProfileName::kubernetes : draw_profile();
    }
    varier_.emplace(scenario_, plan_trial(scenario_, trial_).timer_value, ends_at_once(options), older_etcd_of(trial_));
    interesting_.push_back(varier_->base());
    for (const Day day : ends_at_once(options) ? turn.days : std::vector<Day>()) {
      if (std::optional<Variation> variation =
              varier_->on(day, random_, as_written ? as_written->last_steps : std::vector<std::string>())) {
        planned_.push_back(std::move(*variation));
      }
    }
    ends_with_planned_ = turn.is_with_a_past() || (turn.ends_with_days && !planned_.empty());
    if (ends_with_planned_ && setting == Setting::drawn) put_base_off();  // a fault profile waits for no trigger
    if (as_written && setting == Setting::drawn) rely_on(*as_written);
  }

  /// What to try instead, if this does not suit the scenario.
  std::optional<Setting> run() {
    if (ends_with_planned_ && planned_.empty()) return std::nullopt;
    const std::string why = options_.try_trials(varier_->base().scenario, trial_, [this] { return next(); },
                                                [this](const Trial& trial, TrialResult result) { ended(trial, std::move(result)); });
    if (!why.empty() && ends_at_once(options_) && !cluster_changes_.empty()) return Setting::own_cluster;
    if (!why.empty()) tell_({{"not_tried", scenario_.name + ": " + why}});
    return instead_;
  }

 private:
  /// Uses the seed and the timers of the run as written, because the faults are aimed at that run's steps.
  void plan_blows(const std::vector<scenario::Fault>& blows) {
    trial_.seed = options_.seed;
    const Varier& varier = varier_.emplace(scenario_, plan_trial(scenario_, trial_).timer_value);
    for (const scenario::Fault& blow : blows) {
      if (std::optional<Variation> variation = varier.with_blow(blow)) planned_.push_back(std::move(*variation));
    }
    const scenario::RunPlan plan = plan_trial(scenario_, trial_);
    std::ranges::stable_sort(planned_, {},
                             [&plan](const Variation& blown) { return plan.resolved(blown.scenario.faults.back().latest.value()); });
    has_blows_ = true;
    work_ = blows_work_max;
    ends_with_planned_ = true;
    tries_base_ = false;
  }

  /// Uses the run as written in place of a run of the base variation, until a variation fails.
  void rely_on(TrialResult as_written) {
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
    TrialOptions stock = trial_, sparse = trial_;
    stock.profile = scenario::ProfileName::kubernetes;
    sparse.profile = scenario::ProfileName::sparse;
    const scenario::RunPlan with_stock = plan_trial(scenario_, stock);
    const bool suits = with_stock.resolved(scenario_.deadline) <= std::chrono::hours(1);
    // A second with short timers costs several times as much, which is a loss if the faults last equally long with any timers.
    const runtime::Duration with_quick = scenario::length_of(plan_trial(scenario_, sparse)).usual;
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

  std::optional<Trial> next() {
    if (instead_) return std::nullopt;
    if (shrinker_) return next_smaller();
    branches_.clear();
    if ((put_off_ || doubts_cluster_ || !failed_branches_.empty()) && std::exchange(is_base_untried_, false)) {
      current_ = varier_->base();
      return Trial{current_.scenario, finds_.as_found()};
    }
    if (!failed_branches_.empty()) {
      current_ = std::move(failed_branches_.begin()->second);
      failed_branches_.erase(failed_branches_.begin());
      return Trial{current_.scenario, finds_.as_found()};
    }
    if (costs_too_much_ || (ends_with_planned_ && planned_.empty())) return std::nullopt;
    if (ends_at_once(options_) ? spent_ >= work_ * (planned_.empty() ? 1 : 2) && runs_ > (tries_base_ ? 1 : 0)
                               : runs_ == real_runs_of_turn) {
      return std::nullopt;
    }
    // The first run is unchanged, and shows which triggers faults can wait for. After that, half of the runs continue from a variation that
    // saw something new.
    if (++runs_ == 1 && tries_base_) {
      current_ = varier_->base();
      return Trial{current_.scenario, finds_.as_found()};
    }
    if (!planned_.empty()) {
      current_ = std::move(planned_.back());
      planned_.pop_back();
      return has_blows_ ? with_earlier_blows() : Trial{current_.scenario, finds_.as_found()};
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
  Trial with_branches() {
    constexpr std::size_t ends_count = 16;
    constexpr Work runs_for_a_branch = 4;  // the cost of reaching the first branch
    const Work left = work_ - std::min(work_, spent_);
    if (!ends_at_once(options_) || left < runs_for_a_branch * work_of_base_) return {current_.scenario, finds_.as_found()};
    branches_ = varier_->with_other_ends(std::move(current_), ends_count, random_);
    current_ = std::move(branches_.back());
    branches_.pop_back();
    Trial trial{current_.scenario, finds_.as_found()};
    for (const Variation& branch : branches_) trial.branches.push_back(branch.scenario);
    trial.shared = begin_of_last_round(current_.scenario.faults);
    trial.branches_work_max = left;
    return trial;
  }

  /// These trials are the same run up to their steps, so they can be branches of one.
  Trial with_earlier_blows() {
    branches_ = std::exchange(planned_, {});
    Trial trial{.scenario = current_.scenario,
                .keep_in = finds_.as_found(),
                .shared = current_.scenario.faults.size() - 1,
                .branches_work_max = 2 * work_ - spent_};
    for (const Variation& branch : branches_) trial.branches.push_back(branch.scenario);
    return trial;
  }

  /// Whether the driver can run the scenario. The simulator always can.
  bool is_possible(const Scenario& scenario) const {
    return trial_.driver == scenario::DriverName::sim || scenario == varier_->base().scenario ||
           plan_trial(scenario, trial_).not_applicable.empty();
  }

  std::optional<Trial> next_smaller() {
    const bool may_go_on = shrinker_->tries() < options_.shrinking_runs_max && shrinking_work_left_ > 0;
    if (auto smaller = may_go_on ? shrinker_->next() : std::nullopt) return Trial{std::move(*smaller), ""};
    is_last_ = true;
    return finds_.smallest(finding_, *shrinker_);
  }

  /// The first run of the smallest schedule that fails replaces the original run. That is reported at once, because the time may run out
  /// before the other runs end.
  void smallest_ended(const Trial& trial, const TrialResult& result) {
    if (result.is_finding()) {
      ++finding_.failed_again;
      finding_.reason = result.reason;
    }
    is_last_ = ++finding_.repeated < options_.tries_each;
    if (!is_last_) shrinker_.reset();
    if (finding_.failed_again == 0) return;
    Finds::keep_smallest(finding_, trial);
    finding_.is_smallest = !is_last_;
    tell_({{"finding", to_json(finding_)}});
  }

  void ended(const Trial& trial, TrialResult result) {
    if (is_last_) return smallest_ended(trial, result);
    for (std::size_t place = 0; place < branches_.size(); ++place) {
      const auto branch = std::ranges::find(result.branches, place, &TrialResult::place);
      if (branch != result.branches.end()) branch_ended(branches_[place], *branch);
      else if (has_blows_) planned_.push_back(branches_[place]);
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
      return take_in(Trial{current_.scenario}, std::move(failure->second));
    }
    take_in(trial, std::move(result));
  }

  /// Processes the result of current_.
  void take_in(const Trial& trial, TrialResult result) {
    if (result.is_finding() && current_.changes.empty() && !options_.trial.profile && trial_.profile == scenario::ProfileName::sparse) {
      instead_ = Setting::stock_timers;
      const std::string cluster = cluster_changes_.empty() ? "" : "; " + runtime::joined(cluster_changes_, "; ");
      tell_({{"not_tried", scenario_.name + " with sparse timers, where it fails unvaried (seed " + std::to_string(trial_.seed) + cluster +
                               "): " + result.reason}});
    } else if (result.verdict == "unknown" && current_.changes.empty() && !cluster_changes_.empty()) {
      instead_ = Setting::own_cluster;
    } else if (auto found = result.is_finding() ? finds_.take(trial, result, trial_.seed) : std::nullopt) {
      finding_ = std::move(*found);
      if (!options_.trial.profile) finding_.profile = trial_.profile;
      finding_.changes = all_changes(current_);
      shrinking_work_left_ = finds_.work_for_shrinking(finding_);
      finding_.is_one_of_many = shrinking_work_left_ == 0;
      if (!finding_.is_one_of_many) {
        shrinker_.emplace(current_.scenario, plan_trial(scenario_, trial_).timer_value, options_.tries_each, std::move(result.calls_hit));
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
  void branch_ended(const Variation& branch, TrialResult result) {
    tell_run(result, branch);
    if (result.is_finding()) {
      if (!finds_.is_known(result.failed.front())) failed_branches_.try_emplace(result.failed.front(), branch);
    } else if (saw_something_new_) {
      interesting_.push_back(branch);
      note_moments(interesting_.back(), std::move(result));
    }
  }

  static void note_moments(Variation& variation, TrialResult result) {
    variation.last_steps = std::move(result.last_steps);
    variation.moments = std::move(result.triggers);
    variation.moments.erase(std::string(scenario::recovered));
  }

  std::vector<std::string> all_changes(const Variation& variation) const {
    std::vector<std::string> changes = cluster_changes_;
    changes.insert(changes.end(), variation.changes.begin(), variation.changes.end());
    return changes;
  }

  void tell_run(const TrialResult& result, const Variation& variation) {
    tell_(line_of_run(scenario_.name, trial_, result, shrinker_ ? std::vector<std::string>{made_smaller} : all_changes(variation)));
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
  TrialOptions trial_;
  Work work_, spent_ = 0, shrinking_work_left_ = 0, work_of_base_ = 0;
  std::vector<Variation> planned_;  ///< variations still to run, with fault profiles or faults at a step
  bool ends_with_planned_ = false;
  bool has_blows_ = false;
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
  std::vector<Variation> branches_;  ///< of the trial under way
  std::map<std::string, Variation> failed_branches_;  ///< by guarantee
  /// A failure that is held back until a run of the base has shown that the cluster suits the scenario.
  std::optional<std::pair<Variation, TrialResult>> put_off_;
  std::optional<Shrinker> shrinker_;
  Finding finding_;
  bool is_last_ = false;
};

void try_on_one_cluster(const ExploreOptions& options, const Turn& turn, const Random& random, const std::optional<TrialResult>& as_written,
                        const Tell& tell) {
  for (std::optional<Setting> setting = Setting::drawn; setting;) {
    setting = Batch(options, turn, random, *setting, as_written, tell).run();
  }
}

}  // namespace

Json line_of_run(const std::string& scenario, const TrialOptions& trial, const TrialResult& result,
                 const std::vector<std::string>& changes) {
  return {{"scenario", scenario},
          {"profile", trial.profile ? scenario::to_word(*trial.profile) : ""},
          {"seed", trial.seed},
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

void take_turn(const ExploreOptions& options, const Turn& turn, const std::optional<TrialResult>& as_written, const Tell& tell) {
  if (turn.sweep) return try_sweep(options, turn, *turn.sweep, tell);
  if (turn.is_as_written()) {
    if (const auto result = ends_at_once(options) ? try_as_written(options, turn, tell) : std::nullopt) {
      tell({{"as_written", to_json(*result)}});
    }
    return;
  }
  if (turn.is_first && ends_at_once(options) && !as_written) return;
  const std::string name = "turn " + std::to_string(turn.number);
  if (!ends_at_once(options) || !hits_creation(*turn.scenario) || !turn.blows.empty()) {
    return try_on_one_cluster(options, turn, Random(options.seed).split(name), as_written, tell);
  }
  // The faults under test happen before the fork, so use many clusters, with the minimum of work on each.
  Turn brief = turn;
  brief.work = 1;
  for (Work spent = 0; spent < turn.work; spent += creation_work) {
    try_on_one_cluster(options, brief, Random(options.seed).split(name + " " + std::to_string(spent)), std::nullopt, tell);
  }
}

}  // namespace skidpad::explore
