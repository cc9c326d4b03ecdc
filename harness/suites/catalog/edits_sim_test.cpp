// What the guarantees of the catalog controller must notice in a record that had passed.
#include "harness/suites/catalog/judges.hpp"
#include "harness/suites/catalog/rollout/events.hpp"
#include "harness/suites/core/templates/events.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::catalog {
namespace {

using namespace edits;
using namespace guarantee;

const Base requested{.scenarios = {"catalog-upgrade-and-back"}};
const Base automatic{.scenarios = {"catalog-window"}};

bool is_upgrading(const TemplateStatus& status) { return status.state == state::upgrading; }

EDIT(template_offers_exact, nothing_is_offered, requested) {
  e.change<TemplateStatus>([](auto& it) { it.offers.clear(); });
  e.stall(e.first<TemplateStatus>(is_upgrading).time - 1ns, 5min);
}
EDIT(template_offers_exact, a_refused_version_is_offered, requested) {
  const std::string version = e.pick(e.last<TemplateStatus>().refused).first;
  e.change<TemplateStatus>([&](auto& it) {
    if (it.refused.erase(version) > 0) it.offers.push_back(version);
  });
}
EDIT(template_upgrades_allowed, nobody_has_asked, requested) {
  e.drop<TemplateRequest>([](auto& it) { return !it.version.empty(); });
}
EDIT(template_upgrades_allowed, the_window_is_closed, automatic) {
  e.change<TemplateRequest>([hours = e.random.between(3h, 8h)](auto& it) { it.window_start = (it.window_start + hours) % 24h; });
}
EDIT(template_upgrades_prompt, the_upgrade_begins_minutes_late, requested) {
  e.stall(e.first<TemplateStatus>(is_upgrading).time - 1ns, e.random.between(3min, 10min));
}
EDIT(template_status_truthful, it_names_the_old_version_to_the_end, automatic) {
  e.change<TemplateStatus>([version = e.first<TemplateStatus>(is_upgrading).version](auto& it) { it.version = version; });
}
EDIT(template_status_truthful, it_names_another_way_back, requested) {
  e.change_one(e.first<TemplateStatus>(is_upgrading), [](auto& it) { it.previous = "v1.0.0-1"; });
}

const Base in_batches{.scenarios = {"template-batches"}};

EDIT(template_taken_whole, a_service_of_the_old_version_is_left, in_batches) {
  e.change<RolloutEnd>([](auto& it) { it.differences = {"Deployment/template-dashboard is left"}; });
}
EDIT(template_taken_whole, the_upgrade_never_ends, in_batches) { e.drop<RolloutEnd>(); }
EDIT(template_taken_whole, a_bad_version_is_kept, in_batches) {
  e.change<RolloutPlanned>([](auto& it) { it.fails_with = "port 8081"; });
}
EDIT_EVIDENCE(template_taken_whole, no_process_is_seen_afterwards, in_batches) {
  e.drop<templates::TemplateLook>([version = e.last<RolloutEnd>().subject](auto& it) { return it.subject == version; });
}
EDIT(template_batches_gated, no_new_pod_becomes_healthy, in_batches) {
  e.change<ServiceInstances>([](auto& it) {
    for (auto& [uid, instance] : it.instances) instance.healthy = instance.healthy && it.subject != "template-agent";
  });
}
EDIT(template_batches_gated, the_interval_is_longer, in_batches) {
  e.change<RolloutPlanned>([](auto& it) { it.services["template-web"].interval *= 2; });
}
EDIT(template_batches_gated, new_pods_have_to_start_first, in_batches) {
  e.change<RolloutPlanned>([](auto& it) { it.services["template-web"].start_first = true; });
}
EDIT(template_batches_gated, an_untried_check_is_enforced, in_batches) {
  e.change<ServiceInstances>([](auto& it) { it.enforced = true; });
}
EDIT_EVIDENCE(template_batches_gated, no_instance_is_seen, in_batches) { e.drop<ServiceInstances>(); }

}  // namespace
}  // namespace skidpad::suites::catalog
