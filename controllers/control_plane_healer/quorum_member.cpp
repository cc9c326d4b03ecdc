#include "controllers/control_plane_healer/quorum_member.hpp"

#include "harness/runtime/task_group.hpp"

namespace skidpad::controllers::control_plane_healer {

using runtime::Result;
using runtime::Task;

namespace {

constexpr char repair_marker_key[] = "/skidpad.dev/quorum-repair";
constexpr char raising_key[] = "/skidpad.dev/raise-revision";
/// Concurrent writers are faster, because etcd syncs their writes together.
constexpr int raising_writers = 32;

Task<void> write_up_to(client::EtcdClient& etcd, client::Revision target, Result<void>& outcome) {
  while (outcome) {
    const auto put = co_await etcd.put(client::PutRequest(raising_key, ""));
    if (!put) outcome = runtime::wrap(put.error(), "raising etcd's revision");
    else if (put.value().header.revision >= target) co_return;
  }
}

}  // namespace

Task<Result<client::Revision>> mark_restored_revision(client::EtcdClient& etcd, std::string repair) {
  client::TxnRequest mark;
  mark.compares.push_back(client::Compare::value(repair_marker_key, repair));
  mark.otherwise.emplace_back(client::PutRequest(repair_marker_key, repair));
  if (const auto marked = co_await etcd.txn(std::move(mark)); !marked) co_return marked.error();
  CO_TRY(const auto marker, co_await etcd.get(repair_marker_key));
  if (!marker) co_return runtime::Error(runtime::ErrorCode::conflict, "the member was restored again meanwhile");
  co_return marker->mod_revision - 1;
}

Task<Result<void>> raise_revision_to(client::EtcdClient& etcd, client::Revision target) {
  Result<void> written = runtime::success();
  runtime::TaskGroup writers(co_await runtime::CurrentStop());
  for (int writer = 0; writer < raising_writers; ++writer) writers.spawn("raise", write_up_to(etcd, target, written));
  co_await writers.join();
  if (!written) co_return written;
  const auto compacted = co_await etcd.compact(target, true);
  if (!compacted && compacted.error().code != runtime::ErrorCode::gone) co_return runtime::wrap(compacted.error(), "compacting etcd");
  co_return runtime::success();
}

}  // namespace skidpad::controllers::control_plane_healer
