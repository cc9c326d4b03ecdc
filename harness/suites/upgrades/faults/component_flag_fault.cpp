/// Not a fault, but an administrator's action: a component of the control plane gets a further flag, which an upgrade has to keep.
/// Promise: nothing else of its workload or manifests is changed; its pods are replaced one by one to apply the flag.
/// Witness: etcd, which holds the workload or the mirror pods.
#include "harness/client/machines/unit_program.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::fault {
namespace {

constexpr char system_plane[] = "kube-system";

Task<Confirmation> look_for_flag(client::EtcdClient& etcd, std::string key, std::string flag) {
  Confirmation confirmation;
  confirmation.witness = "etcd";
  confirmation.independent = true;
  auto stored = co_await etcd.get(key);
  confirmation.confirmed = stored && stored.value() && stored.value()->value.find(flag) != std::string::npos;
  confirmation.evidence = key + (confirmation.confirmed ? " has " : " does not have ") + flag;
  co_return confirmation;
}

class ComponentFlagFault final : public LastingFault {
 public:
  ComponentFlagFault(Scene scene, std::string program, std::string flag)
      : scene_(scene), program_(std::move(program)), flag_(std::move(flag)) {}

  Task<Result<void>> inject() override {
    const Json patch = Json::array({{{"op", "add"}, {"path", "/spec/template/spec/containers/0/command/-"}, {"value", flag_}}});
    auto changed = co_await scene_.admin.patch(type(), system_plane, program_, client::PatchType::json, patch);
    if (!changed) co_return runtime::wrap(changed.error(), "giving " + flag_ + " to " + program_);
    co_return runtime::success();
  }

  Task<Confirmation> witness() override {
    return look_for_flag(scene_.etcd, "/registry/" + type().plural + "/" + system_plane + "/" + program_, flag_);
  }

 private:
  const client::ResourceType& type() const {
    return program_ == "kube-apiserver" ? client::types::daemon_sets : client::types::deployments;
  }
  Scene scene_;
  std::string program_;
  std::string flag_;
};

class StaticPodFlagFault final : public LastingFault {
 public:
  explicit StaticPodFlagFault(const Order& order)
      : scene_(order.scene), targets_(order.targets), program_(order.program), flag_(order.settings.text("flag")) {}

  Task<Result<void>> inject() override {
    for (const TargetMachine& node : targets_) {
      CO_TRY(co_await add_to_manifest(node.name));
      CO_TRY(co_await wait_until_ready_with_flag(program_ + "-" + node.name));
    }
    co_return runtime::success();
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    for (const TargetMachine& node : targets_) {
      confirmation =
          co_await look_for_flag(scene_.etcd, std::string("/registry/pods/") + system_plane + "/" + program_ + "-" + node.name, flag_);
      if (!confirmation.confirmed) break;
    }
    co_return confirmation;
  }

 private:
  bool has_flag(const Json& pod) const {
    const Json& containers = runtime::list_at(pod, {"spec", "containers"});
    if (containers.empty()) return false;
    const Json& command = runtime::list_at(containers.front(), {"command"});
    return std::find(command.begin(), command.end(), Json(flag_)) != command.end();
  }

  Task<Result<void>> add_to_manifest(std::string node) {
    client::machines::MachineFile file{std::string("${ROOT}") + client::machines::static_pod_directory + "/" + program_ + ".yaml", "",
                                       0600};
    CO_TRY(const std::string before, co_await scene_.driver.machines().read_file(node, file.path));
    CO_TRY(Json pod, runtime::parse_yaml(before));
    const Json& containers = runtime::list_at(pod, {"spec", "containers"});
    if (containers.empty() || !runtime::find(containers.front(), {"command"}).is_array()) {
      co_return runtime::Error(runtime::ErrorCode::invalid, "the manifest of " + program_ + " on " + node + " has no command");
    }
    pod["spec"]["containers"][0]["command"].push_back(flag_);
    file.content = pod.dump(2) + "\n";
    co_return co_await scene_.driver.machines().write_file(node, file);
  }

  Task<Result<void>> wait_until_ready_with_flag(std::string name) {
    runtime::Runtime& clock = scene_.driver.runtime();
    const runtime::Instant due = clock.now() + std::chrono::minutes(4);
    while (clock.now() < due) {
      const auto pod = co_await scene_.admin.get(client::types::pods, system_plane, name);
      if (pod && has_flag(pod.value()) && client::is_pod_ready(pod.value())) co_return runtime::success();
      co_await clock.sleep_for(std::chrono::milliseconds(500));
    }
    co_return runtime::Error(runtime::ErrorCode::timeout, name + " did not become Ready with " + flag_);
  }

  Scene scene_;
  std::vector<TargetMachine> targets_;
  std::string program_;
  std::string flag_;
};

std::unique_ptr<Fault> make_flag_fault(Order order) {
  if (!order.spec.self_hosted) return std::make_unique<StaticPodFlagFault>(order);
  return std::make_unique<ComponentFlagFault>(order.scene, order.program, order.settings.text("flag"));
}

bool is_flag(std::string_view text) {
  const std::size_t equal = text.find('=');
  if (!text.starts_with("--") || equal == std::string_view::npos || equal < 3 || equal > 82) return false;
  const std::string_view name = text.substr(2, equal - 2), value = text.substr(equal + 1);
  const auto of_name = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-'; };
  const auto of_value = [](char c) { return c > ' ' && c < 0x7f; };
  return name.front() >= 'a' && std::all_of(name.begin(), name.end(), of_name) && !value.empty() && value.size() <= 200 &&
         std::all_of(value.begin(), value.end(), of_value);
}

std::optional<Objection> check_flag(const Circumstances& it) {
  const bool has_workload = it.process == "kube_apiserver" || it.process == "kube_scheduler" || it.process == "kube_controller_manager";
  if (!has_workload) {
    return Objection{"process", "is no component of the control plane; expected kube_apiserver, kube_scheduler or kube_controller_manager"};
  }
  return std::nullopt;
}

}  // namespace

namespace types {

FaultType set_flag() {
  return {.word = "set_flag",
          .about = "an administrator's action: a component of the control plane gets an additional flag",
          .witness = "the object as stored in etcd",
          .takes_process = true,
          .keys = {Key{"flag", Need::required, "the flag with its value, such as `--v=3`",
                       language::TextRule{"^--[a-z][-a-z0-9]{0,79}=[!-~]{1,200}$", is_flag, "a flag with its value, such as --v=3"}}},
          .needs_in_cluster = "a control plane that skidpad made",
          .self_hosted_by_default = true,
          .effects = {history::Effect::upgrade_asked},
          .object = check_flag,
          .make = make_flag_fault};
}

}  // namespace types
}  // namespace skidpad::fault
