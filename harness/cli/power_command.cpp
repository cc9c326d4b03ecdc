#include "harness/cli/power_command.hpp"

#include <iostream>

#include "harness/client/url.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {

int switch_power(const PowerCommand& command) {
  if (const auto url = client::parse_url(command.access.url); !url) throw UsageError("--redfish: " + url.error().message);
  if (command.access.user.empty() != command.access.password_file.empty()) {
    throw UsageError("--user, --password-file: expected both or neither");
  }
  runtime::RealRuntimeOptions real;
  real.log_level = runtime::LogLevel::warning;
  runtime::RealRuntime runtime(real);
  if (command.verb == "status") {
    const auto state = runtime.run_until_complete(client::power_by_redfish(runtime, command.access));
    if (!state) throw std::runtime_error(state.error().message);
    std::cout << runtime::printable(state.value()) << std::endl;
    return 0;
  }
  const auto done = runtime.run_until_complete(client::set_power_by_redfish(runtime, command.access, command.verb == "on"));
  if (!done) throw std::runtime_error(done.error().message);
  return 0;
}

}  // namespace skidpad::cli
