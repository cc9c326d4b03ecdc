#include "harness/operators/baseline/plain_state.hpp"

#include <re2/re2.h>

#include <ranges>

#include "harness/operators/baseline/ignored_fields.hpp"
#include "harness/operators/baseline/plain_texts.hpp"
#include "harness/operators/baseline/revision_history.hpp"
#include "harness/runtime/json_text.hpp"

namespace skidpad::operators {
namespace {

using runtime::list_at;
using runtime::text_at;

/// Numbers that the cluster assigns or increments, and copies of the object itself.
/// @param field  "RESOURCE PATH"
bool is_handed_out(const std::string& field, const std::string& value) {
  if (is_hash_in_selector(field)) return false;
  static const RE2 numbers(R"((?i)(generation|revision|resource[-_]?version|nodeport)$)"),
      copies(R"((pod-template-hash|controller-revision-hash|last-applied(-configuration)?)$)");
  return RE2::PartialMatch(field, copies) ||
         (!value.empty() && value.find_first_not_of("0123456789") == std::string::npos && RE2::PartialMatch(field, numbers) &&
          (field.starts_with("services ") || field.find(" spec.") == std::string::npos || field.find("ersion") != std::string::npos ||
           field.find(".metadata.") != std::string::npos));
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

/// Whether a condition is about something that is over: it is False again, or the list is a log with later entries. A run that never had
/// that problem lacks the condition. A list counts as a log if it repeats types, or uses lower-case states as types.
bool is_past_condition(const Json& conditions, Json::const_iterator condition) {
  static const RE2 passing(
      "(?i)error|fail|degraded|stalled|suspend|paus|progress|pending|reconciling|updating|upgrading|scaling|restarting");
  const auto type_of = [](const Json& one) { return text_at(one, {"type"}); };
  const std::string type = type_of(*condition), last = type_of(conditions.back());
  if (!type.empty() && std::ranges::count(condition, conditions.end(), type, type_of) > 1) return true;
  const bool is_log = std::ranges::count(conditions, last, type_of) > 1 || std::islower(static_cast<unsigned char>(last[0])) != 0;
  return RE2::PartialMatch(type, passing) && (text_at(*condition, {"status"}) == "False" || (is_log && type != last));
}

/// Adds the fields of one object to those of the objects with the same name pattern.
struct FieldCollector {
  const std::string& resource;
  const Json& generation;
  const PlainTexts& texts;
  const Learned& learned;
  PlainObjects& into;
  std::set<const Json*> ticking{};
  bool is_written = false;

  void add(const std::string& path, const Json& value, bool ticks, int depth) {
    constexpr int depth_max = 64;
    if (value.is_null() || is_ignored_field(resource + " " + path, learned.ignored)) return;
    if (value == "" && path.starts_with("status.conditions[")) return;  // a cleared message counts as absent
    ticks = ticks || ticking.contains(&value);
    if (resource == "secrets" && path == history::secret_parts_key) return;
    if (value.is_string()) return add_text(path, value.get_ref<const std::string&>(), ticks, depth);
    if (path.ends_with(".observedGeneration") && value.is_number()) {
      return put(path, value == generation ? "<current>" : "<not current>", false);
    }
    // An empty object counts as absent, except in a few fields.
    if (value.is_primitive() || depth >= depth_max || (value.empty() && (path.ends_with("Selector") || path.ends_with("emptyDir")))) {
      return add_text(path, runtime::json_text(value), ticks, depth_max);
    }
    const std::size_t begin = into.in_order.size();
    for (auto item = value.begin(); item != value.end(); ++item) {
      if (value.is_array() && path == "status.conditions" && is_past_condition(value, item)) continue;
      add(value.is_array() ? path + "[" + texts.of(key_of_item(*item)) + "]" : path + (path.empty() ? "" : ".") + texts.of(item.key()),
          *item, ticks, depth + 1);
    }
    if (value.is_object() && (path.empty() || path.ends_with(']') || path.find('*', path.rfind('.') + 1) != std::string::npos)) {
      into.members[path].emplace_back(begin, into.in_order.size());
    }
  }

  void add_secret_parts(const Json& secret) {
    for (const auto& [key, parts] : list_at(secret, {history::secret_parts_key}).items()) {
      const std::string whole = "data." + texts.of(key);
      if (is_ignored_field(resource + " " + whole, learned.ignored) || ticking.contains(&runtime::find(secret, {"data", key}))) continue;
      for (const auto& [name, digests] : parts.items()) {
        add(pattern_in(learned.paths, resource, whole) + "(" + name + ")", digests, false, 1);
      }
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
    if (is_handed_out(resource + " " + path, text)) return add_exact(path, text, "<any>", ticks), put(path, "<any>", false);
    if ((path.ends_with(".cpu") || path.ends_with(".memory") || path.ends_with(".storage")) && canonical_quantity(text) != text) {
      return put(path, canonical_quantity(text), ticks);
    }
    if (Json nested; depth < nested_depth_max && (text.starts_with('{') || text.starts_with('[')) &&
                     runtime::read_json_text(text, nested) && !nested.empty()) {
      return add(path, nested, ticks, depth + 1);
    }
    if (text.empty() || text.find("-----BEGIN ") != std::string::npos || is_hash_in_selector(resource + " " + path)) {
      return add_exact(path, text, text, ticks), put(path, text, ticks);
    }
    std::vector<PlainDate> dates;
    for (const auto line : std::views::split(text, '\n')) {
      if (line.empty()) continue;
      const std::string exact(line.begin(), line.end()), plain = texts.of(exact, &dates);
      add_exact(path, exact, plain, ticks);
      put(path, plain, ticks);
    }
    if (!dates.empty()) std::ranges::copy(dates, std::back_inserter(into.dates[pattern_in(learned.paths, resource, path)]));
  }

  /// Keeps the exact value, which `plain` may hide. Skips values that change by themselves: most of a status, a pod's placement, and
  /// Kubernetes' counters in metadata.
  void add_exact(const std::string& path, const std::string& exact, const std::string& plain, bool ticks) {
    static const RE2 placed(R"(<(another )?address|(worker|control-plane)-\*)"), chooses_node(R"(\.(nodeSelector|affinity)\.|\.nodeName$)");
    static const RE2 counted_by_cluster(
        R"(^metadata\..*(kubernetes\.io/|deprecated\.|pod-template-|controller-revision-|last-applied|ersion$))");
    const bool is_counted = plain == "<any>", is_status = path.starts_with("status.");
    if (is_written && is_status && exact != plain && texts.is_given(exact)) {
      into.paths[pattern_in(learned.paths, resource, path) + "(given)"].push_back(exact);
    }
    if (!is_written || (is_status && (!is_counted || path.ends_with("ersion"))) || path == "spec.nodeName" ||
        !whole_of_part(resource + " ", path).empty()) {
      return;
    }
    const std::string pattern = pattern_in(learned.paths, resource, path);
    const bool changes_by_itself = ticks || (is_counted && RE2::PartialMatch(path, counted_by_cluster)) ||
                                   (RE2::PartialMatch(plain, placed) && !RE2::PartialMatch(path, chooses_node));
    if (!changes_by_itself) into.exact[pattern].insert(with_items_sorted({exact}).front());
    if (exact == plain || is_status) return;
    for (std::string& given : texts.given_in(path, exact)) into.paths[pattern + "(given)"].push_back(std::move(given));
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
    } catch (const Json::exception&) {  // the field is not always present
    }
  }
  return values;
}

/// How many Jobs a CronJob has, and how many pods a Job has, depends on the time. Older libraries elect their leader through an annotation.
bool is_left_out_of_state(const history::ObjectState& state, const Json& object) {
  if (!text_at(object, {"metadata", "annotations", "control-plane.alpha.kubernetes.io/leader"}).empty()) return true;
  const auto is_job = [](const Json& owner) { return text_at(owner, {"apiVersion"}) == "batch/v1"; };
  return !state.written && (is_bookkeeping(state.resource, state.namespace_name) ||
                            std::ranges::any_of(list_at(object, {"metadata", "ownerReferences"}), is_job));
}

/// A custom resource without an owner.
bool is_given_by_user(const history::ObjectState& state, const Json& object) {
  return std::ranges::count(state.resource, '.') > 1 && !state.resource.ends_with(".k8s.io") &&
         list_at(object, {"metadata", "ownerReferences"}).empty();
}

void add_newest_revision(const PlainObjects& revision, PlainObjects& into) {
  ++into.count;
  into.ticking.insert(revision.ticking.begin(), revision.ticking.end());
  for (const auto& [path, value] : revision.in_order) {
    into.paths[path].push_back(path.starts_with("metadata.") || tells_place_in_history(path) ? without_numbers(value) : value);
  }
}

}  // namespace

bool is_hash_in_selector(std::string_view field) { return field.starts_with("services spec.selector.") && field.ends_with("-hash"); }

std::string whole_of_part(const std::string& object, const std::string& path) {
  const std::size_t part = path.find('(');  // no key contains this character
  return object.starts_with("secrets ") && path.starts_with("data.") && part != std::string::npos ? path.substr(0, part) : "";
}

bool may_be_added(std::string_view path) {
  return path.ends_with("(given)") || path.ends_with("(rest)[]") || path.ends_with("(derives)[]") || path.ends_with("(times)[]");
}

bool is_bookkeeping(std::string_view resource, std::string_view namespace_name) {
  static const std::set<std::string_view> resources{"replicasets.apps",
                                                    "controllerrevisions.apps",
                                                    "endpoints",
                                                    "endpointslices.discovery.k8s.io",
                                                    "persistentvolumes",
                                                    "volumeattachments.storage.k8s.io",
                                                    "ipaddresses.networking.k8s.io",
                                                    "certificatesigningrequests.certificates.k8s.io"};
  return resources.contains(resource) || namespace_name == "kube-system";
}

PlainState plain_state(const history::Snapshot& snapshot, const Learned& learned) {
  std::vector<std::tuple<const history::ObjectState*, Json, std::string>> objects;
  std::set<std::string> claims_in_use;
  PlainTexts texts;
  for (const history::ObjectState& state : snapshot) {
    Json object = state.object();
    const std::string pattern =
        learned.object_pattern(state.resource, state.namespace_name, state.name, text_at(object, {"metadata", "generateName"}));
    texts.know(state, object, pattern);
    for (const Json& volume : list_at(object, {"spec", "volumes"})) {
      claims_in_use.insert(text_at(volume, {"persistentVolumeClaim", "claimName"}));
    }
    if (!is_left_out_of_state(state, object)) objects.emplace_back(&state, std::move(object), pattern);
  }
  for (const auto& [state, object, pattern] : objects) {
    if (is_given_by_user(*state, object)) texts.know_given(runtime::find(object, {"spec"}));
  }
  PlainState plain;
  const std::set<const history::ObjectState*> newest = newest_revisions(snapshot);
  for (const auto& [state, object, pattern] : objects) {
    PlainObjects& like = plain[pattern];
    ++like.count;
    like.is_written = like.is_written || state->written;
    like.follows = !state->written && !list_at(object, {"metadata", "ownerReferences"}).empty();
    like.is_spare = state->resource == "persistentvolumeclaims" && !state->written && !claims_in_use.contains(state->name);
    FieldCollector fields{
        state->resource, runtime::find(object, {"metadata", "generation"}), texts, learned, like, values_at(object, state->ticking),
        state->written};
    fields.add("", object, false, 0);
    const bool keeps_uid = (state->written || state->resource == "pods") &&
                           !is_ignored_on_request(state->resource + " " + std::string(uid_path), learned.ignored);
    if (keeps_uid) like.exact[std::string(uid_path)].insert(text_at(object, {"metadata", "uid"}));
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
