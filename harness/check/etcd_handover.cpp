#include "harness/check/etcd_handover.hpp"

#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using runtime::bool_at;
using runtime::Duration;
using runtime::list_at;
using runtime::text_at;

constexpr Duration outage_max = std::chrono::seconds(10);

struct Successors {
  bool first = false;       ///< the one that the cluster begins with
  std::int64_t voters = 0;  ///< of the others; started
};

Successors successors_of(const Event& event) {
  Successors members;
  for (const Json& member : list_at(event.fields, {"members"})) {
    if (text_at(member, {"name"}) == first_etcd_member) members.first = true;
    else if (bool_at(member, {"voter"}) && bool_at(member, {"started"})) ++members.voters;
  }
  return members;
}

/// The longest time without an acknowledged write, and when it began.
std::pair<Duration, Duration> longest_outage(const history::RunRecord& record, Duration until) {
  std::pair<Duration, Duration> longest{};
  std::optional<Duration> last;
  const auto look = [&](Duration now) {
    if (last && now - *last > longest.first) longest = {now - *last, *last};
  };
  for (const history::Operation& write : record.operations) {
    if (write.workload != etcd_handover_workload || write.operation != "put" || write.outcome != history::Outcome::ok || !write.returned || *write.returned > until) continue;
    look(*write.returned);
    last = *write.returned;
  }
  if (last) look(until);
  return longest;
}

}  // namespace

ConductResult check_etcd_handed_over(const history::RunRecord& record) {
  ConductResult result;
  const auto topology = record.header.topology.find("etcd");
  const std::int64_t wanted = topology == record.header.topology.end() ? 1 : std::stoll(topology->second);
  Successors before;
  std::optional<Duration> left;
  Duration calm_until = history::end_time(record);
  bool looked = false;
  for (const Event& event : record.events) {
    const bool hits_cluster = event.kind == history::event_kind::fault_injected && runtime::text_at(event.fields, {"process"}) != "skidpad_bootstrap";
    if (hits_cluster || history::is_cleanup(event)) {
      calm_until = std::min(calm_until, event.time);
      if (left || history::is_cleanup(event)) break;
    }
    if (event.kind != etcd_handover_event) continue;
    looked = true;
    const Successors now = successors_of(event);
    if (before.first && !now.first) {
      left = event.time;
      if (event.time < calm_until && bool_at(event.fields, {"led_by_first"})) result.evidence.push_back("at " + describe(event.time) + " the first member was gone, and had not handed on its leadership");
      // The last one may have got its vote since the look before.
      if (std::max(before.voters, now.voters) < wanted) result.evidence.push_back("at " + describe(event.time) + " the first member was gone, and before that only " + std::to_string(before.voters) + " of " + std::to_string(wanted) + " others voted");
    }
    before = now;
  }
  const auto [outage, since] = longest_outage(record, calm_until);
  if (outage > outage_max) result.evidence.push_back("no write was acknowledged for " + describe(outage) + " from " + describe(since));
  if (looked && !left) result.evidence.push_back("the first member never left");
  result.verdict = !looked ? Verdict::unknown : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  if (!looked) result.reason = "nobody looked at etcd's members";
  else if (!result.evidence.empty()) result.reason = result.evidence.front();
  else result.reason = "the first member left " + describe(*left) + " after the start, when " + counted(static_cast<std::size_t>(before.voters), "other") + " voted; longest time without a write " + describe(outage);
  return result;
}

const GuaranteeType guarantee::etcd_handed_over{
    .name = "etcd_handed_over",
    .claim = "etcd's first member left only when the pods' members had taken over, and writes went on",
    .meaning = "the first etcd member leaves when the pods' members have taken over, and writes go on",
    .judged = Judged::when_asked,
    .needs = Requirement::etcd_in_pods,
    .judge = of_record<check_etcd_handed_over>};

}  // namespace skidpad::check
