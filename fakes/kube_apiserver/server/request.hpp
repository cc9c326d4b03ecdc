/// @file request.hpp
/// A request on its way through the server, and its answer.
#pragma once

#include "fakes/kube_apiserver/audit/audit_log.hpp"
#include "fakes/kube_apiserver/server/deprecated_apis.hpp"
#include "fakes/kube_apiserver/server/request_info.hpp"

namespace skidpad::fakes::kube_apiserver {

/// With this reason, the response is the message as plain text, not a Status.
inline constexpr const char* plain_page = "@page";

struct Request {
  Request(const runtime::HttpRequest& http) : http(http) {}
  const runtime::HttpRequest& http;
  Query query;
  RequestInfo info;
  User user;
  std::string audit_id;
  std::unique_ptr<AuditRecord> audit;  ///< null without an audit log, and before the user is known
  const Resource* resource = nullptr;
  std::shared_ptr<const Resource> custom;  ///< keeps a custom resource alive
  const Subresource* sub = nullptr;
  std::optional<Deprecation> deprecation;  ///< of the resource
  Representation representation;
  std::vector<std::string> warnings;
  std::string flow_schema_uid;      ///< "" if no FlowSchema is consulted
  std::string priority_level_uid;
  /// The field manager that is recorded for the request's changes.
  std::string manager() const;
  Json deletion;  ///< the DeleteOptions as sent, or null
  std::vector<Json::json_pointer> empty_lists;  ///< empty lists in the body: the sender owns them, though they are not stored
  bool dry_run = false;
  bool applying = false;  ///< server-side apply notes the owners itself
  bool jointly = false;   ///< may share a transaction with other writes
  /// Whether the subresource has a kind of its own, such as Eviction or Scale.
  bool has_own_kind() const { return sub != nullptr && sub->kind != resource->kind; }
  /// The group and version of that kind.
  std::pair<std::string, std::string> own_version() const {
    return sub->version.empty() ? std::pair(resource->group, resource->version) : std::pair(sub->group, sub->version);
  }
  std::string key() const { return resource->storage_key(info.object_namespace, info.name); }
  /// "/registry/pods/ns/" or "/registry/pods/".
  std::string scope_prefix() const;
};

struct Answer {
  Answer() {}
  Answer(int status, std::string body, std::string content_type = "application/json")
      : status(status), body(std::move(body)), content_type(std::move(content_type)) {}
  int status = 200;
  std::string body;
  std::string content_type;
  runtime::HttpHeaders headers;
};

}  // namespace skidpad::fakes::kube_apiserver
