/// @file redfish.hpp
/// Switches a computer off and on through its management controller, by Redfish (DMTF DSP0266).
/// Promise: returns once the controller reports the requested power state. A computer that is already in that state is left alone.
/// Limits: basic authentication only. If a controller manages several computers, `system` must name one.
#pragma once

#include "harness/runtime/runtime.hpp"

namespace skidpad::client {

struct RedfishAccess {
  std::string url;            ///< "https://cp-1-bmc"
  std::string user;
  std::string password_file;  ///< one line
  std::string system;         ///< "/redfish/v1/Systems/1"; "" = the only one
  std::string ca_file;        ///< "" = the authorities that this machine trusts
  bool insecure = false;      ///< accept any certificate: most controllers have one that nobody signed
};

/// Switching off is immediate, like a power cut: the operating system is not asked to shut down.
runtime::Task<runtime::Result<void>> set_power_by_redfish(runtime::Runtime& runtime, RedfishAccess access, bool on);
/// "On", "Off", "PoweringOn" ...
runtime::Task<runtime::Result<std::string>> power_by_redfish(runtime::Runtime& runtime, RedfishAccess access);

}  // namespace skidpad::client
