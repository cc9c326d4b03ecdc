#include "harness/suites/self_hosting/faults/guest_pod_fault.hpp"

#include "harness/fault/fault_type.hpp"
#include "harness/suites/self_hosting/faults/misled_checkpointer_fault.hpp"

namespace skidpad::fault {
namespace {

constexpr char system_namespace[] = "kube-system";
constexpr int tries_max = 10;

Json guest_object(const char* kind, const std::string& name) {
  return {{"apiVersion", "v1"}, {"kind", kind}, {"metadata", {{"name", name}, {"namespace", system_namespace}}}};
}

/// With what a copy must do without: a selector of nodes, a name that it takes from the API, an optional Secret that does not exist.
Json guest_pod(const std::string& node, bool optional_mounts) {
  Json pod = guest_object("Pod", "guest-" + node);
  pod["metadata"]["labels"] = {{"component", "workload"}};
  pod["metadata"]["annotations"] = {{"checkpointer.alpha.coreos.com/checkpoint", "true"}};
  const Json name = {{"name", "POD_NAME"}, {"valueFrom", {{"fieldRef", {{"fieldPath", "metadata.name"}}}}}};
  const Json mounts = Json::array({{{"name", "key"}, {"mountPath", "/etc/guest/key"}}, {{"name", "settings"}, {"mountPath", "/etc/guest/settings"}}});
  const Json container = {{"name", "workload"}, {"image", "skidpad/workload:1"}, {"env", Json::array({name})}, {"volumeMounts", mounts}};
  pod["spec"] = {{"nodeName", node}, {"nodeSelector", {{"kubernetes.io/hostname", node}}}, {"automountServiceAccountToken", false}, {"containers", Json::array({container})}};
  pod["spec"]["tolerations"] = Json::array({{{"operator", "Exists"}}});
  pod["spec"]["volumes"] = Json::array({{{"name", "key"}, {"secret", {{"secretName", "guest"}}}}, {{"name", "settings"}, {"configMap", {{"name", "guest"}}}}});
  if (optional_mounts) {
    for (Json& volume : pod["spec"]["volumes"]) volume[volume.contains("secret") ? "secret" : "configMap"]["optional"] = true;
  }
  pod["spec"]["volumes"].push_back({{"name", "extra"}, {"secret", {{"secretName", "guest-extra"}, {"optional", true}}}});
  return pod;
}

class GuestPodFault final : public Fault {
 public:
  GuestPodFault(Scene scene, std::vector<TargetMachine> targets, bool optional_mounts) : scene_(scene), targets_(std::move(targets)), optional_mounts_(optional_mounts) {}

  Task<Result<void>> inject() override {
    Json secret = guest_object("Secret", "guest"), settings = guest_object("ConfigMap", "guest");
    secret["data"] = {{"password", "Z3Vlc3Q="}};
    settings["data"] = {{"colour", "green"}};
    std::vector<std::pair<const client::ResourceType*, Json>> objects = {{&client::types::secrets, secret}, {&client::types::config_maps, settings}};
    for (const TargetMachine& target : targets_) objects.emplace_back(&client::types::pods, guest_pod(target.name, optional_mounts_));
    for (const auto& [type, object] : objects) CO_TRY(co_await create(*type, object));
    co_return runtime::success();
  }

  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    Result<void> healed = runtime::success();
    for (const TargetMachine& target : targets_) {
      client::DeleteOptions plain;
      auto removed = co_await scene_.admin.remove(client::types::pods, system_namespace, "guest-" + target.name, std::move(plain));
      if (!removed && removed.error().code != runtime::ErrorCode::not_found && healed) healed = removed.error();
    }
    co_return healed;
  }

  Task<Result<void>> take_back_part() override {
    for (; !created_.empty(); created_.pop_back()) {
      const auto removed = co_await scene_.admin.remove(created_.back().first, system_namespace, created_.back().second);
      if (!removed && removed.error().code != runtime::ErrorCode::not_found) co_return removed.error();
    }
    co_return runtime::success();
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "etcd";
    confirmation.independent = confirmation.confirmed = true;
    for (const TargetMachine& target : targets_) {
      const std::string key = std::string("/registry/pods/") + system_namespace + "/guest-" + target.name;
      auto stored = co_await scene_.etcd.get(key);
      const bool there = stored && stored.value();
      confirmation.confirmed = confirmation.confirmed && there;
      confirmation.evidence += (confirmation.evidence.empty() ? "" : "; ") + key + (there ? " is there" : " is not there");
    }
    co_return confirmation;
  }

 private:
  /// A fault before this one may have taken the server that is asked: then another is.
  Task<Result<void>> create(client::ResourceType type, Json object) {
    created_.emplace_back(type, client::name_of(object));
    for (int tries = 1;; ++tries) {
      const auto created = co_await scene_.admin.create(type, object);
      if (tries == 1 && !created && created.error().code == runtime::ErrorCode::already_exists) created_.pop_back();  // an earlier fault's
      if (created || created.error().code == runtime::ErrorCode::already_exists) co_return runtime::success();
      const bool may_pass = created.error().code == runtime::ErrorCode::connection_lost || created.error().code == runtime::ErrorCode::refused;
      if (!may_pass || tries == tries_max) co_return created.error();
      co_await scene_.driver.runtime().sleep_for(std::chrono::milliseconds(200));
    }
  }

  Scene scene_;
  std::vector<TargetMachine> targets_;
  bool optional_mounts_;
  std::vector<std::pair<client::ResourceType, std::string>> created_;  ///< or about to be
};

}  // namespace

std::unique_ptr<Fault> make_guest_pod(Scene scene, std::vector<TargetMachine> targets, bool optional_mounts) {
  return std::make_unique<GuestPodFault>(scene, std::move(targets), optional_mounts);
}

namespace types {

FaultType bind_pod() {
  return {.word = "bind_pod",
          .about = "an administrator's action: a pod that asks for a checkpoint is bound to the node",
          .witness = "the object as stored in etcd",
          .lasts = Lasts::as_long_as_asked,
          .overlap = Overlap::refused_on_one_node,
          .keys = {Key{"optional_mounts", Need::optional, "true: the pod could start without its Secret and its ConfigMap", language::FlagRule{}}},
          .needs_in_cluster = "a self-hosted control plane",
          .self_hosted_only = true,
          .touches = "Pod",
          .touches_how = "binds pods",
          .object = needs_checkpoints,
          .make = [](Order order) { return make_guest_pod(order.scene, std::move(order.targets), order.settings.flag("optional_mounts")); }};
}

}  // namespace types

}  // namespace skidpad::fault
