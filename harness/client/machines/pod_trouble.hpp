/// @file pod_trouble.hpp
/// A fault of one pod or of its volume, which leaves the rest of its node alone.
#pragma once

#include <cstdint>
#include <vector>

#include "harness/client/machines/link_rule.hpp"

namespace skidpad::client::machines {

/// Which of a pod's packets a rule is for.
struct PodPackets {
  std::string address;  ///< the pod's
  bool inbound = false;
  std::vector<std::string> peers{};   ///< the addresses at the other end; empty for all
  std::vector<std::string> spared{};  ///< addresses that are exempt
  std::uint16_t port = 0;             ///< TCP and UDP destination port; 0 for all packets
  friend bool operator==(const PodPackets&, const PodPackets&) = default;
};

struct PodTrouble {
  enum class Kind : std::uint8_t {
    network,
    volume_full,
    volume_failing,  ///< every access fails; the volume must be remounted afterwards
    volume_lost,     ///< the volume is permanently replaced by an empty one
    slow_syncs,
    throttled
  };
  std::string id;  ///< a new fault with the same ID replaces this one
  Kind kind = Kind::network;
  PodPackets packets{};
  LinkRule rule{};
  std::string volume{};              ///< the volume's handle
  std::vector<std::int64_t> pids{};  ///< PIDs on the machine; includes their descendants
  Duration sync_delay{};
  Ratio load{0, 1};  ///< the share of the time in which the processes may not run
  friend bool operator==(const PodTrouble&, const PodTrouble&) = default;
};

enum class PodTroubleStep : std::uint8_t {
  check,  ///< changes nothing; the error `unsupported` says why the fault cannot be injected
  begin,
  look,  ///< checks independently that the fault has taken effect
  end    ///< does nothing if it has not begun
};

struct PodTroubleRequest {
  PodTroubleStep step = PodTroubleStep::check;
  PodTrouble trouble;
};

Json to_json(const PodTroubleRequest& request);
Result<PodTroubleRequest> pod_trouble_request_from_json(const Json& json);

}  // namespace skidpad::client::machines
