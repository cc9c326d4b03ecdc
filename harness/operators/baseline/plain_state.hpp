/// @file plain_state.hpp
/// A snapshot without the values that only show when, where and how its state came about. A few runs can agree on such values by chance, so
/// they are not left to learning. UIDs and addresses are replaced with the names of the objects that have them, so a reference to a
/// predecessor still shows.
#pragma once

#include "harness/history/object_states.hpp"
#include "harness/operators/baseline/learned.hpp"

namespace skidpad::operators {

/// In Unix time.
struct PlainDate {
  std::int64_t at = 0, now = 0;  ///< `now` is the creation time of the newest object
  bool is_masked = false;  ///< otherwise it is a number, which may not be a date
};

/// All objects whose names match one pattern.
struct PlainObjects {
  std::int64_t count = 0;
  bool follows = false;  ///< as in Difference
  bool is_spare = false;  ///< a claim that a StatefulSet left behind
  std::map<std::string, std::vector<std::string>> paths;  ///< the values of each are sorted
  std::set<std::string> ticking;  ///< paths whose values keep changing
  bool is_written = false;  ///< by a controller under test
  /// By path: the unmasked values, unless they change by themselves. Among objects that no controller under test writes, only pods have an
  /// entry: their UID.
  std::map<std::string, std::multiset<std::string>> exact;
  std::map<std::string, std::vector<PlainDate>> dates;  ///< by path
  /// `in_order` has each path and value. `members` has the range of `in_order` that belongs to each object or list item, keyed by the
  /// items' path, or by "" for the objects.
  std::vector<std::pair<std::string, std::string>> in_order;
  std::map<std::string, std::vector<std::pair<std::size_t, std::size_t>>> members;
};

constexpr std::string_view uid_path = "metadata.uid";

/// This prefix plus a resource names a copy of each owner's highest-numbered revision, without its numbers.
constexpr std::string_view newest_revisions_prefix = "newest ";

/// By Learned::object_pattern().
using PlainState = std::map<std::string, PlainObjects>;

/// Uses only the patterns of `learned`. Throws history::BadEvent.
PlainState plain_state(const history::Snapshot& snapshot, const Learned& learned);

/// Empty if the state lacks the object or the path.
/// @param of  PlainObjects::paths, exact or dates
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

/// Whether the path is a part of a value that must not be missing, but may be added.
bool may_be_added(std::string_view path);

/// Whether the field is a template hash in a Service's selector. Unlike other template hashes, it decides which pods get traffic.
/// @param field  "RESOURCE PATH"
bool is_hash_in_selector(std::string_view field);

/// Kubernetes keeps such objects as a history or an index of others. They count only where a controller under test writes them.
bool is_bookkeeping(std::string_view resource, std::string_view namespace_name);

}  // namespace skidpad::operators
