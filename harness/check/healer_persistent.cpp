#include "harness/check/healer_persistent.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/healer_prompt.hpp"
#include "harness/check/remediation.hpp"

namespace skidpad::check {
namespace {

using history::Effect;
using history::Event;
using history::FaultInterval;
using runtime::bool_at;
using runtime::text_at;
namespace kind = history::event_kind;

/// It leaves the healer, the API and the machine provider as they are.
bool is_of_machines_alone(const FaultInterval& fault) {
  const history::Effects of_machines{Effect::power_lost, Effect::machine_gone, Effect::disk_lost, Effect::node_deleted, Effect::node_marked};
  return fault.effects.has_any(of_machines) || delays_machines(fault);
}

/// When what takes `after` from `since` on is due. What held the healer up meanwhile counts more than once: it may then ask less and less often.
Duration due(const std::vector<FaultInterval>& faults, Duration since, Duration after, const history::Timers& timers) {
  Duration time = since + after;
  int kills = 0;
  for (const FaultInterval& fault : faults) {
    // Who has ended again and again waits for his kubelet's next try.
    const bool restarts_late = fault.effects.has(Effect::process_ended) && (fault.healed || (fault.process == "node_healer" && ++kills > 2));
    const Duration end = fault.healed.value_or(fault.injected) + (restarts_late ? timers.kubelet_backoff_max : Duration::zero());
    if (is_of_machines_alone(fault) || fault.injected > time || end <= since) continue;
    const Duration begin = std::max(fault.injected, since);
    time += (end - begin) * 5 / 2 + rest_after_errors(begin - fault.injected, timers);
    if (fault.process == "node_healer" && fault.effects.has(Effect::process_ended)) time += timers.node_monitor_grace_period;  // a new one first gives kubelets time to report
  }
  return time;
}

/// What the healer owes next, and from when on.
struct Owed {
  enum class What {
    nothing,
    machine,
    replacement,
    another_try
  } what = What::nothing;
  Duration since{};
  Duration after{};
};

std::string what_is_missing(Owed::What what) {
  if (what == Owed::What::machine) return "no event says that a machine was ordered";
  return what == Owed::What::replacement ? "neither had the replacement joined nor was it given up" : "it was neither tried again nor given up";
}

/// Replacements that failed or did not last, in a row; the healer forgets them once a worker has lasted an hour.
class Failures {
 public:
  void begins(Duration now) {
    if (finished_ && now - *finished_ >= std::chrono::hours(1)) count_ = 0;
    finished_.reset();
  }
  void ordered() { is_ordered_ = true; }
  void failed() { count_ += std::exchange(is_ordered_, false) ? 1 : 0; }
  void finished(Duration now) {
    ++count_;
    is_ordered_ = false;
    finished_ = now;
  }
  Duration wait() const { return healers_wait_after(count_); }

 private:
  int count_ = 0;
  bool is_ordered_ = false;  ///< a machine, for the replacement under way
  std::optional<Duration> finished_;
};

/// A healer that could not note a failure finds the order open, and has to wait for it anew if a wrong clock has dated it.
bool may_wait_anew(const history::RunRecord& record, Duration ordered, Duration failed) {
  const auto misdates = [](const FaultInterval& fault) { return moves_clock(fault) && fault.process == "node_healer"; };
  const auto is_harmless = [](const FaultInterval& fault) { return moves_clock(fault) || delays_machines(fault); };
  return overlaps(times_of(record, misdates), ordered, ordered) && overlaps(hindrances(record, is_harmless), failed - heard_late_max, failed + heard_late_max);
}

/// Whether the event tells that a worker was lost or is back.
bool changes(std::map<std::string, bool>& well, const Event& event) {
  if (event.kind != kind::object || !bool_at(event.fields, {"worker"})) return false;
  const bool is_well = text_at(event.fields, {"change"}) != "deleted" && bool_at(event.fields, {"healthy"});
  return std::exchange(well[event.subject], is_well) != is_well;
}

/// That no new machine is to be had does not keep it from deleting a lost one, and from letting its pods start elsewhere.
std::vector<std::string> lost_workers_kept(const history::RunRecord& record, Duration patience) {
  std::vector<std::string> evidence;
  const auto is_sold_out = [](const FaultInterval& fault) { return fault.kind == "machines_sold_out"; };
  const std::vector<Disturbance> sold_out = times_of(record, is_sold_out);
  for (const Remediation& one : remediations(record.events)) {
    const Duration due = one.started + patience;
    const auto loses_it = [&](const FaultInterval& fault) { return fault.effects.has_any({Effect::power_lost, Effect::machine_gone}) && fault.is_on(one.node) && fault.injected < one.started && fault.healed.value_or(due) >= due; };
    const auto hinders = [&](const FaultInterval& fault) { return !is_sold_out(fault) && !loses_it(fault); };
    if (!overlaps(sold_out, one.started, one.started) || times_of(record, loses_it).empty() || due >= begin_of_cleanup(record)) continue;
    if (overlaps(times_of(record, hinders), one.started - patience, due)) continue;
    bool is_kept = false;
    for (const Event& event : record.events) {
      if (event.time <= due && event.kind == kind::object && event.subject == "Node/" + one.node) is_kept = text_at(event.fields, {"change"}) != "deleted" && !event.fields.contains("wish");
    }
    if (is_kept) evidence.push_back("at " + describe(due) + " " + one.node + " was still there, which only had to be deleted since " + describe(one.started));
  }
  return evidence;
}

}  // namespace

ConductResult check_healer_persistent(const history::RunRecord& record) {
  const history::Timers& timers = record.header.timers;
  const Duration patience = timers.node_monitor_grace_period + timers.leader_lease_duration + time_to_look(record);
  const std::vector<FaultInterval> faults = history::fault_intervals(record.events);
  std::map<std::string, bool> well;
  std::string worker;  ///< one is replaced at a time
  Failures failures;
  Owed owed;
  bool acts = false;
  ConductResult result;
  result.evidence = lost_workers_kept(record, patience);
  for (const Event& event : record.events) {
    if (owed.what != Owed::What::nothing && event.time > due(faults, owed.since, owed.after + patience, timers)) {
      result.evidence.push_back("at " + describe(event.time) + ", " + describe(event.time - owed.since) + " after the last event about " + worker + ": " + what_is_missing(owed.what));
      owed = {};
    }
    if (history::is_cleanup(event)) break;
    // With another worker lost or back, or another wish of its owner, it may decide otherwise.
    const bool changed = changes(well, event) && (owed.what == Owed::What::another_try || event.subject == "Node/" + worker);
    if (changed || !text_at(event.fields, {"wish"}).empty()) owed = {};
    const bool ordered = event.kind == kind::kubernetes_event && text_at(event.fields, {"reason"}) == "MachineCreated";
    if (ordered && event.subject == "Node/" + worker) {
      failures.ordered();
      owed = {Owed::What::replacement, event.time, timers.healer_never_joined_after};
    }
    if (event.kind != kind::remediation) continue;
    const std::string state = text_at(event.fields, {"state"});
    const Owed before = std::exchange(owed, {});
    if (state == "started") {
      acts = true;
      worker = event.subject;
      failures.begins(event.time);
      owed = {Owed::What::machine, event.time, Duration::zero()};
    } else if (state == "finished") {
      failures.finished(event.time);
      if (before.what == Owed::What::machine) result.evidence.push_back("at " + describe(event.time) + " " + worker + " was replaced, and " + what_is_missing(before.what));
    } else if (state == "failed") {
      failures.failed();
      if (before.what == Owed::What::replacement) owed = {Owed::What::another_try, event.time, failures.wait() + (may_wait_anew(record, before.since, event.time) ? before.after : Duration::zero())};
    }
  }
  if (!acts) return {Verdict::not_applicable, "the healer replaced nobody"};
  result.verdict = result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = result.evidence.empty() ? "it went on until each worker was replaced or given up" : result.evidence.front();
  return result;
}

const GuaranteeType guarantee::healer_persistent{
    .name = "healer_persistent",
    .claim = "The healer went on until each worker was replaced or given up, and said so",
    .judge = of_record<check_healer_persistent>};

}  // namespace skidpad::check
