#include "harness/machines/node_supply.hpp"

#include <algorithm>

#include "harness/machines/node_command.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::machines {
namespace {

constexpr Duration machine_command_max = std::chrono::minutes(30);
constexpr Duration last_join_max = std::chrono::minutes(1);
constexpr std::size_t told_error_bytes_max = 1000;

std::string creation_name(const std::string& machine) { return "machine-" + journal_name(machine); }

/// Completes the output of `create` to an inventory node.
Result<Json> printed_node(const std::string& printed, const std::string& name, const std::string& role) {
  TRY(Json node, runtime::parse_yaml(printed));
  if (!node.is_object()) {
    return runtime::Error(runtime::ErrorCode::invalid, "expected YAML or JSON with `address`, and `ssh` or `container`");
  }
  node["name"] = name;
  if (!node.contains("roles")) node["roles"] = role == "control-plane" ? Json::array({"control_plane", "etcd"}) : Json::array({role});
  TRY(inventory_node_from_json(node));
  return node;
}

}  // namespace

std::string machine_role(const InventoryNode& node) {
  if (std::ranges::count(node.roles, "control_plane") > 0) return "control-plane";
  return std::ranges::count(node.roles, "etcd") > 0 ? "etcd" : "worker";
}

std::string NodeSupply::script(std::vector<std::string> command, const std::string& name, const std::string& role,
                               const std::string& kubeconfig) const {
  command.insert(command.end(), {name, role});
  return "cd " + shell_quoted(runtime_.environment("PWD")) + " 2>/dev/null\numask 022\nKUBECONFIG=" + shell_quoted(kubeconfig) + " " +
         shell_line(command);
}

Task<Result<void>> NodeSupply::run(std::string key, std::string script) {
  if (options_.show) options_.show("this machine", script);
  if (options_.dry_run) co_return runtime::success();
  CO_TRY(const CommandOutput done, co_await host_.run(words("/bin/sh", "-c", script), "", machine_command_max));
  if (done.exit_code == 0) co_return runtime::success();
  const std::string end = done.error.substr(done.error.size() - std::min(done.error.size(), told_error_bytes_max));
  co_return runtime::Error(runtime::ErrorCode::io,
                           "machines." + key + " ended with exit code " + std::to_string(done.exit_code) + ": " + end);
}

Task<Result<InventoryNode>> NodeSupply::create(std::string name, std::string role) {
  if (role != "worker" && role != "control-plane" && role != "etcd") {
    co_return runtime::Error(runtime::ErrorCode::invalid, "labels.role: expected worker, control-plane or etcd");
  }
  CO_TRY(ledger_.note_deleted(name));
  NodeFault creation;
  creation.name = creation_name(name);
  creation.title = "the creation of machine " + name;
  creation.kept = true;
  // The undo may run long after this program's kubeconfig is gone, so it gets a copy. If the copy is missing, the machine is not skidpad's
  // to delete.
  const std::string copy = guardian_.kept_directory() + "/kubeconfig-" + journal_name(name);
  creation.action = shell_line(words("cp", options_.kubeconfig, copy)) + " || exit\n" + script(options_.machines.create, name, role, copy) +
                    "\ncode=$?\n[ $code -ne 17 ] || { echo 'the name is taken' >&2; rm " + shell_quoted(copy) + "; }\nexit $code";
  creation.undo = "[ -e " + shell_quoted(copy) + " ] && [ ! -s " + shell_quoted(ledger_.file_of(name)) + " ] || exit 0\n" +
                  script(options_.machines.remove, name, role, copy);
  CO_TRY(const std::string printed, co_await guardian_.apply(std::move(creation), machine_command_max));
  auto node = printed_node(printed, name, role);
  if (!node) {
    (void)co_await guardian_.undo(creation_name(name), machine_command_max);
    co_return wrap(node.error(), "the output of machines.create for " + name);
  }
  created_.insert(name);
  joining_.insert(name);
  joins_[name] = std::make_unique<runtime::TaskGroup>(never_stopped_);
  joins_[name]->spawn("join " + name, join(name, role, node.value()));
  co_return inventory_node_from_json(node.value());
}

Task<void> NodeSupply::join(std::string name, std::string role, Json node) {
  Result<void> joined = runtime::success();
  if (!options_.machines.join.empty()) joined = co_await run("join", script(options_.machines.join, name, role, options_.kubeconfig));
  if (joined) joined = ledger_.note_joined(name, node);
  if (joined) (void)co_await guardian_.undo(creation_name(name));  // the undo now does nothing
  else runtime_.log().warning("machine_join_failed", Json{{"machine", name}, {"error", joined.error().message}});
  joining_.erase(name);
}

Task<Result<void>> NodeSupply::remove(InventoryNode node) {
  if (!created_.contains(node.name) && !deleted_.contains(node.name) && !options_.dry_run) {
    if (deleted_.size() >= options_.deleted_max) {
      co_return runtime::Error(runtime::ErrorCode::forbidden, "machine " + node.name + " is not deleted: the inventory's nodes_max is " +
                                                                  std::to_string(options_.deleted_max));
    }
    deleted_.insert(node.name);
  }
  joins_.erase(node.name);
  joining_.erase(node.name);
  CO_TRY(co_await run("delete", script(options_.machines.remove, node.name, machine_role(node), options_.kubeconfig)));
  if (options_.dry_run) co_return runtime::success();
  co_return ledger_.note_deleted(node.name);
}

Task<void> NodeSupply::finish() {
  const runtime::Instant due = runtime_.now() + last_join_max;
  while (!joining_.empty() && runtime_.now() < due) co_await runtime_.sleep_for(std::chrono::milliseconds(200));
  joins_.clear();
}

}  // namespace skidpad::machines
