/// @file reconcile.hpp
/// What the controllers' loops share: a deadline and metrics for each reconcile, and a backoff after errors (behaviours O5 and O7).
#pragma once

#include "harness/client/metrics.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers {

/// Each call has a shorter timeout of its own; the longest is for defragmenting a large etcd. This ends a reconcile whose calls add up.
inline constexpr runtime::Duration reconcile_deadline = std::chrono::minutes(30);

/// @param error  null after a success
void measure_reconcile(client::Metrics& metrics, const char* controller, runtime::Duration took, const runtime::Error* error);

/// Stops the reconcile at the deadline, with the error timeout. Records its duration, and the reason of a failure.
template <class T>
runtime::Task<runtime::Result<T>> run_reconcile(runtime::Clock& clock, client::Metrics& metrics, const char* controller,
                                                runtime::Task<runtime::Result<T>> reconcile,
                                                runtime::Duration deadline = reconcile_deadline) {
  const runtime::Instant began = clock.now();
  auto result = co_await runtime::with_timeout(clock, deadline, std::move(reconcile), "reconciling");
  measure_reconcile(metrics, controller, clock.now() - began, result ? nullptr : &result.error());
  co_return result;
}

/// The delays after consecutive errors. They double from `first` to `last`, and jitter adds up to half. None exceeds five minutes.
class ErrorBackoff {
 public:
  ErrorBackoff(runtime::Duration first, runtime::Duration last) : first_(first), last_(last) {}
  runtime::Duration next(runtime::Random& random);
  void reset() { failures_ = 0; }
  /// The calls of next() since the last reset.
  std::size_t failures() const { return failures_; }

 private:
  runtime::Duration first_, last_, wait_{};
  std::size_t failures_ = 0;
};

}  // namespace skidpad::controllers
