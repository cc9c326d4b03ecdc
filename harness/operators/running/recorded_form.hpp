/// @file recorded_form.hpp
/// Makes objects and log lines fit for the record: without the values of Secrets and of credential fields, and without bulk. Pure.
/// Limits: outside of its Secret, a value is found only if it is whole and has 8 bytes or more. A digest has 24 bits: it does not give a
/// value away, but it can confirm a good guess.
#pragma once

#include <set>

#include "harness/runtime/json.hpp"

namespace skidpad::operators {

class RecordedForm {
 public:
  /// Its values are hidden from now on, wherever they appear.
  void add_secret(const Json& secret);
  /// The same for the credentials in another object, such as the password in a custom resource.
  void add_credentials(const Json& object);
  std::string of_text(std::string text) const;
  /// @param resource  with its group
  Json of_object(const std::string& resource, Json object) const;

 private:
  void hide_in(Json& value) const;

  std::set<std::pair<std::size_t, std::string>, std::greater<>> values_;  ///< the longest first, as one may hold another
};

}  // namespace skidpad::operators
