#include "harness/scenario/charts/reference_looks.hpp"

#include "harness/history/subject_events.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/install/needed_objects.hpp"
#include "harness/scenario/objects/readiness.hpp"
#include "harness/scenario/subjects/subject_board.hpp"

namespace skidpad::scenario {
namespace reference_looks {
namespace {

using history::ReferencesSeen;
using runtime::find;
using runtime::text_at;

bool starts_no_pod(const Json& live) {
  const std::string kind = text_at(live, {"kind"});
  return kind == "Job" || kind == "Pod" || runtime::bool_at(live, {"spec", "suspend"}) ||
         runtime::integer_at(live, {"spec", "replicas"}, 1) == 0 ||
         (kind == "DaemonSet" && runtime::integer_at(live, {"status", "desiredNumberScheduled"}) == 0);
}

Task<runtime::Result<ReferencesSeen>> missing_now(RunContext& run) {
  ObjectApplier applier(run);
  ReleaseLooks looks(run, applier);
  std::vector<Manifest> installed = run.installed, wanted;
  std::erase_if(installed, [](const Manifest& one) { return !is_workload_object(one.object) && objects_needed_by(one.object).empty(); });
  CO_TRY(std::vector<Manifest> users, co_await looks.live(std::move(installed)));
  ReferencesSeen seen;
  for (const Manifest& user : users) {
    const history::ChartObject itself = chart_object(user);
    for (const std::string& port : undeclared_ports_in(user.object)) seen.missing.push_back({itself, itself.id, port});
  }
  std::erase_if(users, [](const Manifest& one) { return starts_no_pod(one.object); });
  for (const Manifest& user : users) {
    for (const NeededObject& needed : objects_needed_by(user.object)) wanted.push_back({needed.object});
  }
  CO_TRY(const std::vector<Manifest> found, co_await looks.live(std::move(wanted)));
  std::map<std::string, const Json*> present;
  for (const Manifest& one : found) {
    if (!client::is_deleting(one.object)) present[subject_id(one.object)] = &one.object;
  }
  for (const Manifest& user : users) {
    for (const NeededObject& needed : objects_needed_by(user.object)) {
      const std::string id = subject_id(needed.object);
      if (!present.contains(id)) seen.missing.push_back({chart_object(user), id, ""});
      else if (!needed.is_met_by(*present[id])) seen.missing.push_back({chart_object(user), id, needed.part});
    }
  }
  co_return seen;
}

/// Fields without a value are left out, because an operator's update may drop them too.
void add_lost_fields(const Json& written, const Json& stored, const std::string& path, std::vector<std::string>& lost) {
  if (stored.is_null()) {
    if (!written.empty() && written != false && written != 0 && written != Json("")) lost.push_back(path);
    return;
  }
  if (!written.is_structured() || written.type() != stored.type()) return;
  for (std::size_t i = 0; written.is_array() && i < std::min(written.size(), stored.size()); ++i) {
    add_lost_fields(written[i], stored[i], path + "[" + std::to_string(i) + "]", lost);
  }
  if (!written.is_object()) return;
  for (const auto& item : written.items()) add_lost_fields(item.value(), find(stored, {item.key()}), path + "." + item.key(), lost);
}

}  // namespace
}  // namespace reference_looks

Task<void> look_at_references(RunContext& run, std::string subject) {
  if (!asks_for(run, "references_resolved")) co_return;
  const auto seen = co_await reference_looks::missing_now(run);
  if (!seen) run.abort("reading what the installed objects refer to: " + seen.error().message);
  run.recorder.event(run.now(), subject, seen.value());
  if (subject != last_look) co_return;
  const history::Untested alone{.why = "it has no controller, so nothing replaces it after a drain or the loss of its node"};
  for (const Manifest& manifest : run.installed) {
    const bool is_lasting_pod =
        manifest.object["kind"] == "Pod" && runtime::text_at(manifest.object, {"spec", "restartPolicy"}, "Always") == "Always";
    if (is_lasting_pod) run.recorder.event(run.now(), manifest_title(manifest.object), alone);
  }
}

Task<runtime::Result<void>> look_at_definitions(RunContext& run, std::string subject, const LoadedChart& first, const LoadedChart& now,
                                                std::vector<Manifest> objects) {
  using namespace reference_looks;
  if (first.chart == now.chart) co_return runtime::success();
  std::map<std::string, std::string> changed;  // the IDs of the changed definitions, by group and kind
  for (const Manifest& definition : now.manifests) {
    if (!is_of_crds_folder(definition)) continue;
    const Json& spec = find(definition.object, {"spec"});
    if (std::ranges::any_of(first.manifests, [&spec](const Manifest& one) { return find(one.object, {"spec"}) == spec; })) continue;
    changed[text_at(spec, {"group"}) + "/" + text_at(spec, {"names", "kind"})] = subject_id(definition.object);
  }
  if (changed.empty()) co_return runtime::success();
  const history::Untested left{.why = "it has changed, but Helm does not upgrade it; tell your users to apply it first"};
  run.recorder.event(run.now(), "the folder crds", left);
  const auto type_of = [](const Manifest& one) { return api_group_of(one.object) + "/" + text_at(one.object, {"kind"}); };
  std::erase_if(objects, [&](const Manifest& one) { return !changed.contains(type_of(one)); });
  ObjectApplier applier(run);
  ReleaseLooks looks(run, applier);
  ReferencesSeen seen;
  for (const Manifest& written : objects) {
    const std::vector<Manifest> one{written};
    CO_TRY(const std::vector<Manifest> stored, co_await looks.live(one));
    std::vector<std::string> lost;
    if (!stored.empty()) add_lost_fields(find(written.object, {"spec"}), find(stored.front().object, {"spec"}), "spec", lost);
    for (const std::string& path : lost) seen.missing.push_back({chart_object(written), changed.at(type_of(written)), "field " + path});
  }
  run.recorder.event(run.now(), subject, seen);
  co_return runtime::success();
}

}  // namespace skidpad::scenario
