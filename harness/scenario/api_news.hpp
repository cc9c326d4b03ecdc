/// @file api_news.hpp
/// Spares a poller the reads that would show nothing new. Watches only say when to read: a read is consistent, and a watch may be late.
/// While any API server or member of etcd is unwell, and for a few seconds after, watches are not trusted and there is always news.
#pragma once

#include "harness/client/kubernetes/informer.hpp"

namespace skidpad::scenario {

class ApiNews {
 public:
  /// So long may a change stay unread if a watch hangs and nothing else shows it.
  static constexpr runtime::Duration unread_max = std::chrono::seconds(10);

  /// @param is_api_sound  whether all API servers and members of etcd answer
  ApiNews(client::KubernetesClient& api, std::function<bool()> is_api_sound, runtime::StopState& stop);
  void follow(const client::ResourceType& type, std::string namespace_name, std::string label_selector = "");
  /// Whether anything that is followed may have changed since this last said so.
  bool take();
  /// The read has failed, and is still owed.
  void put_back() { has_changed_ = true; }

 private:
  client::KubernetesClient& api_;
  std::function<bool()> is_api_sound_;
  bool has_changed_ = true;
  bool was_api_sound_ = true;
  runtime::Instant taken_at_{}, trusted_from_{};
  std::list<client::Informer> informers_;
  runtime::TaskGroup watching_;  ///< ends before what it uses
};

}  // namespace skidpad::scenario
