/// @file settings.hpp
/// The flags of the version operator.
#pragma once

#include "controllers/version_operator/decision.hpp"
#include "controllers/version_operator/etcd_members.hpp"
#include "harness/client/controller_host.hpp"
#include "harness/runtime/flags.hpp"

namespace skidpad::controllers::version_operator {

struct Settings {
  std::string provider;                                ///< "" = kubelets and kube-proxies are left alone
  std::string provider_token_file;
  bool static_pods = false;                            ///< the control plane consists of static pods, as with kubeadm
  bool proxies_one_by_one = false;
  std::map<std::string, std::int64_t> scales;          ///< of static pods, by component; 0: one on each control-plane node
  Duration poll_interval = std::chrono::seconds(10);
  Duration settle_period{};
  Duration answer_time_max = std::chrono::seconds(5);  ///< for an API server that is asked for its version
  Policy policy;
  EtcdAccess etcd;
  client::ControllerHostOptions host;

  Settings() { host.metrics_port = 9104; }
  void add_to(runtime::Flags& flags);
  /// What is wrong with them; "" if nothing is.
  std::string mistake() const;
};

}  // namespace skidpad::controllers::version_operator
