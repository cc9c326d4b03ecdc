/// @file machine_upkeep.hpp
/// `skidpad-bootstrap renew-certificates`: lets a control-plane or etcd machine repair itself after a power cut that outlasted its
/// certificates or changed the machines' addresses. Nothing else could repair it then. Runs from each boot onwards, or by hand.
#pragma once

#include "controllers/bootstrapper/machine_address.hpp"
#include "controllers/bootstrapper/node_certificates.hpp"

namespace skidpad::controllers::bootstrapper {

struct MachineUpkeep {
  NodeCertificates certificates;
  std::string directory = "/etc/kubernetes";
  std::string provider;    ///< HOST:PORT of the machine provider, which knows the changed addresses; "": do not ask
  bool for_ever = false;
};

/// Runs once, or repeatedly until stopped. not_found: a certificate has expired and cannot be renewed here.
runtime::Task<runtime::Result<void>> keep_machine(runtime::Runtime& runtime, MachineUpkeep options);

}  // namespace skidpad::controllers::bootstrapper
