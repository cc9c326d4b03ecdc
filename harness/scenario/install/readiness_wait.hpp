/// @file readiness_wait.hpp
/// Waits for applied objects. It polls one at a time, so the cost grows with their number plus the waiting time, not with their product.
#pragma once

#include <deque>

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

/// @param pod  the pod's state, as text
bool tells_of_missing_image(const std::string& pod);

class ReadinessWait {
 public:
  /// @param field  of the scenario, for messages
  ReadinessWait(RunContext& run, std::string field, Instant due) : run_(run), field_(std::move(field)), due_(due) {}

  /// @param object  as the API has stored it
  void add(client::ResourceType type, Json object);
  /// Ends the run, naming what is stuck: at the time limit, or as soon as an object has failed or an image cannot be pulled.
  Task<void> until_ready();
  /// Returns after this time at the latest.
  Task<void> until_ready_or(Duration patience);
  /// Likewise, until each workload has created its pods.
  Task<void> until_pods_exist_or(Duration patience);

 private:
  struct Pending {
    client::ResourceType type;
    Json object;
    std::optional<Instant> lacks_image_since{};
    bool is_done = false;
  };
  Task<void> refresh(Pending& pending);
  Task<void> look_for_hopeless();
  Task<void> give_up(const Pending& pending, std::string how);

  RunContext& run_;
  std::string field_;
  Instant due_;
  std::deque<Pending> pending_;
  std::size_t looks_ = 0;
  bool has_told_crash_ = false;
};

}  // namespace skidpad::scenario
