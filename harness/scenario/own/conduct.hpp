/// @file conduct.hpp
/// The limits by which a user's controller is judged, as a scenario adjusts them. What is absent has its default.
#pragma once

#include "harness/language/rules.hpp"
#include "harness/language/values.hpp"

namespace skidpad::scenario {

struct ConductLimits {
  std::optional<std::uint32_t> writes_per_second;
  std::optional<language::TimeSpan> rests_within, rests_for, steps_down_within;
  std::vector<std::string> without_lease, periodic, may_be_forbidden;
  friend bool operator==(const ConductLimits&, const ConductLimits&) = default;
};

struct HealsNodes {
  std::optional<language::TimeSpan> unhealthy_after;
  std::optional<language::Amount> max_unhealthy;
  std::optional<std::uint32_t> at_once;
  friend bool operator==(const HealsNodes&, const HealsNodes&) = default;
};

struct Conduct {
  ConductLimits limits;
  std::optional<HealsNodes> heals_nodes;
  friend bool operator==(const Conduct&, const Conduct&) = default;
};

/// Such as "secrets" or "databases/status".
language::ListRule<language::TextRule> exempt_resources_rule();

template <class Visitor>
void describe(Visitor& visit, ConductLimits& it) {
  using namespace language;
  visit.field(Field{"writes_per_second", Need::optional,
                    "how often one pod may repeat a write or a failing call to one object, on average over 10s; it may read three times as "
                    "often. 4 when absent"},
              it.writes_per_second, CountRule{1, 10'000});
  visit.field(Field{"rests_within", Need::optional, "time after the recovery by which it stops changing objects; 30s when absent"},
              it.rests_within, SpanRule{});
  visit.field(Field{"rests_for", Need::optional, "how long it must then change nothing; the run waits for this. 10s when absent"},
              it.rests_for, SpanRule{});
  visit.field(Field{"steps_down_within", Need::optional,
                    "how long a leader that wakes up may go on writing before it notices that its Lease is lost: its renew deadline, or 0s "
                    "to allow no such write. The Lease's duration when absent"},
              it.steps_down_within, SpanRule{.zero_allowed = true});
  visit.field(Field{"without_lease", Need::optional, "resources that every replica may write, such as secrets"}, it.without_lease,
              exempt_resources_rule());
  visit.field(Field{"periodic", Need::optional, "resources that it may keep changing at rest, such as databases/status for a heartbeat"},
              it.periodic, exempt_resources_rule());
  visit.field(Field{"may_be_forbidden", Need::optional, "resources that it only tries, and that RBAC may deny"}, it.may_be_forbidden,
              exempt_resources_rule());
}

template <class Visitor>
void describe(Visitor& visit, HealsNodes& it) {
  using namespace language;
  visit.field(Field{"unhealthy_after", Need::optional,
                    "how long a node must have been not Ready before it acts, which is added to the floor; 0s when absent"},
              it.unhealthy_after, SpanRule{.zero_allowed = true});
  visit.field(Field{"max_unhealthy", Need::optional,
                    "it must not begin to act while more workers than this are unhealthy (the fuse); percentages round down, to at least "
                    "one node. 50% when absent"},
              it.max_unhealthy, AmountRule{.all_allowed = false, .share_allowed = true, .count = {1, 5000}});
  visit.field(Field{"at_once", Need::optional, "number of nodes that it may remediate at a time; 1 when absent"}, it.at_once,
              CountRule{1, 5000});
}

/// These keys stand directly in the controller's entry.
template <class Visitor>
void describe_conduct(Visitor& visit, Conduct& it) {
  using namespace language;
  visit.field(Field{"limits", Need::optional, "adjusts the limits by which its calls are judged; the verdict shows each adjustment"},
              it.limits, Plain{});
  visit.field(Field{"heals_nodes", Need::optional,
                    "what it promises as a node healer; this also holds for the controllers that help it. When absent, one that acts on an "
                    "unhealthy node is judged by the defaults"},
              it.heals_nodes, Plain{});
}

}  // namespace skidpad::scenario
