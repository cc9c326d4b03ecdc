#include "controllers/catalog/followed_catalogs.hpp"

#include "harness/catalog/verdict.hpp"

namespace skidpad::controllers::catalog {
namespace {

/// How soon an unreachable source is polled again.
constexpr Duration retry_interval = std::chrono::minutes(1);

std::size_t version_count(const templates::Catalog& catalog) {
  std::size_t count = 0;
  for (const templates::Template& each : catalog.templates) count += each.versions.size();
  return count;
}

/// Reports a malformed key. With such a key no verdict would ever count, and nobody would know why.
std::string trouble_with_keys(const std::vector<std::string>& keys) {
  for (std::size_t at = 0; at < keys.size(); ++at) {
    if (const std::string trouble = templates::trouble_with_key(keys[at]); !trouble.empty()) {
      return "spec.keys[" + std::to_string(at) + "] " + trouble;
    }
  }
  return "";
}

/// The status of a Catalog object.
Json status_of_source(const FollowedCatalog& followed, const std::string& address) {
  Json status = {{"source", address}, {"why", followed.mistake}};
  if (!followed.source) return status;
  const templates::SourceState& state = followed.source->state();
  status["why"] = state.why.empty() ? trouble_with_keys(followed.spec.keys) : state.why;
  if (followed.source->catalog()) status["versions"] = std::to_string(version_count(*followed.source->catalog()));
  if (state.read) status["read"] = runtime::format_rfc3339(*state.read);
  if (state.away_since) status["awaySince"] = runtime::format_rfc3339(*state.away_since);
  return status;
}

}  // namespace

FollowedCatalogs::FollowedCatalogs(runtime::Runtime& runtime, client::KubernetesClient& client, std::string directory,
                                   runtime::Event& changed)
    : runtime_(runtime), client_(client), directory_(std::move(directory)), changed_(changed) {}

Task<Result<void>> FollowedCatalogs::look() {
  auto listed = co_await client_.list(types::catalogs);
  if (!listed) co_return listed.error();
  std::set<std::string> names;
  for (const client::ObjectPointer& object : listed.value().items) names.insert(client::name_of(*object));
  std::erase_if(followed_, [&](const auto& each) { return !names.contains(each.first); });
  for (const client::ObjectPointer& object : listed.value().items) CO_TRY(co_await look_at(client::name_of(*object), *object));
  has_looked_ = true;
  co_return runtime::success();
}

Task<Result<void>> FollowedCatalogs::look_at(std::string name, Json object) {
  const CatalogSpec spec = catalog_spec_of(object);
  const auto known = followed_.find(name);
  if (known != followed_.end() && known->second.spec == spec && known->second.next_look > runtime_.now()) co_return runtime::success();
  FollowedCatalog followed;
  followed.spec = spec;
  const auto location = templates::read_location(spec.source, spec.branch);
  const std::string address = location ? location.value().address : "";
  if (known != followed_.end() && known->second.spec.source == spec.source && known->second.spec.branch == spec.branch) {
    followed.source = known->second.source;
  } else if (location) {
    templates::SourceOptions options;
    options.location = location.value();
    if (options.location.kind == templates::SourceKind::folder && !address.starts_with('/')) {
      options.location.address = directory_ + "/" + address;
    }
    options.cache = directory_ + "/copies/" + name;
    followed.source = std::make_shared<templates::CatalogSource>(runtime_, std::move(options));
  }
  followed.mistake = location ? "" : location.error().message;
  if (followed.source) co_await followed.source->look();
  const bool is_away = followed.source && followed.source->state().away_since;
  followed.next_look = runtime_.now() + (is_away ? std::min(spec.poll_interval, retry_interval) : spec.poll_interval);
  Json status = status_of_source(followed, address);
  followed_[name] = std::move(followed);
  changed_.set();
  object["status"] = std::move(status);
  auto saved = co_await client_.update_status(types::catalogs, std::move(object));
  if (!saved && saved.error().code != runtime::ErrorCode::conflict && saved.error().code != runtime::ErrorCode::not_found) {
    co_return saved.error();
  }
  co_return runtime::success();
}

const FollowedCatalog* FollowedCatalogs::find(const std::string& name, std::string& why_not) const {
  const auto found = name.empty() && followed_.size() == 1 ? followed_.begin() : followed_.find(name);
  if (found == followed_.end()) {
    why_not = !name.empty()       ? "there is no Catalog " + name
              : followed_.empty() ? "there is no Catalog yet; create one"
                                  : "there are several Catalogs; say which in spec.catalog";
    return nullptr;
  }
  const FollowedCatalog& followed = found->second;
  if (followed.source && followed.source->catalog()) return &followed;
  why_not = "Catalog " + found->first + " cannot be read: " + (followed.source ? followed.source->state().why : followed.mistake);
  return nullptr;
}

}  // namespace skidpad::controllers::catalog
