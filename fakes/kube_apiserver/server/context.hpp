/// @file context.hpp
/// State that the parts of the server share. Each part is constructed with it, and knows only the other parts that are passed to it.
#pragma once

#include "fakes/kube_apiserver/access/authenticator.hpp"
#include "fakes/kube_apiserver/access/authorizer.hpp"
#include "fakes/kube_apiserver/audit/audit_log.hpp"
#include "fakes/kube_apiserver/server/metrics.hpp"
#include "harness/runtime/effective_version.hpp"
#include "harness/runtime/http/http_client.hpp"

namespace skidpad::fakes::kube_apiserver {

struct ServerOptions {
  std::string service_range = "10.96.0.0/16";
  int node_port_min = 30000;
  int node_port_max = 32767;
  std::string advertise_address;
  std::uint16_t secure_port = 6443;
  std::int64_t not_ready_seconds = 300;
  std::int64_t unreachable_seconds = 300;
  runtime::Duration event_ttl = std::chrono::hours(1);
  runtime::Duration compaction_interval = std::chrono::minutes(5);
  runtime::Duration min_request_timeout = std::chrono::minutes(30);
  std::set<std::string> disabled_admission;
  bool node_restriction = false;
  std::size_t etcd_server_count = 1;
  /// Data of the ConfigMap kube-system/extension-apiserver-authentication, by which other components know whom to trust.
  std::map<std::string, std::string> authentication_facts;
  std::optional<runtime::TlsClientOptions> kubelet_client;
  runtime::KeyPair aggregator_client;  ///< client certificate for servers of aggregated APIs; may be empty
  std::optional<AuditOptions> audit;
  std::optional<runtime::EffectiveVersion> effective_version;  ///< none: that of the server's release
};

struct ServerContext {
  ServerContext(runtime::Runtime& runtime, Store& store, Authenticator& authenticator, Authorizer& authorizer, ServerOptions options)
      : runtime(runtime),
        store(store),
        authenticator(authenticator),
        authorizer(authorizer),
        options(std::move(options)),
        random(runtime.random().split("kube-apiserver")) {}
  runtime::Runtime& runtime;
  Store& store;
  Authenticator& authenticator;
  Authorizer& authorizer;
  ServerOptions options;
  Metrics metrics;
  runtime::Random random;
  bool bootstrapped = false;  ///< the cluster's initial objects exist

  /// Whether the server behaves as Kubernetes 1.MINOR or later.
  bool is_at_least(int minor) const {
    return options.effective_version && options.effective_version->emulation >= runtime::MinorVersion{1, minor};
  }
  std::string now_text() const { return runtime::format_rfc3339(runtime.wall_now()); }
};

}  // namespace skidpad::fakes::kube_apiserver
