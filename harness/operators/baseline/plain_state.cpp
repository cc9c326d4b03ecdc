#include "harness/operators/baseline/plain_state.hpp"

#include <re2/re2.h>

#include <ranges>

#include "harness/operators/baseline/dates.hpp"
#include "harness/operators/baseline/ignored_fields.hpp"
#include "harness/operators/baseline/revision_history.hpp"
#include "harness/runtime/json_text.hpp"

namespace skidpad::operators {
namespace {

using runtime::list_at;
using runtime::text_at;

/// Rewrites the texts of one snapshot.
class PlainTexts {
 public:
  void know(const history::ObjectState& state, const Json& object, const std::string& pattern) {
    stand_ins_[text_at(object, {"metadata", "uid"})] = "<uid of " + pattern + ">";
    if (state.resource == "pods" && !runtime::bool_at(object, {"spec", "hostNetwork"})) know_address(text_at(object, {"status", "podIP"}), pattern);
    if (state.resource == "services") know_address(text_at(object, {"spec", "clusterIP"}), pattern);
    if (state.resource == "nodes") {
      for (const Json& address : list_at(object, {"status", "addresses"})) know_address(text_at(address, {"address"}), pattern);
      know_address(text_at(object, {"spec", "podCIDR"}), pattern);
    }
    const auto words = words_of_name(state.name), masks = words_of_name(std::string_view(pattern).substr(pattern.find_last_of(" /") + 1));
    for (std::size_t index = 0; index < words.size() && words.size() == masks.size(); ++index) {
      if (words[index] != masks[index] && words[index].size() >= 4) generated_.emplace(words[index], masks[index]);
    }
    if (runtime::WallTime created; runtime::parse_rfc3339(text_at(object, {"metadata", "creationTimestamp"}), created)) now_ = std::max(now_, created);
  }

  /// @param dates  gets those of the text, unless it is null
  std::string of(std::string_view text, std::vector<PlainDate>* dates = nullptr) const {
    static const RE2 chosen(
        R"(-?([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})|\b(\d{1,3}(?:\.\d{1,3}){3})\b|)"
        R"(\b(2\d{3})(?:[-/]\d\d[-/]\d\d(?:[T _-]\d\d(?:[-:.]\d\d){1,2})?|[01]\d[0-3]\d[Tt_-]?\d{4,6})(?:\.\d+)?(?:Z| ?[-+]\d\d:?\d\d)?(?: UTC)?(?: m=[-+\d.]+)?|)"
        R"(\b(\d{10})(?:\d{3}){0,3}(?:\.\d+)?\b|((?:\w{3},? +(?:\d\d \w{3} \d{4}|\w{3} +\d+) )\d\d:\d\d:\d\d)|)"
        R"(\b(?:worker|control-plane)-\d+\b|kube-api-access-\w{5}\b|-[4-9bcdf]{6,10}\b)");
    std::string plain;
    std::size_t from = 0;
    for (re2::StringPiece found[6]; chosen.Match(text, from, text.size(), RE2::UNANCHORED, found, 6);) {
      if (!found[1].empty()) found[0] = found[1];  // with the hyphen, its first digits cannot be taken for a hash
      const auto begin = std::size_t(found[0].data() - text.data());
      const std::string replacement = stand_in(found);
      plain += without_generated(text.substr(from, begin - from)) + replacement;
      if (dates != nullptr) note_date(found[0], found[4], replacement == "<time>", *dates);
      from = begin + found[0].size();
    }
    return plain + without_generated(text.substr(from));
  }

 private:
  static std::string network_of(const std::string& address) { return address.substr(0, address.find('.', address.find('.') + 1)); }

  void know_address(const std::string& address, const std::string& pattern) {
    stand_ins_[address] = "<address of " + pattern + ">";
    networks_.insert(network_of(address));
  }

  void note_date(re2::StringPiece whole, re2::StringPiece unix_time, bool is_masked, std::vector<PlainDate>& dates) const {
    const std::int64_t now = now_.time_since_epoch() / std::chrono::seconds(1);
    if (!unix_time.empty()) dates.push_back({std::stoll(std::string(unix_time)), now, is_masked});
    else if (const auto at = is_masked ? seconds_of_date(std::string(whole), now) : std::nullopt) dates.push_back({*at, now, true});
  }

  /// Addresses outside the cluster and times long ago are somebody's settings, and stay.
  std::string stand_in(const re2::StringPiece (&found)[6]) const {
    const auto& [whole, uid, address, year, unix_time, spelled_time] = found;
    const std::string text(whole);
    if (const auto known = stand_ins_.find(text); known != stand_ins_.end()) return known->second;
    if (!uid.empty()) return "<another uid>";
    if (!address.empty()) return networks_.contains(network_of(text)) ? "<another address>" : text;
    if (!year.empty()) return std::string(year) >= runtime::format_rfc3339(now_ - std::chrono::days(2)).substr(0, 4) ? "<time>" : text;
    if (!unix_time.empty()) return std::abs(std::stoll(std::string(unix_time)) - now_.time_since_epoch() / std::chrono::seconds(1)) < 2 * 86400 ? "<time>" : text;
    return spelled_time.empty() ? without_chosen_parts(text) : "<time>";
  }

  std::string without_generated(std::string_view text) const {
    std::string plain;
    for (const std::string_view word : words_of_name(text)) {
      const auto found = generated_.find(word);
      plain += found == generated_.end() ? word : std::string_view(found->second);
    }
    return plain;
  }

  std::map<std::string, std::string, std::less<>> stand_ins_, generated_;
  std::set<std::string> networks_;
  runtime::WallTime now_{};
};

/// Numbers that the cluster hands out or counts up, and copies of the object itself. @param field  "RESOURCE PATH"
bool is_handed_out(const std::string& field, const std::string& value) {
  if (is_hash_in_selector(field)) return false;
  static const RE2 numbers(R"((?i)(generation|revision|resource[-_]?version|nodeport)$)"), copies(R"((pod-template-hash|controller-revision-hash|last-applied(-configuration)?)$)");
  return RE2::PartialMatch(field, copies) || (!value.empty() && value.find_first_not_of("0123456789") == std::string::npos && RE2::PartialMatch(field, numbers) && (field.starts_with("services ") || field.find(" spec.") == std::string::npos || field.find("ersion") != std::string::npos || field.find(".metadata.") != std::string::npos));
}

/// A client that writes a custom resource back turns "2000m" into "2", and "1024Mi" into "1Gi". Other texts stay.
std::string canonical_quantity(const std::string& text) {
  static const RE2 quantity(R"((\d{1,15})(m|Mi))");
  std::int64_t number = 0;
  std::string unit;
  if (!RE2::FullMatch(text, quantity, &number, &unit)) return text;
  const std::int64_t factor = unit == "m" ? 1000 : 1024;
  return number % factor == 0 ? std::to_string(number / factor) + (unit == "m" ? "" : "Gi") : text;
}

/// A condition about something that is over: it is False again, or the list is a log with later entries. A run that never had that trouble lacks it.
/// A log repeats types, or has states in lower case for types.
bool is_past_condition(const Json& conditions, Json::const_iterator condition) {
  static const RE2 passing("(?i)error|fail|degraded|stalled|suspend|paus|progress|pending|reconciling|updating|upgrading|scaling|restarting");
  const auto type_of = [](const Json& one) { return text_at(one, {"type"}); };
  const std::string type = type_of(*condition), last = type_of(conditions.back());
  if (!type.empty() && std::ranges::count(condition, conditions.end(), type, type_of) > 1) return true;
  const bool is_log = std::ranges::count(conditions, last, type_of) > 1 || std::islower(static_cast<unsigned char>(last[0])) != 0;
  return RE2::PartialMatch(type, passing) && (text_at(*condition, {"status"}) == "False" || (is_log && type != last));
}

/// Adds the fields of one object to those of its like.
struct FieldCollector {
  const std::string& resource;
  const Json& generation;
  const PlainTexts& texts;
  const Learned& learned;
  PlainObjects& into;
  std::set<const Json*> ticking{};

  void add(const std::string& path, const Json& value, bool ticks, int depth) {
    constexpr int depth_max = 64;
    if (value.is_null() || is_ignored_field(resource + " " + path, learned.ignored)) return;
    if (value == "" && path.starts_with("status.conditions[")) return;  // a message that was cleared is as good as none
    ticks = ticks || ticking.contains(&value);
    if (resource == "secrets" && path == history::secret_parts_key) return;
    if (value.is_string()) return add_text(path, value.get_ref<const std::string&>(), ticks, depth);
    if (path.ends_with(".observedGeneration") && value.is_number()) return put(path, value == generation ? "<current>" : "<not current>", false);
    // Only a few empty objects mean something else than none.
    if (value.is_primitive() || depth >= depth_max || (value.empty() && (path.ends_with("Selector") || path.ends_with("emptyDir")))) return add_text(path, runtime::json_text(value), ticks, depth_max);
    const std::size_t begin = into.in_order.size();
    for (auto item = value.begin(); item != value.end(); ++item) {
      if (value.is_array() && path == "status.conditions" && is_past_condition(value, item)) continue;
      add(value.is_array() ? path + "[" + texts.of(key_of_item(*item)) + "]" : path + (path.empty() ? "" : ".") + texts.of(item.key()), *item, ticks, depth + 1);
    }
    if (value.is_object() && (path.empty() || path.ends_with(']') || path.find('*', path.rfind('.') + 1) != std::string::npos)) into.members[path].emplace_back(begin, into.in_order.size());
  }

  void add_secret_parts(const Json& secret) {
    for (const auto& [key, parts] : list_at(secret, {history::secret_parts_key}).items()) {
      const std::string whole = "data." + texts.of(key);
      if (is_ignored_field(resource + " " + whole, learned.ignored) || ticking.contains(&runtime::find(secret, {"data", key}))) continue;
      for (const auto& [name, digests] : parts.items()) add(pattern_in(learned.paths, resource, whole) + "(" + name + ")", digests, false, 1);
    }
  }

  static std::string key_of_item(const Json& item) {
    for (const char* const key : {"name", "type", "key"}) {
      if (std::string text = text_at(item, {key}); !text.empty()) return text;
    }
    return "";
  }

  void add_text(const std::string& path, const std::string& text, bool ticks, int depth) {
    constexpr int nested_depth_max = 32;
    if (is_handed_out(resource + " " + path, text)) return put(path, "<any>", false);
    if ((path.ends_with(".cpu") || path.ends_with(".memory") || path.ends_with(".storage")) && canonical_quantity(text) != text) return put(path, canonical_quantity(text), ticks);
    if (Json nested; depth < nested_depth_max && (text.starts_with('{') || text.starts_with('[')) && runtime::read_json_text(text, nested) && !nested.empty()) return add(path, nested, ticks, depth + 1);
    if (text.empty() || text.find("-----BEGIN ") != std::string::npos || is_hash_in_selector(resource + " " + path)) return put(path, text, ticks);
    std::vector<PlainDate> dates;
    for (const auto line : std::views::split(text, '\n')) {
      if (!line.empty()) put(path, texts.of({line.begin(), line.end()}, &dates), ticks);
    }
    if (!dates.empty()) std::ranges::copy(dates, std::back_inserter(into.dates[pattern_in(learned.paths, resource, path)]));
  }

  void put(const std::string& path, std::string value, bool ticks) {
    const std::string pattern = pattern_in(learned.paths, resource, path);
    if (ticks && value != without_numbers(value)) into.ticking.insert(pattern);
    into.in_order.emplace_back(pattern, value);
    into.paths[pattern].push_back(std::move(value));
  }
};

std::set<const Json*> values_at(const Json& object, const std::vector<std::string>& pointers) {
  std::set<const Json*> values;
  for (const std::string& pointer : pointers) {
    try {
      values.insert(&object.at(Json::json_pointer(pointer)));
    } catch (const Json::exception&) {  // it comes and goes
    }
  }
  return values;
}

/// How many Jobs a CronJob has, and how many pods a Job, depends on the time. Older libraries elect their leader by an annotation.
bool is_left_out_of_state(const history::ObjectState& state, const Json& object) {
  if (!text_at(object, {"metadata", "annotations", "control-plane.alpha.kubernetes.io/leader"}).empty()) return true;
  const auto is_job = [](const Json& owner) { return text_at(owner, {"apiVersion"}) == "batch/v1"; };
  return !state.written && (is_bookkeeping(state.resource, state.namespace_name) || std::ranges::any_of(list_at(object, {"metadata", "ownerReferences"}), is_job));
}

void add_newest_revision(const PlainObjects& revision, PlainObjects& into) {
  ++into.count;
  into.ticking.insert(revision.ticking.begin(), revision.ticking.end());
  for (const auto& [path, value] : revision.in_order) into.paths[path].push_back(path.starts_with("metadata.") || tells_place_in_history(path) ? without_numbers(value) : value);
}

}  // namespace

bool is_hash_in_selector(std::string_view field) { return field.starts_with("services spec.selector.") && field.ends_with("-hash"); }

std::string whole_of_part(const std::string& object, const std::string& path) {
  const std::size_t part = path.find('(');  // which no key has
  return object.starts_with("secrets ") && path.starts_with("data.") && part != std::string::npos ? path.substr(0, part) : "";
}

bool is_bookkeeping(std::string_view resource, std::string_view namespace_name) {
  static const std::set<std::string_view> resources{"replicasets.apps", "controllerrevisions.apps", "endpoints", "endpointslices.discovery.k8s.io", "persistentvolumes", "volumeattachments.storage.k8s.io", "ipaddresses.networking.k8s.io", "certificatesigningrequests.certificates.k8s.io"};
  return resources.contains(resource) || namespace_name == "kube-system";
}

PlainState plain_state(const history::Snapshot& snapshot, const Learned& learned) {
  std::vector<std::tuple<const history::ObjectState*, Json, std::string>> objects;
  std::set<std::string> claims_in_use;
  PlainTexts texts;
  for (const history::ObjectState& state : snapshot) {
    Json object = state.object();
    const std::string pattern = learned.object_pattern(state.resource, state.namespace_name, state.name, text_at(object, {"metadata", "generateName"}));
    texts.know(state, object, pattern);
    for (const Json& volume : list_at(object, {"spec", "volumes"})) claims_in_use.insert(text_at(volume, {"persistentVolumeClaim", "claimName"}));
    if (!is_left_out_of_state(state, object)) objects.emplace_back(&state, std::move(object), pattern);
  }
  PlainState plain;
  const std::set<const history::ObjectState*> newest = newest_revisions(snapshot);
  for (const auto& [state, object, pattern] : objects) {
    PlainObjects& like = plain[pattern];
    ++like.count;
    like.is_written = like.is_written || state->written;
    like.follows = !state->written && !list_at(object, {"metadata", "ownerReferences"}).empty();
    like.is_spare = state->resource == "persistentvolumeclaims" && !state->written && !claims_in_use.contains(state->name);
    FieldCollector fields{state->resource, runtime::find(object, {"metadata", "generation"}), texts, learned, like, values_at(object, state->ticking)};
    fields.add("", object, false, 0);
    if (state->resource == "secrets") fields.add_secret_parts(object);
    if (!newest.contains(state)) continue;
    PlainObjects alone;
    FieldCollector{state->resource, fields.generation, texts, learned, alone, fields.ticking}.add("", object, false, 0);
    add_newest_revision(alone, plain[std::string(newest_revisions_prefix) + state->resource]);
  }
  for (auto& [pattern, like] : plain) {
    for (auto& [path, values] : like.paths) std::ranges::sort(values);
  }
  return plain;
}

}  // namespace skidpad::operators
