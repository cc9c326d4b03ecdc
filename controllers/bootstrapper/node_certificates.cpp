#include "controllers/bootstrapper/node_certificates.hpp"

#include <algorithm>

#include "harness/runtime/authority.hpp"

namespace skidpad::controllers::bootstrapper {

using runtime::CertificateFacts;
using runtime::KeyPair;
using runtime::Result;
using runtime::WallTime;

namespace {

constexpr int depth_max = 8;
constexpr std::uint64_t certificate_bytes_max = 1 << 20;

/// A certificate on the disk, with its key in the same file or beside it.
struct Kept {
  std::string path;
  std::string key_path;  ///< "" for the same file
  KeyPair pair;
  CertificateFacts facts;
};

/// @param unread  receives a disk error; the search continues after it
void collect(runtime::Disk& disk, runtime::Pki& pki, const std::string& directory, int depth, std::vector<Kept>& found,
             std::optional<runtime::Error>& unread) {
  const auto noted = [&unread](auto read) {
    if (!read && read.error().code == runtime::ErrorCode::io) unread = read.error();
    return read;
  };
  const auto names = noted(disk.list(directory));
  if (!names || depth > depth_max) return;
  for (const std::string& name : names.value()) {
    const std::string path = directory + "/" + name;
    const auto status = disk.status(path);
    if (!status) continue;
    if (status.value().is_directory) {
      collect(disk, pki, path, depth + 1, found, unread);
      continue;
    }
    const bool alone = name.ends_with(".crt");
    if (!alone && !name.ends_with(".pem")) continue;
    Kept kept;
    kept.path = path;
    if (alone) kept.key_path = path.substr(0, path.size() - 4) + ".key";
    const auto certificate = noted(disk.read(path, certificate_bytes_max));
    const auto key = alone ? noted(disk.read(kept.key_path, certificate_bytes_max)) : certificate;
    if (!certificate || !key || key.value().find("PRIVATE KEY-----") == std::string::npos) continue;
    const auto facts = pki.read_certificate(certificate.value());
    if (!facts) continue;
    kept.pair = {certificate.value(), key.value()};
    kept.facts = facts.value();
    found.push_back(std::move(kept));
  }
}

enum class Plane {
  cluster,
  etcd,
  front_proxy
};

/// Decides by the names of the file and its folder.
Plane plane_of(const std::string& path) {
  const std::string folder = runtime::parent_path(path);
  const std::string last_two = path.substr(runtime::parent_path(folder).size());
  if (last_two.find("etcd") != std::string::npos) return Plane::etcd;
  return last_two.find("front-proxy") != std::string::npos ? Plane::front_proxy : Plane::cluster;
}

/// The new addresses of moved machines that the certificate still lacks.
std::vector<std::string> missing_addresses(const std::vector<std::string>& all, const std::map<std::string, std::string>& moved) {
  const auto has = [](const std::vector<std::string>& list, const std::string& address) {
    return std::find(list.begin(), list.end(), address) != list.end();
  };
  std::vector<std::string> missing;
  for (const auto& [before, now] : moved) {
    if (has(all, before) && !has(all, now) && !has(missing, now)) missing.push_back(now);
  }
  return missing;
}

Result<void> write(runtime::Disk& disk, const Kept& kept, const KeyPair& renewed) {
  const auto status = disk.status(kept.path);
  const unsigned mode = status ? status.value().mode & 0777 : 0600;
  if (kept.key_path.empty()) return disk.write_atomically(kept.path, renewed.certificate_pem + renewed.key_pem, mode);
  TRY(disk.write_atomically(kept.key_path, renewed.key_pem, 0600));
  return disk.write_atomically(kept.path, renewed.certificate_pem, mode);
}

}  // namespace

Result<CertificateLook> renew_node_certificates(runtime::Disk& disk, runtime::Pki& pki, WallTime now, const NodeCertificates& options) {
  std::vector<Kept> found;
  CertificateLook look;
  for (const std::string& directory : options.directories) collect(disk, pki, directory, 0, found, look.unread);
  for (const Kept& kept : found) {
    if (kept.facts.is_ca) continue;
    const bool run_out = now > kept.facts.not_after;
    const bool left_to_others = options.only_run_out || kept.key_path.empty();
    const std::vector<std::string> missing = missing_addresses(kept.facts.ip_addresses, options.moved);
    if (!run_out && missing.empty() && (left_to_others || !runtime::is_to_be_replaced(kept.facts, now))) continue;
    const auto authority = std::find_if(
        found.begin(), found.end(), [&](const Kept& other) { return other.facts.is_ca && plane_of(other.path) == plane_of(kept.path); });
    if (authority == found.end()) {
      if (run_out) look.lost.push_back(kept.path);
      continue;
    }
    TRY(const KeyPair signer, runtime::signing_authority(pki, authority->pair, now));
    runtime::CertificateSpec spec = runtime::for_another_term(kept.facts, options.lifetime);
    spec.client = true;  // etcd's members use their serving certificate as a client certificate too
    spec.ip_addresses.insert(spec.ip_addresses.end(), missing.begin(), missing.end());
    TRY(const KeyPair renewed, pki.issue(signer, spec));
    TRY(write(disk, kept, renewed));
    look.renewed.push_back(kept.path);
  }
  return look;
}

}  // namespace skidpad::controllers::bootstrapper
