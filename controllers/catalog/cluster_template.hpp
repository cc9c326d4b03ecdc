/// @file cluster_template.hpp
/// What users write of catalogs and of the template that their cluster follows, and what they are told in turn.
/// Promise: what is read from a status is what was written into one; unknown fields of a spec are the schema's business.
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
/// The version operator's.
inline const client::ResourceType cluster_versions{"skidpad.dev", "v1", "clusterversions", "ClusterVersion", client::Scope::cluster};
}  // namespace types
/// The one ClusterTemplate of a cluster, and the Catalog that the controller's own flags name.
inline constexpr char object_name[] = "cluster";
inline constexpr char own_catalog_name[] = "default";
inline constexpr char cluster_version_name[] = "version";

std::vector<Json> custom_resource_definitions();

struct CatalogSpec {
  std::string source;
  std::string branch;
  Duration poll_interval = std::chrono::hours(1);
  bool needs_verdict = false;
  std::vector<std::string> keys;  ///< of the gate, in PEM
  friend bool operator==(const CatalogSpec&, const CatalogSpec&) = default;
};
CatalogSpec catalog_spec_of(const Json& object);

/// What the owner does with an upgrade, as Rancher 1.x has it.
enum class Action {
  none,
  cancel,
  roll_back,
  finish
};

struct Wish {
  std::string catalog;          ///< "": the only one
  std::string template_name;    ///< "": the only one, or that for Kubernetes
  std::string version;          ///< to take an offer is to write its version here
  std::string manager_version;
  templates::Answers answers;
  Action action = Action::none;
  bool automatic = false;
  std::optional<Window> window;
  std::string generation;  ///< of the spec
  std::string rewritten;   ///< the generation that the controller rewrote last
};
/// Written together with the spec, so that a successor can tell a write that was lost from one that the owner has undone.
inline constexpr char rewritten_annotation[] = "skidpad.dev/rewritten-generation";
Wish wish_of(const Json& object);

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

/// A change of the spec that belongs to a new status. The status is saved first, so the change may still be to do.
struct Rewrite {
  std::string generation;  ///< of the spec that it is for
  std::string from, to;    ///< spec.version
  Action action = Action::none;  ///< to be removed
  friend bool operator==(const Rewrite&, const Rewrite&) = default;
};

struct Status {
  State state = State::active;
  std::string version;                ///< what runs
  std::string target;                 ///< under way there, or just arrived
  std::string previous;               ///< the way back; "" once an upgrade is finished
  bool ordered = false;               ///< the ClusterVersion has said what this state wants
  std::string message;
  std::vector<std::string> failed;    ///< was taken back here: never taken automatically again
  std::vector<ShownOffer> offers;     ///< the newest first
  std::vector<ShownRefusal> refused;  ///< newer versions that are not offered
  std::optional<Rewrite> rewrite;
  std::optional<RolloutProgress> rollout;  ///< of an upgrade, in a cluster that was made from a template
  std::optional<RolloutProgress> repair;   ///< of new machines, between upgrades
  std::vector<std::string> not_taken;      ///< of the template
  friend bool operator==(const Status&, const Status&) = default;
};
Status status_of(const Json& object);
Json to_json(const Status& status);

}  // namespace skidpad::controllers::catalog
