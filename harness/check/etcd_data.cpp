#include "harness/check/etcd_data.hpp"

#include <algorithm>
#include <map>

#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Effect;
using history::Event;
using runtime::integer_at;
using runtime::text_at;

bool comes_near(const history::FaultInterval& fault, const Event& data) {
  if (data.subject != own_etcd_subject) return true;  // an operator moves its members: the one that was hit may be gone
  for (const Json& member : runtime::list_at(data.fields, {"members"}))
    if (fault.is_on(text_at(member, {"node"}))) return true;
  return false;
}

std::string whose(const Event& data) { return data.subject == own_etcd_subject ? "" : " of " + data.subject; }

/// What is wrong in one comparison, a line for each member that differs from the first it can be compared with.
void compare(const Event& data, std::size_t& compared, std::vector<std::string>& evidence) {
  std::map<std::pair<std::int64_t, std::int64_t>, const Json*> first;  ///< by revision and compaction
  for (const Json& member : runtime::list_at(data.fields, {"members"})) {
    const std::string who = text_at(member, {"node"}) + whose(data);
    if (member.contains("behind")) {
      evidence.push_back("at " + describe(data.time) + ": " + who + " is at revision " + std::to_string(integer_at(member, {"behind"})) + ", others at " + std::to_string(integer_at(data.fields, {"revision"})));
      ++compared;
    }
    if (!member.contains("hash")) continue;
    ++compared;
    const auto [found, is_first] = first.try_emplace({integer_at(member, {"at"}), integer_at(member, {"compacted"})}, &member);
    if (is_first || integer_at(*found->second, {"hash"}) == integer_at(member, {"hash"})) continue;
    evidence.push_back("at " + describe(data.time) + ": " + who + " and " + text_at(*found->second, {"node"}) + " hold other data up to revision " + std::to_string(integer_at(member, {"at"})));
  }
}

}  // namespace

ConductResult check_etcd_data(const history::RunRecord& record, const std::vector<history::FaultInterval>& faults) {
  std::size_t compared = 0, clusters = 0;
  std::vector<std::string> evidence;
  bool looked = false;
  for (const Event& event : record.events) {
    if (event.kind != etcd_data_event) continue;
    looked = true;
    if (std::none_of(faults.begin(), faults.end(), [&event](const auto& fault) { return comes_near(fault, event); })) continue;
    ++clusters;
    compare(event, compared, evidence);
  }
  if (!looked) {
    const bool ended = std::any_of(record.events.begin(), record.events.end(), [](const Event& event) { return event.kind == history::event_kind::run_ended; });
    const bool hit = std::any_of(faults.begin(), faults.end(), [](const auto& fault) { return fault.effects.has(Effect::member_hit); });
    if (ended || !hit) return {Verdict::not_applicable, "the members were not compared"};
    return {Verdict::unknown, "the record ends before the members were compared"};
  }
  if (clusters == 0) return left_out();
  if (!evidence.empty()) {
    std::string reason = evidence.front();
    return {Verdict::fail, std::move(reason), std::move(evidence)};
  }
  if (compared < 2) return {Verdict::not_applicable, "fewer than two members answered"};
  return {Verdict::pass, counted(compared, "member") + " with equal hashes"};
}

const GuaranteeType guarantee::members_hold_same_data{
    .name = "members_hold_same_data",
    .claim = "The members of etcd hold the same data",
    .meaning = "etcd's members hold the same data, by their hashes at one revision",
    .judge = [](const JudgedRun& run) { return check_etcd_data(run.record, run.faults); }};

}  // namespace skidpad::check
