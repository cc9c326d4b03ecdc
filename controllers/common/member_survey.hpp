/// @file member_survey.hpp
/// Checks the members of the cluster's own etcd.
/// Promise: nothing comes from a cache, and the member list comes from a leader with a quorum.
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

  /// Queries all addresses concurrently. Empty if no leader is among them.
  runtime::Task<std::vector<SurveyedMember>> survey(std::vector<std::string> addresses);
  /// A client that talks only to the member at this address.
  client::EtcdClient& etcd_at(const std::string& address);

 private:
  runtime::Task<void> check_member(std::string address, std::set<client::MemberId>& healthy, client::MemberList& of_leader);

  runtime::Runtime& runtime_;
  runtime::TlsClientOptions tls_;
  std::map<std::string, client::EtcdClient> etcd_;
};

}  // namespace skidpad::controllers
