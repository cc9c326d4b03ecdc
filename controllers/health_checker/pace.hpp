/// @file pace.hpp
/// How often the health checker works on one object, and how it tries again.
#pragma once

#include "controllers/health_checker/settings.hpp"
#include "harness/client/kubernetes/work_queue.hpp"

namespace skidpad::controllers::health_checker {

/// Work that hangs is given up after this time, and tried again.
inline constexpr Duration reconcile_time_max = std::chrono::seconds(10);

inline client::WorkQueueOptions queue_options(std::string name) {
  return {
      .name = std::move(name), .backoff_first = std::chrono::milliseconds(50), .backoff_max = std::chrono::seconds(5), .has_jitter = true};
}

/// True for the one failure that deserves an Event: earlier ones may be transient, and later ones add nothing.
inline bool is_lasting_failure(const client::WorkQueue& queue, const std::string& key) { return queue.requeue_count(key) % 64 == 6; }

/// The pause grows with the work, so a stream of changes takes a bounded share of a core.
inline Duration pause_after(std::size_t items) { return std::chrono::microseconds(500) * static_cast<std::int64_t>(items); }

/// Each reconcile of a check costs a credit. A check that spends over 1000 in 120 s backs off until that time is over (behaviour H12).
class Credits {
 public:
  /// @return  the minimum pause before the next reconcile
  Duration spend(runtime::Instant now) {
    if (spent_ == 0 || now - since_ >= std::chrono::seconds(120)) {
      since_ = now;
      spent_ = 0;
    }
    return ++spent_ > 1000 ? std::chrono::seconds(2) : Duration::zero();
  }

 private:
  runtime::Instant since_{};
  int spent_ = 0;
};

}  // namespace skidpad::controllers::health_checker
