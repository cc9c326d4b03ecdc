#include "harness/cli/bundle_secrets.hpp"

#include "harness/history/run_directory.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/secrets/scenario_secrets.hpp"
#include "harness/scenario/secrets/secret_mask.hpp"

namespace skidpad::cli {
namespace {

constexpr const char* unknown_secrets_note =
    "skidpad hides the values of Secrets, of credential fields and of probes. It cannot know a secret that a program made up, got from "
    "elsewhere "
    "or printed in part; read the logs, history.jsonl and trace.jsonl before you share the bundle";

}  // namespace

std::vector<std::string> hide_secrets_in_bundle(bundle::Bundle& bundle) {
  constexpr std::size_t telling_bytes_min = 6;
  scenario::Scenario ran;
  try {
    ran = scenario::parse_scenario(bundle.scenario, bundle.header.scenario + ".yaml");
  } catch (const UsageError&) {
    return {"the run's scenario cannot be read, so skidpad does not know its secrets; read the logs before you share the bundle"};
  }
  scenario::SecretMask all, telling;
  const std::set<std::string> secrets =
      scenario::secrets_of_scenario(ran, std::filesystem::path(bundle.header.scenario_file).parent_path());
  for (const std::string& secret : secrets) {
    all.add(secret);
    if (secret.size() >= telling_bytes_min) telling.add(secret);
  }
  std::vector<std::string> readable_in;
  for (auto& [name, bytes] : bundle.run) {
    if (scenario::is_log_of_run(name)) bytes = all.hide(std::move(bytes));
    else if (telling.hide(bytes) != bytes) readable_in.push_back(name);
  }
  std::vector<std::string> notes;
  if (!readable_in.empty()) notes.push_back("a secret of the scenario is readable in " + runtime::joined(readable_in, ", "));
  if (!scenario::inline_secrets_of(ran).empty()) {
    notes.emplace_back("the scenario's text holds a secret, and is packed as it is; keep secrets in files");
  }
  const bool ran_foreign_programs =
      !ran.install.empty() || !ran.controllers.own.empty() || !ran.images.empty() || bundle.header.driver == "remote";
  if (ran_foreign_programs || !secrets.empty()) notes.emplace_back(unknown_secrets_note);
  return notes;
}

}  // namespace skidpad::cli
