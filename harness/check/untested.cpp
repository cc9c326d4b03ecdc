#include "harness/check/untested.hpp"

namespace skidpad::check {
namespace {

bool was_spared(const JudgedRun& run, const Subject& subject) {
  return subject.last().faults.empty() && subject.degraded.empty() && std::ranges::none_of(run.faults, &FaultInterval::is_step);
}

/// Judged by the names. @param pod  "NAME" or "NAMESPACE/NAME"
bool may_own(const Subject& workload, const std::string& pod) {
  const std::string name = workload.id.substr((pod.find('/') == std::string::npos ? workload.id.rfind('/') : workload.id.find('/')) + 1);
  return workload.is_workload() && (workload.id.starts_with("Pod/") ? pod == name : pod.starts_with(name + "-"));
}

bool were_replicas_spared(const JudgedRun& run) {
  const auto* const ended = run.last<history::DataEnded>();
  if (ended == nullptr) return false;
  bool has_owner = false;
  for (const auto& entry : run.subjects) {
    if (std::ranges::none_of(ended->replicas, [&entry](const std::string& pod) { return may_own(entry.second, pod); })) continue;
    if (!was_spared(run, entry.second)) return false;
    has_owner = true;
  }
  return has_owner;
}

}  // namespace

std::vector<std::string> untested_in(const JudgedRun& run) {
  std::vector<std::string> lines;
  for (const auto* const untested : run.all<history::Untested>()) lines.push_back(untested->subject + ": " + untested->why);
  for (const auto& [id, subject] : run.subjects) {
    if (!was_spared(run, subject) || !subject.last().required || !subject.is_workload() || !subject.has_limit(run.expected)) continue;
    lines.push_back(subject_title(id) + ": it has a limit, but no fault hit its pods or their nodes");
  }
  if (were_replicas_spared(run)) {
    lines.push_back(std::string(history::data_subject) + ": no fault hit the pods that it was read from, or their nodes");
  }
  return lines;
}

}  // namespace skidpad::check
