#include "harness/cli/downloads/curl.hpp"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <strings.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <set>
#include <sstream>
#include <system_error>

#include "harness/cli/installation.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

using runtime::FileDescriptor;

/// From the headers and the error that curl prints; of several responses, the last counts.
struct CurlReport {
  long status = 0;
  std::uint64_t content_length = 0;
  std::string error;

  explicit CurlReport(const std::string& text) {
    std::istringstream lines(text);
    for (std::string word, rest; lines >> word && std::getline(lines, rest);) {
      if (word.starts_with("HTTP/")) {
        status = std::strtol(rest.c_str(), nullptr, 10);
        content_length = 0;
      }
      if (::strcasecmp(word.c_str(), "content-length:") == 0) content_length = std::strtoull(rest.c_str(), nullptr, 10);
      if (word == "curl:") error = word + rest;
    }
  }
};

std::string curl_configuration(const std::string& url, std::uint64_t offset, std::uint64_t bytes_max) {
  std::ostringstream text;
  text << "url " << url << "\ngloboff\nnetrc-optional\n"
       << "silent\nshow-error\nfail\nno-buffer\ndump-header /dev/stderr\n"
       << "location\nmax-redirs 10\nproto-redir -all,https" << (url.starts_with("https:") ? "\n" : ",http\n")
       << "connect-timeout 20\nspeed-limit 1\nspeed-time 30\n"
       << "continue-at " << offset << "\nmax-filesize " << bytes_max << "\n";
  return text.str();
}

void check_curl_start(bool succeeded) {
  if (!succeeded) throw std::system_error(errno, std::generic_category(), "cannot start curl");
}

pid_t start_curl(const std::string& configuration, const FileDescriptor& body, FileDescriptor report) {
  const std::string program = find_on_path("curl");
  if (program.empty()) throw UsageError("downloads need curl, which is not on PATH; fix: install the package curl");
  const FileDescriptor input(::memfd_create("curl", MFD_CLOEXEC));
  check_curl_start(::pwrite(input.number(), configuration.data(), configuration.size(), 0) == std::ssize(configuration));
  const pid_t parent = ::getpid(), child = ::fork();
  check_curl_start(child >= 0);
  if (child > 0) return child;
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  ::dup2(input.number(), STDIN_FILENO);
  ::dup2(body.number(), STDOUT_FILENO);
  ::dup2(report.number(), STDERR_FILENO);
  if (::getppid() == parent) ::execl(program.c_str(), "curl", "-q", "--config", "-", nullptr);
  ::_exit(127);
}

/// Waits briefly for more text. False once curl has closed the pipe.
bool read_from_curl(const FileDescriptor& pipe, std::string& text) {
  pollfd watched{pipe.number(), POLLIN, 0};
  if (::poll(&watched, 1, 100) <= 0) return true;
  char buffer[16384];
  const ssize_t count = ::read(pipe.number(), buffer, sizeof buffer);
  if (count > 0) text.append(buffer, static_cast<std::size_t>(count));
  return count > 0;
}

/// The codes are those in the section EXIT CODES of curl(1).
Transfer::End end_of_transfer(int code, long status) {
  const std::set<int> range_refused{33, 36}, connection_lost{7, 16, 18, 28, 35, 52, 55, 56, 92};
  constexpr int no_such_file = 37;
  if ((range_refused.contains(code) && status < 400) || status == 416) return Transfer::End::cannot_resume;
  if (code == 0) return Transfer::End::complete;
  if (code == no_such_file || status == 404) return Transfer::End::not_found;
  return connection_lost.contains(code) || status == 408 || status == 429 || status >= 500 ? Transfer::End::interrupted
                                                                                           : Transfer::End::failed;
}

}  // namespace

std::uint64_t bytes_in(const FileDescriptor& file) {
  struct stat facts{};
  return ::fstat(file.number(), &facts) == 0 ? static_cast<std::uint64_t>(facts.st_size) : 0;
}

Transfer continue_transfer(const std::string& url, const FileDescriptor& file, std::uint64_t bytes_max, const TransferProgress& progress) {
  constexpr std::size_t report_bytes_max = 1 << 20;
  const std::uint64_t offset = bytes_in(file);
  int ends[2];
  check_curl_start(::pipe2(ends, O_CLOEXEC) == 0);
  const FileDescriptor pipe(ends[0]);
  const pid_t curl = start_curl(curl_configuration(url, offset, bytes_max), file, FileDescriptor(ends[1]));
  std::string text;
  // curl applies the limit only to a size that is announced.
  const auto is_too_large = [&] { return bytes_in(file) > bytes_max || text.size() > report_bytes_max; };
  while (!is_too_large() && read_from_curl(pipe, text)) {
    const std::uint64_t length = CurlReport(text).content_length;
    if (bytes_in(file) > offset) progress(bytes_in(file), length == 0 ? 0 : offset + length);
  }
  if (is_too_large()) ::kill(curl, SIGKILL);
  int status = 0;
  TEMP_FAILURE_RETRY(::waitpid(curl, &status, 0));
  const int code = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
  const CurlReport report(text);
  if (is_too_large() || report.content_length > bytes_max) {
    return {Transfer::End::failed, "the response is larger than " + std::to_string(bytes_max >> 20) + " MiB"};
  }
  return {end_of_transfer(code, report.status), report.error.empty() ? "curl exited with code " + std::to_string(code) : report.error};
}

}  // namespace skidpad::cli
