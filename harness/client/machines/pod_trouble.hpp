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
  std::vector<std::string> spared{};  ///< addresses that are not meant
  std::uint16_t port = 0;             ///< the destination's, of TCP and UDP; 0 for all packets
  friend bool operator==(const PodPackets&, const PodPackets&) = default;
};

struct PodTrouble {
  enum class Kind : std::uint8_t {
    network,
    volume_full,
    volume_failing,  ///< every access fails. Whoever has the volume mounted must mount it again afterwards
    volume_lost,     ///< it is replaced by an empty one, for good
    slow_syncs,
    throttled
  };
  std::string id;  ///< another trouble of this ID takes its place
  Kind kind = Kind::network;
  PodPackets packets{};
  LinkRule rule{};
  std::string volume{};              ///< its handle
  std::vector<std::int64_t> pids{};  ///< on the machine; their descendants are meant too
  Duration sync_delay{};
  Ratio load{0, 1};  ///< the share of the time in which the processes may not run
  friend bool operator==(const PodTrouble&, const PodTrouble&) = default;
};

enum class PodTroubleStep : std::uint8_t {
  check,  ///< changes nothing; `unsupported` says why it cannot be made
  begin,
  look,  ///< whether it is felt, by another way than it was made
  end    ///< does nothing if it has not begun
};

struct PodTroubleRequest {
  PodTroubleStep step = PodTroubleStep::check;
  PodTrouble trouble;
};

Json to_json(const PodTroubleRequest& request);
Result<PodTroubleRequest> pod_trouble_request_from_json(const Json& json);

}  // namespace skidpad::client::machines
