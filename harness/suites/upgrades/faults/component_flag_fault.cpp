/// No fault, but its owner's wish: a component of a control plane that hosts itself gets a further flag, which an upgrade has to keep.
/// Promise: nothing else of its workload is changed; its pods are exchanged for it, one by one.
/// Witness: etcd, which holds the workload.
#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {
namespace {

constexpr char system_plane[] = "kube-system";

class ComponentFlagFault final : public LastingFault {
 public:
  ComponentFlagFault(Scene scene, std::string program, std::string flag) : scene_(scene), program_(std::move(program)), flag_(std::move(flag)) {}

  Task<Result<void>> inject() override {
    const Json patch = Json::array({{{"op", "add"}, {"path", "/spec/template/spec/containers/0/command/-"}, {"value", flag_}}});
    auto changed = co_await scene_.admin.patch(type(), system_plane, program_, client::PatchType::json, patch);
    if (!changed) co_return runtime::wrap(changed.error(), "giving " + flag_ + " to " + program_);
    co_return runtime::success();
  }

  Task<Sighting> witness() override {
    Sighting sighting;
    sighting.witness = "etcd";
    sighting.independent = true;
    const std::string key = "/registry/" + type().plural + "/" + system_plane + "/" + program_;
    auto stored = co_await scene_.etcd.get(key);
    sighting.confirmed = stored && stored.value() && stored.value()->value.find(flag_) != std::string::npos;
    sighting.evidence = key + (sighting.confirmed ? " has " : " does not have ") + flag_;
    co_return sighting;
  }

 private:
  const client::ResourceType& type() const { return program_ == "kube-apiserver" ? client::types::daemon_sets : client::types::deployments; }
  Scene scene_;
  std::string program_;
  std::string flag_;
};

bool is_flag(std::string_view text) {
  const std::size_t equal = text.find('=');
  if (!text.starts_with("--") || equal == std::string_view::npos || equal < 3 || equal > 82) return false;
  const std::string_view name = text.substr(2, equal - 2), value = text.substr(equal + 1);
  const auto of_name = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-'; };
  const auto of_value = [](char c) { return c > ' ' && c < 0x7f; };
  return name.front() >= 'a' && std::all_of(name.begin(), name.end(), of_name) && !value.empty() && value.size() <= 200 && std::all_of(value.begin(), value.end(), of_value);
}

std::optional<Objection> check_flag(const Circumstances& it) {
  const bool has_workload = it.process == "kube_apiserver" || it.process == "kube_scheduler" || it.process == "kube_controller_manager";
  if (!it.self_hosted) return Objection{"kind", "the API does not own the component; expected topology.hosting: self_hosted"};
  if (!has_workload) return Objection{"process", "is no component of the control plane; expected kube_apiserver, kube_scheduler or kube_controller_manager"};
  return std::nullopt;
}

}  // namespace

namespace types {

FaultType set_flag() {
  return {.word = "set_flag",
          .about = "an administrator's action: a component of a self-hosted control plane gets an additional flag",
          .witness = "the object as stored in etcd",
          .takes_process = true,
          .keys = {Key{"flag", Need::required, "the flag with its value, such as `--v=3`",
                       language::TextRule{"^--[a-z][-a-z0-9]{0,79}=[!-~]{1,200}$", is_flag, "a flag with its value, such as --v=3"}}},
          .needs_in_cluster = "a self-hosted control plane",
          .self_hosted_only = true,
          .effects = {history::Effect::upgrade_asked},
          .object = check_flag,
          .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<ComponentFlagFault>(order.scene, order.program, order.settings.text("flag")); }};
}

}  // namespace types
}  // namespace skidpad::fault
