// The options of up, status, upgrade and down, and of discover, clean and power.
#include "harness/cli/existing/adopt_command.hpp"
#include "harness/cli/existing/discover_command.hpp"
#include "harness/cli/flags.hpp"
#include "harness/cli/power_command.hpp"
#include "harness/cli/up_command.hpp"
#include "harness/cli/upgrade_command.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::cli {
namespace {

void add_cluster_name(CLI::App& command, std::string& name) {
  name = UpCommand().name;
  add_value(command, "--name NAME", name, "Name of the cluster. Default: " + name + ".");
}

void add_up(const Commands& commands) {
  const auto [command, values] = commands.add<UpCommand>("up", "Create a cluster on this host to use with kubectl.", up);
  command.footer("The command prints a line that sets KUBECONFIG. The cluster keeps running until `skidpad down`.");
  add_cluster_name(command, values.name);
  command
      .add_option_function<std::string>("--driver", [](const std::string&) {},
                                        "Where the cluster runs. Default: process, which is the only choice.")
      ->check(one_of({"process"}));
  add_choice<cluster::TopologyType>(command, "--topology", values.topology,
                                    "Layout of the cluster: a single node, etcd and the control plane on the same nodes, or each on its "
                                    "own nodes. Default: overlapping-planes.")
      ->each([&is_default = values.is_default_topology](const std::string&) { is_default = false; });
  add_choice<scenario::Hosting>(
      command, "--hosting", values.hosting,
      "Whether the control plane runs as static pods or as workloads of the cluster itself. Default: static_pods.");
  add_value(command, "--workers N", values.workers, "Number of worker nodes in addition to the control plane, up to 200. Default: 2.")
      ->check(CLI::Range(0, 200));
  command.add_option("--profile", values.profile, "Timer profile of the cluster. Default: fast, or eased with real Kubernetes binaries.")
      ->check(CLI::Validator("{fast,eased,kubernetes}"));
  command.add_flag_callback("--no-healer", [&healer = values.healer] { healer = false; }, "Do not run the node healer.");
  command.add_flag("--health-checks", values.health_checks,
                   "Run the health checker and its agents, for HealthCheck and ScalePolicy objects.");
  add_own_controller(command, values.own_controller);
  add_value(command, "--template DIR", values.template_folder, "Make the cluster from this version of a catalog template.");
  add_template_inputs(command, values.template_inputs);
  add_value(command, "--catalog SOURCE", values.catalog,
            "Offer the cluster the versions in this catalog: a directory, a git repository or a URL.");
  add_value(command, "--catalog-branch NAME", values.catalog_branch,
            "Branch of the catalog's git repository. Default: its default branch.");
  add_assets(command, values.assets);
  add_isolation(command, values.isolation);
}

void add_status(const Commands& commands) {
  const auto [command, name] = commands.add<std::string>("status", "Show the nodes, machines and components of a local cluster.", status);
  add_cluster_name(command, name);
}

void add_upgrade(const Commands& commands) {
  const auto [command, values] = commands.add<UpgradeCommand>("upgrade", "Upgrade a local cluster to another Kubernetes release.", upgrade);
  command.footer(
      "The upgrade continues if you interrupt this command. The exit code is 1 if the version operator rejects the upgrade or rolls it "
      "back.");
  add_value(command, "--to VERSION", values.to, "Release to upgrade to, such as v1.33.12.")->required();
  add_value(command, "--proving-time DURATION", values.proving_time,
            "How long a new minor version first emulates the previous one, such as 10m. Use 0s to skip this step. Default: the version "
            "operator's setting.");
  command.add_flag("--dry-run", values.plan_only, "Print what would be replaced without changing anything.");
  command.add_flag("--plan", values.plan_only)->group("");  // the former name
  add_cluster_name(command, values.name);
}

void add_down(const Commands& commands) {
  const auto [command, name] = commands.add<std::string>("down", "Delete a local cluster and everything that belongs to it.", down);
  add_cluster_name(command, name);
}

void add_discover(const Commands& commands) {
  const auto [command, values] = commands.add<DiscoverCommand>("discover", "Write the inventory of an existing cluster.", discover_cluster);
  command.footer("The cluster is only read. Review the inventory, then pass it to `skidpad run --driver remote`.");
  driver::adopted::DiscoveryOptions& options = values.options;
  add_value(command, "--out FILE", values.out, "New file for the inventory. Default: standard output.");
  add_value(command, "--kubeconfig FILE", options.kubeconfig, "Kubeconfig of the cluster. Default: `$KUBECONFIG`, or ~/.kube/config.");
  add_value(command, "--context NAME", options.context, "Context in the kubeconfig. Default: the current context.");
  add_value(command, "--name NAME", options.name,
            "Name that runs must confirm with --allow-cluster. Default: the cluster's name in the kubeconfig.");
  add_value(
      command, "--ssh-user NAME", options.ssh.user,
      "SSH user on every node. A user other than root needs sudo without a password. Default: as in your SSH configuration, or root.");
  add_value(command, "--ssh-port PORT", options.ssh.port, "SSH port on every node. Default: as in your SSH configuration, or 22.")
      ->check(CLI::Range(1, 65535));
  add_value(command, "--ssh-key FILE", options.ssh.identity_file, "Private key for SSH. Default: the keys that ssh finds by itself.");
  add_value(command, "--ssh-known-hosts FILE", options.ssh.known_hosts_file,
            "File with the host keys of the nodes. Default: your known_hosts file.");
  command.add_flag("--api-only", options.is_api_only, "Mark every node with `access: none`, as for Talos or a managed cluster.")
      ->excludes("--ssh-user", "--ssh-port", "--ssh-key", "--ssh-known-hosts");
}

void add_clean(const Commands& commands) {
  const auto [command, cluster] = commands.add<AdoptOptions>("clean", "Undo what a killed run left behind on an existing cluster.", clean);
  add_value(command, "--inventory FILE", cluster.inventory, "Inventory of the cluster.");
  add_value(command, "--kubeconfig FILE", cluster.kubeconfig, "Kubeconfig of the cluster, after a run that had no inventory.");
  add_value(command, "--context NAME", cluster.context, "Context in the kubeconfig. Default: the current context.");
}

void add_power(const Commands& commands) {
  const auto [command, values] =
      commands.add<PowerCommand>("power", "Switch a machine on or off through Redfish, or show its power state.", switch_power);
  command.add_option("what", values.verb, "What to do: on, off or status. Switching off cuts the power without a shutdown.")
      ->required()
      ->check(one_of({"on", "off", "status"}));
  add_value(command, "--redfish URL", values.access.url, "Address of the machine's management controller (BMC), such as https://cp-1-bmc.")
      ->required();
  add_value(command, "--user NAME", values.access.user, "User on the management controller. Needs --password-file.");
  add_value(command, "--password-file FILE", values.access.password_file, "File whose first line is the user's password.");
  add_value(command, "--system PATH", values.access.system,
            "Redfish path of the machine, such as /redfish/v1/Systems/1. Default: the controller's only system.");
  add_value(command, "--ca-file FILE", values.access.ca_file, "Certificate authorities to trust. Default: those that this host trusts.");
  command.add_flag("--insecure", values.access.insecure, "Do not verify the controller's certificate.");
}

}  // namespace

void add_local_cluster_commands(const Commands& commands) {
  add_up(commands);
  add_status(commands);
  add_upgrade(commands);
  add_down(commands);
}

void add_existing_cluster_commands(const Commands& commands) {
  add_discover(commands);
  add_clean(commands);
  add_power(commands);
}

}  // namespace skidpad::cli
