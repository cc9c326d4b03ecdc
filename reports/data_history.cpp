#include "reports/data_history.hpp"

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
  return !text->empty() && text->find_first_not_of("0123456789", text->front() == '-' ? 1 : 0) == std::string::npos ? *text : edn_text(*text);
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

}  // namespace

std::string jepsen_history(const history::RunRecord& record) {
  std::vector<std::pair<Duration, std::string>> events;
  std::map<std::string, std::size_t> processes;
  std::size_t process_count = 0;
  for (const Operation& it : record.operations) {
    if (!history::is_about_data(it)) continue;
    const auto [process, is_new] = processes.try_emplace(it.client + "\n" + it.target, process_count);
    process_count += is_new ? 1 : 0;
    const std::string who = ":process " + std::to_string(process->second) + ", :type :", node = ", :node " + edn_text(it.client);
    events.emplace_back(it.call, who + "invoke, " + jepsen_request(it, false) + node);
    const std::string error = it.error.empty() ? "" : ", :error " + edn_text(it.error);
    events.emplace_back(it.returned.value_or(it.call), who + std::string(jepsen_outcome(it)) + ", " + jepsen_request(it, true) + node + error);
    if (it.outcome == Outcome::unknown) processes.erase(process);
  }
  for (const history::FaultInterval& fault : history::fault_intervals(record.events)) {
    const std::string value = ", :value " + edn_text(fault.id + " on " + runtime::joined(fault.targets, ", "));
    events.emplace_back(fault.injected, ":process :nemesis, :type :info, :f :start" + value);
    if (fault.healed) events.emplace_back(*fault.healed, ":process :nemesis, :type :info, :f :stop" + value);
  }
  std::ranges::stable_sort(events, {}, &std::pair<Duration, std::string>::first);
  std::string text;
  for (std::size_t index = 0; const auto& [time, event] : events) {
    text += "{:index " + std::to_string(index++) + ", :time " + std::to_string(time.count()) + ", " + event + "}\n";
  }
  return text;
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
