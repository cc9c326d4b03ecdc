#include "harness/suites/node_healing/suite.hpp"

#include "harness/scenario/running/watcher.hpp"
#include "harness/suites/node_healing/faults.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

void add_end_facts(const JudgedRun& run, EndFacts& facts) {
  const Machines* const seen = run.last<Machines>();
  if (seen == nullptr) return;
  facts["worker machines"] = std::to_string(seen->machines.size());
  facts[unlabelled_workers] = std::to_string(seen->unlabelled.size());
}

}  // namespace

const Suite& suite() {
  using namespace guarantee;
  using namespace fault::types;
  static const Suite described{
      .name = "node healing",
      .guarantees = {&one_remediation_at_a_time, &fuse_respected, &healer_patient, &healer_persistent, &healer_prompt,
                     &replaced_nodes_cleared, &drained_before_replaced, &machine_gone_first, &urgent_replaced_first, &fuse_told,
                     &healer_metrics_exact, &nodes_replaced_exactly, &owner_heeded, &machines_match_nodes, &dark_zone_left_alone,
                     &workload_spread, &moves_bounded, &single_writer},
      .waivers = waivers(),
      .event_formats = event_formats,
      .watcher = watcher_for,
      .faults = {mark_node, change_pool, add_worker, abandon_worker, name_taken, avoid_node, out_of_service},
      .hints = &hints(),
      .add_end_facts = add_end_facts,
      .end_facts =
          {
              {"worker machines", "their number, if the node healer runs"},
              {"unlabelled workers", "the number of replacements that lack the worker role or their zone"},
          },
  };
  return described;
}

}  // namespace skidpad::suites::node_healing
