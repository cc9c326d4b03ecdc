#include "harness/scenario/install/webhook_certificates.hpp"

#include "harness/client/kubernetes/object.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/scenario/install/granted_writes.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/objects/readiness.hpp"

namespace skidpad::scenario {
namespace issuing {
namespace {

using client::annotation;
using client::key_of;
using client::make_key;
using client::namespace_of;
using runtime::list_at;
using runtime::Result;
using runtime::text_at;

constexpr runtime::Duration lifetime = std::chrono::hours(24 * 3650);

bool has_part(std::string_view text, std::initializer_list<std::string_view> parts) {
  return std::ranges::any_of(parts, [text](std::string_view part) { return text.find(part) != std::string_view::npos; });
}

std::string openshift_annotation(const Json& object, const std::string& name) {
  const std::string beta = annotation(object, "service.beta.openshift.io/" + name);
  return beta.empty() ? annotation(object, "service.alpha.openshift.io/" + name) : beta;
}

struct SecretVolume {
  std::string secret;  ///< its key
  std::string name;
  Json source;
};

std::vector<SecretVolume> secret_volumes(const Json& workload) {
  std::vector<SecretVolume> volumes;
  for (const Json& volume : list_at(pod_template_in(workload), {"spec", "volumes"})) {
    const auto add = [&](const Json& holder, std::string_view field) {
      if (const std::string name = text_at(holder, {"secret", field}); !name.empty()) {
        volumes.push_back({make_key(namespace_of(workload), name), text_at(volume, {"name"}), holder["secret"]});
      }
    };
    add(volume, "secretName");
    for (const Json& source : list_at(volume, {"projected", "sources"})) add(source, "name");
  }
  return volumes;
}

/// The paths at which the containers mount the volume, separated by spaces. "" stands for all volumes.
std::string mount_paths(const Json& workload, const std::string& volume) {
  std::string paths;
  for (const Json& container : list_at(pod_template_in(workload), {"spec", "containers"})) {
    for (const Json& mount : list_at(container, {"volumeMounts"})) {
      if (volume.empty() || text_at(mount, {"name"}) == volume) paths += " " + text_at(mount, {"mountPath"});
    }
  }
  return paths;
}

/// The maps in an object that tell the API server whom to call and whom to trust.
std::vector<Json*> client_configs(Json& object) {
  std::vector<Json*> configs;
  const std::string kind = text_at(object, {"kind"});
  if (kind == "APIService" && runtime::find(object, {"spec", "service"}).is_object()) configs.push_back(&object["spec"]);
  if (kind == "CustomResourceDefinition" && runtime::find(object, {"spec", "conversion", "webhook", "clientConfig"}).is_object()) {
    configs.push_back(&object["spec"]["conversion"]["webhook"]["clientConfig"]);
  }
  if (!kind.ends_with("WebhookConfiguration") || list_at(object, {"webhooks"}).empty()) return configs;
  for (Json& webhook : object["webhooks"]) {
    if (runtime::find(webhook, {"clientConfig"}).is_object()) configs.push_back(&webhook["clientConfig"]);
  }
  return configs;
}

/// Leaves a value that is not a list unchanged, for the API to refuse.
void append(Json& holder, const char* list, Json item) {
  if (holder.is_object() && (holder[list].is_null() || holder[list].is_array())) holder[list].push_back(std::move(item));
}

/// Mounts the Secret at the two paths that OLM uses.
void mount_as_olm_does(Json& workload, const std::string& secret) {
  Json& spec = text_at(workload, {"kind"}) == "Pod" ? workload["spec"] : workload["spec"]["template"]["spec"];
  for (const auto& [stem, folder] : std::map<std::string, std::string>{{"tls", "/tmp/k8s-webhook-server/serving-certs"},
                                                                       {"apiserver", "/apiserver.local.config/certificates"}}) {
    const Json items = {{{"key", "tls.crt"}, {"path", stem + ".crt"}}, {{"key", "tls.key"}, {"path", stem + ".key"}}};
    append(spec, "volumes", {{"name", "skidpad-cert-" + stem}, {"secret", {{"secretName", secret}, {"items", items}}}});
    for (Json& container : spec["containers"]) {
      append(container, "volumeMounts", {{"name", "skidpad-cert-" + stem}, {"mountPath", folder}, {"readOnly", true}});
    }
  }
}

class CertificatePlan {
 public:
  CertificatePlan(std::vector<InstallBatch>& batches, const CertificateSources& sources)
      : batches_(batches), sources_(sources), provided_(sources.secrets) {
    for (const auto step : {&CertificatePlan::index, &CertificatePlan::order_requested, &CertificatePlan::connect}) {
      for (InstallBatch& batch : batches) {
        for (Manifest& manifest : batch.manifests) (this->*step)({&batch, &manifest});
      }
    }
  }

  Result<std::vector<std::string>> carry_out(runtime::Pki& pki) {
    std::vector<std::string> issued;
    std::vector<std::pair<InstallBatch*, Manifest>> secrets;
    if (!orders_.empty() || !trusting_.empty() || !bundles_.empty()) {
      TRY(const runtime::KeyPair authority, pki.make_ca("skidpad-install-ca", lifetime));
      for (Json* config : trusting_) (*config)["caBundle"] = runtime::base64_encode(authority.certificate_pem);
      for (Json* config_map : bundles_) (*config_map)["data"] = {{"service-ca.crt", authority.certificate_pem}};
      for (const auto& [key, order] : orders_) {
        TRY(Json data, data_for(order, authority, pki));
        issued.push_back(key);
        if (const auto empty = secrets_.find(key); empty != secrets_.end()) {
          (*empty->second)["data"] = std::move(data);
        } else {
          secrets.emplace_back(order.cause.batch,
                               Manifest{new_secret(key, std::move(data)), order.cause.manifest->file, order.cause.manifest->line});
        }
      }
    }
    for (auto& [batch, secret] : secrets) batch->manifests.push_back(std::move(secret));
    for (InstallBatch& batch : batches_) {
      std::erase_if(batch.manifests, [&](const Manifest& manifest) { return is_stood_in_for(manifest.object, batch, sources_); });
    }
    return issued;
  }

 private:
  struct Placed {
    InstallBatch* batch;
    Manifest* manifest;
    Json& object() const { return manifest->object; }
  };
  struct Order {
    Placed cause;
    Json request{};  ///< the spec of a Certificate
    std::set<std::string> dns_names{};
    std::set<std::string> data_keys{"ca.crt", "tls.crt", "tls.key"};
  };

  static Json new_secret(const std::string& key, Json data) {
    const client::NamespacedName named = client::split_key(key);
    return {{"apiVersion", "v1"},
            {"kind", "Secret"},
            {"metadata", {{"name", named.name}, {"namespace", named.namespace_name}}},
            {"type", "kubernetes.io/tls"},
            {"data", std::move(data)}};
  }

  static Result<Json> data_for(const Order& order, const runtime::KeyPair& authority, runtime::Pki& pki) {
    runtime::CertificateSpec spec{.common_name = text_at(order.request, {"commonName"}, "skidpad-install").substr(0, 64),
                                  .dns_names = {order.dns_names.begin(), order.dns_names.end()},
                                  .client = true,
                                  .server = true,
                                  .lifetime = lifetime};
    const auto copy = [](const Json& texts, std::vector<std::string>& to) {
      for (const Json& text : texts) to.push_back(text_at(text, {}));
    };
    copy(list_at(order.request, {"dnsNames"}), spec.dns_names);
    copy(list_at(order.request, {"ipAddresses"}), spec.ip_addresses);
    copy(list_at(order.request, {"subject", "organizations"}), spec.organizations);
    const auto pair = runtime::bool_at(order.request, {"isCA"}) && spec.dns_names.empty() ? Result<runtime::KeyPair>(authority)
                                                                                          : pki.issue(authority, spec);
    if (!pair) {
      return runtime::Error(runtime::ErrorCode::invalid,
                            manifest_error(*order.cause.manifest, "its certificate cannot be issued: " + pair.error().message +
                                                                      "; expected valid names and addresses"));
    }
    Json data;
    for (const std::string& key : order.data_keys) {
      const std::string& certificate = key.starts_with("ca") ? authority.certificate_pem : pair.value().certificate_pem;
      data[key] = runtime::base64_encode(has_part(key, {"key", "Key"}) ? pair.value().key_pem : certificate);
    }
    return data;
  }

  Order& order(const std::string& secret, Placed cause) { return orders_.try_emplace(secret, Order{cause}).first->second; }

  static void add_names(Order& order, const std::string& service_key) {
    const client::NamespacedName service = client::split_key(service_key);
    const std::string host = service.name + "." + service.namespace_name;
    order.dns_names.insert({service.name, host, host + ".svc", host + ".svc.cluster.local"});
  }

  void index(Placed placed) {
    Json& object = placed.object();
    const std::string kind = api_group_of(object) + "/" + text_at(object, {"kind"});
    writes_.add(object);
    if (is_workload_object(object) && !list_at(pod_template_in(object), {"spec", "containers"}).empty()) workloads_.push_back(placed);
    if (kind == "/Service") services_[key_of(object)] = &object;
    if (kind == "cert-manager.io/Certificate") {
      certificates_[key_of(object)] = make_key(namespace_of(object), text_at(object, {"spec", "secretName"}));
    }
    if (kind != "/Secret") return;
    secrets_[key_of(object)] = &object;
    for (const char* field : {"data", "stringData"}) {
      const Json& data = list_at(object, {field});
      if (std::any_of(data.begin(), data.end(), [](const Json& value) { return !text_at(value, {}).empty(); })) {
        provided_.insert(key_of(object));
      }
    }
  }

  /// Null if somebody else provides the Secret.
  Order* request(const std::string& name, Placed cause, bool has_issuer) {
    const std::string secret = make_key(namespace_of(cause.object()), name);
    if (!cause.batch->certificates.value_or(!has_issuer)) provided_.insert(secret);
    return provided_.contains(secret) ? nullptr : &order(secret, cause);
  }

  void order_requested(Placed placed) {
    Json& object = placed.object();
    const std::string kind = api_group_of(object) + "/" + text_at(object, {"kind"});
    if (kind == "cert-manager.io/Certificate") {
      if (Order* ordered = request(text_at(object, {"spec", "secretName"}), placed, sources_.has_cert_manager)) {
        ordered->request = runtime::find(object, {"spec"});
      }
    } else if (const std::string name = openshift_annotation(object, "serving-cert-secret-name"); kind == "/Service" && !name.empty()) {
      if (Order* ordered = request(name, placed, sources_.has_service_ca)) add_names(*ordered, key_of(object));
    } else if (kind == "/ConfigMap" && openshift_annotation(object, "inject-cabundle") == "true" &&
               placed.batch->certificates.value_or(!sources_.has_service_ca)) {
      bundles_.push_back(&object);
    }
  }

  std::vector<Placed> servers_of(const std::string& service_key) const {
    const auto service = services_.find(service_key);
    if (service == services_.end()) return {};
    const Json& selector = list_at(*service->second, {"spec", "selector"});
    std::vector<Placed> servers;
    for (const Placed& workload : workloads_) {
      bool is_selected = !selector.empty() && text_at(workload.object(), {"kind"}) != "Job" &&
                         namespace_of(workload.object()) == namespace_of(*service->second);
      for (const auto& label : selector.items()) {
        is_selected =
            is_selected && runtime::find(pod_template_in(workload.object()), {"metadata", "labels", label.key()}) == label.value();
      }
      if (is_selected && workload.batch->certificates.value_or(true)) servers.push_back(workload);
    }
    return servers;
  }

  /// Whether the server, or a Job or helper beside it, may write the caBundle, and so presumably makes the certificate.
  bool is_self_managed(const Json& caller, Placed server) const {
    if (server.batch->certificates) return false;
    std::string resource = text_at(caller, {"kind"}) + "s";
    std::ranges::transform(resource, resource.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    const std::vector<SecretVolume> volumes = secret_volumes(server.object());
    const bool cannot_start = std::ranges::any_of(volumes, [this](const SecretVolume& volume) {
      return !runtime::bool_at(volume.source, {"optional"}) && !secrets_.contains(volume.secret) && !provided_.contains(volume.secret);
    });
    return std::ranges::any_of(workloads_, [&](Placed other) {
      if (sources_.is_stand_in && sources_.is_stand_in(other.object())) return false;
      return other.batch == server.batch && !(cannot_start && other.manifest == server.manifest) &&
             writes_.allows(other.object(), api_group_of(caller), resource);
    });
  }

  /// Returns whether the server will present a certificate from skidpad. @param is_asked  an annotation asks for one
  bool equip(const Json& caller, Placed server, const std::string& service, bool is_asked) {
    std::vector<SecretVolume> volumes = secret_volumes(server.object());
    std::erase_if(volumes, [&](const SecretVolume& volume) {
      const std::string names = client::split_key(volume.secret).name + " " + volume.name + mount_paths(server.object(), volume.name);
      if (has_part(names, {"metrics"}) && !has_part(names, {"serving-certs"}) && !has_part(service, {"metrics"})) return true;
      return !orders_.contains(volume.secret) && !has_part(names, {"cert", "tls", "ssl", "webhook"});
    });
    const bool may_add = is_asked || !is_self_managed(caller, server);
    if (volumes.empty() && may_add &&
        !has_part(mount_paths(server.object(), ""), {"/tmp/k8s-webhook-server/serving-certs", "/apiserver.local.config"})) {
      mount_as_olm_does(server.object(), client::split_key(service).name + "-cert");
      volumes.push_back({service + "-cert", "", Json()});
    }
    bool is_ours = false;
    for (const SecretVolume& volume : volumes) {
      if (provided_.contains(volume.secret) || (!may_add && !orders_.contains(volume.secret))) continue;
      Order& ordered = order(volume.secret, server);
      add_names(ordered, service);
      for (const Json& item : list_at(volume.source, {"items"})) ordered.data_keys.insert(text_at(item, {"key"}));
      is_ours = true;
    }
    return is_ours;
  }

  /// The Secret whose authority cert-manager's annotations ask for; "" if there is none.
  std::string secret_asked_for(const Json& caller) const {
    const auto certificate = certificates_.find(annotation(caller, "cert-manager.io/inject-ca-from"));
    return certificate != certificates_.end() ? certificate->second : annotation(caller, "cert-manager.io/inject-ca-from-secret");
  }

  /// The Secret's ca.crt in base64; "" unless the manifests contain the Secret with that key.
  std::string written_authority(const std::string& secret) const {
    const auto found = secrets_.find(secret);
    return found == secrets_.end()
               ? ""
               : text_at(*found->second, {"data", "ca.crt"}, runtime::base64_encode(text_at(*found->second, {"stringData", "ca.crt"})));
  }

  void connect(Placed placed) {
    Json& caller = placed.object();
    const std::string secret = secret_asked_for(caller);
    const bool asks_manager = !secret.empty() || !annotation(caller, "cert-manager.io/inject-ca-from").empty(),
               asks_openshift = openshift_annotation(caller, "inject-cabundle") == "true";
    if (!placed.batch->certificates.value_or(!(asks_manager && sources_.has_cert_manager) &&
                                             !(asks_openshift && sources_.has_service_ca))) {
      return;
    }
    for (Json* config : client_configs(caller)) {
      const bool is_asked = asks_manager || asks_openshift;
      const bool has_authority = text_at(*config, {"caBundle"}).size() > 32;  // longer than placeholders such as Cg== and ${CA_BUNDLE}
      if (runtime::bool_at(*config, {"insecureSkipTLSVerify"}) || (has_authority && !is_asked)) continue;
      if (const std::string authority = written_authority(secret); !authority.empty()) {
        (*config)["caBundle"] = authority;
        continue;
      }
      const std::string service = make_key(text_at(*config, {"service", "namespace"}), text_at(*config, {"service", "name"}));
      bool is_ours = orders_.contains(secret);
      for (const Placed& server : servers_of(service)) is_ours = equip(caller, server, service, is_asked) || is_ours;
      if (is_ours) trusting_.push_back(config);
    }
  }

  std::vector<InstallBatch>& batches_;
  const CertificateSources& sources_;
  GrantedWrites writes_;
  std::vector<Placed> workloads_;
  std::map<std::string, Json*> services_, secrets_;  ///< by key
  std::map<std::string, std::string> certificates_;  ///< the key of each Certificate's Secret
  std::set<std::string> provided_;                   ///< Secrets that somebody else fills
  std::map<std::string, Order> orders_;              ///< by Secret
  std::vector<Json*> trusting_, bundles_;            ///< client configurations and ConfigMaps that get the authority
};

}  // namespace
}  // namespace issuing

bool is_stood_in_for(const Json& object, const InstallBatch& batch, const CertificateSources& sources) {
  const std::string kind = runtime::text_at(object, {"kind"});
  return api_group_of(object) == "cert-manager.io" && (kind == "Certificate" || kind == "Issuer" || kind == "ClusterIssuer") &&
         batch.certificates.value_or(!sources.has_cert_manager);
}

std::vector<std::string> mounted_secrets(const Json& workload) {
  std::vector<std::string> keys;
  for (const issuing::SecretVolume& volume : issuing::secret_volumes(workload)) keys.push_back(volume.secret);
  return keys;
}

runtime::Result<std::vector<std::string>> provide_certificates(std::vector<InstallBatch>& batches, const CertificateSources& sources,
                                                               runtime::Pki& pki) {
  return issuing::CertificatePlan(batches, sources).carry_out(pki);
}

}  // namespace skidpad::scenario
