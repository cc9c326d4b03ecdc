#include "harness/cli/up_command.hpp"

#include <chrono>
#include <filesystem>
#include <fstream>
#include <iostream>

#include "harness/catalog/catalog.hpp"
#include "harness/check/describe.hpp"
#include "harness/cli/catalog/catalog_copy.hpp"
#include "harness/cli/doctor.hpp"
#include "harness/cli/run/own_images.hpp"
#include "harness/cli/run/own_program.hpp"
#include "harness/cli/releases.hpp"
#include "harness/cli/catalog/up_template.hpp"
#include "harness/client/kubernetes/cluster_topology.hpp"
#include "harness/client/machines/configuration.hpp"
#include "harness/cluster/addon.hpp"
#include "harness/cluster/cluster_maker.hpp"
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/cluster/own_controller.hpp"
#include "harness/cluster/templated_cluster.hpp"
#include "harness/driver/process/host_features.hpp"
#include "harness/driver/process/package_advice.hpp"
#include "harness/driver/process/sweep.hpp"
#include "harness/driver/process/system_call.hpp"
#include "harness/driver/rest_client.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/own_program.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using driver::process::ProcessDriver;
using runtime::Task;
using namespace std::chrono_literals;

void delete_tree(const std::string& path) {
  const auto deleted = driver::process::remove_tree(path);
  if (!deleted) throw std::runtime_error(deleted.error().message);
}

/// Afterwards the command names the folder as machines find it: the catalog itself, or a copy of what is elsewhere.
catalog::Catalog open_catalog(UpCommand& command, const CatalogCopy& copy) {
  const catalog::Location location = locate_catalog(command.catalog, command.catalog_branch, "--catalog");
  const bool is_folder = location.kind == catalog::SourceKind::folder;
  if (!is_folder) copy.make(location);
  std::error_code ignored;
  const fs::path folder = is_folder ? fs::canonical(location.address, ignored) : fs::path(copy.folder());
  runtime::RealDisk disk;
  auto read = catalog::read_catalog(disk, folder.empty() ? location.address : folder.string());
  if (!read) throw UsageError("--catalog: " + read.error().message);
  command.catalog = folder;
  command.catalog_branch.clear();
  return std::move(read.value());
}

cluster::ClusterSpec spec_of(const UpCommand& command, const Assets& assets) {
  cluster::ClusterSpec spec;
  spec.topology = command.topology;
  spec.self_hosted = command.hosting == scenario::Hosting::self_hosted;
  spec.worker_count = command.workers;
  spec.release = assets.release;
  if (command.health_checks) spec.controllers["health_checker"] = language::default_settings(cluster::find_addon("health-checker")->keys);
  if (command.healer && command.own_controller.empty()) spec.controllers["node_healer"] = language::default_settings(cluster::find_addon("node-healer")->keys);
  spec.controllers["version_operator"] = language::default_settings(cluster::find_addon("version-operator")->keys);
  spec.controllers["version_operator"].set("manages_objects", true);
  if (!command.catalog.empty()) spec.controllers["catalog"].set(cluster::catalog_source_setting, command.catalog);
  const std::string profile = profile_of(assets, command.profile, "fast");
  if (!history::timers_by_name(profile, spec.timers)) {
    throw UsageError("--profile: \"" + profile + "\" is not a timer profile; expected fast, eased or kubernetes");
  }
  if (command.topology == cluster::TopologyType::standalone) spec.etcd_count = spec.control_plane_count = 1;
  if (command.topology == cluster::TopologyType::separated_planes) spec.control_plane_count = 2;
  return spec;
}

/// The planes' addresses are known before there are machines; see cluster_plan.hpp.
std::string api_servers_of(const cluster::ClusterSpec& spec) {
  const cluster::ClusterPlan plan = cluster::plan_cluster(spec);
  std::string all;
  for (const cluster::NodePlan* node : plan.control_plane_nodes()) {
    all += (all.empty() ? "" : ",") + node->address + ":" + std::to_string(plan.apiserver_port);
  }
  return all;
}

/// That a catalog's templates stand for.
std::set<std::string> releases_in(const catalog::Catalog& offered) {
  std::set<std::string> releases;
  for (const catalog::Template& one : offered.templates) {
    for (const catalog::TemplateVersion& version : one.versions) {
      if (const std::string release = version.release(); cluster::release_rule().matches(release)) releases.insert(release);
    }
  }
  return releases;
}

/// Those to which the cluster can be upgraded later: what others built, or else what ours can stand for.
std::vector<cluster::KubernetesRelease> releases_for(const UpCommand& command, const Assets& assets, const catalog::Catalog& offered, driver::process::Programs& programs) {
  std::vector<cluster::KubernetesRelease> releases;
  if (assets.components.contains("kube-apiserver") && !command.assets.directory.empty()) {
    std::vector<std::string> notes;
    releases = find_releases(command.assets.directory, notes);
    for (const std::string& note : notes) std::cerr << "note: " << runtime::printable(note) << std::endl;
    for (const cluster::KubernetesRelease& release : releases) {
      for (const auto& [name, component] : release.components) show(component.executable, programs);
    }
  } else {
    releases = cluster::releases_after(cluster::parse_version(assets.release).value());
    for (const std::string& version : releases_in(offered)) {
      const auto is_it = [&version](const cluster::KubernetesRelease& release) { return release.version == version; };
      if (std::none_of(releases.begin(), releases.end(), is_it)) releases.push_back({.version = version});
    }
  }
  std::erase_if(releases, [&](const cluster::KubernetesRelease& release) { return release.version == assets.release; });
  return releases;
}

constexpr char binaries_file[] = "binaries.json";
/// Of a cluster that did not come up, beside its directory; no cluster may have such a name.
constexpr char logs_suffix[] = ".logs";

/// Of a cluster that did not come up: all but its logs.
Task<void> take_away(ProcessDriver& driver) {
  const driver::Leftovers leftovers = co_await driver.tear_down();
  const auto left = leftovers.found.find("could_not_be_removed");
  if (left == leftovers.found.end()) co_return;
  for (const Json& what : *left) std::cerr << "still there: " << runtime::printable(what.get<std::string>()) << std::endl;
}

Task<void> make(ProcessDriver& driver, cluster::ClusterSpec spec, std::string kubeconfig_path, std::uint16_t forward_port, runtime::Result<void>& result) {
  runtime::Runtime& runtime = driver.runtime();
  auto rendered = cluster::render_assets(spec, runtime.pki(), runtime.random());
  if (!rendered) {
    result = rendered.error();
    co_return;
  }
  const cluster::ClusterAssets assets = std::move(rendered.value());
  client::Kubeconfig for_user = assets.admin;
  if (forward_port != 0) for_user.servers = {"https://127.0.0.1:" + std::to_string(forward_port)};
  auto written = runtime.disk().write_atomically(kubeconfig_path, client::write_kubeconfig(for_user), 0600);
  if (!written) {
    result = written.error();
    co_return;
  }
  client::KubernetesClient admin(runtime, assets.admin);
  cluster::MakeOptions options;
  options.hopeless = [&driver] { return driver.component_failure() ? driver.component_failure()->headline : std::string(); };
  options.progress = [begun = runtime.now(), &runtime](std::string_view step) {
    std::cerr << "  " << step << " ready after " << check::describe(runtime.now() - begun) << std::endl;
  };
  result = co_await cluster::make_cluster(runtime, driver.machines(), admin, assets, std::move(options));
  if (result && spec.blueprint) result = co_await cluster::create_template_objects(admin, *spec.blueprint);
}

}  // namespace

std::string directory_of(const Installation& installation, const std::string& name) {
  const bool plain = !name.empty() && name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos;
  if (!plain) throw UsageError("--name: \"" + name + "\" is not a name; expected lower-case letters, digits and '-'");
  return installation.state_directory + "/" + name;
}

int up(const Installation& installation, const UpCommand& asked) {
  UpCommand command = asked;
  const std::string directory = directory_of(installation, command.name);
  if (driver::process::read_supervisor_state(directory)) {
    throw UsageError("a cluster named " + command.name + " is already up; expected another --name, or first: skidpad down --name=" + command.name);
  }
  require_template(command.template_folder, command.template_inputs);
  std::optional<ChosenTemplate> chosen;
  if (!command.template_folder.empty()) command.assets = chosen.emplace(command.template_folder, command.template_inputs).with_release(command.assets);
  scenario::Scenario own_images;
  add_images(command.template_inputs, own_images);
  if (const std::string missing = missing_oci_runtime(own_images); !missing.empty()) throw std::runtime_error(missing);
  const Assets assets = find_assets(command.assets);
  const CatalogCopy copy(directory);
  const catalog::Catalog offered = command.catalog.empty() ? catalog::Catalog() : open_catalog(command, copy);
  cluster::ClusterSpec spec = spec_of(command, assets);
  if (chosen) take_template(*chosen, command, assets, own_images.images, spec);
  if (!own_images.images.empty()) spec.for_applications = true;
  driver::process::Programs programs = programs_of(installation);
  if (programs.components.at("etcd").executable.empty() && !assets.components.contains("etcd")) {
    throw std::runtime_error("etcd is missing; fix: " + driver::process::install_advice("etcd"));
  }
  if (assets.components.contains("kubelet") && spec.worker_count == 0) {
    throw UsageError("kubelet: a real one runs worker nodes, and there is none; expected --workers=1 or more");
  }
  apply(assets, programs);
  if (!command.own_controller.empty()) {
    const language::Settings own = scenario::own_controller_by(command.own_controller, fs::current_path());
    install_own_controller(own, programs);
    spec.controllers[cluster::own_controller_word] = own;
  }
  spec.releases = releases_for(command, assets, offered, programs);
  if (!command.catalog.empty()) {
    const bool is_built_elsewhere = assets.components.contains("kube-apiserver") && !command.assets.directory.empty();
    spec.new_releases_from = is_built_elsewhere ? fs::absolute(command.assets.directory).lexically_normal().string() : cluster::any_release;
    if (is_built_elsewhere) programs.watched_paths.push_back(spec.new_releases_from);
  }
  // Machines on loopback addresses are reached without a way in.
  const std::string why_not_isolated = command.isolation == "auto" ? driver::process::detect().why_not_isolated() : "";
  const bool isolated = command.isolation != "loopback" && why_not_isolated.empty();
  if (!isolated && (spec.control_plane_count > 1 || spec.etcd_count > 1)) {
    throw std::runtime_error("without network namespaces all machines share one 127.0.0.1, and several control-plane nodes do not come up; " +
                             (why_not_isolated.empty() ? "fix: leave out --isolation" : why_not_isolated) + "; or: skidpad up --topology=standalone");
  }
  if (isolated && !spec.self_hosted) spec.controllers.try_emplace("plane_mover");
  const bool is_copied = command.catalog == copy.folder();
  if (!command.catalog.empty()) programs.watched_paths.push_back(is_copied ? copy.directory() : command.catalog);
  driver::process::sweep_abandoned();
  const std::string logs = directory + logs_suffix;
  delete_tree(directory);
  delete_tree(logs);
  fs::create_directories(directory);
  driver::process::ProcessDriverOptions options;
  options.programs = std::move(programs);
  install_own_images(own_images, options);
  options.state_directory = directory;
  options.isolation = command.isolation;
  options.provisioning_delay = runtime::Duration::zero();
  options.die_with_parent = false;
  options.log_directory = logs;
  if (isolated) options.forwards.push_back("0=" + api_servers_of(spec));
  std::cerr << "cluster " << command.name << ": " << language::to_word(spec.topology) << ", " << spec.worker_count << " workers, timers " << spec.timers.profile
            << std::endl;
  tell_foreign(assets);
  const driver::process::Programs used = options.programs;
  options.programs.components["skidpad"].executable = installation.executable;  // an image for `skidpad matrix --engine=kubernetes`
  if (is_copied) copy.follow(installation.executable);
  auto started = ProcessDriver::start(std::move(options));
  if (!started) {
    copy.remove();
    throw std::runtime_error(started.error().message);
  }
  ProcessDriver& driver = *started.value();
  if (!busy_host().empty()) std::cerr << "limit: " << busy_host() << std::endl;
  for (const std::string& limit : driver.limits()) std::cerr << "limit: " << runtime::printable(limit) << std::endl;
  driver.prepare(spec);
  const auto& ports = driver.supervisor().forward_ports;
  runtime::Result<void> made = runtime::success();
  const std::string kubeconfig = directory + "/kubeconfig";
  try {
    driver.run(make(driver, spec, kubeconfig, ports.empty() ? 0 : ports.front(), made));
    if (!made) {
      if (!tell_failure(driver)) std::cerr << "error: " << runtime::printable(made.error().message) << std::endl;
      driver.run(take_away(driver));
      copy.remove();
      std::cerr << "logs: " << runtime::printable(logs) << std::endl;
      return 1;
    }
  } catch (const runtime::Cancelled&) {
    // Half a cluster is of no use to anybody.
    (void)driver::process::sweep(directory, driver::process::LivingSupervisor::stop);
    delete_tree(directory);
    copy.remove();
    throw;
  }
  keep_template(spec, directory);
  // Last: reading every program for its hash would be part of the start.
  std::ofstream(directory + "/" + binaries_file) << history::to_json(binaries_of(used, spec.release)).dump(2) << "\n";
  if (find_on_path("kubectl").empty()) std::cerr << "limit: kubectl is not on PATH; fix: " << driver::process::install_advice("kubectl") << std::endl;
  if (!command.catalog.empty()) std::cerr << "offers: kubectl get clustertemplate" << std::endl;
  std::cout << "export KUBECONFIG=" << runtime::printable(kubeconfig) << std::endl;
  return 0;
}

namespace {

Task<void> tell_machines(ProcessDriver& driver, int& code) {
  auto machines = co_await driver.machines().list();
  if (!machines) {
    std::cerr << "error: " << runtime::printable(machines.error().message) << std::endl;
    code = 1;
    co_return;
  }
  std::printf("%-24s %-14s %-12s %s\n", "MACHINE", "ADDRESS", "STATE", "ROLE");
  for (const auto& machine : machines.value()) {
    std::string role = label_of(machine, "role");
    if (role != "etcd" && is_marked(machine, "etcd")) role += ",etcd";
    std::printf("%-24s %-14s %-12s %s\n", machine.spec.name.c_str(), machine.spec.address.c_str(),
                std::string(client::machines::name(machine.state)).c_str(), role.c_str());
  }
}

}  // namespace

namespace {

/// Nothing for a cluster whose planes cannot move.
void tell_topology(const client::Kubeconfig& config) {
  const auto object = driver::rest_get(config, "/apis/skidpad.dev/v1/clustertopologies/" + std::string(client::cluster_topology_name), 5s);
  if (!object) return;
  const auto text = [&object](const char* part, const char* field) { return runtime::printable(runtime::text_at(object.value(), {part, field})); };
  const bool is_answered = runtime::find(object.value(), {"status", "observedGeneration"}) == runtime::find(object.value(), {"metadata", "generation"});
  const std::string message = text("status", "message"), state = text("status", "phase") + (message.empty() ? "" : ", " + message);
  std::printf("topology %s: %s\n", text("spec", "type").c_str(), is_answered ? state.c_str() : "requested");
}

/// The nodes as a user of the kubeconfig sees them.
int tell_nodes(const std::string& kubeconfig_path) {
  std::ifstream file(kubeconfig_path);
  const std::string text((std::istreambuf_iterator<char>(file)), std::istreambuf_iterator<char>());
  runtime::RealRuntime runtime;
  auto config = client::parse_kubeconfig(text, runtime.disk(), fs::path(kubeconfig_path).parent_path().string());
  if (!config) {
    std::cerr << "error: " << runtime::printable(kubeconfig_path) << ": " << runtime::printable(config.error().message) << std::endl;
    return 1;
  }
  auto nodes = driver::rest_get(config.value(), "/api/v1/nodes", 5s);
  if (!nodes) {
    std::cerr << "error: " << runtime::printable(nodes.error().message) << std::endl;
    return 1;
  }
  tell_topology(config.value());
  std::printf("%-24s %-10s %s\n", "NODE", "READY", "VERSION");
  int code = 0;
  for (const Json& node : runtime::list_at(nodes.value(), {"items"})) {
    const std::string ready = client::condition_status(node, "Ready");
    if (ready != "True") code = 1;
    std::printf("%-24s %-10s %s\n", client::name_of(node).c_str(), ready.c_str(), runtime::printable(runtime::text_at(node, {"status", "nodeInfo", "kubeletVersion"})).c_str());
  }
  return code;
}

}  // namespace

namespace {

/// Which program each component of the cluster is: what `up` wrote down.
void tell_binaries(const std::string& directory) {
  std::ifstream file(directory + "/" + binaries_file);
  const std::string text((std::istreambuf_iterator<char>(file)), std::istreambuf_iterator<char>());
  const auto json = runtime::parse_json(text);
  if (!json) return;  // a cluster of an earlier build
  std::printf("%-24s %-12s %-12s %-14s %s\n", "COMPONENT", "VERSION", "WHOSE", "SHA256", "PATH");
  for (const auto& [name, binary] : history::binaries_from_json(json.value(), directory + "/" + binaries_file)) {
    std::printf("%-24s %-12s %-12s %-14s %s\n", name.c_str(), runtime::printable(binary.version).c_str(), binary.owner.c_str(), binary.sha256.substr(0, 12).c_str(), runtime::printable(binary.path).c_str());
  }
}

}  // namespace

int status(const Installation& installation, const std::string& name) {
  const std::string directory = directory_of(installation, name);
  const auto supervisor = driver::process::read_supervisor_state(directory);
  if (!supervisor) {
    std::cout << "cluster " << name << " is not up" << std::endl;
    return 1;
  }
  if (const auto gained = driver::process::gain_cluster_privileges(supervisor.value()); !gained) throw std::runtime_error(gained.error().message);
  // From outside first: afterwards this process is inside the cluster's network.
  int code = tell_nodes(directory + "/kubeconfig");
  auto joined = ProcessDriver::join(directory);
  if (!joined) throw std::runtime_error(joined.error().message);
  joined.value()->run(tell_machines(*joined.value(), code));
  tell_binaries(directory);
  std::fflush(stdout);
  if (const std::string catalog = CatalogCopy(directory).state(); !catalog.empty()) std::cout << "catalog " << runtime::printable(catalog) << "\n";
  std::cout << "export KUBECONFIG=" << runtime::printable(directory) << "/kubeconfig" << std::endl;
  return code;
}

namespace {

/// "; up: a, b", or "".
std::string others_up(const Installation& installation) {
  std::string names;
  std::error_code error;
  for (fs::directory_iterator at(installation.state_directory, error), end; !error && at != end; at.increment(error)) {
    if (driver::process::read_supervisor_state(at->path().string())) names += (names.empty() ? "; up: " : ", ") + at->path().filename().string();
  }
  return names;
}

}  // namespace

int down(const Installation& installation, const std::string& name) {
  const std::string directory = directory_of(installation, name);
  std::vector<std::string> remaining;
  const bool was_there = fs::exists(directory);
  if (was_there) {
    auto swept = driver::process::sweep(directory, driver::process::LivingSupervisor::stop);
    if (!swept) throw std::runtime_error(swept.error().message);
    remaining = swept.value().remaining;
    if (remaining.empty()) delete_tree(directory);
  }
  delete_tree(directory + logs_suffix);
  CatalogCopy(directory).remove();
  const driver::process::SweepReport abandoned = driver::process::sweep_abandoned();
  remaining.insert(remaining.end(), abandoned.remaining.begin(), abandoned.remaining.end());
  for (const std::string& what : remaining) std::cerr << "still there: " << runtime::printable(what) << std::endl;
  if (!remaining.empty()) std::cerr << "try again in a while: skidpad down --name " << name << std::endl;
  else if (was_there) std::cout << "cluster " << name << " is down, nothing left" << std::endl;
  else std::cout << "there was no cluster " << name << others_up(installation) << std::endl;
  return remaining.empty() ? 0 : 1;
}

}  // namespace skidpad::cli
