/// @file observer.hpp
/// One look at the three witnesses of a parent pod: API server, kubelet, container runtime.
/// Promise: says of every answer whether it can be trusted for removing anything (behaviour C8); keeps no opinion of its own.
#pragma once

#include "controllers/checkpointer/node_runtime.hpp"
#include "controllers/checkpointer/settings.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers::checkpointer {

struct Look {
  bool api_available = false;
  bool fresh = false;                             ///< complete, not older than an answer seen before, not suddenly empty
  std::string doubt;                              ///< why it is not fresh
  std::map<std::string, client::ObjectPointer> api_parents;    ///< by "NAMESPACE/NAME"; with doubts also those of the last answer without, null where only the name is known
  std::map<std::string, client::ObjectPointer> local_parents;  ///< of the kubelet's list, or of its last one while it does not answer
  RunningPods running;
  bool runtime_known = false;
};

class Observer {
 public:
  Observer(runtime::Runtime& runtime, client::KubernetesClient& client, const Settings& settings);
  /// What an earlier checkpointer of this node knew: a restart dispels no doubt. Before the first look.
  void remember(const std::map<std::string, Stored>& checkpoints);
  /// Until this is known, only an answer with all parents is believed.
  void remember(NewestAnswer newest);
  bool knows_newest() const { return knows_newest_; }
  const NewestAnswer& newest() const { return newest_; }
  runtime::Task<Look> look();
  /// Asked right before a removal: an API server says that exactly this pod does not exist.
  runtime::Task<bool> confirmed_absent(std::string key);
  /// An API server shows this pod. A question that fails confirms neither.
  runtime::Task<bool> confirmed_present(std::string key);
  /// An API server says that a parent on another node, which shares this port with its copy, is Ready and stays.
  runtime::Task<bool> is_served_elsewhere(std::string namespace_name, std::uint16_t port);

 private:
  runtime::Task<void> ask_api(Look& look);
  runtime::Task<void> ask_kubelet(Look& look);
  runtime::Task<bool> node_is_known();
  runtime::Task<bool> was_set_back();

  runtime::Runtime& runtime_;
  client::KubernetesClient& client_;
  const Settings& settings_;
  runtime::HttpClient kubelet_;
  NewestAnswer newest_;
  bool knows_newest_ = false;
  std::map<std::string, client::ObjectPointer> trusted_parents_;  ///< null where only the name is known
  std::string kubelet_answer_;  ///< that these were read from
  std::map<std::string, client::ObjectPointer> kubelet_parents_;
  KnownStates known_states_;
};

}  // namespace skidpad::controllers::checkpointer
