#include "harness/cli/gate/chart_mistakes.hpp"

#include "harness/client/kubernetes/container_obstacles.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/install/needed_objects.hpp"
#include "harness/scenario/install/user_files.hpp"

namespace skidpad::cli {
namespace {

void add_mistakes_of(const scenario::Manifest& manifest, std::vector<gate::Finding>& mistakes) {
  const Json& object = manifest.object;
  if (!scenario::is_workload_object(object) && runtime::text_at(object, {"kind"}) != "CronJob") return;
  const auto add = [&](const char* name, const std::string& problem) {
    const std::string what = scenario::manifest_title(object) + " (" + manifest.chart_file + ") " + problem;
    if (std::ranges::count(mistakes, what, &gate::Finding::what) == 0) mistakes.push_back({gate::Finding::Kind::refused, name, what, ""});
  };
  for (const std::string& port : scenario::undeclared_ports_in(object)) {
    add("references_resolved", "refers to " + port + ", which declares no such port");
  }
  const Json& pod = scenario::pod_spec_in(object);
  for (const char* const list : {"initContainers", "containers"}) {
    for (const Json& container : runtime::list_at(pod, {list})) {
      const auto obstacle = client::obstacle_to(pod, container);
      if (obstacle) add("cannot_start", "cannot start container " + runtime::text_at(container, {"name"}) + ": " + obstacle->message);
    }
  }
}

}  // namespace

void add_chart_mistakes(const scenario::Scenario& trial, const std::string& title, std::vector<gate::Finding>& mistakes) {
  for (const auto& [field, chart] : trial.loaded.files->charts) {
    if (chart.identity.title() != title) continue;
    for (const scenario::Manifest& manifest : chart.manifests) add_mistakes_of(manifest, mistakes);
  }
}

}  // namespace skidpad::cli
