#include "harness/client/cel/cel_cost.hpp"

#include <cmath>

namespace skidpad::client::cel {
namespace {

double size_of_operand(const Json& value) {
  if (value.is_string()) return static_cast<double>(value.get_ref<const std::string&>().size());
  return value.is_structured() ? static_cast<double>(value.size()) : 1;
}

std::uint64_t part_of(double size, double factor) { return static_cast<std::uint64_t>(std::ceil(size * factor)); }

bool is_among(const std::string& name, std::initializer_list<std::string_view> names) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

}  // namespace

std::uint64_t cost_of_call(const std::string& name, const std::vector<Json>& operands) {
  constexpr double per_character = 0.1;
  constexpr double per_pattern_character = 0.25;
  if (operands.empty()) return 1;
  const double size = size_of_operand(operands[0]);
  if (is_among(name, {"startsWith", "endsWith", "lowerAscii", "upperAscii", "substring", "trim", "url", "ip", "isIP", "cidr", "isCIDR",
                      "quantity", "isQuantity"})) {
    return part_of(size, per_character);
  }
  if (is_among(name, {"replace", "split"})) return part_of(size, 2 * per_character);
  if (is_among(name, {"isSorted", "sum", "max", "min", "indexOf", "lastIndexOf", "join"})) {
    return operands[0].is_string() ? part_of(size, per_character) : part_of(size, 1);
  }
  if (operands.size() < 2) return 1;
  constexpr std::uint64_t decision_cost = 350'000;
  if (name == "check") return decision_cost;
  const double other = size_of_operand(operands[1]);
  if (is_among(name, {"==", "!=", "<", "<=", ">", ">="})) return part_of(std::min(size, other), per_character);
  if (name == "in") return operands[1].is_array() ? part_of(other, 1) : 1;
  if (name == "+") return operands[0].is_string() ? part_of(size + other, per_character) : 1;
  if (name == "contains") return part_of(size, per_character) * part_of(other, per_character);
  if (is_among(name, {"matches", "find", "findAll"})) return part_of(size + 1, per_character) * part_of(other, per_pattern_character);
  return 1;
}

std::uint64_t cost_of_step(const std::string& macro) {
  if (macro == "all") return 3;
  if (macro == "exists") return 4;
  return macro == "map" ? 12 : 1;
}

}  // namespace skidpad::client::cel
