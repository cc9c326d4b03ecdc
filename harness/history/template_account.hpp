/// @file template_account.hpp
/// What run.json says about a template, in words for people. The texts come from the user and are not escaped yet.
#pragma once

#include "harness/runtime/json.hpp"

namespace skidpad::history {

struct TemplateAccount {
  std::string headline;                                       ///< its version, and whether it was run
  std::string untested_summary;                               ///< one line; "" if nothing is untested
  std::vector<std::pair<std::string, std::string>> untested;  ///< "SERVICE: FIELD, FIELD", and the reason that they share
  std::vector<std::pair<std::string, std::string>> answers;
};

/// @param blueprint  Header::blueprint; if it is null, all fields are empty
TemplateAccount account_of_template(const Json& blueprint);

}  // namespace skidpad::history
