#include "harness/gate/evidence.hpp"

#include <algorithm>
#include <filesystem>

#include "harness/check/judge.hpp"
#include "harness/gate/envelope.hpp"
#include "harness/gate/files.hpp"
#include "harness/gate/judged_before.hpp"
#include "harness/gate/template_files.hpp"
#include "harness/history/codec.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/json_text.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::gate {
namespace {

namespace fs = std::filesystem;
using history::file_name::header;
using history::file_name::metrics;
using history::file_name::trace;

constexpr const char* recorded_files[] = {header, history::file_name::history, trace, metrics};

RunVerdict verdict_of(const check::Judgement& judgement) {
  RunVerdict verdict;
  verdict.verdict = judgement.verdict;
  verdict.summary = judgement.summary;
  verdict.recovery_time = judgement.recovery.recovery_time;
  for (const check::Guarantee& guarantee : judgement.guarantees) {
    if (guarantee.verdict == check::Verdict::pass) verdict.held.insert(guarantee.name);
    if (guarantee.verdict == check::Verdict::fail || guarantee.verdict == check::Verdict::unknown) {
      verdict.broken.push_back({guarantee.name, guarantee.verdict, guarantee.reason});
    }
  }
  for (const history::FaultInterval& fault : judgement.faults) verdict.faults.insert(fault.kind);
  for (const check::SubjectResult& row : judgement.subjects) {
    if (check::is_workload_id(row.id)) {
      verdict.workloads.push_back({row.id, row.has_failed, !row.degraded.empty(), row.is_stand_in, row.wanted, check::total_of(row.down)});
    }
  }
  verdict.untested = judgement.untested;
  verdict.causes = judgement.causes;
  return verdict;
}

/// A recorded file that is a symlink could belong to any other run, or change after it was judged.
std::optional<Refusal> find_link(const std::string& directory) {
  for (const char* name : recorded_files) {
    std::error_code ignored;
    if (fs::is_symlink(fs::path(directory) / name, ignored)) {
      return Refusal{"link_outside", std::string(name) + " is a link; expected the recorded file itself"};
    }
  }
  return std::nullopt;
}

std::vector<fs::path> recorded_in(const std::string& directory) {
  std::vector<fs::path> files;
  for (const char* name : recorded_files) {
    std::error_code ignored;
    if (fs::exists(fs::path(directory) / name, ignored)) files.push_back(fs::path(directory) / name);
  }
  return files;
}

/// The file's text as history::read_file() would return it. Moves it out of `files`, so call this once per file.
std::string text_of(std::map<std::string, std::string>& files, const char* name) {
  const auto found = files.find(name);
  std::string text = found == files.end() ? "" : std::move(found->second);
  if (const auto bad = runtime::make_plain_text(text)) {
    throw UsageError(std::string(name) + ":" + std::to_string(bad->line) + ": " + bad->what);
  }
  return text;
}

/// Finds the runs in some folders. Does not search inside a run directory.
class RunSearch {
 public:
  /// @param folder  the real path, so that each folder is visited once despite symlinks, and a run's path leads to its night's log
  void look_into(const fs::path& folder, int depth = 0) {
    constexpr int depth_max = 32;
    if (!seen_.insert(folder).second) return;
    std::error_code error;
    if (fs::exists(folder / header, error)) {
      found_.insert(folder);
      return;
    }
    for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
      std::error_code gone;
      if (!at->is_directory(gone) || depth == depth_max) continue;
      const fs::path place = at->is_symlink(gone) ? fs::canonical(at->path(), gone) : at->path();
      if (!gone) look_into(place, depth + 1);
    }
  }
  std::vector<std::string> found() const { return {found_.begin(), found_.end()}; }

 private:
  std::set<fs::path> seen_;
  std::set<std::string> found_;
};

}  // namespace

RunKind kind_of(const Evidence& run) {
  const history::Header& header = run.header;
  const auto release = header.versions.find("kubernetes");
  RunKind kind{header.driver, release == header.versions.end() ? "" : release->second, {}, run.signature};
  kind.is_upgrade = header.made_for && !header.made_for->from_template_digest.empty();
  kind.lacks_services = !runtime::bool_at(header.blueprint, {"run"}) && !runtime::list_at(header.blueprint, {"untested"}).empty();
  for (const auto& [component, binary] : header.binaries) {
    if (header.driver == "process" && component.find("kube") != std::string::npos && binary.owner != "skidpad") {
      kind.binaries.push_back(component);
    }
  }
  return kind;
}

std::vector<std::string> find_runs(const std::vector<std::string>& folders) {
  RunSearch search;
  for (const std::string& folder : folders) {
    std::error_code error;
    const fs::path root = fs::canonical(folder, error);
    if (error || !fs::is_directory(root)) {
      throw UsageError("--results: " + folder + ": is not a folder; expected one with run directories below it");
    }
    search.look_into(root);
  }
  return search.found();
}

FileDigests recorded_digests(const std::string& directory) {
  FileDigests digests;
  for (const fs::path& file : recorded_in(directory)) digests[file.filename()] = digest_of_file(file);
  return digests;
}

std::string story_digest(FileDigests recorded) {
  recorded.erase(header);
  recorded.erase(metrics);  // some runs have none
  return directory_digest(recorded);
}

runtime::Result<RunHeader> read_run_header(const std::string& directory) {
  if (auto link = find_link(directory)) return refused(link->name, link->what);
  try {
    std::map<std::string, std::string> file{{header, read_bytes(directory + "/" + header)}};
    const runtime::Sha256 digest = runtime::sha256(file.at(header));
    const std::string text = text_of(file, header);
    auto json = parse_unambiguous(text);
    if (!json && json.error().reason == "repeated_key") return refused("repeated_key", std::string(header) + " " + json.error().message);
    if (!json || !json.value().is_object()) return refused("unreadable_record", std::string(header) + " is not a JSON object");
    RunHeader read{history::header_from_json(json.value(), header), digest, ""};
    for (const char* own : {"seed", "made_for", "started_at", "repeat_command"}) json.value().erase(own);
    read.kind = runtime::json_text(json.value());
    return read;
  } catch (const std::exception& error) {
    return refused("unreadable_record", error.what());
  }
}

runtime::Result<Evidence> read_evidence(const std::string& directory, RunHeader known_header, std::span<const PublicKey> keys,
                                        const JudgedBefore& before) {
  if (auto link = find_link(directory)) return refused(link->name, link->what);
  try {
    Evidence evidence;
    evidence.directory = directory;
    FileDigests digests;
    std::map<std::string, std::string> files;
    for (const fs::path& file : recorded_in(directory)) {
      // Digests are of the very bytes that are judged, whatever happens to the files meanwhile.
      const std::string name = file.filename();
      digests[name] = runtime::sha256(files[name] = read_bytes(file));
    }
    evidence.digest = directory_digest(digests);
    if (digests[header] != known_header.digest) return refused("unreadable_record", "was changed while it was read");
    auto known = before.find(evidence.digest);
    const std::string seal = directory + "/" + seal_file;
    if (fs::exists(seal)) {
      TRY(check_seal(read_bytes(seal), digests, keys));
      evidence.signature = keys.empty() ? Signature::unchecked : Signature::verified;
    } else if (!keys.empty()) {
      return refused("unsigned_run", "is not signed; expected a run with --sign-with");
    }
    if (known) {
      evidence.header = std::move(known_header.header);
      evidence.judged = std::move(*known);
      evidence.is_judged_anew = false;
    } else {
      history::RunRecord record =
          history::decode_run(std::move(known_header.header),
                              {"", text_of(files, history::file_name::history), text_of(files, trace), text_of(files, metrics)}, "");
      evidence.judged = verdict_of(check::judge(record));
      evidence.header = std::move(record.header);
    }
    evidence.story = story_digest(std::move(digests));
    return evidence;
  } catch (const std::exception& error) {
    return refused("unreadable_record", error.what());
  }
}

}  // namespace skidpad::gate
