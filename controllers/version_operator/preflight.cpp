#include "controllers/version_operator/preflight.hpp"

#include <algorithm>

#include "controllers/version_operator/skew.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::controllers::version_operator {
namespace {

using Answer = std::optional<Refusal>;

Answer unknown_release(const Observation& seen, const Version& target) {
  const auto release = seen.releases.find(target);
  if (release == seen.releases.end()) {
    std::vector<std::string> offered;
    for (const auto& [version, known] : seen.releases) offered.push_back(version.text());
    const std::string others = offered.empty() ? "none is offered" : "offered are " + runtime::joined(offered, ", ");
    return Refusal("UnknownRelease", "the cluster is offered no release " + target.text() + "; " + others);
  }
  for (const Component& component : seen.components) {
    if (release->second.image_of(component.name).empty()) {
      return Refusal("IncompleteRelease", "release " + target.text() + " has no image of " + component.name);
    }
  }
  return std::nullopt;
}

/// The operator must not replace a program that a person has put in place of the release's own.
Answer foreign_program(const Observation& seen) {
  for (const Component& component : seen.components) {
    for (const Instance& instance : component.instances) {
      if (instance.version) continue;
      return Refusal("NotOfARelease", component.name + " " + instance.name + " runs " +
                                          (component.image.empty() ? "no release" : component.image) + ": its version is not known");
    }
  }
  return std::nullopt;
}

Answer too_far(const Observation& seen, const Version& target) {
  for (const Component& component : seen.components) {
    if (component.name != "kube-apiserver") continue;
    for (const Instance& instance : component.instances) {
      const Version& now = *instance.version;
      if (now.major != target.major) {
        return Refusal("MajorVersion", "from " + now.text() + " to " + target.text() + " is another major version");
      }
      if (target.minor > now.minor + 1) {
        return Refusal("MinorVersionSkipped", "from " + now.text() + " to " + target.text() + " skips v" + std::to_string(now.major) + "." +
                                                  std::to_string(now.minor + 1));
      }
    }
  }
  return std::nullopt;
}

/// A downgrade may go only to the previous release, or the next lower one of the same minor version, and not across a change of the storage
/// format.
Answer down_too_far(const Observation& seen, const Version& target) {
  if (seen.status.upgrade && seen.status.upgrade->stored > seen.releases.at(target).storage_version) {
    return Refusal("StoredDataTooNew", "objects are stored in a format that " + target.text() + " cannot read");
  }
  for (const Component& component : seen.components) {
    for (const Instance& instance : component.instances) {
      const auto writer = seen.releases.find(*instance.version);
      if (component.name != "kube-apiserver" || !instance.emulated.empty() || writer == seen.releases.end() ||
          writer->second.storage_version <= seen.releases.at(target).storage_version) {
        continue;
      }
      return Refusal("StoredDataTooNew", instance.version->text() + " stores objects in a format that " + target.text() + " cannot read");
    }
  }
  const std::optional<Version>& now = seen.status.version;
  if (!now || target >= *now) return std::nullopt;
  std::optional<Version> before;
  for (const HistoryEntry& entry : seen.status.history) {
    const auto version = Version::parse(entry.version);
    if (before || entry.state != "Completed" || !version || version == now) continue;
    before = version;
  }
  std::optional<Version> next_lower;
  for (const auto& [version, release] : seen.releases) {
    if (version < *now && version.is_same_minor(*now)) next_lower = version;
  }
  if (target == before || target == next_lower) return std::nullopt;
  std::string allowed = "no older release is allowed";
  if (next_lower) allowed = "only " + next_lower->text() + " is allowed";
  if (before) allowed = "only " + before->text() + ", which ran before, is allowed";
  return Refusal("DowngradeTooFar", "from " + now->text() + " down to " + target.text() + ": " + allowed);
}

Answer skewed(const Observation& seen, const Version& target) {
  std::string trouble = skew_trouble_on_the_way(seen.components, target);
  if (trouble.empty()) return std::nullopt;
  return Refusal("VersionSkew", "on the way to " + target.text() + ", " + trouble);
}

Answer not_well(const Observation& seen) {
  const EtcdStatus& etcd = seen.status.etcd;
  if (!etcd.to.empty() && etcd.done < etcd.of) return Refusal("EtcdUnderWay", "etcd is on its way from " + etcd.from + " to " + etcd.to);
  if (!seen.nodes_unwell.empty()) return Refusal("NodesUnwell", "not all nodes are well: " + runtime::joined(seen.nodes_unwell, ", "));
  const std::size_t quorum = seen.etcd_members / 2 + 1;
  if (seen.etcd_members > 1 && seen.etcd_ready <= quorum) {
    return Refusal("EtcdWithoutMargin", "etcd: " + std::to_string(seen.etcd_ready) + " of " + std::to_string(seen.etcd_members) +
                                            " members are Ready, and none of them may fail");
  }
  if (seen.spec.backup_age_max) {
    if (!seen.backup_taken) return Refusal("NoFreshBackup", "no backup of etcd is noted, and spec.backupMaxAge asks for one");
    const Duration age = seen.now - *seen.backup_taken;
    if (age > *seen.spec.backup_age_max) {
      return Refusal("NoFreshBackup", "the last backup of etcd is older than " + runtime::format_go_duration(*seen.spec.backup_age_max));
    }
  }
  for (const Component& component : seen.components) {
    const auto serving = std::count_if(component.instances.begin(), component.instances.end(),
                                       [](const Instance& instance) { return instance.serves || instance.held; });
    if (std::size_t(serving) >= component.wanted) continue;
    return Refusal("ComponentNotReady",
                   component.name + ": " + std::to_string(serving) + " of " + std::to_string(component.wanted) + " serve");
  }
  return std::nullopt;
}

Answer apis_used(const Observation& seen, const Version& target) {
  if (seen.removed_apis_used.empty() || seen.spec.force || target != seen.spec.desired) return std::nullopt;
  return Refusal("RemovedApiInUse", target.text() + " no longer serves what clients use: " + runtime::joined(seen.removed_apis_used, "; "));
}

}  // namespace

Answer refuse_any(const Observation& seen) {
  if (auto refusal = foreign_program(seen)) return refusal;
  if (!seen.spec.force) return not_well(seen);
  return std::nullopt;
}

Answer refuse_target(const Observation& seen, const Version& target) {
  if (auto refusal = unknown_release(seen, target)) return refusal;
  if (const std::string& problem = seen.releases.at(target).problem; !problem.empty()) {
    return Refusal("InvalidRelease", "release " + target.text() + ": " + problem);
  }
  if (auto refusal = foreign_program(seen)) return refusal;
  if (auto refusal = too_far(seen, target)) return refusal;
  if (auto refusal = down_too_far(seen, target)) return refusal;
  if (auto refusal = apis_used(seen, target)) return refusal;
  return skewed(seen, target);
}

}  // namespace skidpad::controllers::version_operator
