/// @file machine_upkeep.hpp
/// `skidpad-bootstrap renew-certificates`: what a machine of the control plane or of etcd does for itself, as nobody else could after a
/// power cut that outlasted its certificates, or that gave the machines other addresses. Run from each boot on, or by hand.
#pragma once

#include "controllers/bootstrapper/machine_address.hpp"
#include "controllers/bootstrapper/node_certificates.hpp"

namespace skidpad::controllers::bootstrapper {

struct MachineUpkeep {
  NodeCertificates certificates;
  std::string directory = "/etc/kubernetes";
  std::string provider;    ///< HOST:PORT of the machine provider, which knows who has moved; "" asks nobody
  bool for_ever = false;
};

/// Once, or again and again until stopped. not_found: a certificate has run out and cannot be renewed here.
runtime::Task<runtime::Result<void>> keep_machine(runtime::Runtime& runtime, MachineUpkeep options);

}  // namespace skidpad::controllers::bootstrapper
