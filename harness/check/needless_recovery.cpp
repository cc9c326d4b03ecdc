#include "harness/check/needless_recovery.hpp"

#include <algorithm>

#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/etcd_looks.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Effect;
using history::Event;
using runtime::bool_at;
using runtime::list_at;
using runtime::text_at;
namespace kind = history::event_kind;

}  // namespace

ConductResult check_no_needless_recovery(const history::RunRecord& record) {
  constexpr Duration look_time_max = std::chrono::seconds(2);
  ConductResult result;
  SeenMembers members;                   ///< as last seen serving
  std::string cluster_id;
  bool watched = false, served = false, silent = false, asked = false;
  bool told = false, seen = false;   ///< the recovery under way: by the operator's status, by the members
  SeenMembers begun_with;            ///< at the look that showed it
  std::size_t recoveries = 0;
  bool has_unseen_voter = false;     ///< one got its vote since our last look
  bool data_left = false;            ///< when it was begun again, unasked, some voter still had its data
  std::string from_nothing;          ///< when it was begun again though all data was gone; until a backup is named
  const auto begun_again = [&](const Event& event, const std::string& what) {
    ++recoveries;
    const std::size_t voters = voter_count(members);
    const auto lost = static_cast<std::size_t>(std::count_if(members.begin(), members.end(), [](const auto& one) { return one.second.voter && one.second.lost.has_value(); }));
    data_left = !asked && lost < voters;
    // A learner may have got its vote since our last look.
    const bool has_learner = std::any_of(members.begin(), members.end(), [](const auto& one) { return !one.second.voter && !one.second.lost; });
    if (!asked && voters > 0 && lost == voters && !has_learner && !has_unseen_voter) from_nothing = describe(event.time);
    if (asked || voters - lost < quorum_of(voters)) return;
    result.evidence.push_back("at " + describe(event.time) + ": " + what + ", though only " + std::to_string(lost) + " of " + std::to_string(voters) + " voters had lost their data");
  };
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind == kind::fault_injected) {
      const history::Effects effects = history::effects_of(event);
      asked |= effects.has(Effect::restore_asked);
      for (const Json& target : list_at(event.fields, {"targets"})) {
        for (auto& [id, member] : members) {
          if (effects.has_any(history::data_lost) && target == member.node) member.lost = event.time;
        }
      }
    } else if (event.kind == kind::kubernetes_event) {
      has_unseen_voter |= text_at(event.fields, {"reason"}) == "MemberPromoted";
    } else if (event.kind == kind::remediation && text_at(event.fields, {"state"}) == "started") {
      for (auto& [id, member] : members) {
        if (member.node == event.subject) member.lost = event.time;  // the node healer deletes its machine
      }
    } else if (event.kind == etcd_recovery_event) {
      // A recovery that starts over ends with another member, and no status tells of the cluster that was given up.
      const std::string founder = text_at(event.fields, {"member"});
      if (!founder.empty() && std::ranges::none_of(begun_with, [&](const auto& one) { return one.second.name == founder; })) seen = false;
      if (!seen) begun_again(event, "the operator began the cluster again");
      told = !seen;
      seen = false;
      if (bool_at(event.fields, {"fromBackup"})) from_nothing.clear();
      if (bool_at(event.fields, {"fromBackup"}) && data_left) result.evidence.push_back("at " + describe(event.time) + ": a backup was restored, though not every voter had lost its data");
    } else if (event.kind == etcd_members_event) {
      watched = true;
      if (!bool_at(event.fields, {"serves"})) {
        silent = true;
        continue;
      }
      served = true;
      SeenMembers now = members_of(event);
      const std::string id = text_at(event.fields, {"cluster_id"});
      const std::size_t before = voter_count(members);
      const bool another = !cluster_id.empty() && id != cluster_id;
      // Without a quorum of those before nobody can have voted them out. The survivor need not be alone any more: it grows within a look.
      const auto kept = static_cast<std::size_t>(std::count_if(members.begin(), members.end(), [&](const auto& one) { return one.second.voter && now.contains(one.first); }));
      const bool has_lost_one = std::any_of(members.begin(), members.end(), [](const auto& one) { return one.second.voter && one.second.lost; });
      const bool shrunk = silent && (before > 2 || has_lost_one) && kept < quorum_of(before);
      if (another || shrunk) {
        if (!told) begun_again(event, another ? "the cluster ID changed" : "one voter is left of " + std::to_string(before));
        begun_with = now;
        seen = !told;
        told = false;
      }
      for (auto& [member_id, member] : now) {
        const auto known = members.find(member_id);
        // Who answers right after the fault was asked before it.
        if (known != members.end() && known->second.lost && (!member.healthy || event.time - *known->second.lost < look_time_max)) member.lost = known->second.lost;
      }
      cluster_id = id;
      silent = has_unseen_voter = false;
      members = std::move(now);
    }
  }
  if (!from_nothing.empty()) result.evidence.push_back("at " + from_nothing + ": the cluster was begun empty after all its voters had lost their data");
  return concluded_of_members(std::move(result), watched, served, recoveries == 0 ? "the cluster was never begun again" : counted(recoveries, "recovery") + ", none without need");
}

const GuaranteeType guarantee::no_needless_recovery{
    .name = "no_needless_recovery",
    .claim = "etcd was begun again only where too many members had lost their data",
    .judge = of_record<check_no_needless_recovery>};

}  // namespace skidpad::check
