#include "harness/runtime/real/netlink.hpp"

#include <linux/rtnetlink.h>
#include <linux/veth.h>
#include <sys/socket.h>

#include <cerrno>

#include "harness/runtime/real/file_descriptor.hpp"

namespace skidpad::runtime::netlink {

std::string attribute(std::uint16_t type, const std::string& payload) {
  std::string all = bytes(rtattr{static_cast<std::uint16_t>(RTA_LENGTH(payload.size())), type}) + payload;
  all.resize(RTA_ALIGN(all.size()));
  return all;
}

std::string link_named(const std::string& device) { return bytes(ifinfomsg{}) + attribute(IFLA_IFNAME, device + '\0'); }

Result<void> request(std::uint16_t type, int flags, const std::string& body, const std::string& doing) {
  const std::string message = bytes(nlmsghdr{static_cast<std::uint32_t>(NLMSG_LENGTH(body.size())), type,
                                             static_cast<std::uint16_t>(NLM_F_REQUEST | NLM_F_ACK | flags), 0, 0}) +
                              body;
  struct {
    nlmsghdr header;
    nlmsgerr result;
  } answer{};
  const FileDescriptor kernel(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE));
  if (!kernel || ::send(kernel.number(), message.data(), message.size(), 0) < 0 || ::recv(kernel.number(), &answer, sizeof answer, 0) < 0) {
    answer.result.error = -errno;
  }
  if (answer.result.error != 0) return Error(ErrorCode::io, doing + ": " + error_text(-answer.result.error));
  return success();
}

Result<void> switch_on(const std::string& device, std::uint16_t setting) {
  const std::string settings = attribute(IFLA_AF_SPEC, attribute(AF_INET, attribute(IFLA_INET_CONF, attribute(setting, bytes(1U)))));
  return request(RTM_SETLINK, 0, link_named(device) + settings, "configure " + device);
}

Result<void> create_veth_pair(const std::string& device, const std::string& peer, int peer_namespace) {
  const std::string far_end = attribute(VETH_INFO_PEER, link_named(peer) + attribute(IFLA_NET_NS_FD, bytes(peer_namespace)));
  const std::string kind = attribute(IFLA_LINKINFO, attribute(IFLA_INFO_KIND, "veth") + attribute(IFLA_INFO_DATA, far_end));
  return request(RTM_NEWLINK, NLM_F_CREATE | NLM_F_EXCL, link_named(device) + kind, "create a veth pair");
}

}  // namespace skidpad::runtime::netlink
