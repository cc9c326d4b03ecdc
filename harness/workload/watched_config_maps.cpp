#include <charconv>

#include "harness/workload/watch_traffic.hpp"

namespace skidpad::workload {
namespace {

/// A resourceVersion is opaque to clients; a judge may know that it is etcd's revision. 0 when it is no number.
std::int64_t revision_of(std::string_view resource_version) {
  std::int64_t revision = 0;
  std::from_chars(resource_version.data(), resource_version.data() + resource_version.size(), revision);
  return revision;
}

client::ClientOptions watcher_options() {
  client::ClientOptions options;
  options.user_agent = "skidpad-watch";
  return options;
}

class WatchedConfigMaps final : public Watched {
 public:
  WatchedConfigMaps(Runtime& runtime, client::Kubeconfig config, std::string namespace_name, Duration silence_max)
      : runtime_(runtime),
        client_(runtime, std::move(config), watcher_options()),
        namespace_(std::move(namespace_name)),
        silence_max_(silence_max) {}
  std::string target() const override { return "ConfigMap/" + namespace_; }

  Task<Result<std::int64_t>> list() override {
    client::ListOptions which;
    which.namespace_name = namespace_;
    auto listed = co_await client_.list(client::types::config_maps, which);
    if (!listed) co_return listed.error();
    co_return revision_of(listed.value().resource_version);
  }

  Task<Result<void>> open(std::int64_t after) override {
    watch_.reset();
    client::WatchOptions which;
    which.namespace_name = namespace_;
    which.resource_version = std::to_string(after);
    auto watch = co_await client_.watch(client::types::config_maps, which);
    if (!watch) co_return watch.error();
    watch_.emplace(std::move(watch.value()));
    co_return runtime::success();
  }

  Task<Result<std::vector<Told>>> next() override {
    auto event =
        co_await runtime::with_timeout<std::optional<client::WatchEvent>>(runtime_, silence_max_, watch_->next(), "an event of a watch");
    if (!event || !event.value()) watch_.reset();
    if (!event) co_return event.error();
    std::vector<Told> told;
    if (event.value()) told.push_back(told_by(*event.value()));
    co_return told;
  }

 private:
  static Told told_by(const client::WatchEvent& event) {
    const Json& object = *event.object;
    Told told;
    told.revision = revision_of(runtime::text_at(object, {"metadata", "resourceVersion"}));
    if (event.type != client::WatchEventType::bookmark) told.key = client::name_of(object);
    if (event.type != client::WatchEventType::deleted) told.value = runtime::text_at(object, {"data", "value"});
    return told;
  }

  Runtime& runtime_;
  client::KubernetesClient client_;
  std::string namespace_;
  Duration silence_max_;
  std::optional<client::Watch> watch_;
};

}  // namespace

std::unique_ptr<Watched> make_watched_config_maps(Runtime& runtime, client::Kubeconfig config, std::string namespace_name,
                                                  Duration silence_max) {
  return std::make_unique<WatchedConfigMaps>(runtime, std::move(config), std::move(namespace_name), silence_max);
}

}  // namespace skidpad::workload
