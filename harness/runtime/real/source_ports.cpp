#include "harness/runtime/real/source_ports.hpp"

#include <sys/socket.h>

#include <cerrno>
#include <chrono>
#include <map>

#include "harness/runtime/real/socket.hpp"

namespace skidpad::runtime {
namespace {

class UnansweredAttempts {
 public:
  /// @return whether no other attempt from that port is remembered
  bool add(const Endpoint& to, std::uint16_t source_port) {
    const auto now = std::chrono::steady_clock::now();
    if (now >= sweep_due_) {
      std::erase_if(began_, [now](const auto& attempt) { return now - attempt.second > remembered_for; });
      sweep_due_ = now + 10s;
    }
    return began_.insert_or_assign({source_port, to}, now).second;
  }
  void remove(const Endpoint& to, std::uint16_t source_port) { began_.erase({source_port, to}); }

 private:
  /// The time for which a socket retransmits its SYN, plus Linux's nf_conntrack_tcp_timeout_syn_sent.
  static constexpr Duration remembered_for = 30s + 120s;

  std::map<std::pair<std::uint16_t, Endpoint>, std::chrono::steady_clock::time_point> began_;
  std::chrono::steady_clock::time_point sweep_due_;
};

UnansweredAttempts& unanswered_attempts() {
  thread_local UnansweredAttempts attempts;
  return attempts;
}

}  // namespace

Result<ConnectionAttempt> start_connecting(const Endpoint& to) {
  constexpr int ports_tried_max = 32;
  TRY(const sockaddr_in address, socket_address(to));
  // The kernel chooses the port as it connects. Binding first would take the port from every other destination too.
  for (int tried = 1;; ++tried) {
    FileDescriptor socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    if (!socket) return Error(ErrorCode::refused, failed_call("socket", errno));
    set_stream_options(socket.number());
    if (::connect(socket.number(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 && errno != EINPROGRESS) {
      return Error(ErrorCode::refused, failed_call("connect", errno));
    }
    const std::uint16_t port = local_endpoint(socket.number()).port;
    if (unanswered_attempts().add(to, port) || tried == ports_tried_max) return ConnectionAttempt{std::move(socket), port};
  }
}

void note_answer(const Endpoint& to, std::uint16_t source_port) { unanswered_attempts().remove(to, source_port); }

}  // namespace skidpad::runtime
