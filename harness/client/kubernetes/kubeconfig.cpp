#include "harness/client/kubernetes/kubeconfig.hpp"

#include <algorithm>

#include "harness/client/proxy.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::client {

using runtime::Disk;
using runtime::Error;
using runtime::ErrorCode;
using runtime::find;
using runtime::list_at;
using runtime::Result;
using runtime::text_at;

namespace {

const Json& named(const Json& document, std::string_view list, const std::string& name) {
  static const Json none;
  for (const Json& entry : list_at(document, {list})) {
    if (text_at(entry, {"name"}) == name) return entry;
  }
  return none;
}

/// "lab, kind-lab": what somebody who mistyped one looks for.
std::string names_in(const Json& document, std::string_view list) {
  std::string names;
  for (const Json& entry : list_at(document, {list})) names += (names.empty() ? "" : ", ") + text_at(entry, {"name"});
  return names.empty() ? "a file with " + std::string(list) : names;
}

/// YAML reads a bare 0123 or 1e5 as a number, whose text is lost: a token like that would be no token at all.
Result<std::string> word_at(const Json& entry, const std::string& key) {
  const Json& value = find(entry, {key});
  if (value.is_null()) return std::string();
  if (!value.is_string()) return Error(ErrorCode::invalid, "kubeconfig: " + key + ": is " + value.dump().substr(0, 40) + " to YAML; expected text, so put it in quotes");
  return runtime::word_of(value.get<std::string>());
}

/// Also "true" in quotes.
Result<bool> truth_at(const Json& entry, const std::string& key) {
  const Json& value = find(entry, {key});
  if (value.is_null()) return false;
  if (value.is_boolean()) return value.get<bool>();
  const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
  if (text == "true" || text == "True") return true;
  if (text == "false" || text == "False") return false;
  return Error(ErrorCode::invalid, "kubeconfig: " + key + ": is " + text.substr(0, 40) + "; expected true or false");
}

/// Inline "KEY-data" first, as client-go prefers it, else the file at "KEY".
Result<std::string> data_or_file(const Json& entry, const std::string& key, Disk& disk, const std::string& base_directory) {
  TRY(const std::string inline_data, word_at(entry, key + "-data"));
  std::string bytes;
  if (!inline_data.empty()) {
    if (!runtime::base64_decode(inline_data, bytes)) return Error(ErrorCode::invalid, key + "-data is not base64");
  } else {
    TRY(std::string path, word_at(entry, key));
    if (path.empty()) return std::string();
    if (path[0] != '/') path = base_directory + "/" + path;
    TRY(bytes, disk.read(path));
  }
  if (const auto bad = runtime::make_plain_text(bytes)) return Error(ErrorCode::invalid, key + ": " + runtime::to_text(*bad));
  return bytes;
}

}  // namespace

Result<Kubeconfig> parse_kubeconfig(std::string_view text, Disk& disk, std::string base_directory, std::string context_name) {
  TRY(const Json document, runtime::parse_yaml(text));
  if (!document.is_object()) return Error(ErrorCode::invalid, std::string("kubeconfig: ") + (document.is_null() ? "is empty" : "is no mapping") + "; expected clusters, contexts and users");
  if (context_name.empty()) {
    TRY(context_name, word_at(document, "current-context"));
    if (context_name.empty()) return Error(ErrorCode::invalid, "kubeconfig: current-context is missing; expected the name of one of its contexts, as `kubectl config use-context` writes it");
  }
  const Json& context = find(named(document, "contexts", context_name), {"context"});
  if (!context.is_object()) return Error(ErrorCode::invalid, "kubeconfig: context \"" + context_name + "\" does not exist; expected " + names_in(document, "contexts"));

  Kubeconfig config;
  TRY(config.cluster_name, word_at(context, "cluster"));
  TRY(config.user_name, word_at(context, "user"));
  TRY(config.namespace_name, word_at(context, "namespace"));
  const Json& cluster = find(named(document, "clusters", config.cluster_name), {"cluster"});
  if (!cluster.is_object()) return Error(ErrorCode::invalid, "kubeconfig: cluster \"" + config.cluster_name + "\" does not exist");
  TRY(const std::string server, word_at(cluster, "server"));
  if (server.empty()) return Error(ErrorCode::invalid, "kubeconfig: cluster \"" + config.cluster_name + "\" has no server");
  if (std::any_of(server.begin(), server.end(), [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; }))
    return Error(ErrorCode::invalid, "kubeconfig: cluster \"" + config.cluster_name + "\" has a server with a control character in it; expected one such as https://10.0.0.1:6443");
  config.servers.push_back(server);
  TRY(config.proxy_url, word_at(cluster, "proxy-url"));
  if (const auto proxy = parse_proxy_url(config.proxy_url); !proxy && !config.proxy_url.empty()) return wrap(proxy.error(), "kubeconfig: cluster \"" + config.cluster_name + "\"");
  TRY(config.server_name, word_at(cluster, "tls-server-name"));
  TRY(config.insecure, truth_at(cluster, "insecure-skip-tls-verify"));
  TRY(auto ca, data_or_file(cluster, "certificate-authority", disk, base_directory));
  config.ca_pem = std::move(ca);

  const Json& user = find(named(document, "users", config.user_name), {"user"});
  if (!user.is_object()) return config;  // anonymous, as kubectl allows it
  TRY(auto certificate, data_or_file(user, "client-certificate", disk, base_directory));
  config.certificate_pem = std::move(certificate);
  TRY(auto key, data_or_file(user, "client-key", disk, base_directory));
  config.key_pem = std::move(key);
  TRY(config.token, word_at(user, "token"));
  TRY(config.token_file, word_at(user, "tokenFile"));
  if (!config.token_file.empty() && config.token_file[0] != '/') config.token_file = base_directory + "/" + config.token_file;
  const bool has_credentials = !config.certificate_pem.empty() || !config.token.empty() || !config.token_file.empty();
  for (const char* unsupported : {"exec", "auth-provider", "username"}) {
    if (has_credentials || !user.contains(unsupported)) continue;
    return Error(ErrorCode::invalid, "kubeconfig: user \"" + config.user_name + "\" has only `" + unsupported + "`, which is not supported; expected a client certificate or a token, such as `kubectl create token` gives");
  }
  return config;
}

Result<Kubeconfig> load_kubeconfig(Disk& disk, std::string path, std::string context) {
  auto text = disk.read(path);
  if (!text) return runtime::wrap(text.error(), "reading kubeconfig " + path);
  auto config = parse_kubeconfig(text.value(), disk, runtime::parent_path(path), std::move(context));
  if (!config) return runtime::wrap(config.error(), "reading kubeconfig " + path);
  return config;
}

Result<Kubeconfig> in_cluster_kubeconfig(runtime::Runtime& runtime) {
  // Our kubelet has no mount namespaces: it says where the volume with this mount path really is.
  std::string directory = runtime.environment("SKIDPAD_SERVICE_ACCOUNT_DIRECTORY");
  if (directory.empty()) directory = "/var/run/secrets/kubernetes.io/serviceaccount";
  const std::string host = runtime.environment("KUBERNETES_SERVICE_HOST");
  const std::string port = runtime.environment("KUBERNETES_SERVICE_PORT");
  if (host.empty() || port.empty()) {
    return Error(ErrorCode::not_found,
                 "unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined");
  }
  Kubeconfig config;
  config.servers.push_back("https://" + host + ":" + port);
  TRY(auto token, runtime.disk().read(directory + "/token"));
  config.token = runtime::word_of(std::move(token));
  config.token_file = directory + "/token";
  TRY(auto ca, runtime.disk().read(directory + "/ca.crt"));
  config.ca_pem = std::move(ca);
  if (auto name = runtime.disk().read(directory + "/namespace")) config.namespace_name = name.value();
  return config;
}

Result<Kubeconfig> kubeconfig_of(runtime::Runtime& runtime, const std::string& path) {
  return path.empty() ? in_cluster_kubeconfig(runtime) : load_kubeconfig(runtime.disk(), path);
}

std::string write_kubeconfig(const Kubeconfig& config) {
  Json cluster = Json::object();
  cluster["server"] = config.servers.empty() ? "" : config.servers.front();
  if (!config.ca_pem.empty()) cluster["certificate-authority-data"] = runtime::base64_encode(config.ca_pem);
  if (!config.server_name.empty()) cluster["tls-server-name"] = config.server_name;
  if (!config.proxy_url.empty()) cluster["proxy-url"] = config.proxy_url;
  if (config.insecure) cluster["insecure-skip-tls-verify"] = true;
  Json user = Json::object();
  if (!config.certificate_pem.empty()) user["client-certificate-data"] = runtime::base64_encode(config.certificate_pem);
  if (!config.key_pem.empty()) user["client-key-data"] = runtime::base64_encode(config.key_pem);
  if (!config.token.empty()) user["token"] = config.token;
  if (!config.token_file.empty()) user["tokenFile"] = config.token_file;
  const std::string context_name = config.user_name + "@" + config.cluster_name;
  Json context = Json::object();
  context["cluster"] = config.cluster_name;
  context["user"] = config.user_name;
  if (!config.namespace_name.empty()) context["namespace"] = config.namespace_name;

  Json document = Json::object();
  document["apiVersion"] = "v1";
  document["kind"] = "Config";
  document["current-context"] = context_name;
  document["clusters"] = Json::array({Json{{"name", config.cluster_name}, {"cluster", cluster}}});
  document["users"] = Json::array({Json{{"name", config.user_name}, {"user", user}}});
  document["contexts"] = Json::array({Json{{"name", context_name}, {"context", context}}});
  return document.dump(2) + "\n";
}

}  // namespace skidpad::client
