#include "harness/cli/validate_command.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <set>

#include "harness/check/describe.hpp"
#include "harness/cli/gate/gate_inputs.hpp"
#include "harness/cli/existing/inventory_file.hpp"
#include "harness/cli/night/matrix_command.hpp"
#include "harness/cli/run/run_planning.hpp"
#include "harness/driver/adopted/refusals.hpp"
#include "harness/driver/adopted/user_kubeconfig.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/release.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/listing.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::cli {
namespace {

/// Throws UsageError for what is not YAML.
scenario::Value read_any_input(const std::string& file) {
  scenario::DocumentLimits limits;
  limits.kind = "scenario, matrix, policy or inventory";
  try {
    return scenario::parse_document(scenario::read_scenario_file(scenario::follow_move(file), limits.kind), limits);
  } catch (const scenario::Refusal& refusal) {
    throw scenario::ScenarioError(file, refusal);
  }
}

std::vector<InputKind> recognise_input(const std::string& file) {
  const scenario::Value document = read_any_input(file);
  if (const scenario::Value* version = document.find_value("apiVersion"); version != nullptr && document.find("kind") != nullptr) {
    const std::string what = version->text.starts_with("chaos-mesh.org/")
                                 ? "is that of a Chaos Mesh file; expected a scenario that names it, as in `faults: [{chaos_mesh: FILE}]`"
                                 : "is that of a Kubernetes manifest; expected a scenario that names it, as in `install: [FILE]`";
    throw scenario::ScenarioError(file, {scenario::Stage::sense, version->position, "apiVersion", what});
  }
  std::vector<std::string> keys;
  for (const scenario::Entry& entry : document.entries) keys.push_back(entry.key);
  return likeliest_kinds(keys, std::filesystem::path(file).filename().string());
}

/// Only warnings, because an inventory is often reviewed on a host that lacks the credentials.
void warn_of_unreadable_files(const std::string& file, machines::Inventory inventory) {
  std::set<std::string> unreadable;
  for (const std::string& path : driver::adopted::kubeconfig_files(inventory.kubeconfig)) {
    if (::access(path.c_str(), R_OK) != 0) unreadable.insert(path);
  }
  for (const std::string* path : paths_in(inventory)) {
    if (!path->empty() && ::access(path->c_str(), R_OK) != 0) unreadable.insert(*path);
  }
  for (const std::string& path : unreadable) {
    runtime::print_line(std::cerr, "warning: " + file + " names " + path + ", which cannot be read on this host");
  }
}

std::string validate_inventory(const std::string& file) {
  const machines::Inventory inventory = read_inventory(file);
  warn_of_unreadable_files(file, inventory);
  return "cluster " + inventory.cluster + " with " + check::counted(inventory.nodes.size(), "node");
}

void validate_inventory_of(const night::NightPlan& plan) {
  const auto error_at = [&plan](const std::string& key, const std::string& what) {
    return scenario::ScenarioError(plan.file, {scenario::Stage::sense, scenario::locate(read_any_input(plan.file), key), key, what});
  };
  machines::Inventory inventory;
  try {
    inventory = read_inventory(*plan.matrix.inventory);
  } catch (const UsageError& error) {
    throw error_at("inventory", error.what());
  }
  const std::string refusal = driver::adopted::refuse_by_name(inventory, plan.matrix.allow_clusters);
  if (!refusal.empty()) throw error_at("allow_clusters", refusal + "; expected that name in `allow_clusters`");
  warn_of_unreadable_files(*plan.matrix.inventory, inventory);
}

std::string validate_matrix(const Installation& installation, const std::string& file) {
  const night::NightPlan plan = night::read_night_plan(file, installation.scenario_folder);
  try {
    check_matrix_runs(installation, plan);
  } catch (const ProcessDriverUnavailable& unavailable) {
    runtime::print_line(std::cerr, "warning: " + file + ": its runs cannot be checked on this host: " + unavailable.reason());
  }
  if (plan.matrix.inventory) validate_inventory_of(plan);
  if (!plan.note_on_profile.empty()) runtime::print_line(std::cerr, "note: " + file + ": " + plan.note_on_profile);
  return check::counted(plan.cells.size(), "run");
}

std::string validate_policy(const Installation& installation, const std::string& file) {
  const gate::Policy policy = gate::read_policy(file);
  Candidate any_template;
  if (std::ranges::count(policy.releases, gate::own_release) > 0) any_template.release = runtime::release_default;
  const gate::PolicyScope scope = scope_of(installation, policy, any_template);
  if (!scope.idle_keys().empty()) throw UsageError(scope.idle_keys().front());
  if (!scope.note_on_profile().empty()) runtime::print_line(std::cerr, "note: " + file + ": " + scope.note_on_profile());
  const auto upgrades =
      static_cast<std::size_t>(std::ranges::count_if(scope.cells(), [](const gate::Cell& cell) { return !cell.from.empty(); }));
  return check::counted(scope.cells().size() - upgrades, "run") +
         (upgrades == 0 ? "" : ", and " + std::to_string(upgrades) + " for each version to upgrade from");
}

/// A few words about the content. Throws UsageError.
std::string validate_as(const Installation& installation, const std::string& file, InputKind kind) {
  switch (kind) {
    case InputKind::matrix: return validate_matrix(installation, file);
    case InputKind::policy: return validate_policy(installation, file);
    case InputKind::inventory: return validate_inventory(file);
    case InputKind::scenario: break;
  }
  return scenario::validate_scenario(file).name;
}

/// A file that fits several kinds is valid if it is valid as one; the errors of the others become warnings. Throws UsageError.
void validate_input(const Installation& installation, const std::string& file, const std::vector<InputKind>& kinds) {
  std::vector<std::string> summaries, errors;
  for (const InputKind kind : kinds) {
    const std::string word(language::to_word(kind));
    try {
      summaries.push_back(validate_as(installation, file, kind) + " (" + word + ")");
    } catch (const UsageError& error) {
      errors.push_back(std::string(error.what()) + " (read as " + (kind == InputKind::inventory ? "an " : "a ") + word + ")");
    }
  }
  if (summaries.empty()) throw UsageError(errors.front());
  for (const std::string& error : errors) {
    runtime::print_line(std::cerr, "warning: " + error + "; use --kind to say which kind of file this is");
  }
  runtime::print_line(std::cout, file + ": ok, " + runtime::joined(summaries, " or "));
}

}  // namespace

int validate(const Installation& installation, const ValidateCommand& command) {
  int code = scenario::exit_pass;
  for (const std::string& file : command.files) {
    try {
      validate_input(installation, file, command.kind ? std::vector{*command.kind} : recognise_input(file));
    } catch (const UsageError& error) {
      runtime::print_line(std::cerr, error.what());
      code = scenario::exit_usage;
    }
  }
  return code;
}

}  // namespace skidpad::cli
