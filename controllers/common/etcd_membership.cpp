#include "controllers/common/etcd_membership.hpp"

namespace skidpad::controllers {

using runtime::Result;
using runtime::Task;

Task<Result<void>> hand_over_leadership(client::EtcdClient& etcd, runtime::Endpoint leader, client::MemberId successor) {
  return etcd.move_leader(std::move(leader), successor);
}

Task<Result<void>> hand_over_leadership(client::EtcdClient& leader, client::MemberId successor) {
  ASSERT(leader.options().endpoints.size() == 1);
  return hand_over_leadership(leader, leader.options().endpoints.front(), successor);
}

Task<Result<void>> remove_etcd_member(client::EtcdClient& etcd, client::MemberId member) {
  const auto removed = co_await etcd.member_remove(member);
  if (!removed && removed.error().code != runtime::ErrorCode::not_found) co_return removed.error();
  co_return runtime::success();
}

Task<Result<void>> remove_other_etcd_members(client::EtcdClient& survivor) {
  CO_TRY(const client::MemberList list, co_await survivor.member_list());
  for (const client::Member& member : list.members) {
    if (member.id == list.header.member_id) continue;
    const auto removed = co_await remove_etcd_member(survivor, member.id);
    if (!removed) co_return runtime::wrap(removed.error(), "removing member " + client::to_text(member.id));
  }
  co_return runtime::success();
}

}  // namespace skidpad::controllers
