#include "harness/scenario/running/etcd_health.hpp"

namespace skidpad::scenario {
namespace {

/// Extracts the alarm from etcd's "memberID:1234 alarm:NOSPACE ".
std::string alarm_in(const std::vector<std::string>& errors) {
  constexpr std::string_view mark = "alarm:";
  for (const std::string& error : errors) {
    const std::size_t at = error.find(mark);
    if (at == std::string::npos) continue;
    const std::string alarm = error.substr(at + mark.size(), error.find(' ', at) - at - mark.size());
    return "alarm " + alarm + (alarm == "NOSPACE" ? ": the database has reached its quota, and etcd refuses every write" : "");
  }
  return "";
}

}  // namespace

runtime::Task<MemberHealth> ask_health(client::EtcdClient& member) {
  MemberHealth health;
  const auto status = co_await member.status(member.options().endpoints.front());
  if (!status) {
    health.trouble = "does not answer";
    co_return health;
  }
  health.id = status.value().header.member_id;
  health.leads = status.value().leader == health.id;
  health.trouble = status.value().leader == client::MemberId{} ? "has no leader" : alarm_in(status.value().errors);
  if (!health.trouble.empty()) co_return health;
  client::RangeRequest request = client::RangeRequest::one("health");
  request.count_only = true;
  const auto read = co_await member.range(std::move(request));
  if (!read) health.trouble = "does not answer a linearizable read";
  co_return health;
}

}  // namespace skidpad::scenario
