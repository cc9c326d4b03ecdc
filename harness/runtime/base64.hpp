/// @file base64.hpp
/// Base64 of RFC 4648, with the standard alphabet and that of URLs.
/// It uses lookup tables, because every key and value of a simulated etcd passes through here.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace skidpad::runtime {

/// Standard alphabet, with padding.
std::string base64_encode(std::string_view bytes);
void append_base64(std::string& out, std::string_view bytes);
/// URL alphabet, without padding.
std::string base64_url_encode(std::string_view bytes);

/// What a decoder accepts.
enum class Base64 {
  lenient,    ///< either alphabet; padding is optional and white space is ignored
  one_line,   ///< as `lenient`, without white space
  standard,   ///< standard alphabet, with padding
  canonical,  ///< only what base64_encode() writes, in either alphabet: unused bits are 0
  url         ///< only what base64_url_encode() writes
};

/// Replaces `bytes`, which `text` must not point into. Returns false, and leaves `bytes` empty, if the text does not have this form.
bool base64_decode(std::string_view text, std::string& bytes, Base64 form = Base64::lenient);
std::optional<std::string> base64_decoded(std::string_view text, Base64 form);

/// The offset in Go's error "illegal base64 data at input byte 3"; none if Go accepts the text.
/// @param url  the URL alphabet without padding
std::optional<std::size_t> base64_fault(std::string_view text, bool url);

}  // namespace skidpad::runtime
