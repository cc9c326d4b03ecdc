/// @file policy_value.hpp
/// One value of a policy file, with its position. Each reader expects a certain type, and throws one UsageError if the value does not fit.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "harness/gate/policy.hpp"
#include "harness/runtime/time.hpp"
#include "harness/scenario/document.hpp"

namespace skidpad::gate {

class PolicyValue {
 public:
  PolicyValue(const scenario::Value& value, std::string_view file, std::string path) : value_(value), file_(file), path_(std::move(path)) {}

  [[noreturn]] void refuse(const std::string& what) const;
  Place place() const { return {value_.position, path_}; }
  /// The value of a key, or nothing.
  std::optional<PolicyValue> find(std::string_view key) const;
  PolicyValue at(std::string_view key, std::string_view expected) const;
  /// Refuses an unknown key, and suggests the nearest known one. Also refuses one key in two spellings.
  void require_keys(std::span<const std::string_view> known) const;

  std::string text(std::string_view expected) const;
  std::string word(std::span<const std::string_view> known) const;
  /// Exactly as it is written, and maybe empty. No error quotes it.
  std::string answer() const;
  bool truth() const;
  std::uint64_t seed() const;
  /// "90s", "1h30m", "7d", "2w"; more than zero.
  runtime::Duration duration() const;
  /// The end of a day, "2027-01-31", or a moment, "2027-01-31T12:00:00Z".
  runtime::WallTime moment() const;
  /// "sha256:..." or the digits alone.
  std::string sha256() const;
  /// The items of a list. A single value counts as a list of one.
  std::vector<PolicyValue> items() const;
  bool is_null() const { return value_.kind == scenario::Value::Kind::null; }
  bool is_map() const { return value_.kind == scenario::Value::Kind::map; }
  std::vector<std::pair<std::string, PolicyValue>> entries() const;

 private:
  const scenario::Value& value_;
  std::string_view file_;
  std::string path_;
};

}  // namespace skidpad::gate
