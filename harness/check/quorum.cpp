#include "harness/check/quorum.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/history/etcd_patience.hpp"

namespace skidpad::check {
namespace {

using history::Event;
namespace kind = history::event_kind;

constexpr std::string_view etcd_layer = "etcd";

struct Level {
  std::int64_t healthy = 0;
  std::int64_t wanted = 0;
  std::int64_t quorum() const { return wanted / 2 + 1; }
};

/// The level of etcd as events tell it: outright, or object by object where nobody does.
class LevelReader {
 public:
  explicit LevelReader(const std::vector<Event>& events)
      : stated_(std::any_of(events.begin(), events.end(), [](const Event& event) { return event.kind == kind::level && event.subject == etcd_layer; })) {}
  std::optional<Level> read(const Event& event) {
    if (stated_) {
      if (event.kind != kind::level || event.subject != etcd_layer) return std::nullopt;
      return Level{runtime::integer_at(event.fields, {"healthy"}), runtime::integer_at(event.fields, {"wanted"})};
    }
    if (event.kind != kind::object || runtime::text_at(event.fields, {"layer"}) != etcd_layer) return std::nullopt;
    const bool deleted = runtime::text_at(event.fields, {"change"}) == "deleted";
    if (!deleted && runtime::bool_at(event.fields, {"healthy"})) healthy_.insert(event.subject);
    else healthy_.erase(event.subject);
    seen_most_ = std::max(seen_most_, healthy_.size());
    return Level{static_cast<std::int64_t>(healthy_.size()), static_cast<std::int64_t>(seen_most_)};
  }

 private:
  bool stated_;
  std::set<std::string> healthy_;
  std::size_t seen_most_ = 0;
};

std::set<std::string> recorded_members(const std::vector<Event>& events) {
  std::set<std::string> nodes;
  for (const Event& event : events)
    if (event.kind == kind::object && runtime::text_at(event.fields, {"layer"}) == etcd_layer) nodes.insert(runtime::text_at(event.fields, {"node"}));
  nodes.erase("");
  return nodes;
}

/// A member that is hit and goes on all the same, with late or lost packets, disturbs elections: without a leader no member is healthy.
bool disturbs_elections(history::Effects effects) {
  using enum history::Effect;
  return !effects.has_any({power_lost, machine_gone, disk_lost, node_silent, process_ended, process_frozen});
}

/// What the faults so far took away, and may not yet have given back.
class Hits {
 public:
  /// @param election_max  after its end, packets that were under way may still cost the members their leader
  Hits(const std::vector<history::FaultInterval>& faults, std::set<std::string> members, Duration election_max) : faults_(faults), members_(std::move(members)), election_max_(election_max) {}
  void injected(const std::string& id) { felt_.insert(id); }
  void whole_again(Duration now) {
    std::erase_if(felt_, [this, now](const std::string& id) {
      const auto fault = std::find_if(faults_.begin(), faults_.end(), [&id](const auto& one) { return one.id == id; });
      return fault == faults_.end() || !fault->healed || *fault->healed <= now;  // one that is never healed struck once
    });
  }
  /// A member is still away after its fault is over: its kubelet starts it at any time.
  bool awaits_restart(Duration now) const {
    return std::any_of(faults_.begin(), faults_.end(), [&](const auto& fault) { return felt_.contains(fault.id) && fault.effects.has(history::Effect::member_hit) && fault.healed && *fault.healed <= now; });
  }
  std::int64_t certain(Duration now) const { return count(now, false); }
  std::int64_t possible(Duration now) const { return count(now, true); }

 private:
  std::int64_t count(Duration now, bool with_possible) const {
    std::set<std::string> nodes;
    for (const history::FaultInterval& fault : faults_) {
      if (!felt_.contains(fault.id) || !fault.effects.has(history::Effect::member_hit)) continue;
      for (const std::string& target : fault.targets) {
        const bool known = fault.process == "etcd" || members_.contains(target);
        const bool maybe = members_.empty();
        if (!known && !(with_possible && maybe)) continue;
        nodes.insert(target);
        // One that comes back may begin an election before it hears of the leader, unless etcd votes beforehand.
        const bool returns = with_possible && fault.effects.has(history::Effect::node_silent) && fault.healed && *fault.healed <= now;
        if ((disturbs_elections(fault.effects) || returns) && now <= fault.healed.value_or(now) + election_max_) nodes.insert(members_.begin(), members_.end());
      }
    }
    return static_cast<std::int64_t>(nodes.size());
  }
  const std::vector<history::FaultInterval>& faults_;
  std::set<std::string> members_;
  Duration election_max_;
  std::set<std::string> felt_;
};

/// Of the cluster's own etcd, within the time of an election.
bool is_whole_soon_after(const history::RunRecord& record, const Event& loss) {
  const Duration due = loss.time + 2 * record.header.timers.etcd_election_timeout + heard_late_max;
  return loss.kind == kind::level && std::any_of(record.events.begin(), record.events.end(), [&](const Event& event) {
    const bool is_next = event.time > loss.time && event.time <= due && event.kind == loss.kind && event.subject == loss.subject;
    return is_next && runtime::integer_at(event.fields, {"healthy"}) >= runtime::integer_at(event.fields, {"wanted"});
  });
}

}  // namespace

ConductResult check_quorum(const history::RunRecord& record) {
  const auto faults = history::fault_intervals(record.events);
  Hits hits(faults, recorded_members(record.events), history::etcd_member_patience(record.header.timers));
  LevelReader reader(record.events);
  ConductResult result;
  bool begun = false, watched = false, doubtful = false, broken = false;
  Level lowest;
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind == kind::fault_injected) hits.injected(event.subject);
    const std::optional<Level> level = reader.read(event);
    if (!level || level->wanted <= 0) continue;
    watched = true;
    if (level->healthy >= level->wanted) {
      if (!begun) lowest = *level;
      begun = true;
      hits.whole_again(event.time);
    }
    if (!begun) continue;
    if (level->healthy < lowest.healthy) lowest = *level;
    if (level->healthy >= level->quorum()) continue;
    const std::int64_t needed = level->wanted - level->quorum() + 1;
    if (hits.certain(event.time) >= needed) continue;
    const bool may_be_election = level->healthy == 0 && hits.awaits_restart(event.time) && is_whole_soon_after(record, event);
    (may_be_election || hits.possible(event.time) >= needed ? doubtful : broken) = true;
    result.evidence.push_back("at " + describe(event.time) + ": " + std::to_string(level->healthy) + " of " + std::to_string(level->wanted) +
                              " members healthy, quorum " + std::to_string(level->quorum()) + "; faults hit " + std::to_string(hits.certain(event.time)) +
                              " for certain, " + std::to_string(hits.possible(event.time)) + " at the most");
  }
  if (!watched) {
    result.verdict = Verdict::not_applicable;
    result.reason = "etcd was not watched";
  } else if (!begun) {
    result.verdict = Verdict::unknown;
    result.reason = "etcd was never whole";
  } else if (broken) {
    result.verdict = Verdict::fail;
    result.reason = "etcd was below its quorum, which no fault explains";
  } else if (doubtful) {
    result.verdict = Verdict::unknown;
    result.reason = "etcd was below its quorum, and the record does not tell whether the faults explain that";
  } else {
    result.reason = "never fewer than " + std::to_string(lowest.healthy) + " of " + std::to_string(lowest.wanted) + " members healthy" +
                    (lowest.healthy < lowest.quorum() ? ", and that by the faults alone" : "");
  }
  return result;
}

const GuaranteeType guarantee::never_below_quorum{
    .name = "never_below_quorum",
    .claim = "etcd never had fewer healthy members than its quorum, but by the faults themselves",
    .meaning = "no step of a controller takes etcd below quorum",
    .judged = Judged::when_asked,
    .judge = of_record<check_quorum>};

}  // namespace skidpad::check
