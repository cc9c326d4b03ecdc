#include "harness/catalog/location.hpp"

#include <algorithm>
#include <array>

#include "harness/runtime/http/http.hpp"

namespace skidpad::catalog {
namespace {

using runtime::Error;
using runtime::ErrorCode;

bool ends_with_any(std::string_view text, std::initializer_list<std::string_view> endings) {
  return std::any_of(endings.begin(), endings.end(), [text](std::string_view ending) { return text.ends_with(ending); });
}

/// People copy the address of a repository's page.
bool is_repository_page(std::string_view address) {
  constexpr std::array<std::string_view, 3> hosts{"https://github.com/", "https://gitlab.com/", "https://bitbucket.org/"};
  const auto host = std::find_if(hosts.begin(), hosts.end(), [address](std::string_view each) { return address.starts_with(each); });
  if (host == hosts.end()) return false;
  std::string_view path = address.substr(host->size());
  if (path.ends_with('/')) path.remove_suffix(1);
  return std::count(path.begin(), path.end(), '/') == 1;
}

/// Takes "user:password@" out of an address.
void take_credentials(Location& location) {
  const std::size_t begin = location.address.find("://");
  if (begin == std::string::npos) return;
  const std::size_t host = begin + 3, end = std::min(location.address.find('/', host), location.address.size());
  const std::size_t sign = location.address.rfind('@', end);
  if (sign == std::string::npos || sign < host || location.address.starts_with("ssh://")) return;
  const std::string both = location.address.substr(host, sign - host);
  const std::size_t colon = std::min(both.find(':'), both.size());
  for (auto& [part, encoded] :
       {std::pair(&location.user, both.substr(0, colon)), std::pair(&location.password, both.substr(std::min(colon + 1, both.size())))}) {
    if (!runtime::percent_decode(encoded, *part, false)) *part = encoded;
  }
  location.address.erase(host, sign - host + 1);
}

}  // namespace

runtime::Result<Location> read_location(std::string_view text, std::string_view branch) {
  Location location;
  location.address = text;
  location.branch = branch;
  const bool has_control = std::any_of(text.begin(), text.end(), [](char c) { return static_cast<unsigned char>(c) <= 0x20 || c == 0x7F; });
  const bool is_path = text.starts_with('/') || text.starts_with("file:///");
  if (text.empty() || text.starts_with('-') || branch.starts_with('-') || (has_control && !is_path)) {
    return Error(ErrorCode::invalid,
                 "\"" + std::string(text) +
                     "\" is no place of a catalog; expected a folder, a git repository, or an address that begins with https://");
  }
  const bool says_git = text.starts_with("git+");
  if (says_git) location.address.erase(0, 4);
  take_credentials(location);
  const std::string_view path = std::string_view(location.address).substr(0, location.address.find('?'));
  const bool is_web = path.starts_with("http://") || path.starts_with("https://");
  const bool is_remote_shell =
      path.starts_with("ssh://") || path.starts_with("git://") ||
      (!is_path && path.find("://") == path.npos && path.find('@') < path.find(':') && path.find(':') != path.npos);
  if (says_git || is_remote_shell || path.ends_with(".git") || path.ends_with(".git/") || !branch.empty() ||
      (is_web && is_repository_page(path))) {
    location.kind = SourceKind::git;
  } else if (is_web && path.ends_with(".zip")) {
    return Error(ErrorCode::invalid, "\"" + location.address + "\" is a zip archive; expected a .tar.gz, a git repository or a folder");
  } else if (is_web) {
    location.kind =
        ends_with_any(path, {".tar.gz", ".tgz", ".tar"}) || path.find("/tarball/") != path.npos ? SourceKind::archive : SourceKind::files;
  } else if (is_path) {
    if (text.starts_with("file://")) location.address.erase(0, 7);
  } else if (path.find("://") != path.npos) {
    return Error(ErrorCode::invalid,
                 "\"" + location.address + "\" begins with an unknown scheme; expected https://, http://, ssh:// or a folder");
  }
  return location;
}

}  // namespace skidpad::catalog
