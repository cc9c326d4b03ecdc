/// @file request_tally.hpp
/// Counts the requests that users make to the machine provider, so that they can be judged later.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/runtime/json.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::machines {

class RequestTally {
 public:
  /// @param verb  create, delete, power, reinstall or exchange
  void note(const std::string& machine, const std::string& verb, bool done, runtime::Instant now);
  /// A list of entries with machine, verb, tries and failures. failing_since and failing_until say how many seconds ago the longest streak
  /// of failures began and ended.
  Json told(runtime::Instant now) const;

  /// @param body  the request's body. A repeat of the last request for the same program on that machine is not counted again.
  void exchange_asked(const std::string& machine, const std::string& body, runtime::Instant now);
  /// The replacement has taken effect, whatever the response said.
  void exchange_done(const std::string& machine, const std::string& body, runtime::Instant now);
  /// A list of entries with machine, program and image, in request order. asked_ago and, if it took effect, done_ago are in seconds.
  Json exchanges(runtime::Instant now) const;

  /// @param what  such as "power off". A retry within a second is no new action.
  void acted(const std::string& machine, const std::string& what, runtime::Instant now);
  /// A list of machine, what and ago_ms; null if there were too many to keep.
  Json actions(runtime::Instant now) const;

 private:
  struct Action {
    std::string machine, what;
    runtime::Instant asked{};
  };
  static constexpr std::size_t actions_max = 20'000;
  std::vector<Action> actions_;

  struct Exchange {
    std::string machine, program, image;
    runtime::Instant asked{};
    std::optional<runtime::Instant> done{};
  };
  static Exchange exchange_in(const std::string& machine, const std::string& body);
  /// The last request for that program on that machine, if it was for the same image; otherwise null.
  Exchange* repeated_by(const Exchange& exchange);

  struct Row {
    runtime::Instant begin{};
    runtime::Instant end{};
  };
  struct Asked {
    std::int64_t tries = 0;
    std::int64_t failures = 0;
    bool failing = false;
    Row current;
    Row longest;
  };
  std::map<std::pair<std::string, std::string>, Asked> asked_;  ///< by machine and verb
  std::vector<Exchange> exchanges_;
};

}  // namespace skidpad::machines
