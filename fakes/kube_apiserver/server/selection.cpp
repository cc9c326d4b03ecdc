#include "fakes/kube_apiserver/server/selection.hpp"

#include "fakes/kube_apiserver/api/conversion.hpp"
#include "fakes/kube_apiserver/api/go_decoder.hpp"
#include "fakes/kube_apiserver/server/answers.hpp"
#include "fakes/kube_apiserver/server/conversion_webhook.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::text_at;

struct ContinueToken {
  Revision revision = 0;
  std::string start;  ///< the key to continue from, relative to the scope's prefix
};

std::string encode_token(const ContinueToken& token) {
  return runtime::base64_url_encode(Json({{"v", "meta.k8s.io/v1"}, {"rv", token.revision}, {"start", token.start}}).dump());
}

/// The type of a continue token, so that the decoder can describe a malformed one.
const Type& token_type() {
  static const Type type = local_struct("storage.continueToken", {{"v", "s"}, {"rv", "l"}, {"start", "s"}});
  return type;
}

/// A key that stays below its prefix: no empty parts, no ".." and no "." in it.
bool is_clean_key(std::string_view key) {
  if (key.substr(0, 1) == "/") key.remove_prefix(1);
  if (key.empty()) return true;
  for (std::size_t start = 0; start <= key.size();) {
    const std::size_t end = std::min(key.find('/', start), key.size());
    const std::string_view part = key.substr(start, end - start);
    if (part.empty() || part == "." || part == "..") return false;
    start = end + 1;
  }
  return true;
}

/// Accepts the token of any list, even of another kind. A token says at which name to continue.
ContinueToken decode_token(const std::string& text) {
  const auto refused = [](const std::string& why) { return bad_request("invalid continue token: continue key is not valid" + why); };
  if (const auto fault = runtime::base64_fault(text, true)) throw refused(": illegal base64 data at input byte " + std::to_string(*fault));
  const std::string bytes = runtime::base64_decoded(text, runtime::Base64::one_line).value_or("");
  std::string problem = json_syntax_problem(bytes);
  if (problem.empty()) problem = json_type_problem(bytes, token_type());
  if (!problem.empty()) throw refused(": " + problem);
  const Json parsed = Json::parse(bytes, nullptr, false);
  if (text_at(parsed, {"v"}) != "meta.k8s.io/v1") {
    throw refused(": server does not recognize this encoded version " + text_at(parsed, {"v"}));
  }
  ContinueToken token;
  token.revision = runtime::integer_at(parsed, {"rv"});
  token.start = text_at(parsed, {"start"});
  if (token.revision == 0) throw refused(": incorrect encoded start resourceVersion (version meta.k8s.io/v1)");
  if (token.start.empty()) throw refused(": encoded start key empty (version meta.k8s.io/v1)");
  if (!is_clean_key(token.start)) throw refused(": " + token.start);
  if (token.start[0] == '/') token.start.erase(0, 1);
  return token;
}

/// All objects of a scope at one time, and where among them to begin.
struct Stock {
  std::vector<ObjectPtr> objects;
  Revision revision = 0;
  std::string from;  ///< a key relative to the scope's prefix
};

/// The objects at a past revision. An "Expired" error is replaced by the one that `expire` returns.
Task<std::vector<ObjectPtr>> read_past(ServerContext& context, std::string prefix, Revision revision, std::function<ApiError()> expire) {
  std::optional<ApiError> failure;
  try {
    co_return co_await context.store.read_at(std::move(prefix), revision);
  } catch (const ApiError& error) {
    failure.emplace(error);
  }
  throw failure->reason == "Expired" ? expire() : *failure;
}

Task<Stock> stock_after(ServerContext& context, const Request& request, const ListOptions& options) {
  const ContinueToken token = decode_token(options.continue_token);
  if (!options.version.empty() && options.version != "0") {
    throw bad_request("specifying resource version is not allowed when using continue");
  }
  Stock stock{{}, token.revision, token.start};
  if (token.revision < 0) {
    stock.revision = co_await context.store.wait_until_fresh();
    stock.objects = context.store.cached_list(request.scope_prefix());
    co_return stock;
  }
  if (context.store.is_large()) {  // etcd would send everything again for each page
    if (auto past = context.store.cached_list_at(request.scope_prefix(), token.revision,
                                                 context.store.stream(request.resource->storage_prefix()))) {
      stock.objects = std::move(*past);
      co_return stock;
    }
  }
  const std::function<ApiError()> expire = [start = token.start] {  // the rest may be read at the newest state instead
    ApiError error = expired(
        "The provided continue parameter is too old to display a consistent list result. You can start a new list without the continue "
        "parameter, or use the continue "
        "token in this response to retrieve the remainder of the results. Continuing with the provided token results in an inconsistent "
        "list - objects that were "
        "created, modified, or deleted between the time the first chunk was returned and now may show up in the list.");
    error.continue_token = encode_token({-1, start});
    return error;
  };
  stock.objects = co_await read_past(context, request.scope_prefix(), token.revision, expire);
  co_return stock;
}

Task<Stock> stock_at(ServerContext& context, const Request& request, const ListOptions& options) {
  Stock stock;
  if (options.match == "Exact" || (options.match.empty() && options.limit > 0 && !options.version.empty() && options.version != "0")) {
    stock.revision = std::stoll(options.version);
    if (stock.revision > context.store.revision()) (void)co_await context.store.wait_until_fresh();
    const std::function<ApiError()> expire = [] { return expired("The resourceVersion for the provided list is too old."); };
    stock.objects = co_await read_past(context, request.scope_prefix(), stock.revision, expire);
    co_return stock;
  }
  if (options.version.empty()) {
    (void)co_await context.store.wait_until_fresh();
  } else if (options.version != "0") {
    co_await context.store.wait_until_reached(std::stoll(options.version));
  }
  stock.revision = std::max<Revision>(context.store.revision(), 1);
  const std::string node = context.store.is_large() ? selected_node(*request.resource, options) : "";
  if (!node.empty() && request.resource->plural == "pods") stock.objects = context.store.pods_on(node, request.scope_prefix());
  else stock.objects = context.store.cached_list(request.scope_prefix() + node);
  co_return stock;
}

}  // namespace

std::string selected_node(const Resource& resource, const ListOptions& options) {
  if (!resource.group.empty() || (resource.plural != "pods" && resource.plural != "nodes")) return "";
  const auto node = options.fields.exact(resource.plural == "pods" ? "spec.nodeName" : "metadata.name");
  return node ? *node : "";
}

Task<Selection> select_objects(ServerContext& context, const Request& request, const ListOptions& options) {
  const Resource& resource = *request.resource;
  // A request for a single object ignores the continue token.
  const bool one_object = options.fields.exact("metadata.name") && (!resource.namespaced || !request.info.object_namespace.empty());
  const bool goes_on = !options.continue_token.empty() && !one_object;
  const Stock stock = goes_on ? co_await stock_after(context, request, options) : co_await stock_at(context, request, options);
  const std::size_t prefix_size = request.scope_prefix().size();
  const bool limited = options.limit > 0 && (options.version != "0" || !options.continue_token.empty());
  const auto count_max = static_cast<std::size_t>(limited ? options.limit : 0);
  Selection selection;
  selection.metadata = {{"resourceVersion", std::to_string(stock.revision)}};
  if (resource.custom && request.representation.shown == Shown::object) selection.metadata["continue"] = "";
  if (!options.everything()) co_await convert_ahead(context, request, stock.objects);
  std::size_t position = 0;
  for (; position < stock.objects.size(); ++position) {
    const ObjectPtr& object = stock.objects[position];
    if (!stock.from.empty() && object->key().compare(prefix_size, std::string::npos, stock.from) < 0) continue;
    if (limited && selection.objects.size() >= count_max) break;
    const bool is_chosen =
        options.everything() || (stored_differently(resource) ? selected(options, in_version(request, object->value()), resource)
                                                              : selected(options, object->value(), resource));
    if (is_chosen) selection.objects.push_back(object);
  }
  if (position < stock.objects.size()) {
    selection.metadata["continue"] = encode_token({stock.revision, stock.objects[position - 1]->key().substr(prefix_size) + '\0'});
    if (options.everything()) selection.metadata["remainingItemCount"] = stock.objects.size() - position;
  }
  co_await convert_ahead(context, request, selection.objects);
  co_return selection;
}

}  // namespace skidpad::fakes::kube_apiserver
