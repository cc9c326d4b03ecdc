#include "harness/operators/init/sample_changes.hpp"

#include <re2/re2.h>

#include "harness/driver/offline_api.hpp"
#include "harness/scenario/install/install_sources.hpp"

namespace skidpad::operators::init {
namespace guessing {
namespace {

using runtime::find;
using runtime::text_at;

/// In the order of the steps. Scaling is last, because an operator that refuses to scale down often ignores all later changes.
enum class Guess {
  storage,
  feature,
  entry,
  addition,
  text,
  number,
  choice,
  version,
  pause,
  scale
};
constexpr Guess by_promise[] = {Guess::scale, Guess::storage,  Guess::feature, Guess::entry,  Guess::text,  Guess::version,
                                Guess::pause, Guess::addition, Guess::feature, Guess::choice, Guess::number};

struct Place {
  Json::json_pointer pointer{};
  std::string path{}, key{};
  int depth = 0;
  bool is_in_list = false;
  bool is_beside_storage = false;
};

struct Candidate {
  Guess guess;
  int rank;  ///< the lowest is tried first
  Place place;
  std::string about;
  std::vector<Json> values;  ///< one for each step; null removes the field
};

/// Compiles each pattern once. Case is ignored.
bool sounds_like(const std::string& text, const char* pattern) {
  static std::map<const char*, RE2> compiled;
  return RE2::PartialMatch(text, compiled.try_emplace(pattern, std::string("(?i)") + pattern).first->second);
}

class Candidates {
 public:
  Candidates(const Json& sample, const Json& defaulted, const Json& schema) : sample_(sample) { walk_members({}, defaulted, schema); }

  std::vector<Candidate> ranked() && {
    std::ranges::stable_sort(found_, {}, &Candidate::rank);
    return std::move(found_);
  }

 private:
  static constexpr int depth_max = 10;
  static constexpr int settings_depth_max = 4;  ///< deeper fields are mostly passed on to pods
  static constexpr std::size_t value_bytes_max = 400;

  void add(Guess guess, const Place& place, std::string about, std::vector<Json> values, int penalty = 0) {
    const auto is_unfit = [](const Json& value) { return value.dump().size() > value_bytes_max || scenario::may_hold_secret(value); };
    const bool may_be_secret = sounds_like(text_at(sample_, {"kind"}), "secret") && sample_.contains(place.pointer) &&
                               (guess == Guess::text || guess == Guess::entry) && !sounds_like(place.key, "namespaces?$");
    if (may_be_secret || std::ranges::any_of(values, is_unfit)) return;
    found_.push_back(
        {guess, 2 * place.depth + (sample_.contains(place.pointer) ? 0 : 5) + penalty, place, std::move(about), std::move(values)});
  }

  static Place below(const Place& place, const std::string& key) {
    return {place.pointer / key, place.path.empty() ? key : place.path + "." + key, key, place.depth + 1, place.is_in_list};
  }

  static bool is_off_limits(const std::string& key) {
    return sounds_like(key,
                       "^(metadata|status|kind|apiVersion|limits)$|(selector|refs?|affinity|securityContext|probe)$|secret|passw|token|"
                       "credential|(api|access|private|_)key|ephemeral");
  }

  void walk_members(const Place& place, const Json& object, const Json& schema) {
    const Json& properties = find(schema, {"properties"});
    const bool is_off = find(object, {"enabled"}) == false || (object.is_null() && place.depth > 1);
    const bool has_storage = sounds_like(object.dump(), "storage");
    const auto visit = [&](const std::string& key) {
      if (is_off_limits(key) || (is_off && key != "enabled")) return;
      Place member = below(place, key);
      member.is_beside_storage = has_storage;
      walk(member, find(object, {key}), properties.contains(key) ? properties[key] : find(schema, {"additionalProperties"}));
    };
    for (const auto& member : object.items()) visit(member.key());
    for (const auto& member : properties.items()) {
      if (place.depth <= 2 && !object.contains(member.key())) visit(member.key());
    }
  }

  void walk(const Place& place, const Json& value, const Json& schema) {
    // The schema calls a pod's containers immutable, but that does not apply to those of a pod template.
    const bool is_fixed =
        !value.is_object() && place.key != "containers" &&
        sounds_like(text_at(schema, {"description"}), R"(immutable|can(not|'t)\sbe\s(changed|updated|modified)|deprecated)");
    if (place.depth > depth_max || is_fixed) return;
    const std::string absent = value.is_null() ? text_at(schema, {"type"}) : "";
    if (value.is_number_integer() || absent == "integer") add_number(place, value);
    if (value.is_boolean() || absent == "boolean") add_feature(place, value);
    if (value.is_string()) add_text(place, value.get<std::string>(), schema);
    if (value.is_structured() && !value.empty()) add_entry(place, value, schema);
    if (value.is_object() || absent == "object") walk_members(place, value, schema);
    if (value.is_array() && !value.empty() && value[0].is_object()) {
      walk({place.pointer / 0, place.path + "[0]", place.key, place.depth + 1, true}, value[0], find(schema, {"items"}));
    }
  }

  void add_number(const Place& place, const Json& value) {
    const std::int64_t now = value.is_null() ? 1 : value.get<std::int64_t>();
    if (now < 0 || now > 1'000'000) return;
    const bool is_storage = sounds_like(place.path, R"((storage|disk|volume)\.?(size|capacity)?([GM]i?B?)?$)");
    const bool is_count =
        sounds_like(place.key,
                    "^(cluster)?size$|^count$|(replica|instance|member|node|shard|worker|server|broker)(s|_?count|sPer[a-z]+)$") &&
        !sounds_like(place.key, "^(min|max)");
    if (is_storage || !is_count || now > 20) {
      if ((is_storage || sample_.contains(place.pointer)) && !value.is_null() && place.depth <= settings_depth_max) {
        add(is_storage ? Guess::storage : Guess::number, place, "Raise " + place.path + ".", {now + 1});
      }
      return;
    }
    const int penalty = (place.is_beside_storage ? 0 : 1) + (value.is_null() ? 10 : 0);
    const std::int64_t stride = now >= 3 && now % 2 == 1 ? 2 : 1;  // a quorum stays odd
    // The third step recreates what the second deleted. An operator with an old view may delete it again.
    for (const std::int64_t more : {now + stride, now + 3 - stride}) {
      add(Guess::scale, place, "Scale " + place.path + ".", {more, now, more}, penalty);
    }
    if (now > stride) add(Guess::scale, place, "Scale " + place.path + ".", {now - stride, now}, penalty);
  }

  void add_feature(const Place& place, const Json& value) {
    if (value != true && sounds_like(place.path, R"(^spec\.(paused?|suspend(ed)?)$)")) {
      return add(Guess::pause, place, "Switch " + place.path + " on and off.", {true, false});
    }
    if (place.depth > settings_depth_max ||
        sounds_like(place.path, "pause|suspend|dry.?run|debug|unsafe|insecure|skip|force|unmanaged|protect|hostNetwork")) {
      return;
    }
    const bool is_on = value == true;
    const bool is_named_so = sounds_like(place.key, "enable|expose|^create");
    if (value.is_null() && !is_named_so && place.depth > 2) return;
    add(Guess::feature, place, "Switch " + place.path + (is_on ? " off and on." : " on and off."), {!is_on, is_on},
        (is_on ? 0 : 3) + (is_named_so ? 0 : 3));
  }

  void add_text(const Place& place, const std::string& text, const Json& schema) {
    static const RE2 quantity(R"((\d{1,6})((?:\.\d+)?[MGT]i?))"), version(R"(((?:[^@]*:)?v?(?:\d+\.)*)(\d{1,6})(-[\w.-]*)?)");
    const std::string about = "Change " + place.path + ".";
    std::string head, tail;
    int number = 0;
    if (RE2::FullMatch(text, quantity, &number, &tail)) {
      if (sounds_like(place.path, R"(storage|volume|disk|persist|pvc|capacity|\.size$)") && !sounds_like(place.key, "memory|limit")) {
        add(Guess::storage, place, "Grow " + place.path + ".", {std::to_string(std::max(1, 2 * number)) + tail});
      }
    } else if (schema.contains("enum")) {
      for (const Json& other : runtime::list_at(schema, {"enum"})) {
        if (other != text && other.is_string() && place.depth <= settings_depth_max && sample_.contains(place.pointer)) {
          add(Guess::choice, place, about, {other, text});
        }
      }
    } else if (sounds_like(place.key, "^(image|version|tag)$")) {
      if (sample_.contains(place.pointer) && RE2::FullMatch(text, version, &head, &number, &tail)) {
        add(Guess::version, place, "Upgrade " + place.path + ". A stand-in runs for any version.",
            {head + std::to_string(number + 1) + tail});
      }
    } else if (place.depth <= settings_depth_max && sounds_like(text, R"(^\pL[\pL\d ,.!'_-]*$)") && sample_.contains(place.pointer)) {
      // Any other single word is probably a name, or one of a few values that the operator knows.
      const bool is_prose =
          text.find(' ') != std::string::npos ||
          sounds_like(
              place.path,
              R"((message|greeting|text|title|description|content|body|page|motd|banner|comment|note|value|data|config|foo)$|\bdata\.)");
      if (is_prose) add(Guess::text, place, about, {text + "-2"});
    }
  }

  void add_entry(const Place& place, const Json& value, const Json& schema) {
    if (place.depth > settings_depth_max || !sample_.contains(place.pointer) ||
        sounds_like(place.key, "containers$|^(args|command|accessModes|volumes|requests)$")) {
      return;
    }
    const std::string about = "Drop an entry of " + place.path + ", and add it again.";
    const int penalty = value.size() > 1 ? 0 : 4;
    const auto last = std::prev(value.end());
    if (value.is_array()) {
      add(Guess::entry, place, about, {Json(value.begin(), last), value}, penalty);
    } else if (schema.contains("additionalProperties") && !place.is_in_list && !is_off_limits(last.key())) {
      add(Guess::entry, below(place, last.key()), about, {Json(), *last}, penalty);
    }
    if (place.key == "data" && value.is_object() && last->is_string() && !place.is_in_list) {
      add(Guess::addition, below(place, "added"), "Add an entry to " + place.path + ", and drop it again.", {"dGVzdA==", Json()});
    }
  }

  const Json& sample_;
  std::vector<Candidate> found_;
};

Json patch_for(const Place& place, Json value) {
  if (place.is_in_list) return Json::array({{{"op", "add"}, {"path", place.pointer.to_string()}, {"value", std::move(value)}}});
  for (Json::json_pointer rest = place.pointer; !rest.empty(); rest.pop_back()) value = Json::object({{rest.back(), std::move(value)}});
  return value;
}

bool are_admitted(const std::vector<Candidate>& changes, Json object, const Json& schema) {
  for (const Candidate& change : changes) {
    for (const Json& value : change.values) {
      Json next = object;
      if (change.place.is_in_list) next[change.place.pointer] = value;
      else next.merge_patch(patch_for(change.place, value));
      auto admitted = driver::admit_custom_resource(std::move(next), object, schema);
      if (!admitted || admitted.value() == object) return false;
      object = std::move(admitted.value());
    }
  }
  return true;
}

/// Writing a whole list would undo the growth of a volume in it.
bool collide(const Candidate& earlier, const Candidate& later) {
  return (earlier.place.pointer.to_string() + "/").starts_with(later.place.pointer.to_string() + "/");
}

std::vector<Candidate> choose(const Json& sample, const Json& schema, std::size_t count_max) {
  constexpr int attempts_max = 30;
  Json with_spec = sample;  // without a spec, the sample would get no defaults
  if (!sample.contains("spec") && !find(schema, {"properties", "spec"}).is_null()) with_spec["spec"] = Json::object();
  const auto defaulted = driver::admit_custom_resource(with_spec, Json(), schema);
  if (!defaulted) return {};
  const std::vector<Candidate> candidates = Candidates(sample, defaulted.value(), schema).ranked();
  std::vector<Candidate> chosen;
  for (const Guess guess : by_promise) {
    if ((guess == Guess::choice || guess == Guess::number) && chosen.size() >= 2) break;  // seldom worth their trials
    int attempts = 0;
    for (const Candidate& candidate : candidates) {
      if (candidate.guess != guess ||
          std::ranges::any_of(chosen, [&](const Candidate& other) { return other.guess <= guess && collide(other, candidate); })) {
        continue;
      }
      if (chosen.size() >= count_max || ++attempts > attempts_max) break;
      std::vector<Candidate> more = chosen;
      Candidate& added = *more.insert(std::ranges::upper_bound(more, guess, {}, &Candidate::guess), candidate);
      // A validation rule may forbid changing the value back.
      while (!added.values.empty() && !are_admitted(more, defaulted.value(), schema)) added.values.pop_back();
      if (added.values.empty()) continue;
      if (added.values.size() < candidate.values.size()) added.about = "Change " + added.place.path + ". Its CRD allows no way back.";
      chosen = std::move(more);
      break;
    }
  }
  return chosen;
}

}  // namespace
}  // namespace guessing

std::vector<SampleChange> guess_changes(const Json& sample, const Json& schema, std::size_t count_max) {
  std::vector<SampleChange> changes;
  for (const guessing::Candidate& candidate : guessing::choose(sample, schema, count_max)) {
    changes.push_back({candidate.about, {}});
    for (const Json& value : candidate.values) changes.back().patches.push_back(guessing::patch_for(candidate.place, value));
  }
  if (changes.empty()) {
    changes.push_back({"Add a label. A change that the operator acts on would find more.",
                       std::vector<Json>(1, Json::parse(R"({"metadata": {"labels": {"changed-by": "skidpad"}}})"))});
  }
  return changes;
}

}  // namespace skidpad::operators::init
