/// @file blueprint.hpp
/// The cluster that one version of a template describes with given answers. Pure.
/// Promise: every field of the rendered files is either applied or listed in `untested`. No secret answer is in a Blueprint: the template
/// is rendered with a placeholder instead.
#pragma once

#include <functional>
#include <set>

#include "harness/catalog/template_folder.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::catalog {

/// Takes the place of a secret answer, and is accepted as one.
inline constexpr char withheld_answer[] = "secret-withheld";
/// The largest scale of etcd and of each control plane component.
inline constexpr std::int64_t component_scale_max = 9;
inline constexpr std::int64_t service_scale_max = 20;

/// The hosts on which a service runs.
enum class Plane {
  any,
  etcd,
  orchestration,
  compute,
  not_compute
};

struct SourceLine {
  std::string file;
  std::size_t line = 0;
};

struct UpgradeStrategy {
  std::optional<std::int64_t> batch_size, interval_millis;
  bool start_first = false;
  friend bool operator==(const UpgradeStrategy&, const UpgradeStrategy&) = default;
};

struct PlannedService {
  std::string name;
  /// etcd, kube-apiserver, kube-controller-manager, kube-scheduler, kubelet or kube-proxy; empty for any other service.
  std::string component;
  std::string image;
  Plane plane = Plane::any;
  bool is_global = false;  ///< one on each host of its plane, whatever `scale` says
  std::int64_t scale = 1;  ///< replicas that the cluster runs; with a scale policy, the maximum
  std::optional<ScalePolicy> scale_policy;
  std::optional<HealthCheck> health_check;  ///< as the template has it
  /// The check that the agents run: health_check, with the template's port mapped to this cluster's port. None for a stand-in.
  std::optional<HealthCheck> running_check;
  bool retains_ip = false;
  UpgradeStrategy upgrade_strategy;

  // For a component:
  std::vector<std::string> flags;         ///< the applied flags, as `--name=value` or `--name`

  // For any other service:
  bool is_stand_in = false;
  std::vector<std::string> entrypoint, command;
  std::map<std::string, std::string> environment;

  /// By field: "scale", "health_check.port", "command.--v", and "" for the service. Not kept in JSON.
  std::map<std::string, SourceLine> lines;

  /// A Problem at the line of that field, or else of the nearest enclosing one. Its field is "SERVICE.FIELD".
  Problem problem(const std::string& field, std::string what) const;
};

struct Untested {
  static constexpr char only_for_upgrades[] = "only an upgrade to this version uses it";  ///< a `reason`

  std::string service;  ///< empty for the template as a whole
  std::string field;    ///< "volumes", "command.--cloud-provider", "labels.io.rancher.container.dns"
  std::string reason;
  friend auto operator<=>(const Untested&, const Untested&) = default;
};

/// A defect that keeps the template from working.
struct Flaw {
  std::string rule;  ///< refused_flag, health_check, scale, wrong_image or misspelled_key
  std::string service;
  Problem problem;
};

struct Blueprint {
  std::string version;  ///< of the template
  std::string digest;   ///< of its files
  std::string release;  ///< the Kubernetes release that the cluster runs; empty if nothing names one
  Answers answers;      ///< complete, with withheld_answer for secrets
  std::string not_run;  ///< why a cluster uses only the template's release; empty if it is run
  std::set<std::string> given;  ///< the questions that the user answered
  bool has_one_host = false;
  std::map<std::string, std::set<std::string>> help_flags;  ///< as in BlueprintOptions, for the next version. Not kept in JSON.
  bool separates_planes = false;
  /// The labels that the affinities require of etcd, orchestration and compute hosts.
  std::map<Plane, std::map<std::string, std::string>> host_labels;
  std::vector<PlannedService> services;
  std::vector<Untested> untested;
  std::vector<Flaw> flaws;

  bool is_run() const { return not_run.empty(); }
  /// Null if the template has no such service. Only kubelets differ between workers and other hosts.
  const PlannedService* find(std::string_view component, bool on_worker = true) const;
  /// The number of replicas.
  /// @param otherwise  the result for a component that is global or missing
  std::size_t scale_of(std::string_view component, std::size_t otherwise) const;
};

struct BlueprintOptions {
  std::string release;                                      ///< the release that the cluster runs; empty: the template's
  std::map<std::string, std::set<std::string>> help_flags;  ///< of each component that is a real binary
  std::function<bool(const std::string& image)> can_run;    ///< null: only skidpad's own images run, and the others are stand-ins
  bool has_one_host = false;                                ///< for etcd and the control plane
  Surroundings surroundings;
};

/// Appends problems with files and answers. If one is an error, the Blueprint is unusable. Flaws do not count as such problems.
/// @param given  the user's answers; defaults are filled in
Blueprint make_blueprint(const TemplateVersion& version, Answers given, const BlueprintOptions& options, Problems& problems);

/// Whether the answer is a password or the like, by its question's type or name, or because it is a URL with a password.
bool is_secret_answer(const Question& question, const std::string& answer);

/// Reduces a Blueprint to its release, for a cluster that can run none of its services.
Blueprint release_alone(const Blueprint& blueprint, const std::string& reason);

/// SHA-256 of Blueprint::answers, in hexadecimal.
std::string answers_digest(const Answers& answers);

Json to_json(const Blueprint& blueprint);
/// Fails with `invalid` and a description of the error.
runtime::Result<Blueprint> blueprint_from_json(const Json& json);

}  // namespace skidpad::catalog
