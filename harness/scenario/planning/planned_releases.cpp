#include "harness/scenario/planning/planned_releases.hpp"

#include <algorithm>
#include <iterator>
#include <set>

#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/fault/upgrade_fault.hpp"
#include "harness/runtime/release.hpp"

namespace skidpad::scenario {
namespace {

using cluster::KubernetesRelease;
using runtime::Version;

std::string text_of(int major, int minor, int patch) {
  return "v" + std::to_string(major) + "." + std::to_string(minor) + "." + std::to_string(patch);
}

/// Among the prebuilt releases: the nearest later patch, or the newest patch of the next minor version. Null if there is none.
const KubernetesRelease* find_built(const std::vector<KubernetesRelease>& built, const Version& from, bool minor) {
  const KubernetesRelease* best = nullptr;
  for (const KubernetesRelease& release : built) {
    const Version version = runtime::parse_version(release.version).value();
    if (version.major != from.major || version.minor != from.minor + (minor ? 1 : 0) || compare(version, from) <= 0) continue;
    const bool better = best == nullptr || (compare(version, runtime::parse_version(best->version).value()) > 0) == minor;
    if (better) best = &release;
  }
  return best;
}

/// Finds the releases that the scenario asks for among the available ones.
class ReleaseFinder {
 public:
  ReleaseFinder(const RunPlan& plan, Version from)
      : built_(plan.options.kubernetes_releases), is_fitted_(plan.options.existing != nullptr), from_(std::move(from)) {}

  /// Null if the release is unavailable; missing() then says why.
  std::optional<KubernetesRelease> find(const OfferedRelease& wanted) {
    const bool minor = wanted.version == cluster::next_minor;
    const bool is_open = minor || wanted.version == cluster::next_patch;
    if (built_.empty() || is_fitted_) {
      return KubernetesRelease{.version = is_open ? following(minor) : wanted.version, .flaw = wanted.flaw, .etcd = wanted.etcd};
    }
    if (wanted.flaw && wanted.flaw != cluster::ReleaseFlaw::newer_storage) {
      return refuse("a release that is flawed on purpose is made of skidpad's own programs; run without --assets");
    }
    const auto named =
        std::find_if(built_.begin(), built_.end(), [&](const KubernetesRelease& release) { return release.version == wanted.version; });
    const KubernetesRelease* found = is_open ? find_built(built_, from_, minor) : named == built_.end() ? nullptr : &*named;
    if (found == nullptr) {
      return refuse("--assets has no " +
                    (is_open ? std::string(minor ? "release of the next minor version" : "later patch") + " after " + from_.text
                             : "release " + wanted.version));
    }
    KubernetesRelease release = *found;
    release.flaw = wanted.flaw;
    release.etcd = wanted.etcd;
    return release;
  }
  const std::string& missing() const { return missing_; }

 private:
  std::string following(bool minor) const {
    return minor ? cluster::next_minor_after(from_) : text_of(from_.major, from_.minor, from_.patch + ++patches_);
  }
  std::optional<KubernetesRelease> refuse(std::string why) {
    missing_ = std::move(why);
    return std::nullopt;
  }

  const std::vector<KubernetesRelease>& built_;
  bool is_fitted_;  ///< fit_releases() has chosen among them
  Version from_;
  mutable int patches_ = 0;  ///< several flawed releases may each be the next patch
  std::string missing_;
};

/// The release that is offered instead of the scenario's releases that have no flaw.
OfferedRelease release_asked_for(const std::string& text, const std::vector<OfferedRelease>& sound) {
  const auto flaw = cluster::find_flaw(text);
  if (!flaw) return {text, {}};
  return {sound.empty() ? std::string(cluster::next_minor) : sound.front().version, flaw};
}

/// The version that a word of an upgrade stands for; "" if there is none.
std::string meaning_of(const std::string& word, const RunPlan& plan) {
  if (word == fault::upgrade_previous) return plan.release;
  for (const KubernetesRelease& release : plan.releases) {
    const bool is_sound = word == fault::upgrade_next && !release.flaw;
    if (is_sound || (release.flaw && language::to_word(*release.flaw) == word)) return release.version;
  }
  return "";
}

}  // namespace

std::string find_releases(RunPlan& plan) {
  const Scenario& scenario = plan.scenario;
  plan.release = !plan.options.release.empty() ? plan.options.release : scenario.topology.release.value_or(runtime::release_default);
  if (!scenario.controllers.have(cluster::Duty::upgrades_cluster)) return "";
  const auto from = runtime::parse_version(plan.release);
  if (!from) return from.error().message;
  ReleaseFinder finder(plan, from.value());
  std::vector<OfferedRelease> wanted = scenario.releases;
  const std::string& asked = plan.options.upgrade_to;
  if (!asked.empty()) {
    std::vector<OfferedRelease> sound;
    std::copy_if(wanted.begin(), wanted.end(), std::back_inserter(sound), [](const OfferedRelease& each) { return !each.flaw; });
    std::erase_if(wanted, [](const OfferedRelease& each) { return !each.flaw; });
    wanted.insert(wanted.begin(), release_asked_for(asked, sound));
    if (!sound.empty()) wanted.front().objects = sound.front().objects, wanted.front().migration = sound.front().migration;
  }
  if (wanted.empty() && plan.options.kubernetes_releases.empty()) {
    wanted = {{std::string(cluster::next_patch), {}}, {std::string(cluster::next_minor), {}}};
  }
  if (wanted.empty()) plan.releases = plan.options.kubernetes_releases;
  for (const OfferedRelease& each : wanted) {
    auto found = finder.find(each);
    if (!found) return finder.missing();
    if (each.objects) found->objects = each.objects->text;
    if (each.migration) found->migration = each.migration->text;
    plan.releases.push_back(std::move(*found));
  }
  std::erase_if(plan.releases, [&](const KubernetesRelease& release) { return release.version == plan.release; });
  // Each version is offered only once. If `--to` names a version to which the scenario gives a flaw, it has that flaw.
  std::set<std::string> flawed;
  for (const KubernetesRelease& release : plan.releases) {
    if (release.flaw) flawed.insert(release.version);
  }
  std::erase_if(plan.releases, [&](const KubernetesRelease& release) { return !release.flaw && flawed.contains(release.version); });
  for (Fault& fault : plan.scenario.faults) {
    std::string word = fault.kind->word == fault::upgrade_word ? fault.settings.text("to") : "";
    if (word == fault::upgrade_next && cluster::find_flaw(asked)) word = asked;
    if (word.empty() || word.starts_with("v")) continue;
    std::string version = meaning_of(word, plan);
    if (version.empty()) return "there is no release that an upgrade to " + word + " could go to";
    fault.settings.set("to", std::move(version));
  }
  return "";
}

}  // namespace skidpad::scenario
