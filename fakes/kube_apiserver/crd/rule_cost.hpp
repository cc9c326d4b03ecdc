/// @file rule_cost.hpp
/// Estimates the worst-case cost of a CEL rule over any object that its schema allows. The units are those of the real compiler, which
/// rejects rules that are too expensive.
/// Promise: the estimate equals the real compiler's for the operators, macros and functions that cel_program.hpp offers.
#pragma once

#include "fakes/kube_apiserver/api/api_error.hpp"
#include "fakes/kube_apiserver/cel/rule_types.hpp"

namespace skidpad::fakes::kube_apiserver {

/// @param types  of the same expression
std::uint64_t rule_cost_max(const client::cel::Node& rule, const RuleTypes& types);

/// Adds up the estimated costs of all rules of one schema.
class RuleBudget {
 public:
  /// @param subject  how the error names the cost: "estimated rule cost"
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

/// Both functions saturate at the largest number instead of overflowing.
std::uint64_t capped_sum(std::uint64_t a, std::uint64_t b);
std::uint64_t capped_product(std::uint64_t a, std::uint64_t b);

}  // namespace skidpad::fakes::kube_apiserver
