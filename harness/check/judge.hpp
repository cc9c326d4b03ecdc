/// @file judge.hpp
/// The one path from a recorded run to its verdict: the runner uses it, and `skidpad check DIR` uses it again on the files.
/// Promise: pure. Equal records give equal judgements, without the cluster, the clock or the network.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/check/remediations.hpp"
#include "harness/check/restore_audit.hpp"
#include "harness/check/subject_results.hpp"
#include "harness/check/waiver.hpp"
#include "harness/history/run_directory.hpp"

namespace skidpad::check {

struct Judgement {
  Verdict verdict = Verdict::unknown;
  std::string summary;                        ///< one sentence for a busy reader
  std::vector<std::string> causes;            ///< what was stuck and why; empty for a pass
  std::vector<Guarantee> guarantees;          ///< in the order of the run's story
  std::vector<SubjectResult> subjects;
  std::optional<DataAccount> data;
  std::vector<std::string> untested;          ///< objects that had less effect than on a real cluster, and why
  Recovery recovery;
  std::optional<Floor> floor;
  std::optional<Duration> recovery_limit;
  std::vector<ProbeSummary> probes;
  std::vector<Remediation> remediations;
  std::vector<RestoreAudit> restores;
  std::vector<history::FaultInterval> faults;
  Duration run_duration{};                    ///< run time; simulated time on the simulated driver
};

/// Fail if a violation is left after the waivers; unknown if there was too little evidence, or if a judge threw; otherwise pass.
Judgement judge(const history::RunRecord& record, std::span<const Waiver> table = waivers());

/// From the texts of the recorded files. Throws UsageError when they are not such files.
Judgement judge(const history::RunTexts& texts, const std::string& directory);

/// One guarantee, whether the scenario asks for it or not. A reason of "" means that reports leave it out.
Guarantee judge(const GuaranteeType& type, const JudgedRun& run, std::span<const Waiver> table = waivers());

}  // namespace skidpad::check
