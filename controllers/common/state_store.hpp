/// @file state_store.hpp
/// A controller's state in its ConfigMap. It is read from the API itself, never from a cache, and written only if it is unchanged since.
/// Promise: if two instances both believe that they are the leader, at most one can write. The other gets `conflict` and must read again.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers {

/// @tparam parse  the reverse of `to_json(const State&)`
template <class State, runtime::Result<State> (*parse)(const Json&)>
class StateStore {
 public:
  StateStore(client::KubernetesClient& client, std::string namespace_name, std::string name)
      : client_(client), namespace_(std::move(namespace_name)), name_(std::move(name)) {}

  /// Returns an empty state if none exists yet. Fails with `corrupt` if it is unreadable: a person should inspect it, so it is not
  /// overwritten.
  runtime::Task<runtime::Result<State>> load() {
    object_ = nullptr;
    auto read = co_await client_.get(client::types::config_maps, namespace_, name_);
    if (!read && read.error().code == runtime::ErrorCode::not_found) co_return State();
    if (!read) co_return read.error();
    const auto json = runtime::parse_json(runtime::text_at(read.value(), {"data", data_key}));
    auto state = json ? parse(json.value()) : json.error();
    if (!state) co_return runtime::wrap(state.error(), "ConfigMap " + namespace_ + "/" + name_);
    object_ = std::move(read.value());
    co_return std::move(state.value());
  }

  runtime::Task<runtime::Result<void>> save(State state) {
    Json object = object_;
    const bool exists = !object.is_null();
    object["metadata"]["name"] = name_;
    object["metadata"]["namespace"] = namespace_;
    object["data"][data_key] = to_json(state).dump();
    auto writing = exists ? client_.update(client::types::config_maps, std::move(object))
                          : client_.create(client::types::config_maps, std::move(object));
    CO_TRY(object_, co_await std::move(writing));
    co_return runtime::success();
  }

  /// Whether the API can answer a request that needs its storage.
  runtime::Task<bool> reachable() {
    auto read = co_await client_.get(client::types::config_maps, namespace_, name_);
    co_return read.has_value() || read.error().code == runtime::ErrorCode::not_found;
  }

 private:
  static constexpr const char* data_key = "state.json";

  client::KubernetesClient& client_;
  std::string namespace_;
  std::string name_;
  Json object_;  ///< as last read or written; null: there is none
};

}  // namespace skidpad::controllers
