/// @file value.hpp
/// The values that a Go template works on: those of Go that templates of a catalog can come across.
/// Integers remember whether Go would hold them as int or int64, and lists and maps their type, since functions refuse other types than
/// theirs.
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

/// What a template does wrong, and where: leaves parser and execution, and is caught where they are called.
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
  /// Of a key that is not there.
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
  /// Neither false, 0, empty nor nothing.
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
  bool is_struct = false;  ///< another field than these is a mistake
};

inline Value int_value(std::int64_t number) { return Value(Integer{number, false}); }
inline Value int64_value(std::int64_t number) { return Value(Integer{number, true}); }
Value text_list(std::vector<std::string> texts);

/// A number as %v prints it.
std::string float_text(double number);

}  // namespace skidpad::catalog::go_template
