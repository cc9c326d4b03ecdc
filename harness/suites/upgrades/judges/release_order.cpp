// Components change their release in an order that Kubernetes allows, and the version skew between them stays within its policy. API
// servers are replaced one at a time. Source: kubernetes.io/releases/version-skew-policy.
#include "harness/check/plane_moves.hpp"
#include "harness/suites/upgrades/judges.hpp"
#include "harness/suites/upgrades/judges/instances.hpp"

namespace skidpad::suites::upgrades {
namespace {

/// Why these two versions must not run side by side; "" if they may.
std::string skew_between(const Instance& one, const Instance& api_server) {
  const auto older_by = api_server.parsed.minor - one.parsed.minor;
  if (one.is_api_server()) return std::abs(older_by) > 1 ? "more than one minor version from" : "";
  if (older_by < 0) return "newer than";
  if (one.effective_minor() > api_server.effective_minor()) return "newer than, by the emulated version";
  return older_by > (one.component == "kubelet" || one.component == "kube-proxy" ? 3 : 1) ? "too old for" : "";
}

class Order {
 public:
  explicit Order(Findings& found) : found_(found) {}

  void follow(const InstanceSeen& seen) {
    settle(seen.time);
    const InstanceChange change = instances_.apply(seen);
    if (change.now != nullptr && change.now->runs &&
        (!change.before || !change.before->runs || change.before->release() != change.now->release())) {
      judge_new(*change.now, change.before && !change.before->ready);
    }
    if (seen.subject.starts_with(std::string(api_server_component) + "/")) judge_exchange(change, seen.time);
  }

  /// Reports the suspicions that were not cleared by `until`.
  void settle(Duration until) {
    std::erase_if(suspicions_, [&](const Suspicion& one) {
      if (one.time.end + one.patience > until) return false;
      if (told_.insert(one.what).second) found_.within(one.charge, one.time, one.what);
      return true;
    });
  }

  bool is_going_back = false;
  std::size_t changes = 0;
  std::map<std::string, Duration> retired;  ///< nodes retired by a move of the planes: their API servers get no successor

 private:
  struct Suspicion {
    Charge charge;
    Interval time;
    std::string what;
    std::string cleared_by;  ///< the node whose API server may turn out to be back
    Duration patience{};
    int minor_needed = 0;  ///< the minor version that this API server must behave as
  };

  /// A program has started in a version.
  void judge_new(const Instance& now, bool was_unready) {
    const runtime::Version last = std::exchange(last_[now.place()], now.parsed);
    const bool is_later = !last.text.empty() && compare(now.parsed, last) > 0;
    changes += !last.text.empty() && last.text != now.version;
    if (now.is_api_server()) served_[now.node].insert(now.version);
    for (const auto& [subject, other] : instances_.all) {
      if (subject == now.subject || !other.runs || (!now.is_api_server() && !other.is_api_server())) continue;
      const Instance &api = now.is_api_server() ? now : other, &one = now.is_api_server() ? other : now;
      if (one.asks_own && one.node != api.node) continue;
      const std::string skew = skew_between(one, api);
      // A silent kubelet reports its own upgrade, or finishes that of a pod, only when it is back. The API servers may have been rolled
      // back by then.
      const bool is_old_news = (now.component == "kubelet" ? was_unready : is_going_back) && served_[api.node].contains(now.version);
      const bool is_ahead = !now.is_api_server() && is_later && !is_old_news && compare(now.parsed, other.parsed) > 0;
      if (skew.empty() && !is_ahead) continue;
      const std::string name = one.component + " " + one.version + " on " + one.node,
                        api_name = "kube-apiserver " + api.version + " on " + api.node;
      // After an API server is replaced, our watch of Nodes may resume before our watch of pods.
      const bool may_be_cleared = (is_ahead || (is_later && now.effective_minor() > api.effective_minor())) && now.component == "kubelet";
      suspicions_.push_back(
          {{"skew", other.place()},
           {other.time, now.time},
           skew.empty() ? name + " was upgraded before " + api_name : name + " ran beside " + api_name + ", which it is " + skew,
           may_be_cleared ? api.node : "",
           may_be_cleared ? heard_late_max : 0s,
           now.effective_minor()});
    }
  }

  /// When a Ready API server is deleted, it counts as being replaced until one is Ready on its node again.
  void judge_exchange(const InstanceChange& change, Duration time) {
    if (change.now != nullptr && change.now->ready && !change.now->leaves) {
      exchanged_.erase(change.now->node);
      std::erase_if(suspicions_, [&change](const Suspicion& one) {
        return one.cleared_by == change.now->node && one.minor_needed <= change.now->effective_minor();
      });
    }
    if (!change.is_taken()) return;
    // A restarted watch shows everything that happened meanwhile at once, in the order of names.
    for (const auto& [node, other] : exchanged_) {
      suspicions_.push_back({{"at_once", change.before->place(), other.place()},
                             {std::min(other.time, change.before->time), time},
                             "the API server on " + change.before->node + " was stopped before the one on " + node + " served again",
                             node,
                             20ms});
    }
    if (retired.contains(change.before->node) && retired.at(change.before->node) <= time) return;
    exchanged_[change.before->node] = *change.before;
  }

  Findings& found_;
  Instances instances_;
  std::map<std::string, runtime::Version> last_;  ///< by place
  std::map<std::string, Instance> exchanged_;  ///< by node
  std::map<std::string, std::set<std::string>> served_;  ///< by node: all releases that its API server has run
  std::vector<Suspicion> suspicions_;
  std::set<std::string> told_;
};

/// Each upgrade of the cluster's own etcd to a new release needs its own backup.
void judge_etcd_backups(const Observed& run, Findings& found) {
  std::string to, backup;
  std::optional<std::string> outdated;  ///< the previous backup, until the first member has changed
  const auto accuse = [&](const ClusterVersion& status) {
    found.at({"no_backup", "etcd"}, status.time, "a member of etcd went to " + to + ", and no backup had been taken for that");
  };
  for (const ClusterVersion* const status : run.all<ClusterVersion>()) {
    if (!status->etcd) continue;
    const bool has_arrived = !to.empty() && status->etcd->version == to;  // a sole member is never counted as done
    const bool has_begun = status->etcd->done > 0;
    if (has_arrived && std::exchange(outdated, std::nullopt) == backup && status->etcd->backup == backup) accuse(*status);
    if (std::exchange(to, status->etcd->to) != to) outdated = has_begun ? std::nullopt : std::optional(backup);
    backup = status->etcd->backup;
    if (has_begun && std::exchange(outdated, std::nullopt) == backup) accuse(*status);
  }
}

Findings judge_order(const Observed& run) {
  Findings found;
  if (run.last<InstanceSeen>() == nullptr) return found.nothing_to_judge("no component's release was watched");
  Order order(found);
  order.retired = marked_machines(run, &history::PlanesLook::Machine::leaving);
  for (const Seen& event : run.events) {
    if (const auto* const status = event.as<ClusterVersion>()) order.is_going_back = status->back;
    if (const auto* const instance = event.as<InstanceSeen>()) order.follow(*instance);
  }
  order.settle(Duration::max());
  judge_etcd_backups(run, found);
  if (run.has_ended && order.changes == 0) return found.nothing_to_judge("no component changed its release");
  return found.held_if(run.has_ended,
                       counted(order.changes, "instance") + " changed the release, API servers one at a time, within the version skew");
}

}  // namespace

const GuaranteeType guarantee::releases_in_order{
    .name = "releases_in_order",
    .claim = "Components were upgraded in order, API servers one at a time, within the allowed version skew",
    .when = "a component changed its release",
    .details =
        "API servers must be within one minor version of each other, and no other component newer than they are or too old for them. An "
        "API server's successor must be Ready before the next is replaced. etcd needs a new backup before each release. Reads "
        "`release_instance`.",
    .requestable = true,
    .judge = judge_order};

}  // namespace skidpad::suites::upgrades
