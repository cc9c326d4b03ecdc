#include "harness/scenario/objects/objects_watcher.hpp"

#include "harness/scenario/objects/check_problems.hpp"
#include "harness/scenario/objects/readiness.hpp"
#include "harness/scenario/objects/steady_objects.hpp"
#include "harness/scenario/objects/stuck.hpp"
#include "harness/scenario/rest/rest_rules.hpp"
#include "harness/scenario/rest/rest_watch.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/scenario/subjects/subject_board.hpp"

namespace skidpad::scenario {
namespace {

using namespace std::chrono_literals;

class ObjectsWatcher final : public Watcher {
 public:
  using Watcher::Watcher;

  void begin_before_creation() override {
    watch_.emplace(run_);
    run_.objects = &steady_.emplace(run_, *watch_);
    watch_->on_change = [this](std::size_t id) {
      steady_->update(id);
      if (const auto found = expected_by_id_.find(id); found != expected_by_id_.end()) update(expected_[found->second]);
    };
  }

  Task<void> prepare() override {
    const Scenario& scenario = run_.plan.scenario;
    for (const Manifest& manifest : run_.installed) {
      if (manifest.is_steady) co_await steady_->join(manifest.object, SteadyObjects::Job::must_not_fail);
    }
    for (const OwnDeployment& own : scenario.controllers.own) {
      const client::NamespacedName place = client::split_key(own.deployment);
      const Json deployment = {
          {"apiVersion", "apps/v1"}, {"kind", "Deployment"}, {"metadata", {{"namespace", place.namespace_name}, {"name", place.name}}}};
      co_await steady_->join(deployment);
    }
    for (std::size_t i = 0; i < scenario.steady_state.objects.size(); ++i) {
      const auto id = co_await add(scenario.steady_state.objects[i]);
      if (!id) give_up(scenario.steady_state.objects[i], object_check_path("steady_state", i), id.error());
      steady_->include(id.value());
      steady_ids_.push_back(id.value());
      if (scenario.steady_state.objects[i].selector) selector_paths_[id.value()] = object_check_path("steady_state", i) + ".selector";
    }
    for (const ObjectExpectation& expectation : scenario.expect.objects) co_await expect(expectation);
    run_.subjects->on_change = [this] {
      for (Expected& one : expected_) {
        if (!one.unless_stopped) continue;
        for (const std::size_t id : {*one.unless_stopped, *one.if_observed}) watch_->test_again(id);
        update(one);
      }
    };
  }

  /// An expectation with `always` must already hold in the initial steady state.
  void add_conditions(std::vector<Condition>& conditions) const override {
    steady_->add_condition(conditions);
    for (const Expected& one : expected_) {
      if (one.seen.always && !is_recording_) {
        conditions.push_back({.name = one.seen.subject, .ok = one.seen.holds == true, .observed = one.seen.observed});
      }
    }
  }

  /// Blames a selector that matches nothing, unless another object is stuck, which is the likelier cause.
  void gave_up(const std::string& /*reason*/) override {
    for (const auto& [id, path] : selector_paths_) {
      const Holding holding = watch_->holding(id);
      if (holding.known && holding.matches_nothing && steady_->culprits().empty()) {
        run_.refuse(path, "matches nothing: " + holding.observed + "; expected labels of objects that are there before the faults");
      }
    }
  }

  void begin_in_steady_state() override {
    is_recording_ = true;
    steady_->record();
    for (const Expected& one : expected_) record(one);
  }

  Task<void> look_before_faults() override {
    const Scenario& scenario = run_.plan.scenario;
    // Such a step may lead to a new namespace.
    if (std::ranges::any_of(scenario.faults,
                            [](const Fault& fault) { return fault.kind->word == "apply" || fault.kind->word == "patch"; })) {
      co_return;
    }
    for (std::size_t i = 0; i < scenario.steady_state.objects.size(); ++i) {
      co_await require_namespace(scenario.steady_state.objects[i], object_check_path("steady_state", i));
    }
    for (std::size_t i = 0; i < scenario.expect.objects.size(); ++i) {
      co_await require_namespace(scenario.expect.objects[i].check, object_check_path("expect", i));
    }
  }

  Task<void> settle() override {
    if (is_trial_of_steps(run_.plan.scenario) && run_.plan.scenario.defaults.has("deadline")) hopeless_from_ = run_.runtime.now() + 1min;
    while (!was_cut_short() && std::ranges::any_of(expected_, [this](const Expected& one) { return is_awaited(one); })) {
      co_await run_.runtime.sleep_for(100ms);
    }
  }

  Task<void> audit() override {
    co_await watch_->confirm();
    if (!steady_->culprits().empty()) steady_->record();
    for (Expected& one : expected_) {
      one.seen.last = !was_cut_short();
      record(one);
    }
    watch_->on_change = nullptr;
    run_.subjects->on_change = nullptr;
    if (!run_.plan.scenario.trial) steady_->record_unfinished_jobs();
    for (std::size_t i = 0; i < steady_ids_.size(); ++i) {
      record_if_unbound("steady_state_after", object_check_path("steady_state", i), steady_ids_[i]);
    }
    for (const Expected& one : expected_) {
      if (one.seen.holds == true) record_if_unbound("objects_as_expected", one.seen.subject, one.id);
    }
    co_await diagnose();
  }

  Task<void> diagnose() override {
    constexpr std::size_t explained_max = 5;
    if (!watch_) co_return;
    std::vector<Culprit> culprits = steady_->culprits();
    for (const auto& [id, index] : expected_by_id_) {
      if (expected_[index].seen.last || expected_[index].seen.always) {
        std::ranges::copy(watch_->holding(id).culprits, std::back_inserter(culprits));
      }
    }
    for (const Culprit& culprit : culprits) {
      if (explained_.size() == explained_max || !explained_.insert(object_title(*culprit.object)).second) continue;
      const history::StuckObject stuck = co_await explain_stuck(*run_.admin, culprit.type, *culprit.object, culprit.summary);
      run_.recorder.event(run_.now(), stuck.subject, stuck);
    }
  }

 private:
  struct Expected {
    std::size_t id = 0;
    std::optional<std::size_t> unless_stopped, if_observed;  ///< the same check, with less trust in what a status says
    history::ExpectedObjects seen;
    Instant since{};
  };

  void record_if_unbound(std::string_view guarantee, const std::string& path, std::size_t id) const {
    const std::string why = watch_->why_unbound(id);
    if (!why.empty()) {
      run_.recorder.event(run_.now(), guarantee, history::Unbound{.why = path + ": " + why + "; if that is meant, set may_match_nothing"});
    }
  }

  /// If so, the run has not reached the end that the scenario's expectations are about.
  bool was_cut_short() const { return RestWatch::of(run_) != nullptr && !RestWatch::of(run_)->given_up().empty(); }

  /// An operator may create its definitions when it starts.
  Task<runtime::Result<std::size_t>> add(const ObjectCheck& check) { return watch_->add(check, run_.installed.empty() ? 0s : 10s); }

  [[noreturn]] void give_up(const ObjectCheck& check, const std::string& path, const runtime::Error& error) const {
    if (is_bad_kind(error)) run_.refuse(path + (check.kind ? ".kind" : ""), error.message);
    run_.abort(path + ": " + error.message);
  }

  /// Requires the namespace to exist, because an upper limit would always hold in a misspelt namespace.
  Task<void> require_namespace(const ObjectCheck& check, std::string path) {
    const bool holds_on_nothing = check.errors_file || check.count == 0U || (check.count_max && check.count_min.value_or(0) == 0);
    if (!check.namespace_name || !holds_on_nothing) co_return;
    const auto found = co_await run_.admin->get(client::types::namespaces, "", *check.namespace_name);
    if (!found && found.error().code == runtime::ErrorCode::not_found) {
      run_.refuse(path + ".namespace",
                  "the cluster has no namespace " + *check.namespace_name + "; expected one that is there before the faults");
    }
  }

  Task<void> expect(const ObjectExpectation& expectation) {
    const std::size_t index = expected_.size();
    history::ExpectedObjects& seen = expected_.emplace_back().seen;
    seen.subject = object_check_path("expect", index);
    seen.always = expectation.always.value_or(false);
    if (expectation.within) seen.within = std::max<Duration>(run_.plan.resolved(*expectation.within), 1ms);
    const auto id = co_await add(expectation.check);
    if (id) co_return follow(index, id.value());
    const bool may_come = std::ranges::any_of(run_.plan.scenario.faults, [](const Fault& fault) { return fault.kind->word == "apply"; });
    if (!may_come || seen.always || id.error().code != runtime::ErrorCode::not_found) give_up(expectation.check, seen.subject, id.error());
    seen.observed = id.error().message;
    run_.tasks.spawn("awaited kind", follow_once_served(index, expectation.check));
  }

  Task<void> follow_once_served(std::size_t index, ObjectCheck check) {
    const auto id = co_await watch_->add(std::move(check), 999h);
    if (id) follow(index, id.value());
  }

  void follow(std::size_t index, std::size_t id) {
    expected_by_id_[id] = index;
    Expected& one = expected_[index];
    const auto believing = [&](Belief belief) {
      const auto other = watch_->add_corrected(id, [this, belief](const Json& object) { return run_.subjects->corrected(object, belief); });
      if (other) expected_by_id_[*other] = index;
      return other;
    };
    one.id = id;
    one.unless_stopped = believing(Belief::unless_stopped);
    one.if_observed = believing(Belief::only_if_observed);
    update(one);
  }

  void update(Expected& one) {
    Holding holding = watch_->holding(one.id);
    if (one.unless_stopped && holding.holds) {
      if (Holding known = watch_->holding(*one.unless_stopped); !known.holds) {
        holding = std::move(known);
      } else if (!watch_->holding(*one.if_observed).holds) {
        holding = {.known = false, .observed = holding.observed + " rests on a status that a kubelet cannot update"};
      }
    }
    one.seen.about = holding.culprits.empty() ? "" : subject_id(*holding.culprits.front().object);
    if (one.seen.about.starts_with("Pod/")) one.seen.about = workload_of(*holding.culprits.front().object);
    const std::optional<bool> holds = holding.known ? std::optional(holding.holds) : std::nullopt;
    one.seen.observed = std::move(holding.observed);
    if (std::exchange(one.seen.holds, holds) == holds) return;
    one.since = run_.runtime.now();
    if (is_recording_) record(one);
  }

  void record(const Expected& one) const { run_.recorder.event(run_.now(), one.seen.subject, one.seen); }

  /// An expectation is awaited until it has held for the steady state's `hold`, or its time is up.
  bool is_awaited(const Expected& one) const {
    const Duration hold = run_.plan.resolved(run_.plan.scenario.steady_state.hold);
    const Duration limit = one.seen.within > Duration::zero() ? one.seen.within : run_.plan.resolved(run_.plan.scenario.deadline);
    const Instant now = run_.runtime.now();
    if (one.seen.within == Duration::zero() && now > hopeless_from_) return false;
    return !one.seen.always && now <= run_.first_fault.value_or(*run_.faults_began) + limit + hold &&
           (one.seen.holds != true || now < one.since + hold);
  }

  std::optional<ObjectWatch> watch_;
  std::optional<SteadyObjects> steady_;
  std::deque<Expected> expected_;
  std::map<std::size_t, std::size_t> expected_by_id_;
  std::map<std::size_t, std::string> selector_paths_;  ///< the paths of the steady state's selectors, by check id
  std::vector<std::size_t> steady_ids_;
  std::set<std::string> explained_;
  Instant hopeless_from_ = Instant::max();  ///< when a trial stops waiting: it is at rest, and its default deadline is minutes away
  bool is_recording_ = false;
};

}  // namespace

std::unique_ptr<Watcher> objects_watcher_for(RunContext& run) { return std::make_unique<ObjectsWatcher>(run); }

}  // namespace skidpad::scenario
