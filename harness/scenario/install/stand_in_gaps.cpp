#include "harness/scenario/install/stand_in_gaps.hpp"

#include <boost/algorithm/string/predicate.hpp>

#include "harness/client/kubernetes/selector.hpp"
#include "harness/scenario/images/planned_images.hpp"
#include "harness/scenario/install/granted_writes.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/install/needed_objects.hpp"
#include "harness/scenario/steps/step_types.hpp"

namespace skidpad::scenario {
namespace stand_in_gaps {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

/// As a manifest or kubectl spells it.
bool is_network_policy(const std::string& kind) { return boost::icontains(kind, "networkpolic") || kind == "netpol"; }

class Bridge {
 public:
  Bridge(const std::vector<InstallBatch>& batches, const Images& images) : images_(images) {
    for (const InstallBatch& batch : batches) {
      for (const Manifest& manifest : batch.manifests) index(manifest.object);
    }
  }

  void adjust(InstallBatch& batch) {
    std::erase_if(batch.manifests, [this](const Manifest& manifest) { return leaves_out(manifest.object); });
    for (Manifest& manifest : batch.manifests) {
      const std::string kind = text_at(manifest.object, {"kind"});
      if (is_network_policy(kind)) note(manifest.object, "local clusters do not enforce it");
      if (kind.ends_with("WebhookConfiguration") && find(manifest.object, {"webhooks"}).is_array()) ignore_failures(manifest.object);
    }
    add_secrets_of_jobs(batch);
  }

  std::vector<history::Untested> untested;

 private:
  void index(const Json& object) {
    const std::string kind = text_at(object, {"kind"});
    writes_.add(object);
    if (kind == "Secret") secrets_.insert(client::key_of(object));
    if (kind == "Service") selectors_[client::key_of(object)] = client::Selector::from_map(list_at(object, {"spec", "selector"}));
    if (!is_workload_object(object)) return;
    pods_[client::namespace_of(object)].emplace_back(client::labels_of(pod_template_in(object)), runs_only_stand_ins(images_, object));
  }

  void note(const Json& object, std::string why) { untested.push_back({{.subject = manifest_title(object)}, std::move(why)}); }

  bool is_served_by_stand_ins(const Json& service) {
    const std::string place = text_at(service, {"namespace"});
    const client::Selector& selector = selectors_[client::make_key(place, text_at(service, {"name"}))];
    bool is_served = false;
    for (const auto& [labels, is_stand_in] : pods_[place]) {
      if (selector.empty() || !selector.matches(labels)) continue;
      if (!is_stand_in) return false;
      is_served = true;
    }
    return is_served;
  }

  bool leaves_out(const Json& object) {
    if (text_at(object, {"kind"}) != "APIService" || !is_served_by_stand_ins(find(object, {"spec", "service"}))) return false;
    note(object, "it is not installed, because a stand-in cannot serve it");
    return true;
  }

  void ignore_failures(Json& configuration) {
    bool has_stand_in = false;
    for (Json& webhook : configuration["webhooks"]) {
      if (!is_served_by_stand_ins(find(webhook, {"clientConfig", "service"}))) continue;
      if (text_at(webhook, {"failurePolicy"}, "Fail") == "Fail") webhook["failurePolicy"] = "Ignore";
      has_stand_in = true;
    }
    if (has_stand_in) note(configuration, "its failures are ignored, because a stand-in cannot answer");
  }

  /// Only for stand-ins: a real program would read the placeholders.
  void add_secrets_of_jobs(InstallBatch& batch) {
    const auto job = std::ranges::find_if(batch.manifests, [this](const Manifest& one) {
      return text_at(one.object, {"kind"}) == "Job" && runs_only_stand_ins(images_, one.object) &&
             writes_.allows(one.object, "", "secrets");
    });
    if (job == batch.manifests.end()) return;
    const Manifest maker = *job;
    std::map<std::string, Json> added;
    for (const Manifest& user : batch.manifests) {
      if (&user == &*job || !runs_only_stand_ins(images_, user.object)) continue;
      for (const NeededObject& needed : objects_needed_by(user.object)) {
        if (needed.object["kind"] != "Secret" || secrets_.contains(client::key_of(needed.object))) continue;
        Json& secret = added.try_emplace(client::key_of(needed.object), needed.object).first->second;
        if (!needed.part.empty()) secret["stringData"][needed.key()] = "-";
      }
    }
    for (auto& [key, secret] : added) {
      note(secret, "it is a placeholder, because " + manifest_title(maker.object) + " may create it and is a stand-in");
      secrets_.insert(key);
      batch.manifests.push_back({std::move(secret), maker.file, maker.line});
    }
  }

  const Images& images_;
  GrantedWrites writes_;
  std::set<std::string> secrets_;
  std::map<std::string, client::Selector> selectors_;               ///< by Service
  std::map<std::string, std::vector<std::pair<Json, bool>>> pods_;  ///< by namespace: each pod's labels, and whether it is a stand-in
};

}  // namespace
}  // namespace stand_in_gaps

bool runs_only_stand_ins(const Images& images, const Json& workload) {
  const Json& spec = runtime::find(workload, {"spec"});
  const Json& pod = runtime::find(spec, {"containers"}).is_array() ? spec : pod_spec_in(workload);
  const auto stands_in = [&images](const Json& container) { return is_stand_in(images, runtime::text_at(container, {"image"})); };
  return std::ranges::all_of(runtime::list_at(pod, {"containers"}), stands_in);
}

std::vector<history::Untested> bridge_stand_in_gaps(std::vector<InstallBatch>& batches, const Images& images) {
  stand_in_gaps::Bridge bridge(batches, images);
  for (InstallBatch& batch : batches) bridge.adjust(batch);
  return std::move(bridge.untested);
}

std::string why_steps_need_real_cluster(const Scenario& scenario) {
  using stand_in_gaps::is_network_policy;
  if (!scenario.controllers.own.empty()) return "";  // the step may be meant for the controller that owns the policy
  const auto is_policy = [](const Manifest& manifest) { return is_network_policy(runtime::text_at(manifest.object, {"kind"})); };
  for (const Fault& fault : scenario.faults) {
    const Step& step = fault.step;
    if (!(step.objects && is_network_policy(step.objects->kind)) && std::ranges::none_of(manifests_of_step(step), is_policy)) continue;
    return "the step `" + fault_in_words(fault) + "` has a NetworkPolicy, which local clusters do not enforce; use --driver kind";
  }
  return "";
}

}  // namespace skidpad::scenario
