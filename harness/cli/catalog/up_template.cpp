#include "harness/cli/catalog/up_template.hpp"

#include <iostream>

#include "harness/cluster/addon.hpp"
#include "harness/cluster/templated_cluster.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/history/template_account.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {

void take_template(const ChosenTemplate& chosen, const UpCommand& command, const Assets& assets, const scenario::Images& images,
                   cluster::ClusterSpec& spec) {
  const auto blueprint = chosen.blueprint(assets, images, command.topology == cluster::TopologyType::standalone);
  if (!blueprint->flaws.empty()) throw UsageError(catalog::to_text(blueprint->flaws.front().problem));
  if (blueprint->is_run()) {
    const cluster::PlaneLayout layout =
        cluster::layout_for(*blueprint, {spec.topology, spec.etcd_count, spec.control_plane_count, spec.worker_count});
    if (spec.self_hosted && !command.catalog.empty()) {
      throw UsageError("--hosting: only static pods can follow a catalog's templates; expected static_pods");
    }
    if (!command.is_default_topology && layout.type != spec.topology) {
      throw UsageError("--topology: with these answers the template separates the planes; expected separated-planes, or other answers");
    }
    if (layout.workers != spec.worker_count) {
      throw UsageError("--workers: with these answers the template separates the planes; expected at least 1");
    }
    spec.topology = layout.type;
    spec.etcd_count = layout.etcd;
    spec.control_plane_count = layout.control_plane;
    spec.blueprint = blueprint;
    cluster::take_timers(*blueprint, spec.timers);
    cluster::add_controllers_for(*blueprint, spec.controllers);
    // The template's next version may have health checks.
    if (cluster::upgrades_whole_template(spec)) {
      spec.controllers.try_emplace("health_checker", language::default_settings(cluster::find_addon("health-checker")->keys));
    }
  }
  runtime::print_line(std::cerr, "template " + history::account_of_template(catalog::to_json(*blueprint)).headline);
}

void keep_template(const cluster::ClusterSpec& spec, const std::string& directory) {
  if (!spec.blueprint) return;
  const Json json = catalog::to_json(*spec.blueprint);
  history::write_whole_file(directory + "/template.json", json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n");
  if (!spec.blueprint->untested.empty()) {
    runtime::print_line(std::cerr,
                        "untested: " + history::account_of_template(json).untested_summary + "; see " + directory + "/template.json");
  }
}

}  // namespace skidpad::cli
