/// @file process_log.hpp
/// Records for a trial when the containers of its controllers end, and what they have printed.
/// Promise: each instance of a container gets one `controller_output`, with a gap if its log could not be read in time or is too long.
/// Limits: if a pod is removed, or lost with its node, the lines since the last read are missing without a gap. Where a fault can do that, reads are 2 s apart.
#pragma once

#include "harness/history/object_states.hpp"
#include "harness/scenario/rest/recorded_form.hpp"
#include "harness/scenario/run_context.hpp"

namespace skidpad::scenario {

class ProcessLog {
 public:
  ProcessLog(RunContext& run, const RecordedForm& form) : run_(run), form_(form) {}

  /// At each change of a controller's pod.
  void see(const std::string& controller, const Json& pod);
  /// Reads the logs that are still open, and records all.
  Task<void> finish();

 private:
  struct Instance {
    history::ControllerOutput output;
    std::string namespace_name;
    bool has_ended = false;
    std::int64_t age = 0;  ///< a kubelet serves 0, the newest, and 1, the previous one
  };

  void note_exit(Instance& instance, const Json& terminated);
  Task<void> read(Instance& instance);
  Task<void> keep_reading(Instance& instance);
  bool has_pod(const Instance& instance) const;

  RunContext& run_;
  const RecordedForm& form_;
  std::map<std::tuple<std::string, std::string, std::int64_t>, Instance> instances_;  ///< by pod, container and restartCount
  bool is_finished_ = false;
};

}  // namespace skidpad::scenario
