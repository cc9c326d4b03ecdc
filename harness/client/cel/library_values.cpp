#include "harness/client/cel/library_values.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "harness/client/kubernetes/names.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/http/http.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::client::cel {
namespace {

constexpr const char* ip_key = "\1ip";
constexpr const char* cidr_key = "\1cidr";
constexpr const char* url_key = "\1url";
constexpr const char* format_key = "\1format";

const std::string* held_text(const Json& value, const char* key) {
  if (!value.is_object()) return nullptr;
  const auto found = value.find(key);
  return found == value.end() || !found->is_string() ? nullptr : found->get_ptr<const std::string*>();
}

[[noreturn]] void lacks_overload() { throw CelError("no such overload"); }

std::optional<unsigned> number_below(std::string_view text, unsigned bound, int base) {
  unsigned number = 0;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), number, base);
  if (text.empty() || read.ec != std::errc() || read.ptr != text.data() + text.size() || number >= bound) return std::nullopt;
  return number;
}

/// Removes and returns the text before the separator. The separator is removed too.
std::string_view take_part(std::string_view& text, char separator) {
  const std::string_view part = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(part.size() + 1, text.size()));
  return part;
}

/// IPv4 in the first four bytes.
struct Address {
  std::array<unsigned char, 16> bytes{};
  bool is_six = false;
  std::size_t bits() const { return is_six ? 128 : 32; }
  friend bool operator==(const Address&, const Address&) = default;
};

std::optional<Address> parse_four(std::string_view text) {
  Address address;
  if (std::count(text.begin(), text.end(), '.') != 3) return std::nullopt;
  for (std::size_t i = 0; i < 4; ++i) {
    const std::string_view part = take_part(text, '.');
    const auto number = number_below(part, 256, 10);
    if (!number || part.size() > 3 || (part.size() > 1 && part[0] == '0')) return std::nullopt;
    address.bytes[i] = static_cast<unsigned char>(*number);
  }
  return address;
}

/// The groups of one side of "::", or of the whole; the last one may be an IPv4 address.
bool parse_groups(std::string_view text, std::vector<unsigned char>& bytes) {
  if (text.ends_with(':')) return false;
  while (!text.empty()) {
    const std::string_view part = take_part(text, ':');
    if (part.find('.') != std::string_view::npos) {
      const auto four = parse_four(part);
      if (!four || !text.empty()) return false;
      bytes.insert(bytes.end(), four->bytes.begin(), four->bytes.begin() + 4);
      return true;
    }
    const auto group = number_below(part, 0x10000, 16);
    if (!group || part.size() > 4) return false;
    bytes.push_back(static_cast<unsigned char>(*group >> 8));
    bytes.push_back(static_cast<unsigned char>(*group & 0xFF));
  }
  return true;
}

/// Neither zones nor IPv4 addresses mapped to IPv6: the library refuses them.
std::optional<Address> parse_address(std::string_view text) {
  if (text.find(':') == std::string_view::npos) return parse_four(text);
  const std::size_t gap = text.find("::");
  std::vector<unsigned char> before, behind;
  if (!parse_groups(text.substr(0, gap), before)) return std::nullopt;
  if (gap != std::string_view::npos && !parse_groups(text.substr(gap + 2), behind)) return std::nullopt;
  const std::size_t known = before.size() + behind.size();
  if (gap == std::string_view::npos ? known != 16 : known > 14) return std::nullopt;
  Address address{.is_six = true};
  std::copy(before.begin(), before.end(), address.bytes.begin());
  std::copy(behind.begin(), behind.end(), address.bytes.end() - static_cast<std::ptrdiff_t>(behind.size()));
  const bool is_mapped = std::all_of(address.bytes.begin(), address.bytes.begin() + 10, [](unsigned char byte) { return byte == 0; }) &&
                         address.bytes[10] == 0xFF && address.bytes[11] == 0xFF;
  return is_mapped ? std::nullopt : std::optional(address);
}

/// Follows RFC 5952: the longest run of two or more zero groups becomes "::".
std::string canonical(const Address& address) {
  std::string text;
  if (!address.is_six) {
    for (std::size_t i = 0; i < 4; ++i) text += (i == 0 ? "" : ".") + std::to_string(address.bytes[i]);
    return text;
  }
  const auto group = [&address](std::size_t i) { return address.bytes[2 * i] << 8 | address.bytes[2 * i + 1]; };
  std::size_t gap = 8, length = 1;
  for (std::size_t i = 0; i < 8; ++i) {
    std::size_t end = i;
    while (end < 8 && group(end) == 0) ++end;
    if (end - i > length) {
      gap = i;
      length = end - i;
    }
  }
  for (std::size_t i = 0; i < 8; ++i) {
    if (i == gap) {
      text += "::";
      i += length - 1;
      continue;
    }
    if (!text.empty() && !text.ends_with(':')) text += ':';
    char digits[8];
    text.append(digits, std::to_chars(digits, digits + sizeof digits, group(i), 16).ptr);
  }
  return text;
}

struct Network {
  Address address;
  std::size_t prefix = 0;
};

std::optional<Network> parse_network(std::string_view text) {
  const std::size_t slash = text.rfind('/');
  if (slash == std::string_view::npos) return std::nullopt;
  const auto address = parse_address(text.substr(0, slash));
  const std::string_view digits = text.substr(slash + 1);
  const auto prefix = number_below(digits, 129, 10);
  if (!address || !prefix || *prefix > address->bits() || (digits.size() > 1 && digits[0] == '0')) return std::nullopt;
  return Network{*address, *prefix};
}

Address masked(Address address, std::size_t prefix) {
  for (std::size_t bit = prefix; bit < address.bits(); ++bit) address.bytes[bit / 8] &= static_cast<unsigned char>(~(0x80u >> (bit % 8)));
  return address;
}

std::string to_text(const Network& network) { return canonical(network.address) + "/" + std::to_string(network.prefix); }

struct UrlParts {
  std::string scheme, host, path, query;
};

/// Parses what Go accepts as a request URL: an absolute URL or an absolute path.
std::optional<UrlParts> parse_request_url(std::string_view text) {
  if (text.empty() || std::any_of(text.begin(), text.end(), [](unsigned char c) { return c < 0x20 || c == 0x7F; })) return std::nullopt;
  UrlParts url;
  const auto in_scheme = [](unsigned char c) { return std::isalnum(c) != 0 || c == '+' || c == '-' || c == '.'; };
  const std::size_t colon = static_cast<std::size_t>(std::find_if_not(text.begin(), text.end(), in_scheme) - text.begin());
  if (colon < text.size() && text[colon] == ':') {
    if (colon == 0) return std::nullopt;
    if (std::isalpha(static_cast<unsigned char>(text[0])) != 0) {
      url.scheme = text.substr(0, colon);
      std::transform(url.scheme.begin(), url.scheme.end(), url.scheme.begin(),
                     [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
      text.remove_prefix(colon + 1);
    }
  }
  std::string_view rest = text;
  const std::string_view place = take_part(rest, '?');
  url.query = rest;
  if (!place.starts_with('/')) return url.scheme.empty() ? std::nullopt : std::optional(url);
  if (url.scheme.empty() || !place.starts_with("//")) {
    url.path = place;
    return url;
  }
  const std::size_t slash = std::min(place.find('/', 2), place.size());
  url.host = place.substr(2, slash - 2);
  url.host.erase(0, url.host.rfind('@') + 1);
  url.path = place.substr(slash);
  if (url.host.find_first_of(" \\^`{|}#%") != std::string::npos) return std::nullopt;
  const std::size_t bracket = url.host.rfind(']');
  if (url.host.starts_with('[') != (bracket != std::string::npos)) return std::nullopt;
  const std::size_t port = url.host.find(':', bracket == std::string::npos ? 0 : bracket);
  if (port != std::string::npos && url.host.find_first_not_of("0123456789", port + 1) != std::string::npos) return std::nullopt;
  return url;
}

Json url_method(const UrlParts& url, const std::string& name) {
  const std::size_t bracket = url.host.rfind(']');
  const std::size_t colon = std::min(url.host.find(':', bracket == std::string::npos ? 0 : bracket), url.host.size());
  if (name == "getScheme") return url.scheme;
  if (name == "getHost") return url.host;
  if (name == "getHostname") return bracket == std::string::npos ? url.host.substr(0, colon) : url.host.substr(1, bracket - 1);
  if (name == "getPort") return colon == url.host.size() ? "" : url.host.substr(colon + 1);
  if (name == "getEscapedPath") {
    std::string path;
    for (const char c : url.path) {
      path += std::string_view(" \"<>[\\]^`{|}#").find(c) != std::string_view::npos || static_cast<unsigned char>(c) >= 0x80
                  ? runtime::percent_encode(std::string(1, c))
                  : std::string(1, c);
    }
    return path;
  }
  if (name == "getQuery") {
    Json query = Json::object();
    for (auto& [key, value] : runtime::parse_query(url.query)) query[key].push_back(std::move(value));
    return query;
  }
  lacks_overload();
}

Json address_method(const Address& address, const std::string& name) {
  const auto& byte = address.bytes;
  const bool six = address.is_six;
  const bool unspecified = address == Address{.is_six = six};
  const bool loopback = six ? canonical(address) == "::1" : byte[0] == 127;
  const bool link_local = six ? byte[0] == 0xFE && (byte[1] & 0xC0) == 0x80 : byte[0] == 169 && byte[1] == 254;
  const bool multicast = six ? byte[0] == 0xFF : (byte[0] & 0xF0) == 0xE0;
  if (name == "family") return six ? 6 : 4;
  if (name == "isUnspecified") return unspecified;
  if (name == "isLoopback") return loopback;
  if (name == "isLinkLocalUnicast") return link_local;
  if (name == "isLinkLocalMulticast") return six ? multicast && (byte[1] & 0x0F) == 2 : byte[0] == 224 && byte[1] == 0 && byte[2] == 0;
  if (name == "isGlobalUnicast") return !unspecified && !loopback && !link_local && !multicast && canonical(address) != "255.255.255.255";
  lacks_overload();
}

Json network_method(const Network& network, const std::string& name, const std::vector<Json>& arguments) {
  const auto contains = [&network](const Address& address) {
    return address.is_six == network.address.is_six && masked(address, network.prefix) == masked(network.address, network.prefix);
  };
  if (arguments.empty() && name == "prefixLength") return static_cast<std::int64_t>(network.prefix);
  if (arguments.empty() && name == "ip") return Json{{ip_key, canonical(network.address)}};
  if (arguments.empty() && name == "masked") return Json{{cidr_key, to_text({masked(network.address, network.prefix), network.prefix})}};
  if (arguments.size() != 1 || (name != "containsIP" && name != "containsCIDR")) lacks_overload();
  const char* function = name == "containsIP" ? "ip" : "cidr";
  const std::string* other = held_text(arguments[0], name == "containsIP" ? ip_key : cidr_key);
  if (other == nullptr && !arguments[0].is_string()) lacks_overload();
  const Json value = other != nullptr ? arguments[0] : library_value(function, arguments[0].get<std::string>());
  if (name == "containsIP") return contains(*parse_address(*held_text(value, ip_key)));
  const Network inner = *parse_network(*held_text(value, cidr_key));
  return contains(inner.address) && network.prefix <= inner.prefix;
}

struct Format {
  std::string_view name;
  Problems (*problems)(const std::string& text);
};

Problems unless(bool good, const char* complaint) { return good ? Problems() : Problems{complaint}; }

/// A name prefix may end in a dash, because a suffix will follow it.
std::string without_last_dash(const std::string& text) {
  return text.size() > 1 && text.ends_with('-') ? text.substr(0, text.size() - 1) + "a" : text;
}

bool is_uuid(const std::string& text) {
  if (text.size() != 36) return false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool dash = i == 8 || i == 13 || i == 18 || i == 23;
    if (dash ? text[i] != '-' : std::isxdigit(static_cast<unsigned char>(text[i])) == 0) return false;
  }
  return true;
}

bool is_time(const std::string& text) {
  runtime::WallTime time;
  return runtime::parse_rfc3339(text, time);
}

constexpr std::array formats{
    Format{"dns1123Label", [](const std::string& text) { return dns1123_label_problems(text); }},
    Format{"dns1123Subdomain", [](const std::string& text) { return dns1123_subdomain_problems(text); }},
    Format{"dns1035Label", [](const std::string& text) { return dns1035_label_problems(text); }},
    Format{"dns1123LabelPrefix", [](const std::string& text) { return dns1123_label_problems(without_last_dash(text)); }},
    Format{"dns1123SubdomainPrefix", [](const std::string& text) { return dns1123_subdomain_problems(without_last_dash(text)); }},
    Format{"dns1035LabelPrefix", [](const std::string& text) { return dns1035_label_problems(without_last_dash(text)); }},
    Format{"qualifiedName", [](const std::string& text) { return qualified_name_problems(text); }},
    Format{"labelValue", [](const std::string& text) { return label_value_problems(text); }},
    Format{"uri", [](const std::string& text) { return unless(parse_request_url(text).has_value(), "invalid URI"); }},
    Format{"uuid", [](const std::string& text) { return unless(is_uuid(text), "does not match the UUID format"); }},
    Format{"byte",
           [](const std::string& text) {
  return unless(runtime::base64_decoded(text, runtime::Base64::one_line).has_value(), "invalid base64");
}},
    Format{"date", [](const std::string& text) { return unless(text.size() == 10 && is_time(text + "T00:00:00Z"), "invalid date"); }},
    Format{"datetime", [](const std::string& text) { return unless(is_time(text), "invalid datetime"); }},
};

const Format* find_format(const std::string& name) {
  const auto* found = std::find_if(formats.begin(), formats.end(), [&name](const Format& format) { return format.name == name; });
  return found == formats.end() ? nullptr : found;
}

}  // namespace

bool is_library_value(const std::string& function, const std::string& text) {
  return function == "ip"     ? parse_address(text).has_value()
         : function == "cidr" ? parse_network(text).has_value()
                              : parse_request_url(text).has_value();
}

Json library_value(const std::string& function, const std::string& text) {
  if (function == "ip") {
    if (const auto address = parse_address(text)) return Json{{ip_key, canonical(*address)}};
    throw CelError("IP Address \"" + text + "\" parse error during conversion from string");
  }
  if (function == "cidr") {
    if (const auto network = parse_network(text)) return Json{{cidr_key, to_text(*network)}};
    throw CelError("network address parse error during conversion from string: \"" + text + "\"");
  }
  if (!parse_request_url(text)) throw CelError("URL parse error during conversion from string: \"" + text + "\"");
  return Json{{url_key, text}};
}

Json named_format(const std::string& name) {
  if (find_format(name) == nullptr) lacks_overload();
  return Json{{format_key, name}};
}

bool is_named_format(const std::string& name) { return find_format(name) != nullptr; }

bool is_canonical_ip(const std::string& text) { return *held_text(library_value("ip", text), ip_key) == text; }

const std::string* text_of_library_value(const Json& value) {
  for (const char* key : {ip_key, cidr_key, url_key, format_key}) {
    if (const std::string* text = held_text(value, key)) return text;
  }
  return nullptr;
}

std::optional<Json> call_library_method(const Json& target, const std::string& name, const std::vector<Json>& arguments) {
  if (const std::string* address = held_text(target, ip_key)) {
    if (!arguments.empty()) lacks_overload();
    return address_method(parse_address(*address).value(), name);
  }
  if (const std::string* network = held_text(target, cidr_key)) return network_method(parse_network(*network).value(), name, arguments);
  if (const std::string* url = held_text(target, url_key)) return url_method(parse_request_url(*url).value(), name);
  const std::string* format = held_text(target, format_key);
  if (format == nullptr) return std::nullopt;
  if (name != "validate" || arguments.size() != 1 || !arguments[0].is_string()) lacks_overload();
  const Problems problems = find_format(*format)->problems(arguments[0].get<std::string>());
  return problems.empty() ? nothing() : some(Json(problems));
}

}  // namespace skidpad::client::cel
