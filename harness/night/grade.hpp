/// @file grade.hpp
/// One grade for a cluster, from the runs that were made on it.
/// Promise: a run that does not apply to the cluster counts neither for nor against it; a run with an unknown outcome counts as not passed.
#pragma once

#include "reports/night.hpp"

namespace skidpad::night {

struct Grade {
  char letter = '-';  ///< A: all passed; B: 90% of them; C: 75%; D: 50%; E: fewer; F: acknowledged writes were lost; -: nothing applied
  std::string text;  ///< "grade B: 11 of 12 scenarios that apply passed, 1 failed"
};

Grade grade_of(const std::vector<reports::NightCell>& cells);

}  // namespace skidpad::night
