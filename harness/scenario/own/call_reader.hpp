/// @file call_reader.hpp
/// Extracts what the judges need from the bodies of a controller's calls. Reads JSON and protobuf.
/// Limits: a truncated or compressed body gives no information, and a write then counts as a change.
#pragma once

#include <functional>

#include "harness/history/controller_calls.hpp"

namespace skidpad::scenario {

class ClusterView;

/// "cordon", and "taint KEY" for each taint that keeps pods away and that Kubernetes does not set by itself.
std::vector<std::string> marks_of_node(const Json& node);

/// One for each controller: it remembers the resource versions that earlier calls showed.
class CallReader {
 public:
  struct Cluster {
    std::function<bool(const std::string& name)> has_node;
    std::function<std::string(const std::string& namespace_name, const std::string& pod)> node_of_pod;
  };
  explicit CallReader(Cluster cluster) : cluster_(std::move(cluster)) {}
  /// The view outlives the reader.
  explicit CallReader(const ClusterView& view);

  /// Whether read() looks at the bodies of a call with this verb, resource and status.
  static bool needs_bodies(const history::ControllerCall& call) {
    return call.is_write() || call.status == 403 || (call.is_of_lease() && call.verb == "get");
  }
  /// Adds the fields that come from the bodies, and the name of a created object. @param answer  of the API server; "" for an injected one
  void read(history::ControllerCall& call, std::string_view request, std::string_view answer);

 private:
  std::string node_in_name(const std::string& name) const;
  std::string node_concerned(const history::ControllerCall& call, const Json& object) const;
  std::optional<bool> has_changed(const history::ControllerCall& call, const Json& sent, const Json& stored);

  Cluster cluster_;
  std::map<std::string, std::string> versions_;  ///< by object
};

}  // namespace skidpad::scenario
