#include "controllers/etcd_operator/observation.hpp"

#include <algorithm>

namespace skidpad::controllers::etcd_operator {

const ObservedMember* Observation::member(const std::string& name) const {
  const auto found =
      std::find_if(observation.members.begin(), observation.members.end(), [&](const ObservedMember& one) { return one.name == name; });
  return found == observation.members.end() ? nullptr : &*found;
}

const MemberAnswer* Observation::answer(const std::string& name) const {
  const MemberRecord* const known = record(name);
  const auto found = known == nullptr ? answers.end() : answers.find(known->address);
  return found == answers.end() ? nullptr : &found->second;
}

std::optional<std::set<MemberId>> members_with_other_data(const MembersByData& heard, std::size_t voters) {
  std::set<MemberId> suspects;
  if (heard.size() == 1) {
    if (heard.begin()->second.size() == voters) return std::nullopt;
    return suspects;  // no suspects: a member may just be the first to see an alarm, or the last to see it end
  }
  for (const auto& [data, alike] : heard) {
    if (alike.size() < quorum_of(voters)) suspects.insert(alike.begin(), alike.end());
  }
  return suspects;
}

}  // namespace skidpad::controllers::etcd_operator
