#include "controllers/etcd_operator/addon.hpp"

#include <algorithm>

#include "controllers/etcd_operator/etcd_operator.hpp"
#include "harness/cluster/addon_objects.hpp"
#include "harness/cluster/managed_etcd.hpp"
#include "harness/history/etcd_patience.hpp"
#include "harness/suites/etcd_operator/suite.hpp"

namespace skidpad::controllers::etcd_operator {
namespace {

using cluster::access_rule;
using language::Need;
using language::SpanRule;
using runtime::Duration;
using runtime::format_go_duration;

std::vector<std::string> command_of(const cluster::ClusterSpec& spec) {
  using namespace std::chrono_literals;
  const history::Timers& timers = spec.timers;
  const Duration beat = timers.healer_poll_interval;
  // Starting a process takes a minimum time, whatever the timer profile says.
  const auto at_least = [](Duration duration, Duration least) { return format_go_duration(std::max(duration, least)); };
  std::vector<std::string> command = {"etcd-operator",
                                      "--kubeconfig=/etc/etcd-operator/kubeconfig.conf",
                                      "--bind-address=$(POD_IP)",
                                      "--metrics-port=" + std::to_string(addon().metrics_port),
                                      "--poll-interval=" + format_go_duration(beat * 4 / 5),
                                      "--probe-timeout=" + at_least(beat / 2, 1s),
                                      "--unhealthy-after=" + format_go_duration(history::etcd_member_patience(timers)),
                                      "--unstarted-max=" + at_least(beat * 5, 10s),
                                      "--recovery-grace=" + format_go_duration(beat * 60),
                                      "--defragment-bytes-min=" + std::to_string(history::etcd_defragment_bytes_min),
                                      "--defragment-percent=" + std::to_string(history::etcd_defragment_percent),
                                      "--defragment-pause=" + format_go_duration(history::etcd_defragment_pause(timers)),
                                      "--operator-image=" + std::string(addon().image)};
  cluster::add_leader_election(command, timers);
  if (!spec.etcdctl.empty()) command.push_back("--etcdctl=" + spec.etcdctl);
  return command;
}

std::vector<Json> render(const cluster::AddonSite& site) {
  const Json all = {"get", "list", "watch", "create", "update", "patch", "delete"};
  cluster::ControllerPods pods;
  pods.name = addon().program;
  pods.image = addon().image;
  pods.metrics_port = addon().metrics_port;
  pods.command = command_of(site.spec);
  pods.rules =
      Json::array({access_rule({"etcd.database.coreos.com"}, {"*"}, {"*"}), access_rule({""}, {"nodes"}, {"get", "list", "watch"}),
                   access_rule({""}, {"pods", "configmaps", "secrets"}, all), access_rule({""}, {"events"}, {"create", "patch", "update"}),
                   access_rule({"coordination.k8s.io"}, {"leases"}, all),
                   access_rule({"apiextensions.k8s.io"}, {"customresourcedefinitions"}, {"get", "list", "create"})});
  std::vector<Json> objects = controller_objects(site.plan, std::move(pods));
  if (!site.settings.has("backup_every")) return objects;
  for (Json& object : cluster::object_store_objects(site.plan)) objects.push_back(std::move(object));
  return objects;
}

}  // namespace

const cluster::Addon& addon() {
  static const cluster::Addon described{
      .program = "etcd-operator",
      .main = etcd_operator_main,
      .image = "skidpad/etcd-operator:1",
      .metrics_port = 9101,
      .metrics_prefix = "etcd_operator_",
      .duty = cluster::Duty::manages_etcd,
      .word = "etcd_operator",
      .about = "manages an etcd cluster on the workers",
      .keys = {{"size", Need::required, "number of members: 1, 3, 5 or 7", language::CountRule{1, 7}, 3U},
               {"auto_recover", Need::optional, "whether a permanently lost quorum is recovered without approval", language::FlagRule{},
                false},
               {"grace", Need::optional, "how long to wait before such a recovery; the operator's default when absent", SpanRule{}},
               {"backup_every", Need::optional, "interval of backups to an object store; no backups when absent", SpanRule{}},
               {"tls", Need::optional, "whether members and clients use mutual TLS, with certificates that the operator issues",
                language::FlagRule{}, false}},
      .steps = {{"ClusterCreated", "a cluster was created"},
                {"NewMemberAdded", "a member is in the member list; it does not run yet"},
                {"MemberStarted", "a member's pod was created"},
                {"MemberPromoted", "a learner was promoted to a voting member"},
                {"MemberRemoved", "a member was removed from the member list"},
                {"PodDeleted", "a member's pod was deleted"},
                {"LeaderMoved", "etcd's leadership was handed to another member"},
                {"Defragmented", "a member's database was defragmented"},
                {"DefragmentationFailed", "a member's database could not be defragmented"},
                {"AlarmDisarmed", "a corruption alarm was disarmed"},
                {"CertificatesMissing", "a member's certificates could not be read"},
                {"QuorumLost", "no member answers a linearizable read"},
                {"QuorumRegained", "a member answers a linearizable read again"},
                {"NoBackup", "there is neither data nor a backup to recover from"},
                {"RecoveryStarted", "the recovery of a permanently lost quorum has started"},
                {"RecoveryStep", "a quorum recovery has reached its next step"},
                {"RecoveryRestarted", "a quorum recovery restarts on another host"},
                {"RecoveryFinished", "a lost quorum was recovered"},
                {"BackupSucceeded", "a backup was taken and verified"},
                {"BackupFailed", "a backup could not be taken"},
                {"BackupStale", "there was no verified backup for more than two periods"},
                {"RestoreStarted", "a restore has verified its backup, and rebuilds the cluster"},
                {"RestoreFinished", "the restored cluster is healthy"},
                {"RestoreFailed", "a restore has failed"}},
      .objects = render,
      .suite = suites::etcd_operator::suite,
      .api_group = "etcd.database.coreos.com",
      .wildcard_resources = {"etcdclusters", "etcdbackups", "etcdrestores"},
  };
  return described;
}

}  // namespace skidpad::controllers::etcd_operator
