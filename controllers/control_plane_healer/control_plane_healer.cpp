#include "controllers/control_plane_healer/control_plane_healer.hpp"

#include "controllers/control_plane_healer/healer.hpp"
#include "controllers/control_plane_healer/quorum_keeper.hpp"
#include "harness/runtime/command.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::controllers::control_plane_healer {
namespace {

constexpr int exit_bad_input = 64;
constexpr std::size_t slot_name_length_max = 57;  ///< leaves room for -r9999

/// The contents of the files that the flags name.
struct Inputs {
  client::Kubeconfig kubeconfig;
  client::machines::MachineProviderClientOptions provider;
  runtime::TlsClientOptions etcd_tls;
  std::vector<MachineSpec> templates;
  std::optional<client::machines::MachineKit> kit;  ///< instead of `templates`
};

Result<std::vector<MachineSpec>> parse_templates(const std::string& text) {
  TRY(const Json list, runtime::parse_yaml(text));
  if (!list.is_array() || list.empty()) return runtime::Error(runtime::ErrorCode::invalid, "expected a list of machines");
  std::vector<MachineSpec> templates;
  for (const Json& item : list) {
    const auto refuse = [&](const std::string& what) {
      return runtime::Error(runtime::ErrorCode::invalid, "[" + std::to_string(templates.size()) + "]." + what);
    };
    auto parsed = client::machines::machine_spec_from_json(item);
    if (!parsed) return refuse(parsed.error().message);
    MachineSpec& machine = parsed.value();
    if (machine.name.empty() || machine.name.size() > slot_name_length_max) {
      return refuse("name: expected 1 to " + std::to_string(slot_name_length_max) + " characters");
    }
    if (std::ranges::count(templates, machine.name, &MachineSpec::name) > 0) return refuse("name: expected each machine once");
    if (machine.labels["role"] == "etcd") machine.labels["etcd"] = "true";
    else if (machine.labels["role"] != "control-plane") return refuse("labels.role: expected control-plane or etcd");
    templates.push_back(std::move(machine));
  }
  return templates;
}

Result<Inputs> read_inputs(Runtime& runtime, const Settings& settings) {
  TRY(settings.validate());
  Inputs inputs;
  if (settings.follows_topology) {
    TRY(inputs.kit, client::machines::MachineKit::read(runtime.disk(), settings.templates_file));
  } else {
    TRY(const std::string text, runtime.disk().read(settings.templates_file));
    auto templates = parse_templates(text);
    if (!templates) return runtime::wrap(templates.error(), settings.templates_file);
    inputs.templates = std::move(templates.value());
  }
  TRY(inputs.etcd_tls.ca_pem, runtime.disk().read(settings.etcd_ca_file));
  TRY(inputs.etcd_tls.certificate_pem, runtime.disk().read(settings.etcd_certificate_file));
  TRY(inputs.etcd_tls.key_pem, runtime.disk().read(settings.etcd_key_file));
  TRY(inputs.provider, client::machines::provider_options(runtime, settings.provider, settings.provider_token_file));
  TRY(inputs.kubeconfig, client::kubeconfig_of(runtime, settings.host.kubeconfig));
  return inputs;
}

}  // namespace

Task<int> control_plane_healer_main(Runtime& runtime, std::vector<std::string> arguments) {
  Settings settings;
  QuorumSettings quorum;
  runtime::Flags flags(program_name, "Replaces control-plane machines together with their etcd members.");
  settings.add_to(flags);
  quorum.add_to(flags);
  try {
    if (!flags.parse(arguments)) co_return 0;
  } catch (const UsageError& bad) {
    co_return runtime::command_failed(runtime, bad.what(), exit_bad_input);
  }
  if (const auto valid = quorum.check(); !valid) co_return runtime::command_failed(runtime, valid.error().message, exit_bad_input);
  const auto read = read_inputs(runtime, settings);
  if (!read) co_return runtime::command_failed(runtime, read.error().message, exit_bad_input);
  const Inputs& inputs = read.value();

  client::ControllerHost host(runtime, program_name, inputs.kubeconfig, settings.host);
  client::machines::MachineProviderClient provider(runtime, inputs.provider);
  provider.set_write_deadline(host.acts_until());
  Healer healer(host, provider, inputs.etcd_tls, settings, inputs.templates);
  if (inputs.kit) healer.follow_topology(*inputs.kit);
  quorum.poll_interval = settings.poll_interval;
  quorum.unhealthy_after = settings.policy.unhealthy_after;
  quorum.paused = settings.policy.paused;
  QuorumKeeper keeper(host, inputs.provider, inputs.etcd_tls, quorum);
  std::function<Task<void>()> watch = [&keeper] { return keeper.run(); };
  std::function<Task<void>()> lead = [&healer] { return healer.lead(); };
  co_return co_await host.run(std::move(watch), std::move(lead));
}

}  // namespace skidpad::controllers::control_plane_healer
