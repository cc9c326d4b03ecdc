#include "harness/client/url.hpp"

#include <charconv>

namespace skidpad::client {

using runtime::Error;
using runtime::ErrorCode;

runtime::Result<Url> parse_url(std::string_view url) {
  const auto wrong = [&](std::string_view what) {
    return Error(ErrorCode::invalid, "server \"" + std::string(url) + "\" " + std::string(what));
  };
  Url parts;
  std::string_view rest = url;
  if (rest.starts_with("https://")) {
    parts.tls = true;
    rest.remove_prefix(8);
  } else if (rest.starts_with("http://")) {
    rest.remove_prefix(7);
  } else {
    return wrong("begins with neither https:// nor http://");
  }
  const std::size_t end = std::min(rest.find_first_of("/?"), rest.size());
  parts.target = std::string(rest.substr(end));
  rest = rest.substr(0, end);
  parts.host = std::string(rest);
  parts.at.port = parts.tls ? 443 : 80;
  const std::size_t bracket = rest.rfind(']');  // of an IPv6 address, which has colons of its own
  const std::size_t colon = rest.rfind(':');
  if (colon != std::string_view::npos && (bracket == std::string_view::npos || colon > bracket)) {
    const std::string_view digits = rest.substr(colon + 1);
    const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), parts.at.port);
    if (read.ec != std::errc() || read.ptr != digits.data() + digits.size() || parts.at.port == 0) return wrong("has no valid port");
    rest = rest.substr(0, colon);
  }
  if (rest.starts_with('[') && rest.ends_with(']')) rest = rest.substr(1, rest.size() - 2);
  if (rest.empty()) return wrong("has no host");
  parts.at.address = std::string(rest);
  return parts;
}

}  // namespace skidpad::client
