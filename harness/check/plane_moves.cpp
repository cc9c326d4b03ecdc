#include "harness/check/plane_moves.hpp"

namespace skidpad::check {

bool was_step_of_move(const Observed& run, std::string_view step, const std::string& machine, Interval time) {
  Periods open;
  for (const auto* const desired : run.all<history::DesiredTopology>()) {
    open.set(desired->time, desired->step == step && (machine == desired->slot || machine.starts_with(desired->slot + "-r")));
  }
  return touches_any(open.until(run.end), {time.begin, time.end + heard_late_max});
}

std::vector<Duration> ends_of_moves(const Observed& run) {
  std::vector<Duration> ends;
  bool has_moved = false;
  for (const auto* const desired : run.all<history::DesiredTopology>()) {
    has_moved = has_moved || !desired->step.empty();
    const bool is_at_rest =
        desired->step.empty() && (desired->phase == "Settled" || desired->phase == "Paused" || desired->phase == "Refused");
    if (is_at_rest && std::exchange(has_moved, false)) ends.push_back(desired->time);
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
    const auto* const desired = event.as<history::DesiredTopology>();
    if (desired == nullptr) continue;
    if (desired->workers) has_workers = *desired->workers > 0;
    is_allowed = allows(desired->type) || (is_allowed && desired->phase != "Settled");
  }
  return is_allowed;
}

}  // namespace skidpad::check
