/// @file curl.hpp
/// One transfer by the host's curl, which knows the host's proxies and certificate authorities. Linking libcurl instead would load some
/// thirty other libraries into every component of a cluster.
/// Promise: curl ends when skidpad does, never follows a redirect from HTTPS to HTTP, and does not show the URL in the process table.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "harness/runtime/real/file_descriptor.hpp"

namespace skidpad::cli {

struct Transfer {
  enum class End {
    complete,
    interrupted,  ///< another attempt may succeed
    cannot_resume,
    not_found,
    failed
  };
  End end = End::failed;
  std::string reason;
};

/// Called several times a second. The total is 0 while it is unknown.
using TransferProgress = std::function<void(std::uint64_t bytes, std::uint64_t bytes_total)>;

/// Appends the missing rest of the URL's content to the file. Throws UsageError if there is no curl.
/// @param url  without spaces or control characters
Transfer continue_transfer(const std::string& url, const runtime::FileDescriptor& file, std::uint64_t bytes_max,
                           const TransferProgress& progress);

std::uint64_t bytes_in(const runtime::FileDescriptor& file);

}  // namespace skidpad::cli
