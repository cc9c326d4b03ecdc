#include "fakes/workload/ailments.hpp"

namespace skidpad::fakes::workload {
namespace {

using runtime::text_at;

bool is_spared(const Json& ailment, const runtime::HttpRequest& request) {
  const std::string except = text_at(ailment, {"except"});
  const std::string_view client = request.headers.get("User-Agent");
  if (except == "kubelet") return client.starts_with("kube-probe/");
  if (except.empty() || client == "skidpad-witness") return false;
  if (client == "skidpad-observer") return true;  // the observer asks whether any host is served
  const Json& others = runtime::list_at(ailment, {"other_hosts"});
  return std::ranges::any_of(others, [&request](const Json& address) { return address == request.remote.address; }) ==
         (except == "other_hosts");
}

}  // namespace

bool Ailments::add(const std::string& name, const Json& wanted, runtime::Instant now) {
  constexpr std::size_t count_max = 100;
  constexpr std::int64_t milliseconds_max = std::int64_t{1000} * 3'600'000;
  const std::string symptom = text_at(wanted, {"symptom"});
  if ((symptom != "hang" && symptom != "refuse" && symptom != "error") || all_.size() >= count_max) return false;
  const auto time_at = [&](std::string_view key) {
    return std::chrono::milliseconds(std::clamp<std::int64_t>(runtime::integer_at(wanted, {key}), 0, milliseconds_max));
  };
  all_.try_emplace(name, Ailment{wanted, now, time_at("down_ms"), time_at("up_ms")});
  return true;
}

std::string Ailments::symptom_for(const runtime::HttpRequest& request, runtime::Instant now) const {
  for (const auto& [name, ailment] : all_) {
    if (ailment.shows(now) && !is_spared(ailment.wanted, request)) return text_at(ailment.wanted, {"symptom"});
  }
  return "";
}

std::string Ailments::still_served(runtime::Instant now) const {
  const auto found = std::ranges::find_if(
      all_, [now](const auto& each) { return each.second.shows(now) && !text_at(each.second.wanted, {"except"}).empty(); });
  return found == all_.end() ? "" : text_at(found->second.wanted, {"except"});
}

bool Ailments::refuses_everybody(runtime::Instant now) const {
  for (const auto& [name, ailment] : all_) {
    if (ailment.shows(now) && text_at(ailment.wanted, {"symptom"}) == "refuse" && text_at(ailment.wanted, {"except"}).empty()) return true;
  }
  return false;
}

runtime::Duration Ailments::time_to_next_turn(runtime::Instant now) const {
  runtime::Duration soonest = std::chrono::hours(1);
  for (const auto& [name, ailment] : all_) {
    if (ailment.flaps()) soonest = std::min(soonest, (ailment.shows(now) ? ailment.down : ailment.down + ailment.up) - ailment.phase(now));
  }
  return soonest;
}

Json Ailments::surviving() const {
  Json kept = Json::object();
  for (const auto& [name, ailment] : all_) {
    if (runtime::bool_at(ailment.wanted, {"survives_restart"})) kept[name] = ailment.wanted;
  }
  return kept;
}

}  // namespace skidpad::fakes::workload
