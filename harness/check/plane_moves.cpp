#include "harness/check/plane_moves.hpp"

namespace skidpad::check {

bool was_step_of_move(const Observed& run, std::string_view step, const std::string& machine, Interval time) {
  Periods open;
  for (const auto* const wish : run.all<history::TopologyWish>()) {
    open.set(wish->time, wish->step == step && (machine == wish->seat || machine.starts_with(wish->seat + "-r")));
  }
  return touches_any(open.until(run.end), {time.begin, time.end + heard_late_max});
}

std::vector<Duration> ends_of_moves(const Observed& run) {
  std::vector<Duration> ends;
  bool has_moved = false;
  for (const auto* const wish : run.all<history::TopologyWish>()) {
    has_moved = has_moved || !wish->step.empty();
    const bool is_at_rest = wish->step.empty() && (wish->phase == "Settled" || wish->phase == "Paused" || wish->phase == "Refused");
    if (is_at_rest && std::exchange(has_moved, false)) ends.push_back(wish->time);
  }
  return ends;
}

std::map<std::string, Duration> marked_machines(const Observed& run, bool history::PlanesLook::Machine::* mark) {
  std::map<std::string, Duration> marked;
  for (const auto* const look : run.all<history::PlanesLook>()) {
    for (const auto& [name, machine] : look->machines) {
      if (machine.*mark) marked.try_emplace(name, look->time);
    }
  }
  return marked;
}

bool may_share_planes(const Observed& run, const std::vector<std::string>& planes, Duration time) {
  const auto first = run.header.topology.find("type");
  if (first == run.header.topology.end() || planes.size() <= 1) return true;
  bool has_workers = run.topology("workers") != 0;
  const auto allows = [&](const std::string& type) {
    return type != "separated-planes" && (type != "overlapping-planes" || !has_workers || std::ranges::count(planes, "worker") == 0);
  };
  bool is_allowed = allows(first->second);
  for (const Seen& event : run.events) {
    if (event.time > time) break;
    const auto* const wish = event.as<history::TopologyWish>();
    if (wish == nullptr) continue;
    if (wish->workers) has_workers = *wish->workers > 0;
    is_allowed = allows(wish->type) || (is_allowed && wish->phase != "Settled");
  }
  return is_allowed;
}

}  // namespace skidpad::check
