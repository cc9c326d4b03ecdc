#include "harness/cli/gate_options.hpp"

#include <CLI/CLI.hpp>
#include <memory>

#include "harness/cli/gate_command.hpp"
#include "harness/cli/publish_command.hpp"
#include "harness/cli/signing.hpp"
#include "harness/cli/verify_command.hpp"

namespace skidpad::cli {
namespace {

/// What a verdict is derived from.
void add_evidence(CLI::App& verb, GateCommand& command) {
  verb.add_option("--template", command.subject, "folder with one version of a template, such as infra-templates/k8s/62")->required();
  verb.add_option("--policy", command.policy, "YAML file with the requirements")->required();
  verb.add_option("--results", command.results, "folder with run directories anywhere below it; may be repeated")->required()->allow_extra_args(false);
}

/// What `verify` goes by, and `publish` too.
void add_statement(CLI::App& verb, GateCommand& command) {
  verb.add_option("--statement", command.statement, "the signed verdict")->required();
  add_evidence(verb, command);
  verb.add_option("--key", command.key, "public key that must have signed it")->required();
  verb.add_option("--repeat", command.repeat_count, "also repeat this many of the simulated runs, chosen at random: their records must be identical")->check(CLI::Range(0, 100'000));
}

void add_catalog(CLI::App& app, const Installation& installation, std::function<int()>& chosen) {
  const auto command = std::make_shared<CatalogCommand>();
  CLI::App* publish = app.add_subcommand("publish", "verify a signed verdict, and only then add the version to a catalog");
  publish->add_option("--catalog", command->catalog, "folder with infra-templates/")->required();
  publish->add_option("--name", command->name, "of the template's folder there, such as k8s; default: the one with the same title");
  add_statement(*publish, command->evidence);
  publish->callback([&installation, &chosen, command] { chosen = [&installation, command] { return cli::publish(installation, *command); }; });

  const auto withdrawn = std::make_shared<CatalogCommand>();
  CLI::App* withdraw = app.add_subcommand("withdraw", "withdraw a published version, with a reason");
  withdraw->add_option("--catalog", withdrawn->catalog, "folder with infra-templates/")->required();
  withdraw->add_option("--name", withdrawn->name, "of the template's folder there, such as k8s")->required();
  withdraw->add_option("--version", withdrawn->version, "its number, or its name such as v1.12.10-rancher1-1")->required();
  withdraw->add_option("--reason", withdrawn->reason, "for its users")->required();
  withdraw->add_option("--key", withdrawn->key, "private key that signs the withdrawal")->required();
  withdraw->callback([&chosen, withdrawn] { chosen = [withdrawn] { return cli::withdraw(*withdrawn); }; });
}

}  // namespace

void add_gate(CLI::App& app, const Installation& installation, std::function<int()>& chosen) {
  const auto command = std::make_shared<GateCommand>();
  CLI::App* gate = app.add_subcommand("gate", "decide from recorded runs and a policy whether a template version may be published");
  add_evidence(*gate, *command);
  gate->add_flag("--run", command->make_missing, "make missing runs first, in the first --results folder");
  gate->add_option("--sign-with", command->run_key, "private key for the runs that it makes");
  gate->add_option("--assets", command->assets, "real binaries for the runs that it makes on driver process: DIR/VERSION, as for `skidpad run`");
  CLI::Option* key = gate->add_option("--key", command->key, "private key that signs a pass: ed25519, or one that cosign made");
  gate->add_option("--out", command->statement, "file for the signed verdict (default verdict.dsse.json)")->needs(key);
  gate->callback([&installation, &chosen, command] {
    if (command->statement.empty()) command->statement = gate::statement_file;
    chosen = [&installation, command] { return cli::gate(installation, *command); };
  });

  const auto verified = std::make_shared<GateCommand>();
  CLI::App* verify = app.add_subcommand("verify", "check a signed verdict against the recorded runs");
  add_statement(*verify, *verified);
  verify->callback([&installation, &chosen, verified] { chosen = [&installation, verified] { return cli::verify(installation, *verified); }; });

  add_catalog(app, installation, chosen);

  const auto name = std::make_shared<std::string>("gate");
  CLI::App* make = app.add_subcommand("gate-key", "create a key pair for signing verdicts and runs: NAME.key and NAME.pub");
  make->add_option("name", *name, "path without the ending (default gate)");
  make->callback([&chosen, name] { chosen = [name] { return make_key(*name); }; });
}

}  // namespace skidpad::cli
