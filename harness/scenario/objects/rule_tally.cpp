#include "harness/scenario/objects/rule_tally.hpp"

#include "harness/runtime/printable.hpp"
#include "harness/scenario/objects/readiness.hpp"

namespace skidpad::scenario {
namespace {

std::string culprit_summary(const Json& object, const std::string& why) {
  constexpr std::size_t length_max = 600;
  const Readiness readiness = readiness_of(object);
  const std::string text =
      object_title(object) + (readiness.message.empty() ? "" : " (" + readiness.message + ")") + (why.empty() ? "" : " " + why);
  return runtime::printable(text.substr(0, length_max));
}

}  // namespace

RuleTally::RuleTally(ObjectRule rule, client::ResourceType type) : rule_(std::move(rule)), type_(std::move(type)) {
  if (!type_.namespaced()) rule_.namespace_name.clear();
}

void RuleTally::set(const std::string& key, const client::ObjectPointer& object) {
  // A Job that has failed does not recover by being cleaned up.
  if (const auto last = unmet_.find(key);
      !object && rule_.may_be_gone && last != unmet_.end() && client::condition_status(*last->second.object, "Failed") == "True") {
    last->second.why = "has failed and was removed";
    return;
  }
  for (Group* group : {&met_, &unmet_, &errors_, &leaving_}) group->erase(key);
  if (!object) return;
  if (rule_.why_empty && !unbound_.empty()) unbound_ = rule_.why_empty(*object);
  TestOutcome outcome = rule_.test ? rule_.test(*object) : TestOutcome{};
  Group* group = !rule_.test && client::is_deleting(*object) ? &leaving_ : &met_;
  if (outcome.state != TestOutcome::met) group = outcome.state == TestOutcome::unmet ? &unmet_ : &errors_;
  (*group)[key] = {object, std::move(outcome.why)};
}

void RuleTally::test_again() {
  for (const Group& group : {met_, unmet_, errors_}) {
    for (const auto& [key, tested] : group) set(key, tested.object);
  }
}

std::string RuleTally::title() const {
  if (!rule_.name.empty()) return type_.kind + " " + client::make_key(rule_.namespace_name, rule_.name);
  return type_.kind + (rule_.selector.empty() ? "" : " with " + rule_.selector) +
         (rule_.namespace_name.empty() ? "" : " in " + rule_.namespace_name);
}

Holding RuleTally::blame(const std::string& headline, std::initializer_list<const Group*> groups) const {
  constexpr std::size_t culprits_max = 3;
  Holding holding{.holds = false, .observed = headline};
  std::size_t count = 0;
  for (const Group* group : groups) {
    count += group->size();
    for (auto one = group->begin(); one != group->end() && holding.culprits.size() < culprits_max; ++one) {
      holding.culprits.push_back(
          {type_, one->second.object, culprit_summary(*one->second.object, group == &met_ ? "is there" : one->second.why)});
    }
  }
  if (count > 0) holding.observed += (headline.empty() ? "" : ": ") + holding.culprits.front().summary;
  if (count > 1) holding.observed += " and " + std::to_string(count - 1) + " more";
  return holding;
}

Holding RuleTally::not_found() const {
  Holding holding{.holds = false, .matches_nothing = true, .observed = title() + " (not found)"};
  const Json missing = {{"kind", type_.kind}, {"metadata", {{"namespace", rule_.namespace_name}, {"name", rule_.name}}}};
  if (!rule_.name.empty()) holding.culprits.push_back({type_, std::make_shared<const Json>(missing), holding.observed});
  return holding;
}

Holding RuleTally::holding() const {
  const bool means_all = !rule_.least && !rule_.most;
  const std::size_t least = rule_.least.value_or(means_all && !rule_.may_be_gone ? 1 : 0);
  const auto counted = [&](std::size_t count, const char* bound, std::size_t limit) {
    return title() + " (" + std::to_string(count) + (rule_.test ? " matching" : " found") +
           (rule_.origin.empty() ? "" : " for " + rule_.origin) + ", expected " + (rule_.least == rule_.most ? "" : bound) +
           std::to_string(limit) + ")";
  };
  if (least > 0 && met_.empty() && unmet_.empty() && errors_.empty() && leaving_.empty()) return not_found();
  if (means_all && !(unmet_.empty() && errors_.empty())) return blame("", {&errors_, &unmet_});
  if (met_.size() < least) return blame(counted(met_.size(), "at least ", least), {&errors_, &unmet_, &leaving_});
  if (const std::size_t count = met_.size() + leaving_.size(); rule_.most && count > *rule_.most) {
    return blame(counted(count, "at most ", *rule_.most), {&leaving_, &met_});
  }
  if (rule_.most && !errors_.empty()) return blame("", {&errors_});
  return {.observed = title() + " (" + std::to_string(met_.size()) + " matching)"};
}

}  // namespace skidpad::scenario
