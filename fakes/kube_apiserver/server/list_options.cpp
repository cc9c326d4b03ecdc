#include "fakes/kube_apiserver/server/list_options.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

void check_match(const ListOptions& options, bool watch) {
  FieldErrors errors;
  const std::string path = "resourceVersionMatch";
  if (watch) {
    const bool newer = options.match == "NotOlderThan";
    if (options.send_initial_events && !newer) {
      errors.push_back(forbidden_value(path, "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan"));
    }
    if (!options.match.empty()) {
      if (!options.send_initial_events) {
        errors.push_back(forbidden_value(path, "resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided"));
      }
      if (!newer) errors.push_back(unsupported_value(path, in_quotes(options.match), {"NotOlderThan"}));
    }
    const bool from_now = options.version.empty() || options.version == "0";
    if (!options.continue_token.empty() && (!options.match.empty() || (from_now && !options.send_initial_events))) {
      errors.push_back(forbidden_value(path, "resourceVersionMatch is forbidden when continue is provided"));
    }
  } else {
    if (options.send_initial_events) errors.push_back(forbidden_value("sendInitialEvents", "sendInitialEvents is forbidden for list"));
    if (!options.match.empty()) {
      if (options.version.empty()) {
        errors.push_back(forbidden_value(path, "resourceVersionMatch is forbidden unless resourceVersion is provided"));
      }
      if (!options.continue_token.empty()) {
        errors.push_back(forbidden_value(path, "resourceVersionMatch is forbidden when continue is provided"));
      }
      if (options.match != "Exact" && options.match != "NotOlderThan") {
        errors.push_back(unsupported_value(path, in_quotes(options.match), {"Exact", "NotOlderThan", ""}));
      }
      if (options.match == "Exact" && options.version == "0") {
        errors.push_back(forbidden_value(path, "resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\""));
      }
    }
  }
  if (!errors.empty()) throw invalid("meta.k8s.io", "ListOptions", "", errors);
}

}  // namespace

ListOptions read_list_options(const Request& request, bool watch) {
  ListOptions options;
  options.limit = query_number(request.query, "limit");
  options.timeout_seconds = query_number(request.query, "timeoutSeconds");
  options.labels = LabelSelector::parse(query_value(request.query, "labelSelector"));
  std::string fields = query_value(request.query, "fieldSelector");
  if (request.info.watch_path && !request.info.name.empty()) {
    fields += (fields.empty() ? "" : ",") + std::string("metadata.name=") + request.info.name;
  }
  options.fields = FieldSelector::parse(fields, *request.resource);
  options.continue_token = query_value(request.query, "continue");
  options.version = query_value(request.query, "resourceVersion");
  options.match = query_value(request.query, "resourceVersionMatch");
  options.bookmarks = query_flag(request.query, "allowWatchBookmarks");
  if (query_has(request.query, "sendInitialEvents")) options.send_initial_events = query_flag(request.query, "sendInitialEvents");
  check_match(options, watch);
  // Such watches begin with events for all existing objects.
  if (watch && !options.send_initial_events && (options.version.empty() || options.version == "0")) options.send_initial_events = true;
  if (!options.version.empty() && (options.version.find_first_not_of("0123456789") != std::string::npos || options.version.size() > 18)) {
    const std::string problem = "resourceVersion: Invalid value: " + in_quotes(options.version) + ": strconv.ParseUint: parsing " +
                                in_quotes(options.version) + ": invalid syntax";
    if (request.info.verb == "deletecollection") throw bad_request("invalid resource version: " + problem);
    throw plain_error(problem);
  }
  return options;
}

bool selected(const ListOptions& options, const Json& object, const Resource& resource) {
  return options.labels.matches(find(object, {"metadata", "labels"})) && options.fields.matches(object, resource);
}

}  // namespace skidpad::fakes::kube_apiserver
