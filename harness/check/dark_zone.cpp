#include "harness/check/dark_zone.hpp"

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/worker_absences.hpp"

namespace skidpad::check {

ConductResult check_dark_zone_left_alone(const history::RunRecord& record) {
  const Duration grace = record.header.timers.node_monitor_grace_period;
  const std::vector<Disturbance> hindered = both(hindrances(record), spoiled_packets(record));
  WorkerAbsences absences;
  std::vector<std::string> evidence;
  bool ended = false;
  for (const history::Event& event : record.events) {
    if ((ended = history::is_cleanup(event))) break;
    if (event.kind == history::event_kind::object && runtime::bool_at(event.fields, {"worker"})) absences.follow(event);
    if (event.kind != history::event_kind::remediation || runtime::text_at(event.fields, {"state"}) != "started") continue;
    // The healer allows a whole grace between the first and the last; what is near that limit it may see either way.
    if (!absences.in_dark_zones(grace / 2).contains(event.subject)) continue;
    const Duration since = absences.since.at(event.subject);
    if (event.time - since <= heard_late_max || overlaps(hindered, since - grace, event.time)) continue;
    evidence.push_back("at " + describe(event.time) + " the healer began to replace " + event.subject + ", whose whole zone was away since " + describe(since));
  }
  return concluded(std::move(evidence), ended, "no worker was replaced while its whole zone was away");
}

const GuaranteeType guarantee::dark_zone_left_alone{
    .name = "dark_zone_left_alone",
    .claim = "No worker was replaced while its whole zone was away",
    .meaning = "no worker is replaced while all workers of its zone, which fell silent at once, are away",
    .judged = Judged::when_asked,
    .judge = of_record<check_dark_zone_left_alone>};

}  // namespace skidpad::check
