/// @file request_tally.hpp
/// Counts what users ask of the machine provider, for whoever judges them later.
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
  /// A list of machine, verb, tries, failures; and of the longest unbroken row of failures how many seconds ago it began and ended:
  /// failing_since and failing_until.
  Json told(runtime::Instant now) const;

  /// @param body  of the request. One that repeats the last for the same program on that machine is no new exchange.
  void exchange_asked(const std::string& machine, const std::string& body, runtime::Instant now);
  /// It has taken effect, whatever the answer said.
  void exchange_done(const std::string& machine, const std::string& body, runtime::Instant now);
  /// A list of machine, program and image, in the order asked; and how many seconds ago: asked_ago and, if it took effect, done_ago.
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
  /// Null unless the last one for that program on that machine was for the same image.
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
