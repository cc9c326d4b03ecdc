#include "harness/scenario/install/preparation.hpp"

#include "harness/runtime/joined.hpp"
#include "harness/scenario/charts/chart_steps.hpp"
#include "harness/scenario/charts/chart_watcher.hpp"
#include "harness/scenario/images/planned_images.hpp"
#include "harness/scenario/install/install_language.hpp"
#include "harness/scenario/install/granted_writes.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/install/manifest_doubts.hpp"
#include "harness/scenario/install/stand_in_gaps.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/objects/readiness.hpp"

namespace skidpad::scenario {
namespace {

class InstallPreparation {
 public:
  InstallPreparation(RunContext& run, ObjectApplier& applier) : run_(run), applier_(applier), entries_(run.plan.scenario.install) {}

  Task<std::vector<InstallBatch>> prepare() {
    for (std::size_t i = 0; i < entries_.size(); ++i) add_batch(entries_[i], run_.plan.scenario.loaded.files->install.at(i));
    add_upgrades();
    co_await look_for_issuers();
    for (std::size_t i = 0; i < batches_.size(); ++i) {
      co_await place(batches_[i], entries_[entry_of(i)].home().value_or(run_.plan.workload_namespace));
    }
    if (run_.driver.existing() != nullptr) co_await look_for_secrets();
    else sources_.is_stand_in = std::bind_front(runs_only_stand_ins, run_.plan.scenario.images);
    const auto issued = provide_certificates(batches_, sources_, run_.runtime.pki());
    if (!issued) throw RunAborted{"error", issued.error().message, issued.error().code == runtime::ErrorCode::invalid};
    if (run_.driver.existing() == nullptr) bridge_gaps();
    co_await rehearse();
    if (!issued.value().empty()) run_.observer.note("install: certificates issued for " + runtime::joined(issued.value(), ", "));
    co_return std::move(batches_);
  }

 private:
  void bridge_gaps() {
    std::vector<history::Untested> all = doubts_about_manifests(batches_, run_.plan.scenario.images);
    std::ranges::move(bridge_stand_in_gaps(batches_, run_.plan.scenario.images), std::back_inserter(all));
    for (const history::Untested& untested : all) run_.recorder.event(run_.now(), untested.subject, untested);
  }

  void add_batch(const InstallEntry& entry, std::vector<Manifest> manifests) {
    for (const Manifest& manifest : manifests) {
      if (runtime::text_at(manifest.object, {"kind"}) == "Namespace") namespaces_.insert(client::name_of(manifest.object));
    }
    if (const auto home = entry.home(); home && namespaces_.insert(*home).second) {
      manifests.push_back({{{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", {{"name", *home}}}}, manifests.front().file});
    }
    batches_.push_back({std::move(manifests), entry.certificates});
  }

  std::size_t entry_of(std::size_t batch) const {
    const std::optional<std::size_t>& step = batches_[batch].step;
    return step ? entry_of_step(run_.plan.scenario, run_.plan.scenario.faults[*step]).value() : batch;
  }

  void add_upgrades() {
    const Scenario& scenario = run_.plan.scenario;
    for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
      if (!scenario.faults[i].is(fault::types::helm_upgrade)) continue;
      const InstallEntry& entry = entries_[entry_of_step(scenario, scenario.faults[i]).value()];
      std::vector<Manifest> manifests = scenario.loaded.files->charts.at(step_field(i)).manifests;
      std::erase_if(manifests, [&entry](const Manifest& one) {
        return hook_of(one.object) == HelmHook::other || is_skipped(entry, one.object) || client::name_of(one.object).empty();
      });
      batches_.push_back({std::move(manifests), entry.certificates, i});
    }
  }

  bool runs_cert_manager(const Json& object) const {
    const Json& containers = runtime::list_at(pod_template_in(object), {"spec", "containers"});
    return std::any_of(containers.begin(), containers.end(), [this](const Json& container) {
      const std::string image = runtime::text_at(container, {"image"});
      const bool is_it =
          runtime::text_at(container, {"name"}) == "cert-manager-controller" || image.find("cert-manager-controller") != std::string::npos;
      return is_it && (run_.driver.existing() != nullptr || !is_stand_in(run_.plan.scenario.images, image));
    });
  }

  Task<void> look_for_issuers() {
    const auto manager = co_await run_.admin->raw("GET", "/apis/cert-manager.io/v1");
    const auto openshift = co_await run_.admin->raw("GET", "/apis/operator.openshift.io/v1");
    sources_.has_service_ca = openshift.has_value();
    sources_.has_cert_manager = manager.has_value();
    for (const InstallBatch& batch : batches_) {
      sources_.has_cert_manager |=
          std::ranges::any_of(batch.manifests, [this](const Manifest& manifest) { return runs_cert_manager(manifest.object); });
    }
  }

  Task<void> look_for_secrets() {
    for (const InstallBatch& batch : batches_) {
      for (const Manifest& manifest : batch.manifests) {
        for (const std::string& key : mounted_secrets(manifest.object)) {
          const auto secret =
              co_await run_.admin->get(client::types::secrets, client::namespace_of(manifest.object), client::split_key(key).name);
          if (secret) sources_.secrets.insert(key);
        }
      }
    }
  }

  static std::string versioned_kind(const Json& object) {
    return runtime::text_at(object, {"apiVersion"}) + " " + runtime::text_at(object, {"kind"});
  }

  void learn_definition(const Json& object) {
    const std::string kind = runtime::text_at(object, {"kind"}), group = runtime::text_at(object, {"spec", "group"});
    if (kind == "APIService") aggregated_groups_.insert(group);
    if (kind != "CustomResourceDefinition") return;
    const client::Scope scope =
        runtime::text_at(object, {"spec", "scope"}) == "Cluster" ? client::Scope::cluster : client::Scope::namespaced;
    for (const Json& version : runtime::list_at(object, {"spec", "versions"})) {
      coming_kinds_[group + "/" + runtime::text_at(version, {"name"}) + " " + runtime::text_at(object, {"spec", "names", "kind"})] = scope;
    }
  }

  /// A kind that may yet be defined counts as namespaced until it is.
  Task<client::Scope> scope_of(const Manifest& manifest, const InstallBatch& batch) {
    if (is_stood_in_for(manifest.object, batch, sources_)) co_return client::Scope::namespaced;
    if (const auto coming = coming_kinds_.find(versioned_kind(manifest.object)); coming != coming_kinds_.end()) co_return coming->second;
    const auto type = co_await applier_.type_of(manifest.object);
    if (type) co_return type.value().scope;
    const std::string group = api_group_of(manifest.object);
    const bool has_hook = std::ranges::any_of(batch.manifests, [](const Manifest& one) {
      return is_workload_object(one.object) && hook_of(one.object) == HelmHook::pre_install;
    });
    const bool may_come = group.find('.') != std::string::npos && (pods_define_kinds_ || has_hook || aggregated_groups_.contains(group));
    if (!may_come || type.error().code != runtime::ErrorCode::not_found) give_up_manifest(run_, manifest, type.error());
    co_return coming_kinds_[versioned_kind(manifest.object)] = client::Scope::namespaced;
  }

  Task<void> place(InstallBatch& batch, std::string home) {
    for (const Manifest& manifest : batch.manifests) learn_definition(manifest.object);
    for (Manifest& manifest : batch.manifests) {
      const client::Scope scope = co_await scope_of(manifest, batch);
      place_in_namespace(manifest.object, scope, home);
      writes_.add(manifest.object);
    }
    pods_define_kinds_ |= std::ranges::any_of(batch.manifests, [this](const Manifest& one) {
      return is_workload_object(one.object) && writes_.allows(one.object, "apiextensions.k8s.io", "customresourcedefinitions");
    });
  }

  /// An object whose Namespace does not exist yet is tried in the run's namespace. Errors that may depend on earlier objects are ignored.
  Task<void> rehearse(const Manifest& manifest) {
    auto tried = co_await applier_.apply(manifest.object, ApplyMode::dry_run);
    if (!tried && tried.error().http_status == 404 && namespaces_.contains(client::namespace_of(manifest.object))) {
      Json moved = manifest.object;
      moved["metadata"]["namespace"] = run_.plan.workload_namespace;
      tried = co_await applier_.apply(std::move(moved), ApplyMode::dry_run);
    }
    if (tried) co_return;
    const runtime::Error& error = tried.error();
    const auto says = [&error](std::string_view words) { return error.message.find(words) != std::string::npos; };
    const bool is_invalid = error.code == runtime::ErrorCode::invalid && !says("admission webhook") && !says("AdmissionPolicy");
    if (is_invalid || error.code == runtime::ErrorCode::already_exists ||
        (error.code == runtime::ErrorCode::forbidden && says("\" cannot "))) {
      give_up_manifest(run_, manifest, error);
    }
  }

  /// Also covers the charts that Helm installs, because Helm's error would not name the line.
  Task<void> rehearse() {
    for (std::size_t i = 0; i < batches_.size(); ++i) {
      if (run_.driver.existing() == nullptr && !is_installed_by_helm(run_, entry_of(i))) continue;
      for (const Manifest& manifest : batches_[i].manifests) {
        if (!coming_kinds_.contains(versioned_kind(manifest.object))) co_await rehearse(manifest);
      }
    }
  }

  RunContext& run_;
  ObjectApplier& applier_;
  const std::vector<InstallEntry>& entries_;
  std::vector<InstallBatch> batches_;
  CertificateSources sources_;
  GrantedWrites writes_;
  std::set<std::string> namespaces_{"default", "kube-system"};
  std::set<std::string> aggregated_groups_;
  std::map<std::string, client::Scope> coming_kinds_;  ///< by apiVersion and kind
  bool pods_define_kinds_ = false;  ///< the pods of an earlier entry may define kinds
};

}  // namespace

Task<std::vector<InstallBatch>> prepare_install(RunContext& run, ObjectApplier& applier) {
  InstallPreparation preparation(run, applier);
  co_return co_await preparation.prepare();
}

bool is_outage(const runtime::Error& error) {
  using enum runtime::ErrorCode;
  if (error.message.find("failed to convert new object") != std::string::npos) return false;  // the API server answers that with 500
  if (error.message.find("denied the request") != std::string::npos || error.message.find("too large") != std::string::npos) return false;
  return error.code != invalid && error.code != not_found && error.code != forbidden && error.code != already_exists;
}

void give_up_manifest(const RunContext& run, const Manifest& manifest, const runtime::Error& error) {
  const bool has_stand_in = run.driver.existing() == nullptr &&
                            std::ranges::any_of(run.plan.scenario.images, [](const auto& image) { return image.second.is_stand_in(); });
  const std::string hint = has_stand_in && error.message.find("webhook") != std::string::npos
                               ? "; if its pod is a stand-in, give its program under `images`, or its configuration under `skip`"
                               : "";
  if (is_outage(error)) run.abort("installing " + manifest_title(manifest.object) + ": " + answer_in(error) + hint);
  if (error.http_status != 0) run.refuse(manifest, "the API server refuses it: " + answer_in(error));
  const bool lacks_kind = error.code == runtime::ErrorCode::not_found;
  run.refuse(manifest, error.message + (lacks_kind ? " by this entry or an earlier one; `skip: [" +
                                                         runtime::text_at(manifest.object, {"kind"}) + "]` leaves it out"
                                                   : ""));
}

}  // namespace skidpad::scenario
