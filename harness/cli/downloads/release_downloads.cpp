#include "harness/cli/downloads/release_downloads.hpp"

#include <re2/re2.h>

#include "harness/cli/asset_folders.hpp"
#include "harness/cli/downloads/checksums.hpp"
#include "harness/runtime/disk.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::cli {
namespace {

RemoteFile with_published_sum(const std::string& url, const std::string& sums_url) {
  const std::string name(runtime::file_name(url));
  for (const PublishedSum& sum : parse_checksums(download_text(sums_url))) {
    if (sum.name.empty() || sum.name == "-" || runtime::file_name(sum.name) == name) return {url, sum.sha256};
  }
  throw DownloadFailed(sums_url, "holds no SHA-256 checksum for " + name);
}

}  // namespace

std::string matching_etcd(const std::string& release) {
  constexpr std::pair<int, const char*> since_minor[] = {{36, "v3.6.8"}, {35, "v3.6.6"}, {34, "v3.6.5"}, {0, "v3.5.24"}};
  const int minor = runtime::parse_version(release).value().minor;
  return std::ranges::find_if(since_minor, [minor](const auto& row) { return minor >= row.first; })->second;
}

ReleaseDownloads::ReleaseDownloads(std::optional<std::string> mirror) : mirror_(std::move(mirror)) {
  if (!mirror_) return;
  while (mirror_->ends_with('/')) mirror_->pop_back();
  if (!RE2::FullMatch(*mirror_, R"((https?://|file:///)[^\x00-\x20?#]+)")) {
    throw UsageError("--mirror or SKIDPAD_ASSETS_MIRROR: \"" + without_credentials(*mirror_) +
                     "\"; expected a URL with https://, http:// or file:///, without spaces or a query");
  }
}

RemoteFile ReleaseDownloads::kubernetes_program(const std::string& release, const std::string& program) const {
  const std::string url = mirror_.value_or("https://dl.k8s.io") + "/release/" + release + "/bin/linux/" + host_architecture + "/" + program;
  return with_published_sum(url, url + ".sha256");
}

RemoteFile ReleaseDownloads::etcd_archive(const std::string& release) const {
  const std::string folder = mirror_.value_or("https://github.com") + "/etcd-io/etcd/releases/download/" + release;
  return with_published_sum(folder + "/etcd-" + release + "-linux-" + host_architecture + ".tar.gz", folder + "/SHA256SUMS");
}

runtime::ArchivedFiles etcd_programs_in(const RemoteFile& archive, std::string_view bytes) {
  auto files = runtime::read_archive(bytes, {.odd_entries = runtime::OddEntries::left_out, .bytes_max = 512 << 20});
  if (!files) throw DownloadFailed(archive.url, "the archive " + files.error().message);
  runtime::ArchivedFiles programs;
  for (auto& [path, content] : files.value()) {
    const std::string name = path.substr(path.find('/') + 1);
    if (name == "etcd" || name == "etcdctl" || name == "etcdutl") programs[name] = std::move(content);
  }
  if (!programs.contains("etcd")) throw DownloadFailed(archive.url, "the archive holds no file etcd");
  return programs;
}

}  // namespace skidpad::cli
