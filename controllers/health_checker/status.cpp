#include "controllers/health_checker/status.hpp"

#include <algorithm>
#include <set>

#include "harness/client/kubernetes/object.hpp"

namespace skidpad::controllers::health_checker {
namespace {

using runtime::format_rfc3339_micro;
using runtime::integer_at;
using runtime::text_at;

constexpr std::string_view state_words[] = {"initializing", "reinitializing", "healthy", "unhealthy"};
constexpr std::string_view vote_words[] = {"init", "up", "down"};
constexpr std::string_view method_words[] = {"restart", "delete"};
constexpr std::string_view step_words[] = {"removing", "withdrawn", "creating"};
constexpr std::size_t reporters_shown_max = 5;

/// Returns the enum's first value for an unknown word.
template <class Enum>
Enum from_word(std::span<const std::string_view> words, const std::string& word) {
  const auto found = std::ranges::find(words, word);
  return static_cast<Enum>(found == words.end() ? 0 : found - words.begin());
}

WallTime past_time(const Json& json, std::string_view key, WallTime now) {
  return std::clamp(client::time_at(json, {key}).value_or(now), WallTime(), now);
}

Member read_member(const Json& json, WallTime now) {
  Member member;
  member.uid = text_at(json, {"uid"});
  member.node = text_at(json, {"node"});
  member.instance = text_at(json, {"instance"});
  member.state = from_word<State>(state_words, text_at(json, {"state"}));
  member.since = past_time(json, "since", now);
  for (const auto& each : runtime::list_at(json, {"reporters"}).items()) {
    member.reporters[each.key()] = from_word<Vote>(vote_words, text_at(each.value(), {}));
  }
  if (json.contains("unsettledSince")) member.unsettled_since = past_time(json, "unsettledSince", now);
  member.recovery = text_at(json, {"recovery"});
  return member;
}

Json write_member(const std::string& name, const Member& member) {
  Json json;
  json["name"] = name;
  json["uid"] = member.uid;
  json["node"] = member.node;
  json["instance"] = member.instance;
  json["state"] = to_text(member.state);
  json["since"] = format_rfc3339_micro(member.since);
  json["reporters"] = Json::object();
  for (const auto& [host, vote] : member.reporters) json["reporters"][host] = to_text(vote);
  if (member.unsettled_since) json["unsettledSince"] = format_rfc3339_micro(*member.unsettled_since);
  if (!member.symptom.empty()) json["symptom"] = member.symptom;
  if (!member.recovery.empty()) json["recovery"] = member.recovery;
  return json;
}

Replacement read_replacement(const Json& json, WallTime now) {
  return {.number = integer_at(json, {"number"}),
          .member = text_at(json, {"member"}),
          .uid = text_at(json, {"uid"}),
          .node = text_at(json, {"node"}),
          .instance = text_at(json, {"instance"}),
          .method = from_word<Method>(method_words, text_at(json, {"method"})),
          .step = from_word<Replacement::Step>(step_words, text_at(json, {"step"})),
          .since = past_time(json, "since", now)};
}

Json write_replacement(const Replacement& open) {
  return {{"number", open.number},
          {"member", open.member},
          {"uid", open.uid},
          {"node", open.node},
          {"instance", open.instance},
          {"method", method_words[static_cast<std::size_t>(open.method)]},
          {"step", step_words[static_cast<std::size_t>(open.step)]},
          {"since", format_rfc3339_micro(open.since)}};
}

std::string reporters_in_short(const Status& status) {
  std::set<std::string_view> hosts;
  for (const auto& [name, member] : status.members) {
    for (const auto& [host, vote] : member.reporters) hosts.insert(host);
  }
  std::string text;
  std::size_t shown = 0;
  for (const std::string_view host : hosts) {
    if (shown == reporters_shown_max) return text + " + " + std::to_string(hosts.size() - shown) + " more";
    text += (shown++ == 0 ? "" : ",") + std::string(host);
  }
  return text;
}

std::string_view overall_state(const Status& status) {
  const Counters& count = status.counters;
  if (status.refusal) return "invalid";
  if (count.unhealthy > 0 || count.bad > 0 || count.created < count.requested) return "degraded";
  if (count.created == 0) return "empty";
  return count.incomplete > 0 ? "initializing" : "healthy";
}

Remark overall_remark(const Status& status) {
  const std::string_view state = overall_state(status);
  const std::string share =
      std::to_string(status.counters.healthy) + " of " + std::to_string(status.counters.requested) + " members are healthy";
  if (status.refusal) return *status.refusal;
  if (state == "healthy") return {"AllHealthy", share};
  if (status.replacement) return {"Replacing", "replacing " + status.replacement->member};
  if (status.hold) return *status.hold;
  if (state == "empty") return {"NoMembers", "nothing is selected"};
  return {state == "initializing" ? "Initializing" : "MembersMissing", share};
}

Json conditions_for(const Status& status, const Json& check, WallTime now) {
  Json conditions = Json::array();
  const auto set = [&](const char* type, bool holds, const Remark& remark) {
    if (const Json& before = client::condition_of(check, type); before.is_object()) conditions.push_back(before);
    client::set_condition(conditions, type, holds ? "True" : "False", remark.reason, remark.message, now);
  };
  set("Accepted", !status.refusal, status.refusal.value_or(Remark{"Valid", ""}));
  set("Healthy", overall_state(status) == "healthy", overall_remark(status));
  set("ReportersAgree", status.disagreement.empty(),
      {status.disagreement.empty() ? "AsExpected" : "ReportersDisagree", status.disagreement});
  return conditions;
}

}  // namespace

std::string_view to_text(State state) { return state_words[static_cast<std::size_t>(state)]; }

Status status_of(const Json& check, WallTime now) {
  const Json& json = runtime::find(check, {"status"});
  Status status;
  status.probe = text_at(json, {"probe"});
  for (const Json& member : runtime::list_at(json, {"members"})) status.members[text_at(member, {"name"})] = read_member(member, now);
  if (const Json& open = runtime::find(json, {"replacement"}); open.is_object()) status.replacement = read_replacement(open, now);
  status.replacements = integer_at(json, {"replacements"});
  status.storm_count = integer_at(json, {"storm", "count"});
  if (status.storm_count > 0) status.last_replacement = past_time(runtime::find(json, {"storm"}), "last", now);
  for (const Json& line : runtime::list_at(json, {"audit"})) {
    status.audit.push_back(
        {integer_at(line, {"replacement"}), {text_at(line, {"reason"}), text_at(line, {"message"})}, past_time(line, "time", now)});
  }
  return status;
}

Json to_json(const Status& status, const Json& check, WallTime now) {
  const Counters& count = status.counters;
  Json json = {{"observedGeneration", integer_at(check, {"metadata", "generation"})},
               {"state", overall_state(status)},
               {"message", overall_remark(status).message + (status.disagreement.empty() ? "" : "; " + status.disagreement)},
               {"requested", count.requested},
               {"created", count.created},
               {"healthy", count.healthy},
               {"unhealthy", count.unhealthy},
               {"bad", count.bad},
               {"incomplete", count.incomplete},
               {"quorum", count.quorum},
               {"replacements", status.replacements},
               {"reporters", reporters_in_short(status)},
               {"probe", status.probe},
               {"members", Json::array()},
               {"conditions", conditions_for(status, check, now)}};
  for (const auto& [name, member] : status.members) json["members"].push_back(write_member(name, member));
  if (status.replacement) json["replacement"] = write_replacement(*status.replacement);
  if (status.storm_count > 0) json["storm"] = {{"count", status.storm_count}, {"last", format_rfc3339_micro(status.last_replacement)}};
  if (const std::int64_t fence = integer_at(check, {"status", "fence"}); fence != 0) json["fence"] = fence;
  for (const auto& [host, state] : status.hosts) json["hosts"][host] = state;
  for (const AuditLine& line : status.audit) {
    json["audit"].push_back({{"replacement", line.replacement},
                             {"reason", line.remark.reason},
                             {"message", line.remark.message},
                             {"time", format_rfc3339_micro(line.time)}});
  }
  return json;
}

}  // namespace skidpad::controllers::health_checker
