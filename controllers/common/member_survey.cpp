#include "controllers/common/member_survey.hpp"

#include "harness/client/url.hpp"

namespace skidpad::controllers {

runtime::Task<std::vector<SurveyedMember>> MemberSurveyor::survey(std::vector<std::string> addresses) {
  std::set<client::MemberId> healthy;
  client::MemberList list;
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup checks(stop);
  for (const std::string& address : addresses) checks.spawn("check_member", check_member(address, healthy, list));
  co_await checks.join();
  std::vector<SurveyedMember> members;
  for (const client::Member& member : list.members) {
    const auto peer = client::parse_url(member.peer_urls.empty() ? "" : member.peer_urls.front());
    members.push_back({.id = member.id,
                       .name = member.name,
                       .address = peer ? peer.value().at.address : "",
                       .is_learner = member.is_learner,
                       .is_healthy = healthy.contains(member.id),
                       .leads = member.id == list.header.member_id});
  }
  co_return members;
}

runtime::Task<void> MemberSurveyor::check_member(std::string address, std::set<client::MemberId>& healthy, client::MemberList& of_leader) {
  client::EtcdClient& member = etcd_at(address);
  const auto status = co_await member.status(member.options().endpoints.front());
  if (!status || status.value().is_learner) co_return;
  const auto read = co_await member.get("health");
  if (!read) co_return;
  const client::MemberId id = status.value().header.member_id;
  healthy.insert(id);
  if (status.value().leader != id) co_return;
  auto list = co_await member.member_list();
  if (list) of_leader = std::move(list.value());
}

client::EtcdClient& MemberSurveyor::etcd_at(const std::string& address) {
  client::EtcdClientOptions options;
  options.endpoints = {{address, 2379}};
  options.tls = tls_;
  options.connect_timeout = std::chrono::seconds(1);
  options.request_timeout = std::chrono::seconds(5);
  return etcd_.try_emplace(address, runtime_, std::move(options)).first->second;
}

}  // namespace skidpad::controllers
