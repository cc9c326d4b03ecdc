/// @file url.hpp
/// The parts of an http or https URL, as users write it into kubeconfigs and settings, and as servers send it in Location.
#pragma once

#include <string>
#include <string_view>

#include "harness/runtime/runtime.hpp"

namespace skidpad::client {

struct Url {
  bool tls = false;
  runtime::Endpoint at;
  std::string host;    ///< the value of the Host header; includes the port if the URL does
  std::string target;  ///< "" or "/path?query"
};

/// Errors: `invalid`, with the URL and what is wrong with it.
runtime::Result<Url> parse_url(std::string_view url);

}  // namespace skidpad::client
