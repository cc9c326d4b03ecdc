#include "harness/operators/baseline/revision_history.hpp"

#include <re2/re2.h>

namespace skidpad::operators {
namespace {

std::string resource_of_pattern(const std::string& object) { return object.substr(0, object.find(' ')); }

using HistoryOwner = std::tuple<std::string, std::string, std::string>;  ///< resource, namespace and the owner's UID
using NumberedRevisions = std::map<HistoryOwner, std::multimap<std::int64_t, const history::ObjectState*>>;

NumberedRevisions numbered_revisions(const history::Snapshot& snapshot) {
  NumberedRevisions all;
  for (const history::ObjectState& state : snapshot) {
    if (!state.written || !is_revision_history(state.resource)) continue;
    const Json object = state.object();
    const Json& owners = runtime::list_at(object, {"metadata", "ownerReferences"});
    const std::string owner = owners.empty() ? "" : runtime::text_at(owners.front(), {"uid"});
    const std::int64_t number = std::max(runtime::integer_at(object, {"revision"}), runtime::integer_at(object, {"spec", "revision"}));
    if (number > 0) all[{state.resource, state.namespace_name, owner}].emplace(number, &state);
  }
  return all;
}

/// Whether a status differs only by lower revision numbers that `missing` revisions can explain.
/// @param newest  the highest revision number of each owner
bool differs_in_revision_number(const Difference& one, std::int64_t missing, const std::set<std::int64_t>& newest) {
  static const RE2 revision("(?i)revision"), number(R"((\d{1,9}))");
  if (!one.field.starts_with("status.") || !RE2::PartialMatch(one.field + one.expected, revision) ||
      without_numbers(one.expected) != without_numbers(one.is)) {
    return false;
  }
  re2::StringPiece expected(one.expected), is(one.is);
  for (std::int64_t usual = 0, own = 0; RE2::FindAndConsume(&expected, number, &usual) && RE2::FindAndConsume(&is, number, &own);) {
    const bool has_moved_up = own > 0 && usual - own <= missing && (newest.empty() || own <= *newest.rbegin());
    if (own > usual || (own < usual && !has_moved_up && !newest.contains(own))) return false;
  }
  return true;
}

using Content = std::pair<std::string, std::string>;  ///< a path and one of its values

/// The pooled revisions of one resource. Their names are often generated, so they cannot be told apart.
struct Revisions {
  std::int64_t length = 0;
  std::multiset<Content> contents;

  bool operator==(const Revisions&) const = default;
  void add(const std::string& path, const std::vector<std::string>& values) {
    if (tells_place_in_history(path)) return;
    for (const std::string& value : values) contents.emplace(path, value);
  }
  bool extends(const Revisions& older) const { return length > older.length && std::ranges::includes(contents, older.contents); }
  Revisions without(const Revisions& part) const {
    Revisions rest{.length = length - part.length};
    std::ranges::set_difference(contents, part.contents, std::inserter(rest.contents, rest.contents.end()));
    return rest;
  }
};

/// How the history of one resource grows in undisturbed runs, up to a step.
class UndisturbedHistory {
 public:
  UndisturbedHistory(const Learned& learned, const std::string& resource, std::int64_t last_step, const HiddenSteps& hidden) {
    for (const LearnedStep& step : learned.steps) {
      if (step.step > last_step) break;
      Revisions all;
      for (const auto& [object, index] : step.objects) {
        if (resource_of_pattern(object) != resource) continue;
        const LearnedObjects& like = *learned.objects(step.step, object);
        all.length += like.most;
        for (const auto& [path, field] : like.paths) {
          all.add(path, field.values);
          if (field.most > 0) varying_paths_.insert(path);
        }
      }
      if (all != whole()) stages_.push_back({.all = std::move(all)});
      if (!hidden.contains(step.step)) stages_.back().was_seen = true;
    }
  }

  /// Whether `parts` are this history's revisions, perhaps without those that hidden steps added and replaced.
  /// @param parts  one per name pattern
  bool explains(std::vector<Revisions> parts) const {
    Revisions history;
    for (Revisions& part : parts) {
      std::erase_if(part.contents,
                    [this](const Content& one) { return varying_paths_.contains(one.first) && !whole().contents.contains(one); });
      history.length += part.length;
      history.contents.insert(part.contents.begin(), part.contents.end());
    }
    if (history.length == 0) return false;
    if (!only_grows()) return history == whole();  // once revisions are removed, it is unknown what a step added
    const auto is_mixed = [this](const Revisions& part) { return part.length == 1 && !was_added_at_once(part); };
    return std::ranges::none_of(parts, is_mixed) && (history == whole() || lacks_hidden_stages(history) || has_returned(history));
  }

 private:
  struct Stage {
    Revisions all;
    bool was_seen = false;  ///< in the trial, at the end of a step
  };

  const Revisions& whole() const { return stages_.back().all; }
  std::size_t newest() const { return stages_.size() - 1; }
  Revisions added_by(std::size_t stage) const { return stages_[stage].all.without(stages_[stage - 1].all); }

  bool only_grows() const {
    return std::ranges::adjacent_find(stages_, [](const Stage& older, const Stage& newer) { return !newer.all.extends(older.all); }) ==
           stages_.end();
  }

  bool was_added_at_once(const Revisions& one) const {
    for (std::size_t stage = 1; stage <= newest(); ++stage) {
      if (std::ranges::includes(added_by(stage).contents, one.contents)) return true;
    }
    return false;
  }

  bool lacks_hidden_stages(const Revisions& history) const {
    for (std::size_t first = 1; first < newest(); ++first) {
      for (std::size_t last = first; last < newest() && !stages_[last].was_seen; ++last) {
        if (history == whole().without(stages_[last].all.without(stages_[first - 1].all))) return true;
      }
    }
    return false;
  }

  /// Whether the trial's history stayed at an earlier stage, to which hidden steps led back.
  bool has_returned(const Revisions& history) const {
    for (std::size_t hidden = newest() - 1; hidden > 1 && !stages_[hidden].was_seen; --hidden) {
      if (history == stages_[hidden - 1].all && added_by(hidden - 1) == added_by(newest())) return true;
    }
    return false;
  }

  std::vector<Stage> stages_{Stage()};  ///< the empty history, and the history after each step that changed it
  std::set<std::string> varying_paths_;
};

/// The labels and statuses of revisions, without numbers.
struct HistoryPlaces {
  std::int64_t length = 0;
  std::multiset<Content> values;
  std::map<std::string, std::int64_t> counts;  ///< by path
  std::set<std::string> varying_paths;

  void add(const std::string& path, const std::vector<std::string>& of_path, std::int64_t varying = 0) {
    if (!tells_place_in_history(path)) return;
    for (const std::string& value : of_path) values.emplace(path, without_numbers(value));
    counts[path] += std::ssize(of_path);
    if (varying > 0) varying_paths.insert(path);
  }

  /// Whether `part` has no other values, and each of its revisions has the fields that all of these revisions have.
  bool includes(HistoryPlaces part) const {
    std::erase_if(part.values, [this](const Content& one) { return varying_paths.contains(one.first); });
    const auto is_kept = [&](const auto& entry) {
      return entry.second < length || entry.first.find("[]") != std::string::npos || part.counts[entry.first] >= part.length;
    };
    return std::ranges::includes(values, part.values) && std::ranges::all_of(counts, is_kept);
  }
};

HistoryPlaces undisturbed_places(const Learned& learned, std::int64_t step, const std::string& resource) {
  HistoryPlaces places;
  for (const auto& [object, index] : learned.step(step)->objects) {
    if (resource_of_pattern(object) != resource) continue;
    places.length += learned.objects(step, object)->most;
    for (const auto& [path, field] : learned.objects(step, object)->paths) places.add(path, field.values, field.most);
  }
  return places;
}

/// Whether the object is a single revision that existed before the first hidden step.
bool predates_hiding(const Learned& learned, const std::string& object, std::int64_t step, const HiddenSteps& hidden) {
  const auto is_one_after = [&](std::int64_t number) {
    return learned.objects(number, object) != nullptr && learned.objects(number, object)->most == 1;
  };
  return is_one_after(step) &&
         std::ranges::any_of(learned.steps, [&](const LearnedStep& one) { return one.step < *hidden.begin() && is_one_after(one.step); });
}

}  // namespace

bool is_revision_history(std::string_view resource) { return resource.substr(0, resource.find_first_of(". ")).ends_with("revisions"); }

bool tells_place_in_history(const std::string& path) {
  static const RE2 place(R"(^(metadata\.labels|status)\.|(?i:revision|generation)$)");
  return RE2::PartialMatch(path, place);
}

std::set<const history::ObjectState*> newest_revisions(const history::Snapshot& snapshot) {
  std::set<const history::ObjectState*> newest;
  for (const auto& [owner, revisions] : numbered_revisions(snapshot)) newest.insert(revisions.rbegin()->second);
  return newest;
}

void mark_history(std::vector<Difference>& all, const history::Snapshot& snapshot, const PlainState& state, const Learned& learned,
                  std::int64_t step, const HiddenSteps& hidden) {
  std::set<std::int64_t> newest;
  for (const auto& [owner, revisions] : numbered_revisions(snapshot)) {
    // No hidden step explains a duplicate revision number.
    if (std::ranges::adjacent_find(revisions, {}, [](const auto& one) { return one.first; }) != revisions.end()) return;
    newest.insert(revisions.rbegin()->first);
  }
  std::map<std::string, HistoryPlaces> places;
  std::map<std::string, std::vector<Revisions>> histories;
  for (const auto& [object, like] : state) {
    if (!is_revision_history(object)) continue;
    Revisions& part = histories[resource_of_pattern(object)].emplace_back(Revisions{.length = like.count});
    HistoryPlaces& own = places[resource_of_pattern(object)];
    own.length += like.count;
    for (const auto& [path, values] : like.paths) part.add(path, values), own.add(path, values);
  }
  std::set<std::string> explained;
  std::int64_t missing = 0;
  for (const auto& [resource, parts] : histories) {
    const HistoryPlaces usual = undisturbed_places(learned, step, resource);
    if (!UndisturbedHistory(learned, resource, step, hidden).explains(parts) || !usual.includes(places[resource])) continue;
    explained.insert(resource);
    missing = std::max(missing, usual.length - places[resource].length);
  }
  if (explained.empty()) return;
  for (Difference& one : all) {
    const bool is_of_revision = explained.contains(resource_of_pattern(one.object)) && !predates_hiding(learned, one.object, step, hidden);
    one.is_history = is_of_revision || differs_in_revision_number(one, missing, newest);
  }
}

}  // namespace skidpad::operators
