/// @file recorded_form.hpp
/// Prepares objects and log lines for the record: removes the values of Secrets and of credential fields, and bulky content. Pure.
/// Limits: outside of its Secret, a value is found only if it appears in full and has 8 bytes or more. A digest has 24 bits: it does not
/// reveal a value, but it can confirm a good guess.
#pragma once

#include <set>

#include "harness/runtime/json.hpp"

namespace skidpad::operators {

class RecordedForm {
 public:
  /// Hides the Secret's values from now on, wherever they appear.
  void add_secret(const Json& secret);
  /// The same for the credentials in another object, such as the password in a custom resource.
  void add_credentials(const Json& object);
  std::string of_text(std::string text) const;
  /// @param resource  with its group
  Json of_object(const std::string& resource, Json object) const;

 private:
  void hide_in(Json& value) const;

  std::set<std::pair<std::size_t, std::string>, std::greater<>> values_;  ///< longest first, because one value may contain another
};

}  // namespace skidpad::operators
