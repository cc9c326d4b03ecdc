#include "harness/scenario/planning/fit_releases.hpp"

#include <algorithm>

#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/fault/upgrade_fault.hpp"
#include "harness/runtime/release.hpp"

namespace skidpad::scenario {
namespace {

runtime::Version numbers_of(std::string_view release) { return runtime::parse_version(release).value(); }

/// Such a release is a broken build of the running one, and needs no node image.
bool never_serves(const OfferedRelease& release) {
  return release.flaw == cluster::ReleaseFlaw::ends_at_start || release.flaw == cluster::ReleaseFlaw::never_ready;
}

/// Whether the scenario's versions only say how far apart its releases are.
bool counts_from_default(const Scenario& scenario) { return scenario.topology.release == runtime::release_default; }

void redirect_upgrades(Scenario& scenario, const std::map<std::string, std::string>& goals) {
  for (Fault& fault : scenario.faults) {
    const auto goal = fault.kind->word == fault::upgrade_word ? goals.find(fault.settings.text("to")) : goals.end();
    if (goal != goals.end()) fault.settings.set("to", goal->second);
  }
  for (std::string& fact : scenario.expect.end) {
    const std::size_t last_word = fact.rfind(' ') + 1;
    if (const auto goal = goals.find(fact.substr(last_word)); goal != goals.end()) fact.replace(last_word, std::string::npos, goal->second);
  }
}

/// `--to` takes the place of the release that `next` means.
void apply_upgrade_to(Scenario& scenario, const std::string& to, Fit& fit) {
  if (scenario.releases.empty()) scenario.releases.push_back({std::string(cluster::next_minor), {}});
  const auto next = std::ranges::find_if(scenario.releases, [](const OfferedRelease& release) { return !release.flaw; });
  if (to.empty() || next == scenario.releases.end() || counts_from_default(scenario)) return;
  next->flaw = cluster::find_flaw(to);
  if (next->flaw) redirect_upgrades(scenario, {{std::string(fault::upgrade_next), to}});
  else next->version = to;
  if (!never_serves(*next)) return;
  std::vector<std::string>& asked = scenario.expect.guarantees;
  for (const char* needs_new_instances :
       {"releases_in_order", "only_differences_exchanged", "api_served_through_upgrades", "upgrade_completes"}) {
    if (std::erase(asked, needs_new_instances) > 0) {
      fit.left_out.push_back(std::string(needs_new_instances) + " is not required, since the release never serves; upgrade_taken_back is");
    }
  }
  if (std::ranges::count(asked, "upgrade_taken_back") == 0) asked.emplace_back("upgrade_taken_back");
}

std::string why_no_real_upgrade(const Scenario& scenario, const cluster::ExistingCluster& cluster) {
  for (const OfferedRelease& release : scenario.releases) {
    if (!release.etcd.empty()) return "the scenario needs certain releases of etcd, and node images bring their own";
    if (never_serves(release) && cluster.spec.control_plane_count < 2) {
      return "the only API server is a static pod, and without it the version operator cannot roll back";
    }
    if (release.flaw && !never_serves(release) && release.flaw != cluster::ReleaseFlaw::newer_storage) {
      return "only skidpad's own API server can have the flaw " + std::string(language::to_word(*release.flaw)) +
             "; a real one can have ends_at_start or never_ready";
    }
  }
  const bool makes_machines =
      std::ranges::any_of(scenario.faults, [](const Fault& fault) { return fault.kind->needs == driver::Capability::replace_machines; });
  return makes_machines ? "the scenario replaces a machine during an upgrade, and new machines do not get the releases" : "";
}

/// Gives each release of a scenario a version of its own, for a cluster that starts with `from`.
class VersionChoice {
 public:
  VersionChoice(const std::vector<cluster::KubernetesRelease>& images, const std::string& from)
      : images_(images), from_(numbers_of(from)), taken_{from} {}

  Fit apply_to(Scenario& scenario) {
    Fit fit;
    const bool is_relative = counts_from_default(scenario);
    std::map<std::string, std::string> renamed;
    for (const bool broken : {false, true}) {  // the broken ones take the versions that are left
      for (OfferedRelease& release : scenario.releases) {
        if (never_serves(release) != broken) continue;
        const std::string version = choose(release, is_relative);
        if (version.empty()) {
          return {.misfit = "there is no node image for an upgrade from " + from_.text + " to " + release.version +
                            "; pull one, or name two releases with --from and --to"};
        }
        taken_.insert(version);
        renamed[std::exchange(release.version, version)] = version;
      }
    }
    if (is_relative) renamed[runtime::release_default] = from_.text;
    for (const auto& [written, real] : renamed) {
      if (written.starts_with('v') && written != real) fit.left_out.push_back("release " + written + ": " + real + " takes its place");
    }
    redirect_upgrades(scenario, renamed);
    scenario.topology.release.reset();
    return fit;
  }

 private:
  /// "" if there is none.
  std::string choose(const OfferedRelease& release, bool is_relative) const {
    if (!release.version.starts_with('v')) {
      const int minors = release.version == cluster::next_minor ? 1 : 0;
      return never_serves(release) ? unused(minors) : with_image(minors);
    }
    if (!is_relative) {
      return never_serves(release) || std::ranges::count(images_, release.version, &cluster::KubernetesRelease::version) > 0
                 ? release.version
                 : "";
    }
    const runtime::Version written = numbers_of(release.version), first = numbers_of(runtime::release_default);
    const int minors = written.minor - first.minor;
    if (compare(written, first) <= 0) return "";
    // A release that skips a minor version exists only to be refused.
    const bool skips =
        std::ranges::none_of(taken_, [&](const std::string& other) { return numbers_of(other).minor + 1 >= from_.minor + minors; });
    if (never_serves(release) || skips) return unused(minors);
    const std::string alike = with_image(minors);
    return alike.empty() && minors == 0 ? with_image(1) : alike;  // few patches have a node image
  }

  std::string with_image(int minors_ahead) const {
    for (const cluster::KubernetesRelease& image : images_) {
      const runtime::Version version = numbers_of(image.version);
      if (version.minor == from_.minor + minors_ahead && compare(version, from_) > 0 && !taken_.contains(image.version)) {
        return image.version;
      }
    }
    return "";
  }

  std::string unused(int minors_ahead) const {
    const std::string minor = "v" + std::to_string(from_.major) + "." + std::to_string(from_.minor + minors_ahead) + ".";
    int patch = minors_ahead == 0 ? from_.patch : 0;
    while (taken_.contains(minor + std::to_string(patch))) ++patch;
    return minor + std::to_string(patch);
  }

  const std::vector<cluster::KubernetesRelease>& images_;
  runtime::Version from_;
  std::set<std::string> taken_;
};

std::vector<std::string> possible_starts(const Scenario& scenario, const RunOptions& options) {
  if (!options.release.empty()) return {options.release};
  if (scenario.topology.release && !counts_from_default(scenario)) return {*scenario.topology.release};
  const auto goal = runtime::parse_version(counts_from_default(scenario) ? options.upgrade_to : scenario.releases.front().version);
  std::vector<std::string> starts;
  for (const cluster::KubernetesRelease& image : options.kubernetes_releases) {
    if (!goal || cluster::refusal_between(numbers_of(image.version), goal.value()).empty()) starts.push_back(image.version);
  }
  return starts;
}

}  // namespace

Fit fit_releases(Scenario& scenario, RunOptions& options) {
  if (!scenario.controllers.have(cluster::Duty::upgrades_cluster)) return {};
  Fit fit;
  apply_upgrade_to(scenario, options.upgrade_to, fit);
  std::string misfit = why_no_real_upgrade(scenario, *options.existing);
  if (!misfit.empty()) return {.misfit = misfit};
  for (const std::string& from : possible_starts(scenario, options)) {
    Scenario fitted = scenario;
    const Fit chosen = VersionChoice(options.kubernetes_releases, from).apply_to(fitted);
    if (misfit.empty()) misfit = chosen.misfit;
    if (!chosen.misfit.empty()) continue;
    scenario = std::move(fitted);
    options.release = from;
    options.upgrade_to.clear();
    fit.left_out.insert(fit.left_out.end(), chosen.left_out.begin(), chosen.left_out.end());
    return fit;
  }
  return {.misfit = misfit.empty() ? "there is no node image to start the upgrade from; name a release with --from" : misfit};
}

}  // namespace skidpad::scenario
