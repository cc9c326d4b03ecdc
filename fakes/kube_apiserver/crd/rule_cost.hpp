/// @file rule_cost.hpp
/// What a rule may cost at most over any object that its schema allows, in the units of the real compiler, which refuses rules that are too
/// dear. Promise: the same number as the real one's for the operators, macros and functions that cel_program.hpp offers.
#pragma once

#include "fakes/kube_apiserver/api/api_error.hpp"
#include "fakes/kube_apiserver/cel/rule_types.hpp"

namespace skidpad::fakes::kube_apiserver {

/// @param types  of the same expression
std::uint64_t rule_cost_max(const client::cel::Node& rule, const RuleTypes& types);

/// Counts what all rules of one schema may cost together.
class RuleBudget {
 public:
  /// @param subject  what the error speaks of: "estimated rule cost"
  void charge(const std::string& path, std::uint64_t cost, const std::string& subject, FieldErrors& errors);
  /// @param path  of the schema
  void settle(const std::string& path, FieldErrors& errors) const;

 private:
  struct Charge {
    std::string path;
    std::uint64_t cost;
  };
  std::uint64_t total_ = 0;
  std::vector<Charge> dearest_;
};

/// Both stop at the largest number.
std::uint64_t capped_sum(std::uint64_t a, std::uint64_t b);
std::uint64_t capped_product(std::uint64_t a, std::uint64_t b);

}  // namespace skidpad::fakes::kube_apiserver
