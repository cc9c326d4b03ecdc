#include "harness/check/worker_absences.hpp"

#include <algorithm>

namespace skidpad::check {

using runtime::bool_at;
using runtime::Duration;
using runtime::text_at;

void WorkerAbsences::follow(const history::Event& event) {
  const std::string node = event.subject.substr(std::string_view("Node/").size());
  const bool is_deleted = text_at(event.fields, {"change"}) == "deleted";
  const std::string wish = text_at(event.fields, {"wish"});
  const bool is_retired = is_deleted && wish == "leave_alone";
  const bool is_away = !is_retired && (is_deleted || !bool_at(event.fields, {"healthy"}));
  const bool changes = is_away ? since.try_emplace(node, event.time).second : since.erase(node) > 0;
  const bool was_to_replace = to_replace.erase(node) > 0;
  if (!is_deleted && wish == "replace") to_replace.insert(node);
  if (changes || was_to_replace || !wish.empty()) changed = event.time;
  const std::string zone = text_at(event.fields, {"zone"});
  if (is_deleted) zones[zone].erase(node);
  else if (!zone.empty()) zones[zone].insert(node);
}

std::size_t WorkerAbsences::unhealthy_count() const {
  return since.size() + static_cast<std::size_t>(std::ranges::count_if(to_replace, [this](const std::string& node) { return !since.contains(node); }));
}

std::set<std::string> WorkerAbsences::in_dark_zones(Duration at_once) const {
  std::set<std::string> dark;
  for (const auto& [zone, workers] : zones) {
    std::multiset<Duration> times;
    for (const std::string& worker : workers) {
      if (since.contains(worker)) times.insert(since.at(worker));
    }
    if (workers.size() > 1 && times.size() == workers.size() && *times.rbegin() - *times.begin() <= at_once) dark.insert(workers.begin(), workers.end());
  }
  return dark;
}

}  // namespace skidpad::check
