/// @file etcd_join.hpp
/// A new machine joins the cluster's etcd as `kubeadm join --control-plane` does: once its kubelet has credentials, it adds a learner,
/// writes the static pod, and promotes the learner. Promise: it resumes after a crash, never takes over a member that has run elsewhere,
/// and does not come back once its member has been removed.
#pragma once

#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::bootstrapper {

struct EtcdJoin {
  std::string directory = "/etc/kubernetes";
  std::string manifest;  ///< path of etcd's static pod, outside the kubelet's folder; its --initial-cluster lists the members to contact
};

/// Keeps trying until the member votes; fails only for bad input.
runtime::Task<runtime::Result<void>> join_etcd(runtime::Runtime& runtime, EtcdJoin options);

}  // namespace skidpad::controllers::bootstrapper
