#include "harness/scenario/api_news.hpp"

#include "harness/scenario/cluster_view.hpp"

namespace skidpad::scenario {

ApiNews::ApiNews(client::KubernetesClient& api, std::function<bool()> is_api_sound, runtime::StopState& stop)
    : runtime_(api.runtime()), is_api_sound_(std::move(is_api_sound)), informers_(api), watching_(stop) {}

void ApiNews::follow(const client::ResourceType& type, std::string namespace_name, std::string label_selector) {
  client::InformerOptions options = eagerly_in(std::move(namespace_name));
  options.label_selector = std::move(label_selector);
  informers_.informer(type, options).add_handler(client::on_any_change([this](const client::ObjectPointer&) { has_changed_ = true; }));
  informers_.start(watching_);
}

bool ApiNews::take() {
  constexpr Duration watches_resume_within = std::chrono::seconds(5);
  const Instant now = runtime_.now();
  if (!is_api_sound_() || !informers_.has_synced()) trusted_from_ = now + watches_resume_within;
  if (!std::exchange(has_changed_, false) && now >= trusted_from_ && now < taken_at_ + unread_max) return false;
  taken_at_ = now;
  return true;
}

}  // namespace skidpad::scenario
