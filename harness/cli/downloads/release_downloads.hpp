/// @file release_downloads.hpp
/// Where Kubernetes and etcd publish their binaries and checksums. A mirror has the same paths below one URL.
#pragma once

#include <optional>
#include <string>

#include "harness/cli/downloads/download.hpp"
#include "harness/runtime/archive.hpp"

namespace skidpad::cli {

/// The etcd that kubeadm installs with that minor version of Kubernetes, or with the nearest that skidpad knows.
std::string matching_etcd(const std::string& release);

class ReleaseDownloads {
 public:
  /// Throws UsageError if the mirror is no URL.
  explicit ReleaseDownloads(std::optional<std::string> mirror);

  /// Both download the published checksum. Releases have a leading v.
  RemoteFile kubernetes_program(const std::string& release, const std::string& program) const;
  RemoteFile etcd_archive(const std::string& release) const;

 private:
  std::optional<std::string> mirror_;
};

/// Extracts etcd, etcdctl and, from 3.5 on, etcdutl under these names. Paths in the archive are never used. Throws DownloadFailed.
runtime::ArchivedFiles etcd_programs_in(const RemoteFile& archive, std::string_view bytes);

}  // namespace skidpad::cli
