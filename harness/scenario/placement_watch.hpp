/// @file placement_watch.hpp
/// Follows on which nodes the pods of each plane run, and records what changes (check/placement.hpp).
#pragma once

#include "harness/client/kubernetes/informer.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::scenario {

/// By its labels; "" for what is of no plane, as the network's and other people's pods beside the control plane's.
std::string plane_of_pod(const Json& pod);

class PlacementWatch {
 public:
  /// Both informers outlive it and have not started yet.
  PlacementWatch(runtime::Runtime& runtime, client::Informer& nodes, client::Informer& pods, history::Recorder& recorder, runtime::Instant start);

 private:
  void tell(const client::ObjectPointer& pod);
  void tell_gone(const client::ObjectPointer& pod);

  runtime::Runtime& runtime_;
  client::Informer& nodes_;
  client::Informer& pods_;
  history::Recorder& recorder_;
  runtime::Instant start_;
  std::map<std::string, Json> told_;  ///< by pod
};

}  // namespace skidpad::scenario
