/// @file authenticator.hpp
/// Who sends a request: client certificate, static token, service account token, or nobody.
#pragma once

#include <unordered_map>

#include "fakes/kube_apiserver/api/strategy.hpp"
#include "fakes/kube_apiserver/storage/store.hpp"
#include "harness/runtime/http/http.hpp"

namespace skidpad::fakes::kube_apiserver {

struct AuthenticationOptions {
  std::string token_file;                       ///< CSV text: token,user,uid,"group1,group2"
  std::vector<std::string> service_account_keys;  ///< PEM
  std::string signing_key;                      ///< PEM, private
  std::vector<std::string> issuers;             ///< the first signs
  std::vector<std::string> audiences;
  bool extends_tokens = true;                   ///< those that admission gives to pods are good for a year, whatever their kubelets are told
  std::string key_set_url;                      ///< where others find the keys
  bool anonymous = true;
};

class Authenticator {
 public:
  Authenticator(Store& store, AuthenticationOptions options);
  /// Throws ApiError 401.
  User authenticate(const runtime::HttpRequest& request);
  /// None if no authenticator knows the token, or it is for none of these audiences (no audiences: those of this server).
  std::optional<User> user_of_token(const std::string& token, const std::vector<std::string>& audiences = {});
  /// Those of the audiences that a token is good for.
  std::vector<std::string> audiences_of_token(const std::string& token, const std::vector<std::string>& asked);
  /// What a TokenReview says of a token that is good for none of the audiences.
  std::string why_refused(const std::string& token, const std::vector<std::string>& asked);
  /// A JWT for a service account, bound to an object if one is given: kind, name, uid, and for a pod the `node` it runs on (name, uid).
  std::string issue_token(const Json& account, const std::vector<std::string>& audiences, std::int64_t lifetime_seconds, const Json& bound);
  const AuthenticationOptions& options() const { return options_; }

 private:
  /// Or why the token is not good; an empty reason if it is none of ours.
  runtime::Result<User> service_account_user(const std::string& token, const std::vector<std::string>& audiences);
  std::string invalidity(const Json& claims) const;
  const Json* claims_of(const std::string& token);
  std::optional<User> user_of_secret(const Json& claims, const std::string& token);
  Store& store_;
  AuthenticationOptions options_;
  std::unordered_map<std::string, User> static_tokens_;
  struct Verified {
    Json claims;
    runtime::Instant until;
    std::map<std::vector<std::string>, User> users;  ///< by the audiences that the token was good for; as with the real server, it stays so meanwhile
  };
  std::map<std::string, Verified> verified_;  ///< tokens checked in the last seconds
};

/// Reads --token-auth-file. Lines that are no records are left out.
std::unordered_map<std::string, User> read_token_file(const std::string& text);

}  // namespace skidpad::fakes::kube_apiserver
