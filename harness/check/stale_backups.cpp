#include "harness/check/stale_backups.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Effect;
using history::Event;
using runtime::bool_at;
using runtime::text_at;

/// The highest revision that etcd had acknowledged, by the time of the answer.
std::map<Duration, std::int64_t> acknowledged_revisions(const history::RunRecord& record) {
  std::map<Duration, std::int64_t> revisions;
  for (const history::Operation& operation : record.operations) {
    if (operation.target != "etcd" || operation.operation != "put" || operation.outcome != history::Outcome::ok || !operation.returned || !operation.revision) continue;
    revisions[*operation.returned] = std::max(revisions[*operation.returned], *operation.revision);
  }
  std::int64_t highest = 0;
  for (auto& [time, revision] : revisions) revision = highest = std::max(highest, revision);
  return revisions;
}

bool begins_anew(const Event& event) {
  return history::effects_of(event).has(Effect::restore_asked) || event.kind == etcd_recovery_event || (event.kind == etcd_status_event && text_at(event.fields, {"phase"}) == "Recovering");
}

}  // namespace

ConductResult check_backups_current(const history::RunRecord& record) {
  const auto is_store = [](const Event& event) { return event.kind == etcd_backups_event; };
  if (std::ranges::none_of(record.events, is_store)) return {Verdict::not_applicable, "no backups were watched"};
  const std::map<Duration, std::int64_t> acknowledged = acknowledged_revisions(record);
  const auto hinders = [](const history::FaultInterval& fault) { return fault.effects.has(Effect::backups_troubled) || makes_answers_doubtful(fault); };
  const std::vector<Disturbance> hindered = both(operator_absences(record), times_of(record, hinders));
  std::set<std::string> seen;
  std::optional<Duration> last_stored;  ///< at the earliest
  std::vector<std::string> evidence;
  std::size_t judged = 0;
  for (const Event& event : record.events) {
    if (history::is_cleanup(event) || begins_anew(event)) break;
    if (!is_store(event)) continue;
    if (!bool_at(event.fields, {"answers"})) last_stored.reset();
    const std::optional<Duration> begun = last_stored;
    for (const Json& object : runtime::list_at(event.fields, {"objects"})) {
      if (!bool_at(object, {"whole"}) || !seen.insert(text_at(object, {"name"})).second) continue;
      last_stored = last_look_before(event);
      if (!begun) continue;
      const Duration known_by = *begun - time_to_look(record);
      const auto later = acknowledged.upper_bound(known_by);
      if (later == acknowledged.begin() || overlaps(hindered, known_by - heard_late_max, event.time)) continue;
      ++judged;
      const auto& [time, revision] = *std::prev(later);
      const std::int64_t held = runtime::integer_at(object, {"revision"});
      if (held < revision) evidence.push_back("at " + describe(event.time) + ": a backup of revision " + std::to_string(held) + " was taken, and revision " + std::to_string(revision) + " had been acknowledged at " + describe(time));
    }
  }
  if (judged == 0) return {Verdict::not_applicable, "no backup followed a write"};
  return concluded(std::move(evidence), std::ranges::any_of(record.events, history::is_cleanup), counted(judged, "backup") + ", each with what had been written before");
}

const GuaranteeType guarantee::backups_current{
    .name = "backups_current",
    .claim = "Each backup held what clients had written before it was begun",
    .judge = of_record<check_backups_current>};

}  // namespace skidpad::check
