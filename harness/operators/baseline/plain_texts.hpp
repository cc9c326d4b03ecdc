/// @file plain_texts.hpp
/// Rewrites the texts of one snapshot, so that UIDs, addresses, times and generated names are the same in every run.
#pragma once

#include <re2/re2.h>

#include "harness/operators/baseline/plain_state.hpp"

namespace skidpad::operators {

class PlainTexts {
 public:
  /// Call this first, for each object.
  void know(const history::ObjectState& state, const Json& object, const std::string& pattern);
  /// Then call this for the values that users have set.
  void know_given(const Json& settings);

  /// @param dates  receives the dates in the text, unless it is null
  std::string of(std::string_view text, std::vector<PlainDate>* dates = nullptr) const;
  /// The user's settings in a field that merely look as if the cluster had chosen them, such as a fixed UUID, node or node port.
  std::vector<std::string> given_in(const std::string& path, const std::string& text) const;
  bool is_given(const std::string& text) const { return given_texts_.contains(text); }

 private:
  void know_address(const std::string& address, const std::string& pattern);
  void note_date(re2::StringPiece whole, re2::StringPiece unix_time, bool is_masked, std::vector<PlainDate>& dates) const;
  std::string stand_in(const re2::StringPiece (&found)[6]) const;
  std::string without_generated(std::string_view text) const;

  std::map<std::string, std::string, std::less<>> stand_ins_, generated_;
  std::set<std::string> networks_, given_texts_, given_numbers_;
  runtime::WallTime now_{};
};

}  // namespace skidpad::operators
