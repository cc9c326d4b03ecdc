#include "reports/data_history.hpp"

#include <ostream>

#include "harness/history/value_ranges.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::reports {
namespace {

using history::Operation;
using history::Outcome;
using runtime::Duration;

std::string edn_text(const std::string& text) { return Json(text).dump(-1, ' ', false, Json::error_handler_t::replace); }

/// A record may hold any text where a number should be.
std::string edn_number(const std::optional<std::string>& text) {
  if (!text) return "nil";
  return !text->empty() && text->find_first_not_of("0123456789", text->front() == '-' ? 1 : 0) == std::string::npos ? *text
                                                                                                                    : edn_text(*text);
}

std::string edn_values(const std::optional<std::string>& ranges) {
  const auto values = ranges ? history::parse_ranges(*ranges) : std::nullopt;
  if (!values) return "nil";
  std::string text;
  for (const std::int64_t value : *values) text += (text.empty() ? "" : " ") + std::to_string(value);
  return "[" + text + "]";
}

std::string jepsen_request(const Operation& it, bool is_answer) {
  namespace operation = history::data_operation;
  const std::optional<std::string> observed = is_answer ? it.observed : std::nullopt;
  if (it.operation == operation::add) return ":f :add, :value " + edn_number(it.value);
  if (it.operation == operation::read_all) return ":f :read, :value " + edn_values(observed) + ", :replica " + edn_text(it.target);
  const std::string of_key = ", :value [" + edn_text(it.key) + " ";
  if (it.operation == operation::get) return ":f :read" + of_key + edn_number(observed) + "]";
  if (it.operation == operation::put) return ":f :write" + of_key + edn_number(it.value) + "]";
  return ":f :cas" + of_key + "[" + edn_number(it.compare) + " " + edn_number(it.value) + "]]";
}

std::string_view jepsen_outcome(const Operation& it) {
  if (it.outcome == Outcome::unknown) return "info";
  return it.outcome == Outcome::ok && it.applied ? "ok" : "fail";
}

/// The beginning or the end of an operation or a fault. Its text is made last, because there can be millions.
struct JepsenEvent {
  Duration time;
  const Operation* operation;  ///< null for a fault
  std::uint32_t number;        ///< of the process, or of the fault
  bool is_end;
};

std::string jepsen_words(const JepsenEvent& event, const std::vector<history::FaultInterval>& faults) {
  if (event.operation == nullptr) {
    const history::FaultInterval& fault = faults[event.number];
    const std::string value = edn_text(fault.id + " on " + runtime::joined(fault.targets, ", "));
    return std::string(":process :nemesis, :type :info, :f ") + (event.is_end ? ":stop" : ":start") + ", :value " + value;
  }
  const Operation& it = *event.operation;
  std::string text = ":process " + std::to_string(event.number) + ", :type :" + std::string(event.is_end ? jepsen_outcome(it) : "invoke");
  text += ", " + jepsen_request(it, event.is_end) + ", :node " + edn_text(it.client);
  if (event.is_end && !it.error.empty()) text += ", :error " + edn_text(it.error);
  return text;
}

}  // namespace

void write_jepsen_history(std::ostream& out, const history::RunRecord& record) {
  const std::vector<history::FaultInterval> faults = history::fault_intervals(record.events);
  std::vector<JepsenEvent> events;
  events.reserve(2 * (record.operations.size() + faults.size()));
  std::map<std::pair<std::string_view, std::string_view>, std::uint32_t> processes;
  std::uint32_t process_count = 0;
  for (const Operation& it : record.operations) {
    if (!history::is_about_data(it)) continue;
    const auto [process, is_new] = processes.try_emplace({it.client, it.target}, process_count);
    process_count += is_new ? 1 : 0;
    events.push_back({it.call, &it, process->second, false});
    events.push_back({it.returned.value_or(it.call), &it, process->second, true});
    if (it.outcome == Outcome::unknown) processes.erase(process);
  }
  for (std::uint32_t number = 0; number < faults.size(); ++number) {
    events.push_back({faults[number].injected, nullptr, number, false});
    if (const auto healed = faults[number].healed) events.push_back({*healed, nullptr, number, true});
  }
  std::ranges::stable_sort(events, {}, &JepsenEvent::time);
  for (std::size_t index = 0; const JepsenEvent& event : events) {
    out << "{:index " << index++ << ", :time " << event.time.count() << ", " << jepsen_words(event, faults) << "}\n";
  }
}

std::map<std::string, std::map<int, WriteSlice>> write_slices(const history::RunRecord& record, const check::DataAccount& data,
                                                              const std::function<int(Duration)>& slice_of) {
  std::set<std::string> lost;
  for (const check::LostWrite& write : data.lost) lost.insert(std::to_string(write.value));
  std::map<std::string, std::map<int, WriteSlice>> slices;
  for (const Operation& write : record.operations) {
    const int index = check::is_data_write(write) ? slice_of(write.call) : -1;
    if (index < 0) continue;
    WriteSlice& slice = slices[write.client][index];
    if (write.outcome != Outcome::ok) ++slice.unacknowledged;
    else ++(lost.contains(write.value.value_or("")) ? slice.lost : slice.kept);
  }
  return slices;
}

}  // namespace skidpad::reports
