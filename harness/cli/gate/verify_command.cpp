#include "harness/cli/gate/verify_command.hpp"

#include <algorithm>
#include <iostream>

#include "harness/check/describe.hpp"
#include "harness/cli/gate/chart_inputs.hpp"
#include "harness/cli/gate/gate_report.hpp"
#include "harness/cli/gate/repeated_runs.hpp"
#include "harness/cli/gate/signing.hpp"
#include "harness/gate/chart_account.hpp"
#include "harness/gate/envelope.hpp"
#include "harness/gate/files.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/charts/chart_drafts.hpp"

namespace skidpad::cli {
namespace {

using runtime::format_rfc3339;

void tell_holds(const std::string& what, const std::string& how) { runtime::print_line(std::cout, "ok       " + what + ": " + how); }

std::nullopt_t tell_refused(const std::string& name, const std::string& why) {
  runtime::print_line(std::cout, "refused  " + name + ": " + why);
  return std::nullopt;
}

std::string in_brackets(const std::string& digest) { return " (" + digest.substr(0, 12) + ")"; }

/// Returns the statement if the key signed it, it covers these files and this policy, and it is valid now.
/// @param policy  null accepts any policy
std::optional<gate::Statement> statement_in_force(const GateCommand& command, const gate::Template& subject, const gate::Policy* policy,
                                                  runtime::WallTime now) {
  const gate::PublicKey key = verifying_key(command.key, "--key");
  const auto opened = gate::open_statement(gate::read_bytes(command.statement), {&key, 1});
  if (!opened) return tell_refused(opened.error().reason, command.statement + " " + opened.error().message);
  const auto read = gate::statement_from_json(opened.value().statement);
  if (!read) return tell_refused(read.error().reason, command.statement + " " + read.error().message);
  const gate::Statement& statement = read.value();
  tell_holds("signature", "by " + command.key + " (" + key.id() + "), on " + format_rfc3339(statement.judged_at));
  if (statement.template_digest != subject.digest) {
    return tell_refused("other_template", "it is about " + statement.template_name + in_brackets(statement.template_digest) + "; " +
                                              subject.directory + " has other files" + in_brackets(subject.digest));
  }
  tell_holds(command.chart.empty() ? "template" : "chart",
             subject.name + ", " + std::to_string(subject.files.size()) + " files as they were tested" + in_brackets(subject.digest));
  if (statement.chart.is_null() != command.chart.empty()) {
    return tell_refused("statement_kind", command.chart.empty() ? "it is about a chart; expected --chart"
                                                                : "it is about a folder, and no run had to install it as a chart");
  }
  if (policy != nullptr && statement.policy_sha256 != policy->sha256) {
    return tell_refused("other_policy", "it was given under " + statement.policy_name + in_brackets(statement.policy_sha256) + "; " +
                                            policy->file + " is another one" + in_brackets(policy->sha256));
  }
  if (policy != nullptr) tell_holds("policy", policy->file + in_brackets(policy->sha256));
  if (statement.judged_at > now + std::chrono::minutes(5)) {
    return tell_refused("future_date", "it is dated " + format_rfc3339(statement.judged_at) + ", which is in the future");
  }
  if (statement.expires <= now) return tell_refused("expired", "it held until " + format_rfc3339(statement.expires));
  return statement;
}

/// The basis formed by the runs that the statement names. None unless each of them is in the results, is unchanged, and still counts. The
/// results may also contain later runs.
std::optional<gate::Basis> basis_of_its_runs(const gate::Statement& statement, const gate::Decision& decision) {
  std::set<std::pair<std::string, std::string>> shown;
  for (const gate::ShownRun& run : decision.shown) shown.emplace(run.name, run.digest);
  std::set<std::string> digests;
  std::vector<std::string> lacking;
  for (const gate::ShownRun& run : statement.runs) {
    digests.insert(run.digest);
    if (!shown.contains({run.name, run.digest})) lacking.push_back(run.name + in_brackets(run.digest));
  }
  if (!lacking.empty()) {
    return tell_refused("missing_result",
                        std::to_string(lacking.size()) + " of " + std::to_string(statement.runs.size()) +
                            " runs that it rests on are not in the results, are other ones there, or do not pass, such as " +
                            lacking.front());
  }
  gate::Basis basis;
  for (const gate::Evidence& run : decision.passed) {
    if (digests.contains(run.digest)) ++basis[gate::kind_of(run)];
  }
  return basis;
}

/// Returns the basis if judging the results again gives the same verdict.
std::optional<gate::Basis> derive_again(const gate::Statement& statement, const gate::Decision& decision) {
  const std::optional<gate::Basis> basis = basis_of_its_runs(statement, decision);
  if (!basis) return std::nullopt;
  tell_holds("results", check::counted(statement.runs.size(), "run") + ", whose recorded files are those that it rests on");
  if (decision.answer != gate::Answer::pass) {
    return tell_refused("verdict_differs", std::string("judged again, the results say ") +
                                               (decision.answer == gate::Answer::fail ? "fail" : "that there is not enough evidence"));
  }
  tell_holds("verdict", "judged again from the recorded files, the policy is met");
  return basis;
}

/// Limits `trials` to the upgrades that the statement names. None if the catalog lacks one of their versions.
/// @param untested  receives the other versions to upgrade from, which the statement does not name
std::optional<gate::TemplateVariants> signed_trials(gate::TemplateVariants trials, const gate::Coverage& claimed,
                                                    std::vector<std::string>& untested) {
  for (const auto& [from, digest] : claimed.upgrades_from) {
    if (std::ranges::count(trials.origins, digest, &catalog::TemplateVersion::digest) == 0) {
      return tell_refused("missing_version", "it rests on the upgrade from " + from + in_brackets(digest) +
                                                 ", and the catalog has no version with those files");
    }
  }
  for (const catalog::TemplateVersion& origin : trials.origins) {
    if (!claimed.upgrades_from.contains(origin.version)) untested.push_back(origin.version);
  }
  std::erase_if(trials.origins, [&](const catalog::TemplateVersion& origin) { return !claimed.upgrades_from.contains(origin.version); });
  return trials;
}

gate::Coverage coverage_of_its_runs(const gate::Statement& statement, const gate::ExpectedRuns& expected,
                                    std::vector<gate::Evidence> passed) {
  std::set<std::string> digests;
  for (const gate::ShownRun& run : statement.runs) digests.insert(run.digest);
  std::erase_if(passed, [&](const gate::Evidence& run) { return !digests.contains(run.digest); });
  return gate::coverage_of(expected, passed);
}

void note_earlier_scenarios(const scenario::NamedScenarios& scenarios) {
  const auto note = [](const std::string& what, std::vector<std::string> names) {
    constexpr std::size_t shown_max = 10;
    const std::string more = names.size() > shown_max ? ", and " + std::to_string(names.size() - shown_max) + " more" : "";
    names.resize(std::min(names.size(), shown_max));
    if (!names.empty()) runtime::print_line(std::cout, "note     " + what + ": " + runtime::joined(names, ", ") + more);
  };
  std::vector<std::string> changed;
  for (const scenario::NamedScenario& one : scenarios.all()) {
    if (one.is_earlier) changed.push_back(one.scenario.name);
  }
  note("verified with the runs' own copies of scenarios that differ from the installed ones", std::move(changed));
  note("the verdict says nothing about scenarios that were added later",
       {scenarios.skipped_as_newer().begin(), scenarios.skipped_as_newer().end()});
}

/// A verdict about the release alone stays true whatever is wrong with the services.
void note_flaws(const Candidate& candidate) {
  catalog::Problems problems;
  for (const catalog::Flaw& flaw : gate::flaws_of(catalog::make_blueprint(candidate.read, {}, {}, problems), {})) {
    runtime::print_line(std::cout,
                        "note     the gate would not pass this template today: " + flaw.rule + ": " + catalog::to_text(flaw.problem));
  }
}

/// A chart's verdict states what was tested, so the runs are needed only if you do not trust its signer.
bool verify_chart(const Installation& installation, const GateCommand& command) {
  if (command.repeat_count > 0) throw UsageError("--repeat: is for templates; expected `skidpad replay` for a run of a chart");
  const scenario::ChartPackage package = scenario::read_package(command.chart);
  const gate::Template files = files_of_package(package, command.chart);
  std::optional<gate::Policy> policy;
  if (!command.policy.empty()) {
    policy = gate::read_policy(command.policy);
  } else if (!command.results.empty()) {
    policy = gate::read_policy(command.results.front() + "/" + default_policy_folder + "/" + scenario::drafted_policy);
  }
  const runtime::WallTime now = wall_now();
  const std::optional<gate::Statement> statement = statement_in_force(command, files, policy ? &*policy : nullptr, now);
  if (!statement) return false;
  const std::string digest = runtime::to_hex(runtime::sha256(package.bytes));
  if (digest == statement->package_sha256) {
    tell_holds("package", "sha256:" + digest);
  } else {
    runtime::print_line(std::cout,
                        "note     the files were packed again, so tools such as cosign will see another digest than the verdict has");
  }
  if (policy && !command.results.empty()) {
    const gate::PolicyScope scope = scope_for_chart(installation, *policy, files);
    gate::ExpectedRuns expected(scope);
    gate::JudgedBefore before = judged_before(installation);
    const gate::Decision decision =
        gate::decide({files, expected, command.results, now, statement->judged_at, for_each_at_once, before, true});
    if (!derive_again(*statement, decision)) {
      print_findings(decision, std::cout);
      return false;
    }
  } else {
    runtime::print_line(std::cout, "note     the runs were not judged again; --results does that");
  }
  tell_holds("expiry", "holds until " + format_rfc3339(statement->expires));
  for (const gate::ShownRun& run : statement->runs) {
    if (run.is_excused) runtime::print_line(std::cout, "excused  " + run.name + " passes only by an exception of the policy");
  }
  for (const auto& [kind, count] : statement->basis.value_or(gate::Basis())) {
    runtime::print_line(std::cout, "rests on " + gate::describe(kind, count, kind.release));
  }
  std::cout << "\n";
  for (const std::string& line : gate::lines_of_account(statement->chart)) runtime::print_line(std::cout, line);
  return true;
}

int tell_verified(bool is_verified, const GateCommand& command) {
  std::cout << "\n";
  runtime::print_line(std::cout, (is_verified ? "PASS  " : "REFUSED  ") + command.statement);
  return is_verified ? 0 : 1;
}

}  // namespace

std::optional<Verified> verify_statement(const Installation& installation, const GateCommand& command, const Candidate& candidate) {
  const gate::Policy policy = gate::read_policy(command.policy);
  const runtime::WallTime now = wall_now();
  const std::optional<gate::Statement> statement = statement_in_force(command, candidate.files, &policy, now);
  if (!statement) return std::nullopt;
  std::optional<gate::TemplateVariants> trials;
  std::vector<std::string> untested_origins;
  if (statement->coverage) {
    trials = signed_trials(read_trials(policy, candidate, command.catalog), *statement->coverage, untested_origins);
    if (!trials) return std::nullopt;
  }
  // A statement without a basis was issued under older rules: runs of any release counted, and policy keys that apply to nothing were
  // accepted. It is verified by those rules, and both cases are reported.
  const gate::PolicyScope scope = scope_of(installation, policy, candidate, std::move(trials), command.results, &*statement);
  if (scope.trials() != nullptr) {
    const std::vector<gate::Finding> flaws = findings_without_runs(*scope.trials(), scope.wanted_survivals());
    if (!flaws.empty()) return tell_refused(flaws.front().name, flaws.front().what);
  }
  if (statement->basis && !scope.idle_keys().empty()) throw UsageError(scope.idle_keys().front());
  gate::ExpectedRuns expected(scope);
  gate::JudgedBefore before = judged_before(installation);
  const gate::Decision decision =
      gate::decide({candidate.files, expected, command.results, now, statement->judged_at, for_each_at_once, before, true});
  const std::optional<gate::Basis> basis = derive_again(*statement, decision);
  if (!basis) {
    print_findings(decision, std::cout);
    return std::nullopt;
  }
  if (statement->basis && (!gate::is_same_basis(*statement->basis, *basis) || statement->template_release != scope.template_release())) {
    return tell_refused("basis_differs", "its driver, release, binaries or signatures differ from those of its runs and its template");
  }
  const gate::Coverage coverage = coverage_of_its_runs(*statement, expected, decision.passed);
  if (statement->coverage && !gate::is_supported_by(*statement->coverage, coverage)) {
    return tell_refused("coverage_differs", "it claims other answers or upgrades, or less that is untested, than its runs show");
  }
  if (const std::string note = expected.note_on_absent_files(); !note.empty()) runtime::print_line(std::cout, "note     " + note);
  if (command.repeat_count > 0) {
    const Repetition repetition = repeat_runs(installation, expected, decision.passed, command.repeat_count);
    if (repetition.refusal) return tell_refused(repetition.refusal->name, repetition.refusal->what);
    if (repetition.count > 0) {
      tell_holds("repetition", std::to_string(repetition.count) + " simulated runs made again, with the same record");
    } else {
      runtime::print_line(std::cout, "note     nothing was repeated: none of the runs is simulated");
    }
  }
  const runtime::WallTime granted = gate::expiry_of(policy, decision, statement->judged_at);
  if (statement->expires > granted) {
    return tell_refused("expiry_too_late",
                        "it claims to hold until " + format_rfc3339(statement->expires) + "; the policy grants " + format_rfc3339(granted));
  }
  tell_holds("expiry", "holds until " + format_rfc3339(statement->expires));
  for (const std::string& idle : scope.idle_keys()) runtime::print_line(std::cout, "note     " + idle);
  for (const gate::Finding& finding : decision.findings) {
    if (finding.kind == gate::Finding::Kind::excused) runtime::print_line(std::cout, "excused  " + finding.name + ": " + finding.what);
    if (finding.kind == gate::Finding::Kind::missing && finding.directory.empty()) {
      runtime::print_line(std::cout, "note     the gate would not pass it today: " + finding.what);
    }
  }
  print_basis(*basis, scope, std::cout);
  print_coverage(coverage, std::cout);
  note_earlier_scenarios(scope.scenarios());
  if (!statement->coverage) note_flaws(candidate);
  for (const std::string& from : untested_origins) {
    runtime::print_line(std::cout, "note     the catalog also has " + from +
                                       ", from which no upgrade was tested, so `skidpad publish` refuses the verdict");
  }
  const auto is_other_release = [&](const auto& each) { return !each.first.is_upgrade && each.first.release != scope.template_release(); };
  return Verified{*statement,
                  policy.releases.empty() && !candidate.release.empty() && std::any_of(basis->begin(), basis->end(), is_other_release),
                  std::move(untested_origins)};
}

int verify(const Installation& installation, const GateCommand& command) {
  if (!command.chart.empty()) return tell_verified(verify_chart(installation, command), command);
  const Candidate candidate = read_candidate(command.subject);
  const std::optional<Verified> verified = verify_statement(installation, command, candidate);
  if (verified && verified->is_of_other_release) {
    runtime::print_line(std::cout,
                        "note     these runs are no evidence for the template's release, and `skidpad publish` refuses the verdict");
  }
  if (verified && !candidate.mistakes.empty()) {
    runtime::print_line(std::cout, "note     the template has a mistake, and `skidpad publish` refuses it: " + candidate.mistakes.front());
  }
  return tell_verified(verified.has_value(), command);
}

}  // namespace skidpad::cli
