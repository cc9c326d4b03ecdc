#include "harness/scenario/steps/object_steps.hpp"

#include "harness/cluster/installed_objects.hpp"
#include "harness/cluster/step_undo.hpp"
#include "harness/fault/asking_again.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/objects/readiness.hpp"
#include "harness/scenario/objects/steady_objects.hpp"
#include "harness/scenario/rest/rest_rules.hpp"
#include "harness/scenario/rest/rest_watch.hpp"
#include "harness/scenario/steps/step_types.hpp"
#include "harness/scenario/subjects/subject_board.hpp"

namespace skidpad::scenario {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::text_at;
using namespace std::chrono_literals;

namespace {

std::string api_path_of(const client::ResourceType& type, const Json& object) {
  return type.path(client::namespace_of(object), client::name_of(object));
}

/// Null if there is none.
Task<Result<Json>> read_again(client::KubernetesClient& api, const client::ResourceType& type, const Json& object) {
  const auto ask = [&] { return api.get(type, client::namespace_of(object), client::name_of(object)); };
  auto now = co_await fault::ask_until_answered(api.runtime(), ask);
  if (!now && now.error().code == ErrorCode::not_found) co_return Json();
  co_return now;
}

bool has_controlling_owner(const Json& object) {
  const Json& owners = runtime::list_at(object, {"metadata", "ownerReferences"});
  return std::any_of(owners.begin(), owners.end(), [](const Json& owner) { return runtime::bool_at(owner, {"controller"}); });
}

/// Whether deleting the object cannot be undone: data is deleted with it, or its saved copy would be readable by others.
bool is_beyond_undo(const Json& object) {
  static const std::set<std::string> kinds{
      "Secret", "Namespace", "Node", "PersistentVolume", "PersistentVolumeClaim", "CustomResourceDefinition"};
  if (text_at(object, {"kind"}) == "Job" && !has_controlling_owner(object)) return true;  // a copy would run again
  return kinds.contains(text_at(object, {"kind"})) ||
         text_at(object, {"spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted"}) == "Delete";
}

/// The garbage collector would delete the claims with the object. The claims that a pod owns are ephemeral, and do not count.
Task<Result<bool>> owns_volume_claims(Aimer& aimer, const Json& object) {
  if (text_at(object, {"kind"}) == "Pod") co_return false;
  const std::set<std::string> home{client::namespace_of(object)};
  CO_TRY(const auto claims, co_await aimer.list(client::types::persistent_volume_claims, home, ""));
  for (const client::ObjectPointer& claim : claims) {
    for (const Json& owner : runtime::list_at(*claim, {"metadata", "ownerReferences"})) {
      if (text_at(owner, {"uid"}) == client::uid_of(object)) co_return true;
    }
  }
  co_return false;
}

bool scales_claims_away(const Json& before, const Json& after) {
  return text_at(after, {"spec", "persistentVolumeClaimRetentionPolicy", "whenScaled"}) == "Delete" &&
         runtime::integer_at(after, {"spec", "replicas"}) < runtime::integer_at(before, {"spec", "replicas"});
}

Error cannot_be_undone(const Json& object) {
  return {ErrorCode::invalid,
          object_title(object) + " is not the run's own, and this step could not be undone; expected an object that the scenario installs"};
}

}  // namespace

/// The steady state waits for finalizers.
class ObjectSteps::Deletions final : public Watcher {
 public:
  using Watcher::Watcher;

  void add_conditions(std::vector<Condition>& conditions) const override {
    if (pending_.empty()) return;
    Condition& condition = conditions.emplace_back();
    condition.name = "deletion";
    condition.ok = false;
    condition.observed = "of " + object_title(pending_.front().before) + " has not finished";
    condition.expected = "finished";
  }

  void add(const Change& change) {
    pending_.push_back(change);
    if (pending_.size() == 1) run_.tasks.spawn("deletions", follow());
  }

 private:
  Task<void> follow() {
    while (!pending_.empty()) {
      const Change first = pending_.front();
      const auto now = co_await read_again(*run_.admin, first.type, first.before);
      if (now && client::uid_of(now.value()) != client::uid_of(first.before)) pending_.pop_front();
      else co_await run_.runtime.sleep_for(250ms);
    }
  }

  std::deque<Change> pending_;
};

class ObjectSteps::StepFault final : public fault::LastingFault {
 public:
  StepFault(ObjectSteps& steps, std::size_t index)
      : steps_(steps), wanted_(steps.run_.plan.scenario.faults[index]), ends_at_rest_(ends_at_rest(steps.run_.plan.scenario, index)) {}

  Task<Result<void>> inject() override {
    auto made = co_await steps_.carry_out(wanted_, ApplyMode::real);
    const int status = made ? 0 : made.error().http_status;
    if (is_attempt() && (status == 400 || status == 403 || status == 422)) {
      refusal_ = ": the API refuses it: " + answer_in(made.error());
      co_return runtime::success();
    }
    CO_TRY(changes_, std::move(made));
    if (RestWatch* const rest = RestWatch::of(steps_.run_)) {
      for (const Change& change : changes_) {
        rest->note_step_on(change.type, change.after.is_null() ? change.before : change.after, change.before.is_null());
      }
    }
    for (const Change& change : changes_) {
      steps_.run_.subjects->record_write(change.after.is_null() ? change.before : change.after);
      const bool is_optional =
          !wanted_.settings.flag("steady") && !change.after.is_null() && !steps_.run_.subjects->is_named(subject_id(change.after));
      if (is_optional) steps_.run_.subjects->require(subject_id(change.after), false);
    }
    // At rest nothing has to be ready. A deletion has to finish, which a trial judges by itself.
    Changes awaited = changes_;
    if (ends_at_rest_) {
      std::erase_if(awaited, [this](const Change& change) { return !change.after.is_null() || steps_.run_.plan.scenario.trial; });
    }
    if (wanted_.settings.flag("steady")) co_await steps_.join_steady_state(awaited, wanted_.is(fault::types::apply_objects));
    co_return runtime::success();
  }

  Task<fault::Confirmation> witness() override {
    constexpr std::size_t named_max = 10;
    fault::Confirmation confirmation{.witness = "API", .independent = true};
    std::vector<std::string> seen;
    const Instant due = steps_.run_.runtime.now() + (ends_at_rest_ ? 0s : 2s);
    for (const Change& change : changes_) {
      const auto now = co_await read_when_observed(change, due);
      if (!now) {
        confirmation.evidence = now.error().message;
        co_return confirmation;
      }
      if (const std::string what = difference(change, now.value()); !what.empty()) {
        seen.push_back(object_title(change.before.is_null() ? change.after : change.before) + what);
      }
    }
    record_workload_size();
    const std::string more = seen.size() > named_max ? "; and " + std::to_string(seen.size() - named_max) + " more" : "";
    seen.resize(std::min(seen.size(), named_max));
    confirmation.confirmed = !seen.empty() || is_attempt();
    confirmation.evidence = seen.empty() ? "the step changed nothing" + refusal_ : runtime::joined(seen, "; ") + more;
    co_return confirmation;
  }

 private:
  /// Whether the step is a patch that the API's validation is allowed to refuse.
  bool is_attempt() const {
    return wanted_.is(fault::types::patch_objects) && wanted_.is_optional.value_or(false) && waits_for_rest(wanted_);
  }

  /// Recovery counts the pods of the workload.
  void record_workload_size() const {
    RunContext& run = steps_.run_;
    const auto may_scale_it = [&run](const Change& change) {
      return change.type == client::types::deployments && client::namespace_of(change.after) == run.plan.workload_namespace &&
             std::ranges::count(run.plan.scenario.workload.deployments, client::name_of(change.after), &WorkloadDeployment::name) > 0;
    };
    const Health pods = run.view->pods();
    if (std::ranges::any_of(changes_, may_scale_it)) {
      run.recorder.event(
          run.now(), "workload",
          history::Level{.healthy = static_cast<std::int64_t>(pods.healthy), .wanted = static_cast<std::int64_t>(pods.wanted)});
    }
  }

  /// Until the object's controller has seen the change, its status describes the earlier state.
  Task<Result<Json>> read_when_observed(const Change& change, Instant due) {
    const Json& object = change.after.is_null() ? change.before : change.after;
    for (;;) {
      CO_TRY(Json now, co_await read_again(*steps_.run_.admin, change.type, object));
      if (change.after.is_null() || !is_outdated(runtime::find(now, {"status"}), now) || steps_.run_.runtime.now() >= due) co_return now;
      co_await steps_.run_.runtime.sleep_for(20ms);
    }
  }

  /// "" if there is none.
  static std::string difference(const Change& change, const Json& now) {
    if (now.is_null()) return " is gone";
    if (change.before.is_null()) return " exists";
    if (client::uid_of(now) != client::uid_of(change.before)) return " is another object by now";
    if (change.after.is_null()) return client::is_deleting(now) ? " is marked for deletion" : "";
    const auto version = [](const Json& object) { return text_at(object, {"metadata", "resourceVersion"}); };
    return version(change.after) != version(change.before) && version(now) != version(change.before) ? " has changed" : "";
  }

  ObjectSteps& steps_;
  scenario::Fault wanted_;
  bool ends_at_rest_;
  Changes changes_;
  std::string refusal_;
};

ObjectSteps::ObjectSteps(RunContext& run, Aimer& aimer) : run_(run), aimer_(aimer), applier_(run), kinds_(*run.admin) {
  auto deletions = std::make_unique<Deletions>(run);
  deletions_ = deletions.get();
  run.watchers.push_back(std::move(deletions));
}

std::unique_ptr<fault::Fault> ObjectSteps::prepare(std::size_t index) { return std::make_unique<StepFault>(*this, index); }

Task<void> ObjectSteps::check(std::size_t index, bool may_appear) {
  const bool follows_step = !checked_.empty();
  const auto tried = co_await carry_out(run_.plan.scenario.faults[index], ApplyMode::dry_run);
  if (tried || (may_appear && tried.error().code == ErrorCode::not_found)) co_return;
  const bool is_of_admission = tried.error().http_status == 403 || tried.error().message.find(" denied ") != std::string::npos;
  if (!is_of_admission || !follows_step) refuse_bad_input(index, tried.error());
}

void ObjectSteps::refuse_bad_input(std::size_t index, const Error& error) const {
  const Fault& fault = run_.plan.scenario.faults[index];
  const bool is_refusal = error.code == ErrorCode::invalid || error.code == ErrorCode::not_found ||
                          error.code == ErrorCode::already_exists || error.http_status == 403 || error.http_status == 415;
  if (!is_refusal || fault.is_optional.value_or(false)) return;
  const std::string what = (error.http_status == 0 ? "" : "the API refuses it: ") + answer_in(error);
  if (in_work_ && !in_work_->file.empty()) run_.refuse(*in_work_, what);
  const std::string key = fault.step.file ? "file" : "object";
  run_.refuse("faults[" + std::to_string(index) + "]." + (fault.step.patch && error.http_status != 0 ? "patch" : key), what);
}

Task<Result<ObjectSteps::Changes>> ObjectSteps::carry_out(Fault fault, ApplyMode mode) {
  in_work_.reset();
  if (fault.step.objects) co_return co_await change_selected(std::move(fault), mode);
  std::vector<Manifest> manifests;
  try {
    manifests = manifests_of_step(fault.step);
  } catch (const UsageError& error) {  // the file has changed since the scenario was loaded
    co_return Error(ErrorCode::invalid, error.what());
  }
  for (Manifest& manifest : manifests) {
    if (fault.settings.has("namespace")) place_in_namespace(manifest.object, client::Scope::namespaced, fault.settings.text("namespace"));
  }
  const bool applies = fault.is(fault::types::apply_objects);
  const auto is_needed_by_others = [](const Manifest& manifest) {
    return manifest.object["kind"] == "Namespace" || manifest.object["kind"] == "CustomResourceDefinition";
  };
  std::ranges::stable_partition(manifests, [&](const Manifest& manifest) { return is_needed_by_others(manifest) == applies; });
  const bool makes_homes = applies && is_needed_by_others(manifests.front());
  const Instant served_by = run_.runtime.now() + 30s;
  Changes changes;
  for (const Manifest& manifest : manifests) {
    in_work_ = manifest;
    auto change = co_await change_named(manifest.object, applies, mode);
    const auto lacks_home = [&] { return makes_homes && !change && change.error().code == ErrorCode::not_found; };
    while (mode == ApplyMode::real && lacks_home() && run_.runtime.now() < served_by) {
      co_await run_.runtime.sleep_for(100ms);
      change = co_await change_named(manifest.object, applies, mode);
    }
    if (change) changes.push_back(std::move(change.value()));
    else if (mode == ApplyMode::real || !lacks_home()) co_return change.error();
  }
  co_return changes;
}

/// A dry run says nothing about an object that an earlier step will have changed.
bool ObjectSteps::is_worth_sending(const std::string& path, ApplyMode mode) {
  return mode == ApplyMode::real || checked_.insert(path).second;
}

Task<Result<ObjectSteps::Changes>> ObjectSteps::change_selected(Fault fault, ApplyMode mode) {
  CO_TRY(Changes changes, co_await look_up(*fault.step.objects));
  CO_TRY(check_nodes(changes, mode));
  for (Change& change : changes) {
    if (!is_worth_sending(api_path_of(change.type, change.before), mode)) continue;
    auto changing =
        fault.step.patch ? patch(change, Json::parse(fault.step.patch->text), fault.settings.text("type"), mode) : remove(change, mode);
    CO_TRY(co_await changing);
  }
  co_return changes;
}

Task<Result<ObjectSteps::Change>> ObjectSteps::change_named(Json manifest, bool applies, ApplyMode mode) {
  CO_TRY(check_kind(text_at(manifest, {"kind"})));
  Change change;
  CO_TRY(change.type, co_await applier_.type_of(manifest));
  place_in_namespace(manifest, change.type.scope, run_.plan.workload_namespace);
  if (change.type.namespaced() && !object_rules::namespace_name().matches(client::namespace_of(manifest))) {
    co_return Error(ErrorCode::invalid, "metadata.namespace: is not a name; expected a DNS label");
  }
  CO_TRY(change.before, co_await read_again(*run_.admin, change.type, manifest));
  if (!is_worth_sending(api_path_of(change.type, manifest), mode)) co_return change;
  if (!applies && change.before.is_null()) co_return Error(ErrorCode::not_found, "does not exist; expected an object to delete");
  CO_TRY(check_nodes({change}, mode));
  auto changing = applies ? apply(change, std::move(manifest), mode) : remove(change, mode);
  CO_TRY(co_await changing);
  co_return change;
}

Task<Result<ObjectSteps::Changes>> ObjectSteps::look_up(StepObjects wanted) {
  CO_TRY(const client::ResourceType type, co_await kinds_.resolve(wanted.kind, wanted.api_version.value_or("")));
  CO_TRY(check_kind(type.kind));
  std::set<std::string> namespaces;
  if (wanted.namespace_name) namespaces.insert(*wanted.namespace_name);
  CO_TRY(const auto listed, co_await aimer_.list(type, namespaces, wanted.selector.value_or("")));
  Changes found;
  for (const client::ObjectPointer& object : listed) {
    if (wanted.name && client::name_of(*object) != wanted.name) continue;
    Json& before = found.emplace_back(Change{type, *object, nullptr}).before;
    before["apiVersion"] = type.api_version();  // the items of a list may lack these
    before["kind"] = type.kind;
  }
  const std::string which = type.kind + " " + in_quotes(wanted.name ? *wanted.name : *wanted.selector) +
                            (wanted.namespace_name ? " in namespace " + *wanted.namespace_name : "");
  if (found.empty()) co_return Error(ErrorCode::not_found, "matches no " + which + "; expected at least one object");
  if (wanted.name && found.size() > 1) {
    co_return Error(ErrorCode::invalid,
                    "matches a " + which + " in " + std::to_string(found.size()) + " namespaces; expected a `namespace`");
  }
  co_return found;
}

Result<void> ObjectSteps::check_kind(const std::string& kind) const {
  if (!aimer_.cluster_outlives_run() || std::ranges::count(run_.plan.scenario.blast_radius.objects, kind) > 0) return runtime::success();
  return Error(ErrorCode::invalid, "is outside blast_radius.objects; expected " + kind + " among them");
}

/// A step on Nodes or pods must not do what the blast radius forbids a fault to do.
Result<void> ObjectSteps::check_nodes(const Changes& changes, ApplyMode mode) {
  if (!aimer_.cluster_outlives_run()) return runtime::success();
  Aim aim;
  for (const Change& change : changes) {
    if (change.type != client::types::nodes && change.type != client::types::pods) continue;
    const std::string node =
        change.type == client::types::nodes ? client::name_of(change.before) : text_at(change.before, {"spec", "nodeName"});
    if (!node.empty()) aim.nodes.push_back({node, ""});
  }
  TRY(aimer_.check_radius(aim.nodes));
  if (mode == ApplyMode::real) aimer_.note_hit("", aim);
  return runtime::success();
}

/// Whether the object stays in the cluster after the run.
bool ObjectSteps::is_foreign(const Change& change) const {
  const cluster::ExistingCluster* const existing = run_.driver.existing();
  return existing != nullptr && !change.before.is_null() && !aimer_.is_own_namespace(client::namespace_of(change.before)) &&
         !cluster::is_installed_by(change.before, existing->run_namespace);
}

cluster::ObjectUndo& ObjectSteps::undo_of(const Change& change) {
  return undos_.try_emplace(api_path_of(change.type, change.before), cluster::undo_of_steps(change.type, change.before)).first->second;
}

Task<Result<void>> ObjectSteps::apply(Change& change, Json manifest, ApplyMode mode) {
  if (is_foreign(change)) co_return co_await patch(change, std::move(manifest), "", mode);
  // An earlier step has deleted this object. The undo would mistake the new object for the deleted one, and it would then be removed as the
  // run's own.
  if (undos_.contains(api_path_of(change.type, manifest))) co_return cannot_be_undone(manifest);
  const auto ask = [&] { return applier_.apply(manifest, mode); };
  auto asking = mode == ApplyMode::real ? fault::ask_until_answered(run_.runtime, ask) : ask();
  CO_TRY(change.after, co_await asking);
  if (mode == ApplyMode::real && change.type == client::types::namespaces) aimer_.add_own_namespace(client::name_of(manifest));
  co_return runtime::success();
}

Task<Result<Json>> ObjectSteps::send_patch(const Change& change, Json body, std::string type, ApplyMode mode) {
  const std::string target = api_path_of(change.type, change.before) + "?fieldManager=skidpad-patch&fieldValidation=Strict" +
                             (mode == ApplyMode::dry_run ? "&dryRun=All" : "");
  std::string format = type == "merge" ? "merge" : "strategic-merge";
  if (body.is_array()) format = "json";
  const Instant due = run_.runtime.now() + (run_.faults_began ? 1min : 0min);
  for (;;) {
    const auto answer = co_await run_.admin->raw("PATCH", target, body.dump(), "application/" + format + "-patch+json");
    if (answer) co_return runtime::parse_json(answer.value());
    const Error& error = answer.error();
    const bool could_apply_twice = body.is_array() && runtime::effect_unknown(error.code);
    if (error.http_status == 415 && type.empty() && format == "strategic-merge") format = "merge";
    else if (!fault::may_pass(error) || could_apply_twice || run_.runtime.now() >= due) co_return error;
    else co_await run_.runtime.sleep_for(200ms);
  }
}

Task<Result<void>> ObjectSteps::patch(Change& change, Json body, std::string type, ApplyMode mode) {
  if (is_foreign(change) && change.type == client::types::secrets) co_return cannot_be_undone(change.before);
  if (is_foreign(change) && mode == ApplyMode::real) {
    CO_TRY(const Json foreseen, co_await send_patch(change, body, type, ApplyMode::dry_run));
    if (scales_claims_away(change.before, foreseen)) co_return cannot_be_undone(change.before);
    cluster::add_patch(undo_of(change), change.before, foreseen);
    CO_TRY(co_await cluster::write_down(*run_.admin, run_.driver.existing(), undo_of(change)));
  }
  CO_TRY(change.after, co_await send_patch(change, std::move(body), std::move(type), mode));
  if (mode == ApplyMode::dry_run && is_foreign(change) && scales_claims_away(change.before, change.after)) {
    co_return cannot_be_undone(change.before);
  }
  co_return runtime::success();
}

Task<Result<void>> ObjectSteps::remove(const Change& change, ApplyMode mode) {
  const Json& object = change.before;
  const cluster::ExistingCluster* const existing = run_.driver.existing();
  const bool holds_undos =
      existing != nullptr && change.type == client::types::namespaces && client::name_of(object) == existing->run_namespace;
  if (holds_undos || (is_foreign(change) && is_beyond_undo(object))) co_return cannot_be_undone(object);
  if (is_foreign(change)) {
    CO_TRY(const bool loses_data, co_await owns_volume_claims(aimer_, object));
    if (loses_data) co_return cannot_be_undone(object);
  }
  if (mode == ApplyMode::dry_run) co_return runtime::success();
  if (is_foreign(change) && !has_controlling_owner(object) && !client::is_deleting(object)) {
    cluster::add_deletion(undo_of(change), object);
    CO_TRY(co_await cluster::write_down(*run_.admin, existing, undo_of(change)));
  }
  run_.objects->leave(object);
  client::DeleteOptions exactly;
  exactly.uid = client::uid_of(object);
  exactly.propagation = client::Propagation::background;
  const auto ask = [&] { return run_.admin->remove(change.type, client::namespace_of(object), client::name_of(object), exactly); };
  const auto removed = co_await fault::ask_until_answered(run_.runtime, ask);
  if (!removed && removed.error().code != ErrorCode::not_found && removed.error().code != ErrorCode::conflict) co_return removed.error();
  co_return runtime::success();
}

Task<void> ObjectSteps::join_steady_state(const Changes& changes, bool is_applied) {
  const auto generation = [](const Json& object) { return runtime::integer_at(object, {"metadata", "generation"}); };
  for (const Change& change : changes) {
    if (change.after.is_null()) {
      deletions_->add(change);
    } else if (client::is_deleting(change.after)) {
      continue;
    } else if (is_applied || (change.type != client::types::pods && generation(change.after) != generation(change.before))) {
      co_await run_.objects->join(change.after);
    }
  }
}

}  // namespace skidpad::scenario
