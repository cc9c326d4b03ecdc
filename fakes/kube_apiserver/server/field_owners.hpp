/// @file field_owners.hpp
/// Who owns which field of an object (metadata.managedFields), over updates and server-side applies.
#pragma once

#include "fakes/kube_apiserver/api/managed_fields.hpp"
#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

/// An empty managedFields list in a request clears the owners, as [{}] does. Decoding would drop the empty list, so this rewrites it as
/// [{}].
void keep_wish_for_no_owners(Json& object);

/// Records the owner of the fields that an update changes.
/// @param old  null for a new object
void track_fields(Json& object, const Json& old, const std::string& manager, const std::string& subresource, const std::string& time,
                  const Resource& resource);

/// Whether the field at ".spec.replicas" has an owner.
bool is_owned(const Json& object, const std::string& path);

/// Makes the request's manager the owner of spec.replicas through the scale subresource. Conflicts with other owners if the number changes
/// without force.
void apply_replicas(Json& object, const Json& old, const Request& request);

/// The type of a request's body: an object of the resource, or the subresource's own kind. Null if there is no schema for it.
const Type* type_seen(const Request& request, const Resource& resource);
/// Records the requester as field manager of a subresource's body, such as an Eviction, although that is never stored.
void own_asked(Json& asked, const Request& request, const std::string& now);

/// Removes a field, such as ".spec.replicas", from all managers that write through this subresource.
void disown(Json& object, const std::string& path, const std::string& subresource);

/// The configuration that one server-side apply sends.
class AppliedConfiguration {
 public:
  /// Throws ApiError if it does not fit the type of the request's resource.
  AppliedConfiguration(const Request& request, Json applied, std::string now);
  /// Merges the configuration into the object and updates the field owners. Throws ApiError 409 with all conflicts, unless the request sets
  /// force.
  Json merged_with(const Json& live) const { return merge(live, true); }
  Json as_new() const;
  /// "default/web; apps/v1, Kind=Deployment", from the configuration's own fields.
  const std::string& title() const { return title_; }

 private:
  Json merge(const Json& live, bool exists) const;

  const Request& request_;
  Json applied_;
  std::string now_;
  std::shared_ptr<const Type> type_;
  std::string title_;
  FieldSet own_fields_;
  std::string applied_text_;  ///< the annotation of `kubectl apply`; "" for other managers
};

}  // namespace skidpad::fakes::kube_apiserver
