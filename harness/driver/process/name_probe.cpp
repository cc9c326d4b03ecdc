#include "harness/driver/process/name_probe.hpp"

#include <unistd.h>

#include "harness/driver/process/network_device.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::driver::process {

int probe_names_of(std::int64_t init_host_pid) {
  runtime::RealRuntime runtime;
  const std::string root = "/proc/" + std::to_string(init_host_pid) + "/root";
  if (!join_network_namespace(init_host_pid) || ::chroot(root.c_str()) != 0 || ::chdir("/") != 0) return 1;
  return runtime.run_until_complete(runtime.network().resolve("kubernetes.default.svc.cluster.local")) ? 0 : name_not_found_code;
}

}  // namespace skidpad::driver::process
