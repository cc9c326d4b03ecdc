// Planes from the affinity labels of a template. Only hard affinities to host labels separate them.
#include <algorithm>
#include <sstream>

#include "harness/catalog/service_planner.hpp"
#include "harness/client/cel/text_patterns.hpp"

namespace skidpad::catalog {
namespace {

using HostLabels = std::map<std::string, std::string>;
constexpr char affinity_field[] = "labels.io.rancher.scheduler.affinity:";

HostLabels host_labels_of(const ServiceDraft* draft, bool negated = false) {
  HostLabels labels;
  if (draft == nullptr) return labels;
  for (const Affinity& affinity : draft->written.affinities) {
    if (affinity.kind != "host_label" || affinity.is_soft || affinity.is_negated != negated) continue;
    std::istringstream list(affinity.value);
    for (std::string pair; std::getline(list, pair, ',');) {
      std::erase(pair, ' ');
      const std::string key = pair.substr(0, pair.find('='));
      if (!key.empty()) labels[key] = pair.erase(0, key.size() + 1);
    }
  }
  return labels;
}

/// The plane whose hosts have these labels; Plane::any if there is none.
Plane plane_with(const HostLabels& wanted, const Blueprint& blueprint) {
  for (const Plane plane : {Plane::orchestration, Plane::compute, Plane::etcd}) {
    if (!wanted.empty() && std::ranges::includes(blueprint.host_labels.at(plane), wanted)) return plane;
  }
  return Plane::any;
}

Plane plane_of_draft(const ServiceDraft& draft, const Blueprint& blueprint) {
  const std::string& component = draft.command.component;
  if (component == "etcd") return Plane::etcd;
  if (component == "kube-proxy") return Plane::any;
  if (!component.empty() && component != "kubelet") return Plane::orchestration;
  const HostLabels wanted = host_labels_of(&draft);
  if (wanted.empty()) return plane_with(host_labels_of(&draft, true), blueprint) == Plane::compute ? Plane::not_compute : Plane::any;
  if (component.empty()) return plane_with(wanted, blueprint);
  return wanted == blueprint.host_labels.at(Plane::compute) ? Plane::compute : Plane::not_compute;
}

void account_for_affinities(ServiceDraft& draft, const Blueprint& blueprint) {
  const std::string field = affinity_field;
  const auto hosts = blueprint.host_labels.find(draft.planned.plane);
  if (hosts != blueprint.host_labels.end() && std::ranges::includes(hosts->second, host_labels_of(&draft))) {
    draft.fields.apply(field + "host_label");
  } else {
    draft.fields.leave_out(field + "host_label", "the hosts on which it runs do not have this label");
  }
  if (draft.planned.plane == Plane::not_compute && host_labels_of(&draft).empty()) draft.fields.apply(field + "host_label_ne");
  for (const char* soft : {"host_label_soft", "host_label_soft_ne"}) {
    draft.fields.leave_out(field + soft, "a soft affinity does not separate planes");
  }
  const auto avoids_itself = [](const Affinity& affinity) {
    return affinity.kind == "container_label" && affinity.is_negated && !affinity.is_soft && affinity.value.ends_with("/${service_name}");
  };
  if (!draft.command.component.empty() && std::ranges::any_of(draft.written.affinities, avoids_itself)) {
    draft.fields.apply(field + "container_label_ne");
  }
}

void refuse_contradiction(const ServiceDraft& draft, Blueprint& blueprint) {
  const HostLabels wanted = host_labels_of(&draft);
  for (const auto& [key, value] : host_labels_of(&draft, true)) {
    if (!wanted.contains(key) || wanted.at(key) != value) continue;
    const std::string what = "excludes " + key + "=" + value + ", which host_label requires, so no host can run the service";
    blueprint.flaws.push_back({"scale", draft.planned.name, draft.planned.problem(affinity_field + std::string("host_label_ne"), what)});
  }
}

void put_sidekicks_into_plane(const ServiceDraft& primary, std::vector<ServiceDraft>& drafts) {
  for (ServiceDraft& draft : drafts) {
    const bool is_sidekick = std::ranges::count(primary.written.sidekicks, draft.written.name) > 0;
    if (is_sidekick && draft.command.component.empty() && draft.planned.plane == Plane::any) draft.planned.plane = primary.planned.plane;
  }
}

/// Rancher accepts any text as a label, but a Node does not. Labels in Kubernetes' own domains also have special meanings.
bool is_unfit_for_node(const HostLabels::value_type& label) {
  const std::string name = "[A-Za-z0-9]([-_.A-Za-z0-9]{0,61}[A-Za-z0-9])?";
  return !client::cel::is_full_match(label.first + "=" + label.second, name + "=(" + name + ")?");
}

}  // namespace

void plan_planes(std::vector<ServiceDraft>& drafts, Blueprint& blueprint) {
  const HostLabels& etcd = blueprint.host_labels[Plane::etcd] = host_labels_of(find_draft(drafts, "etcd"));
  const HostLabels& orchestration = blueprint.host_labels[Plane::orchestration] = host_labels_of(find_draft(drafts, "kube-apiserver"));
  HostLabels& compute = blueprint.host_labels[Plane::compute];
  for (const ServiceDraft& draft : drafts) {
    if (compute.empty() && draft.command.component == "kubelet" && draft.command.value_of("register-schedulable") != "false") {
      compute = host_labels_of(&draft);
    }
  }
  const bool avoids_etcd = !etcd.empty() && host_labels_of(find_draft(drafts, "kube-apiserver"), true) == etcd;
  blueprint.separates_planes = avoids_etcd || (!etcd.empty() && !orchestration.empty() && etcd != orchestration);
  for (ServiceDraft& draft : drafts) {
    draft.planned.plane = plane_of_draft(draft, blueprint);
    account_for_affinities(draft, blueprint);
    refuse_contradiction(draft, blueprint);
  }
  for (const ServiceDraft& draft : drafts) put_sidekicks_into_plane(draft, drafts);
  for (auto& [plane, labels] : blueprint.host_labels) std::erase_if(labels, is_unfit_for_node);
}

}  // namespace skidpad::catalog
