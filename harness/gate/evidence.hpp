/// @file evidence.hpp
/// Recorded runs as the gate sees them: found below a folder, read from their files, judged again.
/// Promise: result.json and the reports are never read. The files are read once, and the same bytes are judged and hashed.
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

/// The parts of the judge's result that a policy needs.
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
  std::multiset<std::string> faults;        ///< the kinds of the injected faults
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
  bool is_judged_anew = true;               ///< false: taken from JudgedBefore
};

RunKind kind_of(const Evidence& run);

/// The run directories below the folders, as sorted real paths; symlinks to folders are followed. Throws UsageError if a path is not a
/// folder.
std::vector<std::string> find_runs(const std::vector<std::string>& folders);

struct RunHeader {
  history::Header header;
  runtime::Sha256 digest;                   ///< of run.json
  std::string kind;                         ///< equal for runs that differ in seed, purpose and date alone
};
/// Reads only run.json. Refused as: unreadable_record, link_outside, repeated_key.
runtime::Result<RunHeader> read_run_header(const std::string& directory);

/// The digests of the recorded files that exist.
FileDigests recorded_digests(const std::string& directory);
/// The digest of history and trace. It is equal for a run and its copies, and for all simulated runs of one scenario and seed.
std::string story_digest(FileDigests recorded);

/// Reads the complete run. Refused as: unreadable_record, link_outside, unsigned_run, altered_record, and for the same reasons as
/// envelopes.
/// @param header  as read earlier; the run is refused if its header has changed since
/// @param keys    one of these must have signed the run; empty: no signature is required
/// @param before  earlier verdicts on identical files
runtime::Result<Evidence> read_evidence(const std::string& directory, RunHeader header, std::span<const PublicKey> keys,
                                        const JudgedBefore& before);

/// Does job(0) to job(count - 1), at the same time if it can. Jobs throw nothing.
using ForEach = std::function<void(std::size_t count, const std::function<void(std::size_t)>& job)>;

}  // namespace skidpad::gate
