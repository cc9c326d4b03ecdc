// Whether the members of an etcd cluster hold the same data and the same member list after the recovery.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Findings judge_hashes(const Observed& run) {
  Findings found;
  const std::vector<const EtcdData*> looks = run.all<EtcdData>();
  if (looks.empty()) return found.nothing_to_judge("the members were not compared");
  std::size_t compared = 0;
  std::vector<std::string> incomparable;
  for (const EtcdData* const look : looks) {
    const std::string whose = look->subject == own_etcd_subject ? "" : " of " + look->subject;
    // A hash covers the revisions from the last compaction on, so only hashes of equal ranges can be compared.
    std::map<std::pair<std::int64_t, std::int64_t>, std::vector<const EtcdData::Member*>> by_range;
    for (const EtcdData::Member& member : look->members) {
      if (member.behind) {
        found.at(
            {"behind", member.node}, look->time,
            member.node + whose + " is at revision " + std::to_string(*member.behind) + ", others at " + std::to_string(look->revision));
      }
      if (!member.hash) continue;
      auto& alike = by_range[{member.at.value_or(0), member.compacted.value_or(0)}];
      if (!alike.empty() && alike.front()->hash != member.hash) {
        found.at({"differs", member.node}, look->time,
                 member.node + whose + " and " + alike.front()->node + " hold different data up to revision " +
                     std::to_string(member.at.value_or(0)));
      }
      alike.push_back(&member);
    }
    for (const auto& [range, members] : by_range) {
      if (by_range.size() > 1) {
        incomparable.push_back(members.front()->node + whose + " from " + std::to_string(range.second) + " to " +
                               std::to_string(range.first));
      } else if (members.size() > 1) {
        compared += members.size();
      }
    }
  }
  for (const EtcdData* const look : looks) {
    std::int64_t healthy = 0;
    for (const Level* const level : run.all<Level>()) {
      healthy = level->subject == "etcd" && level->time <= look->time ? level->healthy : healthy;
    }
    const auto answers = std::ranges::count_if(look->members, [](const EtcdData::Member& member) { return member.hash || member.behind; });
    if (look->subject == own_etcd_subject && answers < std::min(healthy, std::ssize(look->members))) {
      return found.cannot_tell("only " + std::to_string(answers) + " of " + counted(std::size_t(healthy), "healthy member") +
                               " gave a hash");
    }
  }
  if (!incomparable.empty()) {
    return found.cannot_tell("the hashes cover different revisions and cannot be compared: " + listed(incomparable));
  }
  return compared == 0 ? found.nothing_to_judge("fewer than two members answered")
                       : found.held(counted(compared, "member") + " with equal hashes");
}

/// A member that was removed long ago counts for the quorum, and is asked for votes, once it is listed again.
Findings judge_member_lists(const Observed& run) {
  Findings found;
  const EtcdMemberLists* const look = run.last<EtcdMemberLists>();
  if (look == nullptr) return found.cannot_tell("etcd's member lists were not read after the recovery");
  std::size_t answers = 0;
  for (const EtcdMemberLists::List& list : look->lists) {
    if (!list.names) continue;
    ++answers;
    const auto accuse = [&](const std::string& what) { found.at({"wrong_list", list.node}, look->time, list.node + what); };
    for (const std::string& name : std::set(list.names->begin(), list.names->end())) {
      const std::string whom = name.empty() ? "a member without a name" : name;
      if (std::ranges::count(look->members, name) == 0) {
        accuse(" lists " + whom + ", which is not a member");
      } else if (const auto count = std::ranges::count(*list.names, name); count > 1) {
        accuse(" lists " + whom + " " + std::to_string(count) + " times");
      }
    }
    for (const std::string& name : look->members) {
      if (std::ranges::count(*list.names, name) == 0) accuse(" does not list " + name);
    }
    for (const std::string& name : list.astray) accuse(" lists " + name + " at an address that it no longer has");
  }
  return answers == 0 ? found.cannot_tell("no etcd member returned its member list")
                      : found.held(counted(answers, "member") + " with a correct list");
}

}  // namespace

const GuaranteeType guarantee::members_hold_same_data{
    .name = "members_hold_same_data",
    .claim = "All etcd members hold the same data",
    .when = "a fault could have affected etcd",
    .details = "Compares each member's hash of all keys up to one revision, after the recovery (`etcd_data`).",
    .requestable = true,
    .extent = Extent::outcome,
    .judge = judge_hashes};

const GuaranteeType guarantee::etcd_members_listed{
    .name = "etcd_members_listed",
    .claim = "At the end, etcd's member list was correct",
    .details =
        "Each member of the cluster's own etcd must list every member once, at its current address, and no others (`etcd_member_lists`).",
    .judged = Judged::when_asked,
    .extent = Extent::outcome,
    .judge = judge_member_lists};

}  // namespace skidpad::suites::core
