#include "harness/cli/downloads/download.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <system_error>
#include <thread>

#include "harness/cli/assets.hpp"
#include "harness/cli/downloads/curl.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

using runtime::FileDescriptor;

/// One line that changes on a terminal; in a log, a line every five seconds.
class DownloadMeter {
 public:
  explicit DownloadMeter(const std::string& url) : name_(url.substr(url.rfind('/') + 1)) {}
  ~DownloadMeter() { std::fputs(erase_line(), stderr); }

  void show(std::uint64_t bytes, std::uint64_t bytes_total) {
    const auto now = std::chrono::steady_clock::now();
    if (!is_terminal_ && now - logged_ < std::chrono::seconds(5)) return;
    logged_ = now;
    print(bytes, bytes_total == 0 ? "" : std::to_string(100 * bytes / bytes_total) + " %", is_terminal_ ? "" : "\n");
  }
  void say(std::uint64_t bytes, const std::string& news) const { print(bytes, runtime::printable(news), "\n"); }

 private:
  const char* erase_line() const { return is_terminal_ ? "\r\x1b[K" : ""; }
  void print(std::uint64_t bytes, const std::string& text, const char* end) const {
    std::fprintf(stderr, "%s%-32s %6.1f MiB  %s%s", erase_line(), name_.c_str(), static_cast<double>(bytes) / (1 << 20), text.c_str(), end);
  }

  std::string name_;
  bool is_terminal_ = ::isatty(STDERR_FILENO) == 1;
  std::chrono::steady_clock::time_point logged_ = std::chrono::steady_clock::now();
};

void discard_content(const FileDescriptor& file) {
  if (::ftruncate(file.number(), 0) != 0 || ::lseek(file.number(), 0, SEEK_SET) != 0) {
    throw std::system_error(errno, std::generic_category(), "cannot discard a download");
  }
}

/// @return whether the file was put together from several transfers
bool transfer_to_end(const std::string& url, const FileDescriptor& file, std::uint64_t bytes_max, DownloadMeter& meter) {
  constexpr int fruitless_max = 3;
  std::uint64_t furthest = 0;
  for (int fruitless = 0;;) {
    const bool resumes = bytes_in(file) > 0;
    if (resumes) meter.say(bytes_in(file), "resuming");
    const Transfer transfer = continue_transfer(url, file, bytes_max, std::bind_front(&DownloadMeter::show, &meter));
    if (transfer.end == Transfer::End::complete) return resumes;
    if (transfer.end == Transfer::End::not_found) {
      throw UsageError(without_credentials(url) + " does not exist; check the version, and the layout if this is a mirror");
    }
    if (transfer.end == Transfer::End::cannot_resume && resumes) {
      meter.say(0, "the server cannot resume; starting over");
      discard_content(file);
      continue;
    }
    if (transfer.end != Transfer::End::interrupted) throw DownloadFailed(url, transfer.reason);
    fruitless = bytes_in(file) > furthest ? 0 : fruitless + 1;
    furthest = std::max(furthest, bytes_in(file));
    if (fruitless == fruitless_max) throw DownloadFailed(url, transfer.reason + "; run the command again to continue");
    std::this_thread::sleep_for(fruitless * std::chrono::milliseconds(500));
  }
}

}  // namespace

DownloadFailed::DownloadFailed(const std::string& url, const std::string& reason)
    : std::runtime_error(without_credentials(url) + ": " + reason) {}

std::string download_text(const std::string& url) {
  const FileDescriptor file(::memfd_create("download", MFD_CLOEXEC));
  if (!file) throw DownloadFailed(url, runtime::error_text(errno));
  DownloadMeter meter(url);
  transfer_to_end(url, file, 1 << 20, meter);
  std::string text(bytes_in(file), '\0');
  if (::pread(file.number(), text.data(), text.size(), 0) != std::ssize(text)) throw DownloadFailed(url, runtime::error_text(errno));
  return text;
}

void download_file(const RemoteFile& remote, const std::string& path) {
  const FileDescriptor file(::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_CLOEXEC, 0644));
  if (!file) throw DownloadFailed(remote.url, path + ": " + runtime::error_text(errno));
  DownloadMeter meter(remote.url);
  std::string sha256 = sha256_of_file(path);
  for (bool is_first = true; sha256 != remote.sha256; is_first = false) {
    const bool was_resumed = transfer_to_end(remote.url, file, 1 << 30, meter);
    sha256 = sha256_of_file(path);
    if (sha256 == remote.sha256) break;
    discard_content(file);
    if (!was_resumed || !is_first) {
      throw DownloadFailed(remote.url, "wrong checksum: its SHA-256 is " + sha256 + "; expected " + remote.sha256);
    }
    meter.say(0, "the resumed file has the wrong checksum; starting over");
  }
  meter.say(bytes_in(file), "checksum verified");
}

std::string without_credentials(std::string url) {
  const std::size_t scheme_end = url.find("://"), host = scheme_end == std::string::npos ? 0 : scheme_end + 3;
  const std::size_t at = url.rfind('@', url.find('/', host));
  return at == std::string::npos || at < host ? url : url.erase(host, at + 1 - host);
}

}  // namespace skidpad::cli
