#include "harness/scenario/objects/live_objects.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

void LiveObjects::refresh() {
  if (trouble_.empty()) settled_.reset();
  if (watching_ != nullptr) std::exchange(watching_, nullptr)->request_stop();
}

void LiveObjects::replace(const std::vector<client::ObjectPointer>& objects) {
  client::Store before = std::exchange(store_, {});
  std::vector<std::string> changed;
  for (const client::ObjectPointer& object : objects) {
    const client::ObjectPointer known = before.erase(client::key_of(*object));
    const bool is_same = known && client::uid_of(*known) == client::uid_of(*object) &&
                         client::resource_version_of(*known) == client::resource_version_of(*object);
    store_.put(is_same ? known : object);
    if (!is_same) changed.push_back(client::key_of(*object));
  }
  for (const auto& [key, object] : before.objects()) changed.push_back(key);
  trouble_.clear();
  on_change(changed, true);
}

void LiveObjects::turn_to_next_server() {
  client::Kubeconfig config = api_.config();
  if (config.servers.size() < 2) return;
  std::ranges::rotate(config.servers, config.servers.begin() + static_cast<std::ptrdiff_t>(++turns_ % config.servers.size()));
  other_server_ = std::make_unique<client::KubernetesClient>(api_.runtime(), std::move(config));
}

/// Replays the states between the last watch and a list, as far as the server still has them.
runtime::Task<void> LiveObjects::catch_up(std::string version) {
  if (version_.empty() || version_ == version) co_return;
  auto replaying = watch(std::move(version));
  (void)co_await runtime::with_timeout(api_.runtime(), 250ms, std::move(replaying));
}

runtime::Task<void> LiveObjects::list_until_answered() {
  constexpr int failures_forgiven = 2;  // the next try may reach another API server
  runtime::Duration patience = 3s;
  for (int failures = 1;; ++failures) {
    auto listing = server().list_all(type_, which_);
    const auto listed = co_await runtime::with_timeout(api_.runtime(), patience, std::move(listing), "listing " + type_.plural);
    if (listed) {
      co_await catch_up(listed.value().resource_version);
      version_ = listed.value().resource_version;
      replace(listed.value().items);
      settled_.set();
      co_return;
    }
    if (listed.error().code == runtime::ErrorCode::timeout) patience = std::min<runtime::Duration>(patience + 2s, 15s);
    if (failures > failures_forgiven) {
      trouble_ = listed.error().message;
      on_change({}, true);
      settled_.set();
    }
    turn_to_next_server();
    co_await api_.runtime().sleep_for(250ms);
  }
}

/// @param last_version  "" for no end
runtime::Task<runtime::Result<void>> LiveObjects::watch(std::string last_version) {
  client::WatchOptions options;
  options.namespace_name = which_.namespace_name;
  options.label_selector = which_.label_selector;
  options.resource_version = version_;
  options.bookmarks = false;
  auto opening = server().watch(type_, options);
  auto opened = co_await runtime::with_timeout(api_.runtime(), 3s, std::move(opening));
  if (!opened) co_return opened.error();
  for (;;) {
    const auto next = co_await opened.value().next();
    if (!next) co_return next.error();
    if (!next.value()) co_return runtime::success();
    const client::WatchEvent& event = *next.value();
    const std::string& version = client::resource_version_of(*event.object);
    if (!last_version.empty() && std::pair(version.size(), version) > std::pair(last_version.size(), last_version)) {
      co_return runtime::success();
    }
    version_ = version;
    if (event.type == client::WatchEventType::bookmark) continue;
    if (event.type == client::WatchEventType::deleted) store_.erase(client::key_of(*event.object));
    else store_.put(event.object);
    on_change({client::key_of(*event.object)}, false);
  }
}

/// However the watch ends, a list follows; so a kind that cannot be watched is polled.
runtime::Task<void> LiveObjects::watch_for_a_while() {
  const runtime::Instant not_before = api_.runtime().now() + 1s;
  (void)co_await watch("");
  if (api_.runtime().now() < not_before) co_await api_.runtime().sleep_until(not_before);
}

runtime::Task<void> LiveObjects::watch_until_refreshed() {
  runtime::StopState& outer = co_await runtime::CurrentStop();
  runtime::StopState inner(outer);
  client::KubernetesClient::OpenWatch open(api_, inner);
  auto following = watch_for_a_while();
  following.use_stop_state(inner);
  watching_ = &inner;
  try {
    co_await following;
  } catch (const runtime::Cancelled&) {
    watching_ = nullptr;
    if (outer.stop_requested()) throw;
  }
  watching_ = nullptr;
}

runtime::Task<void> LiveObjects::run() {
  for (;;) {
    co_await list_until_answered();
    if (settled_.is_set()) co_await watch_until_refreshed();
  }
}

}  // namespace skidpad::scenario
