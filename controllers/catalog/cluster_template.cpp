#include "controllers/catalog/cluster_template.hpp"

#include <algorithm>
#include <array>

namespace skidpad::controllers::catalog {
namespace {

using runtime::bool_at;
using runtime::find;
using runtime::list_at;
using runtime::text_at;

constexpr std::array<std::pair<State, std::string_view>, 4> states{
    {{State::active, "Active"}, {State::upgrading, "Upgrading"}, {State::upgraded, "Upgraded"}, {State::rolling_back, "RollingBack"}}};

constexpr std::array<std::pair<Action, std::string_view>, 4> actions{
    {{Action::none, ""}, {Action::cancel, "cancel"}, {Action::roll_back, "rollback"}, {Action::finish, "finish"}}};

Action action_in(const Json& json) {
  const auto known =
      std::find_if(actions.begin(), actions.end(), [text = text_at(json, {"action"})](const auto& each) { return each.second == text; });
  return known == actions.end() ? Action::none : known->first;
}

Duration duration_at(const Json& json, std::string_view key, Duration otherwise) {
  Duration duration{};
  return runtime::parse_go_duration(text_at(json, {key}), duration) ? duration : otherwise;
}

std::vector<std::string> texts_at(const Json& json, std::string_view key) {
  std::vector<std::string> texts;
  for (const Json& text : list_at(json, {key})) {
    if (text.is_string()) texts.push_back(text.get<std::string>());
  }
  return texts;
}

/// Parses {start: "02:00", duration: 4h}, which the schema has already validated.
std::optional<Window> window_of(const Json& json) {
  const std::string start = text_at(json, {"start"});
  if (start.size() != 5) return std::nullopt;
  Window window;
  window.start = std::chrono::hours((start[0] - '0') * 10 + start[1] - '0') + std::chrono::minutes((start[3] - '0') * 10 + start[4] - '0');
  window.length = duration_at(json, "duration", Duration::zero());
  return window;
}

}  // namespace

CatalogSpec catalog_spec_of(const Json& object) {
  const Json& json = find(object, {"spec"});
  CatalogSpec spec;
  spec.source = text_at(json, {"source"});
  spec.branch = text_at(json, {"branch"});
  spec.poll_interval = duration_at(json, "pollInterval", spec.poll_interval);
  spec.needs_verdict = bool_at(json, {"needsVerdict"});
  spec.keys = texts_at(json, "keys");
  return spec;
}

DesiredState desired_state_of(const Json& object) {
  const Json& json = find(object, {"spec"});
  DesiredState desired;
  desired.catalog = text_at(json, {"catalog"});
  desired.template_name = text_at(json, {"template"});
  desired.version = text_at(json, {"version"});
  desired.manager_version = text_at(json, {"managerVersion"});
  for (const auto& [variable, answer] : find(json, {"answers"}).items()) {
    desired.answers[variable] = answer.is_string() ? answer.get<std::string>() : answer.dump();
  }
  desired.action = action_in(json);
  desired.automatic = bool_at(json, {"automatic"});
  desired.window = window_of(find(json, {"window"}));
  desired.generation = std::to_string(runtime::integer_at(object, {"metadata", "generation"}));
  desired.rewritten = client::annotation(object, rewritten_annotation);
  return desired;
}

std::string_view to_text(State state) {
  return std::find_if(states.begin(), states.end(), [state](const auto& known) { return known.first == state; })->second;
}

Status status_of(const Json& object) {
  const Json& json = find(object, {"status"});
  Status status;
  const std::string state = text_at(json, {"state"});
  const auto known = std::find_if(states.begin(), states.end(), [&](const auto& each) { return each.second == state; });
  if (known != states.end()) status.state = known->first;
  status.version = text_at(json, {"version"});
  status.target = text_at(json, {"target"});
  status.previous = text_at(json, {"previous"});
  status.ordered = bool_at(json, {"ordered"});
  status.message = text_at(json, {"message"});
  status.failed = texts_at(json, "failed");
  for (const Json& offer : list_at(json, {"offers"})) {
    status.offers.push_back({text_at(offer, {"version"}), text_at(offer, {"release"}), text_at(offer, {"since"})});
  }
  for (const Json& refusal : list_at(json, {"refused"})) {
    status.refused.push_back({text_at(refusal, {"version"}), text_at(refusal, {"reason"}), text_at(refusal, {"why"})});
  }
  if (const Json& rewrite = find(json, {"rewrite"}); rewrite.is_object()) {
    status.rewrite = {text_at(rewrite, {"generation"}), text_at(rewrite, {"from"}), text_at(rewrite, {"to"}), action_in(rewrite)};
  }
  if (json.contains("rollout")) status.rollout = progress_from_json(json.at("rollout"));
  if (json.contains("repair")) status.repair = progress_from_json(json.at("repair"));
  status.not_taken = texts_at(json, "notTaken");
  return status;
}

Json to_json(const Status& status) {
  Json json = {{"state", to_text(status.state)},
               {"version", status.version},
               {"message", status.message},
               {"failed", status.failed},
               {"offer", status.offers.empty() ? "" : status.offers.front().version}};
  json["offers"] = json["refused"] = Json::array();
  for (const ShownOffer& offer : status.offers) {
    json["offers"].push_back({{"version", offer.version}, {"release", offer.release}, {"since", offer.since}});
  }
  for (const ShownRefusal& refusal : status.refused) {
    json["refused"].push_back({{"version", refusal.version}, {"reason", refusal.reason}, {"why", refusal.why}});
  }
  if (const auto& rewrite = status.rewrite) {
    const auto action = std::find_if(actions.begin(), actions.end(), [&](const auto& known) { return known.first == rewrite->action; });
    json["rewrite"] = {{"generation", rewrite->generation}, {"from", rewrite->from}, {"to", rewrite->to}, {"action", action->second}};
  }
  if (status.rollout) json["rollout"] = to_json(*status.rollout);
  if (status.repair) json["repair"] = to_json(*status.repair);
  if (!status.not_taken.empty()) json["notTaken"] = status.not_taken;
  if (status.state == State::active) return json;
  json["target"] = status.target;
  json["previous"] = status.previous;
  json["ordered"] = status.ordered;
  return json;
}

}  // namespace skidpad::controllers::catalog
