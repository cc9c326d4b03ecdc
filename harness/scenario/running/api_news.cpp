#include "harness/scenario/running/api_news.hpp"

#include "harness/scenario/running/cluster_view.hpp"

namespace skidpad::scenario {

ApiNews::ApiNews(client::KubernetesClient& api, std::function<bool()> is_api_sound, runtime::StopState& stop)
    : api_(api), is_api_sound_(std::move(is_api_sound)), watching_(stop) {}

void ApiNews::follow(const client::ResourceType& type, std::string namespace_name, std::string label_selector) {
  client::InformerOptions options = eagerly_in(std::move(namespace_name));
  options.label_selector = std::move(label_selector);
  client::Informer& informer = informers_.emplace_back(api_, type, std::move(options));
  informer.add_handler(client::on_any_change([this](const client::ObjectPointer&) { has_changed_ = true; }));
  watching_.spawn("news", informer.run());
}

bool ApiNews::take() {
  constexpr Duration watches_resume_within = std::chrono::seconds(5);
  const Instant now = api_.runtime().now();
  const bool is_sound = is_api_sound_();
  if (!std::exchange(was_api_sound_, is_sound) && is_sound) {
    watching_.kill();  // the watches may hang on a machine that has lost power meanwhile
    for (client::Informer& informer : informers_) watching_.spawn("news", informer.run());
  }
  if (!is_sound || !std::ranges::all_of(informers_, &client::Informer::has_synced)) trusted_from_ = now + watches_resume_within;
  if (!std::exchange(has_changed_, false) && now >= trusted_from_ && now < taken_at_ + unread_max) return false;
  taken_at_ = now;
  return true;
}

}  // namespace skidpad::scenario
