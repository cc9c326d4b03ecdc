/// @file fetch_snapshot.hpp
/// Reads a snapshot of an etcd member into memory, and verifies its checksum.
#pragma once

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/etcd/snapshot_check.hpp"

namespace skidpad::client {

/// Goes through a temporary file in /tmp, or in the current directory on a host that has no /tmp.
inline runtime::Task<runtime::Result<std::string>> fetch_snapshot(runtime::Runtime& runtime, EtcdClient& etcd, runtime::Endpoint member) {
  const std::string directory = runtime.disk().exists("/tmp") ? "/tmp" : "/proc/self/cwd";
  const std::string path = directory + "/skidpad-snapshot-" + std::to_string(runtime.random().next()) + ".db";
  auto saved = co_await etcd.save_snapshot(std::move(member), path);
  if (!saved) co_return saved.error();
  auto bytes = runtime.disk().read(path);
  (void)runtime.disk().remove(path);
  if (!bytes) co_return bytes.error();
  CO_TRY(check_snapshot(bytes.value()));
  co_return std::move(bytes.value());
}

}  // namespace skidpad::client
