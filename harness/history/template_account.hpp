/// @file template_account.hpp
/// What run.json says of a template, in words for people. The texts are the user's and still have to be escaped.
#pragma once

#include "harness/runtime/json.hpp"

namespace skidpad::history {

struct TemplateAccount {
  std::string headline;                                       ///< its version, and whether it was run
  std::string untested_summary;                               ///< one line; "" if nothing is untested
  std::vector<std::pair<std::string, std::string>> untested;  ///< "SERVICE: FIELD, FIELD", and the reason that they share
  std::vector<std::pair<std::string, std::string>> answers;
};

/// @param blueprint  Header::blueprint; of null, everything is empty
TemplateAccount account_of_template(const Json& blueprint);

}  // namespace skidpad::history
