#include "harness/cli/gate/gate_command.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>

#include "harness/cli/doctor.hpp"
#include "harness/cli/gate/gate_report.hpp"
#include "harness/cli/gate/gated.hpp"
#include "harness/cli/gate/missing_runs.hpp"
#include "harness/cli/gate/signing.hpp"
#include "harness/gate/envelope.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using runtime::WallTime;

int gate_exit_code(gate::Answer answer) { return answer == gate::Answer::pass ? 0 : answer == gate::Answer::fail ? 1 : 2; }

gate::Statement statement_of(const gate::Template& subject, const gate::PolicyScope& scope, gate::Decision decision, WallTime judged_at) {
  const gate::Policy& policy = scope.policy();
  gate::Statement statement;
  statement.template_name = subject.name;
  statement.template_digest = subject.digest;
  statement.policy_name = fs::path(policy.file).filename();
  statement.policy_sha256 = policy.sha256;
  statement.skidpad_version = version;
  statement.judged_at = judged_at;
  statement.expires = gate::expiry_of(policy, decision, judged_at);
  statement.runs = std::move(decision.shown);
  statement.template_release = scope.template_release();
  statement.basis = std::move(decision.basis);
  for (const gate::LeftOut& one : scope.left_out()) statement.left_out.push_back(one.name);
  return statement;
}

void make_folder(const std::string& folder) {
  std::error_code error;
  fs::create_directories(folder, error);
  if (error) throw UsageError("--results: " + folder + ": " + error.message());
}

/// Fails early if the policy would not accept the runs, which can take hours.
void check_runs_would_count(const GateCommand& command, const gate::Policy& policy) {
  if (!policy.binaries.empty() && command.assets.empty()) {
    throw UsageError("--assets: is missing; " + policy.file +
                     " takes runs of real binaries alone, so --run needs the folder that holds them");
  }
  if (policy.run_keys.empty()) return;
  if (command.run_key.empty()) {
    throw UsageError("--sign-with: is missing; " + policy.file + " takes signed runs alone, so --run needs the private key for them");
  }
  const std::string id = signing_key(command.run_key, "--sign-with").public_half().id();
  const bool is_known = std::any_of(policy.run_keys.begin(), policy.run_keys.end(),
                                    [&id](const std::string& pem) { return gate::read_public_key(pem).value().id() == id; });
  if (!is_known) {
    throw UsageError("--sign-with: " + command.run_key + " is none of the keys that " + policy.file +
                     " takes runs from; expected one of its runs_signed_by");
  }
}

/// Keeps the folders that exist.
std::vector<std::string> existing_results(std::vector<std::string> results) {
  std::erase_if(results, [](const std::string& folder) {
    std::error_code error;
    const bool is_there = fs::exists(folder, error) || error;
    if (!is_there) runtime::print_line(std::cerr, "note: --results: " + folder + " does not exist: no run is there yet");
    return !is_there;
  });
  return results;
}

void tell_decision(const GateCommand& command, const Gated& gated, const gate::Decision& decision, const std::vector<MissingRun>& missing) {
  if (command.json) {
    Json answer = answer_as_json(gated.files(), decision);
    answer.update(gated.account_as_json());
    for (const gate::LeftOut& one : gated.mistakes().empty() ? gated.scope().left_out() : std::vector<gate::LeftOut>()) {
      answer["leftOut"].push_back(one.name);
    }
    std::cout << answer.dump(2, ' ', true, Json::error_handler_t::replace) << std::endl;
    return;
  }
  if (!gated.mistakes().empty()) return print_mistakes(gated.files(), decision.findings, std::cout);
  print_decision(decision, gated.files(), gated.scope(), std::cout);
  gated.print_account(std::cout);
  std::vector<std::string> commands;
  for (const MissingRun& run : missing) commands.push_back(to_command(run));
  if (!command.make_missing || decision.answer != gate::Answer::fail) print_commands(commands, std::cout);
}

}  // namespace

int gate(const Installation& installation, GateCommand command) {
  const std::unique_ptr<Gated> gated = command.chart.empty() ? gated_template(installation, command) : gated_chart(installation, command);
  if (!gated->mistakes().empty()) {
    tell_decision(command, *gated, {.answer = gate::Answer::fail, .findings = gated->mistakes()}, {});
    return gate_exit_code(gate::Answer::fail);
  }
  const gate::PolicyScope& scope = gated->scope();
  if (!scope.note_on_profile().empty()) runtime::print_line(std::cerr, "note: " + scope.policy().file + ": " + scope.note_on_profile());
  if (!scope.idle_keys().empty()) throw UsageError(scope.idle_keys().front());
  gate::ExpectedRuns expected(scope);
  std::optional<gate::PrivateKey> key;  // a wrong password is noticed before hours of runs
  if (!command.key.empty()) key = signing_key(command.key, command.key == command.run_key ? "--sign-with" : "--key");
  const bool uses_real_time = command.make_missing && std::ranges::count(scope.policy().drivers, "process") > 0;
  const std::string busy = uses_real_time ? busy_host() : "";
  if (command.make_missing) {
    check_runs_would_count(command, scope.policy());
    make_folder(command.results.front());
    if (!busy.empty()) runtime::print_line(std::cerr, "limit: " + busy);
  }
  const std::vector<std::string> results = existing_results(command.results);
  WallTime judged_at;
  const auto decide = [&] {
    judged_at = wall_now();
    gate::JudgedBefore before = judged_before(installation);
    return gate::decide({gated->files(), expected, results, judged_at, judged_at, for_each_at_once, before});
  };
  gate::Decision decision = decide();
  const auto comes_first = [&gated](const gate::Cell& cell) { return gated->comes_first(cell); };
  bool has_stopped_early = false;
  for (const bool is_first_round : {true, false}) {
    std::vector<gate::Cell> cells = decision.missing;
    if (is_first_round) std::erase_if(cells, std::not_fn(comes_first));
    if (!command.make_missing || cells.empty()) continue;
    if (!make_runs(installation, missing_runs(installation, command, *gated, expected, cells), command.jobs, is_first_round)) {
      std::cerr << "interrupted: the same command goes on with the runs that are missing" << std::endl;
      return 130;
    }
    decision = decide();
    has_stopped_early = is_first_round && (decision.answer == gate::Answer::fail || std::ranges::any_of(decision.missing, comes_first));
    if (has_stopped_early) break;
  }
  if (const std::string note = expected.note_on_absent_files(); !note.empty()) runtime::print_line(std::cerr, "note: " + note);
  gated->conclude(expected, decision);
  const std::vector<gate::Cell> worth_making = has_stopped_early ? std::vector<gate::Cell>() : decision.missing;
  tell_decision(command, *gated, decision, missing_runs(installation, command, *gated, expected, worth_making));
  std::ostream& notes = command.json ? std::cerr : std::cout;
  const int code = gate_exit_code(decision.answer);
  if (has_stopped_early) notes << "\nthe other runs were not made, because these come first: fix what they show, and repeat" << std::endl;
  if (code != 0 && !busy.empty()) {
    notes << "\nthis host was busy: if pods of kube-system failed in a run, delete that run's folder and repeat with --jobs 1" << std::endl;
  }
  if (code != 0 && key) notes << "\nnothing is signed: only a pass is" << std::endl;
  if (code == 0 && !key) notes << "\nthis answer is not signed: --key signs it" << std::endl;
  if (code != 0 || !key) return code;
  gate::Statement statement = statement_of(gated->files(), scope, std::move(decision), judged_at);
  gated->complete(statement);
  history::write_whole_file(command.statement, gate::sign_statement(gate::to_json(statement), *key));
  notes << "\nsigned   " << runtime::printable(command.statement) << ", which holds until " << runtime::format_rfc3339(statement.expires)
        << std::endl;
  return 0;
}

}  // namespace skidpad::cli
