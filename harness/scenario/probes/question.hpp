/// @file question.hpp
/// One attempt of a probe, for each kind. Its errors may contain secrets until they have been through the Redactor.
#pragma once

#include "harness/scenario/probes/secrets.hpp"
#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario::probes {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;

inline constexpr std::size_t answer_bytes_max = 32 << 20;

/// What a question works with. All of it outlives the question.
struct Setting {
  RunContext& run;
  const Probe& probe;
  std::size_t index;  ///< among the scenario's probes
  Redactor& secrets;

  Duration timeout() const { return run.plan.resolved(probe.timeout); }
  /// An error that is blamed on the scenario if the probe has never succeeded: immediately for `invalid`, and after a while for
  /// `not_found`. With `unsupported`, the run is not applicable. @param key  the probe's key to blame; "" for the whole probe
  Error blame(ErrorCode code, const std::string& key, std::string what) const;
};

/// The scenario's field that an error blames; "" if none.
std::string blamed_field(const Error& error);

class Question {
 public:
  virtual ~Question() = default;
  /// For people: what is asked.
  virtual std::string subject() const = 0;
  /// The caller limits its time.
  virtual Task<Result<void>> ask() = 0;
  /// Asks the endpoints of its Service one by one, each within this time. The error names the first that fails.
  virtual Task<Result<void>> ask_each_endpoint(Duration /*patience*/) { co_return runtime::success(); }
};

/// `contains` and `matches`. The error does not quote the text. @param what  "the body"
Result<void> check_match(const Probe& probe, const std::string& what, std::string_view text);

/// For http, promql and tcp.
std::unique_ptr<Question> make_server_question(Setting setting);
std::unique_ptr<Question> make_dns_question(Setting setting);
std::unique_ptr<Question> make_metrics_question(Setting setting);
std::unique_ptr<Question> make_command_question(Setting setting);

}  // namespace skidpad::scenario::probes
