/// @file upgrade_steps.hpp
/// A picture of upgrades that were interrupted at each of their steps: for each pair of releases, what became of every interruption, as a
/// page, a Markdown text and a summary for the terminal. Promise: pure text from recorded runs; what was not tried is an empty cell. The
/// page is one file that loads nothing; all recorded text is escaped.
#pragma once

#include <string>
#include <vector>

#include "harness/check/interrupted_upgrade.hpp"
#include "harness/check/verdict.hpp"

namespace skidpad::reports {

/// One run.
struct InterruptedRun {
  check::InterruptedUpgrade upgrade;
  check::Verdict verdict = check::Verdict::unknown;
  std::vector<std::string> broken;  ///< guarantees that failed
  std::string folder;               ///< the run's folder, relative to the page: "v1.32.13-to-v1.33.12/api-server-replaced-power-cut"
  std::string driver;
};

/// How an interruption or a step is shown.
struct Caption {
  std::string word;   ///< as it appears in records
  std::string title;
  std::string about;
};

struct UpgradePicture {
  std::vector<Caption> interruptions;  ///< the columns, in this order
  std::vector<Caption> steps;          ///< in any order: rows follow the upgrade
  std::vector<InterruptedRun> runs;
  std::string repeat_command;
};

/// "resumed", "rolled back", "restored", "no way back", "stuck".
std::string_view title(check::Aftermath aftermath);

std::string upgrade_steps_html(const UpgradePicture& picture);
std::string upgrade_steps_markdown(const UpgradePicture& picture);
/// How often each outcome occurred, and each run after which somebody has to act.
std::string upgrade_steps_summary(const UpgradePicture& picture);

}  // namespace skidpad::reports
