#include "harness/driver/process/veth_pair.hpp"

#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <linux/rtnetlink.h>
#include <linux/veth.h>
#include <net/if.h>
#include <sched.h>
#include <sys/socket.h>

#include "harness/driver/process/network_device.hpp"

namespace skidpad::driver::process {
namespace {

constexpr char far_end[] = "switch";
constexpr int socket_queue_bytes = 16 << 20;

template <class Plain>
std::string netlink_bytes(const Plain& value) { return {reinterpret_cast<const char*>(&value), sizeof value}; }

std::string netlink_attribute(std::uint16_t type, const std::string& payload) {
  std::string bytes = netlink_bytes(rtattr{static_cast<std::uint16_t>(RTA_LENGTH(payload.size())), type}) + payload;
  bytes.resize(RTA_ALIGN(bytes.size()));
  return bytes;
}

/// The far end here, `device` in the namespace `home`.
Result<void> create_veth_pair(const std::string& device, const FileDescriptor& home) {
  const auto link_named = [](const std::string& name) { return netlink_bytes(ifinfomsg{}) + netlink_attribute(IFLA_IFNAME, name + '\0'); };
  const std::string peer = netlink_attribute(VETH_INFO_PEER, link_named(device) + netlink_attribute(IFLA_NET_NS_FD, netlink_bytes(home.get())));
  const std::string body = link_named(far_end) + netlink_attribute(IFLA_LINKINFO, netlink_attribute(IFLA_INFO_KIND, "veth") + netlink_attribute(IFLA_INFO_DATA, peer));
  const std::string request = netlink_bytes(nlmsghdr{static_cast<std::uint32_t>(NLMSG_LENGTH(body.size())), RTM_NEWLINK, NLM_F_REQUEST | NLM_F_ACK | NLM_F_CREATE | NLM_F_EXCL, 0, 0}) + body;
  struct {
    nlmsghdr header;
    nlmsgerr result;
  } answer{};
  const FileDescriptor kernel(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE));
  if (!kernel.open() || ::send(kernel.get(), request.data(), request.size(), 0) < 0 || ::recv(kernel.get(), &answer, sizeof answer, 0) < 0) return system_error("ask for a veth pair");
  if (answer.result.error != 0) return system_error("create a veth pair", -answer.result.error);
  return success();
}

Result<FileDescriptor> open_far_end(const std::string& device, const FileDescriptor& home) {
  switch_off_ipv6();
  TRY(create_veth_pair(device, home));
  TRY(bring_up(far_end));
  FileDescriptor frames(::socket(AF_PACKET, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  const auto set = [&frames](int level, int option, int value) { return ::setsockopt(frames.get(), level, option, &value, sizeof value) == 0; };
  if (!frames.open() || !set(SOL_PACKET, PACKET_VNET_HDR, 1)) return system_error("open a packet socket");
  set(SOL_PACKET, PACKET_QDISC_BYPASS, 1);  // the device's queue drops frames until the kernel has noticed the carrier
  if (!set(SOL_SOCKET, SO_RCVBUFFORCE, socket_queue_bytes)) set(SOL_SOCKET, SO_RCVBUF, socket_queue_bytes);
  set(SOL_SOCKET, SO_SNDBUF, socket_queue_bytes);
  sockaddr_ll place{};
  place.sll_family = AF_PACKET;
  place.sll_protocol = htons(ETH_P_ALL);
  place.sll_ifindex = static_cast<int>(::if_nametoindex(far_end));
  if (::bind(frames.get(), reinterpret_cast<const sockaddr*>(&place), sizeof place) != 0) return system_error("bind a packet socket");
  return frames;
}

}  // namespace

Result<FileDescriptor> open_veth_pair(const std::string& device) {
  const FileDescriptor home(::open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC));
  if (!home.open() || ::unshare(CLONE_NEWNET) != 0) return system_error("create a network namespace");
  Result<FileDescriptor> frames = open_far_end(device, home);
  if (::setns(home.get(), CLONE_NEWNET) != 0) return system_error("return to the machine's network namespace");
  return frames;
}

}  // namespace skidpad::driver::process
