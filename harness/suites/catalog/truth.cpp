#include "harness/suites/catalog/truth.hpp"

#include <algorithm>

#include "harness/runtime/joined.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::suites::catalog {
namespace {

constexpr Duration day = std::chrono::hours(24);

runtime::Version numbers_of(const std::string& version) {
  const auto parsed = runtime::parse_version(version);
  return parsed ? parsed.value() : runtime::Version();
}

bool is_older(const std::string& version, const std::string& than) { return runtime::compare(numbers_of(version), numbers_of(than)) < 0; }

bool means_back(const std::string& action) { return action == "cancel" || action == "rollback"; }

Duration& time_of(Fact& fact) {
  return std::visit([](TypedEvent& event) -> Duration& { return event.time; }, fact);
}

/// 0 if the fact is no StoredEvent.
std::int64_t revision_of(const Fact& fact) {
  const auto revision = []<class T>(const T& event) -> std::int64_t {
    if constexpr (std::is_base_of_v<StoredEvent, T>) return event.revision;
    return 0;
  };
  return std::visit(revision, fact);
}

/// Sorts the facts by time. A fact cannot have happened later than one with a higher revision was received, so its time is capped at that.
void put_in_order(std::vector<Fact>& facts) {
  std::ranges::stable_sort(facts, {}, revision_of);
  for (std::size_t index = facts.size(); index-- > 1 && revision_of(facts[index - 1]) != 0;) {
    time_of(facts[index - 1]) = std::min(time_of(facts[index - 1]), time_of(facts[index]));
  }
  std::ranges::stable_sort(facts, {},
                           [](const Fact& fact) { return std::visit([](const TypedEvent& event) { return event.time; }, fact); });
}

}  // namespace

void Truth::follow(const Fact& fact) {
  std::visit([this](const auto& event) { now = event.time, apply(event); }, fact);
}

void Truth::apply(const TemplatePublished& event) {
  if (!published.insert_or_assign(event.subject, event).second) republished.insert(event.subject);
}

void Truth::apply(const TemplateRequest& event) {
  if (!event.action.empty()) action = event.action;
  if (!event.manager.empty()) manager = event.manager;
  automatic = event.automatic.value_or(automatic);
  if (event.window_length > Duration::zero()) window_start = event.window_start, window_length = event.window_length;
  if (event.version.empty()) return;
  // Two requests change nothing: asking for the upgrade that has already begun, and writing the field's current value while the controller
  // is about to replace it.
  if (event.version == status.target && status.state != state::rolling_back) asked.clear();
  else if (event.version != status.wanted || status.state == state::active) asked = event.version;
}

void Truth::apply(const TemplateStatus& event) {
  const bool is_new = event.state != status.state || event.target != status.target;
  if (is_new && event.state == state::upgrading) asked.clear();
  if (is_new && event.state == state::rolling_back) {
    failed.insert(event.target);
    if (asked == event.previous) asked.clear();
  }
  if (event.action.empty() && (event.state == state::active || event.state == state::rolling_back)) {
    if (means_back(action) && event.state == state::active && event.wanted != asked) asked.clear();  // cancelled before it began
    action.clear();
  }
  status = event;
}

void Truth::apply(const ReleaseOrder& event) {
  const bool is_under_way = status.state == state::upgrading || status.state == state::rolling_back;
  // The administrator has taken over.
  if (event.desired != order.desired && !event.by_catalog && is_under_way) asked.clear(), action.clear();
  order = event;
  if (order.by_catalog && order.failed == order.desired) failed.insert(desired());
}

std::vector<std::string> Truth::reasons_against(const std::string& version, const std::string& from) const {
  if (!published.contains(version)) return {"Unknown"};
  if (!is_older(from, version)) return {"Older"};
  const TemplatePublished& it = published.at(version);
  const bool manager_differs = !manager.empty() && ((!it.manager_min.empty() && is_older(manager, it.manager_min)) ||
                                                    (!it.manager_max.empty() && is_older(it.manager_max, manager)));
  std::vector<std::string> reasons;
  if (it.withdrawn) reasons.emplace_back("Withdrawn");
  if (!it.bad_field.empty()) reasons.emplace_back("Mistakes");
  if (manager_differs) reasons.emplace_back("ManagerVersion");
  if (!it.upgrade_from.empty() && is_older(from, it.upgrade_from)) reasons.emplace_back("UpgradeFrom");
  if (it.no_release) reasons.emplace_back("NoRelease");
  if (numbers_of(version).major != numbers_of(from).major || numbers_of(version).minor > numbers_of(from).minor + 1) {
    reasons.emplace_back("SkipsMinorVersion");
  }
  return reasons;
}

std::string Truth::next_automatic() const {
  std::string newest;
  for (const auto& [version, event] : published) {
    if (fits(version) && !failed.contains(version) && is_older(newest, version)) newest = version;
  }
  return newest;
}

bool Truth::wants_back() const {
  return (status.state == state::upgrading || status.state == state::upgraded) &&
         (means_back(action) || (!asked.empty() && asked == status.previous));
}

Duration Truth::window_age() const { return ((now - served.time + served.time_of_day - window_start) % day + day) % day; }

Duration Truth::window_changes_in() const {
  return (is_window_open() && window_length > Duration::zero() && window_length < day ? window_length : day) - window_age();
}

Truth::Duty Truth::duty() const {
  if (wants_back()) return {"the rollback of " + status.target + " that the administrator asked for"};
  if (has_target_failed()) return {"the return from " + status.target + ", which has failed"};
  if (order.busy || (status.state != state::active && status.state != state::upgraded)) return {};
  if (!action.empty()) return {"the answer to the action " + action};
  if (!asked.empty() && asked != running()) {
    return fits(asked) ? Duty{"the upgrade to " + asked + " that the administrator asked for", asked} : Duty{};
  }
  const std::string next = automatic && is_window_open() ? next_automatic() : "";
  return next.empty() ? Duty{} : Duty{"the automatic upgrade to " + next, next};
}

std::string Truth::wrong_with_offer(const std::string& version) const {
  const std::vector<std::string> reasons = reasons_against(version, running());
  const bool is_offered = std::ranges::count(status.offers, version) > 0;
  if (reasons.empty()) return is_offered ? "" : version + " is compatible and was not offered";
  if (is_offered) return version + " was offered in spite of " + runtime::joined(reasons, ", ");
  if (reasons.front() == "Older" || reasons.front() == "Unknown") return "";
  const auto refusal = status.refused.find(version);
  if (refusal == status.refused.end() || refusal->second.why.empty() || std::ranges::count(reasons, refusal->second.reason) == 0) {
    return version + " was not listed as refused for " + runtime::joined(reasons, " or ");
  }
  const std::string& field = published.at(version).bad_field;
  return refusal->second.reason != "Mistakes" || refusal->second.why.find(field) != std::string::npos
             ? ""
             : "the refusal of " + version + " did not name the field " + field;
}

std::string Truth::wrong_with_status() const {
  if (status.version != running()) {
    return "the status said that " + (status.version.empty() ? "nothing" : status.version) + " runs, and " + running() + " did";
  }
  const std::string goal = status.state == state::upgrading ? status.target : status.state == state::rolling_back ? status.previous : "";
  if (!goal.empty() && desired() != goal) {
    return "the status said " + status.state + " to " + goal + ", and the ClusterVersion asked for " + order.desired;
  }
  if (!goal.empty() && running() == goal && !order.busy) return "the status still said " + status.state + " when " + goal + " ran";
  if (goal.empty() && order.by_catalog && desired() != running()) {
    return "the status said " + status.state + " while the controller had the cluster go to " + order.desired;
  }
  for (const std::string& version : failed) {
    if (std::ranges::count(status.failed, version) == 0 && !(order.busy && version == desired())) {
      return "the status did not list " + version + " as failed";
    }
  }
  for (const std::string& version : status.failed) {
    if (!failed.contains(version)) return "the status listed " + version + " as failed, which was never rolled back";
  }
  return "";
}

std::vector<Truth> course_of(std::vector<Fact> facts, Duration end) {
  put_in_order(facts);
  std::vector<Truth> course;
  Truth truth;
  const auto pass = [&](Duration until) {
    while (truth.window_length > Duration::zero() && truth.now + truth.window_changes_in() <= until) {
      truth.now += truth.window_changes_in();
      course.push_back(truth);
    }
    truth.now = until;
  };
  for (Fact& fact : facts) {
    pass(time_of(fact));
    truth.follow(fact);
    course.push_back(truth);
  }
  pass(end);
  course.push_back(truth);
  return course;
}

}  // namespace skidpad::suites::catalog
