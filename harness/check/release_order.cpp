#include "harness/check/release_order.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/release_events.hpp"

namespace skidpad::check {
namespace {

using runtime::Version;

/// So many minor versions may a component be older than any API server.
int minors_older_max(std::string_view component) { return component == "kubelet" || component == "kube-proxy" ? 3 : 1; }

/// What is wrong with the two side by side, or "".
std::string skew_between(const ReleaseInstance& one, const ReleaseInstance& api_server) {
  const Version &version = one.version, &api = api_server.version;
  if (one.component == api_server_component) {
    return std::abs(version.minor - api.minor) > 1 ? "more than one minor version from" : "";
  }
  if (version.minor > api.minor) return "newer than";
  return api.minor - version.minor > minors_older_max(one.component) ? "too old for" : "";
}

class OrderCheck {
 public:
  explicit OrderCheck(const history::RunRecord& record) : faults_(history::fault_intervals(record.events)) {}

  void look_at(const history::Event& event) {
    settle(event.time);
    const auto before = instances_.apply(event);
    const ReleaseInstance* now = instances_.find(event.subject);
    if (now != nullptr && now->runs && (!before || !before->runs || before->version.text != now->version.text)) judge_new(*now, event.time, before && !before->ready);
    const std::string component = event.subject.substr(0, event.subject.find('/'));
    if (component == api_server_component) judge_exchange(before, now, event.time);
  }
  /// Tells what was not cleared up by then.
  void settle(runtime::Duration until) {
    std::erase_if(suspicions_, [&](const Suspicion& one) {
      if (one.time + one.patience > until) return false;
      blame(one.time, one.what);
      return true;
    });
  }
  ConductResult result;
  bool is_going_back = false;
  std::size_t change_count() const { return changes_; }

 private:
  /// A watch that begins anew shows all that happened meanwhile at once, in the order of names.
  static constexpr runtime::Duration same_moment = std::chrono::milliseconds(20);
  struct Suspicion {
    runtime::Duration time;
    std::string node;  ///< whose API server was not back
    std::string what;
    runtime::Duration patience = same_moment;
  };

  void blame(runtime::Duration time, std::string what) {
    if (told_.insert(what).second) result.evidence.push_back("at " + describe(time) + ": " + what);
  }

  /// A program has begun in a version.
  void judge_new(const ReleaseInstance& now, runtime::Duration time, bool was_unready) {
    now_ = time;
    Version& last = last_[now.component + "/" + now.node];
    const bool is_later = !last.text.empty() && compare(now.version, last) > 0;
    changes_ += !last.text.empty() && last.text != now.version.text;
    last = now.version;
    if (now.component == api_server_component) served_[now.node].insert(now.version.text);
    for (const auto& [subject, other] : instances_.all()) {
      if (subject == now.subject || !other.runs || is_faults_doing(faults_, other, now_)) continue;
      const bool is_api = now.component == api_server_component;
      if (!is_api && other.component != api_server_component) continue;
      const ReleaseInstance& api = is_api ? now : other;
      const ReleaseInstance& one = is_api ? other : now;
      if (one.asks_own && one.node != api.node) continue;
      const std::string name = one.component + " " + one.version.text + " on " + one.node, api_name = "kube-apiserver " + api.version.text + " on " + api.node;
      const std::string skew = skew_between(one, api);
      // A silent kubelet tells of its upgrade when it is back, or only then finishes that of a pod, and the API servers may have been taken back by then.
      const bool is_old_news = (now.component == "kubelet" ? was_unready : is_going_back) && served_[api.node].contains(now.version.text);
      const bool is_ahead = !is_api && is_later && !is_old_news && compare(now.version, other.version) > 0;
      if (skew.empty() && !is_ahead) continue;
      std::string what = skew.empty() ? name + " was upgraded before " + api_name : name + " ran beside " + api_name + ", which it is " + skew;
      // After the exchange of an API server our watch of Nodes may be back before that of pods.
      if (is_ahead && now.component == "kubelet") suspicions_.push_back({time, api.node, std::move(what), heard_late_max});
      else blame(time, std::move(what));
    }
  }

  /// An API server that was Ready and is taken away on purpose is being exchanged until one is Ready on its node again.
  void judge_exchange(const std::optional<ReleaseInstance>& before, const ReleaseInstance* now, runtime::Duration time) {
    now_ = time;
    if (now != nullptr && now->ready && !now->leaves) {
      exchanged_.erase(now->node);
      std::erase_if(suspicions_, [&](const Suspicion& one) { return one.node == now->node; });
    }
    if (!is_taken(before, now) || is_faults_doing(faults_, *before, now_)) return;
    for (const std::string& node : exchanged_) suspicions_.push_back({time, node, "the API server on " + before->node + " was taken away before the one on " + node + " served again"});
    exchanged_.insert(before->node);
  }

  std::vector<history::FaultInterval> faults_;
  ReleaseInstances instances_;
  std::map<std::string, Version> last_;  ///< by component and node
  std::set<std::string> exchanged_;      ///< nodes
  std::map<std::string, std::set<std::string>> served_;  ///< by node: all releases that its API server has run
  std::vector<Suspicion> suspicions_;
  std::set<std::string> told_;
  runtime::Duration now_{};
  std::size_t changes_ = 0;
};

/// Each release that the cluster's own etcd goes to needs a backup of its own.
void judge_etcd_backups(const history::RunRecord& record, std::vector<std::string>& evidence) {
  std::string to, backup;
  std::optional<std::string> outdated;  ///< the backup from before, until the first member has changed
  for (const history::Event& event : record.events) {
    if (event.kind != cluster_version_event || !event.fields.contains("etcd")) continue;
    const Json& etcd = event.fields.at("etcd");
    const bool has_begun = runtime::integer_at(etcd, {"done"}) > 0;
    if (std::exchange(to, runtime::text_at(etcd, {"to"})) != runtime::text_at(etcd, {"to"})) outdated = has_begun ? std::nullopt : std::optional(backup);
    backup = runtime::text_at(etcd, {"backup"});
    if (has_begun && std::exchange(outdated, std::nullopt) == backup) evidence.push_back("at " + describe(event.time) + ": a member of etcd went to " + to + ", and no backup had been taken for that");
  }
}

}  // namespace

ConductResult check_release_order(const history::RunRecord& record) {
  OrderCheck check(record);
  bool watched = false, ended = false;
  for (const history::Event& event : record.events) {
    if ((ended = history::is_cleanup(event))) break;
    if (event.kind == cluster_version_event) check.is_going_back = runtime::bool_at(event.fields, {"back"});
    if (event.kind != instance_event) continue;
    watched = true;
    check.look_at(event);
  }
  if (!watched) return {Verdict::not_applicable, "no component's release was watched"};
  check.settle(runtime::Duration::max());
  ConductResult& result = check.result;
  judge_etcd_backups(record, result.evidence);
  if (ended && result.evidence.empty() && check.change_count() == 0) return {Verdict::not_applicable, "no component changed its release"};
  return concluded(std::move(result.evidence), ended, counted(check.change_count(), "instance") + " changed the release, API servers one at a time, none too far from another");
}

const GuaranteeType guarantee::releases_in_order{
    .name = "releases_in_order",
    .claim = "Components changed their release in order, API servers one at a time, and never ran too far apart",
    .meaning = "components change their release in order, API servers one at a time, within the skew that Kubernetes allows",
    .judge = of_record<check_release_order>};

}  // namespace skidpad::check
