#include "harness/cli/gate_command.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>

#include "harness/cli/gate_inputs.hpp"
#include "harness/cli/gate_report.hpp"
#include "harness/cli/missing_runs.hpp"
#include "harness/cli/signing.hpp"
#include "harness/gate/envelope.hpp"
#include "harness/gate/files.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using runtime::WallTime;

int gate_exit_code(gate::Answer answer) { return answer == gate::Answer::pass ? 0 : answer == gate::Answer::fail ? 1
                                                                                                                 : 2; }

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

/// Hours of runs that then do not count would help nobody.
void check_runs_would_count(const GateCommand& command, const gate::Policy& policy) {
  if (!policy.binaries.empty() && command.assets.empty()) throw UsageError("--assets: is missing; " + policy.file + " takes runs of real binaries alone, so --run needs the folder that holds them");
  if (policy.run_keys.empty()) return;
  if (command.run_key.empty()) throw UsageError("--sign-with: is missing; " + policy.file + " takes signed runs alone, so --run needs the private key for them");
  const std::string id = signing_key(command.run_key, "--sign-with").public_half().id();
  const bool is_known = std::any_of(policy.run_keys.begin(), policy.run_keys.end(), [&id](const std::string& pem) { return gate::read_public_key(pem).value().id() == id; });
  if (!is_known) throw UsageError("--sign-with: " + command.run_key + " is none of the keys that " + policy.file + " takes runs from; expected one of its runs_signed_by");
}

/// Those of the folders that are there.
std::vector<std::string> existing_results(std::vector<std::string> results) {
  std::erase_if(results, [](const std::string& folder) {
    std::error_code error;
    const bool is_there = fs::exists(folder, error) || error;
    if (!is_there) runtime::print_line(std::cerr, "note: --results: " + folder + " does not exist: no run is there yet");
    return !is_there;
  });
  return results;
}

void print_gate_json(const Json& answer) { std::cout << answer.dump(2, ' ', true, Json::error_handler_t::replace) << std::endl; }

int stop_without_runs(const GateCommand& command, const gate::Template& subject, const std::vector<gate::Finding>& mistakes) {
  if (command.json) print_gate_json(answer_as_json(subject, {.answer = gate::Answer::fail, .findings = mistakes}, {.not_run = "the template was refused without a run"}));
  else print_mistakes(subject, mistakes, std::cout);
  return gate_exit_code(gate::Answer::fail);
}

void tell_decision(const Installation& installation, const GateCommand& command, const gate::Template& subject, const gate::ExpectedRuns& expected, const gate::Decision& decision, const gate::Coverage& coverage) {
  if (command.json) {
    Json answer = answer_as_json(subject, decision, coverage);
    for (const gate::LeftOut& one : expected.scope().left_out()) answer["leftOut"].push_back(one.name);
    return print_gate_json(answer);
  }
  print_decision(decision, subject, expected.scope(), std::cout);
  if (!decision.passed.empty()) print_coverage(coverage, std::cout);
  std::vector<std::string> commands;
  for (const MissingRun& run : missing_runs(installation, command, expected.scope().policy(), expected, decision.missing)) commands.push_back(to_command(run));
  print_commands(commands, std::cout);
}

void check_verdict_keeps_digest(const GateCommand& command) {
  std::error_code ignored;
  const fs::path verdict = fs::weakly_canonical(fs::absolute(command.statement, ignored), ignored);
  const fs::path folder = fs::canonical(command.subject);
  if (command.key.empty() || !gate::is_below(verdict, folder) || verdict == folder / gate::statement_file) return;
  throw UsageError("--out: " + runtime::printable(command.statement) + " would change the template that it signs; expected " + gate::statement_file + ", or a file outside " + runtime::printable(command.subject));
}

}  // namespace

int gate(const Installation& installation, const GateCommand& command) {
  const Candidate candidate = read_candidate(command.subject);
  const gate::Template& subject = candidate.files;
  check_verdict_keeps_digest(command);
  const gate::Policy policy = gate::read_policy(command.policy);
  std::vector<gate::Finding> mistakes;
  for (const std::string& mistake : candidate.mistakes) mistakes.push_back({gate::Finding::Kind::refused, "template_mistake", mistake, ""});
  if (!mistakes.empty()) return stop_without_runs(command, subject, mistakes);
  std::vector<std::string> earlier_results = command.results;
  std::erase_if(earlier_results, [](const std::string& folder) {
    std::error_code ignored;
    return !fs::is_directory(folder, ignored);
  });
  const gate::PolicyScope scope = scope_of(installation, policy, candidate, read_trials(policy, candidate, command.catalog), earlier_results);
  if (candidate.is_plain_folder()) runtime::print_line(std::cerr, "note: " + subject.directory + " has no rancher-compose.yml, so it is a plain folder: the verdict names its files, and no cluster is made from them");
  if (!scope.note_on_profile().empty()) runtime::print_line(std::cerr, "note: " + policy.file + ": " + scope.note_on_profile());
  mistakes = findings_without_runs(*scope.trials(), scope.wanted_survivals());
  if (!mistakes.empty()) return stop_without_runs(command, subject, mistakes);
  if (!scope.idle_keys().empty()) throw UsageError(scope.idle_keys().front());
  gate::ExpectedRuns expected(scope);
  std::optional<gate::PrivateKey> key;  // a wrong password is known before hours of runs
  if (!command.key.empty()) key = signing_key(command.key, "--key");
  if (command.make_missing) {
    check_runs_would_count(command, policy);
    make_folder(command.results.front());
  }
  const std::vector<std::string> results = existing_results(command.results);
  const auto decide = [&] {
    const WallTime now = wall_now();
    gate::JudgedBefore before = judged_before(installation);
    return std::pair(gate::decide({subject, expected, results, now, now, for_each_at_once, before}), now);
  };
  auto [decision, judged_at] = decide();
  if (command.make_missing && !decision.missing.empty()) {
    if (!make_runs(installation, missing_runs(installation, command, policy, expected, decision.missing), command.jobs)) return 130;
    std::tie(decision, judged_at) = decide();
  }
  if (const std::string note = expected.note_on_absent_files(); !note.empty()) runtime::print_line(std::cerr, "note: " + note);
  gate::Decision& answer = decision;
  const gate::Coverage coverage = gate::coverage_of(expected, answer.passed);
  tell_decision(installation, command, subject, expected, answer, coverage);
  std::ostream& notes = command.json ? std::cerr : std::cout;
  const int code = gate_exit_code(answer.answer);
  if (code != 0 && key) notes << "\nnothing is signed: only a pass is" << std::endl;
  if (code == 0 && !key) notes << "\nthis answer is not signed: --key signs it" << std::endl;
  if (code != 0 || !key) return code;
  gate::Statement statement = statement_of(subject, scope, std::move(answer), judged_at);
  statement.coverage = coverage;
  history::write_whole_file(command.statement, gate::sign_statement(gate::to_json(statement), *key));
  notes << "\nsigned   " << runtime::printable(command.statement) << ", which holds until " << runtime::format_rfc3339(statement.expires) << std::endl;
  return 0;
}

}  // namespace skidpad::cli
