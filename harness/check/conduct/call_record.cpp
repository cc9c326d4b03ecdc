#include "harness/check/conduct/call_record.hpp"

#include "harness/check/describe.hpp"

namespace skidpad::check {
namespace {

std::string gap_in_calls(const Observed& run, const CallRecord& it, const history::CallsEnded* ended) {
  if (it.calls.empty()) return "no call of " + it.name + " was recorded: it is a stand-in, never started, or bypassed the proxy";
  if (ended == nullptr || !run.has_ended) return "the record of the calls of " + it.name + " was cut short";
  if (!ended->gaps.empty()) return "calls of " + it.name + " may be missing: " + ended->gaps.front();
  if (std::ssize(it.calls) < ended->calls) {
    return "the record has " + std::to_string(it.calls.size()) + " of " + std::to_string(ended->calls) + " calls of " + it.name;
  }
  if (it.asked.subject.empty() || it.began.subject.empty()) return "the record does not describe " + it.name;
  if (std::ranges::none_of(it.calls, [](const ControllerCall* call) { return call->succeeded() && !call->resource.empty(); })) {
    return it.name + " never read or wrote an object";
  }
  return "";
}

}  // namespace

std::vector<CallRecord> call_records(const Observed& run) {
  std::map<std::string, CallRecord> by_name;
  std::map<std::string, const history::CallsEnded*> ends;
  for (const Seen& event : run.events) {
    if (const auto* const call = event.as<ControllerCall>()) by_name[call->subject].calls.push_back(call);
    else if (const auto* const asked = event.as<history::ConductAsked>()) by_name[asked->subject].asked = *asked;
    else if (const auto* const began = event.as<history::CallsBegan>()) by_name[began->subject].began = *began;
    else if (const auto* const ended = event.as<history::CallsEnded>()) ends[ended->subject] = ended, by_name[ended->subject];
  }
  std::vector<CallRecord> records;
  for (auto& [name, record] : by_name) {
    record.name = name;
    record.end = ends[name] != nullptr ? ends[name]->time : run.end;
    record.gap = gap_in_calls(run, record, ends[name]);
    std::ranges::stable_sort(record.calls, {}, &ControllerCall::sent);
    records.push_back(std::move(record));
  }
  return records;
}

bool is_exempt(const ControllerCall& call, const std::vector<std::string>& resources) {
  if (call.resource.empty()) {
    return std::ranges::any_of(resources, [&call](const std::string& path) { return (call.name + "/").starts_with(path + "/"); });
  }
  return std::ranges::any_of(
      resources, [&call](const std::string& one) { return one == call.resource || one == call.resource + "/" + call.subresource; });
}

std::vector<std::string> adjustments(const history::ConductAsked& asked) {
  std::vector<std::string> all;
  if (asked.writes_per_second) all.push_back("writes_per_second " + std::to_string(*asked.writes_per_second));
  for (const auto& [key, value] : {std::pair{"rests_within ", asked.rests_within_ms},
                                   {"rests_for ", asked.rests_for_ms},
                                   {"steps_down_within ", asked.steps_down_within_ms}}) {
    if (value) all.push_back(key + describe(history::ConductAsked::span(*value)));
  }
  for (const auto& [key, value] : {std::pair{"without_lease [", asked.without_lease},
                                   {"periodic [", asked.periodic},
                                   {"may_be_forbidden [", asked.may_be_forbidden}}) {
    if (!value.empty()) all.push_back(key + listed(value, 100) + "]");
  }
  return all;
}

Rest rest_of(const CallRecord& controller, Interval idle) {
  const Duration quiet_min = controller.asked.rests_for(), due = idle.begin + controller.asked.rests_within();
  Duration last_change = idle.begin;
  std::optional<Duration> rested_until;
  for (const ControllerCall* const call : controller.calls) {
    if (!idle.contains(call->time) || !call->is_change() || is_exempt(*call, controller.asked.periodic)) continue;
    if (call->time - last_change >= quiet_min && (last_change <= due || rested_until)) rested_until = call->time;
    last_change = std::max(last_change, call->time);
  }
  // The run may keep waiting for another controller. If this one has only just resumed work, it still counts as having come to rest.
  if (rested_until && last_change - *rested_until < quiet_min) return Rest::reached;
  if (last_change > due) return Rest::missed;
  return idle.end - last_change >= quiet_min ? Rest::reached : Rest::undecided;
}

}  // namespace skidpad::check
