/// @file process_log.hpp
/// Records for a trial when the containers of its controllers end, and what they have printed.
/// Promise: each instance of a container gets one `controller_output`, with a gap if its log could not be read in time or is too long.
/// Limits: a log that was being streamed when a fault stopped its machine counts as complete, although lines in transit are lost. A log
/// also counts as complete if an API server closes its stream normally while the pod is being deleted.
#pragma once

#include "harness/history/object_states.hpp"
#include "harness/operators/running/recorded_form.hpp"
#include "harness/scenario/running/run_context.hpp"

namespace skidpad::operators {

using runtime::Task;

class ProcessLog {
 public:
  ProcessLog(scenario::RunContext& run, const RecordedForm& form) : run_(run), form_(form) {}

  /// Call this at each change of a controller's pod.
  void see(const std::string& controller, const Json& pod);
  void note_fault(const history::FaultInterval& fault);
  /// Reads the logs that are still open, and records all logs.
  Task<void> finish();

 private:
  struct Instance {
    history::ControllerOutput output;
    std::string namespace_name, node;
    std::string streamed{};  ///< in case the log cannot be read afterwards
    bool has_ended = false, is_followed = false, is_deleting = false, is_streaming = false;
    bool has_stream_ended = false, has_machine_stopped = false;  ///< ended normally with its pod; stopped during a stream
    std::int64_t age = 0;  ///< a kubelet serves 0, the newest, and 1, the previous one
  };

  void note_exit(Instance& instance, const Json& terminated);
  Task<void> read(Instance& instance);
  Task<runtime::Result<void>> stream(Instance& instance);
  Task<void> follow(Instance& instance);
  void take_lines(const std::string& log, history::ControllerOutput& output) const;
  bool has_pod(const Instance& instance) const;

  scenario::RunContext& run_;
  const RecordedForm& form_;
  std::map<std::tuple<std::string, std::string, std::int64_t>, Instance> instances_;  ///< by pod, container and restartCount
  bool is_finished_ = false;
};

}  // namespace skidpad::operators
