#include "controllers/bootstrapper/machine_address.hpp"

#include <algorithm>

#include "controllers/bootstrapper/assets.hpp"
#include "controllers/bootstrapper/etcd_member.hpp"
#include "harness/client/etcd/etcd_client.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::controllers::bootstrapper {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::success;
using runtime::Task;

namespace {

constexpr std::uint16_t etcd_client_port = 2379;

bool is_digit(char letter) { return letter >= '0' && letter <= '9'; }

/// Pairs of path and content.
using Manifests = std::vector<std::pair<std::string, std::string>>;

Result<Manifests> manifests_in(runtime::Disk& disk, const std::string& directory) {
  Manifests manifests;
  for (const char* folder : {"/manifests", "/inactive-manifests"}) {
    if (!disk.exists(directory + folder)) continue;
    TRY(const std::vector<std::string> names, disk.list(directory + folder));
    for (const std::string& name : names) {
      const std::string path = directory + folder + "/" + name;
      const auto status = disk.status(path);
      if (!status || status.value().is_directory || name.starts_with(".")) continue;
      auto text = disk.read(path);
      if (text) manifests.emplace_back(path, std::move(text.value()));
      else if (text.error().code != ErrorCode::not_found) return text.error();
    }
  }
  return manifests;
}

/// The flags in this machine's etcd manifest; empty if there is no such manifest.
std::map<std::string, std::string> etcd_flags_in(const Manifests& manifests) {
  for (const auto& [path, text] : manifests) {
    if (text.find("--initial-advertise-peer-urls") == std::string::npos) continue;
    const auto pod = runtime::parse_yaml(text);
    if (!pod) continue;
    auto flags = etcd_flags(pod.value());
    if (!flags["initial-advertise-peer-urls"].empty()) return flags;
  }
  return {};
}

/// Parses the members from "a=https://10.0.0.1:2380,b=...".
std::vector<runtime::Endpoint> members_in(const std::string& initial_cluster) {
  std::vector<runtime::Endpoint> members;
  for (std::size_t at = 0; at < initial_cluster.size();) {
    const std::size_t end = std::min(initial_cluster.find(',', at), initial_cluster.size());
    const std::string member = initial_cluster.substr(at, end - at);
    members.push_back({host_of(member.substr(member.find('=') + 1)), etcd_client_port});
    at = end + 1;
  }
  return members;
}

bool is_named(const Manifests& manifests, const std::string& address) {
  return std::any_of(manifests.begin(), manifests.end(), [&](const auto& manifest) {
    std::string text = manifest.second;
    return replace_address(text, address, "");
  });
}

}  // namespace

bool replace_address(std::string& text, const std::string& from, const std::string& to) {
  bool found = false;
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at)) {
    const std::size_t end = at + from.size();
    const bool begins = at == 0 || (!is_digit(text[at - 1]) && text[at - 1] != '.');
    const bool ends =
        end == text.size() || (!is_digit(text[end]) && (text[end] != '.' || end + 1 == text.size() || !is_digit(text[end + 1])));
    if (!begins || !ends) {
      at = end;
      continue;
    }
    text.replace(at, from.size(), to);
    at += to.size();
    found = true;
  }
  return found;
}

Result<std::set<std::string>> addresses_to_bridge(runtime::Disk& disk, const std::string& directory, const MovedAddresses& moved) {
  TRY(const Manifests manifests, manifests_in(disk, directory));
  std::set<std::string> machines, addresses;
  // This machine's manifests may be updated already, while pods from the API still use the old address of its etcd member.
  if (auto flags = etcd_flags_in(manifests); !flags.empty()) machines.insert(host_of(flags["initial-advertise-peer-urls"]));
  for (const auto& [before, now] : moved) {
    if (is_named(manifests, before)) machines.insert(now);
  }
  for (const auto& [before, now] : moved) {
    if (machines.contains(now)) addresses.insert(before);
  }
  return addresses;
}

Result<std::vector<std::string>> serve_at(runtime::Disk& disk, const std::string& directory, const std::string& address,
                                          const MovedAddresses& moved) {
  std::vector<std::string> changed;
  TRY(Manifests manifests, manifests_in(disk, directory));
  for (auto& [path, text] : manifests) {
    bool other = false;
    for (const auto& [before, now] : moved) other = (now == address && replace_address(text, before, now)) || other;
    if (!other) continue;
    const auto status = disk.status(path);
    TRY(disk.write_atomically(path, text, status ? status.value().mode & 0777 : 0600));
    changed.push_back(path);
  }
  return changed;
}

Task<Result<void>> tell_etcd(runtime::Runtime& runtime, std::string directory) {
  runtime::Disk& disk = runtime.disk();
  CO_TRY(const Manifests manifests, manifests_in(disk, directory));
  auto flags = etcd_flags_in(manifests);
  if (flags.empty()) co_return success();
  client::EtcdClientOptions options;
  options.endpoints = members_in(flags["initial-cluster"]);
  runtime::TlsClientOptions tls;
  CO_TRY(tls.ca_pem, disk.read(directory + "/pki/etcd/ca.crt"));
  CO_TRY(tls.certificate_pem, disk.read(directory + "/pki/etcd/peer.crt"));
  CO_TRY(tls.key_pem, disk.read(directory + "/pki/etcd/peer.key"));
  options.tls = std::move(tls);
  client::EtcdClient etcd(runtime, std::move(options));
  CO_TRY(const client::MemberList list, co_await etcd.member_list());
  const auto own =
      std::find_if(list.members.begin(), list.members.end(), [&](const client::Member& member) { return member.name == flags["name"]; });
  if (own == list.members.end()) {
    Error gone(ErrorCode::not_found, "etcd has no member " + flags["name"] + " any more");
    co_return gone;
  }
  std::vector<std::string> wanted{flags["initial-advertise-peer-urls"]};
  if (own->peer_urls == wanted) co_return success();
  CO_TRY(co_await etcd.member_update(own->id, std::move(wanted)));
  runtime.log().info("etcd_member_moved", {{"member", flags["name"]}, {"to", flags["initial-advertise-peer-urls"]}});
  co_return success();
}

}  // namespace skidpad::controllers::bootstrapper
