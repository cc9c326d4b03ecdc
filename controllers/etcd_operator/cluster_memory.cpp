#include "controllers/etcd_operator/cluster_memory.hpp"

namespace skidpad::controllers::etcd_operator {

using runtime::success;

Task<Result<bool>> ClusterMemory::read() {
  auto read = co_await around_.client.get(types::clusters, namespace_, name_);
  if (!read && read.error().code == runtime::ErrorCode::not_found) co_return false;
  if (!read) co_return read.error();
  object_ = std::move(read.value());
  if (client::is_deleting(object_)) co_return false;
  status = cluster_status_of(object_);
  co_return true;
}

Task<Result<void>> ClusterMemory::save() {
  if (!status.members.empty() && !status.rest.contains("founded")) status.rest["founded"] = founding_of(object_);
  Json wanted = to_json(status);
  if (wanted == runtime::find(object_, {"status"})) co_return success();
  Json object = object_;
  object["status"] = std::move(wanted);
  auto written = co_await around_.client.update_status(types::clusters, std::move(object));
  if (!written) co_return runtime::wrap(written.error(), "status of EtcdCluster " + key());
  object_ = std::move(written.value());
  co_return success();
}

MemberRecord ClusterMemory::add_member(const ObservedHost& host, bool seed) {
  MemberRecord record;
  record.name = name_ + "-" + std::to_string(status.next_member++);
  record.host = host.name;
  record.address = host.address;
  record.seed = seed;
  status.members.push_back(record);
  return record;
}

void ClusterMemory::drop_member(const std::string& member) {
  std::erase_if(status.members, [&](const MemberRecord& record) { return record.name == member; });
}

void ClusterMemory::tell(client::EventType type, const std::string& reason, const std::string& message) {
  around_.events.record(object_, types::clusters, type, reason, message);
}

}  // namespace skidpad::controllers::etcd_operator
