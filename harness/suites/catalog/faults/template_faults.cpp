/// Not real faults: a publisher's changes to a catalog, and an administrator's changes to the ClusterTemplate.
/// Promise: each is one write, and nothing that happens afterwards is excused by it. Witness: etcd, which holds the object.
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/cluster/templated_cluster.hpp"
#include "harness/fault/asking_again.hpp"
#include "harness/fault/written_object.hpp"
#include "harness/runtime/version.hpp"
#include "harness/suites/catalog/faults.hpp"
#include "harness/suites/catalog/objects.hpp"
#include "harness/suites/catalog/template_files.hpp"

namespace skidpad::suites::catalog {
namespace {

using fault::Circumstances;
using fault::Objection;
using fault::Order;
using runtime::Result;
using runtime::Task;

class PatchFault final : public fault::LastingFault {
 public:
  struct Object {
    client::ResourceType type;
    std::string namespace_name, name;
  };

  PatchFault(fault::Scene scene, Object object, Result<Json> patch) : scene_(scene), object_(std::move(object)), patch_(std::move(patch)) {}

  Task<Result<void>> inject() override {
    if (!patch_) co_return patch_.error();
    const auto ask = [this] {
      return scene_.admin.patch(object_.type, object_.namespace_name, object_.name, client::PatchType::merge, patch_.value());
    };
    const auto changed = co_await fault::ask_until_answered(scene_.driver.runtime(), ask);
    if (!changed) co_return runtime::wrap(changed.error(), "changing " + object_.type.kind + " " + object_.name);
    revision_ = fault::revision_of(changed.value());
    co_return runtime::success();
  }

  Task<fault::Confirmation> witness() override {
    const std::string folder =
        object_.type.group.empty() ? object_.type.plural + "/" + object_.namespace_name : object_.type.group + "/" + object_.type.plural;
    return fault::witness_write(scene_.etcd, "/registry/" + folder + "/" + object_.name, revision_);
  }

 private:
  fault::Scene scene_;
  Object object_;
  Result<Json> patch_;
  client::Revision revision_{};
};

constexpr std::string_view first_release = "previous", listed_release = "release_";

language::TextRule named_release_rule() {
  const auto matches = [](std::string_view text) {
    const bool is_listed =
        text.starts_with(listed_release) && text.size() == listed_release.size() + 1 && text.back() >= '0' && text.back() <= '9';
    return is_listed || text == first_release || cluster::release_rule().matches(text);
  };
  return {"^(v[0-9]{1,2}\\.[0-9]{1,3}\\.[0-9]{1,3}|previous|release_[0-9])$", matches,
          "release_0 to release_9 for one of `releases`, previous, or a release such as v1.33.12"};
}

language::TextRule manager_rule() {
  return {cluster::release_rule().pattern, cluster::release_rule().matches, "a version such as v1.6.26"};
}

/// "" if the key is absent.
Result<std::string> release_in(const Order& order, std::string_view key) {
  const std::string word = order.settings.text(key);
  if (word == first_release) return order.spec.release;
  if (!word.starts_with(listed_release)) return word;
  const auto index = static_cast<std::size_t>(word.back() - '0');
  if (index < order.spec.releases.size()) return order.spec.releases[index].version;
  return runtime::Error(runtime::ErrorCode::invalid,
                        std::string(key) + ": there is no " + word + "; expected at least " + std::to_string(index + 1) + " `releases`");
}

Result<Json> publication_of(const Order& order) {
  TRY(const std::string release, release_in(order, "release"));
  TemplatePublished published;
  TRY(published.upgrade_from, release_in(order, "upgrade_from"));
  published.manager_min = order.settings.text("manager_min");
  published.manager_max = order.settings.text("manager_max");
  published.withdrawn = order.settings.flag("withdrawn");
  published.no_release =
      release != order.spec.release && std::ranges::count(order.spec.releases, release, &cluster::KubernetesRelease::version) == 0;
  for (const Defect& defect : defects) {
    if (defect.text == order.settings.text("defect")) published.bad_field = defect.field;
  }
  Json patch;
  patch["data"][version_for(release)] = EventFields::write(published).dump();
  return patch;
}

Result<Json> request_of(const Order& order) {
  using namespace std::chrono;
  TRY(const std::string release, release_in(order, "release"));
  TemplateRequest request;
  Json spec = Json::object();
  if (!release.empty()) spec["version"] = request.version = version_for(release);
  if (order.settings.has("template")) {
    spec["version"] = request.version = order.spec.controllers.at("catalog").text(cluster::next_template_setting);
  }
  if (order.settings.has("action")) spec["action"] = request.action = order.settings.text("action");
  if (order.settings.has("manager")) spec["managerVersion"] = request.manager = order.settings.text("manager");
  if (order.settings.has("automatic")) spec["automatic"] = request.automatic.emplace(order.settings.flag("automatic"));
  if (const auto opens_in = order.settings.span("window_in")) {
    const auto opens = ceil<minutes>(order.scene.driver.runtime().wall_now() + order.resolved(*opens_in));
    request.window_start = opens.time_since_epoch() % hours(24);
    request.window_length = ceil<milliseconds>(order.resolved(order.settings.span("window_lasts").value()));
    spec["window"] = {{"start", runtime::format_rfc3339(opens).substr(11, 5)},
                      {"duration", runtime::format_go_duration(request.window_length)}};
  }
  Json patch = {{"spec", std::move(spec)}};
  patch["metadata"]["annotations"][std::string(request_annotation) + order.id] = EventFields::write(request).dump();
  return patch;
}

std::optional<Objection> needs_catalog(const Circumstances& it) {
  if (it.controllers.contains("catalog") && it.controllers.contains("version_operator")) return std::nullopt;
  return Objection{"kind", "no controller applies template versions; expected controllers.catalog and controllers.version_operator"};
}

std::optional<Objection> check_publication(const Circumstances& it) {
  if (!it.settings.has("manager_min") || !it.settings.has("manager_max")) return needs_catalog(it);
  const auto numbers = [&it](const char* key) { return runtime::parse_version(it.settings.text(key)).value(); };
  if (runtime::compare(numbers("manager_min"), numbers("manager_max")) > 0) {
    return Objection{"manager_max", "is older than `manager_min`; expected at least " + it.settings.text("manager_min")};
  }
  return needs_catalog(it);
}

std::optional<Objection> check_request(const Circumstances& it) {
  if (it.settings.has("window_in") != it.settings.has("window_lasts")) {
    return Objection{it.settings.has("window_in") ? "window_in" : "window_lasts",
                     "is half of a window; expected both `window_in` and `window_lasts`"};
  }
  if (it.settings.has("template") && it.settings.has("release")) {
    return Objection{"template", "names a second version; expected either `template` or `release`"};
  }
  if (it.settings == language::Settings()) {
    return Objection{"", "changes nothing; expected `release`, `action`, `automatic`, `window_in` or `manager`"};
  }
  return needs_catalog(it);
}

std::unique_ptr<fault::Fault> make_publication(Order order) {
  return std::make_unique<PatchFault>(order.scene, PatchFault::Object{client::types::config_maps, source_namespace, source_name},
                                      publication_of(order));
}

std::unique_ptr<fault::Fault> make_request(Order order) {
  return std::make_unique<PatchFault>(order.scene, PatchFault::Object{cluster_templates, "", cluster_template_name}, request_of(order));
}

}  // namespace
}  // namespace skidpad::suites::catalog

namespace skidpad::fault::types {

FaultType publish_template() {
  using namespace suites::catalog;
  return {.word = "publish_template",
          .about = "a publisher's action: the template version for a Kubernetes release appears in the catalog, or is replaced there",
          .witness = "the object as stored in etcd",
          .keys = {Key{"release", Need::required,
                       "`release_0` for the first of `releases` and so on, `previous` for the initial release, or a version",
                       named_release_rule()},
                   Key{"manager_min", Need::optional, "the oldest cluster manager version that it supports", manager_rule()},
                   Key{"manager_max", Need::optional, "the newest cluster manager version that it supports", manager_rule()},
                   Key{"upgrade_from", Need::optional, "the oldest release that can be upgraded to it", named_release_rule()},
                   Key{"defect", Need::optional, "what makes the template invalid", language::one_of(defects)},
                   Key{"withdrawn", Need::optional, "true: its publisher withdraws it", language::FlagRule{}}},
          .needs_in_cluster = "the catalog controller",
          .object = check_publication,
          .make = make_publication};
}

FaultType change_template() {
  using namespace suites::catalog;
  return {
      .word = "change_template",
      .about = "an administrator's action: the ClusterTemplate asks for a template version, for a rollback, or for automatic upgrades",
      .witness = "the object as stored in etcd",
      .keys = {Key{"release", Need::optional, "upgrade to the template version of this release, named as for `publish_template`",
                   named_release_rule()},
               Key{"template", Need::optional, "upgrade to `controllers.catalog.to_template`, or to the version of `--template`",
                   language::ChoiceRule{{"next"}}},
               Key{"action", Need::optional, "what to do with the upgrade that is under way or has just ended",
                   language::ChoiceRule{{"cancel", "rollback", "finish"}}},
               Key{"automatic", Need::optional, "whether the newest offer is installed automatically from now on", language::FlagRule{}},
               Key{"window_in", Need::optional, "the daily window for automatic upgrades opens at the first full minute after this time",
                   language::SpanRule{.zero_allowed = true}},
               Key{"window_lasts", Need::optional, "how long that window stays open", language::SpanRule{}},
               Key{"manager", Need::optional, "the version of the cluster's manager from now on", manager_rule()}},
      .needs_in_cluster = "the catalog controller",
      .object = check_request,
      .make = make_request};
}

}  // namespace skidpad::fault::types
