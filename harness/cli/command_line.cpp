#include "harness/cli/command_line.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <iostream>
#include <sstream>

#include "harness/cli/adopt_command.hpp"
#include "harness/cli/catalog_command.hpp"
#include "harness/cli/catalog_copy.hpp"
#include "harness/cli/bundle_command.hpp"
#include "harness/cli/completion.hpp"
#include "harness/cli/doctor.hpp"
#include "harness/cli/fault_list.hpp"
#include "harness/cli/gate_options.hpp"
#include "harness/cli/explore_command.hpp"
#include "harness/cli/installation.hpp"
#include "harness/cli/interrupted_upgrades.hpp"
#include "harness/cli/last_runs.hpp"
#include "harness/cli/releases.hpp"
#include "harness/cli/manual_page.hpp"
#include "harness/cli/matrix_command.hpp"
#include "harness/cli/power_command.hpp"
#include "harness/cli/run_command.hpp"
#include "harness/cli/serve_command.hpp"
#include "harness/cli/terminal.hpp"
#include "harness/cli/trend_command.hpp"
#include "harness/cli/up_command.hpp"
#include "harness/cli/upgrade_command.hpp"
#include "harness/cli/waiver_list.hpp"
#include "harness/driver/process/node_init.hpp"
#include "harness/driver/process/supervisor.hpp"
#include "harness/language/values.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/listing.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::cli {
namespace {

std::map<std::string, scenario::DriverName> driver_names() {
  return {{"sim", scenario::DriverName::sim}, {"process", scenario::DriverName::process}, {"kind", scenario::DriverName::kind}, {"remote", scenario::DriverName::remote}};
}

std::map<std::string, scenario::ProfileName> profile_names() {
  std::map<std::string, scenario::ProfileName> names;
  for (const auto& word : scenario::words(scenario::ProfileName{})) names.emplace(word.text, word.value);
  return names;
}

std::map<std::string, cluster::TopologyType> topology_names() {
  std::map<std::string, cluster::TopologyType> names;
  for (const auto& word : cluster::words(cluster::TopologyType{})) names.emplace(word.text, word.value);
  return names;
}

std::map<std::string, scenario::Hosting> hosting_names() {
  return {{"static_pods", scenario::Hosting::static_pods}, {"self_hosted", scenario::Hosting::self_hosted}};
}

std::map<std::string, runtime::LogLevel> log_level_names() {
  return {{"debug", runtime::LogLevel::debug}, {"info", runtime::LogLevel::info}, {"warning", runtime::LogLevel::warning}, {"error", runtime::LogLevel::error}};
}

/// One of several words, with a message that says which there are.
/// @param offered  what help and completion show, if not all.
template <class Value>
CLI::Validator one_of(const std::map<std::string, Value>& words, std::string offered = "") {
  if (offered.empty()) {
    for (const auto& [word, value] : words) offered += (offered.empty() ? "{" : ",") + word;
    offered += "}";
  }
  return CLI::Validator(
      [words](std::string& text) {
        const auto found = words.find(text);
        std::string known;
        for (const auto& [word, value] : words) known += (known.empty() ? "" : ", ") + word;
        if (found == words.end()) return "\"" + text + "\" is unknown; expected one of " + known;
        text = std::to_string(static_cast<int>(found->second));
        return std::string();
      },
      std::move(offered), "words");
}

/// CLI11 lets std::strtoull wrap "-1" and cut off what is too large.
std::string check_seed(const std::string& text) {
  const bool number = !text.empty() && text.size() <= 18 && text.find_first_not_of("0123456789") == std::string::npos;
  return number ? "" : "\"" + text + "\" is no seed; expected a whole number from 0 to 999999999999999999";
}

struct Verbs {
  std::function<int()> chosen;
};

void add_assets(CLI::App& verb, cli::AssetOptions& assets) {
  verb.add_option("--release", assets.release, "Kubernetes version of the components; with --assets: DIR/VERSION (default v1.32.13)");
  verb.add_option("--assets", assets.directory, "real binaries: DIR/<version>/{etcd,kube-apiserver,kube-controller-manager,kube-scheduler,kubelet,kubemark}");
  verb.add_option("--component", assets.components, "NAME=PATH: one real binary; may be repeated")->allow_extra_args(false);
  verb.add_option("--container-runtime-endpoint", assets.runtime_endpoint, "for a real kubelet: unix:///PATH; ${NAME} stands for the node's name, if each node has its own");
  verb.add_option("--hollow-nodes", assets.hollow_nodes, "number of additional kubelets whose pods only pretend to run, all on one machine: kubemark's, or skidpad's own")->check(CLI::Range(0, 200));
  verb.add_flag("--hollow-proxies", assets.hollow_proxies, "also run a kubemark --morph=proxy for each hollow node");
}

void add_run(CLI::App& app, Verbs& verbs, const cli::Installation& installation, cli::RunCommand& command, std::string& profile) {
  CLI::App* run = app.add_subcommand("run", "run scenarios and judge them (default: node-loss; with --driver=kind or remote: kubelet-crash)");
  run->add_option("scenario", command.scenarios, "names or files; conformance or regression: all of those");
  run->add_option("--driver", command.driver, "sim, process, or an existing cluster: kind, remote")->transform(one_of(driver_names(), "{sim,process,kind,remote}"));
  run->add_option("--seed", command.seed, "seed of all random choices")->check(check_seed);
  run->add_option("--out", command.out, "run directory; default run/<scenario>-<driver>-<seed>");
  run->add_option("--profile", profile, "timers: kubernetes, fast, sparse or eased; default: the driver's own")->check(CLI::IsMember(profile_names()));
  add_assets(*run, command.assets);
  run->add_option("--own-controller", command.own_controller, "command that starts a controller of yours, which takes the place of the node healer; needs --driver=process");
  run->add_option("--inventory", command.adopt.inventory, "remote: file that `skidpad discover` wrote and you reviewed");
  run->add_option("--allow-cluster", command.adopt.allowed_clusters, "remote: name of the cluster, to confirm that it may be broken; may be repeated")->allow_extra_args(false);
  run->add_option("--workload-image", command.adopt.workload_image, "kind, remote: image for the scenario's workload");
  run->add_option("--cluster", command.adopt.kind_cluster, "kind: an existing cluster; default: a new one, removed afterwards");
  run->add_option("--from", command.assets.release, "for upgrades: the release to start from; same as --release");
  run->add_option("--to", command.upgrade_to, "for upgrades: the release to go to: a version (with --assets: DIR/VERSION), next_patch, next_minor, or a flaw such as never_ready for the scenario's own release");
  run->add_flag("--interrupt-each-step", command.interrupt_each_step, "for upgrades: repeat the upgrade with every kind of interruption at every step, and write one page about all runs");
  run->add_option("--isolation", command.isolation, "process: auto, namespaces or loopback")->check(CLI::IsMember({"auto", "namespaces", "loopback"}));
  run->add_option("--log-level", command.log_level, "for simulated programs: debug, info, warning or error")
      ->transform(one_of(log_level_names()));
  run->add_option("--template", command.subject, "folder with the version of a catalog template that the run is evidence for; see gate");
  run->add_option("--sign-with", command.sign_with, "private key; signs the recorded files when the run has ended");
  run->add_flag("--dry-run", command.dry_run, "print the plan and its blast radius, and change nothing");
  run->add_flag("--quiet", command.quiet, "no live output");
  run->add_flag("--verbose", command.verbose, "list every guarantee, and every violation that was waived");
  run->callback([&] {
    if (!profile.empty()) command.profile = profile_names().at(profile);
    verbs.chosen = [&] { return command.interrupt_each_step ? cli::interrupt_each_step(installation, command) : cli::run_scenarios(installation, command); };
  });
}

void add_up(CLI::App& app, Verbs& verbs, const cli::Installation& installation, cli::UpCommand& command) {
  CLI::App* up = app.add_subcommand("up", "create a cluster to play with");
  up->add_option_function<std::string>("--driver", [](const std::string&) {}, "process")->check(CLI::IsMember({"process"}));
  up->add_option("--name", command.name, "of the cluster");
  up->add_option("--topology", command.topology, "standalone, overlapping-planes or separated-planes")->transform(one_of(topology_names()));
  up->add_option("--hosting", command.hosting, "where the control plane runs: static_pods or self_hosted")->transform(one_of(hosting_names()));
  up->add_option("--workers", command.workers, "number of worker nodes, in addition to the control plane")->check(CLI::Range(0, 200));
  add_assets(*up, command.assets);
  up->add_option("--profile", command.profile, "timers: fast (default), eased (default with real binaries) or kubernetes")->check(CLI::Validator("{fast,eased,kubernetes}"));
  up->add_option("--isolation", command.isolation, "auto, namespaces or loopback")->check(CLI::IsMember({"auto", "namespaces", "loopback"}));
  up->add_flag("!--no-healer", command.healer, "without the node healer");
  up->add_option("--own-controller", command.own_controller, "command that starts a controller of yours, which takes the place of the node healer");
  up->add_option("--catalog", command.catalog, "a catalog, whose versions the cluster is offered: a folder, a git repository, or a web address");
  up->add_option("--catalog-branch", command.catalog_branch, "of the catalog's git repository");
  up->callback([&] { verbs.chosen = [&] { return cli::up(installation, command); }; });
  CLI::App* status = app.add_subcommand("status", "show a cluster's nodes, machines and components");
  status->add_option("--name", command.name, "of the cluster");
  status->callback([&] { verbs.chosen = [&] { return cli::status(installation, command.name); }; });
  CLI::App* down = app.add_subcommand("down", "remove a cluster and everything that belongs to it");
  down->add_option("--name", command.name, "of the cluster");
  down->callback([&] { verbs.chosen = [&] { return cli::down(installation, command.name); }; });
}

/// Clusters that are there already.
void add_adoption(CLI::App& app, Verbs& verbs, const cli::Installation& installation, driver::adopted::DiscoveryOptions& options, std::string& inventory) {
  CLI::App* discover = app.add_subcommand("discover", "describe an existing cluster in an inventory file, for you to review and for `run --driver=remote`");
  discover->add_option("--kubeconfig", options.kubeconfig, "default: $KUBECONFIG, or ~/.kube/config");
  discover->add_option("--context", options.context, "of the kubeconfig; default: the current one");
  discover->add_option("--name", options.name, "name to give to --allow-cluster; default: the kubeconfig's name for the cluster");
  discover->add_option("--ssh-user", options.ssh.user, "user on every node; if not root, it needs sudo without a password");
  discover->add_option("--ssh-port", options.ssh.port, "of every node")->check(CLI::Range(1, 65535));
  discover->add_option("--ssh-key", options.ssh.identity_file, "file with the private key; default: what ssh finds by itself");
  discover->add_option("--ssh-known-hosts", options.ssh.known_hosts_file, "file with the nodes' host keys; default: yours");
  discover->callback([&] { verbs.chosen = [&] { return cli::discover(options); }; });
  CLI::App* clean = app.add_subcommand("clean", "undo what a killed run left behind on an existing cluster");
  clean->add_option("--inventory", inventory, "of the cluster")->required();
  clean->callback([&] { verbs.chosen = [&] { return cli::clean(installation, inventory); }; });
}

void add_upgrade(CLI::App& app, Verbs& verbs, const cli::Installation& installation, cli::UpgradeCommand& command) {
  CLI::App* upgrade = app.add_subcommand("upgrade", "upgrade a cluster to another Kubernetes release, and follow the progress");
  upgrade->add_option("--to", command.to, "the release, such as v1.33.12")->required();
  upgrade->add_option("--proving-time", command.proving_time, "how long a new minor version first behaves like the previous one, such as 10m; 0s: not at all");
  upgrade->add_flag("--plan", command.plan_only, "print what would be replaced, and change nothing");
  upgrade->add_option("--name", command.name, "of the cluster");
  upgrade->callback([&] { verbs.chosen = [&] { return cli::upgrade(installation, command); }; });
}

void add_explore(CLI::App& app, Verbs& verbs, const cli::Installation& installation, cli::ExploreCommand& command, cli::ShrinkCommand& shrinking) {
  CLI::App* explore = app.add_subcommand("explore", "vary scenarios at random, and reduce each failure to the faults it needs");
  explore->add_option("scenario", command.scenarios, "names or files; default: all bundled ones");
  explore->add_option("--for", command.time, "how long to search, such as 30m; default: 10m, or as long as --runs takes");
  explore->add_option("--runs", command.runs, "stop after this many runs");
  explore->add_flag("--until-found", command.until_found, "stop at the first finding, once it has been reduced");
  explore->add_option("--shrink-runs", command.shrink_runs, "at most this many runs to reduce a finding; default: 150 on the simulator, 24 with processes");
  explore->add_option("--seed", command.seed, "of the variations")->check(check_seed);
  explore->add_option("--driver", command.driver, "sim (default), or process: real components on this machine")->transform(one_of(std::map<std::string, scenario::DriverName>{{"sim", scenario::DriverName::sim}, {"process", scenario::DriverName::process}}));
  add_assets(*explore, command.assets);
  explore->add_option("--own-controller", command.own_controller, "command that starts a controller of yours, which takes the place of the node healer; needs --driver=process");
  explore->add_option("--profile", command.profile, "timers: kubernetes, fast or sparse; default: mostly sparse, and now and then kubernetes; fast with --driver=process")->transform(one_of(profile_names()));
  explore->add_option("--jobs", command.jobs, "number of parallel runs; default: one per processor, or 1 with --driver=process")->check(CLI::Range(1, 1024));
  explore->add_option("--out", command.out, "folder for findings: a run directory for each, with its scenario");
  explore->add_flag("--quiet", command.quiet, "no progress");
  explore->callback([&] { verbs.chosen = [&] { return cli::explore_scenarios(installation, command); }; });
  CLI::App* shrink = app.add_subcommand("shrink", "find the fewest faults that still make a run fail");
  shrink->add_option("directory", shrinking.directory, "run directory of a failed run")->required();
  shrink->add_option("--out", shrinking.out, "folder for the smallest run; default: the directory's name with -small");
  shrink->callback([&] { verbs.chosen = [&] { return cli::shrink_run(installation, shrinking); }; });
}

void add_files(CLI::App& app, Verbs& verbs, const cli::Installation& installation, std::vector<std::string>& files, std::string& assets) {
  CLI::App* list = app.add_subcommand("list", "list scenarios, behaviours, faults, waivers or releases");
  list->add_option("what", files, "scenarios (default); behaviours; faults: which driver supports which, and why not; waivers: what can excuse a violation, and for how long; releases: those in --assets, and which upgrades are allowed")
      ->check(CLI::IsMember({"scenarios", "behaviours", "faults", "waivers", "releases"}));
  list->add_option("--assets", assets, "for releases: DIR with DIR/<version>/kube-apiserver and the like");
  list->callback([&] {
    verbs.chosen = [&] {
      if (!files.empty() && files.front() == "releases") return cli::list_releases(assets);
      if (!files.empty() && files.front() == "faults") return cli::list_faults(std::cout);
      if (!files.empty() && files.front() == "waivers") return std::cout << cli::waiver_table() << std::flush ? 0 : 1;
      const auto found = scenario::find_scenarios(installation.scenario_folder);
      const bool behaviours = !files.empty() && files.front() == "behaviours";
      const scenario::Columns columns = ::isatty(STDOUT_FILENO) != 0 ? cli::columns_of_terminal(STDOUT_FILENO) : 0;
      return behaviours ? scenario::list_behaviours_and_runs(found, cli::find_last_runs("run"), std::cout, std::cerr, columns) : scenario::list_scenarios(found, std::cout, std::cerr, columns);
    };
  });
  CLI::App* validate = app.add_subcommand("validate", "check scenario files");
  validate->add_option("file", files, "scenario files")->required();
  validate->callback([&] { verbs.chosen = [&] { return scenario::validate_files(files, std::cout, std::cerr); }; });
  CLI::App* check = app.add_subcommand("check", "judge recorded runs again from their files; or check one history file of any system");
  check->add_option("path", files, "run directories, or history files: history.jsonl, or a register or map history from Jepsen or Porcupine (log, EDN or JSON)")->required();
  CLI::Option* failed_cas = check->add_option_function<std::string>("--failed-cas", [](const std::string&) {}, "what :fail says of a cas in a log: no_effect (default, as Jepsen means it), or mismatch: its comparison did not match")
                                ->check(CLI::IsMember({"no_effect", "mismatch"}));
  CLI::Option* verbose = check->add_flag("--verbose")->description("list every guarantee, and every violation that was waived");
  check->callback([&verbs, &files, failed_cas, verbose] {
    const bool mismatch = failed_cas->count() > 0 && failed_cas->as<std::string>() == "mismatch";
    verbs.chosen = [&files, mismatch, verbose] { return cli::check_recorded(files, mismatch ? check::FailedCas::mismatch : check::FailedCas::no_effect, verbose->count() > 0); };
  });
  CLI::App* doctor = app.add_subcommand("doctor", "show what this machine supports, what is missing, and how to fix it");
  doctor->add_option("--assets", assets, "list the real binaries below DIR, with their versions");
  doctor->callback([&] { verbs.chosen = [&] { return cli::doctor(installation, assets); }; });
}

/// For the shell and for who installs skidpad.
void add_descriptions(CLI::App& app, Verbs& verbs, std::string& shell) {
  CLI::App* completion = app.add_subcommand("completion", "print shell completion for skidpad: source <(skidpad completion bash)");
  completion->add_option("shell", shell, "bash or zsh")->required()->check(CLI::IsMember({"bash", "zsh"}));
  completion->callback([&] { verbs.chosen = [&] { return std::cout << cli::completion_script(shell), 0; }; });
  CLI::App* manual = app.add_subcommand("manual", "print this as a manual page")->group("");
  manual->callback([&] { verbs.chosen = [&] { return std::cout << cli::manual_page(app, cli::version), 0; }; });
}

int offer_words(const CLI::App& app, const cli::Installation& installation, std::vector<std::string> words) {
  const auto scenarios = [&] {
    std::vector<std::string> names;
    for (const std::string& file : scenario::find_scenarios(installation.scenario_folder)) names.push_back(std::filesystem::path(file).stem());
    return names;
  };
  for (const std::string& word : cli::complete(app, std::move(words), {{"scenario", scenarios}})) runtime::print_line(std::cout, word);
  return 0;
}

/// A file opened later would take the place of a closed standard stream, and what is printed would land in it.
void open_standard_streams() {
  for (int stream = 0; stream <= 2; ++stream) {
    if (::fcntl(stream, F_GETFD) < 0) (void)::open("/dev/null", O_RDWR);
  }
}

/// For a mistyped verb or flag: what is near it, as ", did you mean ...?".
std::string suggestion(const CLI::App& app, const std::string& word) {
  std::vector<std::string> names;
  const std::vector<CLI::App*> chosen = app.get_subcommands();
  if (word.starts_with("--")) {
    for (const CLI::Option* option : (chosen.empty() ? &app : chosen.front())->get_options()) {
      for (const std::string& name : option->get_lnames()) names.push_back("--" + name);
    }
  } else if (chosen.empty()) {
    for (const CLI::App* verb : app.get_subcommands([](const CLI::App*) { return true; })) names.push_back(verb->get_name());
  }
  const auto near = language::nearest(word, std::vector<std::string_view>(names.begin(), names.end()));
  return near.empty() ? "" : ", did you mean " + std::string(near) + "?";
}

int help_on(const CLI::App& app, const std::string& verb) {
  for (const CLI::App* known : app.get_subcommands([](const CLI::App*) { return true; })) {
    if (known->get_name() == verb) return std::cout << known->help("skidpad"), 0;
  }
  return std::cout << app.help(), 0;
}

int run_main(int argument_count, char** arguments) {
  const cli::Installation installation = cli::find_installation(arguments[0]);
  CLI::App app("skidpad: a proving ground for self-driving clusters");
  app.set_version_flag("--version", std::string("skidpad ") + cli::version);
  app.footer("Exit codes: 0 pass, 1 fail, 2 unknown, 3 not applicable, 64 bad input");
  app.require_subcommand(0, 1);
  Verbs verbs;
  cli::RunCommand run;
  cli::UpCommand up;
  cli::UpgradeCommand upgrade;
  std::string profile;
  std::vector<std::string> files;
  std::string assets;
  add_run(app, verbs, installation, run, profile);
  add_up(app, verbs, installation, up);
  add_upgrade(app, verbs, installation, upgrade);
  driver::adopted::DiscoveryOptions discovery;
  std::string inventory;
  add_adoption(app, verbs, installation, discovery, inventory);
  cli::ExploreCommand explore;
  cli::ShrinkCommand shrink;
  add_explore(app, verbs, installation, explore, shrink);
  add_files(app, verbs, installation, files, assets);
  cli::add_gate(app, installation, verbs.chosen);
  cli::MatrixCommand matrix;
  cli::MergeCommand merge;
  cli::add_matrix(app, verbs.chosen, installation, matrix, merge);
  cli::add_catalog(app, verbs.chosen);
  cli::add_bundle(app, installation, verbs.chosen);
  cli::add_trend(app, verbs.chosen);
  cli::add_serve(app, verbs.chosen);
  cli::add_power(app, verbs.chosen);
  std::string shell;
  add_descriptions(app, verbs, shell);
  if (argument_count > 1 && std::string_view(arguments[1]) == cli::completion_verb) return offer_words(app, installation, {arguments + 2, arguments + argument_count});
  if (argument_count > 1 && std::string_view(arguments[1]) == "help") return help_on(app, argument_count > 2 ? arguments[2] : "");
  try {
    app.parse(argument_count, arguments);
  } catch (const CLI::ExtrasError& error) {
    const std::string text = error.what();  // "The following argument was not expected: rn"
    std::istringstream words(text.substr(text.rfind(": ") + 2));
    std::string hint;
    for (std::string word; hint.empty() && words >> word;) hint = suggestion(app, word.substr(0, word.find('=')));
    throw UsageError("skidpad: " + text + hint);
  } catch (const CLI::ParseError& error) {
    if (error.get_exit_code() == 0) return app.exit(error);
    throw UsageError(std::string("skidpad: ") + error.what());
  }
  if (!verbs.chosen) throw UsageError("skidpad: a verb is missing; expected one of run, list, validate, check, up, upgrade, status, down, discover, clean, doctor (skidpad --help says more)");
  return verbs.chosen();
}

}  // namespace

int command_line_main(int argument_count, char** arguments) {
  open_standard_streams();
  // The two halves of driver process that are this program again, under hidden verbs.
  if (argument_count > 1 && std::string_view(arguments[1]) == "supervisor") {
    return driver::process::supervisor_main(std::vector<std::string>(arguments + 2, arguments + argument_count));
  }
  if (argument_count > 1 && std::string_view(arguments[1]) == "node-init") {
    return driver::process::node_init_main(std::vector<std::string>(arguments + 2, arguments + argument_count));
  }
  try {
    if (argument_count == 3 && std::string_view(arguments[1]) == cli::follow_verb) return cli::CatalogCopy(arguments[2]).keep_up_to_date();
    return run_main(argument_count, arguments);
  } catch (const UsageError& error) {
    std::cerr << "error: " << runtime::printable(error.what()) << std::endl;
    return 64;
  } catch (const runtime::Cancelled&) {
    return 130;
  } catch (const std::exception& error) {
    std::cerr << "error: " << runtime::printable(error.what()) << std::endl;
    return 2;
  }
}

}  // namespace skidpad::cli
