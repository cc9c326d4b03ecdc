#include "reports/waived.hpp"

#include "harness/check/describe.hpp"

namespace skidpad::reports {

std::string in_words(const check::Waived& waived) {
  return check::listed({waived.waivers.begin(), waived.waivers.end()}) + ", for " + check::listed(waived.causes, 3) + ": " +
         waived.violation.evidence;
}

std::string judged_share(const check::Guarantee& guarantee) {
  return guarantee.judged_share ? std::to_string(static_cast<int>(*guarantee.judged_share * 100 + 1e-9)) + " %" : "";
}

}  // namespace skidpad::reports
