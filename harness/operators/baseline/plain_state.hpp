/// @file plain_state.hpp
/// A snapshot without what tells only when, where and by which way its state came about. A few runs can agree on such values by chance, so
/// they are not left to learning. UIDs and addresses become the names of the objects that have them: a reference to a predecessor still
/// shows.
#pragma once

#include "harness/history/object_states.hpp"
#include "harness/operators/baseline/learned.hpp"

namespace skidpad::operators {

/// In Unix time.
struct PlainDate {
  std::int64_t at = 0, now = 0;  ///< `now` is the creation of the newest object
  bool is_masked = false;        ///< otherwise it is a number, which may be no date
};

/// All whose names have one pattern.
struct PlainObjects {
  std::int64_t count = 0;
  bool follows = false;                                   ///< as in Difference
  bool is_spare = false;                                  ///< a claim that a StatefulSet left behind
  std::map<std::string, std::vector<std::string>> paths;  ///< the values of each are sorted
  std::set<std::string> ticking;                          ///< paths
  bool is_written = false;                                ///< by a controller under test
  /// By path: the values as they are, unless they change by themselves. Of objects that no controller under test writes, only pods have
  /// one: their UID.
  std::map<std::string, std::multiset<std::string>> exact;
  std::map<std::string, std::vector<PlainDate>> dates;    ///< by path
  /// Each path and value, and the range of those that each object or item has: by the path of the items, or "" for the objects.
  std::vector<std::pair<std::string, std::string>> in_order;
  std::map<std::string, std::vector<std::pair<std::size_t, std::size_t>>> members;
};

constexpr std::string_view uid_path = "metadata.uid";

/// With a resource, it names a copy of the revision with the highest number of each owner, without its numbers.
constexpr std::string_view newest_revisions_prefix = "newest ";

/// By Learned::object_pattern().
using PlainState = std::map<std::string, PlainObjects>;

/// Uses only the patterns of `learned`. Throws history::BadEvent.
PlainState plain_state(const history::Snapshot& snapshot, const Learned& learned);

/// Empty if the state lacks the object or the path. @param of  PlainObjects::paths, exact or dates
template <class Values>
const Values& values_in(const PlainState& state, const std::string& object, const std::string& path,
                        std::map<std::string, Values> PlainObjects::* of) {
  static const Values none;
  return state.contains(object) && (state.at(object).*of).contains(path) ? (state.at(object).*of).at(path) : none;
}
inline const std::vector<std::string>& values_in(const PlainState& state, const std::string& object, const std::string& path) {
  return values_in(state, object, path, &PlainObjects::paths);
}

/// "data.conf" for the path "data.conf(lines)[]" of a Secret; "" for other paths. See SecretParts.
std::string whole_of_part(const std::string& object, const std::string& path);

/// Such a part of a value only says what must not be lacking.
bool may_be_added(std::string_view path);

/// Unlike other hashes of templates, it decides which pods get traffic. @param field  "RESOURCE PATH"
bool is_hash_in_selector(std::string_view field);

/// Kubernetes keeps such objects as a history or an index of others. They count only where a controller under test writes them.
bool is_bookkeeping(std::string_view resource, std::string_view namespace_name);

}  // namespace skidpad::operators
