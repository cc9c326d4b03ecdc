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
    const bool is_same = known && client::uid_of(*known) == client::uid_of(*object) && client::resource_version_of(*known) == client::resource_version_of(*object);
    store_.put(is_same ? known : object);
    if (!is_same) changed.push_back(client::key_of(*object));
  }
  for (const auto& [key, object] : before.objects()) changed.push_back(key);
  trouble_.clear();
  on_change(changed, true);
}

/// Returns the version of the list.
runtime::Task<std::string> LiveObjects::list_until_answered() {
  constexpr int failures_forgiven = 2;  // the next try may reach another API server
  runtime::Duration patience = 3s;
  for (int failures = 1;; ++failures) {
    auto listing = api_.list_all(type_, which_);
    const auto listed = co_await runtime::with_timeout(api_.runtime(), patience, std::move(listing), "listing " + type_.plural);
    if (listed) {
      replace(listed.value().items);
      settled_.set();
      co_return listed.value().resource_version;
    }
    if (listed.error().code == runtime::ErrorCode::timeout) patience = std::min<runtime::Duration>(patience + 2s, 15s);
    if (failures > failures_forgiven) {
      trouble_ = listed.error().message;
      on_change({}, true);
      settled_.set();
    }
    co_await api_.runtime().sleep_for(250ms);
  }
}

runtime::Task<void> LiveObjects::watch(std::string version) {
  client::WatchOptions options;
  options.namespace_name = which_.namespace_name;
  options.label_selector = which_.label_selector;
  options.resource_version = std::move(version);
  options.bookmarks = false;
  const runtime::Instant not_before = api_.runtime().now() + 1s;  // a kind that cannot be watched is polled
  auto opening = api_.watch(type_, options);
  auto opened = co_await runtime::with_timeout(api_.runtime(), 3s, std::move(opening));
  while (opened) {
    const auto next = co_await opened.value().next();
    if (!next || !next.value()) break;
    const client::WatchEvent& event = *next.value();
    if (event.type == client::WatchEventType::bookmark) continue;
    if (event.type == client::WatchEventType::deleted) store_.erase(client::key_of(*event.object));
    else store_.put(event.object);
    on_change({client::key_of(*event.object)}, false);
  }
  if (api_.runtime().now() < not_before) co_await api_.runtime().sleep_until(not_before);
}

runtime::Task<void> LiveObjects::watch_until_refreshed(std::string version) {
  runtime::StopState& outer = co_await runtime::CurrentStop();
  runtime::StopState inner(outer);
  client::KubernetesClient::OpenWatch open(api_, inner);
  auto following = watch(std::move(version));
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
    std::string version = co_await list_until_answered();
    if (settled_.is_set()) co_await watch_until_refreshed(std::move(version));
  }
}

}  // namespace skidpad::scenario
