#include "harness/cluster/cluster_assets.hpp"

#include "harness/client/machines/image_patterns.hpp"
#include "harness/client/machines/template_flags.hpp"
#include "harness/cluster/addon.hpp"
#include "harness/cluster/manifests.hpp"
#include "harness/cluster/moving_planes.hpp"
#include "harness/cluster/proxy_routing.hpp"
#include "harness/cluster/self_hosted.hpp"
#include "harness/cluster/templated_cluster.hpp"
#include "harness/runtime/authority.hpp"
#include "harness/runtime/release.hpp"

namespace skidpad::cluster {
namespace {

using client::machines::MachineFile;
using client::machines::MachineUnit;
using runtime::CertificateSpec;
using runtime::KeyPair;
using namespace std::chrono_literals;

/// The certificate authorities, those of a control plane that hosts itself with their successors, and the keys all nodes share.
struct Authorities {
  KeyPair cluster;
  KeyPair etcd;
  KeyPair front_proxy;
  KeyPair service_accounts;
  std::string bootstrap_token;
};

CertificateSpec client_certificate(std::string common_name, std::vector<std::string> organizations = {}) {
  CertificateSpec spec;
  spec.common_name = std::move(common_name);
  spec.organizations = std::move(organizations);
  spec.client = true;
  return spec;
}

CertificateSpec server_certificate(std::string common_name, std::vector<std::string> dns_names, std::vector<std::string> ip_addresses) {
  CertificateSpec spec;
  spec.common_name = std::move(common_name);
  spec.dns_names = std::move(dns_names);
  spec.ip_addresses = std::move(ip_addresses);
  spec.server = true;
  return spec;
}

MachineFile file(std::string path, std::string content, unsigned mode = 0644) {
  return MachineFile{std::move(path), std::move(content), mode};
}

void add_pair(std::vector<MachineFile>& files, const std::string& path, const KeyPair& pair) {
  files.push_back(file("/etc/kubernetes/pki/" + path + ".crt", pair.certificate_pem));
  files.push_back(file("/etc/kubernetes/pki/" + path + ".key", pair.key_pem, 0600));
}

class Renderer {
 public:
  Renderer(const ClusterSpec& spec, runtime::Pki& pki, runtime::Random& random) : spec_(spec), pki_(pki), random_(random) {
    if (spec_.blueprint) allow_stand_ins(spec_);
  }

  Result<ClusterAssets> render() {
    ClusterAssets assets;
    plan_ = plan_cluster(spec_);
    TRY(authorities_.cluster, make_authority("kubernetes"));
    TRY(authorities_.etcd, make_authority("etcd-ca"));
    TRY(authorities_.front_proxy, make_authority("front-proxy-ca"));
    TRY(authorities_.service_accounts, pki_.make_signing_key());
    authorities_.bootstrap_token = random_.name_suffix(6) + "." + random_.name_suffix(16);
    for (const NodePlan& node : plan_.nodes) {
      TRY(MachineSpec machine, machine_for(node));
      assets.machines.push_back(std::move(machine));
    }
    if (!plan_.hollow.names.empty()) {
      TRY(MachineSpec machine, hollow_machine());
      assets.machines.push_back(std::move(machine));
    }
    // A runtime of one name only has its kubelet already; machines made later get ours.
    const bool each = std::count_if(plan_.nodes.begin(), plan_.nodes.end(), [](const NodePlan& node) { return node.real_kubelet; }) > 1;
    TRY(assets.worker_template, each ? real_worker() : worker());
    TRY(const KeyPair admin, pki_.issue(runtime::authorities_in(authorities_.cluster).back(), outlasting(client_certificate("kubernetes-admin", {"system:masters"}))));
    assets.admin.ca_pem = authorities_.cluster.certificate_pem;
    assets.admin.certificate_pem = admin.certificate_pem;
    assets.admin.key_pem = admin.key_pem;
    assets.admin.user_name = "kubernetes-admin";
    for (const NodePlan* node : plan_.control_plane_nodes()) {
      assets.admin.servers.push_back("https://" + node->address + ":" + std::to_string(plan_.apiserver_port));
    }
    TRY(const KeyPair etcd_client, pki_.issue(runtime::authorities_in(authorities_.etcd).back(), outlasting(client_certificate("skidpad-harness", {"system:masters"}))));
    assets.etcd_ca_pem = authorities_.etcd.certificate_pem;
    assets.etcd_client_certificate_pem = etcd_client.certificate_pem;
    assets.etcd_client_key_pem = etcd_client.key_pem;
    EtcdCredentials for_controllers;
    const bool replaces_control_plane = spec_.controllers.contains(word_for(Duty::replaces_control_plane));
    const bool is_shared = replaces_control_plane || planes_can_move(spec_) || spec_.controllers.contains("reboot_coordinator");
    if (is_shared || spec_.controllers.contains("version_operator")) {
      for_controllers.ca_pem = authorities_.etcd.certificate_pem;
      TRY(for_controllers.client, pki_.issue(runtime::authorities_in(authorities_.etcd).back(), client_certificate(is_shared ? "skidpad-controllers" : "version-operator")));
    }
    std::vector<Json> templates;
    for (const NodePlan& node : plan_.nodes) {
      if (!replaces_control_plane || (!node.control_plane && !node.etcd)) continue;
      TRY(MachineSpec machine, replacement_for(node));
      templates.push_back(to_json(machine));
      assets.control_plane_templates.push_back(std::move(machine));
    }
    if (planes_can_move(spec_)) {
      TRY(assets.machine_kit, machine_kit(assets.worker_template));
      templates.assign(1, assets.machine_kit);
    }
    assets.objects = addon_objects(spec_, plan_, to_json(assets.worker_template), for_controllers, templates);
    assets.plan = std::move(plan_);
    return assets;
  }

 private:
  /// kube-controller-manager takes one certificate to sign with, so static pods, whose files nobody renews, have no successor.
  Result<KeyPair> make_authority(const std::string& name) {
    return spec_.self_hosted ? runtime::make_authority(pki_, name, spec_.authority_lifetime) : pki_.make_ca(name, spec_.authority_lifetime);
  }

  /// What every machine gets: kubelet, runtime (image table), trust, and the balancer in front of the API.
  std::vector<MachineFile> common_files() const {
    std::vector files{file("/etc/kubernetes/pki/ca.crt", authorities_.cluster.certificate_pem),
                      file("/var/lib/kubelet/config.yaml", kubelet_configuration(spec_, plan_).dump(2)),
                      file("/var/lib/images/images.json", image_table(spec_).dump(2)),
                      file("/etc/kubernetes/manifests/apiserver-balancer.yaml", balancer_manifest(spec_, plan_).dump(2))};
    if (!spec_.image_patterns.empty()) files.push_back(file(std::string("/var/lib/images/") + client::machines::image_patterns_file, spec_.image_patterns));
    return files;
  }

  MachineUnit kubelet_unit(std::vector<std::string> more, bool on_worker = true) const {
    MachineUnit unit;
    unit.name = "kubelet";
    unit.argv = {spec_.components.at("kubelet").executable,
                 "--config=${ROOT}/var/lib/kubelet/config.yaml",
                 "--kubeconfig=${ROOT}/etc/kubernetes/kubelet.conf",
                 "--bootstrap-kubeconfig=${ROOT}/etc/kubernetes/bootstrap-kubelet.conf",
                 "--cert-dir=${ROOT}/var/lib/kubelet/pki",
                 "--hostname-override=${NAME}",
                 "--node-ip=${ADDRESS}",
                 "--address=${ADDRESS}",  // here and not in the file: the machine may come back with another one
                 "--pod-cidr=${POD_CIDR}",
                 "--root-dir=${ROOT}/var/lib/kubelet",
                 "--image-store=${ROOT}/var/lib/images",
                 "--host-root=${ROOT}",  // a pod's hostPath lies on the machine's disk, not on this computer's
                 "--container-backoff-base=" + runtime::format_go_duration(spec_.timers.kubelet_backoff_initial),
                 "--container-backoff-max=" + runtime::format_go_duration(spec_.timers.kubelet_backoff_max)};
    if (spec_.for_applications) unit.argv.emplace_back("--provider-id=skidpad://${NAME}");
    if (spec_.for_applications) unit.argv.push_back("--volume-dir=" + spec_.volume_directory);
    std::ranges::copy(spec_.components.at("kubelet").arguments, std::back_inserter(unit.argv));
    unit.argv.insert(unit.argv.end(), more.begin(), more.end());
    client::machines::set_template_flags(unit, template_flags_for(spec_, "kubelet", on_worker));
    unit.env[runtime::release_variable] = spec_.release;
    unit.restart_seconds = runtime::seconds(spec_.timers.kubelet_restart_delay);
    return unit;
  }

  std::string balancer_url() const { return "https://127.0.0.1:" + std::to_string(plan_.balancer_port); }

  Result<std::string> kubeconfig_for(CertificateSpec certificate, std::string server) {
    TRY(const KeyPair pair, pki_.issue(authorities_.cluster, certificate));
    client::Kubeconfig config;
    config.servers.push_back(std::move(server));
    config.ca_pem = authorities_.cluster.certificate_pem;
    config.certificate_pem = pair.certificate_pem;
    config.key_pem = pair.key_pem;
    config.user_name = certificate.common_name;
    return client::write_kubeconfig(config);
  }

  /// A client whose certificate is a file of its own, with its key behind it: only then is its renewal noticed.
  /// @param certificate_path, key_path  as the kubeconfig names them, maybe relative to itself
  Result<MachineFile> kubeconfig_by_file(const std::string& path, const std::string& certificate_path, const std::string& key_path) const {
    client::Kubeconfig config;
    config.servers.push_back(balancer_url());
    config.ca_pem = authorities_.cluster.certificate_pem;
    TRY(Json text, runtime::parse_json(client::write_kubeconfig(config)));
    text["users"][0]["user"] = {{"client-certificate", certificate_path}, {"client-key", key_path}};
    return file(path, text.dump(2) + "\n", 0600);
  }

  Result<void> add_component_kubeconfig(std::vector<MachineFile>& files, const std::string& name) {
    TRY(const KeyPair pair, pki_.issue(authorities_.cluster, lasting(client_certificate("system:kube-" + name))));
    add_pair(files, name, pair);
    TRY(MachineFile kubeconfig, kubeconfig_by_file("/etc/kubernetes/" + name + ".conf", "pki/" + name + ".crt", "pki/" + name + ".key"));
    files.push_back(std::move(kubeconfig));
    return runtime::success();
  }

  /// Where kubelets keep what they renew.
  Result<void> add_kubelet_identity(MachineSpec& machine, const std::string& node) {
    constexpr char path[] = "/var/lib/kubelet/pki/kubelet-client-current.pem";
    TRY(const KeyPair pair, pki_.issue(authorities_.cluster, lasting(client_certificate("system:node:" + node, {"system:nodes"}))));
    machine.files.push_back(file(path, pair.certificate_pem + pair.key_pem, 0600));
    TRY(MachineFile kubeconfig, kubeconfig_by_file("/etc/kubernetes/kubelet.conf", std::string("${ROOT}") + path, std::string("${ROOT}") + path));
    machine.files.push_back(std::move(kubeconfig));
    return runtime::success();
  }

  /// For those outside of the cluster, who watch what becomes of it: as long as their authority lasts.
  CertificateSpec outlasting(CertificateSpec certificate) const {
    certificate.lifetime = 2 * spec_.authority_lifetime;
    return certificate;
  }

  /// As long as certificates last that somebody renews.
  CertificateSpec lasting(CertificateSpec certificate) const {
    certificate.lifetime = spec_.certificate_lifetime;
    return certificate;
  }

  /// Renews what lies on the machine, and follows machines that have moved: static pods have nobody else for it, and after a power cut nobody has.
  MachineUnit certificates_unit() const {
    std::vector<std::string> argv = {spec_.components.at("skidpad-bootstrap").executable, "renew-certificates", "--kubernetes-dir=${ROOT}/etc/kubernetes",
                                     "--certificate-dirs=${ROOT}/etc/kubernetes/pki,${ROOT}/etc/kubernetes/checkpoint-secrets,${ROOT}/var/lib/kubelet/pki",
                                     "--certificate-lifetime=" + runtime::format_go_duration(spec_.certificate_lifetime), "--stay=true"};
    if (spec_.self_hosted) argv.push_back("--only-run-out=true");
    if (!spec_.provider.address.empty()) argv.push_back("--machine-provider=" + to_text(spec_.provider));
    return unit_of("certificates", std::move(argv));
  }

  std::string bootstrap_kubeconfig() const {
    client::Kubeconfig config;
    config.servers.push_back(balancer_url());
    config.ca_pem = authorities_.cluster.certificate_pem;
    config.token = authorities_.bootstrap_token;
    config.user_name = "kubelet-bootstrap";
    return client::write_kubeconfig(config);
  }

  /// A worker is known by nothing but its bootstrap token: it asks for its own certificate.
  Result<MachineSpec> worker() {
    MachineSpec machine;
    machine.labels = {{"role", "worker"}};
    machine.files = common_files();
    machine.files.push_back(file("/etc/kubernetes/bootstrap-kubelet.conf", bootstrap_kubeconfig(), 0600));
    machine.units.push_back(kubelet_unit({}));
    return machine;
  }

  MachineUnit unit_of(std::string name, std::vector<std::string> argv) const {
    MachineUnit unit;
    unit.name = std::move(name);
    unit.argv = std::move(argv);
    unit.restart_seconds = runtime::seconds(spec_.timers.kubelet_restart_delay);
    return unit;
  }

  Result<void> add_proxy_kubeconfig(MachineSpec& machine) {
    TRY(std::string kubeconfig, kubeconfig_for(client_certificate("system:kube-proxy"), balancer_url()));
    machine.files.push_back(file("/etc/kubernetes/kube-proxy.conf", std::move(kubeconfig), 0600));
    return runtime::success();
  }

  /// With the user's kubelet over a container runtime. What is a static pod or add-on elsewhere is a unit here: the runtime has no images of ours.
  Result<MachineSpec> real_worker() {
    MachineSpec machine;
    machine.labels = {{"role", "worker"}};
    machine.files = {file("/etc/kubernetes/pki/ca.crt", authorities_.cluster.certificate_pem),
                     file("/var/lib/kubelet/config.yaml", real_kubelet_configuration(spec_, plan_).dump(2)),
                     file("/etc/kubernetes/bootstrap-kubelet.conf", bootstrap_kubeconfig(), 0600)};
    TRY(add_proxy_kubeconfig(machine));
    machine.units = {unit_of("apiserver-balancer", balancer_command(spec_, plan_)), unit_of("kubelet", real_kubelet_command(spec_)),
                     unit_of("kube-proxy", kube_proxy_command(spec_, plan_))};
    for (MachineUnit& unit : machine.units) client::machines::set_template_flags(unit, template_flags_for(spec_, unit.name));
    return machine;
  }

  /// One machine for all hollow nodes: each a program of its own, all behind one balancer.
  Result<MachineSpec> hollow_machine() {
    MachineSpec machine;
    machine.name = plan_.hollow.machine_name;
    machine.address = plan_.hollow.address;
    machine.labels = {{"role", "hollow"}};
    // A hollow kubelet finds its node's address by its name.
    std::string hosts = "127.0.0.1 localhost\n${ADDRESS} ${NAME}";
    for (const std::string& name : plan_.hollow.names) hosts += " " + name;
    machine.files.push_back(file("/etc/hosts", hosts + "\n"));
    machine.units.push_back(unit_of("apiserver-balancer", balancer_command(spec_, plan_)));
    if (!spec_.has_kubemark()) {
      Json configuration = kubelet_configuration(spec_, plan_);
      configuration.erase("staticPodPath");
      machine.files.push_back(file("/etc/kubernetes/pki/ca.crt", authorities_.cluster.certificate_pem));
      machine.files.push_back(file("/etc/kubernetes/hollow-kubelet.yaml", configuration.dump(2)));
    }
    if (spec_.hollow_proxies) { TRY(add_proxy_kubeconfig(machine)); }
    for (std::size_t number = 0; number < plan_.hollow.names.size(); ++number) {
      const std::string& name = plan_.hollow.names[number];
      TRY(std::string kubeconfig, kubeconfig_for(client_certificate("system:node:" + name, {"system:nodes"}), balancer_url()));
      machine.files.push_back(file("/etc/kubernetes/" + name + ".conf", std::move(kubeconfig), 0600));
      machine.units.push_back(unit_of(name, hollow_command(spec_, name, number)));
      if (spec_.hollow_proxies) machine.units.push_back(unit_of(name + "-proxy", hollow_proxy_command(spec_, name)));
    }
    return machine;
  }

  Result<MachineSpec> machine_for(const NodePlan& node) {
    TRY(MachineSpec machine, node.real_kubelet ? real_worker() : worker());
    machine.name = node.name;
    machine.address = node.address;
    if (!node.control_plane && !node.etcd) return machine;
    machine.labels["role"] = node.control_plane ? "control-plane" : "etcd";
    if (node.etcd) machine.labels["etcd"] = "true";
    if (!node.worker) machine.units = {kubelet_unit({"--register-with-taints=node-role.kubernetes.io/" + machine.labels["role"] + "=:NoSchedule"}, false)};
    // These nodes must be able to run before there is an API that could sign for them.
    TRY(add_kubelet_identity(machine, node.name));
    if (spec_.components.contains("skidpad-bootstrap")) machine.units.push_back(certificates_unit());
    if (node.etcd) {
      TRY(add_etcd(machine, node));
    }
    if (node.control_plane) {
      TRY(add_control_plane(machine, node));
    }
    return machine;
  }

  /// It takes over the node's address, by which balancers, API servers and certificates know it, and has keys of its own.
  /// Its kubelet asks for a certificate as a worker's does, and its etcd starts only when the cluster has a learner for it.
  Result<MachineSpec> replacement_for(NodePlan node) {
    TRY(MachineSpec machine, machine_for(node));
    std::erase_if(machine.files, [](const MachineFile& one) { return one.path == etcd_manifest_path || one.path == "/etc/kubernetes/kubelet.conf" || one.path.starts_with("/var/lib/kubelet/pki/"); });
    if (!node.etcd) return machine;
    node.name = "${NAME}";
    machine.files.push_back(file("/etc/kubernetes/etcd-to-join.yaml", etcd_manifest(spec_, plan_, node).dump(2)));
    machine.units.push_back(unit_of("join-etcd", {spec_.components.at("skidpad-bootstrap").executable, "join-etcd", "--kubernetes-dir=${ROOT}/etc/kubernetes",
                                                  "--etcd-manifest=${ROOT}/etc/kubernetes/etcd-to-join.yaml", "--stay=true"}));
    return machine;
  }

  /// As client/machines/machine_kit.hpp reads it.
  Result<Json> machine_kit(const MachineSpec& worker) {
    NodePlan model = *plan_.control_plane_nodes().front();
    model.etcd = true;
    model.worker = false;
    TRY(const MachineSpec control_plane, replacement_for(model));
    model.control_plane = false;
    TRY(const MachineSpec etcd, replacement_for(model));
    return Json{{"control-plane", to_json(control_plane)}, {"etcd", to_json(etcd)}, {"worker", to_json(worker)}};
  }

  Result<void> add_etcd(MachineSpec& machine, const NodePlan& node) {
    add_pair(machine.files, "etcd/ca", authorities_.etcd);
    CertificateSpec both = lasting(server_certificate(node.name, {"localhost", node.name}, {node.address, "127.0.0.1"}));
    both.client = true;
    TRY(const KeyPair server, pki_.issue(authorities_.etcd, both));
    add_pair(machine.files, "etcd/server", server);
    TRY(const KeyPair peer, pki_.issue(authorities_.etcd, both));
    add_pair(machine.files, "etcd/peer", peer);
    machine.files.push_back(file(etcd_manifest_path, etcd_manifest(spec_, plan_, node).dump(2)));
    return runtime::success();
  }

  Result<void> add_control_plane(MachineSpec& machine, const NodePlan& node) {
    std::vector<MachineFile>& files = machine.files;
    files.push_back(file("/etc/kubernetes/pki/ca.key", authorities_.cluster.key_pem, 0600));
    files.push_back(file("/etc/kubernetes/pki/sa.pub", authorities_.service_accounts.certificate_pem));
    files.push_back(file("/etc/kubernetes/pki/sa.key", authorities_.service_accounts.key_pem, 0600));
    files.push_back(file("/etc/kubernetes/pki/tokens.csv",
                         authorities_.bootstrap_token + ",system:bootstrap:skidpad,skidpad-bootstrap,\"system:bootstrappers\"\n", 0600));
    if (!node.etcd) add_pair(files, "etcd/ca", authorities_.etcd);
    std::vector<std::string> names = api_service_names();
    names.insert(names.end(), {"localhost", node.name});
    std::vector<std::string> addresses = {node.address, plan_.service_address, "127.0.0.1"};
    for (const std::string& more : spec_.apiserver_names) (runtime::is_ipv4(more) ? addresses : names).push_back(more);
    TRY(const KeyPair server, pki_.issue(authorities_.cluster, lasting(server_certificate("kube-apiserver", names, addresses))));
    add_pair(files, "apiserver", server);
    TRY(const KeyPair kubelet_client, pki_.issue(authorities_.cluster, lasting(client_certificate("kube-apiserver-kubelet-client", {"system:masters"}))));
    add_pair(files, "apiserver-kubelet-client", kubelet_client);
    TRY(const KeyPair etcd_client, pki_.issue(authorities_.etcd, lasting(client_certificate("kube-apiserver-etcd-client"))));
    add_pair(files, "apiserver-etcd-client", etcd_client);
    // By these an API server vouches for a user before the servers of an aggregated API.
    add_pair(files, "front-proxy-ca", authorities_.front_proxy);
    TRY(const KeyPair front_proxy_client, pki_.issue(authorities_.front_proxy, lasting(client_certificate("front-proxy-client"))));
    add_pair(files, "front-proxy-client", front_proxy_client);
    TRY(add_component_kubeconfig(files, "controller-manager"));
    TRY(add_component_kubeconfig(files, "scheduler"));
    files.push_back(file("/etc/kubernetes/manifests/kube-apiserver.yaml", apiserver_manifest(spec_, plan_, node).dump(2)));
    if (is_within_scale(spec_, plan_, node, "kube-controller-manager")) files.push_back(file("/etc/kubernetes/manifests/kube-controller-manager.yaml", controller_manager_manifest(spec_, node).dump(2)));
    if (is_within_scale(spec_, plan_, node, "kube-scheduler")) files.push_back(file("/etc/kubernetes/manifests/kube-scheduler.yaml", scheduler_manifest(spec_, node).dump(2)));
    return runtime::success();
  }

  ClusterSpec spec_;
  runtime::Pki& pki_;
  runtime::Random& random_;
  ClusterPlan plan_;
  Authorities authorities_;
};

}  // namespace

Result<ClusterAssets> render_assets(const ClusterSpec& spec, runtime::Pki& pki, runtime::Random& random) {
  TRY(ClusterAssets assets, Renderer(spec, pki, random).render());
  if (spec.self_hosted) {
    TRY(host_itself(spec, assets, pki, random));
  }
  return assets;
}

}  // namespace skidpad::cluster
