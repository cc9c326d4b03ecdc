#include <sstream>

#include "harness/machines/container_power.hpp"
#include "harness/machines/node_command.hpp"
#include "harness/machines/node_guardian.hpp"

namespace skidpad::machines {

namespace {

using namespace std::chrono_literals;

constexpr Duration look_time = 20s;
constexpr Duration clean_time = 5min;

std::vector<std::string> lines_of(const std::string& text, const std::string& start = "") {
  std::vector<std::string> found;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    if (!line.empty() && line.compare(0, start.size(), start) == 0) found.push_back(line.substr(start.size()));
  }
  return found;
}

/// Cleans up what one run left on one machine.
Task<CleanedRun> clean_run(NodeAccess& access, std::string run_id, GuardedDirectories directories, NodeBackendOptions options) {
  CleanedRun cleaned;
  cleaned.node = access.node();
  cleaned.run_id = std::move(run_id);
  auto alive = co_await access.run(guardian_command(directories, words("alive")), "", clean_time);
  if (!alive) {
    cleaned.problem = alive.error().message;
    co_return cleaned;
  }
  cleaned.alive = alive.value().exit_code == 0;
  const bool only_look = cleaned.alive || options.dry_run;
  std::vector<std::string> verb = {"faults"};
  if (!only_look) verb = {"take-back", "5"};
  auto done = co_await access.run(guardian_command(directories, std::move(verb)), "", clean_time);
  if (!done) {
    cleaned.problem = done.error().message;
    co_return cleaned;
  }
  cleaned.faults = lines_of(done.value().output, only_look ? "" : "undone ");
  if (done.value().exit_code == 0) co_return cleaned;
  cleaned.problem = "not everything could be reverted";
  for (const std::string& failed : lines_of(done.value().output, "failed ")) cleaned.problem += ": " + failed;
  for (const std::string& said : lines_of(done.value().error)) cleaned.problem += "\n  " + said;
  co_return cleaned;
}

struct Cleaning {
  runtime::Runtime& runtime;
  NodeBackendOptions options;
  std::string directory;  ///< of all runs, on this host
  std::set<std::string> switched_on;
  std::vector<CleanedRun> found;

  /// Cleans up runs that left something on this host. Nodes that were off are powered on first.
  Task<void> clean_host() {
    const std::unique_ptr<NodeAccess> host = make_host_access(runtime, "this host");
    const auto runs = runtime.disk().list(directory);
    if (!runs) co_return;
    for (const std::string& run_id : runs.value()) {
      const std::string own = directory + "/" + run_id + "/host";
      if (!runtime.disk().exists(own)) continue;
      const GuardedDirectories directories{own + "/run", own + "/kept"};
      CleanedRun cleaned = co_await clean_run(*host, run_id, directories, options);
      for (const std::string& fault : cleaned.faults) switched_on.insert(fault.substr(0, fault.find(' ')));
      if (!cleaned.faults.empty() || !cleaned.problem.empty()) found.push_back(std::move(cleaned));
    }
  }

  Task<void> clean_node(InventoryNode node) {
    const std::unique_ptr<NodeAccess> access = make_node_access(runtime, node, directory);
    const runtime::Instant due = runtime.now() + (switched_on.contains(node.name) && !options.dry_run ? node.boot_timeout : 0s);
    const std::string list = "ls /run/skidpad /var/lib/skidpad 2>/dev/null | grep -v -e : -e '^$' | sort -u";
    auto runs = co_await access->run(words("/bin/sh", "-c", list), "", look_time);
    while (!runs && runtime.now() < due) {
      co_await runtime.sleep_for(1s);
      runs = co_await access->run(words("/bin/sh", "-c", list), "", look_time);
    }
    if (!runs) {
      CleanedRun unseen;
      unseen.node = node.name;
      unseen.problem = runs.error().message;
      unseen.faults = written_here(node.name);
      found.push_back(std::move(unseen));
      co_return;
    }
    for (const std::string& run_id : lines_of(runs.value().output)) {
      CleanedRun cleaned = co_await clean_run(*access, run_id, guarded_directories(run_id), options);
      found.push_back(std::move(cleaned));
    }
    co_await access->disconnect();
  }

  /// Removes the holder containers that no undo knows about. A node that is still off needs them, and so does a run in progress.
  Task<void> remove_holders(InventoryNode node) {
    const auto* container = std::get_if<ContainerAccess>(&node.access);
    if (container == nullptr ||
        std::any_of(found.begin(), found.end(), [](const CleanedRun& run) { return run.alive || !run.problem.empty(); })) {
      co_return;
    }
    const std::unique_ptr<NodeAccess> host = make_host_access(runtime, node.name);
    const ContainerStep step = options.dry_run ? ContainerStep::list_holders : ContainerStep::remove_holders;
    const auto done = co_await host->run(container_command(step, *container, node.address), "", clean_time);
    CleanedRun cleaned;
    cleaned.node = node.name;
    cleaned.run_id = "unknown";
    if (!done || done.value().exit_code != 0) {
      cleaned.problem = "removing the containers that hold addresses: " + (done ? done.value().error : done.error().message);
    }
    for (const std::string& id : lines_of(done ? done.value().output : "")) {
      cleaned.faults.push_back("the container " + id + ", which holds an address");
    }
    if (!cleaned.faults.empty() || !cleaned.problem.empty()) found.push_back(std::move(cleaned));
  }

  /// For an unreachable node: the titles of its undo scripts that are saved on this host.
  std::vector<std::string> written_here(const std::string& node) {
    std::vector<std::string> titles;
    const auto runs = runtime.disk().list(directory);
    if (!runs) return titles;
    for (const std::string& run_id : runs.value()) {
      const std::string journal = directory + "/" + run_id + "/undo/" + journal_name(node);
      const auto names = runtime.disk().list(journal);
      if (!names) continue;
      for (const std::string& name : names.value()) {
        const auto undo = runtime.disk().read(journal + "/" + name);
        if (undo && undo.value().size() > 2) titles.push_back(undo.value().substr(2, undo.value().find('\n') - 2));
      }
    }
    return titles;
  }

  /// The files that runs wrote on this host are not needed once the runs have left nothing anywhere.
  void forget_runs() {
    const auto runs = runtime.disk().list(directory);
    if (!runs || options.dry_run) return;
    for (const std::string& run_id : runs.value()) {
      const bool needed = std::any_of(found.begin(), found.end(), [&](const CleanedRun& cleaned) {
        return !cleaned.problem.empty() || (cleaned.alive && cleaned.run_id == run_id);
      });
      const auto entry = runtime.disk().status(directory + "/" + run_id);
      if (!needed && entry && entry.value().is_directory) (void)runtime.disk().remove_recursively(directory + "/" + run_id);
    }
  }
};

}  // namespace

Task<std::vector<CleanedRun>> clean_nodes(runtime::Runtime& runtime, std::vector<InventoryNode> nodes, NodeBackendOptions options) {
  Cleaning cleaning{runtime, options, options.state_directory + "/nodes", {}, {}};
  (void)runtime.disk().make_directories(cleaning.directory, 0700);
  co_await cleaning.clean_host();
  runtime::TaskGroup looking(runtime.stop());
  for (const InventoryNode& node : nodes) looking.spawn("clean " + node.name, cleaning.clean_node(node));
  co_await looking.join();
  for (const InventoryNode& node : nodes) co_await cleaning.remove_holders(node);
  cleaning.forget_runs();
  std::sort(cleaning.found.begin(), cleaning.found.end(),
            [](const CleanedRun& a, const CleanedRun& b) { return std::tie(a.node, a.run_id) < std::tie(b.node, b.run_id); });
  co_return std::move(cleaning.found);
}

}  // namespace skidpad::machines
