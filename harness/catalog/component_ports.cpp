// Sources: the changelogs and command-line references of Kubernetes, etcd's configuration guide, and the health checks of Rancher's
// catalog.
#include "harness/catalog/component_ports.hpp"

#include <algorithm>
#include <charconv>
#include <sstream>

#include "harness/client/machines/image_patterns.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::catalog {
namespace {

/// The port in "80", "0.0.0.0:80" or "http://host:80"; 0 if there is none.
std::int64_t port_named_in(std::string_view address) {
  address.remove_prefix(address.rfind(':') + 1);
  if (address.ends_with('/')) address.remove_suffix(1);
  std::int64_t port = 0;
  return std::from_chars(address.data(), address.data() + address.size(), port).ptr == address.data() + address.size() ? port : 0;
}

class PortTable {
 public:
  explicit PortTable(const ComponentCommand& command) : command_(command) {
    if (const auto release = runtime::parse_version(command.release)) release_ = release.value();
  }

  std::vector<ServedPort> ports() && {
    if (command_.component == "etcd") add_etcd();
    if (command_.component == "kube-apiserver") add_apiserver();
    if (command_.component == "kube-controller-manager") add_elected("10252", 22, 10257, 12);
    if (command_.component == "kube-scheduler") add_elected("10251", 23, 10259, 13);
    if (command_.component == "kubelet") add_kubelet();
    if (command_.component == "kube-proxy") add_proxy();
    std::erase_if(ports_, [](const ServedPort& served) { return served.port <= 0; });
    std::ranges::stable_partition(ports_, &ServedPort::is_reachable);
    return std::move(ports_);
  }

 private:
  ServedPort& add(ServedPort served, const std::string& port, std::string_view address = "") {
    served.port = port_named_in(port);
    const bool is_loopback =
        address.starts_with("127.") || address.starts_with("localhost") || address == "::1" || address.starts_with("[::1]");
    served.is_reachable = command_.has_host_network || !is_loopback;
    return ports_.emplace_back(std::move(served));
  }

  void add_urls(const ServedPort& served, const std::string& urls) {
    const bool checks_clients =
        command_.value_of("client-cert-auth") == "true" || !command_.value_of("trusted-ca-file", command_.value_of("ca-file")).empty();
    std::istringstream list(urls);
    for (std::string url; std::getline(list, url, ',');) {
      const std::size_t scheme = url.find("://");
      add(served, url, scheme == url.npos ? url : url.substr(scheme + 3)).needs_credentials = checks_clients && url.starts_with("https");
    }
  }

  void add_etcd() {
    ServedPort served{.port_here = 2381, .paths = {"/health"}};
    const bool has_health_proxy =
        client::machines::image_repository(command_.image).ends_with("rancher/etcd") && compare(release_, {2, 3, 0}) >= 0;
    if (has_health_proxy) add(served, "2378");
    served.other_paths = {"/metrics"};
    if (compare(release_, {3, 5, 11}) >= 0) served.other_paths = {"/metrics", "/livez", "/readyz"};
    add_urls(served, command_.value_of("listen-metrics-urls"));
    served.other_paths.emplace_back("/version");
    add_urls(served, command_.value_of("listen-client-urls", command_.value_of("cert-file").empty() ? "http://:2379" : "https://:2379"));
    add_urls({.port_here = 2381, .other_paths = {"/version", "/members"}}, command_.value_of("listen-peer-urls", "http://:2380"));
  }

  /// The API server also serves each of its checks at a path of its own.
  std::vector<std::string> single_checks(const std::vector<std::string>& paths) const {
    std::vector<std::string> checks;
    for (const std::string& path : paths) {
      if (path == "/version") continue;
      for (const char* name : {"/ping", "/log", "/etcd", "/autoregister-completion"}) checks.push_back(path + name);
    }
    if (release_.minor >= 19) checks.insert(checks.end(), {"/readyz/shutdown", "/readyz/informer-sync"});
    if (release_.minor >= 25) checks.emplace_back("/readyz/etcd-readiness");
    return checks;
  }

  void add_apiserver() {
    ServedPort served{.port_here = 6443, .paths = {"/healthz", "/version"}};
    if (release_.minor >= 16) served.paths = {"/healthz", "/livez", "/readyz", "/version"};
    // With RBAC, an anonymous client may request only the overall result, not single checks.
    if (command_.value_of("authorization-mode").find("RBAC") == std::string::npos) served.other_paths = single_checks(served.paths);
    add(served, command_.value_of("secure-port", "6443"), command_.value_of("bind-address")).needs_credentials =
        refuses_anonymous() || release_.minor < 6;
    served.other_paths = single_checks(served.paths);
    served.other_paths.insert(served.other_paths.begin(), {"/", "/api", "/apis", "/metrics"});
    if (release_.minor < 20) {
      add(served, command_.value_of("insecure-port", command_.value_of("port", "8080")),
          command_.value_of("insecure-bind-address", command_.value_of("address", "127.0.0.1")));
    }
  }

  /// The scheduler and the controller-manager gained a TLS port, and later lost their plain one.
  void add_elected(const char* plain_port, int plain_until, std::int64_t secure_port, int secure_since) {
    ServedPort served{.port_here = secure_port, .paths = {"/healthz"}};
    if (command_.component == "kube-scheduler" && release_.minor >= 31) served.paths = {"/healthz", "/livez", "/readyz"};
    if (release_.minor >= secure_since) {
      add(served, command_.value_of("secure-port", std::to_string(secure_port)), command_.value_of("bind-address"));
    }
    served.other_paths = {"/metrics", "/healthz/ping"};
    if (release_.minor < plain_until) add(served, command_.value_of("port", plain_port), command_.value_of("address"));
  }

  void add_kubelet() {
    ServedPort served{.port_here = 10248, .paths = {"/healthz"}, .other_paths = {"/healthz/ping"}};
    add(served, command_.value_of("healthz-port", "10248"));
    served.other_paths = {"/healthz/ping", "/healthz/syncloop", "/metrics", "/pods"};
    add(served, command_.value_of("port", "10250")).needs_credentials = refuses_anonymous();
    add(served, command_.value_of("read-only-port", "10255"));
  }

  void add_proxy() {
    const auto port_of = [this](const std::string& what, const char* usual) {
      const std::string address = command_.value_of(what + "-bind-address");
      return port_named_in(address) > 0 ? address : command_.value_of(what + "-port", usual);
    };
    ServedPort served{.port_here = 10256, .paths = {"/healthz"}};
    if (release_.minor >= 28) served.paths.emplace_back("/livez");
    add(served, port_of("healthz", release_.minor < 7 ? "10249" : "10256"));
    if (release_.minor >= 7) add({.port_here = 10256, .paths = {"/healthz"}, .other_paths = {"/metrics"}}, port_of("metrics", "10249"));
  }

  bool refuses_anonymous() const { return truth_of(command_.value_of("anonymous-auth")) == false; }

  const ComponentCommand& command_;
  runtime::Version release_{99, 99, 0};  ///< an unknown release counts as the newest
  std::vector<ServedPort> ports_;
};

std::string reachable_ports_in_words(const std::vector<ServedPort>& ports) {
  std::vector<std::string> numbers;
  for (const ServedPort& served : ports) {
    if (served.is_reachable) numbers.push_back(std::to_string(served.port));
  }
  return numbers.empty() ? "a flag that opens a port" : runtime::joined(numbers, " or ");
}

}  // namespace

std::vector<ServedPort> served_ports(const ComponentCommand& command) { return PortTable(command).ports(); }

CheckRuling rule_on_check(const ComponentCommand& command, const HealthCheck& check) {
  const std::vector<ServedPort> ports = served_ports(command);
  const std::string who = command.component + (command.release.empty() ? "" : " " + command.release),
                    port = "port " + std::to_string(*check.port);
  const auto served = std::ranges::find(ports, *check.port, &ServedPort::port);
  if (served == ports.end()) return {check, "port", who + " does not listen on " + port + "; expected " + reachable_ports_in_words(ports)};
  if (!served->is_reachable) {
    return {check, "port",
            who + " opens " + port + " only on its container's loopback address; expected another bind address, or net: host"};
  }
  CheckRuling ruling{check};
  ruling.running.port = served->port_here;
  if (check.request_line.empty()) return ruling;
  if (served->needs_credentials) {
    return {check, "request_line",
            who + " refuses requests without credentials on " + port + "; expected no request line, or another port"};
  }
  const std::string target = split_command(check.request_line).at(1), path = target.substr(0, target.find('?'));
  if (command.component == "etcd" && path != "/metrics" && !check.request_line.starts_with("GET ") && *check.port != 2378) {
    return {check, "request_line", who + " refuses that method; expected GET"};
  }
  if (std::ranges::count(served->paths, path) > 0) return ruling;
  if (std::ranges::count(served->other_paths, path) == 0) {
    return {check, "request_line",
            who + " does not serve " + path + " on " + port + "; expected " +
                runtime::joined(served->paths.empty() ? served->other_paths : served->paths, " or ")};
  }
  ruling.has_other_request = true;
  ruling.running.request_line = served->paths.empty() ? "" : "GET " + served->paths.front() + " HTTP/1.0";
  return ruling;
}

}  // namespace skidpad::catalog
