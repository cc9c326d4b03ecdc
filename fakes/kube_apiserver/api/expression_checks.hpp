/// @file expression_checks.hpp
/// Validates the expressions of admission policies and of match conditions, before they are evaluated for any request.
#pragma once

#include "fakes/kube_apiserver/api/api_error.hpp"

namespace skidpad::fakes::kube_apiserver {

class ExpressionChecks {
 public:
  enum class Use {
    condition,
    message,
    annotation
  };
  /// @param with_parameters  whether the policy has a paramKind, so that `params` is defined
  explicit ExpressionChecks(bool with_parameters);
  void check(const std::string& text, Use use, const std::string& path, FieldErrors& errors) const;
  /// Adds an expression that later ones can use as variables.NAME.
  void add_variable(const std::string& name, const std::string& text, const std::string& path, FieldErrors& errors);

 private:
  Json variables_;  ///< their schemas by name
};

}  // namespace skidpad::fakes::kube_apiserver
