/// @file pod_wire.hpp
/// Routes all packets of one pod through this process, where rules drop, delay or duplicate them. It adds a TUN device to the pod and one
/// to its node, whose routes take precedence over those of the pod's veth pair.
/// Promise: devices and routes vanish with this object, and with this process.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <thread>

#include "harness/client/machines/pod_trouble.hpp"
#include "harness/driver/process/link_stream.hpp"
#include "harness/driver/process/system_call.hpp"

namespace skidpad::driver::process {

struct PodWireEnds {
  std::string pod_network, node_network;  ///< files of the namespaces
  std::string pod_address, node_address;
};

class PodWire {
 public:
  static Result<std::unique_ptr<PodWire>> open(const PodWireEnds& ends);
  PodWire(const PodWire&) = delete;
  PodWire& operator=(const PodWire&) = delete;
  ~PodWire();

  /// Rules are applied to a packet one after the other.
  void set_rule(const client::machines::PodTrouble& trouble);
  void remove_rule(const std::string& id);
  /// How many packets that rule has changed.
  std::uint64_t packets_hit(const std::string& id) const;
  /// Sends datagrams that match the rule, because an idle pod sends none. Does nothing for an inbound rule that names specific peers.
  void send_samples(const client::machines::PodPackets& packets) const;
  /// False once the pod's network has been replaced by another of the same address.
  bool leads_to(const std::string& pod_network) const;

 private:
  struct End {
    FileDescriptor device, socket;
    /// In the calling thread's network.
    Result<void> open(const std::string& name);
  };
  struct Rule {
    bool inbound;
    std::set<std::uint32_t> peers, spared;
    std::uint16_t port;
    LinkStream stream;
    bool matches(std::string_view packet) const;
  };
  struct Waiting {
    int device;
    std::string packet;
  };

  PodWire() = default;
  void run();
  void pass_on(bool inbound, std::string_view packet);

  PodWireEnds ends_;
  std::uint64_t network_inode_ = 0;
  End pod_, node_;
  FileDescriptor stop_;
  mutable std::mutex mutex_;  ///< guards the rules
  std::map<std::string, Rule> rules_;
  std::multimap<Instant, Waiting> waiting_;
  std::thread thread_;
};

}  // namespace skidpad::driver::process
