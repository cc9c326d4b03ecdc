#include "harness/cli/night/night_cluster.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <filesystem>
#include <iostream>

#include "harness/cli/existing/inventory_file.hpp"
#include "harness/driver/adopted/refusals.hpp"
#include "harness/gate/files.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/child_runs.hpp"
#include "harness/runtime/real/stop_signals.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/runtime/version.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::cli {
namespace night_clusters {
namespace {

namespace fs = std::filesystem;

constexpr std::uintmax_t printed_bytes_max = 1 << 20;

// Both scripts take the command, its folder, its timeout in seconds and the private folder. `timeout` passes a signal on to the command's
// children.
constexpr const char* create_script = R"SH(echo $$ >"$3/group" && cd "$1" && exec timeout -k 10 "$2" /bin/sh -c "$0" >"$3/printed")SH";

// The script's input closes only after any run that is still cleaning up has ended too, because runs are forks of the night's process.
constexpr const char* delete_script = R"SH(
cat >/dev/null
if group=$(cat "$3/group"); then
  kill -TERM "-$group" && for _ in 1 2 3 4 5 6 7 8 9 10; do kill -0 "-$group" && sleep 1; done
  kill -KILL "-$group"
fi
cd "$1" && timeout -k 10 "$2" /bin/sh -c "$0" </dev/null >"$4" 2>&1
code=$?
rm -rf "$3"
exit $code)SH";

std::string folder_of(const night::NightPlan& plan) { return fs::absolute(plan.file).parent_path(); }

std::string with_release(const std::string& command, const std::string& release) {
  return boost::replace_all_copy(command, "{release}", release);
}

bool is_same_release(const std::string& one, const std::string& other) {
  const auto left = runtime::parse_version(one), right = runtime::parse_version(other);
  return left && right && runtime::compare(left.value(), right.value()) == 0;
}

/// Nodes that are not containers on this machine are known only through the API. The cluster belongs to the night, so any node may be
/// broken.
machines::Inventory discovered(const std::string& kubeconfig) {
  auto found = driver::adopted::discover({.kubeconfig = kubeconfig, .etcd_patience = std::chrono::seconds(30)});
  if (!found) throw UsageError(found.error().message);
  machines::Inventory& inventory = found.value().inventory;
  for (machines::InventoryNode& node : inventory.nodes) {
    node.has_access = !inventory.supervised.empty() || std::holds_alternative<machines::ContainerAccess>(node.access);
  }
  inventory.nodes_max = inventory.nodes.size();
  return std::move(inventory);
}

/// @param file  that holds what was printed
machines::Inventory printed_inventory(std::string file, const std::string& folder) {
  std::error_code ignored;
  if (fs::file_size(file, ignored) > printed_bytes_max) throw UsageError("it printed more than 1 MiB");
  std::string text = gate::read_bytes(file), name = folder + "/OUTPUT";
  if (const std::string line = boost::trim_copy(text); !line.empty() && fs::is_regular_file(fs::path(folder) / line, ignored)) {
    name = file = fs::path(folder) / line;
    text = gate::read_bytes(file);
  }
  const auto document = runtime::parse_yaml(text);
  if (document && document.value().contains("clusters")) return discovered(file);
  if (document && document.value().contains("nodes")) return parse_inventory(text, name);
  throw UsageError("it printed neither a kubeconfig nor an inventory; expected one of them alone, with all other output on standard error");
}

}  // namespace
}  // namespace night_clusters

std::string NightCluster::seconds_max() const {
  const auto& timeout = plan_.matrix.cluster->timeout;
  return std::to_string(std::chrono::ceil<std::chrono::seconds>(timeout ? timeout->fixed : std::chrono::minutes(30)).count());
}

std::string NightCluster::log_of(const std::string& verb) const {
  return std::filesystem::absolute(directory_ + "/clusters/" + std::to_string(count_) + "-" + release_ + "-" + verb + ".log");
}

std::string NightCluster::run_create() {
  namespace fs = std::filesystem;
  const std::string command = night_clusters::with_release(plan_.matrix.cluster->create, release_), printed = private_folder_ + "/printed";
  std::optional<runtime::ChildRun> child{
      {{"/bin/sh", "-c", night_clusters::create_script, command, night_clusters::folder_of(plan_), seconds_max(), private_folder_},
       log_of("create")}};
  int code = 0;
  const auto prints_too_much = [&printed] {
    std::error_code error;
    const std::uintmax_t size = fs::file_size(printed, error);
    return !error && size > night_clusters::printed_bytes_max;
  };
  const auto watch = [&] { return prints_too_much() ? runtime::ChildrenGoOn::stop : runtime::ChildrenGoOn::wait; };
  (void)runtime::run_paced_children([&child] { return std::exchange(child, std::nullopt); }, 1,
                                    [&code](std::size_t, int ended) { code = ended; }, watch);
  if (prints_too_much()) return "it printed more than 1 MiB; expected a kubeconfig or an inventory";
  if (code == 124 || code == 137) {
    return "it did not end within " + seconds_max() + " s; see " + log_of("create") + ", or raise cluster.timeout";
  }
  if (code != 0) return "it ended with exit code " + std::to_string(code) + "; see " + log_of("create");
  fs::remove(private_folder_ + "/group");  // processes that it left running may be the cluster
  return "";
}

/// In a process of its own, because a night forks its runs and so must start no thread.
std::string NightCluster::check_created() const {
  const auto look = [this] {
    const machines::Inventory made = inventory();
    std::vector<std::string> allowed = plan_.matrix.allow_clusters;
    allowed.push_back(made.cluster);
    if (const std::string why = driver::adopted::refuse_by_name(made, allowed); !why.empty()) throw UsageError(why);
    const auto found = driver::adopted::discover({.kubeconfig = made.kubeconfig, .context = made.context, .is_api_only = true});
    if (!found) throw UsageError(found.error().message);
    if (const std::string why = driver::adopted::refuse_by_facts(made, found.value().facts); !why.empty()) throw UsageError(why);
    const std::string& release = found.value().facts.release;
    if (!night_clusters::is_same_release(release, release_)) throw UsageError("its cluster runs " + release + "; expected " + release_);
    return 0;
  };
  const std::string output = private_folder_ + "/checked";
  int code = 0;
  (void)runtime::run_children({{.output = output, .work = look}}, 1, [&code](std::size_t, int ended) { code = ended; });
  if (code == 0) return "";
  const std::string why = runtime::last_error(output);
  return why.empty() ? "its cluster could not be read" : why;
}

std::string NightCluster::create(const std::string& release) {
  ASSERT(release_.empty());
  release_ = release;
  std::filesystem::create_directories(directory_ + "/clusters");
  for (++count_; std::filesystem::exists(log_of("create"));) ++count_;  // skip the logs of a resumed night
  private_folder_ = std::filesystem::temp_directory_path() / "skidpad-cluster-XXXXXX";
  if (::mkdtemp(private_folder_.data()) == nullptr) {
    throw UsageError(private_folder_ + ": cannot be made; expected a TMPDIR that can be written");
  }
  const std::string command = night_clusters::with_release(plan_.matrix.cluster->remove, release);
  guard_.emplace(std::vector<std::string>{"/bin/sh", "-c", night_clusters::delete_script, command, night_clusters::folder_of(plan_),
                                          seconds_max(), private_folder_, log_of("delete")});
  runtime::print_line(std::cerr, "creating a cluster of " + release + "; log: " + log_of("create"));
  std::string why = run_create();
  if (why.empty()) why = check_created();
  return why.empty() || runtime::stop_signal_caught() ? "" : plan_.mistake_at("cluster.create", "for " + release + ": " + why);
}

std::string NightCluster::remove() {
  if (!guard_) {
    release_.clear();
    return "";
  }
  runtime::print_line(std::cerr, "deleting the cluster of " + release_);
  const bool is_gone = guard_->finish("");
  guard_.reset();
  const std::string log = log_of("delete");
  release_.clear();
  return is_gone ? ""
                 : plan_.mistake_at("cluster.delete",
                                    "it failed or did not end within " + seconds_max() + " s, so the cluster may still exist; see " + log);
}

machines::Inventory NightCluster::inventory() const {
  const std::string folder = night_clusters::folder_of(plan_);
  machines::Inventory made = night_clusters::printed_inventory(private_folder_ + "/printed", folder);
  const auto in_folder = [&](const std::string& command, const std::string& release) {
    return std::vector<std::string>{"/bin/sh", "-c", R"(cd "$0" && exec /bin/sh -c "$1")", folder,
                                    night_clusters::with_release(command, release)};
  };
  const night::ClusterCommands& commands = *plan_.matrix.cluster;
  made.upgrade_to = plan_.release_after(release_);
  if (commands.upgrade && !made.upgrade_to.empty()) made.upgrade = in_folder(*commands.upgrade, made.upgrade_to);
  if (commands.rollback) made.rollback = in_folder(*commands.rollback, release_);
  return made;
}

}  // namespace skidpad::cli
