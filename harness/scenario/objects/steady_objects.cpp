#include "harness/scenario/objects/steady_objects.hpp"

#include "harness/history/object_events.hpp"
#include "harness/scenario/objects/readiness.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/scenario/subjects/subject_board.hpp"

namespace skidpad::scenario {
namespace {

constexpr std::size_t broken_members_named_max = 5;

std::string steady_key_of(const Json& object) { return api_group_of(object) + " " + object_title(object); }

std::string trouble_in(const Holding& holding) {
  const bool exists = !holding.culprits.empty() && !client::uid_of(*holding.culprits.front().object).empty();
  const std::string message = exists ? readiness_of(*holding.culprits.front().object).message : "";
  return message.empty() || client::is_deleting(*holding.culprits.front().object) ? holding.observed : message;
}

}  // namespace

Task<void> SteadyObjects::join(Json object, Job job) {
  if (joined_.contains(steady_key_of(object))) co_return;
  ObjectCheck ready{.kind = runtime::text_at(object, {"kind"}),
                    .api_version = runtime::text_at(object, {"apiVersion"}),
                    .namespace_name = client::namespace_of(object),
                    .name = client::name_of(object)};
  CompiledCheck check = compile_check(ready, "");
  check.rules.front().may_be_gone = !runtime::find(object, {"spec", "ttlSecondsAfterFinished"}).is_null();
  const bool is_job = ready.kind == "Job" && api_group_of(object) == "batch";
  if (is_job && job == Job::must_not_fail) {
    check.rules.front().may_be_gone = true;
    check.rules.front().test = [](const Json& now) {
      return TestOutcome{client::condition_status(now, "Failed") == "True" ? TestOutcome::unmet : TestOutcome::met};
    };
  }
  const auto id = co_await watch_.add(std::move(check), std::chrono::seconds(10));
  if (!id) {
    unwatched_ = object_title(object) + " (cannot be watched: " + id.error().message + ")";
    co_return;
  }
  const client::ResourceType& type = watch_.first_type(id.value());
  joined_[steady_key_of(object)] = {id.value(), type.namespaced() ? client::namespace_of(object) : "", type.plural + "." + type.group,
                                    subject_id(object)};
  // The scenario's own workload is judged as a layer.
  if (!is_recording_ || !run_.subjects->is_named(subject_id(object)) || !run_.installed.empty()) {
    run_.subjects->require(subject_id(object), true);
  }
  if (is_job || is_custom_resource(object) || type == client::types::persistent_volume_claims) by_status_[id.value()] = subject_id(object);
  include(id.value());
}

void SteadyObjects::leave(const Json& object) {
  const std::string kind = runtime::text_at(object, {"kind"}), name = client::name_of(object), key = steady_key_of(object);
  const std::size_t count = std::erase_if(joined_, [&](const auto& entry) {
    const Joined& member = entry.second;
    if (entry.first != key && !(kind == "Namespace" && member.namespace_name == name) &&
        !(kind == "CustomResourceDefinition" && member.definition == name)) {
      return false;
    }
    run_.subjects->release(member.subject);
    members_.erase(member.id);
    broken_.erase(member.id);
    unread_.erase(member.id);
    return true;
  });
  if (count > 0 && is_recording_) record();
}

void SteadyObjects::include(std::size_t id) {
  members_.insert(id);
  update(id);
  if (is_recording_ && !broken_.contains(id)) record();
}

void SteadyObjects::update(std::size_t id) {
  if (!members_.contains(id)) return;
  Holding holding = watch_.holding(id);
  if (!holding.known) {
    unread_[id] = std::move(holding.observed);
    return;
  }
  unread_.erase(id);
  if (by_status_.contains(id)) {
    const client::ObjectPointer object = watch_.first(id);
    const auto has = [&object](const char* type) { return object && !client::condition_of(*object, type).is_null(); };
    const bool says_readiness = has("Ready") || has("Available");
    if (says_readiness) with_readiness_.insert(id);
    const bool has_status = !object || (with_readiness_.contains(id) ? says_readiness : !runtime::find(*object, {"status"}).empty());
    run_.subjects->set_status(by_status_[id], holding.holds ? "" : trouble_in(holding), has_status);
  }
  const bool has_changed = holding.holds ? broken_.erase(id) > 0 : broken_.insert_or_assign(id, std::move(holding)).second;
  if (has_changed && is_recording_) record();
}

void SteadyObjects::record() {
  if (!std::exchange(is_recording_, true) && members_.empty()) return;
  history::Level level{.healthy = std::ssize(members_) - std::ssize(broken_), .wanted = std::ssize(members_)};
  for (auto one = broken_.begin(); one != broken_.end() && level.unhealthy.size() < broken_members_named_max; ++one) {
    const Holding& holding = one->second;
    level.unhealthy.try_emplace(
        holding.culprits.empty() ? "check " + std::to_string(one->first) : object_title(*holding.culprits.front().object),
        holding.observed);
  }
  run_.recorder.event(run_.now(), std::string(history::objects_layer), level);
}

void SteadyObjects::add_condition(std::vector<Condition>& conditions) const {
  if (members_.empty() && unwatched_.empty()) return;
  std::string wrong = unread_.empty() ? unwatched_ : unread_.begin()->second;
  if (wrong.empty() && !broken_.empty()) wrong = broken_.begin()->second.observed;
  const std::string count = std::to_string(members_.size() - broken_.size()) + " of " + std::to_string(members_.size());
  conditions.push_back({.name = std::string(history::objects_layer),
                        .ok = wrong.empty(),
                        .observed = wrong.empty() ? count : count + ": " + wrong,
                        .expected = "all"});
}

void SteadyObjects::record_unfinished_jobs() const {
  for (const auto& [id, subject] : by_status_) {
    const client::ObjectPointer job = subject.starts_with("Job/") && members_.contains(id) ? watch_.first(id) : nullptr;
    if (!job || api_group_of(*job) != "batch" || client::condition_status(*job, "Complete") == "True") continue;
    if (readiness_of(*job).ready) {
      run_.recorder.event(run_.now(), object_title(*job), history::Untested{.why = "it is suspended"});
    } else {
      run_.recorder.event(run_.now(), "subjects_recovered",
                          history::Unbound{.why = object_title(*job) + " has not finished; if it need not, set `steady: false`"});
    }
  }
}

std::vector<Culprit> SteadyObjects::culprits() const {
  std::vector<Culprit> all;
  for (const auto& [id, holding] : broken_) all.insert(all.end(), holding.culprits.begin(), holding.culprits.end());
  return all;
}

}  // namespace skidpad::scenario
