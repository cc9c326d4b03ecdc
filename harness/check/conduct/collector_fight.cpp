#include "harness/check/conduct/collector_fight.hpp"

#include "harness/check/conduct/call_record.hpp"
#include "harness/history/object_states.hpp"

namespace skidpad::check {

std::vector<Duration> creations_for_gone_owners(const Observed& run) {
  std::vector<Duration> times;
  std::set<std::string_view> removed;
  for (const auto* const life : run.all<history::ObjectLife>()) {
    if (life->change == history::ObjectLife::removed) removed.insert(life->uid);
    if (life->change == history::ObjectLife::created && removed.contains(life->owner_uid)) times.push_back(life->time);
  }
  return times;
}

std::set<Duration> calls_against_collector(std::span<const history::ControllerCall* const> calls, std::size_t allowed,
                                           std::span<const Duration> creations) {
  constexpr std::size_t calls_per_creation = 3;  // one for each event of the object: its creation, its first status, its removal
  std::vector<Duration> excess;
  for (std::size_t first = 0, last = 0; last < calls.size(); ++last) {
    const Duration now = calls[last]->sent();
    while (now - calls[first]->sent() >= hot_loop_window) ++first;
    const std::size_t count = last - first + 1;
    if (count <= allowed) continue;
    const auto next = std::ranges::upper_bound(creations, now);
    const auto rounds = next - std::ranges::upper_bound(creations, now - hot_loop_window);
    if (count > allowed + calls_per_creation * static_cast<std::size_t>(rounds)) return {};
    excess.push_back(*std::prev(next));
  }
  return excess.empty() ? std::set<Duration>() : std::set{excess.front(), excess.back()};
}

}  // namespace skidpad::check
