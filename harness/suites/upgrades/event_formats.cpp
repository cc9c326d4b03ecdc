// The kinds of events that this suite records, for the reference.
#include "harness/suites/upgrades/account_events.hpp"
#include "harness/suites/upgrades/events.hpp"
#include "harness/suites/upgrades/suite.hpp"

namespace skidpad::suites::upgrades {

std::vector<check::EventFormat> event_formats() {
  using check::event_format;
  return {
      event_format<InstanceSeen>("COMPONENT/NODE/POD or kubelet/NODE",
                                 "`emulated`: the minor version that it emulates. `leaves`: it is being deleted. `asks_own`: it uses only "
                                 "its own node's API server."),
      event_format<WorkloadSeen>("Kind/name",
                                 "The version and flags in a component's pod template, or in a static pod (`StaticPod/component/node`). "
                                 "`of_template` names the flags that an upgrade to a template may change."),
      event_format<ReleaseOffered>(
          "release", "A release with a lower `storage_version` cannot read its objects. `etcd` is the etcd release that comes with it."),
      event_format<ClusterVersion>(
          "`version`",
          "The ClusterVersion. `seen`: the operator has observed the newest spec. `own_wish`: the operator wrote `desired`. `back` and "
          "`etcd_back`: a rollback is in progress. `on_trial_ms`: the proving time, while it runs."),
      event_format<UpgradeAccount>("`version`",
                                   "The pause and the history of the ClusterVersion, if a guarantee needs them. `asked_by`: the field "
                                   "managers of `spec.desired`. Dates are seconds since 1970."),
      event_format<ReleaseContents>("release",
                                    "Its managed objects, each with a digest of its data and images, and whether it has a migration."),
      event_format<SystemObject>(
          "Kind/name", "An object of `kube-system` that has no owner, where a release has managed objects. `managed`: it has their label."),
      event_format<MigrationJob>("release", "The Job of its migration."),
      event_format<MigrationMarker>("release", "The ConfigMap that says that its migration has succeeded."),
      event_format<UpgradeBackups>("`after`",
                                   "The nodes that hold a backup taken by the version operator, and the etcd release on each node."),
  };
}

}  // namespace skidpad::suites::upgrades
