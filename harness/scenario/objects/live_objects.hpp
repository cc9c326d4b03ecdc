/// @file live_objects.hpp
/// The objects of one kind, by list and watch. Unlike an informer it knows when its copy may be stale: a watch can stay open and silent on
/// an API server that has lost etcd, so only a consistent list counts as contact.
#pragma once

#include "harness/client/kubernetes/informer.hpp"

namespace skidpad::scenario {

class LiveObjects {
 public:
  LiveObjects(client::KubernetesClient& api, client::ResourceType type, client::ListOptions which)
      : api_(api), type_(std::move(type)), which_(std::move(which)) {}

  /// Called with the keys that changed together, and also after a list that changed nothing or failed. Must not wait.
  std::function<void(const std::vector<std::string>& keys, bool after_list)> on_change;

  /// Until stopped.
  runtime::Task<void> run();
  /// Gives up the watch, and lists again.
  void refresh();
  /// Set once the pending list has been answered, or trouble() says why it was not.
  runtime::Event& settled() { return settled_; }
  /// Why the copy cannot be trusted; "" if it can.
  const std::string& trouble() const { return trouble_; }
  const client::Store& store() const { return store_; }

 private:
  runtime::Task<void> list_until_answered();
  void replace(const std::vector<client::ObjectPointer>& objects);
  runtime::Task<void> catch_up(std::string version);
  runtime::Task<runtime::Result<void>> watch(std::string last_version);
  runtime::Task<void> watch_for_a_while();
  runtime::Task<void> watch_until_refreshed();
  void turn_to_next_server();
  client::KubernetesClient& server() { return other_server_ ? *other_server_ : api_; }

  client::KubernetesClient& api_;
  const client::ResourceType type_;
  const client::ListOptions which_;
  std::unique_ptr<client::KubernetesClient> other_server_;  ///< a client stays with a server that answers, even with errors
  std::size_t turns_ = 0;
  client::Store store_;
  std::string version_;  ///< of the store
  std::string trouble_ = "not listed yet";
  runtime::Event settled_;
  runtime::StopState* watching_ = nullptr;
};

}  // namespace skidpad::scenario
