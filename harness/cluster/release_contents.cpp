#include "harness/cluster/release_contents.hpp"

#include "controllers/version_operator/release_extras.hpp"

namespace skidpad::cluster {

Json contents_of(const KubernetesRelease& release) {
  Json contents = Json::object();
  if (!release.objects.empty()) contents["objects"] = Json::parse(release.objects);
  if (!release.migration.empty()) contents["migration"] = Json::parse(release.migration);
  return contents;
}

std::string contents_problem(const KubernetesRelease& release) {
  return controllers::version_operator::extras_problem(contents_of(release));
}

}  // namespace skidpad::cluster
