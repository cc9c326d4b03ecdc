#include "harness/check/waiver.hpp"

#include "harness/runtime/joined.hpp"

namespace skidpad::check {
namespace {

struct Term {
  int Span::* count;
  Duration history::Timers::* timer;
  std::string_view name;
};
constexpr Term terms[] = {
    {&Span::polls, &history::Timers::healer_poll_interval, "healer_poll_interval"},
    {&Span::leases, &history::Timers::leader_lease_duration, "leader_lease_duration"},
    {&Span::graces, &history::Timers::node_monitor_grace_period, "node_monitor_grace_period"},
    {&Span::elections, &history::Timers::etcd_election_timeout, "etcd_election_timeout"},
    {&Span::restarts, &history::Timers::kubelet_backoff_max, "kubelet_backoff_max"},
    {&Span::replacements, &history::Timers::healer_unhealthy_after, "healer_unhealthy_after"},
    {&Span::joins, &history::Timers::healer_never_joined_after, "healer_never_joined_after"},
};

bool is_in_scope(const Waiver& waiver, const Impairment& impairment, const Charge& charge) {
  return waiver.scope == Scope::cluster || std::ranges::any_of(impairment.nodes, [&charge](const std::string& one) {
    return one == charge.subject || one == charge.node || (!one.empty() && one == charge.symptom);
  });
}

/// The part of a violation that one impairment explains.
struct Share {
  const Waiver* waiver;
  const Impairment* impairment;
  Interval time;
};

/// What a window excuses of a violation, at most `longest` of it.
std::vector<Interval> excused_parts(const Violation& violation, Interval window, std::optional<Duration> longest) {
  if (violation.measure == Measure::moment || violation.measure == Measure::onset) {
    const Interval time = violation.time();
    const bool is_inside = violation.measure == Measure::onset ? window.contains(time.begin) : window.touches(time);
    return is_inside && time.length() <= longest.value_or(Duration::max()) ? std::vector{time} : std::vector<Interval>();
  }
  std::vector<Interval> parts;
  for (const Interval time : violation.times) {
    if (!window.touches(time)) continue;
    Interval part{std::max(time.begin, window.begin), std::min(time.end, window.end)};
    if (longest) {
      part.end = std::min(part.end, part.begin + *longest);
      *longest -= part.length();
    }
    parts.push_back(part);
  }
  return parts;
}

bool is_covered(const Violation& violation, const std::vector<Share>& shares) {
  if (violation.measure == Measure::moment || violation.measure == Measure::onset) return !shares.empty();
  std::vector<Interval> holes, left;
  for (const Share& share : shares) holes.push_back(share.time);
  for (const Interval time : violation.times) std::ranges::copy(without(time, holes), std::back_inserter(left));
  return (violation.measure == Measure::total ? total_of(left) : longest_of(left)) <= violation.allowed;
}

}  // namespace

Duration Span::under(const history::Timers& timers, Duration lasted) const {
  Duration sum = fixed + (backoff ? rest_after_errors(lasted, timers) : Duration::zero());
  for (const Term& term : terms) sum += this->*term.count * timers.*term.timer;
  return sum;
}

std::string Span::text() const {
  std::vector<std::string> parts;
  if (backoff) parts.emplace_back("backoff");
  for (const Term& term : terms) {
    if (this->*term.count != 0) parts.push_back(std::to_string(this->*term.count) + "x " + std::string(term.name));
  }
  if (fixed.count() != 0) parts.push_back(runtime::format_go_duration(fixed));
  return runtime::joined(parts, " + ");
}

bool Waiver::applies_to(const GuaranteeType& guarantee, const Violation& violation) const {
  if (covers.empty()) return violation.measure == Measure::longest;
  return std::ranges::any_of(
      covers, [&](const Covered& one) { return one.guarantee == &guarantee && (one.rule.empty() || one.rule == violation.charge.rule); });
}

Interval Waiver::window(const Impairment& one, const history::Timers& timers) const {
  return {one.time.begin - before.under(timers),
          one.time.end + after.under(timers, one.fails_calls ? one.time.length() : Duration::zero())};
}

std::optional<Excuse> excuse(const Violation& violation, const GuaranteeType& guarantee, const JudgedRun& run,
                             std::span<const Waiver> table) {
  std::vector<Share> shares;
  for (const Waiver& waiver : table) {
    if (!waiver.applies_to(guarantee, violation)) continue;
    const auto longest = waiver.longest ? std::optional(waiver.longest->under(run.timers)) : std::nullopt;
    for (const Impairment& impairment : run.impairments(*waiver.impairment)) {
      if (!is_in_scope(waiver, impairment, violation.charge)) continue;
      for (const Interval part : excused_parts(violation, waiver.window(impairment, run.timers), longest)) {
        shares.push_back({&waiver, &impairment, part});
      }
    }
  }
  if (!is_covered(violation, shares)) return std::nullopt;

  // After its last check of the steady state, the run reverts the faults that are still active.
  const auto lasts_to_the_end = [last_look = run.phase("steady_state_after").value_or(run.end)](const Share& share) {
    return share.impairment->time.end >= last_look;
  };
  // Name only the waivers that are needed. Drop first those that leave doubt, then those whose impairment has ended, then those that come
  // later in the table.
  std::ranges::stable_partition(shares, lasts_to_the_end);
  std::ranges::stable_partition(shares, [](const Share& share) { return !share.waiver->leaves_doubt; });
  for (std::size_t index = shares.size(); index-- > 0;) {
    std::vector<Share> fewer = shares;
    fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(index));
    if (is_covered(violation, fewer)) shares = std::move(fewer);
  }
  Excuse found{.waived = {.violation = violation}};
  for (const Share& share : shares) {
    if (std::ranges::count(found.waived.waivers, share.waiver->name) == 0) found.waived.waivers.push_back(share.waiver->name);
    if (std::ranges::count(found.waived.causes, share.impairment->cause) == 0) found.waived.causes.push_back(share.impairment->cause);
    found.lasts_to_the_end = found.lasts_to_the_end || lasts_to_the_end(share);
    found.leaves_doubt = found.leaves_doubt || share.waiver->leaves_doubt;
  }
  return found;
}

std::vector<Interval> waived_times(const GuaranteeType& guarantee, const JudgedRun& run, std::span<const Waiver> table) {
  std::vector<Interval> times = run.leaps();
  for (const Waiver& waiver : table) {
    if (waiver.longest || waiver.scope == Scope::subject ||
        std::ranges::count(waiver.covers, &guarantee, &Waiver::Covered::guarantee) == 0) {
      continue;
    }
    for (const Impairment& impairment : run.impairments(*waiver.impairment)) times.push_back(waiver.window(impairment, run.timers));
  }
  return times;
}

}  // namespace skidpad::check
