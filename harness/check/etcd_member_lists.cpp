#include "harness/check/etcd_member_lists.hpp"

#include <map>

#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using runtime::list_at;
using runtime::text_at;

std::map<std::string, int> counts_of(const Json& names) {
  std::map<std::string, int> counts;
  for (const Json& name : names) ++counts[name.get<std::string>()];
  return counts;
}

/// What one member says of the others, as far as it is wrong.
void compare(const std::string& who, std::map<std::string, int> wanted, const std::map<std::string, int>& listed, std::vector<std::string>& evidence) {
  for (const auto& [name, count] : listed) {
    const std::string whom = name.empty() ? "a member without a name" : name;
    if (wanted.erase(name) == 0) evidence.push_back(who + " lists " + whom + ", which is no member");
    else if (count > 1) evidence.push_back(who + " lists " + whom + " " + std::to_string(count) + " times");
  }
  for (const auto& [name, count] : wanted) evidence.push_back(who + " does not list " + name);
}

}  // namespace

ConductResult check_etcd_member_lists(const history::RunRecord& record) {
  const history::Event* last = nullptr;
  for (const history::Event& event : record.events)
    if (event.kind == etcd_member_lists_event) last = &event;
  if (last == nullptr) return {Verdict::unknown, "nobody asked etcd for its members after the recovery"};
  const auto wanted = counts_of(list_at(last->fields, {"members"}));
  std::size_t answers = 0;
  std::vector<std::string> evidence;
  for (const Json& list : list_at(last->fields, {"lists"})) {
    if (!list.contains("names")) continue;
    ++answers;
    const std::string who = "at " + describe(last->time) + ": " + text_at(list, {"node"});
    compare(who, wanted, counts_of(list["names"]), evidence);
    for (const auto& [name, count] : counts_of(list_at(list, {"astray"}))) evidence.push_back(who + " lists " + name + " at an address that it no longer has");
  }
  if (answers == 0) return {Verdict::unknown, "no member of etcd told which others it knows"};
  if (evidence.empty()) return {Verdict::pass, counted(answers, "member") + " with a right list"};
  std::string reason = evidence.front();
  return {Verdict::fail, std::move(reason), std::move(evidence)};
}

const GuaranteeType guarantee::etcd_members_listed{
    .name = "etcd_members_listed",
    .claim = "In the end etcd listed its members, and no others",
    .meaning = "in the end each member of etcd lists those that there are, each once and at its present address, and no others",
    .judged = Judged::when_asked,
    .judge = of_record<check_etcd_member_lists>};

}  // namespace skidpad::check
