/// @file mirror_testing.hpp
/// A web server on loopback for the tests of downloads. It writes raw bytes, so a test can make it break off or lie.
#pragma once

#include <netinet/in.h>
#include <re2/re2.h>
#include <sys/socket.h>
#include <unistd.h>

#include <functional>
#include <mutex>
#include <thread>
#include <vector>

#include "harness/runtime/assert.hpp"
#include "harness/runtime/real/file_descriptor.hpp"

namespace skidpad::cli::testing {

class Mirror {
 public:
  struct Request {
    std::string head, target;
    std::size_t offset = 0;  ///< from the Range header
  };
  struct Reply {
    std::string bytes;
    bool hangs = false;  ///< hangs after `bytes`, until the client disconnects
  };
  using Handler = std::function<Reply(const Request&)>;

  static Reply reply(int status, const std::string& body = "", const std::string& headers = "") {
    return {"HTTP/1.1 " + std::to_string(status) + " Status\r\nConnection: close\r\n" + headers +
            "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body};
  }
  static Reply part_of(const std::string& file, std::size_t offset) {
    if (offset == 0) return reply(200, file);
    if (offset >= file.size()) return reply(416);
    return reply(206, file.substr(offset),
                 "Content-Range: bytes " + std::to_string(offset) + "-" + std::to_string(file.size() - 1) + "/" +
                     std::to_string(file.size()) + "\r\n");
  }

  explicit Mirror(Handler handler) : handler_(std::move(handler)) {
    sockaddr_in address{.sin_family = AF_INET, .sin_port = 0, .sin_addr = {htonl(INADDR_LOOPBACK)}, .sin_zero = {}};
    auto* const generic = reinterpret_cast<sockaddr*>(&address);
    socklen_t size = sizeof address;
    const bool listens = ::bind(listener_.number(), generic, size) == 0 && ::listen(listener_.number(), 8) == 0 &&
                         ::getsockname(listener_.number(), generic, &size) == 0;
    ASSERT(listens);
    host_ = "127.0.0.1:" + std::to_string(ntohs(address.sin_port));
    server_ = std::jthread([this] {
      while (const runtime::FileDescriptor client{::accept4(listener_.number(), nullptr, nullptr, SOCK_CLOEXEC)}) answer(client.number());
    });
  }
  ~Mirror() { ::shutdown(listener_.number(), SHUT_RDWR); }

  const std::string& host() const { return host_; }
  std::string url() const { return "http://" + host_; }
  /// The Range offsets of the requests so far whose target has this ending.
  std::vector<std::size_t> offsets(const std::string& ending = "") const {
    const std::lock_guard lock(mutex_);
    std::vector<std::size_t> found;
    for (const Request& request : requests_) {
      if (request.target.ends_with(ending)) found.push_back(request.offset);
    }
    return found;
  }

 private:
  void answer(int client) {
    Request request;
    char byte = 0;
    while (!request.head.ends_with("\r\n\r\n") && ::read(client, &byte, 1) == 1) request.head += byte;
    RE2::PartialMatch(request.head, R"(GET (\S+))", &request.target);
    RE2::PartialMatch(request.head, R"(Range: bytes=(\d+)-)", &request.offset);
    {
      const std::lock_guard lock(mutex_);
      requests_.push_back(request);
    }
    const Reply response = handler_(request);
    ::send(client, response.bytes.data(), response.bytes.size(), MSG_NOSIGNAL);
    if (response.hangs) ::recv(client, &byte, 1, 0);
  }

  Handler handler_;
  runtime::FileDescriptor listener_{::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  std::string host_;
  mutable std::mutex mutex_;
  std::vector<Request> requests_;
  std::jthread server_;
};

}  // namespace skidpad::cli::testing
