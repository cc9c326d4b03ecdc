#include "harness/check/single_backup.hpp"

#include <algorithm>

#include "harness/check/added_etcd.hpp"
#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

constexpr Duration single_try_time_max = std::chrono::seconds(60);

/// The end of the last disturbance but the request itself; the request's beginning if there was none since.
Duration calm_since(const history::RunRecord& record, const FaultFilter& is_request, Duration asked, Duration looked) {
  const std::vector<Disturbance> others = both(disturbances(record, is_request), operator_absences(record));
  Duration since = asked;
  for (const Disturbance& one : others) {
    if (one.begin <= looked) since = std::max(since, std::min(one.end, looked));
  }
  return since;
}

/// A try that hangs has to end, and the wait for the next doubles with each failure.
Duration time_to_back_up(const history::RunRecord& record, Duration hindered_for) {
  const history::Timers& timers = record.header.timers;
  const Duration rest = std::max(hindered_for, rest_after_errors(hindered_for, timers));
  return single_try_time_max + rest + timers.leader_lease_duration + time_to_look(record);
}

/// "" if all is well, or nobody can say.
std::string mistake_in_single_backup(const history::RunRecord& record, const history::Event& outcome) {
  const std::int64_t claimed = runtime::integer_at(outcome.fields, {"claimed"});
  if (claimed > 1) return std::to_string(claimed) + " backups were taken where one was asked for";
  const auto is_request = [&outcome](const history::FaultInterval& fault) { return fault.id == outcome.subject; };
  const std::vector<Disturbance> requests = times_of(record, is_request);
  if (requests.empty()) return "";
  const Duration asked = requests.front().begin, since = calm_since(record, is_request, asked, outcome.time);
  if (outcome.time - since < time_to_back_up(record, since - asked)) return "";
  if (claimed == 0) return "the backup that was asked for at " + describe(asked) + " had not been taken (" + runtime::text_at(outcome.fields, {"reason"}) + ")";
  if (runtime::integer_at(outcome.fields, {"whole"}) == 1 || overlaps(times_of(record, may_take_data), asked, outcome.time)) return "";
  return "the store did not hold the backup that the operator called verified";
}

}  // namespace

ConductResult check_single_backup_taken(const history::RunRecord& record) {
  ConductResult result = left_out();
  for (const history::Event& event : record.events) {
    if (event.kind != outcome_event || !event.fields.contains("claimed")) continue;
    const std::string mistake = mistake_in_single_backup(record, event);
    if (!mistake.empty()) result.evidence.push_back("at " + describe(event.time) + ": " + mistake);
    else if (runtime::integer_at(event.fields, {"whole"}) == 1) result = {Verdict::pass, "one whole backup was taken", std::move(result.evidence)};
  }
  if (result.evidence.empty()) return result;
  return {Verdict::fail, result.evidence.front(), result.evidence};
}

const GuaranteeType guarantee::single_backup_taken{
    .name = "single_backup_taken",
    .claim = "A single backup that the etcd operator was asked for was taken once",
    .judge = of_record<check_single_backup_taken>};

}  // namespace skidpad::check
