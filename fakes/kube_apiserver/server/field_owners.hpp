/// @file field_owners.hpp
/// Who owns which field of an object (metadata.managedFields), over updates and server-side applies.
#pragma once

#include "fakes/kube_apiserver/api/managed_fields.hpp"
#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

/// An empty list of owners in a request forgets them, as [{}] does. Decoding would drop it: this puts it in the longer form.
void keep_wish_for_no_owners(Json& object);

/// Notes whose the fields are that an update changes.
/// @param old  null for a new object
void track_fields(Json& object, const Json& old, const std::string& manager, const std::string& subresource, const std::string& time,
                  const Resource& resource);

/// Whether the field at ".spec.replicas" has an owner.
bool is_owned(const Json& object, const std::string& path);

/// Makes the request's manager the owner of spec.replicas, as its scale. Conflicts with other owners if the number changes without force.
void apply_replicas(Json& object, const Json& old, const Request& request);

/// The type of what a request sends: an object of the resource, or what is asked of a subresource. Null if no schema tells.
const Type* type_seen(const Request& request, const Resource& resource);
/// Whoever asks for something, such as an eviction, is noted as its owner, though it is never stored.
void own_asked(Json& asked, const Request& request, const std::string& now);

/// Nobody who writes this subresource owns the field any more, such as ".spec.replicas".
void disown(Json& object, const std::string& path, const std::string& subresource);

/// What one server-side apply wants of an object.
class AppliedConfiguration {
 public:
  /// Throws ApiError if it does not fit the type of the request's resource.
  AppliedConfiguration(const Request& request, Json applied, std::string now);
  /// The object with the configuration in it and the owners of its fields. Throws ApiError 409 with all conflicts, unless the request
  /// forces it.
  Json merged_with(const Json& live) const { return merge(live, true); }
  Json as_new() const;
  /// "default/web; apps/v1, Kind=Deployment", by what the configuration says of itself.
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
