/// @file value.hpp
/// The values that a Go template works on, limited to the Go types that occur in a catalog's templates.
/// Integers remember whether Go would hold them as int or int64, and lists and maps remember their type, because functions refuse arguments
/// of other types.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <variant>
#include <vector>

namespace skidpad::catalog::go_template {

struct List;
struct Map;

/// An error in a template, with its line. The parser and the execution throw it, and their caller catches it.
struct Mistake {
  std::size_t line = 1;  ///< 0: not known yet
  std::string what;
};

struct Integer {
  std::int64_t number = 0;
  bool is_int64 = false;
};

class Value {
 public:
  /// The value of a missing key.
  Value() = default;
  Value(bool truth) : content_(truth) {}
  Value(Integer number) : content_(number) {}
  Value(double number) : content_(number) {}
  Value(std::string text) : content_(std::move(text)) {}
  Value(const char* text) : content_(std::string(text)) {}
  Value(List list);
  Value(Map map);

  template <class Type>
  const Type* as() const {
    return std::get_if<Type>(&content_);
  }
  const List* list() const;
  /// Shared by all copies: a template can change a dict.
  Map* map() const;
  bool is_nothing() const { return std::holds_alternative<std::monostate>(content_); }
  /// True unless the value is false, 0, empty or missing.
  bool is_true() const;
  /// As fmt prints it with %v.
  std::string text() const;
  /// "int", "string", "map[string]interface {}"
  std::string type() const;

 private:
  std::variant<std::monostate, bool, Integer, double, std::string, std::shared_ptr<List>, std::shared_ptr<Map>> content_;
};

struct List {
  std::string element_type = "interface {}";
  std::vector<Value> items;
};

struct Map {
  std::string type = "map[string]interface {}";
  std::map<std::string, Value> entries;
  bool is_struct = false;  ///< accessing any other field is an error
};

inline Value int_value(std::int64_t number) { return Value(Integer{number, false}); }
inline Value int64_value(std::int64_t number) { return Value(Integer{number, true}); }
Value text_list(std::vector<std::string> texts);

/// A number as %v prints it.
std::string float_text(double number);

}  // namespace skidpad::catalog::go_template
