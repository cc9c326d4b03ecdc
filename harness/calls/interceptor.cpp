// Decides which rule hits a call. serving.cpp produces the response for an HTTP caller.
#include "harness/calls/interceptor.hpp"

namespace skidpad::calls {
namespace {

bool is_of_events(const Rule& rule) { return rule.effect == Effect::events_late || rule.effect == Effect::events_stop; }
bool counts_success(const Rule& rule, const Call& call) { return rule.is_armed && (rule.sets.empty() || sets_field(call, rule.sets)); }
bool refuses_next(const Rule& rule, bool can_conflict) {
  return refuses(rule.effect) && rule.choice.takes_next() && (rule.effect != Effect::conflict || can_conflict);
}

}  // namespace

void Interceptor::add(RulePointer rule) {
  const auto place = std::ranges::upper_bound(rules_, rule->id, {}, &Rule::id);
  rules_.insert(place, std::move(rule));
}

void Interceptor::remove(const RulePointer& rule) {
  rule->over.set();
  std::erase(rules_, rule);
}

Interceptor::RulePointer Interceptor::choose(const Call& call) {
  const runtime::Instant now = runtime_.now();
  RulePointer due;
  for (const RulePointer& rule : rules_) {
    const bool is_asked = rule->counted == Counted::all || (rule->counted == Counted::spared && !due);
    if (!is_asked || is_of_events(*rule) || !is_in_force(*rule) || !rule->is_about(call)) continue;
    const bool is_named = rule->names(call);
    const bool is_taken = (rule->is_witness && rule->is_witness(call)) || (rule->is_armed && rule->choice.takes(call, is_named, now));
    if (is_taken || (!due && is_named && now < rule->repeats_until)) due = rule;
  }
  return due;
}

Interceptor::RulePointer Interceptor::lasting(std::initializer_list<Effect> effects, const std::function<bool(const Rule&)>& fits) const {
  const auto found = std::ranges::find_if(
      rules_, [&](const RulePointer& rule) { return std::ranges::count(effects, rule->effect) > 0 && is_in_force(*rule) && fits(*rule); });
  return found == rules_.end() ? nullptr : *found;
}

bool Interceptor::holds(const std::string& address) const {
  return std::ranges::any_of(rules_, [&](const RulePointer& rule) {
    return is_in_force(*rule) && (rule->held.contains(address) || rule->about_to_be_held.contains(address));
  });
}

Interceptor::Rules Interceptor::awaiting(const Call& call) const {
  Rules found;
  std::ranges::copy_if(rules_, std::back_inserter(found), [&](const RulePointer& rule) {
    const bool is_on = is_in_force(*rule) && (rule->is_armed || runtime_.now() < rule->repeats_until);
    return rule->counted == Counted::successes && is_on && rule->is_about(call) && rule->names(call);
  });
  return found;
}

Interceptor::RulePointer Interceptor::repeating(const Rules& rules) const {
  const auto found = std::ranges::find_if(rules, [this](const RulePointer& rule) { return runtime_.now() < rule->repeats_until; });
  return found == rules.end() ? nullptr : *found;
}

bool Interceptor::may_refuse(const Rules& rules, bool can_conflict) {
  return std::ranges::any_of(rules, [can_conflict](const RulePointer& rule) { return refuses_next(*rule, can_conflict); });
}

Interceptor::RulePointer Interceptor::refusing(const Rules& rules, const Call& tried, bool can_conflict) {
  const auto due = std::ranges::find_if(
      rules, [&](const RulePointer& rule) { return refuses_next(*rule, can_conflict) && counts_success(*rule, tried); });
  if (due == rules.end()) return nullptr;
  for (const RulePointer& rule : rules) {
    if (refuses(rule->effect) && counts_success(*rule, tried)) (void)rule->choice.count(tried);
  }
  return *due;
}

Interceptor::Rules Interceptor::succeeded(const Rules& rules, const Call& served) {
  Rules hitting;
  for (const RulePointer& rule : rules) {
    if (counts_success(*rule, served) && rule->choice.count(served) && !refuses(rule->effect)) hitting.push_back(rule);
  }
  return hitting;
}

std::optional<runtime::HttpResponse> Interceptor::hit(Rule& rule, const Call& call) {
  if (std::exchange(rule.is_armed, false) && rule.repeats_once_hit) rule.repeats_until = runtime::Instant::max();
  if (rule.effect == Effect::hold_after) rule.held = {call.address};
  // The caller logs these words, so that its author can tell them from a real error.
  if (rule.effect == Effect::failing) return failure(500, "InternalError", "Internal error occurred: injected by skidpad");
  if (rule.effect == Effect::timed_out_after) {
    return failure(504, "Timeout", "Timeout: request did not complete within requested timeout - injected by skidpad");
  }
  return refuses(rule.effect) && rule.effect != Effect::conflict ? std::optional(refusal_of(rule.effect, call)) : std::nullopt;
}

}  // namespace skidpad::calls
