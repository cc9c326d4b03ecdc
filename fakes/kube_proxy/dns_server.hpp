/// @file dns_server.hpp
/// Answers for the cluster's zone, over UDP and TCP: in each node's kube-proxy, or as the program `coredns` in pods of its own.
/// Limits: no upstream servers, so names outside the cluster do not exist.
#pragma once

#include "fakes/kube_proxy/service_table.hpp"

namespace skidpad::fakes::kube_proxy {

class DnsServer {
 public:
  /// @param slices  has the index by_service
  DnsServer(runtime::Runtime& runtime, const client::Informer& services, const client::Informer& slices, std::string domain)
      : runtime_(runtime), services_(services), slices_(slices), zone_(services.store(), slices.store(), std::move(domain)) {}
  runtime::Task<void> serve_udp(Endpoint at);
  runtime::Task<void> serve_tcp(Endpoint at);
  std::uint64_t question_count() const { return question_count_; }

 private:
  /// @param bytes_max  none: the datagram size that the query allows
  std::string answer(std::string_view message, std::optional<std::uint16_t> bytes_max);
  runtime::Task<void> converse(std::unique_ptr<runtime::Connection> client);

  runtime::Runtime& runtime_;
  const client::Informer& services_;
  const client::Informer& slices_;
  DnsZone zone_;
  std::uint64_t question_count_ = 0;
};

/// Listens once it knows all Services.
runtime::Task<int> coredns_main(runtime::Runtime& runtime, std::vector<std::string> arguments);

}  // namespace skidpad::fakes::kube_proxy
