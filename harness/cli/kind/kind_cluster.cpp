#include "harness/cli/kind/kind_cluster.hpp"

#include <signal.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <iostream>
#include <set>
#include <sstream>

#include "harness/cli/kind/kind_needs.hpp"
#include "harness/cli/kind/kind_tools.hpp"
#include "harness/cluster/addon.hpp"
#include "harness/driver/adopted/discovery.hpp"
#include "harness/driver/images/tar_stream.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

/// The name prefix of clusters that runs create. The creator's process ID follows, to identify clusters that a killed process left.
constexpr std::string_view made_prefix = "skidpad-run-";

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

bool is_abandoned(const std::string& name) {
  const std::string process = name.starts_with(made_prefix) ? name.substr(made_prefix.size()) : "";
  const bool is_number = !process.empty() && process.size() < 10 && process.find_first_not_of("0123456789") == std::string::npos;
  return is_number && (std::stoi(process) == ::getpid() || (::kill(std::stoi(process), 0) != 0 && errno != EPERM));
}

std::string own_cluster_name() { return std::string(made_prefix) + std::to_string(::getpid()); }

std::string folder_of_cluster(const Installation& installation, const std::string& name) {
  return fs::absolute(installation.state_directory) / "kind" / name;
}

/// The Kubernetes minor version in the node image, or a lower bound for it.
int least_minor(const std::string& kind, const std::string& image) {
  if (!image.empty()) {
    const std::string tagged = image.substr(0, image.find('@'));
    const auto release = runtime::parse_version(tagged.substr(tagged.rfind(':') + 1));
    return release ? static_cast<int>(release.value().minor) : 0;
  }
  const std::vector<std::string> told = lines_of(run_tool({kind, "version", "--quiet"}).output);
  const auto own = runtime::parse_version(told.empty() ? "" : told.front());
  return own && own.value().minor >= 26 ? 32 : 0;  // kind 0.26 came with Kubernetes 1.32
}

constexpr const char* scenario_archive_prefix = "scenario-";

}  // namespace

std::string own_image() { return "skidpad:" + std::string(version) + "-run"; }

KindCluster::KindCluster(const Installation& installation, KindOptions options)
    : installation_(installation),
      options_(std::move(options)),
      program_(find_kind()),
      engine_(find_engine()),
      directory_(folder_of_cluster(installation, own_cluster_name())) {
  if (options_.name.empty()) require_kind_needs(runtime::list_at(kind_config(installation_, options_.shape, 0), {"nodes"}).size());
  const std::vector<std::string> there = lines_of(must_run({program_, "get", "clusters"}, "listing kind's clusters"));
  if (!options_.name.empty() && std::find(there.begin(), there.end(), options_.name) == there.end()) {
    throw UsageError("--cluster: kind has no cluster " + options_.name +
                     "; expected one that `kind get clusters` lists, or no --cluster for a new one");
  }
  if (options_.name.empty()) remove_abandoned(there);
  fs::create_directories(directory_ + "/images");
  fs::permissions(directory_, fs::perms::owner_all);
  try {
    if (options_.name.empty()) make();
    if (!options_.changes_nothing) load_images();
    take_inventory();
  } catch (const runtime::Cancelled&) {
    remove("interrupted");
    throw;
  } catch (...) {
    remove("idle");
    throw;
  }
}

KindCluster::~KindCluster() { remove("idle"); }

std::vector<std::string> KindCluster::script(const std::string& file, const std::string& cluster, const std::string& verb) const {
  return {"/bin/sh", kind_folder(installation_) + "/provider/" + file, engine_, cluster, folder_of_cluster(installation_, cluster), verb};
}

std::vector<std::string> KindCluster::guarded(std::vector<std::string> command) const {
  command.insert(command.begin(), {"/usr/bin/env", "SKIDPAD_KIND_FOLDER=" + directory_, "KIND_EXPERIMENTAL_DOCKER_NETWORK=" + options_.name,
                                   "KIND_EXPERIMENTAL_PODMAN_NETWORK=" + options_.name});
  return command;
}

/// Removes the clusters of killed runs whose guards ended with the machine.
void KindCluster::remove_abandoned(const std::vector<std::string>& clusters) const {
  std::set<std::string> names(clusters.begin(), clusters.end());
  std::error_code ignored;
  for (const auto& folder : fs::directory_iterator(fs::path(directory_).parent_path(), ignored)) names.insert(folder.path().filename());
  for (const std::string& name : names) {
    if (is_abandoned(name)) must_run(script("cluster.sh", name, "remove"), "removing what a killed run left");
  }
}

void KindCluster::make() {
  options_.name = own_cluster_name();
  guard_.emplace(script("cluster.sh", options_.name, "guard"));
  const std::string image = node_image(options_.shape.release);
  const Json config = kind_config(installation_, options_.shape, least_minor(program_, image));
  history::write_whole_file(directory_ + "/config.json", config.dump());
  std::cerr << "kind creates the cluster " << options_.name << " (nodes: " << runtime::list_at(config, {"nodes"}).size()
            << "), which takes a minute or more" << std::endl;
  must_run(guarded(script("cluster.sh", options_.name, "network")), "creating the cluster's network");
  std::vector<std::string> command{program_,
                                   "create",
                                   "cluster",
                                   "--name",
                                   options_.name,
                                   "--config",
                                   directory_ + "/config.json",
                                   "--kubeconfig",
                                   directory_ + "/kubeconfig",
                                   "--wait",
                                   "5m",
                                   "--retain"};
  if (!image.empty()) command.insert(command.end(), {"--image", image});
  try {
    must_run(guarded(command), "making the cluster");
  } catch (const std::runtime_error& failure) {
    throw std::runtime_error(failure.what() + keep_logs());
  }
  must_run(script("machine.sh", options_.name, "remember"), "saving what new nodes need");
}

std::string KindCluster::keep_logs() const {
  const fs::path folder = fs::absolute(installation_.state_directory) / "kind-logs";
  std::error_code ignored;
  fs::remove_all(folder, ignored);
  (void)run_tool(guarded({program_, "export", "logs", folder, "--name", options_.name}));  // also fails if just one node has no logs
  return fs::is_directory(folder, ignored) && !fs::is_empty(folder, ignored) ? "; the nodes' logs are in " + folder.string() : "";
}

/// Avoids `kind load`, which asks for all platforms that an archive's index names. Docker's containerd store saves only one of them.
void KindCluster::put_on_nodes(const std::string& archive, const std::string& doing) const {
  std::vector<std::string> command = guarded(script("node_images.sh", options_.name, "load"));
  command.push_back(archive);
  must_run(command, doing);
}

std::string KindCluster::archive_of_scenario(const std::string& image) const {
  return directory_ + "/images/" + scenario_archive_prefix + runtime::to_hex(runtime::sha256(image)) + ".tar";
}

void KindCluster::forget_images_of_scenario() const {
  for (const auto& archive : fs::directory_iterator(directory_ + "/images")) {
    if (archive.path().filename().string().starts_with(scenario_archive_prefix)) fs::remove(archive);
  }
}

void KindCluster::preload_image(const std::string& image) const {
  const std::string archive = archive_of_scenario(image);
  if (run_tool({engine_, "image", "inspect", image}).code != 0 && run_tool({engine_, "pull", "--quiet", image}).code != 0) {
    return runtime::print_line(std::cerr,
                               "limit: " + image + " cannot be pulled here; where a node has to pull it, that counts as recovery time");
  }
  must_run({engine_, "save", "--output", archive, image}, "saving " + image);
  put_on_nodes(archive, "putting " + image + " on the nodes");
}

void KindCluster::prepare_new_nodes() const {
  if (inventory_.machines.create.empty()) return;
  try {
    must_run(guarded(script("node_images.sh", options_.name, "prepare")), "unpacking images for new nodes");
  } catch (const std::runtime_error& failure) {
    runtime::print_line(std::cerr, std::string("limit: ") + failure.what() + "; each new node imports them, which counts as recovery time");
  }
}

/// The archives stay, for nodes that join later.
void KindCluster::load_images() {
  if (std::string& image = options_.workload_image; !image.empty()) {
    // Podman names images differently from Kubernetes: "localhost/skidpad:1" for "skidpad:1".
    const CommandEnd whole = fs::path(engine_).filename() == "podman"
                                 ? run_tool({engine_, "image", "inspect", "--format", "{{index .RepoTags 0}}", image})
                                 : CommandEnd{1, ""};
    if (whole.code == 0) image = whole.output.substr(0, whole.output.find('\n'));
    must_run({engine_, "save", "--output", directory_ + "/images/workload.tar", image}, "saving the workload's image");
  }
  std::vector<std::string> pack{"/bin/sh",
                                kind_folder(installation_) + "/provider/image.sh",
                                directory_ + "/images/skidpad.tar",
                                own_image(),
                                installation_.executable,
                                "fakes/workload",
                                "fakes/object-store"};
  for (const cluster::Addon* addon : cluster::addons()) {
    if (addon->main != nullptr) pack.push_back("controllers/" + std::string(addon->program));
  }
  must_run(guarded(pack), "packing skidpad as an image");
  for (const auto& archive : fs::directory_iterator(directory_ + "/images")) put_on_nodes(archive.path(), "putting images on the nodes");
}

void KindCluster::load_archive(const std::string& archive) const {
  const std::string plain = archive_of_scenario(archive);  // not every containerd reads gzip
  std::ofstream copy(plain, std::ios::binary);
  try {
    const auto source = driver::images::without_gzip(driver::images::file_bytes(archive));
    for (std::string_view piece = source(); !piece.empty(); piece = source()) copy << piece;
  } catch (const driver::images::ImageDamage& damage) {
    throw UsageError(archive + " " + damage.what);
  }
  if (!copy.flush()) throw std::runtime_error("cannot write " + plain);
  put_on_nodes(plain, "putting " + archive + " on the nodes");
}

void KindCluster::stage(const StagedRelease& release) const {
  ASSERT(guard_.has_value());
  std::cerr << "staging the release " << release.version << " on the nodes" << std::endl;
  for (const machines::InventoryNode& node : inventory_.nodes) {
    std::vector<std::string> command = guarded(script("release.sh", options_.name, release.verb));
    command.insert(command.end(), {node.name, release.version, own_image(), release.source});
    must_run(command, "staging " + release.version + " on " + node.name);
  }
}

void KindCluster::take_inventory() {
  driver::adopted::DiscoveryOptions discovery;
  discovery.name = options_.name;
  discovery.kubeconfig = directory_ + "/kubeconfig";
  if (guard_) discovery.etcd_patience = std::chrono::minutes(2);  // the cluster was only just created
  must_run({program_, "export", "kubeconfig", "--name", options_.name, "--kubeconfig", discovery.kubeconfig},
           "getting the cluster's kubeconfig");
  auto found = driver::adopted::discover(discovery);
  if (!found) throw std::runtime_error("inspecting the cluster: " + found.error().message);
  inventory_ = std::move(found.value().inventory);
  inventory_.nodes_max = inventory_.nodes.size();
  inventory_.controller_image = own_image();
  inventory_.workload_image = options_.workload_image.empty() ? own_image() : options_.workload_image;
  if (!guard_ || fs::path(engine_).filename() == "nerdctl") return;  // with nerdctl, kind has only its shared network
  const auto command = [this](const char* verb) { return guarded(script("machine.sh", options_.name, verb)); };
  inventory_.machines = {.create = command("create"), .join = command("join"), .remove = command("delete")};
}

void KindCluster::remove(const std::string& state) {
  if (guard_ && !guard_->finish(state)) {
    std::cerr << "still there: kind's cluster " << options_.name << "; the next run with --driver kind removes it" << std::endl;
  }
  std::error_code ignored;
  fs::remove_all(directory_, ignored);
}

}  // namespace skidpad::cli
