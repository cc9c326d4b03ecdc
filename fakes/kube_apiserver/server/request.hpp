/// @file request.hpp
/// A request on its way through the server, and its answer.
#pragma once

#include "fakes/kube_apiserver/audit/audit_log.hpp"
#include "fakes/kube_apiserver/server/deprecated_apis.hpp"
#include "fakes/kube_apiserver/server/request_info.hpp"

namespace skidpad::fakes::kube_apiserver {

/// A reason that is no Status: the message is the answer, as plain text.
inline constexpr const char* plain_page = "@page";

/// A request on its way.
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
  std::string flow_schema_uid;      ///< "" where no FlowSchema is asked
  std::string priority_level_uid;
  /// Who is noted as the owner of what the request changes.
  std::string manager() const;
  Json deletion;  ///< its options as they were sent, or null
  std::vector<Json::json_pointer> empty_lists;  ///< of a body: those whose senders own them, though the store keeps nothing of them
  bool dry_run = false;
  bool applying = false;  ///< server-side apply notes the owners itself
  bool jointly = false;   ///< may be written together with others
  /// What is asked of the subresource is of a kind of its own: an Eviction, a Scale.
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
