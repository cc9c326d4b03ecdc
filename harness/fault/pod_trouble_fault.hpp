/// @file pod_trouble_fault.hpp
/// Base class for faults that hit individual pods. They ask the machine provider to apply each PodTrouble, and apply it again when pods or
/// containers are replaced.
/// Limits: a new pod or container is unaffected until its status is reported, and for up to half a second more.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

using client::machines::PodTrouble;
using client::machines::PodTroubleStep;

struct PlacedTrouble {
  std::string machine;
  std::string title;  ///< "pod shop/db-0"
  PodTrouble trouble;
  friend bool operator==(const PlacedTrouble&, const PlacedTrouble&) = default;
};
using PlacedTroubles = std::vector<PlacedTrouble>;

class PodTroubleFault : public Fault {
 public:
  Task<Result<void>> check() override;
  Task<Result<void>> inject() override;
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override;
  bool wears_off() const override { return true; }
  Task<void> uphold() override;
  std::string left_changed() const override;
  Task<Confirmation> witness() override;

 protected:
  enum class Proof : std::uint8_t {
    each,  ///< every PodTrouble must be seen to take effect
    any
  };
  /// @param witness  the name of the witness
  PodTroubleFault(const Order& order, std::string witness, Proof proof)
      : scene_(order.scene), pods_now_(order.pods_now), witness_(std::move(witness)), proof_(proof) {}

  /// The PlacedTroubles for the pods in their current state. Skips a pod that has nothing to hit yet.
  virtual Task<Result<PlacedTroubles>> wanted(std::vector<client::ObjectPointer> pods) = 0;
  /// @param part  distinguishes several PodTroubles of one pod
  PlacedTrouble placed(const Json& pod, const std::string& part, PodTrouble trouble) const;

  Scene scene_;
  PodsNow pods_now_;

 private:
  Task<Result<PlacedTroubles>> wanted_at_first();
  Task<Result<void>> bring_about(PlacedTroubles troubles);
  Task<Result<void>> renew();

  std::string witness_, last_error_;
  Proof proof_;
  std::map<std::string, PlacedTrouble> begun_;  ///< by ID; added before the request is sent
  std::set<std::string> unsure_;                ///< IDs whose request has not succeeded
  std::set<std::string> first_pods_, later_pods_;
  runtime::Instant next_renewal_{};
};

/// The key `scope`, for kinds that hit either pods or their nodes.
Key pod_scope();
/// For FaultType::falls_back_to_nodes.
inline bool any_pod(const Json& /*pod*/) { return true; }
bool runs_etcd(const Json& pod);
/// Whether skidpad's own kubelet runs the pod.
bool has_our_kubelet(const Json& pod);

}  // namespace skidpad::fault
