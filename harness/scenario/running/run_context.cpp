#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

void RunContext::refuse(const std::string& field, const std::string& what) const {
  throw RunAborted{"error", scenario_error(plan.scenario, field, what), true};
}

void RunContext::refuse(const Manifest& manifest, const std::string& what) const {
  throw RunAborted{"error", manifest_error(manifest, what), true};
}

}  // namespace skidpad::scenario
