#include "harness/suites/catalog/suite.hpp"

#include "harness/scenario/running/watcher.hpp"
#include "harness/suites/catalog/faults.hpp"
#include "harness/suites/catalog/judges.hpp"

namespace skidpad::suites::catalog {

const Suite& suite() {
  using namespace guarantee;
  static const Suite described{
      .name = "catalog",
      .guarantees = {&template_offers_exact, &template_upgrades_allowed, &template_upgrades_prompt, &template_status_truthful,
                     &template_taken_whole, &template_batches_gated},
      .waivers = waivers(),
      .event_formats = event_formats,
      .watcher = watcher_for,
      .faults = {fault::types::publish_template, fault::types::change_template},
      .hints = &hints(),
  };
  return described;
}

}  // namespace skidpad::suites::catalog
