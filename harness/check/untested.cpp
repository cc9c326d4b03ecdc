#include "harness/check/untested.hpp"

namespace skidpad::check {
namespace {

bool was_spared(const JudgedRun& run, const Subject& subject) {
  return subject.last().faults.empty() && subject.degraded.empty() && std::ranges::none_of(run.faults, &FaultInterval::is_step);
}

/// Judged by the names: of `db` and `db-cache`, the second owns `db-cache-0`. @param pod  "NAME" or "NAMESPACE/NAME"
std::vector<const Subject*> possible_owners(const JudgedRun& run, const std::string& pod) {
  std::map<std::size_t, std::vector<const Subject*>> by_length;
  for (const auto& [id, subject] : run.subjects) {
    const std::string name = id.substr((pod.find('/') == std::string::npos ? id.rfind('/') : id.find('/')) + 1);
    if (subject.is_workload() && (id.starts_with("Pod/") ? pod == name : pod.starts_with(name + "-"))) {
      by_length[name.size()].push_back(&subject);
    }
  }
  return by_length.empty() ? std::vector<const Subject*>() : by_length.rbegin()->second;
}

bool were_replicas_spared(const JudgedRun& run) {
  const auto* const ended = run.last<history::DataEnded>();
  if (ended == nullptr) return false;
  std::vector<const Subject*> owners;
  for (const std::string& pod : ended->replicas) std::ranges::copy(possible_owners(run, pod), std::back_inserter(owners));
  return !owners.empty() && std::ranges::all_of(owners, [&run](const Subject* owner) { return was_spared(run, *owner); });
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
