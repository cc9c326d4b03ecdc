/// @file night.hpp
/// The reports of a night of many runs, for people and tools: one page, a text for a pull request, JUnit, and annotations for two code
/// hosts.
/// Promise: pure text from data. The page is one file that loads nothing; it is complete without its script, which only filters. All
/// recorded text is escaped for where it goes, annotations and Markdown included.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "harness/check/verdict.hpp"

namespace skidpad::reports {

/// What distinguishes runs of one scenario, apart from their seed. Texts may be empty.
struct NightSetting {
  std::string release;
  std::string topology;
  std::string driver;
  std::string profile;
  friend auto operator<=>(const NightSetting&, const NightSetting&) = default;
};

/// The attempt that decided a seed's verdict.
struct NightRun {
  std::uint64_t seed = 0;
  unsigned attempts = 1;
  bool is_flake = false;                   ///< another attempt had a different result
  check::Verdict verdict = check::Verdict::unknown;
  std::optional<double> recovery_seconds;
  std::optional<double> recovery_limit_seconds;
  std::optional<double> wall_seconds;      ///< of all attempts
  std::vector<std::string> failed;
  std::string reason;
  std::string directory;                   ///< of its page, from the night's folder; "" without one
  std::string repeat_command;
  std::string other_reason;                ///< for a flake: the reason of the previous attempt
};

/// All seeds of one scenario under one setting: a field of the matrix.
struct NightCell {
  std::string scenario;
  NightSetting setting;
  check::Verdict verdict = check::Verdict::unknown;
  std::vector<std::uint64_t> spared;       ///< seeds that were not run, since others had already decided the verdict
  std::vector<std::uint64_t> not_run;      ///< seeds that are wanted, and have no result
  std::vector<NightRun> runs;              ///< by seed
  std::string file;                        ///< to point at in annotations
  bool is_known() const { return !runs.empty(); }
};

/// A change compared with an earlier night.
struct NightChange {
  enum class Kind {
    worse,
    otherwise,
    slower,
    unseen,
    mended,
    quicker
  };  ///< most important first
  Kind kind = Kind::worse;
  std::size_t cell = 0;                    ///< index into NightPicture::cells
  std::string before;                      ///< "passed", "recovered in 113.5 s"
  std::vector<std::string> beside;         ///< what else differs for this cell: "the scenario was edited", "skidpad itself changed"
};

struct NightPicture {
  std::string name;
  std::string started_at;
  std::string skidpad_version;
  std::string shard;                       ///< "2/8"; "" for a whole night
  std::string cluster;                     ///< the cluster of all runs, if they share one: "lab, Kubernetes v1.33.12"
  std::string grade;                       ///< of that cluster: "grade B: ..."
  std::vector<NightCell> cells;            ///< by scenario and setting
  std::optional<std::string> before;       ///< when the night it is compared with began
  std::vector<NightChange> changes;        ///< by kind
  std::vector<std::string> differences;    ///< how the setup differs from that night: scenarios, releases, skidpad itself
  std::vector<std::string> gaps;           ///< "part 2/2 is missing"
  std::vector<std::string> notes;          ///< remarks that change no verdict
};

struct NightCounts {
  std::size_t runs = 0, pass = 0, fail = 0, unknown = 0, not_applicable = 0, flakes = 0, retries = 0, spared = 0, missing = 0;
};
NightCounts count(const NightPicture& picture);
/// The worst of all cells; unknown at best if a part or a run is missing.
check::Verdict verdict_of(const NightPicture& picture);
/// "v1.32.13, overlapping-planes, sim, kubernetes"
std::string title_of(const NightSetting& setting);

std::string night_html(const NightPicture& picture);
/// For the comment of a pull request: short, the long parts folded.
std::string night_markdown(const NightPicture& picture);
/// One suite per setting, one test case per scenario and seed, whether it was run or not, and one for each gap.
std::string night_junit(const NightPicture& picture);
/// "::error file=...::...", for the cells that did not pass, as GitHub Actions reads them from a step's output: at most ten errors and ten
/// warnings.
std::string night_annotations(const NightPicture& picture);
/// GitLab's code quality report: the same as JSON.
std::string night_code_quality(const NightPicture& picture);
/// For the terminal: each cell that did not pass, what is missing, what changed, and counts.
std::string night_summary(const NightPicture& picture);

}  // namespace skidpad::reports
