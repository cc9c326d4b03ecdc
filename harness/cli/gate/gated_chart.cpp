// A Helm chart at the gate. Its scenarios say how it is installed, with which values, and from which version.
#include <iostream>

#include "harness/cli/gate/chart_inputs.hpp"
#include "harness/cli/gate/chart_mistakes.hpp"
#include "harness/cli/gate/gated.hpp"
#include "harness/gate/chart_account.hpp"
#include "harness/gate/files.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/charts/chart_drafts.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::cli {
namespace {

class GatedChart final : public Gated {
 public:
  GatedChart(const Installation& installation, GateCommand& command)
      : package_(scenario::read_package(command.chart)),
        files_(files_of_package(package_, command.chart)),
        has_assets_(!command.assets.empty()) {
    namespace fs = std::filesystem;
    const scenario::ChartIdentity& identity = package_.identity;
    if (command.results.empty()) command.results = {"run/gate/" + identity.name + "-" + identity.version};
    require_outside_chart("--results", command.results.front(), command.chart);
    if (!command.key.empty()) require_outside_chart("--out", command.statement, command.chart);
    if (fs::is_directory(command.chart)) package_file_ = fs::path(command.statement).replace_filename(identity.package_name());
    const ChartInputs inputs{command.chart, command.repository, command.images};
    const fs::path folder = fs::path(command.results.front()) / default_policy_folder;
    // Judging alone must work without the programs and files that a scenario names.
    const bool may_render = command.make_missing || (command.policy.empty() && command.images.empty());
    if (command.policy.empty()) command.policy = save_chart_trials(inputs, package_, folder, ExistingFiles::replaced);
    else if (!command.repository.empty()) earlier_ = scenario::find_earlier_chart(published_folder(inputs, identity, folder), identity);
    policy_ = gate::read_policy(command.policy);
    scope_ = std::make_unique<gate::PolicyScope>(scope_for_chart(installation, policy_, files_));
    for (const auto& [file, text] : scenario::value_sets_of(command.chart, package_)) unused_values_.insert(fs::path(file).filename());
    for (const gate::Cell& cell : scope_->cells()) {
      for (const scenario::InstallEntry& entry : scope_->find(cell.scenario)->scenario.install) {
        for (const std::string& file : entry.helm ? entry.helm->values : std::vector<std::string>()) {
          unused_values_.erase(fs::path(file).filename());
        }
      }
    }
    if (!may_render) return;
    std::set<std::string> first_files;
    for (const gate::Cell& cell : scope_->cells()) {
      if (comes_first(cell)) first_files.insert(scope_->find(cell.scenario)->file);
    }
    for (const std::string& file : first_files) add_chart_mistakes(scenario::load_scenario(file), files_.name, mistakes_);
  }

  const gate::Template& files() const override { return files_; }
  std::vector<gate::Finding> mistakes() const override { return mistakes_; }
  const gate::PolicyScope& scope() const override { return *scope_; }
  std::vector<std::string> run_arguments(const gate::Cell& /*cell*/) const override { return {"--chart=" + files_.directory}; }
  bool comes_first(const gate::Cell& cell) const override { return gate::trial_of(scope_->find(cell.scenario)->scenario) == "install"; }
  bool shares_host(const gate::Cell& cell) const override { return cell.driver == "process" && policy_.binaries.empty() && !has_assets_; }

  void conclude(const gate::ExpectedRuns& /*expected*/, gate::Decision& decision) override {
    account_ = gate::account_of_chart(*scope_, decision);
    account_.update({{"name", package_.identity.name}, {"version", package_.identity.version}});
    for (const std::string& file : unused_values_) {
      account_["untested"].push_back("ci/" + file + ": no scenario of the policy has these values");
    }
    if (decision.answer == gate::Answer::pass) look_for_upgrade(decision);
    if (policy_.redundancy) insist_on_redundancy(decision);
  }

  void print_account(std::ostream& out) const override {
    out << "\n";
    for (const std::string& line : gate::lines_of_account(account_)) runtime::print_line(out, line);
  }
  Json account_as_json() const override { return account_.is_null() ? Json::object() : Json{{"chart", account_}}; }

  /// A folder has no digest of its own, so its package is saved beside the verdict.
  void complete(gate::Statement& statement) const override {
    statement.template_name = package_.identity.package_name();
    statement.package_sha256 = runtime::to_hex(runtime::sha256(package_.bytes));
    statement.chart = account_;
    if (package_file_.empty()) return;
    history::write_whole_file(package_file_, package_.bytes);
    runtime::print_line(std::cerr, "packed   " + package_file_ + ", which is what to publish");
  }

 private:
  void look_for_upgrade(gate::Decision& decision) const {
    const Json& origins = account_["upgradesFrom"];
    std::string lacking = policy_.upgrades && origins.empty() ? "a published version" : "";
    if (earlier_) {
      const scenario::ChartPackage wanted = scenario::read_package(*earlier_);
      if (runtime::text_at(origins, {wanted.identity.title()}) != wanted.digest_of_files()) lacking = earlier_->string();
    }
    if (lacking.empty()) return;
    const std::string what = "no run upgraded from " + lacking + "; expected a scenario with `published` and a step helm_upgrade";
    decision.findings.push_back({gate::Finding::Kind::missing, "upgrades", what, ""});
    decision.answer = gate::Answer::not_enough;
  }

  void insist_on_redundancy(gate::Decision& decision) {
    for (const Json& warning : std::exchange(account_["warnings"], Json::array())) {
      decision.findings.push_back({gate::Finding::Kind::failed, "redundancy", warning.get<std::string>(), ""});
      decision.answer = gate::Answer::fail;
    }
    const Json& trials = account_["trials"];
    if (decision.answer != gate::Answer::pass || std::find(trials.begin(), trials.end(), "node") != trials.end()) return;
    decision.findings.push_back(
        {gate::Finding::Kind::missing, "redundancy", "no scenario loses a node; expected one whose only fault is power_off", ""});
    decision.answer = gate::Answer::not_enough;
  }

  scenario::ChartPackage package_;
  gate::Template files_;
  bool has_assets_;
  std::string package_file_;
  std::optional<std::filesystem::path> earlier_;  ///< the earlier chart in --repo, if the policy is the user's
  gate::Policy policy_;
  std::unique_ptr<gate::PolicyScope> scope_;
  std::set<std::string> unused_values_;  ///< names of files in `ci`
  std::vector<gate::Finding> mistakes_;
  Json account_;
};

}  // namespace

std::unique_ptr<Gated> gated_chart(const Installation& installation, GateCommand& command) {
  return std::make_unique<GatedChart>(installation, command);
}

}  // namespace skidpad::cli
