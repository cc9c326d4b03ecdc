/// @file member_survey.hpp
/// One look at the members of the cluster's own etcd.
/// Promise: nothing comes from a cache, and the list is that of a leader with a quorum.
#pragma once

#include <set>

#include "harness/client/etcd/etcd_client.hpp"

namespace skidpad::controllers {

struct SurveyedMember {
  client::MemberId id{};
  std::string name;  ///< "" until it has started
  std::string address;
  bool is_learner = false;
  bool is_healthy = false;  ///< it answered a linearizable read
  bool leads = false;
};

class MemberSurveyor {
 public:
  MemberSurveyor(runtime::Runtime& runtime, runtime::TlsClientOptions tls) : runtime_(runtime), tls_(std::move(tls)) {}

  /// Asks at all addresses at once. Empty if no leader is among them.
  runtime::Task<std::vector<SurveyedMember>> survey(std::vector<std::string> addresses);
  /// A client of that member alone.
  client::EtcdClient& etcd_at(const std::string& address);

 private:
  runtime::Task<void> check_member(std::string address, std::set<client::MemberId>& healthy, client::MemberList& of_leader);

  runtime::Runtime& runtime_;
  runtime::TlsClientOptions tls_;
  std::map<std::string, client::EtcdClient> etcd_;
};

}  // namespace skidpad::controllers
