// The kinds of events that this suite records, for the reference.
#include "harness/suites/self_hosting/events.hpp"
#include "harness/suites/self_hosting/suite.hpp"

namespace skidpad::suites::self_hosting {

std::vector<check::EventFormat> event_formats() {
  using check::event_format;
  return {
      event_format<Bootstrapped>("`cluster`", "`error` is empty if the control plane came up."),
      event_format<Pivot>("node",
                          "`temporary` counts the static pods of the temporary control plane. `ready`: the node's own API server is ready "
                          "and, beside a temporary one, also its controller-manager, scheduler and checkpointer. `since_last_look_ms`: how "
                          "long ago a removed one was last seen."),
      event_format<ApiServers>("node", "The number of API server processes on each port; empty while the node is unreachable."),
      event_format<Checkpoint>("pod",
                               "`parent` is `ready` (with a checkpointer on its node), `there`, `bound` (not yet seen by the kubelet), "
                               "`gone`, `unseen` (no API server responds) or `unknown`. `ready`: it is Ready without a checkpointer. "
                               "`leaves`: it is Ready and being deleted. `copy` is `none`, `inactive` or `active`. `data`, its saved "
                               "Secrets and ConfigMaps, is `none`, `partial`, `stale`, `surplus` (old versions too) or `whole`."),
      event_format<RunningCopies>("`after`", "Checkpoints that still run, and files of checkpoints whose pods no longer exist."),
      event_format<OpenSecrets>("node", "Keys and Secrets that users other than root can read."),
      event_format<CertificateShown>("server URL", "The validity of the certificate from a new handshake, in seconds of the run."),
      event_format<EtcdHandover>("`etcd`",
                                 "The members while etcd moves into pods. `led_by_first`: the bootstrap member has left, and another still "
                                 "considers it the leader."),
      event_format<BootstrapperDrill>(
          "name of the drill",
          "A manual run of skidpad-bootstrap. `wanted` is `done` or `refused`. `exit_code` is -1 if it never ended. `said` is its log, "
          "`names` what a refusal must mention, and `wrong` the defects found afterwards."),
  };
}

}  // namespace skidpad::suites::self_hosting
