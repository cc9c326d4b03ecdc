#include "fakes/kube_apiserver/access/authenticator.hpp"

#include "harness/runtime/base64.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::text_at;

constexpr std::size_t verified_max = 2048;

std::vector<std::string> csv_fields(const std::string& line) {
  std::vector<std::string> fields(1);
  bool in_quotes = false;
  for (const char c : line) {
    if (c == '"') {
      in_quotes = !in_quotes;
    } else if (c == ',' && !in_quotes) {
      fields.emplace_back();
    } else if (c != '\r') {
      fields.back() += c;
    }
  }
  return fields;
}

/// By which clocks may differ, and for which tokens outlive what they are bound to.
constexpr std::int64_t leeway_seconds = 60;

/// ["a" "b"]
std::string quoted_list(const std::vector<std::string>& texts) {
  std::string list;
  for (const std::string& text : texts) list += (list.empty() ? "" : " ") + in_quotes(text);
  return "[" + list + "]";
}

std::int64_t unix_seconds(runtime::WallTime time) { return std::chrono::duration_cast<std::chrono::seconds>(time.time_since_epoch()).count(); }

}  // namespace

std::unordered_map<std::string, User> read_token_file(const std::string& text) {
  std::unordered_map<std::string, User> users;
  std::size_t start = 0;
  while (start < text.size()) {
    const std::size_t end = std::min(text.find('\n', start), text.size());
    const auto fields = csv_fields(text.substr(start, end - start));
    start = end + 1;
    if (fields.size() < 3 || fields[0].empty()) continue;
    User user;
    user.name = fields[1];
    user.uid = fields[2];
    if (fields.size() > 3) {
      for (const std::string& group : csv_fields(fields[3])) {
        const std::size_t first = group.find_first_not_of(' ');
        if (first != std::string::npos) user.groups.push_back(group.substr(first));
      }
    }
    users.emplace(fields[0], std::move(user));
  }
  return users;
}

Authenticator::Authenticator(Store& store, AuthenticationOptions options)
    : store_(store), options_(std::move(options)), static_tokens_(read_token_file(options_.token_file)) {}

User Authenticator::authenticate(const runtime::HttpRequest& request) {
  const std::string_view header = request.headers.get("Authorization");
  constexpr std::string_view scheme = "Bearer ";
  if (header.size() > scheme.size() && runtime::equal_ignoring_case(header.substr(0, scheme.size()), scheme)) {
    auto user = user_of_token(std::string(header.substr(scheme.size())));
    if (!user) throw unauthorized();
    user->groups.push_back("system:authenticated");
    return std::move(*user);
  }
  if (request.peer.verified && !request.peer.common_name.empty()) {
    User user;
    user.name = request.peer.common_name;
    user.groups = request.peer.organizations;
    user.groups.push_back("system:authenticated");
    return user;
  }
  const bool untrusted_certificate = !request.peer.verified && !request.peer.organizations.empty();  // expired, or of a foreign authority
  if (untrusted_certificate || !options_.anonymous) throw unauthorized();
  User user;
  user.name = "system:anonymous";
  user.groups = {"system:unauthenticated"};
  return user;
}

std::optional<User> Authenticator::user_of_token(const std::string& token, const std::vector<std::string>& audiences) {
  const auto known = static_tokens_.find(token);
  if (known != static_tokens_.end()) return known->second;
  auto user = service_account_user(token, audiences.empty() ? options_.audiences : audiences);
  return user ? std::optional<User>(std::move(user.value())) : std::nullopt;
}

std::vector<std::string> Authenticator::audiences_of_token(const std::string& token, const std::vector<std::string>& asked) {
  std::vector<std::string> own = options_.audiences;  // a token without audiences is for this server
  if (const Json* claims = static_tokens_.contains(token) ? nullptr : claims_of(token)) {
    const Json& named = runtime::list_at(*claims, {"aud"});
    if (!named.empty()) own = named.get<std::vector<std::string>>();
  }
  std::vector<std::string> fitting;
  for (const std::string& audience : asked.empty() ? options_.audiences : asked) {
    if (std::find(own.begin(), own.end(), audience) != own.end()) fitting.push_back(audience);
  }
  return fitting;
}

std::string Authenticator::why_refused(const std::string& token, const std::vector<std::string>& asked) {
  const std::string unknown = "invalid bearer token";
  if (static_tokens_.contains(token)) return unknown;
  const auto user = service_account_user(token, asked.empty() ? options_.audiences : asked);
  return user || user.error().message.empty() ? unknown : "[" + unknown + ", " + user.error().message + "]";
}

/// Null if the token's signature is none of ours.
const Json* Authenticator::claims_of(const std::string& token) {
  if (options_.service_account_keys.empty() || std::count(token.begin(), token.end(), '.') != 2) return nullptr;
  const runtime::Instant now = store_.runtime().now();
  auto found = verified_.find(token);
  if (found == verified_.end() || found->second.until < now) {
    const auto claims = store_.runtime().pki().verify_jwt(options_.service_account_keys, token);
    if (!claims) return nullptr;
    auto parsed = runtime::parse_json(claims.value());
    if (!parsed || !parsed.value().is_object()) return nullptr;
    if (verified_.size() >= verified_max) verified_.clear();
    found = verified_.insert_or_assign(token, Verified{std::move(parsed.value()), now + std::chrono::seconds(10)}).first;
  }
  return &found->second.claims;
}

/// Why a token is no longer good although it was issued for this server, or "".
std::string Authenticator::invalidity(const Json& claims) const {
  const std::int64_t now = unix_seconds(store_.runtime().wall_now());
  if (runtime::integer_at(claims, {"exp"}, INT64_MAX) < now - leeway_seconds) return "service account token has expired";
  if (runtime::integer_at(claims, {"nbf"}) > now + leeway_seconds) return "service account token is not valid yet";
  const Json& facts = find(claims, {"kubernetes.io"});
  const std::string home = text_at(facts, {"namespace"});
  const std::string name = text_at(facts, {"serviceaccount", "name"});
  const ObjectPtr account = store_.cached("/registry/serviceaccounts/" + home + "/" + name);
  if (!account) return "serviceaccounts " + in_quotes(name) + " not found";
  const std::string uid = text_at(account->value(), {"metadata", "uid"});
  const std::string claimed = text_at(facts, {"serviceaccount", "uid"});
  if (uid != claimed) return "service account UID (" + uid + ") does not match claim (" + claimed + ")";
  for (const auto& [kind, prefix] : {std::pair("secret", "/registry/secrets/" + home + "/"), std::pair("pod", "/registry/pods/" + home + "/"), std::pair("node", std::string("/registry/minions/"))}) {
    const Json& bound = find(facts, {kind});
    if (!bound.is_object() || (std::string_view(kind) == "node" && find(facts, {"pod"}).is_object())) continue;  // the node of a pod is only told
    const ObjectPtr object = store_.cached(prefix + text_at(bound, {"name"}));
    runtime::WallTime left;
    const bool leaves = object && runtime::parse_rfc3339(text_at(object->value(), {"metadata", "deletionTimestamp"}), left);
    if (!object || (leaves && unix_seconds(left) < now - leeway_seconds)) return "service account token has been invalidated";
    const std::string now_there = text_at(object->value(), {"metadata", "uid"});
    const std::string then = text_at(bound, {"uid"});
    if (now_there != then) return std::string(kind) + " UID (" + now_there + ") does not match service account " + kind + " ref claim (" + then + ")";
  }
  return "";
}

runtime::Result<User> Authenticator::service_account_user(const std::string& token, const std::vector<std::string>& audiences) {
  const auto refused = [](const std::string& why) { return runtime::Error(runtime::ErrorCode::unauthorized, why); };
  const Json* known = claims_of(token);
  if (known == nullptr) return refused("");
  const Json& claims = *known;
  const std::string issuer = text_at(claims, {"iss"});
  if (issuer == "kubernetes/serviceaccount") {
    const auto user = user_of_secret(claims, token);
    return user ? runtime::Result<User>(*user) : refused("service account token has been invalidated");
  }
  if (std::find(options_.issuers.begin(), options_.issuers.end(), issuer) == options_.issuers.end()) return refused("");
  std::map<std::vector<std::string>, User>& accepted = verified_.at(token).users;
  if (const auto before = accepted.find(audiences); before != accepted.end()) return before->second;
  const std::vector<std::string> own = runtime::list_at(claims, {"aud"}).get<std::vector<std::string>>();
  if (std::none_of(own.begin(), own.end(), [&](const std::string& each) { return std::find(audiences.begin(), audiences.end(), each) != audiences.end(); })) {
    return refused("token audiences " + quoted_list(own) + " is invalid for the target audiences " + quoted_list(audiences));
  }
  if (const std::string problem = invalidity(claims); !problem.empty()) return refused(problem);
  const Json& facts = find(claims, {"kubernetes.io"});
  const std::string where = text_at(facts, {"namespace"});
  User user;
  user.name = "system:serviceaccount:" + where + ":" + text_at(facts, {"serviceaccount", "name"});
  user.uid = text_at(facts, {"serviceaccount", "uid"});
  user.groups = {"system:serviceaccounts", "system:serviceaccounts:" + where};
  user.extra["authentication.kubernetes.io/credential-id"] = {"JTI=" + text_at(claims, {"jti"})};
  for (const char* kind : {"pod", "node"}) {
    const Json& bound = find(facts, {kind});
    for (const char* fact : {"name", "uid"}) {
      if (const std::string value = text_at(bound, {fact}); !value.empty()) user.extra[std::string("authentication.kubernetes.io/") + kind + "-" + fact] = {value};
    }
  }
  accepted.emplace(audiences, user);
  return user;
}

/// A token of a Secret is good as long as the Secret holds it and the account is the same.
std::optional<User> Authenticator::user_of_secret(const Json& claims, const std::string& token) {
  const auto claim = [&](const char* name) { return text_at(claims, {std::string("kubernetes.io/serviceaccount/") + name}); };
  const std::string where = claim("namespace");
  const std::string name = claim("service-account.name");
  const ObjectPtr secret = store_.cached("/registry/secrets/" + where + "/" + claim("secret.name"));
  const ObjectPtr account = store_.cached("/registry/serviceaccounts/" + where + "/" + name);
  if (!secret || runtime::base64_decoded(text_at(secret->value(), {"data", "token"}), runtime::Base64::one_line).value_or("") != token) return std::nullopt;
  if (!account || text_at(account->value(), {"metadata", "uid"}) != claim("service-account.uid")) return std::nullopt;
  User user;
  user.name = "system:serviceaccount:" + where + ":" + name;
  user.uid = claim("service-account.uid");
  user.groups = {"system:serviceaccounts", "system:serviceaccounts:" + where};
  return user;
}

std::string Authenticator::issue_token(const Json& account, const std::vector<std::string>& audiences, std::int64_t lifetime_seconds, const Json& bound) {
  const std::int64_t now = unix_seconds(store_.runtime().wall_now());
  const std::string where = text_at(account, {"metadata", "namespace"});
  const std::string name = text_at(account, {"metadata", "name"});
  Json facts = {{"namespace", where}, {"serviceaccount", {{"name", name}, {"uid", text_at(account, {"metadata", "uid"})}}}};
  if (bound.is_object()) {
    std::string kind = text_at(bound, {"kind"});
    for (char& c : kind) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    facts[kind] = {{"name", text_at(bound, {"name"})}, {"uid", text_at(bound, {"uid"})}};
    if (const Json& node = find(bound, {"node"}); node.is_object()) facts["node"] = node;
  }
  constexpr std::int64_t admitted_seconds = 3607, extended_seconds = 365 * 24 * 3600;
  const auto is_ours = [this](const std::string& audience) { return std::count(options_.audiences.begin(), options_.audiences.end(), audience) > 0; };
  if (options_.extends_tokens && facts.contains("pod") && lifetime_seconds == admitted_seconds && std::all_of(audiences.begin(), audiences.end(), is_ours)) {
    facts["warnafter"] = now + lifetime_seconds;
    lifetime_seconds = extended_seconds;
  }
  const Json claims = {{"iss", options_.issuers.empty() ? "" : options_.issuers.front()},
                       {"sub", "system:serviceaccount:" + where + ":" + name},
                       {"aud", audiences},
                       {"exp", now + lifetime_seconds},
                       {"iat", now},
                       {"nbf", now},
                       {"jti", store_.runtime().random().uuid()},
                       {"kubernetes.io", facts}};
  const auto token = store_.runtime().pki().sign_jwt(options_.signing_key, claims.dump());
  if (!token) throw internal_error("failed to sign token: " + token.error().message);
  return token.value();
}

}  // namespace skidpad::fakes::kube_apiserver
