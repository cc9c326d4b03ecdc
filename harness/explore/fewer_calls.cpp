#include "harness/explore/fewer_calls.hpp"

#include <algorithm>
#include <bit>
#include <span>

#include "harness/fault/chosen_calls.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::explore {

using scenario::Scenario;

namespace {

std::size_t sum_of(const fault::CallCounts& counts) {
  std::size_t sum = 0;
  for (const auto& [call, count] : counts) sum += count;
  return sum;
}

/// Keyed by fault index. Includes only faults that select calls and are injected after an experiment begins.
std::map<std::size_t, fault::CallCounts> by_place(const Scenario& scenario, const CallsHit& hit) {
  std::map<std::size_t, fault::CallCounts> places;
  for (std::size_t index = 0; index < scenario.faults.size(); ++index) {
    if (scenario.faults[index].during) continue;
    if (const auto found = hit.find(scenario.faults[index].id(index)); found != hit.end()) places[index] = found->second;
  }
  return places;
}

/// Restricts each fault to the kinds of calls that it has hit, minus `kinds`. A fault with `skip` is left unchanged, because it would then
/// skip different calls.
Narrowed without_kinds(const Scenario& scenario, const CallsHit& hit, std::span<const std::string> kinds) {
  Narrowed narrowed{scenario, {}, "without " + runtime::joined(kinds, ", ")};
  for (auto [index, counts] : by_place(scenario, hit)) {
    language::Settings& settings = narrowed.scenario.faults[index].settings;
    if (counts.empty() || settings.has(fault::skip_key)) continue;
    for (const std::string& kind : kinds) counts.erase(kind);
    std::vector<std::string> left;
    for (const auto& [call, count] : counts) left.push_back(call);
    if (left.empty()) narrowed.idle.insert(index);
    else settings.set(fault::calls_key, runtime::joined(left, ", "));
  }
  return narrowed;
}

void add_fewer_kinds(const Scenario& scenario, const CallsHit& hit, std::vector<Narrowed>& all) {
  std::set<std::string> sorted;
  for (const auto& [index, counts] : by_place(scenario, hit)) {
    for (const auto& [call, count] : counts) sorted.insert(call);
  }
  const std::vector<std::string> kinds(sorted.begin(), sorted.end());
  for (std::size_t length = kinds.size() > 1 ? std::bit_floor(kinds.size() - 1) : 0; length > 0; length /= 2) {
    for (std::size_t begin = 0; begin < kinds.size(); begin += length) {
      all.push_back(without_kinds(scenario, hit, std::span(kinds).subspan(begin, std::min(length, kinds.size() - begin))));
    }
  }
  all.push_back(without_kinds(scenario, hit, {}));  // removes no kind, but makes the scenario file list them
}

/// Shortens from the end first, which leaves the run unchanged up to that point.
void add_shorter_stretches(const Scenario& scenario, const CallsHit& hit, std::vector<Narrowed>& all) {
  for (const auto& [index, counts] : by_place(scenario, hit)) {
    const language::Settings& now = scenario.faults[index].settings;
    const std::size_t sum = sum_of(counts);  // above `times` where several servers hit at once
    const std::size_t skip = now.count(fault::skip_key).value_or(0),
                      end = skip + std::min<std::size_t>(sum, now.count(fault::times_key).value_or(sum));
    const auto add = [&, place = index](std::size_t from, std::size_t to, const std::string& step) {
      Narrowed narrowed{scenario, {}, scenario.faults[place].id(place) + step};
      language::Settings& settings = narrowed.scenario.faults[place].settings;
      if (from > 0) settings.set(fault::skip_key, static_cast<std::uint32_t>(from));
      settings.set(fault::times_key, static_cast<std::uint32_t>(to - from));
      all.push_back(std::move(narrowed));
    };
    for (std::size_t cut = (end - skip) / 2; cut > 0; cut /= 2) {
      add(skip, end - cut, " up to " + std::to_string(end - cut));
      add(skip + cut, end, " from " + std::to_string(skip + cut));
    }
  }
}

}  // namespace

CallsHit calls_hit_in(const history::RunRecord& record) {
  CallsHit hit;
  for (const history::Event& event : record.events) {
    if (event.kind == history::event_kind::calls_hit) hit[event.subject] = event.fields.at("calls").get<fault::CallCounts>();
    if (event.kind == history::event_kind::fault_not_made) hit[event.subject].clear();
  }
  return hit;
}

std::size_t count_of(const CallsHit& hit) {
  std::size_t count = 0;
  for (const auto& [id, counts] : hit) count += sum_of(counts);
  return count;
}

std::set<std::size_t> idle_faults(const Scenario& scenario, const CallsHit& hit) {
  std::set<std::size_t> idle;
  for (const auto& [index, counts] : by_place(scenario, hit)) {
    if (counts.empty()) idle.insert(index);
  }
  return idle;
}

std::vector<Narrowed> with_fewer_calls(const Scenario& scenario, const CallsHit& hit) {
  std::vector<Narrowed> all;
  add_fewer_kinds(scenario, hit, all);
  add_shorter_stretches(scenario, hit, all);
  return all;
}

}  // namespace skidpad::explore
