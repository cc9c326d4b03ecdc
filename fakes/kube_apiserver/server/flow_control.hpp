/// @file flow_control.hpp
/// Which FlowSchema a request falls under, and which priority level that names: what the X-Kubernetes-PF-* headers of an answer tell.
/// Not modelled: queues and limits of the levels. No request waits or is refused for its level.
#pragma once

#include <unordered_map>

#include "fakes/kube_apiserver/access/authorizer.hpp"
#include "fakes/kube_apiserver/server/request_info.hpp"

namespace skidpad::fakes::kube_apiserver {

/// The levels and schemas every cluster starts with. Source: v1.32's built-in configuration.
std::vector<Json> bootstrap_flow_control();
/// What the cluster cannot do without stays as it was made: the levels and schemas "exempt" and "catch-all".
void check_fixed_flow_control(const Json& object, const Resource& resource, FieldErrors& errors);

class FlowControl {
 public:
  explicit FlowControl(Store& store) : store_(store) {}
  struct Flow {
    std::int64_t precedence = 0;
    std::string schema_uid;
    std::string level_uid;
    std::array<std::string, 2> names;  ///< of both
    ObjectPtr schema;
  };
  /// The first schema that fits, by precedence and name; null while there is none.
  const Flow* flow_of(const User& user, const RequestInfo& info);

 private:
  void read_schemas();
  Store& store_;
  std::vector<Flow> flows_;
  std::unordered_map<std::string, const Flow*> found_;  ///< by who asked for what: the same few ask for the same all the time
  std::pair<std::uint64_t, std::uint64_t> read_at_ = {UINT64_MAX, 0};  ///< positions in both event streams
};

}  // namespace skidpad::fakes::kube_apiserver
