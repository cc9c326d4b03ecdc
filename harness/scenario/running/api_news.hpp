/// @file api_news.hpp
/// Saves a poller the reads that would show nothing new. Watches only decide when to read, because a read is consistent and a watch may
/// lag. While any API server or etcd member is unhealthy, and for a few seconds after, watches are not trusted and the poller always reads.
#pragma once

#include "harness/client/kubernetes/informer.hpp"

namespace skidpad::scenario {

class ApiNews {
 public:
  /// The longest that a change can stay unread if a watch hangs and nothing else reveals it.
  static constexpr runtime::Duration unread_max = std::chrono::seconds(10);

  /// @param is_api_sound  whether all API servers and members of etcd answer
  ApiNews(client::KubernetesClient& api, std::function<bool()> is_api_sound, runtime::StopState& stop);
  void follow(const client::ResourceType& type, std::string namespace_name, std::string label_selector = "");
  /// Whether any watched object may have changed since this last returned true.
  bool take();
  /// The read has failed, and must be repeated.
  void put_back() { has_changed_ = true; }

 private:
  client::KubernetesClient& api_;
  std::function<bool()> is_api_sound_;
  bool has_changed_ = true;
  bool was_api_sound_ = true;
  runtime::Instant taken_at_{}, trusted_from_{};
  std::list<client::Informer> informers_;
  runtime::TaskGroup watching_;  ///< destroyed before the members that it uses
};

}  // namespace skidpad::scenario
