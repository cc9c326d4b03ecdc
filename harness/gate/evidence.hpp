/// @file evidence.hpp
/// Recorded runs as the gate sees them: found below a folder, read from their files, judged again.
/// Promise: result.json and the reports are never looked at. What is read once is what is judged and what the digest stands for.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "harness/check/verdict.hpp"
#include "harness/gate/basis.hpp"
#include "harness/gate/refusal.hpp"
#include "harness/gate/run_seal.hpp"
#include "harness/history/record.hpp"

namespace skidpad::gate {

class JudgedBefore;

/// What the judge said, as far as a policy asks.
struct RunVerdict {
  struct Broken {
    std::string guarantee;
    check::Verdict verdict = check::Verdict::fail;  ///< fail or unknown
    std::string reason;
  };
  struct Workload {
    std::string id;
    bool has_failed = false, was_disturbed = false, is_stand_in = false;
    std::int64_t replicas = 0;
    runtime::Duration down{};
  };
  check::Verdict verdict = check::Verdict::unknown;
  std::string summary;
  std::vector<Broken> broken;
  std::set<std::string> held;
  std::optional<runtime::Duration> recovery_time;
  std::multiset<std::string> faults;        ///< kinds of those that were made
  std::vector<Workload> workloads;
  std::vector<std::string> untested;
  std::vector<std::string> causes;
};

struct Evidence {
  std::string directory;
  history::Header header;
  std::string digest;                       ///< of all recorded files, as directory_digest() gives it
  std::string story;                        ///< see story_digest()
  RunVerdict judged;
  Signature signature = Signature::none;
  bool is_judged_anew = true;               ///< and not known from before
};

RunKind kind_of(const Evidence& run);

/// The run directories below the folders, by their real place, sorted; links to folders are followed. Throws UsageError for a folder that
/// is none.
std::vector<std::string> find_runs(const std::vector<std::string>& folders);

struct RunHeader {
  history::Header header;
  runtime::Sha256 digest;                   ///< of run.json
  std::string kind;                         ///< equal for runs that differ in seed, purpose and date alone
};
/// run.json alone. Refused as: unreadable_record, link_outside, repeated_key.
runtime::Result<RunHeader> read_run_header(const std::string& directory);

/// Of the recorded files that there are.
FileDigests recorded_digests(const std::string& directory);
/// Of history and trace: equal for a run and its copies, and for all simulated runs of one scenario and seed.
std::string story_digest(FileDigests recorded);

/// All of a run. Refused as: unreadable_record, link_outside, unsigned_run, altered_record, and as envelopes are.
/// @param header  as read before; a run that has another one by now is refused
/// @param keys    of which one must have signed it; none: nobody need have
/// @param before  what the judge said of equal files
runtime::Result<Evidence> read_evidence(const std::string& directory, RunHeader header, std::span<const PublicKey> keys,
                                        const JudgedBefore& before);

/// Does job(0) to job(count - 1), at the same time if it can. Jobs throw nothing.
using ForEach = std::function<void(std::size_t count, const std::function<void(std::size_t)>& job)>;

}  // namespace skidpad::gate
