// Nobody replaces a worker that its administrator wants left alone, or uncordons a node that the administrator has cordoned.
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

void judge_cordon(const Observed& run, const std::vector<Premise>& drains, const Premise& drain, const std::string& node, Findings& found) {
  bool is_closed = false;
  for (const Seen& event : run.events) {
    if (event.node() == nullptr || event.node()->name() != node) continue;
    const bool was_closed = std::exchange(is_closed, event.node()->unschedulable);
    if (event.time < drain.time.begin) continue;
    const auto is_over = [&](const Premise& other) {
      return other.is_on(node) && other.time.end >= drain.time.begin && other.time.end <= event.time + heard_late_max;
    };
    if (event.node()->is_deleted() || std::ranges::any_of(drains, is_over)) break;
    if (!was_closed || is_closed) continue;
    found.began({"uncordoned", node}, {drain.time.begin, event.time},
                node + " was cordoned by its administrator, and then became schedulable again");
    break;
  }
}

bool was_cordoned(const Observed& run, const std::string& node, Duration before) {
  bool is_closed = false;
  for (const Seen& event : run.events) {
    if (event.time < before && event.node() != nullptr && event.node()->name() == node) is_closed = event.node()->unschedulable;
  }
  return is_closed;
}

Findings judge_heeded(const Observed& run) {
  Findings found;
  std::map<std::string, Duration> left_alone_since;
  std::size_t wishes = 0;
  for (const Seen& event : run.events) {
    if (const ObjectSeen* const node = event.node()) {
      // Once the Node is deleted, the healer has to remember the request, and another instance may not know it.
      if (node->wish != "leave_alone" || node->is_deleted()) left_alone_since.erase(node->name());
      else wishes += left_alone_since.try_emplace(node->name(), event.time).second;
    }
    const RemediationStep* const start = event.remediation("started");
    const auto since = start == nullptr ? left_alone_since.end() : left_alone_since.find(start->subject);
    if (since != left_alone_since.end() && event.time - since->second > run.look) {
      found.at({"replaced", start->subject}, event.time,
               start->subject + " is replaced, though it was exempt since " + describe(since->second));
    }
  }
  const std::vector<Premise> drains = run.premises({Effect::node_drained});
  for (const Premise& drain : drains) {
    for (const std::string& node : drain.nodes) {
      // A controller that cordoned it earlier cannot know of the administrator's cordon.
      if (was_cordoned(run, node, drain.time.begin)) continue;
      ++wishes;
      judge_cordon(run, drains, drain, node, found);
    }
  }
  return wishes == 0 ? found.left_out() : found.held(counted(wishes, "wish") + " heeded");
}

}  // namespace

const GuaranteeType guarantee::owner_heeded{
    .name = "owner_heeded",
    .claim = "No worker that the administrator had exempted was replaced, and no node that the administrator had cordoned was uncordoned",
    .when = "an administrator exempted or cordoned a node",
    .details = "Reads `object` events of nodes and `remediation`.",
    .judge = judge_heeded};

}  // namespace skidpad::suites::node_healing
