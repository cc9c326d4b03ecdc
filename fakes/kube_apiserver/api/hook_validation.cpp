#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/kind_validation.hpp"
#include "fakes/kube_apiserver/api/names.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::text_at;

/// A webhook's URL may have only a host and a path.
void check_hook_url(const std::string& url, const std::string& path, FieldErrors& errors) {
  const std::string form = "; desired format: https://host[/path]";
  const std::size_t scheme_end = url.find("://");
  const std::string scheme = scheme_end == std::string::npos ? "" : url.substr(0, scheme_end);
  if (scheme != "https") errors.push_back(invalid_text(path, scheme, "'https' is the only allowed URL scheme" + form));
  std::string rest = scheme_end == std::string::npos ? "/" + url : url.substr(scheme_end + 3);
  const auto cut = [&rest](char sign) {
    const std::size_t at = rest.find(sign);
    const std::string tail = at == std::string::npos ? "" : rest.substr(at + 1);
    rest.resize(std::min(at, rest.size()));
    return tail;
  };
  const std::string fragment = cut('#');
  const std::string query = cut('?');
  const std::string authority = rest.substr(0, rest.find('/'));
  const std::size_t user_end = authority.find('@');
  if (authority.substr(user_end == std::string::npos ? 0 : user_end + 1).empty()) {
    errors.push_back(invalid_text(path, "", "host must be specified" + form));
  }
  if (user_end != std::string::npos) {
    errors.push_back(invalid_text(path, authority.substr(0, user_end), "user information is not permitted in the URL"));
  }
  if (!fragment.empty()) errors.push_back(invalid_text(path, fragment, "fragments are not permitted in the URL"));
  if (!query.empty()) errors.push_back(invalid_text(path, query, "query parameters are not permitted in the URL"));
}

void check_hook_path(const std::string& text, const std::string& path, FieldErrors& errors) {
  if (text.empty() || text == "/") return;
  if (text == "//") return errors.push_back(invalid_text(path, text, "segment[0] may not be empty"));
  if (text.front() != '/') errors.push_back(invalid_text(path, text, "must start with a '/'"));
  std::string rest = text.substr(1);
  if (rest.ends_with('/')) rest.pop_back();
  std::size_t number = 0;
  for (std::size_t start = 0; start <= rest.size(); ++number) {
    const std::size_t end = std::min(rest.find('/', start), rest.size());
    const std::string segment = rest.substr(start, end - start);
    const std::string title = "segment[" + std::to_string(number) + "]";
    if (segment.empty()) {
      errors.push_back(invalid_text(path, text, title + " may not be empty"));
    } else {
      for (const std::string& problem : dns1123_subdomain_problems(segment)) {
        errors.push_back(invalid_text(path, text, title + ": " + problem));
      }
    }
    start = end + 1;
  }
}

}  // namespace

void check_hook_client(const Json& configuration, const std::string& path, FieldErrors& errors) {
  const Json& url = find(configuration, {"url"});
  const Json& service = find(configuration, {"service"});
  if (url.is_string() == service.is_object()) return errors.push_back(required_value(path, "exactly one of url or service is required"));
  if (url.is_string()) return check_hook_url(url.get<std::string>(), path + ".url", errors);
  const std::string at = path + ".service";
  // The real server swaps these two fields in its errors.
  if (text_at(service, {"namespace"}).empty()) errors.push_back(required_value(at + ".name", "service name is required"));
  if (text_at(service, {"name"}).empty()) errors.push_back(required_value(at + ".namespace", "service namespace is required"));
  const std::int64_t port = runtime::integer_at(service, {"port"}, 443);
  if (port < 1 || port > 65535) {
    errors.push_back(invalid_value(at + ".port", std::to_string(port), "port is not valid: must be between 1 and 65535, inclusive"));
  }
  check_hook_path(text_at(service, {"path"}), at + ".path", errors);
}

}  // namespace skidpad::fakes::kube_apiserver
