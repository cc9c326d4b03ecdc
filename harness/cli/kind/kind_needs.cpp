#include "harness/cli/kind/kind_needs.hpp"

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "harness/cli/installation.hpp"
#include "harness/cli/kind/kind_tools.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

/// What a node's systemd, containerd, kubelet and components take together. kind advises 512 and 524288 for any cluster.
constexpr std::size_t inotify_instances_per_node = 32, inotify_watches_per_node = 4096;

std::size_t inotify_limit(const std::string& name) {
  std::size_t limit = 0;
  std::ifstream("/proc/sys/fs/inotify/" + name) >> limit;
  return limit;
}

struct EngineFacts {
  std::string trouble;  ///< why it does not answer
  bool is_rootless = false;
  bool is_elsewhere = false;  ///< its containers run on another kernel
};

EngineFacts ask_engine(const std::string& engine) {
  const bool is_podman = std::filesystem::path(engine).filename() == "podman";
  const char* const format = is_podman ? "{{if .Host.Security.Rootless}}name=rootless{{end}}" : "{{.SecurityOptions}} {{.OperatingSystem}}";
  const CommandEnd told = run_tool({engine, "info", "--format", format});
  const auto says = [&told](const char* words) { return told.output.find(words) != std::string::npos; };
  // `info` may exit with 0 even if the daemon does not answer.
  const CommandEnd listed = run_tool({engine, "ps", "--quiet"});
  if (listed.code != 0) {
    const std::string line = listed.output.substr(0, listed.output.find('\n'));
    return {.trouble = line.empty() ? "exit code " + std::to_string(listed.code) : line};
  }
  const char* const host = std::getenv("DOCKER_HOST");
  const bool is_remote = !is_podman && host != nullptr && std::string_view(host).starts_with("ssh://");
  return {.is_rootless = says("name=rootless"), .is_elsewhere = is_remote || says("Docker Desktop")};
}

std::string why_out_of_reach(const std::string& engine, const EngineFacts& facts) {
  const std::string name = std::filesystem::path(engine).filename();
  if (facts.is_elsewhere) return name + " runs its containers on another machine, so this host cannot reach the nodes' addresses";
  return facts.is_rootless ? name + " is rootless, so this host cannot reach the nodes' addresses" : "";
}

}  // namespace

std::vector<KindNeed> inotify_needs(InotifyLimits limits, std::size_t node_count) {
  const auto need = [node_count](const std::string& what, std::size_t limit, std::size_t per_node, std::size_t advised) {
    const std::size_t wanted = per_node * node_count;
    const std::string setting = "fs.inotify.max_user_" + what;
    return KindNeed{.name = "inotify " + what,
                    .is_met = limit == 0 || limit >= wanted,
                    .detail = setting + " is " + std::to_string(limit) + ", and " + std::to_string(node_count) + " nodes need " +
                              std::to_string(wanted),
                    .fix = "sudo sysctl " + setting + "=" + std::to_string(std::max(advised, wanted))};
  };
  return {need("instances", limits.instances, inotify_instances_per_node, 512),
          need("watches", limits.watches, inotify_watches_per_node, 524288)};
}

std::vector<KindNeed> kind_needs(std::size_t node_count) {
  const std::string engine = find_engine(), kind = find_on_path("kind");
  if (engine.empty()) return {{"container engine", false, "none is on PATH", std::string(engine_advice)}};
  const EngineFacts facts = ask_engine(engine);
  if (!facts.trouble.empty()) {
    return {{"container engine", false, engine + " does not answer: " + facts.trouble, "start it, and allow your user to use it"}};
  }
  std::vector<KindNeed> needs = {{"container engine", true, engine},
                                 {"kind", !kind.empty(), kind.empty() ? "not on PATH" : kind, std::string(kind_advice)}};
  const std::string out_of_reach = why_out_of_reach(engine, facts);
  needs.push_back(
      {.name = "node addresses",
       .is_met = out_of_reach.empty(),
       .detail = out_of_reach.empty() ? "this host reaches them" : out_of_reach + " (without it: no controller gets new machines)",
       .fix = std::string(reach_advice),
       .stops_creation = false});
  if (facts.is_elsewhere) return needs;
  std::ranges::move(inotify_needs({inotify_limit("max_user_instances"), inotify_limit("max_user_watches")}, node_count),
                    std::back_inserter(needs));
  return needs;
}

void require_kind_needs(std::size_t node_count) {
  for (const KindNeed& need : kind_needs(node_count)) {
    if (!need.is_met && need.stops_creation) {
      throw UsageError("--driver: kind cannot create the cluster: " + need.detail + "; fix: " + need.fix);
    }
  }
}

std::string why_nodes_are_out_of_reach() {
  const std::string engine = find_engine();
  return engine.empty() ? "" : why_out_of_reach(engine, ask_engine(engine));
}

}  // namespace skidpad::cli
