/// @file functions.hpp
/// The functions that templates can call: those of Go's text/template, those of the sprig library that Rancher used, and Rancher's own
/// splitPreserveQuotes.
/// Promise: equal arguments give equal results. Functions that would break this (dates, random strings, keys, the environment) are refused
/// by name.
#pragma once

#include "harness/catalog/go_template/value.hpp"

namespace skidpad::catalog::go_template {

/// The arguments of a function call, with their Go types. Each accessor throws Mistake for another type, as Go fails.
class Arguments {
 public:
  Arguments(std::string_view function, std::vector<Value> values) : function_(function), values_(std::move(values)) {}
  std::size_t size() const { return values_.size(); }
  const std::vector<Value>& all() const { return values_; }
  const Value& operator[](std::size_t at) const { return values_.at(at); }
  const std::string& text(std::size_t at) const;
  std::int64_t integer(std::size_t at) const;
  Map& map(std::size_t at) const;
  /// Checks the number of arguments; `most` 0: no upper limit.
  void expect(std::size_t least, std::size_t most) const;
  [[noreturn]] void refuse(const std::string& why) const;

 private:
  [[noreturn]] void refuse_type(std::size_t at, const std::string& expected) const;
  std::string_view function_;
  std::vector<Value> values_;
};

using Function = Value (*)(const Arguments& arguments);
using Functions = std::map<std::string_view, Function>;

/// One table for each source file of functions.
const Functions& standard_functions();
const Functions& text_functions();
const Functions& data_functions();

/// Throws Mistake where there is none of that name.
Function find_function(std::string_view name);

/// fmt.Sprintf
std::string format(std::string_view pattern, const std::vector<Value>& values);
/// strconv.Quote
std::string quote_text(std::string_view text);

/// A template can make no list or text longer than this.
inline constexpr std::size_t length_max = 1 << 20;

}  // namespace skidpad::catalog::go_template
