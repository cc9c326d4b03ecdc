#include "harness/driver/adopted/renewed_credentials.hpp"

#include <future>
#include <mutex>

#include "harness/runtime/plain_text.hpp"

namespace skidpad::driver::adopted {

using client::Credentials;
using runtime::Result;
using runtime::Task;
using runtime::WallTime;
using namespace std::chrono_literals;

namespace {

constexpr runtime::Duration renewal_lead_max = 1min;
constexpr runtime::Duration renewal_pause = 1s;  ///< after a plugin has failed, or has answered from its cache

class RenewedCredentials final : public client::CredentialSource {
 public:
  RenewedCredentials(IssuedCredentials first, WallTime now, IssueCredentials issue) : issue_(std::move(issue)) {
    accept(std::move(first), now);
  }
  ~RenewedCredentials() override { is_abandoned_ = true; }

  Task<Result<Credentials>> current(runtime::Runtime& runtime) override {
    const std::uint64_t awaited = renew_if_due(runtime.wall_now());
    for (;;) {
      if (auto found = try_current(awaited, runtime.wall_now())) co_return std::move(*found);
      co_await runtime.sleep_for(5ms);
    }
  }

  void reject(const std::string& token, const std::string& certificate_pem) override {
    const std::scoped_lock lock(mutex_);
    const Credentials& held = issued_.credentials;
    if (held.token == token && (held.certificate_pem.empty() || held.certificate_pem == certificate_pem)) {
      issued_.expires = renew_at_ = WallTime::min();
    }
  }

 private:
  /// @return  how many renewals have begun
  std::uint64_t renew_if_due(WallTime now) {
    const std::scoped_lock lock(mutex_);
    collect_renewal(now);
    if (!renewal_.valid() && now >= std::max(renew_at_, paused_until_)) {
      renewal_ = std::async(std::launch::async, issue_, std::cref(is_abandoned_));
    }
    return ended_count_ + (renewal_.valid() ? 1 : 0);
  }

  /// None while the caller still has to wait for renewal number `awaited`.
  std::optional<Result<Credentials>> try_current(std::uint64_t awaited, WallTime now) {
    const std::scoped_lock lock(mutex_);
    collect_renewal(now);
    const bool has_expired = now >= issued_.expires;
    if (has_expired && ended_count_ < awaited) return std::nullopt;
    if (has_expired && failure_) return Result<Credentials>(*failure_);
    return Result<Credentials>(issued_.credentials);
  }

  void collect_renewal(WallTime now) {
    if (!renewal_.valid() || renewal_.wait_for(0s) != std::future_status::ready) return;
    Result<IssuedCredentials> next = renewal_.get();
    ++ended_count_;
    if (!next || next.value().credentials == issued_.credentials) paused_until_ = now + renewal_pause;
    if (next) accept(std::move(next.value()), now);
    else failure_.emplace(runtime::ErrorCode::unauthorized, "renewing the credentials: " + next.error().message);
  }

  void accept(IssuedCredentials issued, WallTime now) {
    issued_ = std::move(issued);
    renew_at_ = issued_.expires <= now ? now : issued_.expires - std::min(renewal_lead_max, (issued_.expires - now) / 2);
    failure_.reset();
  }

  IssueCredentials issue_;
  std::atomic<bool> is_abandoned_ = false;
  std::mutex mutex_;
  IssuedCredentials issued_;
  WallTime renew_at_;
  WallTime paused_until_;
  std::uint64_t ended_count_ = 0;
  std::optional<runtime::Error> failure_;  ///< of the last renewal
  std::future<Result<IssuedCredentials>> renewal_;  ///< last, because its destructor waits for the thread
};

class TokenFileCredentials final : public client::CredentialSource {
 public:
  TokenFileCredentials(std::string path, std::string token) : path_(std::move(path)) { last_.token = std::move(token); }

  Task<Result<Credentials>> current(runtime::Runtime& runtime) override {
    const auto text = runtime.disk().read(path_);
    const std::scoped_lock lock(mutex_);
    if (std::string token = text ? runtime::word_of(text.value()) : ""; !token.empty()) last_.token = std::move(token);
    if (!text && last_.token.empty()) co_return runtime::Error(runtime::ErrorCode::unauthorized, "tokenFile: " + text.error().message);
    co_return last_;
  }

 private:
  std::string path_;
  std::mutex mutex_;
  Credentials last_;
};

}  // namespace

std::shared_ptr<client::CredentialSource> renewed_credentials(IssuedCredentials first, WallTime now, IssueCredentials issue) {
  return std::make_shared<RenewedCredentials>(std::move(first), now, std::move(issue));
}

std::shared_ptr<client::CredentialSource> token_file_credentials(std::string path, std::string token) {
  return std::make_shared<TokenFileCredentials>(std::move(path), std::move(token));
}

}  // namespace skidpad::driver::adopted
