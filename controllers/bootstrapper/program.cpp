#include "controllers/bootstrapper/bootstrapper.hpp"

#include "controllers/bootstrapper/admin_kubeconfig.hpp"
#include "controllers/bootstrapper/etcd_join.hpp"
#include "controllers/bootstrapper/machine_upkeep.hpp"
#include "controllers/bootstrapper/recover.hpp"
#include "controllers/bootstrapper/snapshot.hpp"
#include "controllers/bootstrapper/start.hpp"
#include "harness/client/kubernetes/service_range.hpp"
#include "harness/runtime/authority.hpp"
#include "harness/runtime/command.hpp"
#include "harness/runtime/flags.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::controllers::bootstrapper {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Flags;
using runtime::Runtime;
using runtime::success;

namespace {

constexpr int exit_failed = 1;
constexpr int exit_usage = 64;
constexpr const char* summary = "Makes a control plane that hosts itself, and makes it again when it is lost.";
constexpr const char* usage = R"(Usage:
  skidpad-bootstrap VERB [flags]

Verbs, each with flags of its own that `skidpad-bootstrap VERB --help` lists:
  render              write the assets of a new control plane into a folder
  start               start it from there, and end when it hosts itself
  recover             make the assets of a lost control plane from etcd or a snapshot
  join-etcd           add this machine to the cluster's etcd, as a learner first
  renew-certificates  renew this machine's certificates before they expire
  renew-kubeconfig    give the user of a kubeconfig a new certificate
  await-port          wait until an address and port are free
)";
constexpr auto ca_lifetime = std::chrono::hours(24 * 3650);

struct RenderFlags {
  std::string asset_directory;
  std::vector<std::string> api_servers;
  std::vector<std::string> etcd_servers;
  std::string etcd_ca_path;
  std::string etcd_ca_key_path;
  std::string etcd_certificate_path;
  std::string etcd_key_path;
  std::string ca_path;
  std::string ca_key_path;
  std::string encryption_path;
  std::string service_cidr = "10.96.0.0/16";
  std::string service_address;
  std::string bootstrap_address;
  std::string api_url = "https://127.0.0.1:7443";
  std::string version = "v1.32.13";
  std::int64_t replicas = 1;
  std::vector<std::string> etcd_members;
  std::string boot_etcd_server;
  bool etcd_apart = false;
  bool api_on_all_addresses = false;
  std::string etcd_image = "registry.k8s.io/etcd:3.5.21-0";
  Duration certificate_lifetime = ControlPlaneInput().certificate_lifetime;

  void add_to(Flags& flags) {
    flags.add("asset-dir", asset_directory, "where the assets are written; must be empty or absent");
    flags.add("api-servers", api_servers, "URLs of the API servers; their hosts are in the serving certificate");
    flags.add("etcd-servers", etcd_servers, "URLs of etcd");
    flags.add("etcd-members", etcd_members, "NODE=ADDRESS of each node on which etcd is to run as a pod of the API");
    flags.add("boot-etcd-server", boot_etcd_server, "URL of the etcd member that the cluster begins with then");
    flags.add("api-on-all-addresses", api_on_all_addresses, "API servers listen on every address of their nodes; advised for the real kube-apiserver");
    flags.add("etcd-apart", etcd_apart, "etcd has machines of its own, which are Nodes labelled " + std::string(etcd_label) + ": its certificates are renewed there");
    flags.add("etcd-image", etcd_image, "image of those pods");
    flags.add("etcd-ca-path", etcd_ca_path, "CA of etcd's servers");
    flags.add("etcd-ca-private-key-path", etcd_ca_key_path, "its key; without it nobody renews the certificates of etcd and of its clients");
    flags.add("etcd-certificate-path", etcd_certificate_path, "client certificate for etcd");
    flags.add("etcd-private-key-path", etcd_key_path, "its key");
    flags.add("ca-certificate-path", ca_path, "CA of the cluster; made anew when neither this nor its key is given");
    flags.add("ca-private-key-path", ca_key_path, "its key");
    flags.add("encryption-provider-config", encryption_path, "EncryptionConfiguration of the API servers; objects lie in etcd as they are without it");
    flags.add("service-cidr", service_cidr, "addresses of Services");
    flags.add("service-address", service_address, "address of the Service kubernetes; the first of --service-cidr when not given");
    flags.add("bootstrap-address", bootstrap_address, "address of the first node; the first API server's host when not given");
    flags.add("api-url", api_url, "how every node reaches the API servers");
    flags.add("kubernetes-version", version, "tag of the components' images");
    flags.add("replicas", replicas, "pods of scheduler and controller-manager");
    flags.add("certificate-lifetime", certificate_lifetime, "of the components' certificates, which are renewed when two thirds of it are over");
  }
};

Result<std::string> read_input(runtime::Disk& disk, const std::string& path) {
  if (path.empty()) return std::string();
  auto text = disk.read(path);
  if (!text) return runtime::wrap(text.error(), path);
  return text;
}

Result<Authorities> read_authorities(Runtime& runtime, const RenderFlags& flags) {
  runtime::Disk& disk = runtime.disk();
  Authorities keys;
  if (flags.ca_path.empty() && flags.ca_key_path.empty()) {
    TRY(keys.cluster, runtime::make_authority(runtime.pki(), "kubernetes", ca_lifetime));
  } else {
    TRY(keys.cluster.certificate_pem, read_input(disk, flags.ca_path));
    TRY(keys.cluster.key_pem, read_input(disk, flags.ca_key_path));
  }
  TRY(keys.etcd_ca_pem, read_input(disk, flags.etcd_ca_path));
  TRY(keys.etcd_ca_key_pem, read_input(disk, flags.etcd_ca_key_path));
  TRY(keys.etcd_client.certificate_pem, read_input(disk, flags.etcd_certificate_path));
  TRY(keys.etcd_client.key_pem, read_input(disk, flags.etcd_key_path));
  TRY(keys.encryption, read_input(disk, flags.encryption_path));
  TRY(keys.service_accounts, runtime.pki().make_signing_key());
  return keys;
}

Result<void> render_command(Runtime& runtime, const RenderFlags& flags) {
  if (flags.asset_directory.empty()) return Error(ErrorCode::invalid, "--asset-dir is missing");
  if (flags.certificate_lifetime < certificate_lifetime_min) return Error(ErrorCode::invalid, "--certificate-lifetime must be at least " + runtime::format_go_duration(certificate_lifetime_min));
  if (flags.replicas < 1) return Error(ErrorCode::invalid, "--replicas must be at least 1");
  RenderInput input;
  TRY(input.authorities, read_authorities(runtime, flags));
  input.api_servers = flags.api_servers;
  if (!runtime::is_ipv4(flags.service_cidr.substr(0, flags.service_cidr.find('/')))) return Error(ErrorCode::invalid, "--service-cidr: " + flags.service_cidr + " is not ADDRESS/BITS");
  input.service_address = flags.service_address.empty() ? client::first_service_address(flags.service_cidr) : flags.service_address;
  ControlPlaneInput& plane = input.control_plane;
  for (const char* component : {"kube-apiserver", "kube-controller-manager", "kube-scheduler"}) {
    plane.images[component] = std::string("registry.k8s.io/") + component + ":" + flags.version;
  }
  plane.images["pod-checkpointer"] = "skidpad/checkpointer:1";
  plane.images["skidpad-bootstrap"] = "skidpad/bootstrap:1";
  plane.images["etcd"] = flags.etcd_image;
  plane.etcd_servers = flags.etcd_servers;
  plane.boot_etcd_server = flags.boot_etcd_server;
  plane.etcd_apart = flags.etcd_apart;
  plane.api_on_all_addresses = flags.api_on_all_addresses;
  if (flags.etcd_members.empty() != flags.boot_etcd_server.empty()) return Error(ErrorCode::invalid, "--etcd-members and --boot-etcd-server must be given together");
  for (const std::string& member : flags.etcd_members) {
    const std::size_t equals = member.find('=');
    if (equals == std::string::npos || !runtime::is_ipv4(member.substr(equals + 1))) return Error(ErrorCode::invalid, "--etcd-members: " + member + " is not NODE=ADDRESS");
    plane.etcd_members.push_back(EtcdNode{member.substr(0, equals), member.substr(equals + 1)});
  }
  plane.service_cidr = flags.service_cidr;
  plane.api_url = flags.api_url;
  plane.replicas = static_cast<std::size_t>(flags.replicas);
  plane.certificate_lifetime = flags.certificate_lifetime;
  plane.bootstrap_address = flags.bootstrap_address;
  if (plane.bootstrap_address.empty() && !flags.api_servers.empty()) plane.bootstrap_address = host_of(flags.api_servers.front());
  TRY(const AssetFiles files, render(input, runtime.pki()));
  return write_assets(runtime.disk(), flags.asset_directory, files);
}

struct RecoverFlags {
  std::string recovery_directory;
  std::vector<std::string> etcd_servers;
  std::string etcd_prefix = "/registry";
  std::string etcd_ca_path;
  std::string etcd_certificate_path;
  std::string etcd_key_path;
  std::string encryption_path;
  std::string kubeconfig;
  std::string bootstrap_address;
  std::vector<std::string> new_etcd_servers;
  std::int64_t raise_revision = 0;
  bool force = false;
  SnapshotOptions snapshot;
  bool stay = false;

  void add_to(Flags& flags) {
    flags.add("recovery-dir", recovery_directory, "where the assets are written; must be empty or absent");
    flags.add("snapshot", snapshot.file, "on each etcd machine, when etcd is lost, too: make its data of this snapshot and start it");
    flags.add("snapshot-sha256", snapshot.sha256, "of the snapshot, as recorded when it was taken");
    flags.add("cluster-ca", snapshot.cluster_ca, "CA of the cluster to recover; a snapshot of another one is refused");
    flags.add("etcd-manifest", snapshot.etcd_manifest, "etcd's static pod, which is put in place when its data is");
    flags.add("pod-manifest-path", snapshot.manifest_directory, "the kubelet's static pods");
    flags.add("etcdctl", snapshot.etcdctl, "the program that reads snapshots");
    flags.add("stay", stay, "do not exit when done, for a supervisor that restarts whatever ends");
    add_sources_to(flags);
  }
  void add_sources_to(Flags& flags) {
    flags.add("etcd-servers", etcd_servers, "URLs of etcd: recover from its objects");
    flags.add("etcd-prefix", etcd_prefix, "kube-apiserver's --etcd-prefix");
    flags.add("etcd-ca-path", etcd_ca_path, "CA of etcd's servers");
    flags.add("etcd-certificate-path", etcd_certificate_path, "client certificate for etcd");
    flags.add("etcd-private-key-path", etcd_key_path, "its key");
    flags.add("encryption-provider-config", encryption_path, "the lost API servers' own, if objects are encrypted in etcd");
    flags.add("kubeconfig", kubeconfig, "a running API server: recover from it instead");
    flags.add("bootstrap-address", bootstrap_address, "address of the node that is to run the temporary control plane");
    flags.add("new-etcd-servers", new_etcd_servers, "URLs by which every API server is to ask etcd from now on, where its addresses have changed");
    flags.add("raise-revision", raise_revision, "after a restore from a snapshot: raise etcd's revision by so much, so that none is seen twice");
    flags.add("force", force, "even while API servers, or the etcd of the snapshot, seem to live");
  }
};

Result<client::EtcdClientOptions> etcd_options(Runtime& runtime, const RecoverFlags& flags) {
  client::EtcdClientOptions options;
  bool secure = false;
  for (const std::string& url : flags.etcd_servers) {
    bool tls = false;
    TRY(const runtime::Endpoint endpoint, client::parse_server_url(url, tls));
    secure = secure || tls;
    options.endpoints.push_back(endpoint);
  }
  if (!secure) return options;
  runtime::TlsClientOptions tls;
  TRY(tls.ca_pem, read_input(runtime.disk(), flags.etcd_ca_path));
  TRY(tls.certificate_pem, read_input(runtime.disk(), flags.etcd_certificate_path));
  TRY(tls.key_pem, read_input(runtime.disk(), flags.etcd_key_path));
  options.tls = std::move(tls);
  return options;
}

Result<std::optional<client::StorageEncryption>> encryption_of(Runtime& runtime, const std::string& path) {
  if (path.empty()) return std::optional<client::StorageEncryption>();
  TRY(const std::string text, read_input(runtime.disk(), path));
  auto encryption = client::StorageEncryption::parse(text);
  if (!encryption) return runtime::wrap(encryption.error(), path);
  return std::optional<client::StorageEncryption>(std::move(encryption.value()));
}

Task<Result<void>> restore_command(Runtime& runtime, RecoverFlags flags) {
  if (flags.snapshot.etcd_manifest.empty() || flags.snapshot.cluster_ca.empty() || flags.etcd_servers.empty()) {
    Error missing(ErrorCode::invalid, "--snapshot needs --etcd-manifest, --cluster-ca and --etcd-servers");
    co_return missing;
  }
  auto etcd = etcd_options(runtime, flags);
  if (!etcd) co_return etcd.error();
  flags.snapshot.force = flags.force;
  co_return co_await restore_from_snapshot(runtime, flags.snapshot, etcd.value());
}

Task<Result<void>> recover_command(Runtime& runtime, RecoverFlags flags) {
  RecoverOptions options;
  options.bootstrap_address = flags.bootstrap_address.empty() ? runtime.network().own_address() : flags.bootstrap_address;
  options.etcd_servers = runtime::joined(flags.new_etcd_servers);
  options.force = flags.force;
  if (!flags.snapshot.file.empty()) {
    auto restored = co_await restore_command(runtime, flags);
    if (!restored || flags.recovery_directory.empty()) co_return restored;
  }
  const bool from_api = !flags.kubeconfig.empty();
  if (flags.recovery_directory.empty() || from_api == !flags.etcd_servers.empty()) {
    Error unclear(ErrorCode::invalid, "--recovery-dir and either --etcd-servers or --kubeconfig must be given");
    co_return unclear;
  }
  // Looked at first: a directory in the way must not be found out after the work.
  const auto there = runtime.disk().list(flags.recovery_directory);
  if (there && !there.value().empty()) {
    Error occupied(ErrorCode::already_exists, "recovery directory " + flags.recovery_directory + " is not empty");
    co_return occupied;
  }
  Result<AssetFiles> files = Error(ErrorCode::invalid, "not read");
  if (from_api) {
    auto config = client::load_kubeconfig(runtime.disk(), flags.kubeconfig);
    if (!config) co_return config.error();
    client::KubernetesClient client(runtime, config.value());
    const auto source = make_api_source(client);
    files = co_await recover(*source, runtime.pki(), options);
  } else {
    auto etcd_client_options = etcd_options(runtime, flags);
    if (!etcd_client_options) co_return etcd_client_options.error();
    client::EtcdClient etcd(runtime, etcd_client_options.value());
    auto encryption = encryption_of(runtime, flags.encryption_path);
    if (!encryption) co_return encryption.error();
    const auto source = make_etcd_source(etcd, flags.etcd_prefix, std::move(encryption.value()));
    files = co_await recover(*source, runtime.pki(), options);
    if (files && flags.raise_revision > 0) {
      auto raised = co_await raise_revision(etcd, flags.raise_revision);
      if (!raised) co_return raised.error();
      runtime.log().info("revision_raised", {{"to", raised.value()}});
    }
  }
  if (!files) co_return files.error();
  co_return write_assets(runtime.disk(), flags.recovery_directory, files.value());
}

/// Recovers first where that is asked for and not done yet.
struct StartFlags {
  StartOptions options;
  RecoverFlags recovering;
  bool recover = false;

  void add_to(Flags& flags) {
    flags.add("asset-dir", options.asset_directory, "what render or recover wrote");
    flags.add("pod-manifest-path", options.manifest_directory, "the kubelet's static pods");
    flags.add("bootstrap-secrets-dir", options.secrets_directory, "where the temporary pods' secrets lie meanwhile");
    flags.add("strict", options.strict, "stop at the first object that cannot be created");
    flags.add("poll-interval", options.poll_interval, "time from look to look");
    flags.add("api-timeout", options.api_timeout, "longest wait for the temporary API server");
    flags.add("crd-timeout", options.served_timeout, "longest wait for one definition to be served");
    flags.add("pivot-timeout", options.pivot_timeout, "longest wait for the control plane to host itself");
    flags.add("boot-etcd", options.boot_etcd, "static pod of the first etcd member, which leaves when the assets' etcd pods have taken over");
    flags.add("recover", recover, "make the assets first, as the verb recover does, unless they are there");
    recovering.add_sources_to(flags);
    flags.add("stay", options.supervised, "do not exit when done, for a supervisor that restarts whatever ends");
  }
};

Task<Result<void>> start_command(Runtime& runtime, StartFlags flags) {
  if (flags.options.asset_directory.empty()) {
    Error missing(ErrorCode::invalid, "--asset-dir is missing");
    co_return missing;
  }
  if (flags.recover && !runtime.disk().exists(flags.options.asset_directory)) {
    flags.recovering.recovery_directory = flags.options.asset_directory;
    auto recovered = co_await recover_command(runtime, flags.recovering);
    if (!recovered) co_return recovered;
  }
  co_return co_await start_control_plane(runtime, flags.options);
}

/// For what may start only when its predecessor has gone.
Task<Result<void>> await_port_command(Runtime& runtime, std::string at) {
  runtime::ListenOptions options;
  CO_TRY(options.at, runtime::parse_endpoint(at));
  for (;;) {
    auto listener = runtime.network().listen(options);
    if (listener) co_return success();
    if (listener.error().code != ErrorCode::already_exists) co_return listener.error();
    co_await runtime.sleep_for(std::chrono::milliseconds(200));
  }
}

}  // namespace

Task<int> bootstrapper_main(Runtime& runtime, std::vector<std::string> arguments) {
  const std::string verb = arguments.empty() ? "" : arguments.front();
  if (verb == "--help" || verb == "-h" || verb == "help") {
    if (runtime::print_usage != nullptr) runtime::print_usage(std::string(summary) + "\n\n" + usage);
    co_return 0;
  }
  constexpr std::string_view verbs[] = {"render", "start", "recover", "join-etcd", "renew-certificates", "renew-kubeconfig", "await-port"};
  if (std::find(std::begin(verbs), std::end(verbs), verb) == std::end(verbs)) {
    co_return runtime::command_failed(runtime, "expected render, start, recover, join-etcd, renew-certificates, renew-kubeconfig or await-port", exit_usage);
  }
  arguments.erase(arguments.begin());
  Flags flags("skidpad-bootstrap " + verb, summary);
  RenderFlags rendering;
  RecoverFlags recovering;
  StartFlags starting;
  if (verb == "render") rendering.add_to(flags);
  if (verb == "recover") recovering.add_to(flags);
  if (verb == "start") starting.add_to(flags);
  std::string kubeconfig;
  Duration kubeconfig_lifetime = ControlPlaneInput().certificate_lifetime;
  if (verb == "renew-kubeconfig") {
    flags.add("kubeconfig", kubeconfig, "file whose user gets a new certificate");
    flags.add("certificate-lifetime", kubeconfig_lifetime, "of that certificate");
  }
  MachineUpkeep upkeep;
  NodeCertificates& certificates = upkeep.certificates;
  if (verb == "renew-certificates") {
    flags.add("kubernetes-dir", upkeep.directory, "where manifests and etcd's certificates lie");
    flags.add("certificate-dirs", certificates.directories, "where this machine's certificates lie, with their keys and those of their authorities");
    flags.add("certificate-lifetime", certificates.lifetime, "of a renewed certificate");
    flags.add("only-run-out", certificates.only_run_out, "renew nothing before it has run out; otherwise, when two thirds of its life are over");
    flags.add("moved", certificates.moved, "BEFORE=NOW,...: machines that have another address now; certificates and manifests follow");
    flags.add("machine-provider", upkeep.provider, "HOST:PORT, asked for these again and again");
    flags.add("stay", upkeep.for_ever, "look again and again");
  }
  EtcdJoin joining;
  if (verb == "join-etcd") {
    flags.add("kubernetes-dir", joining.directory, "folder with the manifests and etcd's certificates");
    flags.add("etcd-manifest", joining.manifest, "etcd's static pod, which is put in place once the cluster has a learner for it");
    flags.add("stay", starting.options.supervised, "do not exit when done, for a supervisor that restarts whatever ends");
    flags.require("etcd-manifest");
  }
  std::string port;
  if (verb == "await-port") {
    flags.add("at", port, "ADDRESS:PORT that must be free");
    flags.add("stay", starting.options.supervised, "do not exit then, as a sign that the pod is here");
  }
  std::string bad;
  bool help = false;
  try {
    help = !flags.parse(arguments);
  } catch (const UsageError& error) {
    bad = error.what();
  }
  if (!bad.empty()) co_return runtime::command_failed(runtime, bad, exit_usage);
  if (help) co_return 0;
  for (std::string* directory : {&rendering.asset_directory, &recovering.recovery_directory, &starting.options.asset_directory}) {
    while (directory->size() > 1 && directory->ends_with('/')) directory->pop_back();
  }
  Result<void> done = success();
  if (verb == "render") {
    done = render_command(runtime, rendering);
  } else if (verb == "recover") {
    done = co_await recover_command(runtime, recovering);
  } else if (verb == "renew-certificates") {
    if (certificates.lifetime < certificate_lifetime_min) {
      done = Error(ErrorCode::invalid, "--certificate-lifetime must be at least " + runtime::format_go_duration(certificate_lifetime_min));
    } else {
      done = co_await keep_machine(runtime, upkeep);
    }
  } else if (verb == "renew-kubeconfig") {
    done = co_await renew_admin_kubeconfig(runtime, kubeconfig, kubeconfig_lifetime);
  } else if (verb == "join-etcd") {
    done = co_await join_etcd(runtime, joining);
  } else if (verb == "await-port") {
    done = co_await await_port_command(runtime, port);
  } else {
    done = co_await start_command(runtime, starting);
  }
  if (!done) co_return runtime::command_failed(runtime, done.error().message, done.error().code == ErrorCode::invalid ? exit_usage : exit_failed);
  runtime.log().info("done", {{"verb", verb}});
  if (starting.options.supervised || recovering.stay) {
    runtime::Event never;
    co_await never.wait();
  }
  co_return 0;
}

}  // namespace skidpad::controllers::bootstrapper
