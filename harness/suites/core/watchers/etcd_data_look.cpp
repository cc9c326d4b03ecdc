#include "harness/suites/core/watchers/etcd_data_look.hpp"

#include "harness/suites/core/events.hpp"

#include <algorithm>

namespace skidpad::scenario {
namespace {

using namespace std::chrono_literals;
using runtime::Task;
using suites::core::EtcdData;

/// A write between two answers, or a compaction that is under way, makes them differ for a moment.
constexpr int data_looks_max = 40;
constexpr runtime::Duration between_data_looks = 50ms;

class EtcdDataLook {
 public:
  EtcdDataLook(runtime::Runtime& runtime, const client::EtcdClientOptions& options, std::vector<EtcdMemberPlace> members)
      : by_revision_(runtime.network().has_http2()) {
    for (EtcdMemberPlace& member : members) {
      client::EtcdClientOptions own = options;
      own.endpoints = {member.at};
      members_.push_back({std::move(member), std::make_unique<client::EtcdClient>(runtime, std::move(own)), 0});
    }
  }

  Task<EtcdData> look() {
    client::Revision newest = 0;
    for (Member& member : members_) {
      member.revision = co_await read(member);
      newest = std::max(newest, member.revision);
    }
    EtcdData told{.revision = newest};
    for (Member& member : members_) {
      EtcdData::Member answer{.node = member.place.node};
      // This read begins after the newest revision is known, so a member that serves it must have that revision too.
      if (member.revision > 0 && member.revision < newest) member.revision = co_await read(member);
      if (member.revision > 0 && member.revision < newest) {
        answer.behind = member.revision;
      } else if (member.revision > 0) {
        co_await add_hash(member, newest, answer);
      }
      told.members.push_back(std::move(answer));
    }
    co_return told;
  }

 private:
  struct Member {
    EtcdMemberPlace place;
    std::unique_ptr<client::EtcdClient> client;
    client::Revision revision = 0;  ///< 0: it serves nothing
  };

  static Task<client::Revision> read(Member& member) {
    auto answer = co_await member.client->range(client::RangeRequest::one("traffic/health"));
    co_return answer ? answer.value().header.revision : client::Revision{0};
  }

  Task<void> add_hash(Member& member, client::Revision revision, EtcdData::Member& answer) {
    auto hash = co_await member.client->hash_kv(member.place.at, revision);
    if (!hash) co_return;
    answer.hash = hash.value().hash;
    answer.compacted = hash.value().compact_revision;
    answer.at = by_revision_ ? revision : hash.value().header.revision;
  }

  bool by_revision_;  ///< false for the gateway, the simulator's only interface: it always returns the newest hash
  std::vector<Member> members_;
};

/// Whether all members that answered agree.
bool all_agree(const EtcdData& told) {
  const EtcdData::Member* first = nullptr;
  for (const EtcdData::Member& member : told.members) {
    if (member.behind) return false;
    if (!member.hash) continue;
    if (first == nullptr) first = &member;
    if (member.hash != first->hash || member.at != first->at || member.compacted != first->compacted) return false;
  }
  return true;
}

}  // namespace

Task<void> look_at_etcd_data(runtime::Runtime& runtime, client::EtcdClientOptions options, std::vector<EtcdMemberPlace> members,
                             history::Recorder& recorder, runtime::Instant start, std::string subject) {
  if (members.size() < 2) co_return;
  options.connect_timeout = options.request_timeout = 2s;
  EtcdDataLook data(runtime, options, std::move(members));
  EtcdData told;
  for (int count = 0; count < data_looks_max; ++count) {
    told = co_await data.look();
    if (all_agree(told)) break;
    co_await runtime.sleep_for(between_data_looks);
  }
  recorder.event(runtime.now() - start, subject, std::move(told));
}

}  // namespace skidpad::scenario
