#include "harness/explore/call_survey.hpp"

#include "harness/fault/processes.hpp"

namespace skidpad::explore {

namespace {

/// The outermost line of a site stands for the task that it is in.
std::string_view task_of(std::string_view site) { return site.substr(site.rfind(' ') + 1); }

}  // namespace

Json to_json(const Survey& survey) {
  Json places = Json::array();
  for (const CallPlace& place : survey.places) {
    places.push_back(Json::array(
        {place.process, place.call, place.skip, place.site, place.situations, place.is_write, place.is_after_faults, place.work_before}));
  }
  Json steps = Json::array();
  for (const TimedStep& step : survey.steps) steps.push_back(Json::array({step.trigger, step.after_faults.count(), step.lasts.count()}));
  return {{"places", std::move(places)}, {"steps", std::move(steps)}, {"end", survey.end},
          {"work", survey.work},         {"seconds", survey.seconds}, {"went_on", survey.went_on}};
}

Survey survey_from(const Json& json) {
  Survey survey{.end = json.at("end"), .work = json.at("work"), .seconds = json.at("seconds"), .went_on = json.at("went_on")};
  for (const Json& step : json.at("steps")) {
    survey.steps.push_back(
        {step.at(0), runtime::Duration(step.at(1).get<std::int64_t>()), runtime::Duration(step.at(2).get<std::int64_t>())});
  }
  for (const Json& place : json.at("places")) {
    survey.places.push_back({place.at(0), place.at(1), place.at(2), place.at(3), place.at(4), place.at(5), place.at(6), place.at(7)});
  }
  return survey;
}

void CallSurvey::recorded(const history::Event& event) {
  namespace kind = history::event_kind;
  if (event.kind == kind::phase) {
    is_creating_ = event.subject == "create";
  } else if (event.kind == kind::fault_injected) {
    const std::string fault_kind = runtime::text_at(event.fields, {"fault_kind"});
    if (fault_kind.starts_with(history::FaultInterval::mishap_prefix)) return;
    has_faults_ = !is_creating_;
    fault_changed(faults_[event.subject] = fault_kind);
  } else if (event.kind == kind::fault_healed && faults_.contains(event.subject)) {
    fault_changed("the end of " + faults_[event.subject]);
  } else if (event.kind == kind::kubernetes_event) {
    const auto stretch = stretches_.find(runtime::text_at(event.fields, {"source"}));
    if (stretch == stretches_.end()) return;
    const std::string reason = runtime::text_at(event.fields, {"reason"});
    for (const auto& [site, place] : stretch->second.last) keep(place, "before " + reason);
    stretch->second = {.began_with = reason};
  }
}

void CallSurvey::fault_changed(const std::string& news) {
  for (auto& [program, stretch] : stretches_) stretch = {.began_with = news};
  for (auto& [key, place] : places_) place.is_after_faults = false;
  last_fault_ = news;
}

std::uint32_t CallSurvey::count_of(const scenario::ControllerCall& call) const {
  const auto found = counts_.find(call.process + call.text);
  return found == counts_.end() ? 0 : found->second;
}

std::function<void(bool)> CallSurvey::note(const scenario::ControllerCall& call, std::string site, bool is_hit, runtime::Instant now,
                                           Work work) {
  const std::uint32_t skip = counts_[call.process + call.text]++;
  if (is_hit) {
    hit_ = {call.process, std::move(site), now};
    went_on_ = false;
    kept_.clear();
    places_.clear();
    fault_changed("a mishap");
    return nullptr;
  }
  if (hit_ && hit_->time == now && hit_->process == call.process && hit_->site != site && task_of(hit_->site) == task_of(site)) {
    went_on_ = true;
  }
  const bool makes_cluster = is_creating_ && fault::find_process(call.process)->self_hosted_only;
  if (site.empty() || !(has_faults_ || makes_cluster) || call.text.find("/leases") != std::string::npos ||
      !scenario::call_pattern_rule().matches(call.text)) {
    return nullptr;
  }
  CallPlace place{.process = call.process,
                  .call = call.text,
                  .skip = skip,
                  .site = call.text.substr(0, call.text.find(' ')) + " at " + site,
                  .is_write = call.is_write,
                  .is_after_faults = true,
                  .work_before = work};
  return [this, place = std::move(place), now](bool is_served) mutable {
    if (is_served && !(hit_ && now < hit_->time)) served(std::move(place));
  };
}

void CallSurvey::served(CallPlace place) {
  Stretch& stretch = stretches_.try_emplace(fault::program_of(place.process), Stretch{.began_with = last_fault_}).first->second;
  std::string& site_before = stretch.last_site[std::string(task_of(place.site))];
  if (!site_before.empty()) keep(stretch.last.at(site_before), std::string(followed_by) + place.site);
  site_before = place.site;
  const auto [last, is_first] = stretch.last.try_emplace(place.site);
  last->second = std::move(place);
  if (is_first) keep(last->second, "after " + stretch.began_with);
}

void CallSurvey::keep(const CallPlace& place, std::string situation) {
  // After a mishap, each site is kept only once: such a run matters only for sites that no other run reaches.
  if (!kept_.insert(place.process + place.site + (hit_ ? "" : situation)).second) return;
  places_.try_emplace({place.process + place.call, place.skip}, place).first->second.situations.push_back(std::move(situation));
}

Survey CallSurvey::result() const {
  Survey survey{.went_on = went_on_};
  for (const auto& [key, place] : places_) survey.places.push_back(place);
  return survey;
}

}  // namespace skidpad::explore
