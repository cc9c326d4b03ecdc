#include "harness/scenario/own/own_aim.hpp"

namespace skidpad::scenario {
namespace {

fault::TargetMachine machine_of_own_pod(const Json& pod) {
  return {runtime::text_at(pod, {"spec", "nodeName"}), runtime::text_at(pod, {"status", "hostIP"})};
}

runtime::Result<std::vector<client::ObjectPointer>> own_pods_now(const std::string& controller, const Situation& situation) {
  if (!situation.own_pods) {
    return runtime::Error(runtime::ErrorCode::not_found, "the pods of " + controller + " start anew with the run, behind a proxy");
  }
  std::vector<client::ObjectPointer> pods = situation.own_pods(controller);
  if (pods.empty()) return runtime::Error(runtime::ErrorCode::not_found, controller + " has no pod now");
  return pods;
}

}  // namespace

runtime::Result<Aim> aim_at_leader(const std::string& controller, const Situation& situation) {
  TRY(const auto pods, own_pods_now(controller, situation));
  return Aim{{machine_of_own_pod(*pods.front())}, {pods.front()}};
}

runtime::Result<Aim> narrow_to_controller(Aim aim, const std::string& controller, const Situation& situation) {
  TRY(auto pods, own_pods_now(controller, situation));
  const auto is_aimed_at = [&aim](const client::ObjectPointer& pod) {
    return std::ranges::any_of(aim.pods, [&pod](const auto& other) { return client::uid_of(*other) == client::uid_of(*pod); });
  };
  const auto is_elsewhere = [&aim](const client::ObjectPointer& pod) {
    return std::ranges::count(aim.nodes, machine_of_own_pod(*pod).name, &fault::TargetMachine::name) == 0;
  };
  if (std::ranges::any_of(pods, is_aimed_at)) std::erase_if(pods, std::not_fn(is_aimed_at));
  else std::erase_if(pods, is_elsewhere);
  if (pods.empty()) return runtime::Error(runtime::ErrorCode::not_found, "no pod of " + controller + " runs on the target");
  std::erase_if(aim.nodes, [&pods](const fault::TargetMachine& node) {
    return std::ranges::none_of(pods, [&node](const auto& pod) { return machine_of_own_pod(*pod).name == node.name; });
  });
  aim.pods = std::move(pods);
  return aim;
}

}  // namespace skidpad::scenario
