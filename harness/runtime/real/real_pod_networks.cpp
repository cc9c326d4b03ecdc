// The PodNetworks of RealNetwork. A veth pair joins a pod to its node, which routes for it and answers ARP in its name.
// The node's settings are changed over netlink, because its /proc/sys is read-only.
#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/ip.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <sched.h>
#include <sys/mount.h>
#include <unistd.h>

#include <fstream>
#include <thread>

#include "harness/runtime/real/file_descriptor.hpp"
#include "harness/runtime/real/netlink.hpp"
#include "harness/runtime/real/real_network.hpp"
#include "harness/runtime/real/socket.hpp"

namespace skidpad::runtime {
namespace {
namespace pod_wiring {

using netlink::attribute;
using netlink::bytes;

constexpr char uplink[] = "eth0";  // of nodes and of pods
constexpr char own_namespace[] = "/proc/thread-self/ns/net";

Error failed(std::string_view call) { return Error(ErrorCode::io, failed_call(call, errno)); }
std::string address_bytes(const std::string& address) { return bytes(::inet_addr(address.c_str())); }
std::string index_bytes(const std::string& device) { return bytes(::if_nametoindex(device.c_str())); }
/// The node's end of a pod's veth pair.
std::string device_of(const std::string& address) { return "veth" + std::to_string(ntohl(::inet_addr(address.c_str()))); }

/// Runs the work in a separate thread, so that the caller stays in its namespaces.
Result<void> in_own_thread(const std::function<Result<void>()>& work) {
  Result<void> result = success();
  std::thread([&] { result = work(); }).join();
  return result;
}

Result<void> bring_up(const std::string& device) {
  ifinfomsg link{};
  link.ifi_flags = link.ifi_change = IFF_UP;
  return netlink::request(RTM_SETLINK, 0, bytes(link) + attribute(IFLA_IFNAME, device + '\0'), "bring up " + device);
}

Result<void> add_address(const std::string& address) {
  const ifaddrmsg single{AF_INET, 32, 0, RT_SCOPE_UNIVERSE, ::if_nametoindex(uplink)};
  return netlink::request(RTM_NEWADDR, NLM_F_CREATE, bytes(single) + attribute(IFA_LOCAL, address_bytes(address)),
                          "add address " + address);
}

Result<void> add_route(const std::string& address, const std::string& device) {
  const rtmsg route{AF_INET, 32, 0, 0, RT_TABLE_MAIN, RTPROT_BOOT, RT_SCOPE_LINK, RTN_UNICAST, 0};
  return netlink::request(RTM_NEWROUTE, NLM_F_CREATE,
                          bytes(route) + attribute(RTA_DST, address_bytes(address)) + attribute(RTA_OIF, index_bytes(device)),
                          "add a route to " + address);
}

Result<void> add_default_route(const std::string& gateway) {
  TRY(add_route(gateway, uplink));
  const rtmsg route{AF_INET, 0, 0, 0, RT_TABLE_MAIN, RTPROT_BOOT, RT_SCOPE_UNIVERSE, RTN_UNICAST, 0};
  return netlink::request(RTM_NEWROUTE, NLM_F_CREATE, bytes(route) + attribute(RTA_GATEWAY, address_bytes(gateway)),
                          "add the default route");
}

/// By default, proxy ARP waits up to 0.8 s.
Result<void> answer_arp_at_once() {
  const std::string parameters = attribute(NDTPA_IFINDEX, index_bytes(uplink)) + attribute(NDTPA_PROXY_DELAY, bytes(std::uint64_t{0}));
  return netlink::request(RTM_SETNEIGHTBL, 0,
                          bytes(ndtmsg{AF_INET, 0, 0}) + attribute(NDTA_NAME, bytes("arp_cache")) + attribute(NDTA_PARMS, parameters),
                          "configure ARP");
}

/// As containerd does. The setting belongs to the pod's namespace, and only this thread sees /proc/sys writable.
void let_any_user_bind_low_ports() {
  if (::unshare(CLONE_NEWNS) != 0 || ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0) return;
  (void)::umount2("/proc/sys", MNT_DETACH);
  std::ofstream("/proc/sys/net/ipv4/ip_unprivileged_port_start") << 0;
}

/// Leaves the calling thread in the new namespace.
Result<void> set_up_pod_side(const std::string& address, const std::string& node_address) {
  const FileDescriptor node(::open(own_namespace, O_RDONLY | O_CLOEXEC));
  if (!node || ::unshare(CLONE_NEWNET) != 0) return failed("create a network namespace");
  if (::mount(own_namespace, pod_network_path(address).c_str(), nullptr, MS_BIND, nullptr) != 0) {
    return failed("keep the network namespace");
  }
  TRY(netlink::create_veth_pair(uplink, device_of(address), node.number()));
  TRY(bring_up("lo"));
  TRY(bring_up(uplink));
  TRY(add_address(address));
  let_any_user_bind_low_ports();
  return add_default_route(node_address);
}

Result<void> set_up_node_side(const std::string& address) {
  const std::string device = device_of(address);
  TRY(netlink::switch_on(uplink, IPV4_DEVCONF_FORWARDING));
  TRY(netlink::switch_on(uplink, IPV4_DEVCONF_PROXY_ARP));
  TRY(answer_arp_at_once());
  TRY(netlink::switch_on(device, IPV4_DEVCONF_FORWARDING));
  TRY(bring_up(device));
  return add_route(address, device);
}

}  // namespace pod_wiring
}  // namespace

Result<void> RealNetwork::add_pod_network(const std::string& address) {
  TRY(may_change_addresses(address));
  remove_pod_network(address);
  const std::string path = pod_network_path(address);
  TRY(runtime_.disk().make_directories(parent_path(path)));
  TRY(runtime_.disk().write(path, ""));
  Result<void> added = pod_wiring::in_own_thread([&] { return pod_wiring::set_up_pod_side(address, own_address()); });
  if (added) added = pod_wiring::set_up_node_side(address);
  if (!added) remove_pod_network(address);
  return added;
}

void RealNetwork::remove_pod_network(const std::string& address) {
  if (!may_change_addresses(address)) return;
  // A stray process could keep the namespace, and with it the route.
  (void)netlink::request(RTM_DELLINK, 0, netlink::link_named(pod_wiring::device_of(address)), "remove a veth pair");
  (void)::umount2(pod_network_path(address).c_str(), MNT_DETACH);
  (void)runtime_.disk().remove(pod_network_path(address));
}

Result<std::unique_ptr<Connection>> RealNetwork::connect_inside_pod(const std::string& address, std::uint16_t port) {
  FileDescriptor socket;
  const auto open_socket = [&]() -> Result<void> {
    const FileDescriptor pod(::open(pod_network_path(address).c_str(), O_RDONLY | O_CLOEXEC));
    if (!pod || ::setns(pod.number(), CLONE_NEWNET) != 0) return pod_wiring::failed("enter the pod's network");
    socket = FileDescriptor(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    if (!socket) return pod_wiring::failed("socket");
    return success();
  };
  TRY(pod_wiring::in_own_thread(open_socket));
  const Endpoint localhost{"127.0.0.1", port};
  TRY(const sockaddr_in to, socket_address(localhost));
  // On the loopback device the answer comes at once, unless the listener's queue is full.
  const timeval timeout{0, 100'000};
  ::setsockopt(socket.number(), SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
  if (::connect(socket.number(), reinterpret_cast<const sockaddr*>(&to), sizeof to) != 0) {
    return Error(ErrorCode::refused, failed_call("connect", errno));
  }
  ::fcntl(socket.number(), F_SETFL, O_NONBLOCK);
  set_stream_options(socket.number());
  return connection_over(loop_, socket.release());
}

}  // namespace skidpad::runtime
