/// @file short_digest.hpp
/// What the record of a trial holds in place of a secret or bulky value.
#pragma once

#include "harness/runtime/sha256.hpp"

namespace skidpad::check {

inline std::string short_digest_of(std::string_view bytes) {
  return "digest:" + runtime::to_hex(runtime::hmac_sha256("skidpad trial", bytes)).substr(0, 6);
}

}  // namespace skidpad::check
