/// @file activity.hpp
/// Separates object changes that count as work from those that go on forever in a cluster at rest. Pure.
/// These do not count as work: a new timestamp outside of `spec`; a counter or message that keeps taking new values while nothing else
/// happens; and a status that changes and changes back within `moment`, as it does at each retry.
#pragma once

#include <map>
#include <set>

#include "harness/client/kubernetes/object.hpp"

namespace skidpad::operators {

/// Objects are named "RESOURCE [NAMESPACE/]NAME". Times are run times.
class Activity {
 public:
  using Duration = runtime::Duration;
  /// Changes that are closer together belong to one reconcile.
  static constexpr Duration moment = std::chrono::milliseconds(500);

  void begin_step(Duration now);
  /// Notes a change that is certainly work. @param what  such as "created"
  void note(Duration now, const std::string& object, const std::string& what);
  void note_update(Duration now, const std::string& object, const client::ObjectPointer& before, const client::ObjectPointer& after);
  /// Decides, for the status changes that have had time to change back, whether they were work.
  void advance(Duration now);

  /// A status has changed, and may yet change back.
  bool is_undecided() const { return !bursts_.empty(); }
  Duration worked_at() const { return worked_at_; }
  /// The last change that may have been work.
  Duration stirred_at() const { return std::max(stirred_at_, worked_at_); }
  /// The time of the last work that had not already occurred several times in this step.
  Duration progressed_at() const { return progressed_at_; }
  const std::string& last_object() const { return last_object_; }
  const std::string& last_change() const { return last_change_; }
  /// The object's timestamps and counters that keep changing, as JSON pointers.
  std::vector<std::string> ticking(const std::string& object) const;

 private:
  struct Burst {
    client::ObjectPointer before, after;
    Duration first{}, last{};
  };
  /// The old and the new value, by JSON pointer.
  using Fields = std::map<std::string, std::pair<Json, Json>>;

  Fields changed_fields(const std::string& object, const Json& before, const Json& after);
  void weigh(Duration time, const std::string& object, const Fields& fields);
  void count(Duration time, const std::string& object, const std::string& what);

  std::map<std::string, Burst> bursts_;
  std::map<std::string, std::set<std::string>> times_, counters_;  ///< the fields that keep changing, by object
  std::map<std::string, std::set<std::string>> values_;            ///< the values of each possible counter since the last other work
  std::map<std::string, int> repeats_;
  Duration stirred_at_{}, worked_at_{}, progressed_at_{};
  std::string last_object_, last_change_;
};

}  // namespace skidpad::operators
