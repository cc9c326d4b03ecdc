// Once etcd has been fully healthy, it never has fewer healthy members than its quorum.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Findings judge_quorum(const Observed& run) {
  Findings found;
  std::optional<Level> lowest;
  Periods lost;
  std::set<std::string> healthy_objects;
  const bool is_stated = std::ranges::any_of(run.events, [](const Seen& event) { return event.level("etcd") != nullptr; });
  Level now{{.subject = "etcd"}};
  for (const Seen& event : run.events) {
    // If the members were not polled, the level is derived from their objects.
    if (const auto* const object = is_stated ? nullptr : event.as<ObjectSeen>(); object != nullptr && object->layer == "etcd") {
      if (object->is_healthy()) healthy_objects.insert(object->subject);
      else healthy_objects.erase(object->subject);
      now.healthy = std::ssize(healthy_objects);
      now.wanted = std::max(now.wanted, now.healthy);
    } else if (const Level* const level = event.level("etcd")) {
      now = *level;
    } else {
      continue;
    }
    if (now.wanted <= 0 || (!lowest && now.healthy < now.wanted)) continue;
    if (!lowest || now.healthy < lowest->healthy || now.wanted > lowest->wanted) lowest = now;
    lost.set(event.time, !now.serves());
  }
  if (now.wanted <= 0) return found.nothing_to_judge("etcd was not watched");
  if (!lowest) return found.cannot_tell("etcd was never fully healthy");
  for (const Interval time : lost.until(run.end)) {
    found.lasted({"below_quorum", "etcd"}, time, Duration::zero(),
                 "fewer than " + std::to_string(now.needed()) + " of " + std::to_string(now.wanted) + " members of etcd were healthy");
  }
  if (lost.is_open() && found.violations.empty()) return found.cannot_tell("the record ends just when the quorum is lost");
  return found.held(lowest->serves() ? "never fewer than " + std::to_string(lowest->healthy) + " of " + std::to_string(lowest->wanted) +
                                           " members healthy"
                                     : "the quorum was kept");
}

}  // namespace

const GuaranteeType guarantee::never_below_quorum{.name = "never_below_quorum",
                                                  .claim = "etcd never had fewer healthy members than its quorum",
                                                  .details = "Reads `level` of etcd, or its `object` events.",
                                                  .judged = Judged::when_asked,
                                                  .judge = judge_quorum};

}  // namespace skidpad::suites::core
