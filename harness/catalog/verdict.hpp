/// @file verdict.hpp
/// The gate's verdict on a template, stored in a file beside it: a DSSE envelope around an in-toto statement.
/// Promise: a verdict is valid only for exactly the files it was issued for, until it expires, and if one of the keys has signed it.
#pragma once

#include "harness/catalog/template_folder.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::catalog {

/// Why the text is not a public key in PEM, ed25519 or ECDSA on P-256; "" if it is one.
std::string trouble_with_key(const std::string& pem);

struct VerdictTrouble {
  std::string what;         ///< "has no verdict"
  bool is_expired = false;  ///< and nothing else is wrong
  bool is_edited = false;   ///< the files differ from those that the verdict covers
};
/// Why the verdict of a version does not count; none if it does.
/// @param keys  in PEM; without any, everything but the signature is checked
std::optional<VerdictTrouble> trouble_with_verdict(const TemplateVersion& version, const std::vector<std::string>& keys,
                                                   runtime::WallTime now);

}  // namespace skidpad::catalog
