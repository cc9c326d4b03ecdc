/// @file member_contacts.hpp
/// Connects to the members of one cluster and queries them. Connections are kept between reconciles.
#pragma once

#include <set>

#include "controllers/etcd_operator/observation.hpp"
#include "controllers/etcd_operator/surroundings.hpp"
#include "harness/client/etcd/etcd_client.hpp"

namespace skidpad::controllers::etcd_operator {

class MemberContacts {
 public:
  MemberContacts(runtime::Runtime& runtime, Duration probe_timeout) : runtime_(runtime), probe_timeout_(probe_timeout) {}

  /// Kept until its address leaves the cluster or the certificate changes.
  client::EtcdClient& client(const runtime::Endpoint& at);
  client::EtcdClientOptions options(runtime::Endpoint at, Duration request_timeout) const;
  void show_certificate(runtime::TlsClientOptions tls);
  void keep_only(const std::set<std::string>& addresses);

  /// @param hopeless  the quorum is known to be lost, so a member without a leader gets no request that needs a quorum
  Task<MemberAnswer> ask(runtime::Endpoint at, std::uint16_t metrics_port, bool hopeless);

  /// As last seen; none while no leader is known (E22).
  std::vector<Source> sources;

 private:
  /// "" if the member does not answer.
  Task<std::string> metrics_of(runtime::Endpoint metrics);

  runtime::Runtime& runtime_;
  Duration probe_timeout_;
  std::map<runtime::Endpoint, std::unique_ptr<client::EtcdClient>> clients_;
  std::optional<runtime::TlsClientOptions> tls_;
};

}  // namespace skidpad::controllers::etcd_operator
