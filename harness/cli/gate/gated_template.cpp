// A version of a catalog template, or a plain folder, at the gate.
#include <filesystem>
#include <iostream>

#include "harness/cli/gate/gate_report.hpp"
#include "harness/cli/gate/gated.hpp"
#include "harness/gate/files.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

class GatedTemplate final : public Gated {
 public:
  GatedTemplate(const Installation& installation, const GateCommand& command) : candidate_(read_candidate(command.subject)) {
    check_verdict_keeps_digest(command);
    const gate::Policy policy = gate::read_policy(command.policy);
    if (policy.redundancy) {
      throw UsageError(gate::mistake_at(policy, *policy.redundancy, "is for a chart; expected survives_loss_of for a template"));
    }
    for (const std::string& mistake : candidate_.mistakes) {
      mistakes_.push_back({gate::Finding::Kind::refused, "template_mistake", mistake, ""});
    }
    if (!mistakes_.empty()) return;
    std::vector<std::string> earlier_results = command.results;
    std::erase_if(earlier_results, [](const std::string& folder) {
      std::error_code ignored;
      return !std::filesystem::is_directory(folder, ignored);
    });
    const auto make_scope = [&] {
      return scope_of(installation, policy, candidate_, read_trials(policy, candidate_, command.catalog), earlier_results);
    };
    scope_ = std::make_unique<gate::PolicyScope>(make_scope());
    if (candidate_.is_plain_folder()) {
      const std::string what =
          " has no rancher-compose.yml, so it is a plain folder: the verdict names its files, and no cluster is made from them";
      runtime::print_line(std::cerr, "note: " + candidate_.files.directory + what);
    }
    mistakes_ = findings_without_runs(*scope_->trials(), scope_->wanted_survivals());
  }

  const gate::Template& files() const override { return candidate_.files; }
  std::vector<gate::Finding> mistakes() const override { return mistakes_; }
  const gate::PolicyScope& scope() const override { return *scope_; }
  std::vector<std::string> run_arguments(const gate::Cell& cell) const override { return template_arguments(*scope_->trials(), cell); }

  void conclude(const gate::ExpectedRuns& expected, gate::Decision& decision) override {
    coverage_ = gate::coverage_of(expected, decision.passed);
    has_passed_run_ = !decision.passed.empty();
  }
  void print_account(std::ostream& out) const override {
    if (has_passed_run_) print_coverage(coverage_, out);
  }
  Json account_as_json() const override { return gate::to_json(coverage_); }
  void complete(gate::Statement& statement) const override { statement.coverage = coverage_; }

 private:
  static void check_verdict_keeps_digest(const GateCommand& command) {
    namespace fs = std::filesystem;
    std::error_code ignored;
    const fs::path verdict = fs::weakly_canonical(fs::absolute(command.statement, ignored), ignored),
                   folder = fs::canonical(command.subject);
    if (command.key.empty() || !gate::is_below(verdict, folder) || verdict == folder / gate::statement_file) return;
    throw UsageError("--out: " + runtime::printable(command.statement) + " would change the template that it signs; expected " +
                     gate::statement_file + ", or a file outside " + runtime::printable(command.subject));
  }

  Candidate candidate_;
  std::vector<gate::Finding> mistakes_;
  std::unique_ptr<gate::PolicyScope> scope_;
  gate::Coverage coverage_{.not_run = "the template was refused without a run"};
  bool has_passed_run_ = false;
};

}  // namespace

std::unique_ptr<Gated> gated_template(const Installation& installation, const GateCommand& command) {
  return std::make_unique<GatedTemplate>(installation, command);
}

}  // namespace skidpad::cli
