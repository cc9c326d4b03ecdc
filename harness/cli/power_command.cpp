#include "harness/cli/power_command.hpp"

#include <CLI/CLI.hpp>
#include <iostream>

#include "harness/client/redfish.hpp"
#include "harness/client/url.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

struct PowerCommand {
  std::string verb;
  client::RedfishAccess access;
};

int switch_power(const PowerCommand& command) {
  if (const auto url = client::parse_url(command.access.url); !url) throw UsageError("--redfish: " + url.error().message);
  if (command.access.user.empty() != command.access.password_file.empty()) throw UsageError("--user, --password-file: expected both or neither");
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

}  // namespace

void add_power(CLI::App& app, std::function<int()>& chosen) {
  CLI::App* power = app.add_subcommand("power", "switch a machine on or off through its management controller, or show its state");
  const auto command = std::make_shared<PowerCommand>();
  power->add_option("what", command->verb, "on, off (at once, as a power cut) or status")->required()->check(CLI::IsMember({"on", "off", "status"}));
  power->add_option("--redfish", command->access.url, "of the controller, such as https://cp-1-bmc")->required();
  power->add_option("--user", command->access.user, "there");
  power->add_option("--password-file", command->access.password_file, "with the password in its first line");
  power->add_option("--system", command->access.system, "path of the computer, such as /redfish/v1/Systems/1; default: the only one");
  power->add_option("--ca-file", command->access.ca_file, "whose certificates are trusted; default: those that this machine trusts");
  power->add_flag("--insecure", command->access.insecure, "trust any certificate");
  power->callback([command, &chosen] { chosen = [command] { return switch_power(*command); }; });
}

}  // namespace skidpad::cli
