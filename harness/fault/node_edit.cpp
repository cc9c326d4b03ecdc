#include "harness/fault/node_edit.hpp"

#include "harness/cluster/object_undo.hpp"

namespace skidpad::fault {

Task<Result<Json>> NodeEdit::apply(std::string node) {
  InForce& in_force = scene_.in_force;
  const std::string key = key_of(node);
  const runtime::Mutex::Held held = co_await in_force.node_settings.lock(key);
  CO_TRY(const Json found, co_await scene_.admin.get(client::types::nodes, "", node));
  const cluster::SettingValue now = cluster::setting_of(found, setting_);
  has_changed_one_ = has_changed_one_ || now != value_;
  const cluster::SettingValue before = in_force.node_settings_before[node].try_emplace(setting_, now).first->second;
  in_force.node_settings.put(key, scene_.fault_id, value_);
  nodes_.insert(node);
  std::vector<cluster::SettingValue> ours;
  for (const auto& share : in_force.node_settings.on(key)) ours.push_back(share.value);
  CO_TRY(co_await cluster::write_down(scene_.admin, scene_.driver.existing(), cluster::undo_of_setting(node, setting_, before, ours)));
  co_return co_await write(node, value_);
}

Task<Result<void>> NodeEdit::take_back() {
  Result<void> first = runtime::success();
  const std::set<std::string> nodes = nodes_;
  for (const std::string& node : nodes) {
    auto done = co_await take_back_on(node);
    if (done) nodes_.erase(node);
    else if (first) first = runtime::wrap(done.error(), "taking back the " + key_of(node));
  }
  co_return first;
}

std::string NodeEdit::without_effect() const {
  if (has_changed_one_) return "";
  std::string why;
  for (const std::string& node : nodes_) {
    const auto others = scene_.in_force.node_settings.on(key_of(node), scene_.fault_id);
    const cluster::SettingValue& otherwise = others.empty() ? scene_.in_force.node_settings_before[node][setting_] : others.back().value;
    if (otherwise != value_) return "";
    why = "the " + key_of(node) + " is so already" + (others.empty() ? "" : ", by fault " + others.back().fault);
  }
  return why;
}

Task<Result<Json>> NodeEdit::write(std::string node, cluster::SettingValue value) {
  client::KubernetesClient::Change change = [&](Json& object) { return cluster::put_setting(object, setting_, value); };
  co_return co_await scene_.admin.update_with_retry(client::types::nodes, "", std::move(node), std::move(change));
}

Task<Result<void>> NodeEdit::take_back_on(std::string node) {
  InForce& in_force = scene_.in_force;
  const std::string key = key_of(node);
  const runtime::Mutex::Held held = co_await in_force.node_settings.lock(key);
  in_force.node_settings.remove(key, scene_.fault_id);
  // Another fault may have restored the setting between two attempts.
  if (!in_force.node_settings_before[node].contains(setting_)) co_return runtime::success();
  const auto others = in_force.node_settings.on(key);
  const cluster::SettingValue wanted = others.empty() ? in_force.node_settings_before[node][setting_] : others.back().value;
  const auto written = co_await write(node, wanted);
  if (!written && written.error().code != runtime::ErrorCode::not_found) co_return written.error();
  if (others.empty()) {
    const cluster::ObjectUndo undo = cluster::undo_of_setting(node, setting_, wanted, {});
    CO_TRY(co_await cluster::strike_out(scene_.admin, scene_.driver.existing(), undo));
    in_force.node_settings_before[node].erase(setting_);
  }
  gone_ += written ? 0 : 1;
  co_return runtime::success();
}

}  // namespace skidpad::fault
