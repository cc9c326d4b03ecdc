#include "harness/operators/trials/call_points.hpp"

#include "harness/history/object_states.hpp"
#include "harness/operators/running/recorded_call.hpp"

namespace skidpad::operators {
namespace {

using history::ControllerCall;
using history::ObjectLife;

/// How many repetitions of one call in one step become points. More repetitions are a loop.
constexpr std::uint32_t point_repeats_max = 3;

/// Controller, step, call and a changed field, or "" for the call as such.
using PointKey = std::tuple<std::string, std::uint32_t, std::string, std::string>;
using PointCounts = std::map<PointKey, std::uint32_t>;

PointKey key_of_point(const CallPoint& point, const std::string& field) { return {point.at.process, point.at.step, *point.at.call, field}; }

void count_point(const CallPoint& point, PointCounts& counts) {
  ++counts[key_of_point(point, "")];
  for (const std::string& field : point.call.changed_fields) ++counts[key_of_point(point, field)];
}

bool can_be_disturbed(const ControllerCall& call) {
  const bool is_read = (call.verb == "get" || call.verb == "list") && !call.cached && !call.resource.empty() && !call.is_of_lease() &&
                       call.resource != "events";
  return call.succeeded() && (is_read || call.is_work());
}

/// The values outside the statuses, by object and path.
using Specifications = std::map<std::string, Json>;

bool is_reduced(const Specifications& before, const Specifications& after) {
  return std::ranges::any_of(before, [&after](const auto& entry) {
    const auto later = after.find(entry.first);
    return later == after.end() || (entry.second.is_number() && later->second.is_number() && later->second < entry.second);
  });
}

/// Goes through the events of one run.
class PointSurvey {
 public:
  PointSurvey(const history::RunRecord& record, const NamePattern& pattern_of) : pattern_of_(pattern_of) {
    for (const history::Event& event : record.events) {
      if (history::is_cleanup(event) || has_ended_) break;
      if (event.kind == history::StepBegan::kind) {
        found.last_step = static_cast<std::uint32_t>(history::typed<history::StepBegan>(event).step);
      } else if (event.kind == ControllerCall::kind) {
        note(history::typed<ControllerCall>(event));
      } else if (event.kind == history::CallsBegan::kind) {
        note(history::typed<history::CallsBegan>(event));
      } else if (event.kind == ObjectLife::kind) {
        note(history::typed<ObjectLife>(event));
      } else if (event.kind == history::Rested::kind) {
        note(history::typed<history::Rested>(event));
      }
    }
    for (const auto& [object, resource] : unowned_) {
      if (!created_by_calls_.contains(object)) found.inputs.insert(resource);
    }
    // Kubernetes itself creates these without an owner.
    for (const char* resource : {"endpoints", "persistentvolumeclaims", "persistentvolumes"}) found.inputs.erase(resource);
  }

  CallPoints found;  ///< without its points
  std::vector<CallPoint> calls;
  PointCounts counts;
  std::set<std::string> idle_writes;

 private:
  static std::string object_key(const std::string& resource, const std::string& namespace_name, const std::string& name) {
    return resource + " " + namespace_name + "/" + name;
  }

  void note(const history::CallsBegan& began) {
    if (began.lease == history::CallsBegan::no_lease) without_election_.insert(began.subject);
  }

  void note(ControllerCall call) {
    const std::string resource = resource_text(call), object = object_key(resource, call.namespace_name, call.name);
    if (call.verb == "watch" && call.succeeded()) found.watched[call.subject].emplace(resource, found.last_step);
    if (call.is_of_lease() && call.is_write() && call.about_node.empty() && !without_election_.contains(call.subject)) {
      found.electing.insert(call.subject);
    }
    if (!can_be_disturbed(call)) return;
    if (call.verb == "update" && call.changed == false) {
      idle_writes.insert("update " + call.resource + (call.subresource.empty() ? "" : "/" + call.subresource));
    }
    if (call.status == 201) created_by_calls_.insert(object);
    if (call.verb == "delete") deleted_[object].push_back(calls.size());
    std::string text = call_text(call);
    if (const std::size_t gap = text.find(' ', call.verb.size() + 1); gap != std::string::npos) {
      text = text.substr(0, gap + 1) + pattern_of_(resource, text.substr(gap + 1));
    }
    calls.push_back({.at = {.process = call.subject, .step = found.last_step, .call = std::move(text)}, .call = std::move(call)});
    count_point(calls.back(), counts);
  }

  void note(const ObjectLife& life) {
    StepChange& change = found.changed[found.last_step][life.resource];
    (life.change == ObjectLife::created ? change.creates : change.removes) = true;
    const std::string object = object_key(life.resource, life.namespace_name, life.name);
    if (life.change != ObjectLife::created) return void(removed_in_.emplace(object, found.last_step));
    if (const auto removal = removed_in_.extract(object); removal && removal.mapped() < found.last_step) {
      std::optional<std::uint32_t>& again = found.changed[removal.mapped()][life.resource].made_again;
      again = again.value_or(found.last_step);
    }
    if (life.owner_uid.empty() && found.last_step > 0) unowned_[object] = life.resource;
    for (const std::size_t index : std::exchange(deleted_[object], {})) calls[index].made_again = found.last_step;
  }

  void note_specifications(const history::Rested& rested) {
    auto& now = specifications_[rested.step];
    for (const history::ObjectState& state : rested.objects) {
      Json object = state.object();
      if (!runtime::find(object, {"metadata"}).is_object()) continue;
      for (const char* key : {"status", "kind", "apiVersion"}) object.erase(key);
      for (const char* key : {"generation", "resourceVersion", "managedFields"}) object["metadata"].erase(key);
      const Json leaves = object.flatten();
      for (const auto& [path, value] : leaves.items()) {
        // A flag that is set back to false was often absent before, so false counts as absent.
        if (!value.is_null() && value != false) now[state.resource][state.namespace_name + "/" + state.name + path] = value;
      }
    }
    for (auto& [resource, change] : found.changed[found.last_step]) {
      change.undoes_last_step = !change.creates && !change.removes && now[resource] == specifications_[rested.step - 2][resource];
      change.reduces = is_reduced(specifications_[rested.step - 1][resource], now[resource]);
    }
  }

  void note(const history::Rested& rested) {
    has_ended_ = rested.last;
    for (const history::ObjectState& state : rested.objects) {
      const std::string object = object_key(state.resource, state.namespace_name, state.name),
                        before = std::exchange(texts_[object], state.text);
      if (before == state.text) continue;
      found.changed[found.last_step][state.resource];
      // What `install` has created counts once it changes.
      if (!before.empty() && state.resource != "nodes" && runtime::list_at(state.object(), {"metadata", "ownerReferences"}).empty()) {
        unowned_[object] = state.resource;
      }
    }
    note_specifications(rested);
  }

  const NamePattern& pattern_of_;
  bool has_ended_ = false;
  std::map<std::string, std::string> texts_, unowned_;
  std::map<std::int64_t, std::map<std::string, Specifications>> specifications_;  ///< by step and resource
  std::set<std::string> created_by_calls_, without_election_;
  std::map<std::string, std::uint32_t> removed_in_;  ///< the step, by object
  std::map<std::string, std::vector<std::size_t>> deleted_;  ///< indexes of `calls`
};

bool is_bookkeeping_field(std::string_view field) {
  return field.ends_with("Time") || field.ends_with("eneration") || field.ends_with("message") || field.starts_with("metadata.annotations");
}

/// Includes writes that only other runs made, and that therefore have no call point.
std::vector<std::string> different_writes(const std::vector<CallPoint>& changes, const std::vector<PointSurvey>& runs) {
  std::vector<std::string> writes;
  std::set<std::string> calls, names;
  for (const CallPoint& point : changes) {
    calls.insert(*point.at.call);
    if (names.insert(write_name(point.at)).second) writes.push_back(write_name(point.at));
  }
  for (const PointSurvey& run : runs) {
    for (const CallPoint& point : run.calls) {
      if (point.call.is_change() && calls.insert(*point.at.call).second) writes.push_back(*point.at.call);
    }
  }
  return writes;
}

}  // namespace

bool CallPoints::is_ignored(std::uint32_t step) const {
  const auto creates = [](const CallPoint& point) { return point.at.step > 0 && point.call.status == 201; };
  const auto acts = [step](const CallPoint& point) { return point.at.step == step && point.call.subresource != "status"; };
  const auto comes_or_goes = [](const auto& entry) { return entry.second.creates || entry.second.removes; };
  return std::ranges::any_of(changes, creates) && std::ranges::none_of(changes, acts) &&
         (!changed.contains(step) || std::ranges::none_of(changed.at(step), comes_or_goes));
}

CallPoints find_call_points(std::span<const history::RunRecord> undisturbed, const NamePattern& pattern_of) {
  std::vector<PointSurvey> runs;
  for (const history::RunRecord& record : undisturbed) runs.emplace_back(record, pattern_of);
  if (runs.empty()) return {};
  const PointSurvey& guide =
      *std::ranges::max_element(runs, {}, [](const PointSurvey& run) { return std::pair(run.found.last_step, run.counts.size()); });
  CallPoints points = guide.found;
  for (const std::string& write : guide.idle_writes) {
    if (std::ranges::all_of(runs, [&write](const PointSurvey& run) { return run.idle_writes.contains(write); })) {
      points.idle_writes.push_back(write);
    }
  }
  PointCounts so_far;
  for (CallPoint point : guide.calls) {
    count_point(point, so_far);
    // The best name for a write is a field that it is the first to change, in every run.
    const auto doubt = [&](const std::string& field) {
      const PointKey key = key_of_point(point, field);
      const bool is_rare = std::ranges::any_of(
          runs, [&](const PointSurvey& run) { return !run.counts.contains(key) || run.counts.at(key) < so_far.at(key); });
      return std::tuple(is_rare, so_far.at(key), is_bookkeeping_field(field), field);
    };
    std::vector<std::string> fields = point.call.changed_fields;
    if (fields.empty() || std::get<0>(doubt(std::ranges::min(fields, {}, doubt)))) fields.emplace_back();
    const auto [is_rare, nth, is_dull, field] = doubt(std::ranges::min(fields, {}, doubt));
    if (nth > (point.call.is_change() && !is_dull ? point_repeats_max : 1)) continue;
    if (!field.empty()) point.at.sets = field;
    if (nth > 1) point.at.nth = nth;
    point.is_reliable = !is_rare;
    (point.call.is_change() ? points.changes : points.others).push_back(std::move(point));
  }
  points.writes = different_writes(points.changes, runs);
  return points;
}

}  // namespace skidpad::operators
