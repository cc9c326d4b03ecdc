#include "controllers/bootstrapper/assets.hpp"

#include "controllers/bootstrapper/etcd_member.hpp"
#include "harness/client/kubernetes/object.hpp"
#include "harness/client/kubernetes/storage_encryption.hpp"
#include "harness/runtime/authority.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/network.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::controllers::bootstrapper {

using runtime::CertificateSpec;
using runtime::Error;
using runtime::ErrorCode;
using runtime::KeyPair;
using runtime::success;
using runtime::text_at;

namespace {

constexpr unsigned secret_mode = 0600;
constexpr std::uint64_t file_bytes_max = 8 << 20;
constexpr char renew_certificates[] = "skidpad.dev/renew-certificates";

CertificateSpec client_certificate(const std::string& name, std::vector<std::string> organizations = {}) {
  CertificateSpec spec;
  spec.common_name = name;
  spec.organizations = std::move(organizations);
  spec.client = true;
  return spec;
}

/// A key that does not belong to its certificate cannot sign in its name.
bool belong_together(runtime::Pki& pki, const KeyPair& pairs) {
  const auto each = runtime::authorities_in(pairs);
  return std::all_of(each.begin(), each.end(), [&](const KeyPair& pair) { return pki.issue(pair, CertificateSpec()).has_value(); });
}

Result<void> check(const RenderInput& input, runtime::Pki& pki) {
  const Authorities& keys = input.authorities;
  const auto whole = [](const KeyPair& pair) { return pair.certificate_pem.empty() == pair.key_pem.empty(); };
  const struct {
    bool good;
    const char* message;
  } conditions[] = {
      {!keys.cluster.certificate_pem.empty() && !keys.cluster.key_pem.empty(), "the cluster's CA needs both certificate and key"},
      {!keys.etcd_ca_pem.empty() && !keys.etcd_client.certificate_pem.empty() && whole(keys.etcd_client),
       "etcd's CA, client certificate and client key must be given together"},
      {!keys.service_accounts.key_pem.empty() && whole(keys.service_accounts), "the key for service-account tokens needs both halves"},
      {belong_together(pki, keys.cluster), "the cluster's CA and its key do not belong together"},
      {pki.read_certificate(keys.etcd_ca_pem).has_value(), "etcd's CA is no certificate"},
      {belong_together(pki, keys.etcd_client), "etcd's client certificate and its key do not belong together"},
      {keys.etcd_ca_key_pem.empty() || belong_together(pki, {keys.etcd_ca_pem, keys.etcd_ca_key_pem}), "etcd's CA and its key do not belong together"},
      {!input.api_servers.empty(), "no API server is given"},
      {!input.control_plane.etcd_servers.empty(), "no etcd server is given"},
      {!input.control_plane.bootstrap_address.empty(), "the first node's address is missing"},
  };
  for (const auto& condition : conditions) {
    if (!condition.good) return Error(ErrorCode::invalid, condition.message);
  }
  if (!keys.encryption.empty()) {
    const auto encryption = client::StorageEncryption::parse(keys.encryption);
    if (!encryption) return runtime::wrap(encryption.error(), "encryption provider configuration");
  }
  for (const char* component : {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "pod-checkpointer"}) {
    if (!input.control_plane.images.contains(component)) return Error(ErrorCode::invalid, std::string("no image for ") + component);
  }
  return success();
}

class Renderer {
 public:
  Renderer(const RenderInput& input, runtime::Pki& pki) : input_(input), pki_(pki) {}

  Result<AssetFiles> run() {
    TRY(check(input_, pki_));
    ControlPlaneInput control_plane = input_.control_plane;
    control_plane.encrypts_storage = !input_.authorities.encryption.empty();
    control_plane.renews_etcd = !input_.authorities.etcd_ca_key_pem.empty();
    put("version", assets_version);
    TRY(add_keys());
    TRY(add_kubeconfigs());
    TRY(add_secrets());
    for (const auto& [name, pod] : bootstrap_pods(control_plane)) put("bootstrap-manifests/" + name, pod.dump(2) + "\n");
    for (const auto& [name, pod] : etcd_member_pods(control_plane)) put("etcd-members/" + name, pod.dump(2) + "\n");
    for (const auto& [name, object] : control_plane_objects(control_plane)) put("manifests/" + name, object.dump(2) + "\n");
    for (const auto& [name, object] : input_.further_objects) put("manifests/" + name, object.dump(2) + "\n", secret_mode);
    add_contents(files_);
    return std::move(files_);
  }

 private:
  void put(const std::string& path, std::string content, unsigned mode = 0644) {
    ASSERT(!files_.contains(path));
    files_[path] = AssetFile{std::move(content), mode};
  }
  void put_pair(const std::string& name, const KeyPair& pair) {
    put("tls/" + name + ".crt", pair.certificate_pem);
    put("tls/" + name + ".key", pair.key_pem, secret_mode);
  }

  Result<void> add_keys() {
    const Authorities& keys = input_.authorities;
    put_pair("ca", keys.cluster);
    put_pair("signing-ca", runtime::authorities_in(keys.cluster).front());
    put("tls/etcd-client-ca.crt", keys.etcd_ca_pem);
    put_pair("etcd-client", keys.etcd_client);
    put("tls/service-account.pub", keys.service_accounts.certificate_pem);
    put("tls/service-account.key", keys.service_accounts.key_pem, secret_mode);
    put("tls/tokens.csv", keys.tokens_csv, secret_mode);
    if (!keys.encryption.empty()) put(std::string("tls/") + encryption_file, keys.encryption, secret_mode);
    CertificateSpec serving;
    serving.common_name = "kube-apiserver";
    serving.server = true;
    serving.lifetime = input_.control_plane.certificate_lifetime;
    serving.dns_names = {"kubernetes", "kubernetes.default", "kubernetes.default.svc", "kubernetes.default.svc.cluster.local", "localhost"};
    serving.ip_addresses = {input_.service_address, "127.0.0.1"};
    std::vector<std::string> names = input_.further_names;
    for (const std::string& server : input_.api_servers) names.push_back(host_of(server));
    names.push_back(input_.control_plane.bootstrap_address);
    for (const std::string& name : names) {
      auto& list = runtime::is_ipv4(name) ? serving.ip_addresses : serving.dns_names;
      if (std::find(list.begin(), list.end(), name) == list.end()) list.push_back(name);
    }
    TRY(const KeyPair server, pki_.issue(keys.cluster, serving));
    put_pair("apiserver", server);
    CertificateSpec to_kubelets = client_certificate("kube-apiserver-kubelet-client", {"system:masters"});
    to_kubelets.lifetime = serving.lifetime;
    TRY(const KeyPair kubelet_client, pki_.issue(keys.cluster, to_kubelets));
    put_pair("apiserver-kubelet-client", kubelet_client);
    return success();
  }

  std::string kubeconfig_of(const KeyPair& pair, const std::string& user, std::string server) const {
    client::Kubeconfig config = kubeconfig(user, std::move(server));
    config.certificate_pem = pair.certificate_pem;
    config.key_pem = pair.key_pem;
    return client::write_kubeconfig(config);
  }
  client::Kubeconfig kubeconfig(const std::string& user, std::string server) const {
    client::Kubeconfig config;
    config.servers = {std::move(server)};
    config.ca_pem = input_.authorities.cluster.certificate_pem;
    config.user_name = user;
    return config;
  }

  Result<void> add_kubeconfigs() {
    TRY(const KeyPair admin, pki_.issue(runtime::authorities_in(input_.authorities.cluster).back(), client_certificate("kubernetes-admin", {"system:masters"})));
    put("auth/kubeconfig", kubeconfig_of(admin, "kubernetes-admin", input_.api_servers.front()), secret_mode);
    const std::string temporary = "https://" + input_.control_plane.bootstrap_address + ":" + std::to_string(bootstrap_apiserver_port);
    put("auth/kubeconfig-bootstrap", kubeconfig_of(admin, "kubernetes-admin", temporary), secret_mode);
    return success();
  }

  /// @param renewed  pairs NAME.crt and NAME.key in it that the checkpointers renew, by the annotation that says so
  void put_secret(const std::string& file, const std::string& name, const std::map<std::string, std::string>& data, Json renewed) {
    Json secret = {{"apiVersion", "v1"}, {"kind", "Secret"}, {"type", "Opaque"}};
    secret["metadata"] = {{"name", name}, {"namespace", "kube-system"}, {"annotations", std::move(renewed)}};
    for (const auto& [key, content] : data) secret["data"][key] = runtime::base64_encode(content);
    put("manifests/" + file, secret.dump(2) + "\n", secret_mode);
  }
  std::string key(const std::string& name) const { return files_.at("tls/" + name).content; }

  /// What a component needs to ask the API servers. The certificate is a file of its own: only then is its renewal noticed.
  Result<std::map<std::string, std::string>> client_files(const std::string& user) {
    CertificateSpec identity = client_certificate(user);
    identity.lifetime = input_.control_plane.certificate_lifetime;
    TRY(const KeyPair pair, pki_.issue(input_.authorities.cluster, identity));
    TRY(Json config, runtime::parse_json(client::write_kubeconfig(kubeconfig(user, input_.control_plane.api_url))));
    config["users"][0]["user"] = {{"client-certificate", "client.crt"}, {"client-key", "client.key"}};
    return std::map<std::string, std::string>{{"kubeconfig", config.dump(2) + "\n"}, {"client.crt", pair.certificate_pem}, {"client.key", pair.key_pem}};
  }

  Result<void> add_secrets() {
    std::map<std::string, std::string> apiserver;
    for (const char* name : {"ca.crt", "apiserver.crt", "apiserver.key", "apiserver-kubelet-client.crt", "apiserver-kubelet-client.key",
                             "etcd-client-ca.crt", "etcd-client.crt", "etcd-client.key", "service-account.pub", "service-account.key", "tokens.csv"}) {
      apiserver[name] = key(name);
    }
    if (!input_.authorities.encryption.empty()) apiserver[encryption_file] = input_.authorities.encryption;
    Json renewed = {{renew_certificates, "apiserver,apiserver-kubelet-client"}};
    if (!input_.authorities.etcd_ca_key_pem.empty()) {
      renewed["skidpad.dev/renew-etcd-certificates"] = "etcd-client";
      put_secret("14-etcd-authority-secret.yaml", "etcd-authority", {{"ca.crt", input_.authorities.etcd_ca_pem}, {"ca.key", input_.authorities.etcd_ca_key_pem}}, Json::object());
    }
    put_secret("10-kube-apiserver-secret.yaml", "kube-apiserver", apiserver, std::move(renewed));
    TRY(auto manager, client_files("system:kube-controller-manager"));
    for (const char* name : {"ca.crt", "ca.key", "signing-ca.crt", "signing-ca.key", "service-account.key"}) manager[name] = key(name);
    put_secret("11-kube-controller-manager-secret.yaml", "kube-controller-manager", manager, {{renew_certificates, "client,signing-ca"}});
    TRY(const auto scheduler, client_files("system:kube-scheduler"));
    put_secret("12-kube-scheduler-secret.yaml", "kube-scheduler", scheduler, {{renew_certificates, "client"}});
    TRY(const auto checkpointer, client_files("skidpad:pod-checkpointer"));
    put_secret("13-pod-checkpointer-secret.yaml", "pod-checkpointer", checkpointer, {{renew_certificates, "client"}});
    return success();
  }

  const RenderInput& input_;
  runtime::Pki& pki_;
  AssetFiles files_;
};

Result<std::string> read_file(runtime::Disk& disk, const std::string& path) {
  auto text = disk.read(path, file_bytes_max);
  if (!text) return Error(text.error().code, "assets are not complete: " + path + ": " + text.error().message);
  return text;
}

/// Keys, and what was made of them.
bool is_sealed(const std::string& path) { return path.starts_with("tls/") || path.ends_with("-secret.yaml"); }

Result<void> check_contents(runtime::Disk& disk, const std::string& directory) {
  TRY(const std::string contents, read_file(disk, directory + "/contents"));
  std::istringstream lines(contents);
  for (std::string sum, path; lines >> sum >> path;) {
    TRY(const std::string text, read_file(disk, directory + "/" + path));
    if (is_sealed(path) && runtime::to_hex(runtime::sha256(text)) != sum) {
      return Error(ErrorCode::invalid, directory + "/" + path + " is not the file that was made here: it is damaged or of another cluster");
    }
  }
  return success();
}

Result<std::vector<std::string>> yaml_files(runtime::Disk& disk, const std::string& directory) {
  auto names = disk.list(directory);
  if (!names) return Error(names.error().code, "assets are not complete: " + directory + ": " + names.error().message);
  std::vector<std::string> chosen;
  for (const std::string& name : names.value()) {
    if (name.ends_with(".yaml") || name.ends_with(".json")) chosen.push_back(name);
  }
  return chosen;
}

Result<std::vector<std::pair<std::string, Json>>> read_objects(runtime::Disk& disk, const std::string& directory, const std::string& folder) {
  std::vector<std::pair<std::string, Json>> objects;
  TRY(const auto names, yaml_files(disk, directory + "/" + folder));
  for (const std::string& name : names) {
    const std::string file = folder + "/" + name;
    TRY(const std::string text, read_file(disk, directory + "/" + file));
    auto object = runtime::parse_yaml(text);
    if (!object) return Error(ErrorCode::invalid, file + ": " + object.error().message);
    if (text_at(object.value(), {"kind"}).empty() || client::name_of(object.value()).empty()) return Error(ErrorCode::invalid, file + " is no API object");
    objects.emplace_back(name, std::move(object.value()));
  }
  return objects;
}

}  // namespace

std::string host_of(const std::string& url) {
  const auto scheme = url.find("://");
  std::string host = scheme == std::string::npos ? url : url.substr(scheme + 3);
  host = host.substr(0, host.find('/'));
  return host.substr(0, host.rfind(':'));
}

Result<AssetFiles> render(const RenderInput& input, runtime::Pki& pki) { return Renderer(input, pki).run(); }

void add_contents(AssetFiles& files) {
  std::string contents;
  for (const auto& [path, file] : files) contents += runtime::to_hex(runtime::sha256(file.content)) + "  " + path + "\n";
  files["contents"] = AssetFile{std::move(contents), 0644};
}

Result<void> write_assets(runtime::Disk& disk, const std::string& directory, const AssetFiles& files) {
  const auto there = disk.list(directory);
  if (there && !there.value().empty()) return Error(ErrorCode::already_exists, "asset directory " + directory + " is not empty");
  const std::string making = directory + ".making";
  auto cleared = disk.remove_recursively(making);  // of a run that died here
  if (!cleared && cleared.error().code != ErrorCode::not_found) return cleared;
  const auto write = [&]() -> Result<void> {
    TRY(disk.make_directories(making, 0700));
    for (const auto& [path, file] : files) {
      TRY(disk.make_directories(runtime::parent_path(making + "/" + path), 0700));
      TRY(disk.write_atomically(making + "/" + path, file.content, file.mode));
    }
    if (there) {
      TRY(disk.remove_recursively(directory));
    }
    return disk.rename(making, directory);
  };
  auto written = write();
  if (!written) (void)disk.remove_recursively(making);  // there are keys in it
  return written;
}

Result<Assets> read_assets(runtime::Disk& disk, const std::string& directory) {
  Assets assets;
  TRY(const std::string version, read_file(disk, directory + "/version"));
  if (version != assets_version) {
    return Error(ErrorCode::invalid, "assets are of version " + version.substr(0, version.find('\n')) + ", and this program reads version " + std::string(assets_version, 1) + ": render them again");
  }
  TRY(check_contents(disk, directory));
  auto config = client::load_kubeconfig(disk, directory + "/auth/kubeconfig-bootstrap");
  if (!config) return Error(config.error().code, "assets are not complete: " + config.error().message);
  assets.bootstrap_admin = std::move(config.value());
  TRY(const std::string kubeconfig, read_file(disk, directory + "/auth/kubeconfig-bootstrap"));
  assets.secrets["kubeconfig"] = kubeconfig;
  for (const char* name : {"ca.crt", "ca.key", "signing-ca.crt", "signing-ca.key", "apiserver.crt", "apiserver.key", "apiserver-kubelet-client.crt", "apiserver-kubelet-client.key",
                           "etcd-client-ca.crt", "etcd-client.crt", "etcd-client.key", "service-account.pub", "service-account.key", "tokens.csv"}) {
    TRY(assets.secrets[name], read_file(disk, directory + "/tls/" + name));
  }
  if (const std::string path = directory + "/tls/" + encryption_file; disk.exists(path)) {
    TRY(assets.secrets[encryption_file], read_file(disk, path));
  }
  if (assets.bootstrap_admin.ca_pem != assets.secrets.at("ca.crt")) {
    return Error(ErrorCode::invalid, "assets are of two clusters: auth/kubeconfig-bootstrap trusts another CA than tls/ca.crt");
  }
  for (const char* name : {"bootstrap-apiserver.yaml", "bootstrap-controller-manager.yaml", "bootstrap-scheduler.yaml"}) {
    TRY(std::string text, read_file(disk, directory + "/bootstrap-manifests/" + name));
    const auto pod = runtime::parse_yaml(text);
    if (!pod || text_at(pod.value(), {"kind"}) != "Pod" || runtime::list_at(pod.value(), {"spec", "containers"}).empty()) {
      return Error(ErrorCode::invalid, std::string("bootstrap-manifests/") + name + " is no Pod with containers");
    }
    assets.bootstrap_manifests[name] = std::move(text);
  }
  if (disk.exists(directory + "/etcd-members")) {
    TRY(const auto members, read_objects(disk, directory, "etcd-members"));
    assets.etcd_members.insert(members.begin(), members.end());
  }
  if (disk.exists(directory + "/etcd-servers")) {
    TRY(assets.etcd_servers, read_file(disk, directory + "/etcd-servers"));
  }
  if (!disk.exists(directory + "/manifests")) return assets;  // a recovery: the objects are in etcd
  TRY(assets.objects, read_objects(disk, directory, "manifests"));
  return assets;
}

}  // namespace skidpad::controllers::bootstrapper
