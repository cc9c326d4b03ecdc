/// @file verdict.hpp
/// What the gate says of a template, as the file beside it: a DSSE envelope around an in-toto statement.
/// Promise: it counts only for exactly the files it was given for, until it expires, and signed by one of the keys.
#pragma once

#include "harness/catalog/template_folder.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::catalog {

/// A public key in PEM, ed25519 or ECDSA on P-256. What is wrong with it; "" if nothing is.
std::string trouble_with_key(const std::string& pem);

struct VerdictTrouble {
  std::string what;         ///< "has no verdict"
  bool is_expired = false;  ///< and nothing else is wrong
  bool is_edited = false;   ///< the files are not those that it is about
};
/// Why the verdict of a version does not count; none if it does.
/// @param keys  in PEM; without any, everything but the signature is checked
std::optional<VerdictTrouble> trouble_with_verdict(const TemplateVersion& version, const std::vector<std::string>& keys,
                                                   runtime::WallTime now);

}  // namespace skidpad::catalog
