#include "harness/check/owner_heeded.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {

namespace kind = history::event_kind;

namespace {

/// When somebody else opened a node that its owner had closed.
std::optional<Duration> opened_against(const history::RunRecord& record, const std::vector<history::FaultInterval>& drains, const history::FaultInterval& drain, const std::string& node) {
  bool is_closed = false;
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind != kind::object || event.subject != "Node/" + node) continue;
    const bool was_closed = std::exchange(is_closed, runtime::bool_at(event.fields, {"unschedulable"}));
    if (event.time < drain.injected) continue;
    const auto is_over = [&](const history::FaultInterval& other) { return other.is_on(node) && other.healed && *other.healed >= drain.injected && *other.healed <= event.time + heard_late_max; };
    if (runtime::text_at(event.fields, {"change"}) == "deleted" || std::any_of(drains.begin(), drains.end(), is_over)) break;
    if (was_closed && !is_closed) return event.time;
  }
  return std::nullopt;
}

bool was_closed_before(const history::RunRecord& record, const std::string& node, Duration time) {
  bool is_closed = false;
  for (const history::Event& event : record.events) {
    if (event.time >= time) break;
    if (event.kind == kind::object && event.subject == "Node/" + node) is_closed = runtime::bool_at(event.fields, {"unschedulable"});
  }
  return is_closed;
}

/// Returns how many there were.
std::size_t judge_cordons(const history::RunRecord& record, std::vector<std::string>& evidence) {
  std::vector<history::FaultInterval> drains = history::fault_intervals(record.events);
  std::erase_if(drains, [](const history::FaultInterval& fault) { return fault.kind != "drain_node"; });
  const std::vector<Disturbance> heard_late = spoiled_packets(record);
  std::size_t cordons = 0;
  for (const history::FaultInterval& drain : drains) {
    for (const std::string& node : drain.targets) {
      // Who closed it first cannot know of his wish.
      if (was_closed_before(record, node, drain.injected) || overlaps(heard_late, drain.injected - heard_late_max, drain.injected)) continue;
      ++cordons;
      if (const auto opened = opened_against(record, drains, drain, node)) evidence.push_back("at " + describe(*opened) + ": " + node + " takes pods again, which its owner cordoned at " + describe(drain.injected));
    }
  }
  return cordons;
}

}  // namespace

ConductResult check_owner_heeded(const history::RunRecord& record) {
  const Duration hears_within = time_to_look(record);
  std::map<std::string, Duration> left_alone_since;  ///< by node
  std::size_t wishes = 0;
  ConductResult result;
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind == kind::object && event.subject.starts_with("Node/")) {
      const std::string node = event.subject.substr(std::string_view("Node/").size());
      // Without its Node the healer has to remember the wish, and another instance may not know it.
      const bool is_wished = runtime::text_at(event.fields, {"wish"}) == "leave_alone" && runtime::text_at(event.fields, {"change"}) != "deleted";
      if (!is_wished) left_alone_since.erase(node);
      else if (left_alone_since.try_emplace(node, event.time).second) ++wishes;
    }
    if (event.kind != kind::remediation || runtime::text_at(event.fields, {"state"}) != "started") continue;
    const auto since = left_alone_since.find(event.subject);
    if (since == left_alone_since.end() || event.time - since->second <= hears_within) continue;
    result.evidence.push_back("at " + describe(event.time) + ": " + event.subject + " is replaced, which was to be left alone since " + describe(since->second));
  }
  wishes += judge_cordons(record, result.evidence);
  if (wishes == 0) return left_out();
  result.verdict = result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = result.evidence.empty() ? counted(wishes, "wish") + " heeded" : result.evidence.front();
  return result;
}

const GuaranteeType guarantee::owner_heeded{
    .name = "owner_heeded",
    .claim = "No worker was replaced that its owner wanted left alone, and no node opened that he had cordoned",
    .judge = of_record<check_owner_heeded>};

}  // namespace skidpad::check
