/// @file accounts.hpp
/// Clients that act as service accounts of kube-system, one for each controller, with tokens renewed before they end.
/// As kube-controller-manager --use-service-account-credentials: each controller has only its own role's rights.
#pragma once

#include <list>

#include "fakes/kube_controller_manager/controller.hpp"

namespace skidpad::fakes::kube_controller_manager {

class Accounts {
 public:
  /// @param rate_limit  of each account on its own
  Accounts(client::KubernetesClient& own, client::RateLimit rate_limit) : own_(own), rate_limit_(rate_limit) {}
  /// The client of an account; usable once it is ready. The same name gives the same client.
  client::KubernetesClient& client(const std::string& account);
  void set_write_deadline(std::function<runtime::Instant()> deadline);
  /// Makes the accounts there are not and gets their tokens, those first that were asked for first; renews them for ever.
  Task<void> run();
  /// Returns at once for clients that are none of these.
  Task<void> wait_until_ready(const client::KubernetesClient& client);

 private:
  struct Account {
    std::string name;
    std::unique_ptr<client::KubernetesClient> client;
    runtime::Event ready;
  };
  Task<Result<void>> create(std::string name);
  Task<Result<void>> refresh(Account& account);
  Task<void> refresh_until_done(Account& account);
  Task<void> refresh_next(std::list<Account>::iterator& next);
  Task<void> refresh_all();
  client::KubernetesClient& own_;
  client::RateLimit rate_limit_;
  std::list<Account> accounts_;
  bool found_missing_ = false;  ///< in a new cluster all are
};

}  // namespace skidpad::fakes::kube_controller_manager
