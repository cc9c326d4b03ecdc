#include "harness/scenario/running/snapshot_store.hpp"

#include "harness/client/etcd/fetch_snapshot.hpp"
#include "harness/client/etcd/snapshot_check.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

runtime::Task<runtime::Result<StoredSnapshot>> take_snapshot(runtime::Runtime& runtime, client::EtcdClient& etcd, runtime::Endpoint member) {
  StoredSnapshot snapshot;
  auto now = co_await etcd.range(client::RangeRequest::one("/registry/health"));
  if (!now) co_return now.error();
  snapshot.revision = now.value().header.revision;
  snapshot.cluster_id = now.value().header.cluster_id;
  // A follower may be some writes behind what the leader has confirmed.
  for (client::Revision reached = 0; reached < snapshot.revision;) {
    auto status = co_await etcd.status(member);
    if (!status) co_return status.error();
    reached = status.value().header.revision;
    if (reached < snapshot.revision) co_await runtime.sleep_for(10ms);
  }
  CO_TRY(snapshot.bytes, co_await client::fetch_snapshot(runtime, etcd, member));
  co_return snapshot;
}

}  // namespace skidpad::scenario
