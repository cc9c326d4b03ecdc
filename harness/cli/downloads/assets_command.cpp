#include "harness/cli/downloads/assets_command.hpp"

#include <fcntl.h>
#include <re2/re2.h>
#include <sys/file.h>
#include <unistd.h>

#include <iostream>

#include "harness/cli/asset_folders.hpp"
#include "harness/cli/assets.hpp"
#include "harness/cli/downloads/checksums.hpp"
#include "harness/cli/downloads/release_downloads.hpp"
#include "harness/gate/files.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/file_descriptor.hpp"
#include "harness/runtime/shell_quoted.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

/// Stricter than parse_version(), because it becomes part of paths and URLs.
constexpr char downloadable_version[] = R"((v\d{1,4}\.\d{1,4}\.\d{1,4}(?:[-+][-+.\w]{1,64})?))";
constexpr char receipt_heading[] = "# skidpad assets get, with etcd ";

std::string version_to_download(const std::string& option, const std::string& text, const std::string& example) {
  if (!RE2::FullMatch(with_v(text), downloadable_version)) {
    throw UsageError(option + ": \"" + text + "\" is not a version; expected one such as " + example);
  }
  return with_v(text);
}

fs::path default_assets_directory() {
  for (const auto& [variable, below] : {std::pair("XDG_CACHE_HOME", "skidpad/assets"), {"HOME", ".cache/skidpad/assets"}}) {
    if (const char* base = std::getenv(variable); base != nullptr && *base != '\0') return fs::path(base) / below;
  }
  throw UsageError("--out is needed, because HOME is not set");
}

/// A folder's SHA256SUMS, reduced to the programs that still match it.
struct AssetReceipt {
  std::string etcd;
  std::map<std::string, std::string> sums;

  /// All of etcd's programs come in one archive.
  void forget_etcd() {
    std::erase_if(sums, [](const auto& sum) { return sum.first.starts_with("etcd"); });
  }
  std::string text() const {
    std::string lines = receipt_heading + etcd + "\n";
    for (const auto& [name, sha256] : sums) lines += sha256 + "  " + name + "\n";
    return lines;
  }
};

AssetReceipt read_receipt(const fs::path& folder) {
  AssetReceipt receipt;
  std::error_code error;
  if (!fs::exists(folder, error) || (fs::is_directory(folder, error) && fs::is_empty(folder, error))) return receipt;
  const std::string text = fs::exists(folder / "SHA256SUMS", error) ? history::read_file(folder / "SHA256SUMS") : "";
  if (!RE2::PartialMatch(text, std::string(receipt_heading) + downloadable_version, &receipt.etcd)) {
    throw UsageError(folder.string() + " already exists, and was not made by this command; remove it, or choose another --out");
  }
  bool is_etcd_damaged = false;
  for (const auto& [sha256, name] : parse_checksums(text)) {
    if (::access((folder / name).c_str(), X_OK) == 0 && sha256_of_file(folder / name) == sha256) receipt.sums[name] = sha256;
    else if (name.starts_with("etcd")) is_etcd_damaged = true;
  }
  if (is_etcd_damaged) receipt.forget_etcd();
  return receipt;
}

/// Allows one download at a time in a directory. Creates the directory if needed.
runtime::FileDescriptor lock_assets_directory(const fs::path& directory) {
  std::error_code error;
  fs::create_directories(directory, error);
  runtime::FileDescriptor lock(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!lock || ::access(directory.c_str(), W_OK) != 0) {
    throw UsageError("--out: " + directory.string() + ": " + runtime::error_text(error ? error.value() : errno) +
                     "; expected a directory that can be written");
  }
  if (::flock(lock.number(), LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
    runtime::print_line(std::cerr, "waiting for another download into " + directory.string());
    ::flock(lock.number(), LOCK_EX);
  }
  return lock;
}

/// Brings one release's folder up to date.
class ReleaseInstaller {
 public:
  ReleaseInstaller(const fs::path& directory, const std::string& release, std::string asked_etcd)
      : release_(release),
        asked_etcd_(std::move(asked_etcd)),
        folder_(directory / release),
        partial_(directory / ("." + release + ".partial")) {}

  /// False if there was nothing to do.
  bool install(const ReleaseDownloads& downloads) {
    if (find_missing().empty()) return false;
    // Fetch all checksums first, so that a release that does not exist leaves nothing on disk.
    std::map<std::string, RemoteFile> sources;
    for (const char* program : control_plane_programs) sources[program] = downloads.kubernetes_program(release_, program);
    sources["etcd"] = downloads.etcd_archive(receipt_.etcd);
    asked_etcd_ = receipt_.etcd;

    const runtime::FileDescriptor lock = lock_assets_directory(folder_.parent_path());
    const std::vector<std::string> missing = find_missing();
    if (missing.empty()) return false;
    fs::create_directory(partial_);
    for (const std::string& program : missing) download_file(sources.at(program), download_of(program));
    fs::remove_all(staged_);
    fs::create_directory(staged_);
    for (const std::string& program : missing) stage(program, sources.at(program));
    publish();
    fs::remove_all(partial_);
    return true;
  }

  const std::string& etcd() const { return receipt_.etcd; }

 private:
  std::vector<std::string> find_missing() {
    receipt_ = read_receipt(folder_);
    if (!asked_etcd_.empty() && std::exchange(receipt_.etcd, asked_etcd_) != asked_etcd_) receipt_.forget_etcd();
    if (receipt_.etcd.empty()) receipt_.etcd = matching_etcd(release_);
    std::vector<std::string> missing{"etcd"};
    std::ranges::copy(control_plane_programs, std::back_inserter(missing));
    std::erase_if(missing, [this](const std::string& program) { return receipt_.sums.contains(program); });
    return missing;
  }

  fs::path download_of(const std::string& program) const { return partial_ / (program + ".part"); }

  void stage(const std::string& program, const RemoteFile& source) {
    if (program != "etcd") return fs::rename(download_of(program), staged_ / program);
    for (const auto& [name, bytes] : etcd_programs_in(source, gate::read_bytes(download_of(program)))) {
      history::write_whole_file(staged_ / name, bytes);
    }
  }

  void publish() {
    std::vector<fs::path> files(fs::directory_iterator(staged_), {});
    for (const fs::path& program : files) {
      fs::permissions(program, fs::perms(0755));
      receipt_.sums[program.filename()] = sha256_of_file(program);
    }
    history::write_whole_file(files.emplace_back(staged_ / "SHA256SUMS"), receipt_.text());
    for (const fs::path& file : files) ::fsync(runtime::FileDescriptor(::open(file.c_str(), O_RDONLY | O_CLOEXEC)).number());
    if (!fs::exists(folder_ / "SHA256SUMS")) return fs::rename(staged_, folder_);
    if (!receipt_.sums.contains("etcdutl")) fs::remove(folder_ / "etcdutl");  // left over from another release
    for (const fs::path& file : files) fs::rename(file, folder_ / file.filename());
  }

  std::string release_, asked_etcd_;
  fs::path folder_, partial_, staged_ = partial_ / "verified";
  AssetReceipt receipt_;
};

}  // namespace

int get_assets(const Installation& installation, const GetAssetsCommand& command) {
  const std::string release = version_to_download("assets get", command.release, "v1.34.3");
  const fs::path directory = fs::absolute(command.out.empty() ? default_assets_directory() : fs::path(command.out));
  ReleaseInstaller installer(directory, release, command.etcd.empty() ? "" : version_to_download("--etcd", command.etcd, "v3.6.5"));
  try {
    const bool is_new = installer.install(ReleaseDownloads(command.mirror));
    runtime::print_line(std::cout, "Kubernetes " + release + " and etcd " + installer.etcd() +
                                       (is_new ? " are now in " : " are already in ") + (directory / release).string() + ". To use them:");
  } catch (const DownloadFailed& failure) {
    runtime::print_line(std::cerr, std::string("error: ") + failure.what());
    return 1;
  }
  runtime::print_line(std::cout, "  " + runtime::shell_quoted(installation.command) + " run node-loss --assets " +
                                     runtime::shell_quoted(directory.string()) + " --release " + release);
  return 0;
}

}  // namespace skidpad::cli
