#include "harness/suites/health_checks/watchers/survey.hpp"

#include <set>

#include "harness/client/kubernetes/selector.hpp"
#include "harness/suites/health_checks/objects.hpp"

namespace skidpad::suites::health_checks {
namespace {

using client::ObjectPointer;
using runtime::text_at;

class CheckSelection {
 public:
  explicit CheckSelection(const Json& check) : spec_(read_spec(check)), workload_(text_at(check, {"spec", "workload"})) {
    if (const auto parsed = client::Selector::from_label_selector(runtime::find(check, {"spec", "selector"}))) selector_ = parsed.value();
  }
  bool has(const Json& object) const {
    return workload_.empty() ? selector_.matches(client::labels_of(object)) : has_template(object, owning_workload(object));
  }
  /// A pod whose annotations specify a different probe belongs to another version of its workload.
  bool has_template(const Json& pod, const std::string& workload) const {
    if (workload_.empty()) return has(pod);
    const CheckAnnotations asked = workload == workload_ ? check_annotations(pod) : CheckAnnotations();
    const auto is_question = [](const std::string& name) {
      return name == "port" || name == "request-line" || name == "tls" || name == "loopback";
    };
    return !asked.empty() && std::ranges::none_of(unheeded_annotations(asked, spec_), is_question);
  }

 private:
  CheckSeen spec_;
  std::string workload_;
  client::Selector selector_ = client::Selector::nothing();
};

/// @return  the scale
std::int64_t survey_nodes(const Json& check, const SurveyedStores& stores, runtime::WallTime now, Survey& survey) {
  const CheckSelection selection(check);
  std::int64_t scale = 0;
  for (const auto& [name, node] : stores.nodes.objects()) {
    if (selection.has(*node)) survey.members[client::key_of(check) + "/" + name] = member_of_node(*node, now), ++scale;
  }
  return scale;
}

/// @return  the scale: the replicas of Deployments and StatefulSets, and the number of other pods
std::int64_t survey_pods(const Json& check, const SurveyedStores& stores, runtime::WallTime now, Survey& survey) {
  static const Json no_node;
  const CheckSelection selection(check);
  std::int64_t scale = 0;
  std::set<std::string> counted;
  for (const auto& [kind, store] : {std::pair("Deployment/", &stores.deployments), std::pair("StatefulSet/", &stores.stateful_sets)}) {
    for (const ObjectPointer& workload : store->in_namespace(client::namespace_of(check))) {
      if (!selection.has_template(runtime::find(*workload, {"spec", "template"}), kind + client::name_of(*workload))) continue;
      counted.insert(kind + client::name_of(*workload));
      scale += runtime::integer_at(*workload, {"spec", "replicas"}, 1);
    }
  }
  for (const ObjectPointer& pod : stores.pods.in_namespace(client::namespace_of(check))) {
    if (!selection.has(*pod) || !client::is_pod_active(*pod)) continue;
    const ObjectPointer node = stores.nodes.find(text_at(*pod, {"spec", "nodeName"}));
    survey.members[client::key_of(check) + "/" + client::name_of(*pod)] =
        member_of_pod(*pod, node ? *node : no_node, runtime::find(check, {"spec"}), now);
    if (!counted.contains(owning_workload(*pod))) ++scale;
  }
  return scale;
}

/// Where the pods of a workload disagree, the controller may follow any of them.
void survey_annotations(const SurveyedStores& stores, Survey& survey) {
  std::map<std::string, CheckSeen> specs;
  for (const auto& [key, check] : stores.checks.objects()) {
    specs[client::make_key(client::namespace_of(*check), text_at(*check, {"spec", "workload"}))] = survey.checks.at(key);
  }
  std::map<std::string, std::map<CheckAnnotations, std::vector<std::string>>> pods;
  for (const auto& [key, pod] : stores.pods.objects()) {
    const CheckAnnotations asked = check_annotations(*pod);
    if (!asked.empty() && client::is_pod_active(*pod)) {
      pods[client::make_key(client::namespace_of(*pod), owning_workload(*pod))][asked].push_back(key);
    }
  }
  for (const auto& [workload, versions] : pods) {
    for (const auto& [asked, keys] : versions) {
      const std::vector<std::string> unheeded =
          versions.size() == 1 || specs[workload].uid.empty() ? unheeded_annotations(asked, specs[workload]) : std::vector<std::string>();
      const AnnotationsSeen seen{.invalid = invalid_annotation(asked), .unheeded = unheeded.empty() ? "" : unheeded.front()};
      if (seen.invalid.empty() && seen.unheeded.empty()) continue;
      for (const std::string& key : keys) survey.annotations[key] = seen;
    }
  }
}

void survey_hosts(const SurveyedStores& stores, Survey& survey) {
  for (const auto& [name, node] : stores.nodes.objects()) {
    survey.hosts[name] = {.exists = true,
                          .skipped = text_at(client::labels_of(*node), {"health.skidpad.dev/skip"}, "false") != "false",
                          .cordoned = runtime::bool_at(*node, {"spec", "unschedulable"})};
  }
  for (const auto& [key, pod] : stores.pods.objects()) {
    if (client::labels_of(*pod).contains(false_reports_label)) {
      survey.hosts[text_at(*pod, {"spec", "nodeName"})].false_reports = text_at(client::labels_of(*pod), {false_reports_label});
    }
  }
}

}  // namespace

Survey take_survey(const SurveyedStores& stores, runtime::WallTime now) {
  Survey survey;
  for (const auto& [key, check] : stores.checks.objects()) {
    CheckSeen& spec = survey.checks[key] = read_spec(*check);
    const std::int64_t scale = spec.of_hosts ? survey_nodes(*check, stores, now, survey) : survey_pods(*check, stores, now, survey);
    if (spec.scale == 0) spec.scale = scale;
  }
  survey_annotations(stores, survey);
  survey_hosts(stores, survey);
  return survey;
}

}  // namespace skidpad::suites::health_checks
