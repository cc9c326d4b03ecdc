#include "harness/client/machines/machine_kit.hpp"

#include "harness/client/machines/replacement_name.hpp"
#include "harness/client/machines/unit_program.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::client::machines {
namespace {

using KitFiles = std::vector<MachineFile>;

constexpr char kit_pki[] = "/etc/kubernetes/pki/";
constexpr char pod_to_join[] = "/etc/kubernetes/etcd-to-join.yaml";

std::string kit_file(const KitFiles& files, const std::string& path) {
  const auto found = std::ranges::find(files, path, &MachineFile::path);
  return found == files.end() ? "" : found->content;
}

void put_kit_file(KitFiles& files, MachineFile file) {
  std::erase_if(files, [&file](const MachineFile& other) { return other.path == file.path; });
  files.push_back(std::move(file));
}

/// Skips a match that is followed by a digit: 10.240.1.1 must not match in 10.240.1.10.
void put_variable(std::string& text, const std::string& value, std::string_view variable) {
  if (value.empty()) return;
  for (std::size_t at = text.find(value); at != std::string::npos; at = text.find(value, at + 1)) {
    if (std::isdigit(static_cast<unsigned char>(text[at + value.size()])) == 0) text.replace(at, value.size(), variable);
  }
}

/// What the oldest other running machine with this label runs, with variables in place of its own root and address.
Task<Result<KitFiles>> programs_of_peer(MachineProviderClient& provider, std::string slot, std::string label, std::string value) {
  CO_TRY(std::vector<Machine> peers, co_await provider.list());
  std::erase_if(peers, [&](const Machine& peer) {
    return label_of(peer, label) != value || peer.state != MachineState::running || is_marked(peer, machine_label::leaving) ||
           generation_in(slot, peer.spec.name);
  });
  if (peers.empty()) {
    co_return runtime::Error(runtime::ErrorCode::not_found, "no other machine with " + label + "=" + value + " is running");
  }
  const Machine& peer = *std::ranges::min_element(peers, {}, &Machine::created);
  co_return co_await portable_programs(provider, peer);
}

/// Issues the model's certificate again with a new key, for the slot's name and address.
Result<void> reissue_for(const TopologySlot& slot, const MachineSpec& model, const std::string& name, runtime::Pki& pki, KitFiles& files) {
  const bool is_of_etcd = name.starts_with("etcd/");
  const std::string path = kit_pki + name, signer = std::string(kit_pki) + (is_of_etcd ? "etcd/ca" : "ca");
  TRY(const runtime::CertificateFacts facts, pki.read_certificate(kit_file(model.files, path + ".crt")));
  runtime::CertificateSpec wanted{.common_name = is_of_etcd ? slot.name : facts.common_name,
                                  .dns_names = facts.dns_names,
                                  .ip_addresses = facts.ip_addresses,
                                  .client = is_of_etcd,
                                  .server = true};
  std::ranges::replace(wanted.dns_names, model.name, slot.name);
  std::ranges::replace(wanted.ip_addresses, model.address, slot.address);
  runtime::KeyPair authority;
  authority.certificate_pem = kit_file(model.files, signer + ".crt");
  authority.key_pem = kit_file(model.files, signer + ".key");
  TRY(const runtime::KeyPair pair, pki.issue(authority, wanted));
  put_kit_file(files, {path + ".crt", pair.certificate_pem});
  put_kit_file(files, {path + ".key", pair.key_pem, 0600});
  return runtime::success();
}

/// The model without etcd and the control plane.
MachineSpec bare_machine(MachineSpec machine, const TopologySlot& slot) {
  machine.name = slot.name;
  machine.address = slot.address;
  std::erase_if(machine.files, [](const MachineFile& file) {
    return file.path == pod_to_join || file.path.starts_with(std::string(static_pod_directory) + "/kube-");
  });
  if (!slot.etcd) {
    machine.labels.erase(machine_label::etcd);
    std::erase_if(machine.units, [](const MachineUnit& unit) { return unit.name == "join-etcd"; });
  }
  for (MachineUnit& unit : machine.units) {
    std::erase_if(unit.argv,
                  [&slot](const std::string& word) { return slot.workload && word.starts_with("--register-with-taints=node-role."); });
  }
  return machine;
}

/// Static pods other than the control plane's belong to the user, and are not copied.
bool is_copied_to(const TopologySlot& slot, const std::string& path) {
  if (!path.starts_with(static_pod_directory)) return true;
  return slot.runs_api() && (path == static_pod_path("kube-apiserver") || path == static_pod_path("kube-controller-manager") ||
                             path == static_pod_path("kube-scheduler"));
}

}  // namespace

Task<Result<std::vector<MachineFile>>> portable_programs(MachineProviderClient& provider, Machine peer) {
  ConfigurationClient configuration(provider);
  CO_TRY(KitFiles files, co_await configuration.programs(peer.spec.name));
  for (MachineFile& file : files) {
    put_variable(file.content, peer.root, "${ROOT}");
    put_variable(file.content, peer.spec.address, "${ADDRESS}");
  }
  co_return files;
}

std::string etcd_servers_of(const std::vector<TopologySlot>& slots) {
  std::vector<std::string> urls;
  for (const TopologySlot& slot : slots) {
    if (slot.etcd) urls.push_back("https://" + slot.address + ":2379");
  }
  return runtime::joined(urls);
}

Result<MachineKit> MachineKit::from_json(const Json& json) {
  MachineKit kit;
  for (const char* role : {"control-plane", "etcd", "worker"}) {
    auto machine = machine_spec_from_json(runtime::find(json, {role}));
    if (!machine) return runtime::wrap(machine.error(), role);
    kit.by_role_[role] = std::move(machine.value());
  }
  return kit;
}

Result<MachineKit> MachineKit::read(runtime::Disk& disk, const std::string& path) {
  TRY(const std::string text, disk.read(path));
  const auto json = runtime::parse_json(text);
  auto kit = json ? from_json(json.value()) : json.error();
  if (!kit) return runtime::wrap(kit.error(), path);
  return kit;
}

Task<Result<MachineSpec>> MachineKit::machine_for(Runtime& runtime, MachineProviderClient& provider, TopologySlot slot,
                                                  std::vector<TopologySlot> slots) const {
  if (!by_role_.contains(slot.role)) {
    co_return runtime::Error(runtime::ErrorCode::invalid, "seat " + slot.name + " has the unknown role " + slot.role);
  }
  const MachineSpec& model = by_role_.at(slot.role);
  MachineSpec machine = bare_machine(model, slot);
  auto programs = co_await programs_of_peer(provider, slot.name, machine_label::role, slot.role);
  if (!programs && programs.error().code == runtime::ErrorCode::not_found) {
    programs = co_await programs_of_peer(provider, slot.name, machine_label::role, "control-plane");
  }
  if (!programs) co_return programs.error();
  const std::map<std::string, std::string> wiring = {{"etcd-servers", etcd_servers_of(slots)}};
  for (MachineFile& file : programs.value()) {
    if (!is_copied_to(slot, file.path)) continue;
    if (file.path == static_pod_path("kube-apiserver")) {
      CO_TRY(file.content, with_pod_flags(file.content, wiring));
      CO_TRY(reissue_for(slot, model, "apiserver", runtime.pki(), machine.files));
    }
    put_kit_file(machine.files, std::move(file));
  }
  if (!slot.etcd) co_return machine;
  std::vector<std::string> peers;
  for (const TopologySlot& other : slots) {
    if (other.etcd) peers.push_back(other.name + "=https://" + other.address + ":2380");
  }
  CO_TRY(KitFiles member, co_await member_for(runtime, provider, slot, runtime::joined(peers)));
  member.back().path = pod_to_join;
  for (MachineFile& file : member) put_kit_file(machine.files, std::move(file));
  co_return machine;
}

Task<Result<std::vector<MachineFile>>> MachineKit::member_for(Runtime& runtime, MachineProviderClient& provider, TopologySlot slot,
                                                              std::string initial_cluster) const {
  CO_TRY(const KitFiles programs, co_await programs_of_peer(provider, slot.name, machine_label::etcd, "true"));
  KitFiles files;
  CO_TRY(reissue_for(slot, by_role_.at("etcd"), "etcd/server", runtime.pki(), files));
  CO_TRY(reissue_for(slot, by_role_.at("etcd"), "etcd/peer", runtime.pki(), files));
  const std::map<std::string, std::string> wiring = {
      {"name", "${NAME}"}, {"initial-cluster", initial_cluster}, {"initial-cluster-state", "existing"}};
  CO_TRY(std::string pod, with_pod_flags(kit_file(programs, static_pod_path("etcd")), wiring));
  files.push_back({static_pod_path("etcd"), std::move(pod)});
  co_return files;
}

}  // namespace skidpad::client::machines
