// The kinds of events that this suite records, for the reference.
#include "harness/suites/etcd_operator/events.hpp"
#include "harness/suites/etcd_operator/suite.hpp"

namespace skidpad::suites::etcd_operator {

std::vector<check::EventFormat> event_formats() {
  using check::event_format;
  return {
      event_format<ClusterStatus>("etcd cluster",
                                  "`generation`, `paused`, `grace`, `may_recover` and `wanted_version` are from the EtcdCluster's spec; "
                                  "the rest is its status. `defragment_failures` counts consecutive failures."),
      event_format<Backups>(
          "etcd cluster",
          "`answers` and `objects` are read from the store; `whole` means intact. `claimed`, `said_stale` and `failures` are from the "
          "EtcdBackup's status, `every_seconds` and `count_max` from its spec, and `unwanted` means that it was deleted. "
          "`of_former_cluster` is the object from `former_backup`. `since_last_look_ms` is the time since the previous poll."),
      event_format<MemberPods>("etcd cluster", "The members' pods and, with TLS, the names of their Secrets."),
      event_format<OldData>("etcd cluster", "Whether the previous members' data is still on their hosts after a recovery."),
      event_format<RestoreStatus>("EtcdRestore", "Its status. `revision` is that of its backup."),
      event_format<Outcome>("fault ID",
                            "For `add_etcd`, how many members are `serving`. For `back_up_etcd`, how many backups the status lists "
                            "(`claimed`), and how many of them are intact (`whole`)."),
  };
}

}  // namespace skidpad::suites::etcd_operator
