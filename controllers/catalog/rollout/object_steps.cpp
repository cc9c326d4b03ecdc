// How a template's objects are written and deleted.
#include <algorithm>

#include "controllers/catalog/rollout/step.hpp"
#include "controllers/common/managed_objects.hpp"

namespace skidpad::controllers::catalog {

bool is_of_a_template(const Json& object) { return runtime::text_at(client::labels_of(object), {managed_label}) == "template"; }

Outcome write_object(const ObservedCluster& cluster, const Json& manifest) {
  const std::string kind = runtime::text_at(manifest, {"kind"}), title = managed_title(manifest);
  Json object = cluster.find(manifest);
  if (object.is_null()) return {.waits_for = title + " is being created", .objects = {{ObjectWrite::Verb::create, kind, manifest}}};
  if (!is_of_a_template(object)) {
    return {.waits_for = title + " is in the way",
            .failure = title + " exists without the label " + managed_label + "=template",
            .may_be_left = true};
  }
  object["spec"] = manifest.at("spec");
  for (const auto& [name, value] : client::annotations_of(manifest).items()) object["metadata"]["annotations"][name] = value;
  return {.waits_for = title + " is being updated", .objects = {{ObjectWrite::Verb::update, kind, std::move(object)}}};
}

Outcome prune_objects(const RolloutInput& in, const Part& part, std::string_view kind) {
  const Part before = in.other.part(part.name);
  for (const Json& manifest : before.objects) {
    const Json& object = in.cluster.find(manifest);
    const bool is_kept = std::ranges::count(part.objects, managed_title(manifest), managed_title) > 0;
    if (runtime::text_at(manifest, {"kind"}) != kind || is_kept || !is_of_a_template(object) || client::is_deleting(object)) continue;
    return {.waits_for = managed_title(manifest) + " is being deleted",
            .objects = {{ObjectWrite::Verb::remove, std::string(kind), object}}};
  }
  return {};
}

}  // namespace skidpad::controllers::catalog
