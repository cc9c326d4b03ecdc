#include "harness/cli/kind/kind_releases.hpp"

#include <algorithm>
#include <iostream>
#include <sstream>

#include "harness/cli/kind/kind_tools.hpp"
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

/// The node images that came with kind 0.30.
constexpr const char* published_node_releases[] = {"v1.34.0", "v1.33.4", "v1.32.8", "v1.31.12"};

/// The newest first.
std::vector<std::string> releases_in_engine(const std::string& repository) {
  const std::string engine = find_engine();
  std::istringstream tags(engine.empty() ? "" : run_tool({engine, "images", "--format", "{{.Tag}}", repository}).output);
  std::vector<std::string> releases;
  for (std::string tag; std::getline(tags, tag);) {
    if (cluster::release_rule().matches(tag)) releases.push_back(tag);
  }
  std::ranges::sort(releases, [](const std::string& a, const std::string& b) {
    return compare(cluster::parse_version(a).value(), cluster::parse_version(b).value()) > 0;
  });
  return releases;
}

void check_kind_upgrade(const std::string& from, const std::string& to) {
  if (to.empty() || to == cluster::next_patch || to == cluster::next_minor || cluster::find_flaw(to)) return;
  if (!cluster::release_rule().matches(as_node_tag(to))) {
    throw UsageError("--to: \"" + to +
                     "\" is not a release; expected one such as v1.34.3, or next_patch, next_minor or the name of a flaw");
  }
  const auto start = cluster::parse_version(from);
  const std::string refusal = start ? cluster::refusal_between(start.value(), cluster::parse_version(to).value()) : "";
  if (!refusal.empty()) throw UsageError("--to: no upgrade goes from " + from + " to " + to + ": " + refusal);
}

}  // namespace

std::vector<cluster::KubernetesRelease> find_kind_releases(const std::string& from, const std::string& to) {
  check_kind_upgrade(from, to);
  const std::string chosen = node_image(""), tagged = chosen.substr(0, chosen.find('@')), any = node_image("v1");
  const std::string repository = any.substr(0, any.rfind(':'));
  std::vector<std::string> tags = {as_node_tag(to), tagged.substr(tagged.rfind(':') + 1)};
  std::ranges::move(releases_in_engine(repository), std::back_inserter(tags));
  if (repository.ends_with("kindest/node")) std::ranges::copy(published_node_releases, std::back_inserter(tags));
  std::vector<cluster::KubernetesRelease> releases;
  for (const std::string& tag : tags) {
    if (cluster::release_rule().matches(tag) && std::ranges::count(releases, tag, &cluster::KubernetesRelease::version) == 0) {
      releases.push_back({.version = tag});
    }
  }
  return releases;
}

std::vector<StagedRelease> releases_to_stage(const scenario::RunPlan& plan) {
  if (plan.releases.empty()) return {};
  std::vector<StagedRelease> staged = {{"keep", plan.release, ""}};
  for (const cluster::KubernetesRelease& release : plan.releases) {
    const bool has_image = std::ranges::count(plan.options.kubernetes_releases, release.version, &cluster::KubernetesRelease::version) > 0;
    if (release.flaw == cluster::ReleaseFlaw::ends_at_start) staged.push_back({"break", release.version, "--no-longer-known=true"});
    // With this flag, the API server refuses the kubelet's probes.
    else if (release.flaw == cluster::ReleaseFlaw::never_ready) staged.push_back({"break", release.version, "--anonymous-auth=false"});
    else if (has_image) staged.push_back({"copy", release.version, node_image(release.version)});
  }
  return staged;
}

void pull_node_images(const scenario::RunPlan& plan) {
  const std::string engine = find_engine();
  for (const StagedRelease& release : releases_to_stage(plan)) {
    const std::string image = node_image(release.version);
    if (release.verb == "break" || run_tool({engine, "image", "inspect", image}).code == 0) continue;
    runtime::print_line(std::cerr, "pulling " + image);
    const CommandEnd pulled = run_tool({engine, "pull", "--quiet", image});
    if (pulled.code != 0) {
      throw UsageError("the node image " + image + " cannot be pulled: " + pulled.output.substr(0, pulled.output.find('\n')) +
                       "; expected --from and --to to name releases that have one");
    }
  }
}

}  // namespace skidpad::cli
