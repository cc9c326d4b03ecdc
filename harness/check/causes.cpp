#include "harness/check/causes.hpp"

#include "harness/check/describe.hpp"
#include "harness/history/object_events.hpp"

namespace skidpad::check {
namespace {

using Lines = std::vector<std::string>;

/// Members of a layer that are unhealthy for the same reason share a line.
void add_unhealthy_members(const Observed& run, std::string_view layer, const std::string& what, Lines& lines) {
  const Level* last = nullptr;
  for (const Seen& event : run.events) last = event.level(layer) != nullptr ? event.level(layer) : last;
  if (last == nullptr) return;
  std::map<std::string, Lines> by_reason;
  for (const auto& [node, why] : last->unhealthy) by_reason[why].push_back(node);
  for (const auto& [why, nodes] : by_reason) {
    lines.push_back(what + " on " + listed(nodes, 3) + ", since " + describe(last->time) + ": " + why);
  }
}

void add_unready_objects(const Observed& run, const std::set<std::string>& diagnosed, Lines& lines) {
  std::map<std::string, const ObjectSeen*> unready;  ///< as first seen not Ready
  std::map<std::string, const KubernetesEvent*> warnings;
  for (const Seen& event : run.events) {
    if (const auto* const told = event.as<KubernetesEvent>(); told != nullptr && told->warning) warnings[told->subject] = told;
    const ObjectSeen* const object = event.node() != nullptr ? event.node() : event.pod();
    if (object == nullptr) continue;
    if (object->is_deleted() || object->is_healthy() || object->has_finished()) unready.erase(object->subject);
    else unready.try_emplace(object->subject, object);
  }
  for (const auto& [subject, object] : unready) {
    // The pods of a node that is not Ready say nothing new.
    if (diagnosed.contains(subject) || unready.contains("Node/" + object->node)) continue;
    std::string line = subject + " is not Ready since " + describe(object->time);
    const auto warning = warnings.find(subject.substr(0, subject.find('/') + 1) + object->name());
    if (warning != warnings.end()) line += ": " + warning->second->reason + ": " + warning->second->message;
    lines.push_back(std::move(line));
  }
}

/// Adds the controllers' latest warnings, such as about a webhook that refuses. Only those of the last ten minutes, and only if the cluster
/// has not recovered.
void add_other_warnings(const JudgedRun& run, const std::set<std::string>& diagnosed, Lines& lines) {
  constexpr std::size_t warnings_max = 2;
  std::set<std::string> subjects;
  for (auto event = run.events.rbegin();
       event != run.events.rend() && subjects.size() < warnings_max && run.end - event->time < std::chrono::minutes(10); ++event) {
    const auto* const told = event->as<KubernetesEvent>();
    if (told == nullptr || !told->warning || told->subject.starts_with("Pod/") || told->subject.starts_with("Node/") ||
        run.recovery.steady_again) {
      continue;
    }
    const auto is_it = [told](const std::string& other) { return other.ends_with(told->subject.substr(told->subject.find('/'))); };
    if (std::ranges::none_of(diagnosed, is_it) && subjects.insert(told->subject).second) {
      lines.push_back(told->subject + ", at " + describe(told->time) + ": " + told->reason + ": " + told->message);
    }
  }
}

/// The reason why a subject has not recovered is shown anyway.
bool is_said_by_subject(const JudgedRun& run, const history::StuckObject& stuck) {
  const auto subject = run.subjects.find(stuck.subject);
  if (subject == run.subjects.end() || !subject->second.last().required || !subject->second.last().is_degraded()) return false;
  const auto is_said = [&why = subject->second.last().why](const std::string& line) {
    const std::size_t colon = line.find(": ");
    return colon != std::string::npos && why.find(line.substr(colon + 2)) != std::string::npos;
  };
  return std::ranges::all_of(stuck.pods, is_said) && std::ranges::all_of(stuck.warnings, is_said);
}

}  // namespace

std::vector<std::string> causes_of(const JudgedRun& run) {
  constexpr std::size_t lines_max = 8;
  Lines lines;
  add_unhealthy_members(run, "etcd", "etcd", lines);
  add_unhealthy_members(run, "api", "the API server", lines);
  std::set<std::string> diagnosed;
  Lines stuck_pods;
  for (const auto* const stuck : run.all<history::StuckObject>()) {
    if (diagnosed.insert(stuck->subject).second && !is_said_by_subject(run, *stuck)) lines.push_back(stuck->text());
    stuck_pods.insert(stuck_pods.end(), stuck->pods.begin(), stuck->pods.end());
  }
  for (const auto* const diagnosis : run.all<history::Diagnosis>()) {
    const auto names_pod = [&](const std::string& line) {
      return diagnosis->subject.starts_with("Pod/") && line.find("pod " + diagnosis->subject.substr(4) + " (") != std::string::npos;
    };
    if (std::ranges::none_of(stuck_pods, names_pod)) lines.push_back(diagnosis->subject + ": " + diagnosis->why);
    diagnosed.insert(diagnosis->subject);
  }
  add_unready_objects(run, diagnosed, lines);
  add_other_warnings(run, diagnosed, lines);
  if (lines.size() <= lines_max) return lines;
  const std::size_t more = lines.size() - lines_max + 1;
  lines.resize(lines_max);
  lines.back() = "and " + std::to_string(more) + " more";
  return lines;
}

}  // namespace skidpad::check
