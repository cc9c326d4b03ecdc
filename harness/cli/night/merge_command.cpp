#include <filesystem>
#include <iostream>

#include "harness/check/describe.hpp"
#include "harness/cli/explore/exploration_shards.hpp"
#include "harness/cli/night/matrix_command.hpp"
#include "harness/cli/night/night_lock.hpp"
#include "harness/cli/night/night_report.hpp"
#include "harness/cli/night/night_store.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/night/merge.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

/// Makes a hard link if the file system allows it, and otherwise a copy. Readers see no difference, because reports are replaced, never
/// modified in place.
void bring_file(const fs::path& from, const fs::path& to) {
  std::error_code error;
  fs::create_hard_link(from, to, error);
  if (error) fs::copy_file(from, to, fs::copy_options::overwrite_existing);
}

/// Fetches nights from an object store. The local copies are deleted with this object.
class Fetched {
 public:
  Fetched() = default;
  Fetched(const Fetched&) = delete;
  Fetched& operator=(const Fetched&) = delete;
  ~Fetched() {
    std::error_code ignored;
    if (!folder_.empty()) fs::remove_all(folder_, ignored);
  }
  /// @param beside  on the same file system, so that runs need not be copied
  std::vector<std::string> fetch(const std::string& address, const std::string& beside) {
    if (folder_.empty()) folder_ = fs::path(beside + ".parts").lexically_normal().string();
    return fetch_nights(address, folder_ + "/" + std::to_string(count_++));
  }

 private:
  std::string folder_;
  int count_ = 0;
};

}  // namespace

void bring_run(const fs::path& from, const fs::path& to) {
  const fs::path half = to.string() + ".part";
  fs::remove_all(half);
  fs::create_directories(half);
  for (auto at = fs::recursive_directory_iterator(from); at != fs::recursive_directory_iterator(); ++at) {
    const fs::path target = half / fs::relative(at->path(), from);
    if (at->is_symlink()) continue;
    if (at->is_directory()) fs::create_directories(target);
    else if (at->is_regular_file()) bring_file(at->path(), target);
  }
  fs::rename(half, to);
}

int merge_shards(const Installation& installation, const MergeCommand& asked) {
  MergeCommand command = asked;
  while (command.out.size() > 1 && command.out.ends_with('/')) command.out.pop_back();
  command.parts.clear();
  Fetched fetched;
  for (const std::string& part : asked.parts) {
    const std::vector<std::string> found = is_in_store(part) ? fetched.fetch(part, command.out) : std::vector<std::string>{part};
    command.parts.insert(command.parts.end(), found.begin(), found.end());
  }
  if (std::ranges::any_of(command.parts, [](const std::string& part) { return !explorations_in(part).empty(); })) {
    return merge_explorations(installation, command);
  }
  if (!command.known.empty()) {
    throw UsageError("--known: " + command.parts.front() + " holds no exploration; expected the folders of `skidpad explore --shard`");
  }
  std::vector<night::Night> parts;
  for (const std::string& part : command.parts) parts.push_back(night::read_night(part));
  if (!command.before.empty()) (void)night::read_night(command.before);
  std::error_code error;
  for (const std::string& part : command.parts) {
    if (fs::equivalent(part, command.out, error)) {
      throw UsageError("--out: " + command.out + " is one of the parts; expected another directory");
    }
  }
  if (night::holds_night(command.out)) {
    parts.push_back(night::read_night(command.out));  // what was merged before stays
  } else if (fs::exists(command.out, error) && !fs::is_empty(command.out, error)) {
    throw UsageError("--out: " + command.out + " holds something else; expected an empty directory, or a merged night");
  }
  night::MergedNight merged = night::merge(parts);
  for (std::size_t i = 0; i < merged.runs.size(); ++i) {
    const bool is_own = merged.runs[i].part == command.out && merged.sources[i] != merged.runs[i].result.directory;
    if (is_own) throw UsageError("--out: " + command.out + " holds runs of its own; expected an empty directory, or a merged night");
  }
  {
    const NightLock lock(command.out);
    std::string results;
    std::size_t missing = 0;
    for (std::size_t i = 0; i < merged.runs.size(); ++i) {
      night::MergedRun& run = merged.runs[i];
      if (merged.sources[i].empty()) continue;
      const fs::path from = fs::path(run.part) / merged.sources[i], to = fs::path(command.out) / run.result.directory;
      if (fs::is_directory(to, error)) continue;  // copied by an earlier merge
      if (fs::is_directory(from, error)) {
        fs::create_directories(to.parent_path());
        bring_run(from, to);
      } else {
        run.result.directory.clear();
        ++missing;
      }
    }
    for (const night::MergedRun& run : merged.runs) results += night::to_line(run.result);
    history::write_whole_file(command.out + "/" + history::night_file::results, results);
    night::write_header(command.out, merged.header);
    if (missing > 0) {
      std::cerr << "note: " << check::counted(missing, "run") << " had no directory any more; the report has no page of them" << std::endl;
    }
  }
  return tell_night(command.out, command.before);
}

}  // namespace skidpad::cli
