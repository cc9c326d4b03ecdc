#include "harness/driver/process/pod_wire.hpp"

#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <linux/ip.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <poll.h>
#include <sched.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstring>

#include "harness/driver/process/network_device.hpp"
#include "harness/runtime/real/netlink.hpp"

namespace skidpad::driver::process {
namespace {

constexpr std::size_t wire_packets_waiting_max = 40'000;

Instant wire_now() { return Instant{std::chrono::steady_clock::now().time_since_epoch()}; }

std::set<std::uint32_t> address_numbers(const std::vector<std::string>& addresses) {
  std::set<std::uint32_t> numbers;
  for (const std::string& address : addresses) numbers.insert(::inet_addr(address.c_str()));
  return numbers;
}

std::uint64_t inode_at(const std::string& path) {
  struct stat facts{};
  return ::stat(path.c_str(), &facts) == 0 ? facts.st_ino : 0;
}

/// Adds the route in front of an existing equal route.
Result<void> prepend_route(const std::string& to, unsigned char prefix_bits, const std::string& device, const std::string& source) {
  using namespace runtime::netlink;
  const rtmsg route{AF_INET, prefix_bits, 0, 0, RT_TABLE_MAIN, RTPROT_BOOT, RT_SCOPE_LINK, RTN_UNICAST, 0};
  const std::string addresses =
      attribute(RTA_DST, bytes(::inet_addr(to.c_str()))) + attribute(RTA_PREFSRC, bytes(::inet_addr(source.c_str())));
  return request(RTM_NEWROUTE, NLM_F_CREATE, bytes(route) + addresses + attribute(RTA_OIF, bytes(::if_nametoindex(device.c_str()))),
                 "add a route to " + to);
}

Result<void> within_network(const std::string& network, const std::function<Result<void>()>& work) {
  Result<void> done = success();
  std::thread([&] {
    const FileDescriptor space(::open(network.c_str(), O_RDONLY | O_CLOEXEC));
    if (space.open() && ::setns(space.get(), CLONE_NEWNET) == 0) done = work();
    else done = system_error("enter " + network);
  }).join();
  return done;
}

}  // namespace

bool PodWire::Rule::matches(std::string_view packet) const {
  iphdr header{};
  if (packet.size() < sizeof header) return false;
  std::memcpy(&header, packet.data(), sizeof header);
  const std::uint32_t peer = inbound ? header.saddr : header.daddr;
  if (header.version != 4 || spared.contains(peer) || (!peers.empty() && !peers.contains(peer))) return false;
  if (port == 0) return true;
  const std::size_t at = (header.ihl * std::size_t{4}) + 2;
  if ((header.protocol != IPPROTO_TCP && header.protocol != IPPROTO_UDP) || packet.size() < at + 2) return false;
  return packet.substr(at, 2) == runtime::netlink::bytes(htons(port));
}

Result<void> PodWire::End::open(const std::string& name) {
  device = FileDescriptor(::open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC));
  socket = FileDescriptor(::socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  ifreq request{};
  name.copy(request.ifr_name, IFNAMSIZ - 1);
  request.ifr_flags = IFF_TUN | IFF_NO_PI;
  if (::ioctl(device.get(), TUNSETIFF, &request) != 0) return system_error("make TUN device " + name);
  return bring_up(name);
}

Result<std::unique_ptr<PodWire>> PodWire::open(const PodWireEnds& ends) {
  std::unique_ptr<PodWire> wire(new PodWire);
  wire->ends_ = ends;
  wire->network_inode_ = inode_at(ends.pod_network);
  wire->stop_ = FileDescriptor(::eventfd(0, EFD_CLOEXEC));
  const std::string device = "tun" + std::to_string(ntohl(::inet_addr(ends.pod_address.c_str())));
  const auto on_node = [&]() -> Result<void> {
    TRY(wire->node_.open(device));
    TRY(runtime::netlink::switch_on(device, IPV4_DEVCONF_FORWARDING));
    return prepend_route(ends.pod_address, 32, device, ends.node_address);
  };
  const auto in_pod = [&]() -> Result<void> {
    TRY(wire->pod_.open(device));
    for (const char* half : {"0.0.0.0", "128.0.0.0"}) TRY(prepend_route(half, 1, device, ends.pod_address));
    return prepend_route(ends.node_address, 32, device, ends.pod_address);
  };
  TRY(within_network(ends.node_network, on_node));
  TRY(within_network(ends.pod_network, in_pod));
  wire->thread_ = std::thread([self = wire.get()] { self->run(); });
  return wire;
}

PodWire::~PodWire() {
  ::eventfd_write(stop_.get(), 1);
  if (thread_.joinable()) thread_.join();
}

bool PodWire::leads_to(const std::string& pod_network) const { return inode_at(pod_network) == network_inode_; }

void PodWire::set_rule(const client::machines::PodTrouble& trouble) {
  const client::machines::PodPackets& it = trouble.packets;
  Rule rule{it.inbound, address_numbers(it.peers), address_numbers(it.spared), it.port, LinkStream(0, {trouble.id, ""})};
  rule.stream.set_rule(trouble.rule);
  const std::lock_guard lock(mutex_);
  if (const auto known = rules_.find(trouble.id); known != rules_.end()) rule.stream = known->second.stream;  // only its peers change
  rules_.insert_or_assign(trouble.id, std::move(rule));
}

void PodWire::remove_rule(const std::string& id) {
  const std::lock_guard lock(mutex_);
  rules_.erase(id);
}

std::uint64_t PodWire::packets_hit(const std::string& id) const {
  const std::lock_guard lock(mutex_);
  const LinkCounters counted = rules_.contains(id) ? rules_.at(id).stream.counters() : LinkCounters();
  return counted.dropped_by_cut + counted.lost + counted.duplicated + counted.reordered + counted.delayed + counted.limited;
}

void PodWire::send_samples(const client::machines::PodPackets& packets) const {
  constexpr int samples = 10;
  constexpr std::uint16_t discard_port = 9;
  if (packets.inbound && !packets.peers.empty()) return;
  const std::string& peer = packets.peers.empty() ? ends_.node_address : packets.peers.front();
  const sockaddr_in to{.sin_family = AF_INET,
                       .sin_port = htons(packets.port == 0 ? discard_port : packets.port),
                       .sin_addr = {::inet_addr((packets.inbound ? ends_.pod_address : peer).c_str())},
                       .sin_zero = {}};
  for (int sent = 0; sent < samples; ++sent) {
    ::sendto((packets.inbound ? node_ : pod_).socket.get(), "", 1, 0, reinterpret_cast<const sockaddr*>(&to), sizeof to);
  }
}

void PodWire::pass_on(bool inbound, std::string_view packet) {
  LinkStream::Fate fate{.count = 1, .due = {wire_now()}};
  const std::lock_guard lock(mutex_);
  for (auto& [id, rule] : rules_) {
    if (rule.inbound != inbound || !rule.matches(packet)) continue;
    const LinkStream::Fate next = rule.stream.decide(fate.due[0], packet.size());
    // Later rules count a dropped packet too, because their witnesses wait for one.
    if (next.count == 0 || fate.count == 0) fate.count = 0;
    else fate = {.count = std::max(fate.count, next.count), .due = {next.due[0]}};
  }
  for (std::size_t copy = 0; copy < fate.count && waiting_.size() < wire_packets_waiting_max; ++copy) {
    waiting_.emplace(fate.due[0], Waiting{(inbound ? pod_ : node_).device.get(), std::string(packet)});
  }
}

void PodWire::run() {
  constexpr int packets_per_turn = 64;
  sigset_t all;
  ::sigfillset(&all);
  ::pthread_sigmask(SIG_BLOCK, &all, nullptr);
  std::array<pollfd, 3> watched{{{node_.device.get(), POLLIN, 0}, {pod_.device.get(), POLLIN, 0}, {stop_.get(), POLLIN, 0}}};
  std::array<char, 2048> packet{};
  while (watched[2].revents == 0) {
    const auto left =
        std::chrono::ceil<std::chrono::milliseconds>(waiting_.empty() ? Duration::zero() : waiting_.begin()->first - wire_now());
    ::poll(watched.data(), watched.size(), waiting_.empty() ? -1 : std::max(0, static_cast<int>(left.count())));
    for (pollfd& end : std::span(watched).first(2)) {
      for (int count = 0; end.revents != 0 && count < packets_per_turn; ++count) {
        const ssize_t size = ::read(end.fd, packet.data(), packet.size());
        if (size < 0 && errno != EAGAIN) end.fd = -1;  // the device has gone with its network
        if (size < 0) break;
        pass_on(&end == watched.data(), {packet.data(), static_cast<std::size_t>(size)});
      }
    }
    for (const Instant now = wire_now(); !waiting_.empty() && waiting_.begin()->first <= now; waiting_.erase(waiting_.begin())) {
      const Waiting& due = waiting_.begin()->second;
      (void)!::write(due.device, due.packet.data(), due.packet.size());
    }
  }
}

}  // namespace skidpad::driver::process
