#include "harness/cli/check_command.hpp"

#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <iostream>

#include "harness/check/judge.hpp"
#include "harness/cli/run/controller_log_files.hpp"
#include "harness/cli/run/own_program.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/operators/findings/bug_report.hpp"
#include "harness/runtime/printable.hpp"
#include "reports/reports.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

/// NO_COLOR: see no-color.org.
reports::Colour colour_of_output() {
  const char* unwanted = std::getenv("NO_COLOR");
  const char* terminal = std::getenv("TERM");
  const bool plain = (unwanted != nullptr && *unwanted != '\0') || (terminal != nullptr && std::string_view(terminal) == "dumb");
  return ::isatty(STDOUT_FILENO) && !plain ? reports::Colour::ansi : reports::Colour::none;
}

int check_history_file(const std::string& path, check::FailedCas failed_cas) {
  const check::HistoryFile history = check::read_history_file(history::read_file(path), path);
  const check::LinearizabilityResult result = check::check_history(history, failed_cas);
  std::cout << runtime::printable(path) << ": "
            << (result.verdict == check::Verdict::pass   ? "linearizable"
                : result.verdict == check::Verdict::fail ? "not linearizable"
                                                         : "unknown")
            << " (" << history.operations.size() << " operations)" << runtime::printable(result.reason.empty() ? "" : ": " + result.reason)
            << "\n";
  for (const std::string& line : result.evidence) std::cout << "    " << runtime::printable(line) << "\n";
  return check::exit_code(result.verdict);
}

}  // namespace

int worse_exit_code(int a, int b) {
  const auto rank = [](int code) { return code == 1 ? 3 : code == 2 ? 2 : code == 0 ? 1 : 0; };
  return rank(a) >= rank(b) ? a : b;
}

int judge_and_report(const std::string& directory, std::optional<runtime::Duration> wall_time, bool verbose, VerdictFormat format) {
  const history::RunRecord record = history::read_run_directory(directory);
  const check::Judgement judgement = check::judge(record);
  reports::Presentation presentation;
  presentation.wall_time = wall_time;
  presentation.verbose = verbose;
  presentation.directory = directory;
  presentation.own_logs = own_controller_logs(directory);
  presentation.controller_logs = read_controller_logs(directory);
  if (const auto bug = judgement.verdict == check::Verdict::fail ? operators::bug_report_of(directory, record) : std::nullopt) {
    presentation.bug_title = bug->title + ". " + bug->facts.front();
    for (const reports::Excerpt& section : bug->sections) presentation.bug_report.push_back({section.title, section.lines});
  }
  try {
    reports::write_reports(directory, record, judgement, presentation);
  } catch (const std::exception& error) {
    std::cerr << "warning: no reports: " << runtime::printable(error.what()) << std::endl;
    presentation.directory.clear();
  }
  const bool is_one_terminal = ::isatty(STDOUT_FILENO) && ::isatty(STDERR_FILENO);
  if (judgement.verdict != check::Verdict::pass && !is_one_terminal) {
    std::cerr << "repeat: " << runtime::printable(record.header.repeat_command) << std::endl;
  }
  if (format == VerdictFormat::json) {
    std::cout << nlohmann::ordered_json::parse(reports::result_json(record, judgement, presentation)).dump() << std::endl;
  } else {
    std::cout << reports::terminal_table(record, judgement, presentation, colour_of_output()) << std::flush;
  }
  return check::exit_code(judgement.verdict);
}

int check_recorded(const CheckCommand& command) {
  int worst = 3;
  for (const std::string& directory : command.paths) {
    if (fs::is_regular_file(directory)) {
      worst = worse_exit_code(worst, check_history_file(directory, command.failed_cas));
      continue;
    }
    std::optional<runtime::Duration> wall_time;
    const std::string result = directory + "/" + history::file_name::result;
    if (fs::exists(result)) wall_time = reports::wall_time_of(history::read_file(result));
    worst = worse_exit_code(worst, judge_and_report(directory, wall_time, command.verbose));
  }
  return worst;
}

}  // namespace skidpad::cli
