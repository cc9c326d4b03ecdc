#include "fakes/kube_apiserver/server/openapi_paths.hpp"

#include <set>

#include "fakes/kube_apiserver/api/strategy.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using Names = std::vector<std::string>;

constexpr const char* meta_schemas = "#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.";

const Names list_options = {"allowWatchBookmarks",  "continue",          "fieldSelector",  "labelSelector", "limit", "resourceVersion",
                            "resourceVersionMatch", "sendInitialEvents", "timeoutSeconds", "watch"};
const Names write_options = {"dryRun", "fieldManager", "fieldValidation"};
const Names patch_options = {"dryRun", "fieldManager", "fieldValidation", "force"};
const Names delete_options = {"dryRun", "gracePeriodSeconds", "ignoreStoreReadErrorWithClusterBreakingPotential", "orphanDependents",
                              "propagationPolicy"};
const Names collection_options = {"continue",
                                  "dryRun",
                                  "fieldSelector",
                                  "gracePeriodSeconds",
                                  "ignoreStoreReadErrorWithClusterBreakingPotential",
                                  "labelSelector",
                                  "limit",
                                  "orphanDependents",
                                  "propagationPolicy",
                                  "resourceVersion",
                                  "resourceVersionMatch",
                                  "sendInitialEvents",
                                  "timeoutSeconds"};

Json parameter_of(const std::string& name) {
  static const std::set<std::string> flags = {"allowWatchBookmarks",
                                              "sendInitialEvents",
                                              "watch",
                                              "force",
                                              "ignoreStoreReadErrorWithClusterBreakingPotential",
                                              "orphanDependents",
                                              "follow",
                                              "insecureSkipTLSVerifyBackend",
                                              "previous",
                                              "timestamps",
                                              "stderr",
                                              "stdin",
                                              "stdout",
                                              "tty"};
  static const std::set<std::string> numbers = {"limit",     "timeoutSeconds", "gracePeriodSeconds", "limitBytes", "sinceSeconds",
                                                "tailLines", "ports"};
  const char* type = flags.contains(name) ? "boolean" : numbers.contains(name) ? "integer" : "string";
  Json made = {{"name", name}, {"in", "query"}, {"schema", {{"type", type}, {"uniqueItems", true}}}};
  if (name == "name" || name == "namespace") {
    made["in"] = "path";
    made["required"] = true;
  }
  return made;
}

std::string capital(std::string word) {
  if (!word.empty()) word[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(word[0])));
  return word;
}

/// "rbac.authorization.k8s.io" -> "RbacAuthorization".
std::string title_of_group(std::string group) {
  if (group.empty()) return "Core";
  if (group.ends_with(".k8s.io")) group.resize(group.size() - std::strlen(".k8s.io"));
  std::string title;
  for (std::size_t start = 0; start <= group.size();) {
    const std::size_t dot = std::min(group.find('.', start), group.size());
    title += capital(group.substr(start, dot - start));
    start = dot + 1;
  }
  return title;
}

std::string tag_of(const std::string& group, const std::string& version) {
  std::string tag = title_of_group(group);
  tag[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(tag[0])));
  return tag + "_" + version;
}

Json answers(const std::vector<int>& codes, const Json& schema, const Names& types) {
  static const std::map<int, const char*> meanings = {{200, "OK"}, {201, "Created"}, {202, "Accepted"}};
  Json responses = {{"401", {{"description", "Unauthorized"}}}};
  for (const int code : codes) {
    Json content = Json::object();
    for (const std::string& type : types) content[type] = {{"schema", schema}};
    responses[std::to_string(code)] = {{"description", meanings.at(code)}, {"content", std::move(content)}};
  }
  return responses;
}

const Names object_types = {"application/json", "application/vnd.kubernetes.protobuf", "application/yaml"};
const Names list_types = {"application/json", "application/json;stream=watch", "application/vnd.kubernetes.protobuf",
                          "application/vnd.kubernetes.protobuf;stream=watch", "application/yaml"};

/// The requests that one path takes.
class PathOperations {
 public:
  PathOperations(const Resource& resource, Names path_parameters) : resource_(resource), common_(std::move(path_parameters)) {
    prefix_ = title_of_group(resource.group) + capital(resource.version);
  }

  /// @param id  with % for the group and version
  void add(const char* method, std::string id, const char* action, const Names& parameters, Json responses, Json body = Json(),
           const Subresource* sub = nullptr) {
    id.replace(id.find('%'), 1, prefix_);
    const bool own = sub == nullptr || sub->version.empty();
    Json operation = {{"tags", {tag_of(resource_.group, resource_.version)}},
                      {"operationId", std::move(id)},
                      {"responses", std::move(responses)},
                      {"x-kubernetes-action", action}};
    operation["x-kubernetes-group-version-kind"] = {{"group", own ? resource_.group : sub->group},
                                                    {"version", own ? resource_.version : sub->version},
                                                    {"kind", sub == nullptr ? resource_.kind : sub->kind}};
    if (!body.is_null()) operation["requestBody"] = std::move(body);
    operations_[method] = std::move(operation);
    parameters_[method] = parameters;
  }

  /// Parameters that all operations share are listed once, for the path.
  void put(const std::string& path, Json& paths) {
    if (parameters_.empty()) return;
    for (const std::string& name : parameters_.begin()->second) {
      const bool everywhere = std::all_of(parameters_.begin(), parameters_.end(), [&](const auto& each) {
        return std::find(each.second.begin(), each.second.end(), name) != each.second.end();
      });
      if (everywhere) common_.push_back(name);
    }
    std::sort(common_.begin(), common_.end());
    for (const auto& [method, names] : parameters_) {
      for (const std::string& name : names) {
        if (std::find(common_.begin(), common_.end(), name) == common_.end()) {
          operations_[method]["parameters"].push_back(parameter_of(name));
        }
      }
    }
    for (const std::string& name : common_) operations_["parameters"].push_back(parameter_of(name));
    paths[path] = std::move(operations_);
  }

 private:
  const Resource& resource_;
  Names common_;
  std::string prefix_;
  Json operations_ = Json::object();
  std::map<std::string, Names> parameters_;
};

Json body_of(const Names& types, const std::string& schema, bool required = true) {
  Json content = Json::object();
  for (const std::string& type : types) content[type] = {{"schema", {{"$ref", schema}}}};
  Json body = {{"content", std::move(content)}};
  if (required) body["required"] = true;
  return body;
}

Names patch_types(const Resource& resource) {
  Names types = {"application/apply-patch+yaml", "application/json-patch+json", "application/merge-patch+json"};
  if (!resource.custom) types.emplace_back("application/strategic-merge-patch+json");
  return types;
}

/// get, put and patch of an object or a subresource of the same form.
void add_object_requests(PathOperations& path, const Resource& resource, const std::string& name, const std::string& schema,
                         const std::vector<std::string>& verbs, const Subresource* sub) {
  const auto has = [&](const char* verb) { return std::find(verbs.begin(), verbs.end(), verb) != verbs.end(); };
  const Json object = {{"$ref", schema}};
  if (has("get")) path.add("get", "read%" + name, "get", {}, answers({200}, object, object_types), Json(), sub);
  if (has("update")) {
    path.add("put", "replace%" + name, "put", write_options, answers({200, 201}, object, object_types), body_of({"*/*"}, schema), sub);
  }
  if (has("patch")) {
    path.add("patch", "patch%" + name, "patch", patch_options, answers({200, 201}, object, object_types),
             body_of(patch_types(resource), std::string(meta_schemas) + "Patch"), sub);
  }
}

/// Requests that are forwarded to a kubelet or a pod.
void add_connections(PathOperations& path, const Subresource& sub, const std::string& name) {
  const Json text = {{"type", "string"}};
  Names methods = {"get", "post"};
  if (sub.name == "proxy") methods = {"delete", "get", "head", "options", "patch", "post", "put"};
  for (const std::string& method : methods) {
    path.add(method.c_str(), "connect%" + capital(method) + name, "connect", {}, answers({200}, text, {"*/*"}), Json(), &sub);
  }
}

void add_subresource(const Resource& resource, const Subresource& sub, const std::string& root, const Names& parameters,
                     const std::string& name, const std::string& object, Json& paths) {
  const std::string full = name + capital(sub.name);
  const bool connects = sub.name == "proxy" || sub.name == "exec" || sub.name == "attach" || sub.name == "portforward";
  Names own = parameters;
  if (!connects) own.emplace_back("pretty");
  PathOperations path(resource, own);
  std::string schema = object;
  if (sub.kind != resource.kind) {
    schema = sub.kind == "Scale"          ? "#/components/schemas/io.k8s.api.autoscaling.v1.Scale"
             : sub.kind == "Eviction"     ? "#/components/schemas/io.k8s.api.policy.v1.Eviction"
             : sub.kind == "TokenRequest" ? "#/components/schemas/io.k8s.api.authentication.v1.TokenRequest"
                                          : "#/components/schemas/io.k8s.api.core.v1." + sub.kind;
  }
  if (connects) {
    add_connections(path, sub, full);
  } else if (sub.name == "log") {
    Names types = object_types;
    types.emplace_back("text/plain");
    path.add("get", "read%" + full, "get",
             {"container", "follow", "insecureSkipTLSVerifyBackend", "limitBytes", "previous", "sinceSeconds", "stream", "tailLines",
              "timestamps"},
             answers({200}, {{"type", "string"}}, types), Json(), &sub);
  } else if (std::find(sub.verbs.begin(), sub.verbs.end(), "create") != sub.verbs.end()) {
    path.add("post", "create%" + full, "post", write_options, answers({200, 201, 202}, {{"$ref", schema}}, object_types),
             body_of({"*/*"}, schema), &sub);
  } else {
    add_object_requests(path, resource, full, schema, sub.verbs, &sub);
  }
  path.put(root + "/" + sub.name, paths);
}

void add_watches(const Resource& resource, const std::string& root, const std::string& name, Json& paths) {
  Names options = list_options;
  options.emplace_back("pretty");
  const Json event = answers({200}, {{"$ref", std::string(meta_schemas) + "WatchEvent"}}, list_types);
  const auto add = [&](const std::string& path, const std::string& id, const char* action, Names parameters) {
    PathOperations operations(resource, std::move(parameters));
    operations.add("get", "watch%" + id, action, options, event);
    operations.put(root + "/watch" + path, paths);
  };
  const std::string home = resource.namespaced ? "/namespaces/{namespace}/" : "/";
  if (resource.namespaced) add("/" + resource.plural, resource.kind + "ListForAllNamespaces", "watchlist", {});
  add(home + resource.plural, name + "List", "watchlist", resource.namespaced ? Names{"namespace"} : Names{});
  add(home + resource.plural + "/{name}", name, "watch", resource.namespaced ? Names{"name", "namespace"} : Names{"name"});
}

}  // namespace

void add_openapi_paths(const Resource& resource, const std::string& root, const ResourceSchemas& schemas, Json& paths) {
  const std::string name = (resource.namespaced ? "Namespaced" : "") + resource.kind;
  const std::string collection = root + (resource.namespaced ? "/namespaces/{namespace}/" : "/") + resource.plural;
  Names home = {"pretty"};
  if (resource.namespaced) home.emplace_back("namespace");
  const Json object = {{"$ref", schemas.object}};
  const Json status = {{"$ref", std::string(meta_schemas) + "Status"}};
  const Json deletion = body_of({"*/*"}, std::string(meta_schemas) + "DeleteOptions", false);
  const Json list = answers({200}, {{"$ref", schemas.list}}, list_types);

  PathOperations many(resource, home);
  if (resource.has_verb("list")) many.add("get", "list%" + name, "list", list_options, list);
  if (resource.has_verb("create")) {
    many.add("post", "create%" + name, "post", write_options, answers({200, 201, 202}, object, object_types),
             body_of({"*/*"}, schemas.object));
  }
  if (resource.has_verb("deletecollection")) {
    many.add("delete", "delete%Collection" + name, "deletecollection", collection_options, answers({200}, status, object_types), deletion);
  }
  many.put(collection, paths);
  if (resource.namespaced && resource.has_verb("list")) {
    PathOperations everywhere(resource, {"pretty"});
    everywhere.add("get", "list%" + resource.kind + "ForAllNamespaces", "list", list_options, list);
    everywhere.put(root + "/" + resource.plural, paths);
  }
  if (!resource.has_verb("get")) return;
  home.emplace_back("name");
  PathOperations one(resource, home);
  add_object_requests(one, resource, name, schemas.object, resource.verbs, nullptr);
  if (resource.has_verb("delete")) {
    one.add("delete", "delete%" + name, "delete", delete_options,
            answers({200, 202}, rules_of(resource).returns_deleted ? object : status, object_types), deletion);
  }
  one.put(collection + "/{name}", paths);
  home.erase(home.begin());
  for (const Subresource& sub : resource.subresources) {
    add_subresource(resource, sub, collection + "/{name}", home, name, schemas.object, paths);
  }
  if (resource.has_verb("watch") && !resource.custom) add_watches(resource, root, name, paths);
}

void add_openapi_root(const std::string& group, const std::string& version, const std::string& root, Json& paths) {
  const Json list = {{"$ref", std::string(meta_schemas) + "APIResourceList"}};
  paths[root + "/"] = {{"get",
                        {{"tags", {tag_of(group, version)}},
                         {"operationId", "get" + title_of_group(group) + capital(version) + "APIResources"},
                         {"responses", answers({200}, list, object_types)}}}};
}

}  // namespace skidpad::fakes::kube_apiserver
