// The options of gate-key, gate, verify, publish and withdraw.
#include "harness/cli/flags.hpp"
#include "harness/cli/gate/gate_command.hpp"
#include "harness/cli/gate/publish_command.hpp"
#include "harness/cli/gate/signing.hpp"
#include "harness/cli/gate/verify_command.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

/// What a verdict is derived from.
void add_evidence(CLI::App& command, GateCommand& values) {
  add_value(command, "--template DIR", values.subject, "Directory with one version of a template, such as infra-templates/k8s/62.")
      ->required();
  add_value(command, "--policy FILE", values.policy, "Policy that says which runs must pass.")->required();
  add_value(command, "--results DIR", values.results, "Directory that contains recorded runs, at any depth.")->required();
}

/// Like add_evidence(), for a command that also accepts a chart. A chart needs neither a policy nor results.
void add_template_or_chart(CLI::App& command, GateCommand& values, const std::string& policy_default, const std::string& results_default) {
  CLI::Option* chart = add_value(command, "--chart PATH", values.chart, "Folder or package of a Helm chart.");
  CLI::Option* folder =
      add_value(command, "--template DIR", values.subject,
                "Directory with one version of a template, such as infra-templates/k8s/62. Needs --policy and --results.");
  folder->excludes(chart);
  add_value(command, "--policy FILE", values.policy, "Policy that says which runs must pass. Default for a chart: " + policy_default);
  add_value(command, "--results DIR", values.results,
            "Directory that contains recorded runs, at any depth. Default for a chart: " + results_default);
}

void require_template_or_chart(const GateCommand& values) {
  if (!values.chart.empty()) return;
  if (values.subject.empty()) throw UsageError("--template or --chart is required");
  if (values.policy.empty()) throw UsageError("--policy is required");
  if (values.results.empty()) throw UsageError("--results is required");
}

/// The options that `verify` and `publish` share.
void add_statement(CLI::App& command, GateCommand& values) {
  add_value(command, "--statement FILE", values.statement, "Signed verdict, written by `skidpad gate`.")->required();
  add_value(command, "--key FILE", values.key, "Public key that the verdict's signature must match.")->required();
  add_value(command, "--repeat N", values.repeat_count,
            "Also repeat this many of the simulated runs, chosen at random, and require identical records. Default: 0.")
      ->check(CLI::Range(0, 100'000));
}

void add_catalog_directory(CLI::App& command, std::string& directory) {
  add_value(command, "--catalog DIR", directory, "Directory of the catalog, which contains infra-templates.")->required();
}

void add_origin_catalog(CLI::App& command, GateCommand& values) {
  add_value(command, "--catalog DIR", values.catalog,
            "Catalog with the earlier versions, for a policy with `upgrades`. Default: the catalog that contains the template.");
}

void add_gate_key(const Commands& commands) {
  const auto [command, name] = commands.add<std::string>("gate-key", "Create a key pair for signing verdicts and runs.", make_key);
  name = "gate";
  add_value(command, "--out NAME", name, "Write the private key to NAME.key and the public key to NAME.pub. Default: gate.");
  add_former_name(command, "name", name);
}

void add_gate(const Commands& commands) {
  const auto [command, values] =
      commands.add<GateCommand>("gate", "Decide from recorded runs and a policy whether a chart or a template may be published.",
                                [](const Installation& installation, GateCommand& asked) {
    require_template_or_chart(asked);
    if (!asked.statement.empty() && asked.key.empty()) asked.key = asked.run_key;
    if (!asked.statement.empty() && asked.key.empty()) throw UsageError("--out requires --key or --sign-with");
    if (asked.statement.empty()) asked.statement = gate::statement_file;
    return cli::gate(installation, asked);
  });
  command.footer("The exit code is 0 for a pass, 1 for a failure, and 2 if there is not enough evidence.");
  add_template_or_chart(command, values, "the one that `skidpad init --chart` would write.", "run/gate/NAME-VERSION.");
  add_value(command, "--repo DIR", values.repository,
            "Folder with the chart's published packages, or the URL of their repository. The newest version before the chart is upgraded. "
            "Default: no such upgrade.")
      ->needs("--chart");
  add_value(command, "--image PATTERN=FILE", values.images,
            "Program, folder of programs or image archive that runs for the chart's images that match. Default: stand-ins.")
      ->needs("--chart")
      ->excludes("--policy");
  add_origin_catalog(command, values);
  command.add_flag("--json", values.json, "Print the answer as JSON.");
  CLI::Option* run =
      command.add_flag("--run", values.make_missing, "First run what is missing, and record it in the first --results directory.");
  add_jobs(command, values.jobs,
           "Number of parallel runs for --run: simulated ones, by default one per processor, and those of a chart on process, by default "
           "as many as the host carries. Others run one at a time.")
      ->needs(run);
  add_value(command, "--sign-with FILE", values.run_key,
            "Private key that signs the runs made by --run. With --out and no --key, it signs the verdict too.");
  add_value(command, "--assets DIR", values.assets,
            "Directory of real binaries for the runs that --run makes with the process driver, as for `skidpad run`.");
  add_value(command, "--key FILE", values.key,
            "Private key that signs the verdict if it is a pass: an Ed25519 key, or a key created by cosign. Default: do not sign.");
  add_value(command, "--out FILE", values.statement,
            "File for the signed verdict. Needs --key or --sign-with. Default: verdict.dsse.json.");
}

void add_verify(const Commands& commands) {
  const auto [command, values] = commands.add<GateCommand>("verify", "Check a signed verdict against the recorded runs.",
                                                           [](const Installation& installation, GateCommand& asked) {
    require_template_or_chart(asked);
    return verify(installation, asked);
  });
  add_statement(command, values);
  add_template_or_chart(command, values, "the one that the gate has saved in the results.", "the runs are not judged again.");
  add_origin_catalog(command, values);
}

void add_publish(const Commands& commands) {
  const auto [command, values] =
      commands.add<CatalogCommand>("publish", "Verify a signed verdict, then add the template version to a catalog.", publish);
  add_catalog_directory(command, values.catalog);
  add_value(command, "--name NAME", values.name,
            "Name of the template's directory in the catalog, such as k8s. Default: the template with the same title, or a new one.");
  add_statement(command, values.evidence);
  add_evidence(command, values.evidence);
}

void add_withdraw(const Commands& commands) {
  const auto [command, values] = commands.add<CatalogCommand>("withdraw", "Withdraw a published template version.", withdraw);
  add_catalog_directory(command, values.catalog);
  add_value(command, "--name NAME", values.name, "Name of the template's directory in the catalog, such as k8s.")->required();
  add_value(command, "--version VERSION", values.version, "Version to withdraw: its number, or its name such as v1.12.10-rancher1-1.")
      ->required();
  add_value(command, "--reason TEXT", values.reason, "Explanation for the users of the version.")->required();
  add_value(command, "--key FILE", values.key, "Private key that signs the withdrawal.")->required();
}

}  // namespace

void add_gate_commands(const Commands& commands) {
  add_gate_key(commands);
  add_gate(commands);
  add_verify(commands);
  add_publish(commands);
  add_withdraw(commands);
}

}  // namespace skidpad::cli
