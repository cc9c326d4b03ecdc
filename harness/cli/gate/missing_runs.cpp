#include "harness/cli/gate/missing_runs.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>

#include "harness/history/run_directory.hpp"
#include "harness/machines/node_command.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/child_runs.hpp"
#include "harness/runtime/real/host_room.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

/// The last line of a run's output. If the run never began, its folder is removed.
std::string last_words(const MissingRun& run) {
  const std::string said = history::read_file(run.directory + "/output.log");
  const std::size_t end = said.find_last_not_of('\n') + 1, begin = said.rfind('\n', end - 1) + 1;
  std::error_code ignored;
  if (!fs::exists(fs::path(run.directory) / history::file_name::header, ignored)) fs::remove_all(run.directory, ignored);
  return end == 0 ? "it said nothing" : said.substr(begin, end - begin);
}

/// Below the results, so that the gate finds the run next time.
std::string new_directory(const std::string& results, const gate::Cell& cell, std::set<std::string>& taken) {
  std::string from = cell.from.empty() ? "" : "-from-" + cell.from.substr(0, 63);
  std::ranges::replace_if(from, [](unsigned char letter) { return std::isalnum(letter) == 0 && letter != '.'; }, '-');
  const std::string base = results + "/" + cell.scenario + "-" + cell.driver + (cell.release.empty() ? "" : "-" + cell.release) + from +
                           (cell.answers.empty() ? "" : "-" + cell.answers) + "-" + std::to_string(cell.seed);
  std::string chosen = base;
  for (int number = 2; fs::exists(chosen) || taken.contains(chosen); ++number) chosen = base + "-" + std::to_string(number);
  taken.insert(chosen);
  return chosen;
}

enum class Company : std::uint8_t {
  simulated,
  shared,
  alone
};

Company company_of(const MissingRun& run) {
  if (run.cell.driver == "sim") return Company::simulated;
  return run.shares_host ? Company::shared : Company::alone;
}

bool run_while_there_is_room(const std::vector<runtime::ChildRun>& children, const runtime::ChildEnded& ended) {
  runtime::HostRoom room;
  std::size_t begun = 0, over = 0;
  const auto next = [&] {
    return begun < children.size() && room.takes_another(begun - over) ? std::optional(children[begun++]) : std::nullopt;
  };
  const auto count = [&](std::size_t index, int code) {
    ++over;
    ended(index, code);
  };
  return runtime::run_paced_children(next, runtime::HostRoom::runs_max, count, [] { return runtime::ChildrenGoOn::ask_again; });
}

std::string_view verdict_of(int code) {
  constexpr std::string_view words[] = {"pass", "fail", "unknown", "not applicable"};
  return code >= 0 && code < 4 ? words[code] : "could not be made";
}

}  // namespace

std::vector<MissingRun> missing_runs(const Installation& installation, const GateCommand& command, const Gated& gated,
                                     const gate::ExpectedRuns& expected, const std::vector<gate::Cell>& cells) {
  const gate::Policy& policy = expected.scope().policy();
  std::vector<MissingRun> runs;
  std::set<std::string> taken;
  for (const gate::Cell& cell : cells) {
    MissingRun run{cell,
                   new_directory(command.results.front(), cell, taken),
                   {installation.command, "run", expected.argument_of(cell.scenario), "--driver=" + cell.driver,
                    "--seed=" + std::to_string(cell.seed)}};
    if (!cell.release.empty() && cell.driver != "remote") run.arguments.push_back("--release=" + cell.release);
    if (!policy.profile.empty() && (cell.driver == "sim" || cell.driver == "process")) {
      run.arguments.push_back("--profile=" + policy.profile);
    }
    if (cell.driver == "process" && !command.assets.empty()) run.arguments.push_back("--assets=" + command.assets);
    else if (cell.driver == "process" && !policy.binaries.empty()) run.arguments.emplace_back("--assets=DIR");
    if (cell.driver == "remote") run.arguments.insert(run.arguments.end(), {"--inventory=FILE", "--allow-cluster=NAME"});
    std::ranges::move(gated.run_arguments(cell), std::back_inserter(run.arguments));
    if (!command.run_key.empty()) run.arguments.push_back("--sign-with=" + command.run_key);
    else if (!policy.run_keys.empty()) run.arguments.emplace_back("--sign-with=KEY");
    run.arguments.push_back("--out=" + run.directory);
    run.shares_host = gated.shares_host(cell);
    runs.push_back(std::move(run));
  }
  return runs;
}

std::string to_command(const MissingRun& run) { return machines::shell_line(run.arguments); }

bool make_runs(const Installation& installation, const std::vector<MissingRun>& runs, std::size_t jobs, bool ends_at_bad_input) {
  const bool is_paced = jobs == 0;
  if (jobs == 0) jobs = runtime::processor_count();
  std::size_t ended_count = 0;
  std::string refusal;
  for (const Company company : {Company::simulated, Company::shared, Company::alone}) {
    std::vector<const MissingRun*> chosen;
    std::vector<runtime::ChildRun> children;
    for (const MissingRun& run : runs) {
      if (company_of(run) != company) continue;
      if (run.cell.driver == "remote") {
        std::cerr << runtime::printable(gate::to_text(run.cell)) << ": needs your inventory, so it is made by hand" << std::endl;
        continue;
      }
      std::error_code error;
      fs::create_directories(run.directory, error);
      if (error) throw UsageError("--results: " + run.directory + ": " + error.message());
      chosen.push_back(&run);
      children.push_back({.arguments = run.arguments, .output = run.directory + "/output.log"});
      if (company == Company::simulated) children.back().arguments.emplace_back("--quiet");
      children.back().arguments.front() = installation.executable;
    }
    if (company == Company::simulated && !children.empty()) {
      std::cerr << "simulated runs to make: " << children.size() << ", " << std::min(jobs, children.size()) << " at a time" << std::endl;
    } else if (!children.empty()) {
      const std::string logs =
          children.size() == 1 ? children.front().output : fs::path(chosen.front()->directory).parent_path().string() + "/*/output.log";
      runtime::print_line(std::cerr, "real runs to make: " + std::to_string(children.size()) + "; to see what they wait for, read " + logs);
    }
    const auto ended = [&](std::size_t index, int code) {
      if (code == 64 && ends_at_bad_input) {
        refusal = last_words(*chosen[index]);
        return;
      }
      std::cerr << "made " << ++ended_count << " of " << runs.size() << "  " << runtime::printable(gate::to_text(chosen[index]->cell))
                << ": " << verdict_of(code) << std::endl;
      if (code >= 0 && code < 4) return;
      std::cerr << "  " << runtime::printable(last_words(*chosen[index])) << std::endl;
    };
    const bool is_whole = company == Company::shared && is_paced
                              ? run_while_there_is_room(children, ended)
                              : runtime::run_children(children, company == Company::alone ? 1 : jobs, ended);
    if (!is_whole) return false;
    if (!refusal.empty()) throw UsageError(refusal.substr(refusal.starts_with("error: ") ? 7 : 0));
  }
  return true;
}

}  // namespace skidpad::cli
