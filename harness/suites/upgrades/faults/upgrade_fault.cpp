#include "harness/fault/upgrade_fault.hpp"

#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/fault/asking_again.hpp"

namespace skidpad::fault {
namespace {

using runtime::text_at;

/// The fields of ClusterVersion.spec that the scenario sets.
Json requested_spec(const language::Settings& asked, const std::function<Duration(const TimeSpan&)>& resolved) {
  Json spec = Json::object();
  for (const auto& [key, field] : {std::pair("delay", "delay"), std::pair("proving_time", "provingTime")}) {
    if (const auto span = asked.span(key)) spec[field] = runtime::format_go_duration(resolved(*span));
  }
  if (const std::string version = asked.text("to"); !version.empty()) spec["desired"] = version;
  for (const char* switched : {"automatic", "paused", "cancel", "force"}) {
    if (asked.has(switched)) spec[switched] = asked.flag(switched);
  }
  return spec;
}

class UpgradeFault final : public LastingFault {
 public:
  UpgradeFault(Scene scene, Json request, std::string by) : scene_(scene), request_(std::move(request)) {
    writer_.field_manager = std::move(by);
  }

  /// The API server that gets the request may be replaced just then; then another one is tried. Repeating the request is harmless.
  Task<Result<void>> inject() override {
    const Json patch = {{"spec", request_}};
    const auto ask = [&] {
      return scene_.admin.patch(cluster::cluster_versions, "", cluster::cluster_version_name, client::PatchType::merge, patch, "", writer_);
    };
    const auto changed = co_await ask_until_answered(scene_.driver.runtime(), ask);
    if (!changed) co_return runtime::wrap(changed.error(), "changing ClusterVersion " + std::string(cluster::cluster_version_name));
    co_return runtime::success();
  }

  /// The API server has acknowledged the write; its store shows whether it really happened.
  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "etcd";
    confirmation.independent = true;
    const std::string key =
        "/registry/" + cluster::cluster_versions.group + "/" + cluster::cluster_versions.plural + "/" + cluster::cluster_version_name;
    auto stored = co_await scene_.etcd.get(key);
    if (!stored || !stored.value()) {
      confirmation.evidence = key + (stored ? " is not there" : ": " + stored.error().message);
      co_return confirmation;
    }
    const auto object = runtime::parse_json(stored.value()->value);
    const Json spec = object ? runtime::find(object.value(), {"spec"}) : Json();
    confirmation.confirmed = spec.is_object();
    for (const auto& [name, value] : request_.items()) {
      confirmation.confirmed = confirmation.confirmed && spec.contains(name) && spec[name] == value;
    }
    confirmation.evidence = "ClusterVersion is stored with " + spec.dump();
    co_return confirmation;
  }

 private:
  Scene scene_;
  Json request_;
  client::WriteOptions writer_;
};

bool is_upgrade_goal(std::string_view text) {
  const auto flaws = words(cluster::ReleaseFlaw{});
  const bool is_flaw = std::any_of(flaws.begin(), flaws.end(), [text](const auto& flaw) { return flaw.text == text; });
  return text == upgrade_next || text == upgrade_previous || is_flaw || cluster::release_rule().matches(text);
}

std::string_view upgrade_goal_pattern() {
  static const std::string pattern = [] {
    std::string all = "^(v[0-9]{1,2}\\.[0-9]{1,3}\\.[0-9]{1,3}|" + std::string(upgrade_next) + "|" + std::string(upgrade_previous);
    for (const auto& flaw : words(cluster::ReleaseFlaw{})) all += "|" + std::string(flaw.text);
    return all + ")$";
  }();
  return pattern;
}

std::optional<Objection> check_upgrade(const Circumstances& it) {
  if (!it.controllers.contains("version_operator")) {
    return Objection{"kind", "no controller upgrades the cluster; expected controllers.version_operator"};
  }
  if (requested_spec(it.settings, [](const TimeSpan&) { return Duration::zero(); }).empty()) {
    return Objection{"", "changes nothing; expected `to`, `automatic`, `delay`, `proving_time`, `paused`, `cancel` or `force`"};
  }
  return std::nullopt;
}

}  // namespace

namespace types {

FaultType upgrade_cluster() {
  return {.word = upgrade_word,
          .about = "an administrator's action: an upgrade to another Kubernetes release is requested, paused, cancelled or reversed",
          .witness = "the object as stored in etcd",
          .keys = {Key{"to", Need::optional, "the release: a version, `next`, `previous` (the initial release), or the name of its `flaw`",
                       language::TextRule{upgrade_goal_pattern(), is_upgrade_goal,
                                          "a release such as v1.33.12, next, previous, or the name of a flaw"}},
                   Key{"automatic", Need::optional, "whether newer releases are installed automatically from now on", language::FlagRule{}},
                   Key{"delay", Need::optional, "how long a release must have been available before an automatic upgrade",
                       language::SpanRule{}},
                   Key{"proving_time", Need::optional,
                       "how long a new minor version behaves like the previous one, during which it can always be rolled back",
                       language::SpanRule{.zero_allowed = true}},
                   Key{"paused", Need::optional, "whether an upgrade pauses before its next component from now on", language::FlagRule{}},
                   Key{"cancel", Need::optional, "true: the upgrade is rolled back", language::FlagRule{}},
                   Key{"force", Need::optional, "true: overrides the operator's safety checks", language::FlagRule{}},
                   Key{"by", Need::optional, "who asks: the field manager of the change, which the history names; the harness when absent",
                       language::name_rule()}},
          .needs_in_cluster = "the version operator",
          .default_controller = "version_operator",
          .effects = {history::Effect::upgrade_asked},
          .object = check_upgrade,
          .make = [](Order order) -> std::unique_ptr<Fault> {
    return std::make_unique<UpgradeFault>(order.scene, requested_spec(order.settings, order.resolved), order.settings.text("by"));
  }};
}

}  // namespace types
}  // namespace skidpad::fault
