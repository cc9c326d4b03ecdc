/// @file placement_watch.hpp
/// Follows on which nodes the pods of each plane run, and records what changes.
#pragma once

#include "harness/client/kubernetes/informer.hpp"
#include "harness/scenario/change_log.hpp"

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

  client::Informer& nodes_;
  client::Informer& pods_;
  ChangeLog log_;
};

}  // namespace skidpad::scenario
