#include "harness/catalog/source.hpp"

namespace skidpad::catalog {

using runtime::Result;
using runtime::Task;

CatalogSource::CatalogSource(runtime::Runtime& runtime, SourceOptions options) : runtime_(runtime), options_(std::move(options)) {}

Task<Result<std::string>> CatalogSource::fetch() {
  switch (options_.location.kind) {
    case SourceKind::folder: break;
    case SourceKind::git: co_return co_await fetch_by_git(runtime_, options_);
    case SourceKind::archive:
    case SourceKind::files: co_return co_await fetch_by_http(runtime_, options_);
  }
  co_return options_.location.address;
}

Task<void> CatalogSource::look() {
  auto folder =
      co_await runtime::with_timeout<std::string>(runtime_, options_.time_max, fetch(), "looking at " + options_.location.address);
  Result<Catalog> read = folder ? read_catalog(runtime_.disk(), folder.value()) : Result<Catalog>(folder.error());
  if (read) {
    catalog_ = std::make_shared<const Catalog>(std::move(read.value()));
    folder_ = folder.value();
    state_.read = runtime_.wall_now();
    state_.away_since.reset();
    state_.why.clear();
    co_return;
  }
  // After a restart, what was fetched before is still there.
  for (const char* copy : {"/current", "/repository"}) {
    auto kept = catalog_ || options_.cache.empty() ? Result<Catalog>(read.error()) : read_catalog(runtime_.disk(), options_.cache + copy);
    if (kept) catalog_ = std::make_shared<const Catalog>(std::move(kept.value()));
  }
  if (!state_.away_since) state_.away_since = runtime_.wall_now();
  state_.why = read.error().message;
}

}  // namespace skidpad::catalog
