/// @file cluster_template.hpp
/// The specs that users write for catalogs and for their cluster's template, and the statuses that they get back.
/// Promise: a status reads back as it was written. Unknown fields of a spec are left to the schema.
#pragma once

#include <optional>
#include <vector>

#include "controllers/catalog/rollout/progress.hpp"
#include "controllers/common/window.hpp"
#include "harness/catalog/offers.hpp"
#include "harness/catalog/source.hpp"
#include "harness/client/kubernetes/object.hpp"

namespace skidpad::controllers::catalog {

namespace templates = ::skidpad::catalog;

using runtime::Duration;
using runtime::Result;
using runtime::WallTime;

namespace types {
inline const client::ResourceType catalogs{"skidpad.dev", "v1", "catalogs", "Catalog", client::Scope::cluster};
inline const client::ResourceType cluster_templates{"skidpad.dev", "v1", "clustertemplates", "ClusterTemplate", client::Scope::cluster};
/// The version operator's resource.
inline const client::ResourceType cluster_versions{"skidpad.dev", "v1", "clusterversions", "ClusterVersion", client::Scope::cluster};
}  // namespace types
/// The name of a cluster's only ClusterTemplate, and of the Catalog that the controller's own flags describe.
inline constexpr char object_name[] = "cluster";
inline constexpr char own_catalog_name[] = "default";
inline constexpr char cluster_version_name[] = "version";

std::vector<Json> custom_resource_definitions();

struct CatalogSpec {
  std::string source;
  std::string branch;
  Duration poll_interval = std::chrono::hours(1);
  bool needs_verdict = false;
  std::vector<std::string> keys;  ///< the gate's keys, in PEM
  friend bool operator==(const CatalogSpec&, const CatalogSpec&) = default;
};
CatalogSpec catalog_spec_of(const Json& object);

/// What the administrator can do with an upgrade, as in Rancher 1.x.
enum class Action {
  none,
  cancel,
  roll_back,
  finish
};

struct DesiredState {
  std::string catalog;          ///< "": the only one
  std::string template_name;    ///< "": the only template, or the one for Kubernetes
  std::string version;          ///< writing an offered version here accepts the offer
  std::string manager_version;
  templates::Answers answers;
  Action action = Action::none;
  bool automatic = false;
  std::optional<Window> window;
  std::string generation;  ///< of the spec
  std::string rewritten;   ///< the generation that the controller rewrote last
};
/// Written together with the spec, so that the next leader can distinguish a lost write from one that the administrator has undone.
inline constexpr char rewritten_annotation[] = "skidpad.dev/rewritten-generation";
DesiredState desired_state_of(const Json& object);

enum class State {
  active,
  upgrading,
  upgraded,      ///< done, and can still be rolled back
  rolling_back
};
std::string_view to_text(State state);  ///< "Active"

struct ShownOffer {
  std::string version;
  std::string release;  ///< of Kubernetes
  std::string since;
  friend bool operator==(const ShownOffer&, const ShownOffer&) = default;
};

struct ShownRefusal {
  std::string version;
  std::string reason;  ///< "Withdrawn"
  std::string why;
  friend bool operator==(const ShownRefusal&, const ShownRefusal&) = default;
};

/// A change of the spec that belongs to a new status. The status is saved first, so the change may still be pending.
struct Rewrite {
  std::string generation;  ///< of the spec that this change applies to
  std::string from, to;    ///< spec.version
  Action action = Action::none;  ///< to be removed
  friend bool operator==(const Rewrite&, const Rewrite&) = default;
};

struct Status {
  State state = State::active;
  std::string version;                ///< the running version
  std::string target;                 ///< the version being upgraded to, or just reached
  std::string previous;               ///< the version to roll back to; "" once an upgrade is finished
  bool ordered = false;               ///< the ClusterVersion has named the release that this state needs
  std::string message;
  std::vector<std::string> failed;    ///< versions rolled back in this cluster; never taken automatically again
  std::vector<ShownOffer> offers;     ///< the newest first
  std::vector<ShownRefusal> refused;  ///< newer versions that are not offered
  std::optional<Rewrite> rewrite;
  std::optional<RolloutProgress> rollout;  ///< progress of an upgrade, in a cluster that was made from a template
  std::optional<RolloutProgress> repair;   ///< progress of updating new machines, between upgrades
  std::vector<std::string> not_taken;      ///< settings of the template that the cluster does not apply
  friend bool operator==(const Status&, const Status&) = default;
};
Status status_of(const Json& object);
Json to_json(const Status& status);

}  // namespace skidpad::controllers::catalog
