#include "harness/scenario/objects/kinds.hpp"

#include <boost/algorithm/string/predicate.hpp>

#include "harness/language/values.hpp"

namespace skidpad::scenario {
namespace kind_names {
namespace {

using runtime::text_at;

client::ResourceType type_of(const Json& resource, const std::string& api_version) {
  const std::size_t slash = api_version.find('/');
  const client::Scope scope = runtime::bool_at(resource, {"namespaced"}) ? client::Scope::namespaced : client::Scope::cluster;
  return {slash == std::string::npos ? "" : api_version.substr(0, slash), api_version.substr(slash + 1), text_at(resource, {"name"}),
          text_at(resource, {"kind"}), scope};
}

bool means(const std::string& written, const Json& resource, const client::ResourceType& type) {
  const std::size_t dot = written.find('.');
  if (const std::string group = written.substr(dot + 1);
      dot != std::string::npos && group != type.group && group != type.version + "." + type.group) {
    return false;
  }
  const auto is_it = [word = written.substr(0, dot)](const Json& name) {
    return name.is_string() && boost::iequals(word, name.get<std::string>());
  };
  const Json& short_names = runtime::list_at(resource, {"shortNames"});
  return is_it(type.kind) || is_it(type.plural) || is_it(runtime::find(resource, {"singularName"})) ||
         std::any_of(short_names.begin(), short_names.end(), is_it);
}

runtime::Error not_served(const std::string& kind, const std::string& api_version, const std::vector<std::string>& served) {
  const std::vector<std::string_view> candidates(served.begin(), served.end());
  const std::string_view near = language::nearest(kind, candidates);
  return {runtime::ErrorCode::not_found, "the cluster serves no kind " + language::in_quotes(kind) +
                                             (api_version.empty() ? "" : " in " + language::in_quotes(api_version)) +
                                             (near.empty() ? "" : ", did you mean " + language::in_quotes(near) + "?") +
                                             "; expected a built-in kind, or one whose CustomResourceDefinition is installed"};
}

}  // namespace
}  // namespace kind_names

runtime::Task<runtime::Result<KindResolver::Document>> KindResolver::read(std::string path) {
  if (const auto known = documents_.find(path); known != documents_.end()) co_return known->second;
  const auto text = co_await api_.raw("GET", path);
  if (!text) co_return text.error();
  auto parsed = runtime::parse_json(text.value());
  if (!parsed) co_return runtime::Error(runtime::ErrorCode::corrupt, path + ": " + parsed.error().message);
  co_return documents_[path] = std::make_shared<const Json>(std::move(parsed.value()));
}

/// The API lists groups, and the versions of each, in the order of preference.
runtime::Task<runtime::Result<std::vector<std::string>>> KindResolver::api_versions() {
  const auto groups = co_await read("/apis");
  if (!groups) co_return groups.error();
  std::vector<std::string> versions{"v1"};
  for (const Json& group : runtime::list_at(*groups.value(), {"groups"})) {
    for (const Json& version : runtime::list_at(group, {"versions"})) versions.push_back(runtime::text_at(version, {"groupVersion"}));
  }
  co_return versions;
}

runtime::Task<runtime::Result<client::ResourceType>> KindResolver::search(std::string kind, std::string api_version) {
  const auto versions = co_await api_versions();
  if (!versions) co_return versions.error();
  std::optional<client::ResourceType> found;
  std::vector<std::string> served;
  for (const std::string& version : versions.value()) {
    if (!api_version.empty() && version != api_version) continue;
    const std::string path = (version == "v1" ? "/api/" : "/apis/") + version;
    const auto resources = co_await read(path);
    // Skip an extension API server that is down.
    if (!resources && resources.error().http_status != 0 && api_version.empty() && version != "v1") continue;
    if (!resources) co_return resources.error();
    for (const Json& resource : runtime::list_at(*resources.value(), {"resources"})) {
      const client::ResourceType type = kind_names::type_of(resource, version);
      if (type.plural.find('/') != std::string::npos) continue;
      served.push_back(type.kind);
      if (!kind_names::means(kind, resource, type) || (found && found->group == type.group)) continue;
      if (found) {
        co_return runtime::Error(runtime::ErrorCode::invalid, language::in_quotes(kind) + " is in several API groups; expected " +
                                                                  found->kind + "." + found->group + " or " + type.kind + "." + type.group);
      }
      const bool is_built_in = type.group.find('.') == std::string::npos || type.group.ends_with(".k8s.io");
      if (is_built_in) co_return type;
      found = type;
    }
  }
  if (found) co_return *found;
  co_return kind_names::not_served(kind, api_version, served);
}

runtime::Task<runtime::Result<client::ResourceType>> KindResolver::resolve(std::string kind, std::string api_version) {
  const bool is_fresh = documents_.empty();
  auto found = co_await search(kind, api_version);
  if (found || is_fresh) co_return found;
  documents_.clear();
  co_return co_await search(kind, api_version);
}

}  // namespace skidpad::scenario
