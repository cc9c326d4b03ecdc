/// @file cosign_key.hpp
/// Opens private keys as `cosign generate-key-pair` writes them: a PEM block that holds JSON, with scrypt and NaCl's secretbox.
/// Format: github.com/secure-systems-lab/go-securesystemslib, package encrypted.
#pragma once

#include <string>
#include <string_view>

#include "harness/runtime/result.hpp"

namespace skidpad::gate {

bool is_cosign_key(std::string_view text);
/// Returns the key as PKCS #8 DER. Errors: invalid, or unauthorized for a wrong password.
runtime::Result<std::string> open_cosign_key(const std::string& text, const std::string& password);

}  // namespace skidpad::gate
