#include "reports/own_controllers.hpp"

#include "harness/check/conduct/election.hpp"
#include "harness/check/conduct/own_healing.hpp"
#include "harness/history/object_events.hpp"

namespace skidpad::reports {
namespace {

using check::CallRecord;
using history::ControllerCall;

void with_call_records(const history::RunRecord& record,
                       const std::function<void(const check::Observed&, const std::vector<CallRecord>&)>& use) {
  if (std::ranges::count(record.events, history::ConductAsked::kind, &history::Event::kind) == 0) return;
  try {
    const check::Observed run(record, history::fault_intervals(record.events));
    use(run, check::call_records(run));
  } catch (const history::BadEvent&) {  // the verdict already reports the bad event
  }
}

std::string call_and_answer(const ControllerCall& call) {
  return call.in_words() + ": " + (call.status == 0 ? "no answer" : std::to_string(call.status)) +
         (call.changed == false ? ", no change" : "") + (call.injected.empty() ? "" : ", injected: " + call.injected);
}

std::vector<std::string> last_writes(std::span<const CallRecord> controllers, const std::function<bool(const ControllerCall&)>& matters) {
  constexpr std::size_t writes_max = 5;
  std::vector<const ControllerCall*> writes;
  for (const CallRecord& controller : controllers) {
    std::ranges::copy_if(controller.calls, std::back_inserter(writes),
                         [&](const ControllerCall* call) { return call->is_work() && matters(*call); });
  }
  std::ranges::stable_sort(writes, {}, &ControllerCall::sent);
  std::vector<std::string> lines;
  for (const ControllerCall* const call : std::span(writes).last(std::min(writes.size(), writes_max))) {
    lines.push_back(check::describe(call->sent()) + "  " + call->pod + "  " + call_and_answer(*call));
  }
  return lines;
}

void add_writes_to_stuck(const check::Observed& run, const std::vector<CallRecord>& controllers, std::vector<Excerpt>& excerpts) {
  constexpr std::size_t objects_max = 3;
  std::set<std::string> shown;
  for (const auto* const stuck : run.all<history::StuckObject>()) {
    if (shown.size() == objects_max || !shown.insert(stuck->subject).second) continue;
    auto lines = last_writes(controllers, [stuck](const ControllerCall& call) {
      return call.group == stuck->group && call.resource == stuck->resource && call.namespace_name == stuck->namespace_name &&
             call.name == stuck->name;
    });
    if (lines.empty()) lines.emplace_back("none by your controllers");
    excerpts.push_back({"last writes to " + stuck->subject, std::move(lines)});
  }
}

/// The pod that broke a guarantee, or else the last one to write; "" if there is neither.
std::string pod_that_matters(const CallRecord& controller, const check::Judgement& judgement) {
  std::set<std::string> accused;
  for (const check::Guarantee& guarantee : judgement.guarantees) {
    for (const check::Violation& violation : guarantee.violations) accused.insert(violation.charge.subject);
  }
  std::string pod;
  for (const ControllerCall* const call : controller.calls) {
    if (accused.contains(call->pod)) return call->pod;
    if (call->is_write()) pod = call->pod;
  }
  return pod;
}

void add_log_ends(const std::string& controller, const std::string& pod, std::vector<ProgramLog> logs, std::vector<Excerpt>& excerpts) {
  constexpr std::size_t logs_max = 3, lines_max = 10;
  const auto is_of_another_pod = [&pod](const ProgramLog& log) { return log.file.find("/" + pod + "_") == std::string::npos; };
  std::erase_if(logs, [&controller](const ProgramLog& log) {
    return log.lines.empty() || log.file.find("/" + controller + "/") == std::string::npos;
  });
  if (!std::ranges::all_of(logs, is_of_another_pod)) std::erase_if(logs, is_of_another_pod);
  for (const ProgramLog& log : std::span(logs).first(std::min(logs.size(), logs_max))) {
    const auto end = std::span(log.lines).last(std::min(log.lines.size(), lines_max));
    excerpts.push_back({"end of " + log.file, {end.begin(), end.end()}});
  }
}

void add_to_slice(const ControllerCall& call, CallSlice& slice) {
  const bool is_error = !call.succeeded() && (call.status != 404 || call.is_write());
  const auto rank = [&slice] {
    return std::tuple(slice.injected, slice.injected > 0 ? 0 : slice.errors, slice.injected + slice.errors > 0 ? 0 : slice.writes);
  };
  const auto before = rank();
  slice.time = {slice.calls == 0 ? call.sent() : slice.time.begin, call.sent()};
  slice.writes += call.is_work(), slice.errors += is_error, slice.injected += !call.injected.empty();
  if (++slice.calls == 1 || rank() != before) slice.example = call_and_answer(call).substr(0, 200);
}

std::vector<CallLane> lanes_of(const CallRecord& controller, const std::function<int(runtime::Duration)>& slice_of) {
  constexpr std::size_t lanes_max = 8;
  std::vector<CallLane> lanes;
  std::map<std::string, std::size_t> lane_of;
  for (const ControllerCall* const call : controller.calls) {
    if (lane_of.try_emplace(call->pod, std::min(lanes.size(), lanes_max - 1)).second) {
      if (lanes.size() < lanes_max) lanes.push_back({controller.name, call->pod});
      else lanes.back().pod = "other pods";
    }
    if (const int slice = slice_of(call->sent()); slice >= 0) add_to_slice(*call, lanes[lane_of[call->pod]].slices[slice]);
  }
  for (const check::LeaseTerm& term : check::election_of(controller).terms) {
    const check::Interval time{term.time.begin, std::min(term.time.end, controller.end)};
    std::vector<check::Interval>& leading = lanes[lane_of[term.pod]].leading;
    if (!leading.empty() && slice_of(leading.back().end) >= slice_of(time.begin)) {
      leading.back().end = std::max(leading.back().end, time.end);
    } else if (slice_of(time.end) >= 0) {
      leading.push_back(time);
    }
  }
  if (lanes.empty()) lanes.push_back({controller.name, "no call recorded"});
  return lanes;
}

}  // namespace

std::vector<std::string> conduct_notes(const history::RunRecord& record) {
  std::vector<std::string> notes;
  with_call_records(record, [&notes](const check::Observed& run, const std::vector<CallRecord>& controllers) {
    notes = check::own_healing(run).notes;
    for (const CallRecord& controller : controllers) {
      if (const auto adjusted = check::adjustments(controller.asked); !adjusted.empty()) {
        notes.push_back(controller.name + " is judged by adjusted limits: " + check::listed(adjusted, 10));
      }
    }
  });
  return notes;
}

std::vector<Excerpt> failure_excerpts(const history::RunRecord& record, const check::Judgement& judgement,
                                      const Presentation& presentation) {
  std::vector<Excerpt> excerpts;
  // Skip the first part (the symptoms) and the last (the scenario).
  for (std::size_t i = 1; i + 1 < presentation.bug_report.size(); ++i) {
    excerpts.push_back({presentation.bug_report[i].file, presentation.bug_report[i].lines});
  }
  if (judgement.verdict == check::Verdict::pass || !excerpts.empty()) return excerpts;
  with_call_records(record, [&](const check::Observed& run, const std::vector<CallRecord>& controllers) {
    add_writes_to_stuck(run, controllers, excerpts);
    for (const CallRecord& controller : controllers) {
      if (auto lines = last_writes({&controller, 1}, [](const ControllerCall&) { return true; }); !lines.empty()) {
        excerpts.push_back({"last writes by " + controller.name, std::move(lines)});
      }
      add_log_ends(controller.name, pod_that_matters(controller, judgement), presentation.controller_logs, excerpts);
    }
  });
  return excerpts;
}

std::vector<CallLane> call_lanes(const history::RunRecord& record, const std::function<int(runtime::Duration)>& slice_of) {
  std::vector<CallLane> lanes;
  with_call_records(record, [&](const check::Observed&, const std::vector<CallRecord>& controllers) {
    for (const CallRecord& controller : controllers) std::ranges::move(lanes_of(controller, slice_of), std::back_inserter(lanes));
  });
  return lanes;
}

}  // namespace skidpad::reports
