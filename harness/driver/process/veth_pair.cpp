#include "harness/driver/process/veth_pair.hpp"

#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <net/if.h>
#include <sched.h>
#include <sys/socket.h>

#include "harness/driver/process/network_device.hpp"
#include "harness/runtime/real/netlink.hpp"

namespace skidpad::driver::process {
namespace {

constexpr char far_end[] = "switch";
constexpr int socket_queue_bytes = 16 << 20;

Result<FileDescriptor> open_far_end(const std::string& device, const FileDescriptor& home) {
  switch_off_ipv6();
  TRY(runtime::netlink::create_veth_pair(far_end, device, home.get()));
  TRY(bring_up(far_end));
  FileDescriptor frames(::socket(AF_PACKET, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  const auto set = [&frames](int level, int option, int value) {
    return ::setsockopt(frames.get(), level, option, &value, sizeof value) == 0;
  };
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
