// Of several instances of a controller, only the holder of its Lease acts. An action shows in the instance's counters
// controller_NAME_*_total. Claiming to be the leader at two scrapes in a row also counts as an action.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

struct Act {
  std::string controller;  ///< the name of its Lease
  std::string instance, pod;
  Interval time;  ///< between two scrapes
};

/// The time in which one holder had a Lease: the longest interval that the record allows.
struct Term {
  std::string holder;
  Interval time;
};

std::vector<Term> terms_of(const Observed& run, const std::string& controller) {
  const std::string subject = "Lease/kube-system/" + controller;
  std::vector<Term> terms;
  for (const ObjectSeen* const lease : run.all<ObjectSeen>()) {
    if (lease->subject != subject) continue;
    if (!terms.empty()) terms.back().time.end = lease->time;
    terms.push_back({lease->is_deleted() ? "" : lease->holder, {lease->time - lease->held - heard_late_max, Duration::max()}});
  }
  return terms;
}

/// Controllers by the prefix of their metrics, if they have more than one instance.
std::map<std::string, std::string> replicated_controllers(const Observed& run) {
  constexpr std::string_view own = "controller_", leads = "_is_leader";
  std::map<std::string, std::set<std::string_view>> instances;
  for (const history::MetricSample& sample : run.metrics) {
    if (sample.metric.ends_with(leads) && sample.metric.starts_with(own)) instances[sample.metric].insert(sample.target);
  }
  std::map<std::string, std::string> controllers;
  for (const auto& [metric, targets] : instances) {
    std::string name = metric.substr(own.size(), metric.size() - own.size() - leads.size());
    const std::string prefix = std::string(own) + name + "_";
    std::ranges::replace(name, '_', '-');
    if (targets.size() > 1) controllers[prefix] = name;
  }
  return controllers;
}

std::vector<Act> acts_of(const Observed& run, const std::map<std::string, std::string>& controllers) {
  struct Scrapes {
    std::optional<Duration> before;
    Duration newest{};
    std::string pod;
  };
  std::vector<Act> acts;
  std::map<std::string, Scrapes> scrapes;  ///< by instance
  std::map<std::string, double> values;    ///< by series
  auto scrape = scrapes.end();             ///< cached: most samples have the same target as the previous one
  for (const history::MetricSample& sample : run.metrics) {
    if (sample.metric == "up" && sample.value < 1) continue;  // no answer: its actions show at the next scrape
    if (scrape == scrapes.end() || scrape->first != sample.target) {
      scrape = scrapes.try_emplace(sample.target, Scrapes{.newest = sample.time}).first;
    }
    Scrapes& times = scrape->second;
    if (sample.time > times.newest) times.before = std::exchange(times.newest, sample.time);
    if (const auto pod = sample.metric == "up" ? sample.labels.find("pod") : sample.labels.end(); pod != sample.labels.end()) {
      times.pod = pod->second;
    }
    const bool is_claim = sample.metric.ends_with("_is_leader");
    if (!is_claim && !sample.metric.ends_with("_total")) continue;
    for (const auto& [prefix, controller] : controllers) {
      if (!sample.metric.starts_with(prefix)) continue;
      std::string series = sample.target + " " + sample.metric;
      for (const auto& [label, value] : sample.labels) series += "," + label + "=" + value;
      // A series appears with the first action of its kind, and counts from zero. Actions before an instance's first scrape have no known
      // time.
      const double before = std::exchange(values[series], sample.value);
      if ((is_claim ? before == 1 && sample.value == 1 : sample.value > before) && times.before) {
        acts.push_back({controller, sample.target, times.pod, {*times.before, sample.time}});
      }
    }
  }
  std::ranges::stable_sort(acts, {}, [](const Act& act) { return act.time.end; });
  return acts;
}

Findings judge_one_leader(const Observed& run) {
  Findings found;
  const std::map<std::string, std::string> controllers = replicated_controllers(run);
  if (controllers.empty()) return found.nothing_to_judge("no controller had two instances that were scraped");
  const std::vector<Act> acts = acts_of(run, controllers);
  bool are_pods_known = true;  // earlier releases did not record them
  for (const auto& [prefix, controller] : controllers) {
    const std::vector<Term> terms = terms_of(run, controller);
    const Act* last = nullptr;
    for (const Act& act : acts) {
      if (act.controller != controller) continue;
      const Act* const before = std::exchange(last, &act);
      are_pods_known = are_pods_known && !act.pod.empty();
      const auto is_its_term = [&act](const Term& term) {
        return term.holder.substr(0, term.holder.find('_')) == act.pod && term.time.touches(act.time);
      };
      if (!act.pod.empty() && std::ranges::none_of(terms, is_its_term)) {
        found.within({"not_the_holder", act.pod}, act.time, act.pod + " acted as " + controller + ", and did not hold the Lease");
      }
      if (before == nullptr || before->instance == act.instance) continue;
      const Interval between{std::min(before->time.begin, act.time.begin), act.time.end + run.timers.leader_lease_duration};
      const auto changes_hands = [between](const Term& term) {
        return between.contains(term.time.begin + heard_late_max) || between.contains(term.time.end);
      };
      if (std::ranges::none_of(terms, changes_hands)) {
        found.within({"two_leaders", act.instance}, act.time,
                     act.instance + " acted as " + controller + ", at " + describe(before->time.end) + " " + before->instance +
                         " did, and the Lease did not change hands");
      }
    }
  }
  if (acts.empty()) return found.nothing_to_judge("no instance was seen to act");
  return found.held(counted(acts.size(), "act") + " seen, " +
                    (are_pods_known ? "each by the holder of the Lease" : "by one instance at a time"));
}

}  // namespace

const GuaranteeType guarantee::one_leader_acts{.name = "one_leader_acts",
                                               .claim = "Only the instance of a controller that held the Lease acted",
                                               .when = "a controller had two instances",
                                               .details =
                                                   "Compares the counters `controller_NAME_*_total` and the gauge "
                                                   "`controller_NAME_is_leader` of each instance with the holder of the Lease NAME.",
                                               .requestable = true,
                                               .judge = judge_one_leader};

}  // namespace skidpad::suites::core
