#include "fakes/kubelet/attached_volumes.hpp"

#include "harness/client/kubernetes/provisioned_volumes.hpp"
#include "harness/client/machines/volume_requests.hpp"

namespace skidpad::fakes::kubelet {

using runtime::Result;
using runtime::Task;

Task<void> AttachedVolumes::run() {
  while (true) {
    co_await changed_.wait();
    changed_.reset();
    const auto reported = co_await report();
    if (reported || reported.error().code == runtime::ErrorCode::not_found) continue;
    changed_.set();
    co_await client_->runtime().sleep_for(std::chrono::seconds(1));
  }
}

void AttachedVolumes::node_seen(const Json& node) {
  const Json& in_use = runtime::find(node, {"status", "volumesInUse"});
  reported_ = in_use.is_array() ? in_use : Json::array();
  changed_.set();
}

void AttachedVolumes::hold(const std::string& pod_uid, const std::map<std::string, std::string>& paths) {
  if (client_ == nullptr || directory_.empty()) return;
  for (const auto& [name, path] : paths) {
    if (runtime::parent_path(path) == directory_) handles_[pod_uid].insert(runtime::file_name(path));
  }
}

void AttachedVolumes::mount(const std::string& pod_uid) {
  if (handles_.contains(pod_uid) && mounted_.insert(pod_uid).second) mark_use();
}

void AttachedVolumes::release(const std::string& pod_uid) {
  if (handles_.erase(pod_uid) == 0) return;
  changed_.set();
  if (mounted_.erase(pod_uid) > 0) mark_use();
}

void AttachedVolumes::mark_use() {
  runtime::Disk& disk = client_->runtime().disk();
  const std::string folder = client::machines::volume_users_folder(directory_);
  const auto marks = disk.list(folder);
  if (!marks) return;
  std::set<std::string> wanted;
  for (const std::string& uid : mounted_) {
    for (const std::string& handle : handles_.at(uid)) wanted.insert(handle + "." + node_name_);
  }
  for (const std::string& mark : marks.value()) {
    if (mark.substr(mark.find('.') + 1) == node_name_ && wanted.erase(mark) == 0) (void)disk.remove(folder + "/" + mark);
  }
  for (const std::string& mark : wanted) (void)disk.write(folder + "/" + mark, "");
}

Task<bool> AttachedVolumes::are_attached(std::string pod_uid) {
  if (!handles_.contains(pod_uid)) co_return true;
  const std::set<std::string> handles = handles_.at(pod_uid);
  if (!co_await report()) co_return false;
  for (const std::string& handle : handles) {
    const auto attachment =
        co_await client_->get(client::types::volume_attachments, "", client::volume_attachment_name(handle, node_name_));
    if (!attachment || !runtime::bool_at(attachment.value(), {"status", "attached"})) co_return false;
  }
  co_return true;
}

Task<Result<void>> AttachedVolumes::report() {
  const auto held = co_await reporting_.lock();
  std::set<std::string> names;
  for (const auto& [uid, handles] : handles_) {
    for (const std::string& handle : handles) names.insert(client::unique_volume_name(handle));
  }
  const Json in_use = names;
  if (in_use == reported_) co_return runtime::success();
  Json patch;
  patch["status"]["volumesInUse"] = in_use;
  CO_TRY(co_await client_->patch(client::types::nodes, "", node_name_, client::PatchType::merge, patch, "status"));
  reported_ = in_use;
  co_return runtime::success();
}

}  // namespace skidpad::fakes::kubelet
