/// @file review_selectors.hpp
/// The selectors of a request that an access review asks about, as text or as requirements.
#pragma once

#include "fakes/kube_apiserver/api/api_error.hpp"

namespace skidpad::fakes::kube_apiserver {

void check_reviewed_selectors(const Json& resource_attributes, FieldErrors& errors);

struct ReviewedSelectors {
  std::string fields;   ///< as in a query: "spec.nodeName=a"
  std::string ignored;  ///< the evaluationError that names ignored selectors; these match more than intended
};
ReviewedSelectors read_reviewed_selectors(const Json& resource_attributes);

}  // namespace skidpad::fakes::kube_apiserver
