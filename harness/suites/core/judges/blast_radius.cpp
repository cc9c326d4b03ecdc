// No node outside the declared blast radius stops being Ready, or is deleted, from the first fault on.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Findings judge_blast_radius(const JudgedRun& run) {
  Findings found;
  if (run.faults.empty()) return found.nothing_to_judge("no fault in this run");
  std::set<std::string> allowed;
  for (const FaultInterval& fault : run.faults) {
    for (const std::string& subject : fault.blast_radius) {
      allowed.insert(subject.starts_with("Node/") ? subject.substr(subject.find('/') + 1) : subject);
    }
    allowed.insert(fault.targets.begin(), fault.targets.end());
  }
  std::erase_if(allowed, [](const std::string& subject) { return subject.starts_with("Pod/"); });
  std::set<std::string> ready_before;
  std::map<std::string, Duration> unready_since;
  bool is_injected = false, is_watched = false;
  for (const Seen& event : run.events) {
    is_injected = is_injected || run.fault_at(event) != nullptr;
    const ObjectSeen* const node = event.node();
    if (node == nullptr) continue;
    is_watched = true;
    const std::string name = node->name();
    if (!is_injected) {
      if (node->is_healthy()) ready_before.insert(name);
      else ready_before.erase(name);
    } else if (allowed.contains(name) || !ready_before.contains(name)) {
      continue;
    } else if (node->is_deleted()) {
      found.at({"deleted", name}, event.time, "node " + name + " was deleted, and is outside the blast radius");
      unready_since.erase(name);
    } else if (!node->is_healthy()) {
      unready_since.try_emplace(name, event.time);
    } else if (const auto back = unready_since.extract(name)) {
      found.began({"not_ready", name}, {back.mapped(), event.time}, "node " + name + " was not Ready, and is outside the blast radius");
    }
  }
  for (const auto& [name, since] : unready_since) {
    found.began({"never_back", name}, {since, run.end},
                "node " + name + " was not Ready, is outside the blast radius, and was not back at the end");
  }
  if (!is_watched) return found.cannot_tell("no node was watched");
  if (allowed.empty()) return found.held("no node was disturbed");
  return found.held("only " + listed({allowed.begin(), allowed.end()}) + " could be affected, and no other node was");
}

}  // namespace

const GuaranteeType guarantee::blast_radius_kept{.name = "blast_radius_kept",
                                                 .claim = "No node outside the declared blast radius was disturbed",
                                                 .when = "there are faults",
                                                 .details = "Reads `object` events of nodes.",
                                                 .judge_faults = judge_blast_radius};

}  // namespace skidpad::suites::core
