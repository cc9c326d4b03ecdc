#include "harness/suites/core/watchers/etcd_member_lists_look.hpp"

#include "harness/suites/core/events.hpp"

#include <algorithm>

namespace skidpad::scenario {
namespace {

using namespace std::chrono_literals;
using runtime::Task;
using suites::core::EtcdMemberLists;

/// A membership change reaches the members one after another.
constexpr int looks_max = 10;
constexpr runtime::Duration between_looks = 200ms;

Task<EtcdMemberLists::List> list_of(runtime::Runtime& runtime, client::EtcdClientOptions options, std::string node,
                                    const std::map<std::string, std::string>& moved) {
  client::EtcdClient client(runtime, std::move(options));
  const auto known = co_await client.member_list();
  EtcdMemberLists::List list{.node = node};
  if (!known) co_return list;
  std::vector<std::string> names;
  for (const client::Member& member : known.value().members) {
    names.push_back(member.name);
    const auto address = moved.find(member.name);
    const auto is_there = [&](const std::string& url) { return url.find("//" + address->second + ":") != std::string::npos; };
    if (address != moved.end() && std::none_of(member.peer_urls.begin(), member.peer_urls.end(), is_there)) {
      list.astray.push_back(member.name);
    }
  }
  std::sort(names.begin(), names.end());
  list.names = names;
  co_return list;
}

}  // namespace

Task<void> look_at_etcd_member_lists(runtime::Runtime& runtime, client::EtcdClientOptions options, std::vector<EtcdMemberPlace> members,
                                     std::map<std::string, std::string> moved, history::Recorder& recorder, runtime::Instant start) {
  options.connect_timeout = options.request_timeout = 2s;
  std::vector<std::string> wanted;
  for (const EtcdMemberPlace& member : members) wanted.push_back(member.node);
  std::sort(wanted.begin(), wanted.end());
  std::vector<EtcdMemberLists::List> lists;
  for (int count = 0; count < looks_max; ++count) {
    lists.clear();
    bool right = true;
    for (const EtcdMemberPlace& member : members) {
      options.endpoints = {member.at};
      EtcdMemberLists::List list = co_await list_of(runtime, options, member.node, moved);
      right = right && list.names.value_or(wanted) == wanted && list.astray.empty();
      lists.push_back(std::move(list));
    }
    if (right) break;
    co_await runtime.sleep_for(between_looks);
  }
  recorder.event(runtime.now() - start, suites::core::own_etcd_subject, EtcdMemberLists{.members = wanted, .lists = std::move(lists)});
}

}  // namespace skidpad::scenario
