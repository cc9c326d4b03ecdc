#include "harness/gate/policy_scope.hpp"

#include <algorithm>

#include "harness/scenario/finder.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/planning/run_plan.hpp"
#include "harness/scenario/planning/template_upgrade.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::gate {
namespace {

using scenario::NamedScenario;

bool is_among(const std::vector<std::string>& words, std::string_view word) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

/// @param blueprint  null: without a template
scenario::RunPlan plan_for_scope(const NamedScenario& wanted, const catalog::Blueprint* blueprint) {
  scenario::RunOptions options;
  options.scenario_file = wanted.file;
  if (blueprint != nullptr) options.blueprint = std::make_shared<catalog::Blueprint>(*blueprint);
  const bool is_for_processes = wanted.scenario.drivers == std::vector{scenario::DriverName::process};
  return scenario::plan_run(wanted.scenario, is_for_processes ? scenario::DriverName::process : scenario::DriverName::sim,
                            std::move(options));
}

std::string name_without_seed(const Cell& cell) {
  std::string text = cell.scenario + ", " + cell.driver;
  if (!cell.release.empty()) text += ", " + cell.release;
  if (!cell.from.empty()) text += ", from " + cell.from;
  return cell.answers.empty() ? text : text + ", answers " + cell.answers;
}

bool is_judged_by(const NamedScenario& wanted, const std::string& guarantee, const catalog::Blueprint* blueprint = nullptr) {
  const auto types = check::guarantee_types();
  const auto type = std::find_if(types.begin(), types.end(), [&](const check::GuaranteeType* one) { return one->name == guarantee; });
  ASSERT(type != types.end());
  return (*type)->judged == check::Judged::always || is_among(plan_for_scope(wanted, blueprint).header.expectations.guarantees, guarantee);
}

}  // namespace

std::string to_text(const Cell& cell) { return name_without_seed(cell) + ", seed " + std::to_string(cell.seed); }

bool makes_its_cluster(const std::string& driver) { return driver == "sim" || driver == "process"; }

bool wants_upgrades(const Policy& policy) {
  return policy.upgrades || std::ranges::count(policy.scenarios, upgrade_scenario, &WantedScenario::name) > 0;
}

PolicyScope::PolicyScope(Policy policy, ScopeOptions options)
    : policy_(std::move(policy)), options_(std::move(options)), scenarios_(policy_.file, options_.scenario_folder, options_.earlier) {
  read_scenarios();
  choose_releases();
  make_cells();
  apply_limits();
  for (std::size_t i = 0; i < policy_.exceptions.size(); ++i) apply_exception(i);
  check_demands();
}

void PolicyScope::read_scenarios() {
  for (const WantedScenario& wanted : policy_.scenarios) {
    if (const std::string wrong = scenarios_.add(wanted.name); !wrong.empty()) throw UsageError(mistake_at(policy_, wanted.place, wrong));
  }
  if (!policy_.controller_tests) note_on_profile_ = scenarios_.note_on_profile();
  if (const std::string wrong = policy_.controller_tests == true ? scenarios_.add_controller_tests() : ""; !wrong.empty()) {
    throw UsageError(mistake_at(policy_, policy_.controller_tests_place, wrong));
  }
  const auto require = [this](const std::string& name, const Place& place) {
    if (const NamedScenario* there = find(name); there != nullptr && there->is_named) return;
    if (const std::string wrong = scenarios_.add(name); !wrong.empty()) throw UsageError(mistake_at(policy_, place, wrong));
  };
  if (policy_.upgrades) require(upgrade_scenario, policy_.upgrades_place);
  for (const std::string& component : policy_.survives_loss_of) {
    require(component == "etcd" ? "etcd-member-loss" : "one-api-server-lost", policy_.survival_place);
  }
  for (const RecoveryLimit& limit : policy_.recovery_max) scenarios_.keep_in_profile(limit.scenario);
  for (const Exception& exception : policy_.exceptions) scenarios_.keep_in_profile(exception.scenario);
  std::vector<std::string> guarantees = policy_.guarantees;
  for (const Exception& exception : policy_.exceptions) guarantees.push_back(exception.guarantee);
  std::erase(guarantees, recovery_word);
  std::erase(guarantees, "template_runs");
  for (const std::string& guarantee : guarantees) {
    scenarios_.keep_in_profile_if_needed([&](const NamedScenario& one) { return is_judged_by(one, guarantee); });
  }
  for (const std::string& name : options_.signed_scenarios) scenarios_.keep_in_profile(name);
  for (const WantedScenario& wanted : policy_.scenarios) {
    if (wanted.sha256.empty()) continue;
    const std::vector<std::string> names = scenarios_.meant_by(wanted.name);
    if (names.size() != 1 || scenarios_.is_suite(wanted.name)) {
      throw UsageError(mistake_at(policy_, wanted.place, wanted.name + " is a suite; expected a sha256 for a single scenario"));
    }
    if (digest_of(names.front()) != wanted.sha256) {
      throw UsageError(
          mistake_at(policy_, wanted.place,
                     find(names.front())->file + " has the SHA-256 " + digest_of(names.front()) + "; expected " + wanted.sha256 +
                         ", which the policy asks for, or, for a bundled scenario, a run in --results that has a copy of that file"));
    }
  }
}

void PolicyScope::choose_releases() {
  const std::string& own = options_.template_release;
  for (const std::string& named : policy_.releases) {
    ASSERT(named != own_release || !own.empty());
    const std::string& release = named == own_release ? own : named;
    if (!is_among(releases_, release)) releases_.push_back(release);
  }
  if (releases_.empty() && !own.empty() && !options_.takes_any_release) releases_ = {own};
}

std::string PolicyScope::why_left_out(const NamedScenario& wanted, const std::string& driver, const std::string& release) const {
  if (wanted.is_named) return "";
  const scenario::Scenario& scenario = wanted.scenario;
  if (scenario::upgrades_template(scenario)) return "it brings templates of its own; `upgrades` asks for the upgrades to this one";
  const auto is_this_driver = [&](scenario::DriverName name) { return scenario::to_word(name) == driver; };
  if (!scenario.drivers.empty() && std::none_of(scenario.drivers.begin(), scenario.drivers.end(), is_this_driver)) {
    return "not meant for driver " + driver;
  }
  if (!scenario.mishaps.empty() && driver != "sim") return "mishaps happen only on driver sim";
  for (const scenario::Fault& fault : scenario.faults) {
    const std::string_view kind = scenario::to_word(fault.kind);
    if (const std::string why = options_.why_never(driver, kind); !why.empty()) {
      return "driver " + driver + " cannot make " + std::string(kind) + ": " + why;
    }
  }
  if (!release.empty() && scenario.topology.release.value_or(release) != release) {
    return "written for Kubernetes " + *scenario.topology.release;
  }
  return "";
}

std::vector<std::string> PolicyScope::answer_sets_on(const std::string& driver) const {
  if (!makes_its_cluster(driver)) return {""};
  std::vector<std::string> names;
  for (const AnswerSet& set : policy_.answers) {
    if (trials() == nullptr || trials()->find_set(trials()->set(set.name).answers_digest)->name == set.name) names.push_back(set.name);
  }
  return names;
}

std::string PolicyScope::why_unfit(const NamedScenario& wanted, const std::string& answers) const {
  if (wanted.is_named || trials() == nullptr || !trials()->set(answers).blueprint.is_run()) return "";
  const catalog::Blueprint& blueprint = trials()->set(answers).blueprint;
  const std::string why = plan_for_scope(wanted, &blueprint).not_applicable;
  return !why.empty() && why != plan_for_scope(wanted, nullptr).not_applicable ? why : "";
}

bool PolicyScope::has_topology(const NamedScenario& wanted, const std::string& topology) const {
  // Without the template, it is unknown which planes its answers produce.
  if (trials() == nullptr) return scenario::to_word(wanted.scenario.topology.type) == topology || !policy_.answers.front().name.empty();
  return std::ranges::any_of(trials()->sets, [&](const AnsweredTemplate& set) {
    return scenario::to_word(plan_for_scope(wanted, &set.blueprint).scenario.topology.type) == topology;
  });
}

void PolicyScope::add_cells(Cell cell) {
  drivers_of_[cell.scenario].insert(cell.driver);
  for (const std::uint64_t seed : policy_.seeds) {
    cell.seed = seed;
    cells_.push_back(cell);
  }
  if (cells_.size() > run_count_max) {
    throw UsageError(mistake_at(
        policy_, policy_.scenarios.front().place,
        "the policy asks for more than " + std::to_string(run_count_max) + " runs; expected fewer scenarios, drivers, releases or seeds"));
  }
}

void PolicyScope::add_scenario_cells(const NamedScenario& wanted, const std::string& driver, const std::string& release) {
  Cell cell{wanted.scenario.name, driver, release};
  if (std::string why = why_left_out(wanted, driver, release); !why.empty()) {
    return left_out_.push_back({name_without_seed(cell), std::move(why)});
  }
  for (const std::string& answers : answer_sets_on(driver)) {
    cell.answers = answers;
    if (std::string why = makes_its_cluster(driver) ? why_unfit(wanted, answers) : ""; !why.empty()) {
      left_out_.push_back({name_without_seed(cell), std::move(why)});
    } else {
      add_cells(cell);
    }
  }
}

/// An upgrade takes its Kubernetes releases from the two template versions.
void PolicyScope::add_upgrade_cells(const std::string& driver) {
  if (!makes_its_cluster(driver)) {
    return left_out_.push_back(
        {name_without_seed({upgrade_scenario, driver}), "only the drivers sim and process make a cluster from a template"});
  }
  drivers_of_[upgrade_scenario].insert(driver);
  for (const std::string& answers : answer_sets_on(driver)) {
    if (trials() == nullptr) {
      add_cells({.scenario = upgrade_scenario, .driver = driver, .answers = answers, .from = "each version"});
      continue;
    }
    for (const catalog::TemplateVersion& origin : trials()->origins) {
      add_cells({.scenario = upgrade_scenario, .driver = driver, .answers = answers, .from = origin.version});
    }
  }
}

WantedSurvivals PolicyScope::wanted_survivals() const {
  WantedSurvivals wanted;
  for (const std::string& component : policy_.survives_loss_of) wanted[component] = "the policy";
  for (const NamedScenario& one : scenarios_.all()) {
    const std::string& name = one.scenario.name;
    if (!drivers_of_.contains(name) || exceptions_.contains(name)) continue;
    for (const char* component : {"kube-apiserver", "etcd"}) {
      if (takes_one_away(one.scenario, component)) wanted.emplace(component, "the policy's scenario " + name);
    }
  }
  return wanted;
}

void PolicyScope::make_cells() {
  for (const NamedScenario& wanted : scenarios_.all()) {
    for (const std::string& driver : policy_.drivers) {
      if (wanted.scenario.name == upgrade_scenario && wants_upgrades(policy_)) {
        add_upgrade_cells(driver);
        continue;
      }
      for (const std::string& release : releases_.empty() ? std::vector<std::string>{""} : releases_) {
        add_scenario_cells(wanted, driver, release);
      }
    }
  }
  for (const WantedScenario& wanted : policy_.scenarios) (void)scenarios_at(wanted.place, wanted.name);
  for (const std::string& driver : policy_.drivers) {
    for (const std::string& release : releases_.empty() ? std::vector<std::string>{""} : releases_) {
      if (std::any_of(cells_.begin(), cells_.end(), [&](const Cell& cell) {
        return cell.driver == driver && (cell.release == release || (!cell.from.empty() && policy_.releases.empty()));
      })) {
        continue;
      }
      note_idle(policy_.scenarios.front().place, "none of the scenarios can run on driver " + driver +
                                                     (release.empty() ? "" : " with " + release) + "; expected one that can");
    }
  }
}

std::vector<std::string> PolicyScope::scenarios_at(const Place& place, const std::string& word) {
  std::vector<std::string> names = scenarios_.meant_by(word);
  if (names.empty()) {
    note_idle(place, "is for no scenario of this policy" + scenarios_.hint_for(word) +
                         "; expected the name, file or suite of one that `scenarios` names");
  } else if (std::erase_if(names, [this](const std::string& name) { return !drivers_of_.contains(name); }) > 0 && names.empty()) {
    note_idle(place, "is for no scenario that can run on the drivers and releases of this policy; expected one that can");
  }
  return names;
}

/// The limit of a single scenario overrides that of its suite. Where suites overlap, the lowest limit applies.
void PolicyScope::apply_limits() {
  for (const bool of_many : {false, true}) {
    const std::map<std::string, Duration> single = limits_;
    for (const RecoveryLimit& one : policy_.recovery_max) {
      if (of_many != (one.scenario.empty() || scenarios_.is_suite(one.scenario))) continue;
      std::vector<std::string> names;
      if (!one.scenario.empty()) {
        names = scenarios_at(one.place, one.scenario);
      } else {
        for (const auto& [name, drivers] : drivers_of_) names.push_back(name);
      }
      if (names.empty()) continue;
      if (std::erase_if(names, [this](const std::string& name) { return find(name)->scenario.faults.empty(); }) > 0 && names.empty()) {
        note_idle(one.place, "limits nothing: without a fault there is no recovery; expected a scenario with faults");
        continue;
      }
      bool applies = false;
      for (const std::string& name : names) {
        const auto [limit, is_new] = limits_.emplace(name, one.limit);
        if (single.contains(name)) continue;
        limit->second = std::min(limit->second, one.limit);
        applies = applies || is_new || of_many;
      }
      if (!applies) {
        note_idle(one.place, "is for " + (of_many ? "scenarios that all have" : names.front() + ", which has") +
                                 " a limit by another key; expected one limit for each scenario");
      }
    }
  }
}

bool PolicyScope::can_judge(const std::string& scenario, const std::string& guarantee) const {
  if (guarantee == recovery_word) return limits_.contains(scenario);
  if (is_judged_by(*find(scenario), guarantee)) return true;
  if (trials() == nullptr) return guarantee == "template_runs";
  return std::ranges::any_of(trials()->sets,
                             [&](const AnsweredTemplate& set) { return is_judged_by(*find(scenario), guarantee, &set.blueprint); });
}

void PolicyScope::apply_exception(std::size_t index) {
  const Exception& exception = policy_.exceptions[index];
  std::vector<std::string> names = scenarios_at(exception.scenario_place, exception.scenario);
  if (names.empty()) return;
  std::erase_if(names,
                [&](const std::string& name) { return !exception.driver.empty() && !drivers_of_.at(name).contains(exception.driver); });
  if (names.empty()) {
    return note_idle(exception.driver_place, "the policy asks for no run of " + exception.scenario + " on driver " + exception.driver +
                                                 "; expected one of its `drivers`");
  }
  // A policy that uses its template's release serves all versions, so it may have an exception for a release other than this one.
  const bool follows_template = policy_.releases.empty() || is_among(policy_.releases, own_release);
  if (!exception.release.empty() && !follows_template && !is_among(releases_, exception.release)) {
    return note_idle(exception.release_place,
                     "the policy asks for no run of " + exception.release + "; expected one of " + runtime::joined(releases_, ", "));
  }
  if (exception.guarantee == suites::core::guarantee::faults_recorded.name) {
    return note_idle(exception.guarantee_place, "cannot be excused: a run without its faults is no evidence; expected another guarantee");
  }
  if (std::none_of(names.begin(), names.end(), [&](const std::string& name) { return can_judge(name, exception.guarantee); })) {
    return note_idle(exception.guarantee_place, exception.scenario + " is not judged by " + exception.guarantee +
                                                    "; expected a guarantee that the scenario asks for, or a limit that the policy sets");
  }
  for (const std::string& name : names) exceptions_.emplace(name, index);
}

void PolicyScope::check_demands() {
  const auto any_scenario = [this](const auto& fits) {
    return std::any_of(drivers_of_.begin(), drivers_of_.end(), [&](const auto& each) { return fits(each.first); });
  };
  for (std::size_t i = 0; i < policy_.guarantees.size(); ++i) {
    if (!any_scenario([&](const std::string& name) { return can_judge(name, policy_.guarantees[i]); })) {
      note_idle(policy_.guarantee_places[i], "none of the scenarios is judged by " + policy_.guarantees[i] +
                                                 "; expected one that asks for it, by its key `expect.guarantees`");
    }
  }
  if (std::none_of(policy_.drivers.begin(), policy_.drivers.end(), makes_its_cluster)) {
    if (policy_.upgrades) note_idle(policy_.upgrades_place, "needs a cluster that is made from a template; expected driver sim or process");
    if (!policy_.profile.empty()) {
      note_idle(policy_.profile_place,
                "is for clusters that skidpad makes, and those of these drivers have timers of their own; expected driver sim or process");
    }
    return;
  }
  for (std::size_t i = 0; i < policy_.topologies.size(); ++i) {
    if (!any_scenario([&](const std::string& name) { return has_topology(*find(name), policy_.topologies[i]); })) {
      note_idle(policy_.topology_places[i], "none of the scenarios has a cluster with " + policy_.topologies[i] +
                                                "; expected one that has, by its key `topology`, or `answers` with which the template has");
    }
  }
}

const NamedScenario* PolicyScope::find(const std::string& name) const {
  const auto& all = scenarios_.all();
  const auto found = std::find_if(all.begin(), all.end(), [&](const NamedScenario& one) { return one.scenario.name == name; });
  return found == all.end() ? nullptr : &*found;
}

const std::string& PolicyScope::digest_of(const std::string& scenario) const {
  const NamedScenario* const found = find(scenario);
  ASSERT(found != nullptr);
  return found->sha256;
}

std::optional<Duration> PolicyScope::recovery_max_of(const std::string& scenario) const {
  const auto found = limits_.find(scenario);
  return found == limits_.end() ? std::nullopt : std::optional(found->second);
}

std::vector<const Exception*> PolicyScope::exceptions_for(const std::string& scenario) const {
  std::vector<const Exception*> found;
  for (auto [at, end] = exceptions_.equal_range(scenario); at != end; ++at) found.push_back(&policy_.exceptions[at->second]);
  return found;
}

}  // namespace skidpad::gate
