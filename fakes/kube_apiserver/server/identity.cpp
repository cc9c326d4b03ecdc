#include "fakes/kube_apiserver/server/identity.hpp"

#include "harness/runtime/sha256.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::text_at;
using namespace std::chrono_literals;

constexpr const char* identity_label = "apiserver.kubernetes.io/identity";
constexpr const char* identity = "kube-apiserver";
constexpr const char* leases = "/registry/leases/kube-system/";
constexpr auto lease_duration = 3600s;
constexpr runtime::Duration renew_interval = 10s;
constexpr runtime::Duration collect_interval = 3600s;

std::string base32(std::string_view bytes) {
  std::string text;
  unsigned pending = 0;
  int bits = 0;
  for (const char byte : bytes) {
    pending = pending << 8 | static_cast<unsigned char>(byte);
    for (bits += 8; bits >= 5; bits -= 5) text += "abcdefghijklmnopqrstuvwxyz234567"[pending >> (bits - 5) & 31];
  }
  if (bits > 0) text += "abcdefghijklmnopqrstuvwxyz234567"[pending << (5 - bits) & 31];
  return text;
}

/// Of the host's name: a server that comes back has the Lease it had.
std::string lease_name(const std::string& host) {
  std::string text;
  for (const std::string& part : {host, std::string(identity)}) {
    text += static_cast<char>(part.size() >> 8);
    text += static_cast<char>(part.size() & 255);
    text += part;
  }
  return "apiserver-" + base32(runtime::bytes_of(runtime::sha256(text)).substr(0, 16));
}

bool is_expired(const Json& lease, runtime::WallTime now) {
  runtime::WallTime renewed;
  if (!runtime::parse_rfc3339(text_at(lease, {"spec", "renewTime"}), renewed)) return true;
  return renewed + std::chrono::seconds(runtime::integer_at(lease, {"spec", "leaseDurationSeconds"})) < now;
}

}  // namespace

Task<void> Identity::renew(std::string holder) {
  const std::string host = context_.runtime.host_name();
  const std::string name = lease_name(host);
  const std::string now = runtime::format_rfc3339_micro(context_.runtime.wall_now());
  Json lease = {
      {"kind", "Lease"},
      {"apiVersion", "coordination.k8s.io/v1"},
      {"metadata",
       {{"name", name}, {"namespace", "kube-system"}, {"labels", {{identity_label, identity}, {"kubernetes.io/hostname", host}}}}},
      {"spec", {{"holderIdentity", name + "_" + holder}, {"leaseDurationSeconds", lease_duration.count()}, {"renewTime", now}}}};
  if (co_await objects_.ensure(lease)) co_return;
  Mutation renew = [&](const ObjectPtr& present) -> Change {
    if (!present) throw not_found(*find_built_in("coordination.k8s.io", "v1", "leases"), name);
    Json next = present->value();
    next["spec"] = lease["spec"];
    return Change(std::move(next));
  };
  WriteExtras extras;
  (void)co_await context_.store.update(leases + name, std::move(renew), std::move(extras));
}

Task<void> Identity::collect_expired() {
  for (const ObjectPtr& lease : context_.store.cached_list(leases)) {
    if (text_at(lease->value(), {"metadata", "labels", identity_label}) != identity || !is_expired(lease->value(), context_.runtime.wall_now())) {
      continue;
    }
    WriteExtras extras;
    (void)co_await context_.store.remove(lease, std::move(extras));
  }
}

Task<void> Identity::keep() {
  const std::string holder = context_.random.uuid();
  runtime::Instant collect_at = context_.runtime.beat_now();
  for (;;) {
    std::string failure;
    try {
      co_await renew(holder);
      if (context_.runtime.beat_now() >= collect_at) {
        collect_at = context_.runtime.beat_now() + collect_interval;
        co_await collect_expired();
      }
    } catch (const ApiError& error) {
      failure = error.message;
    }
    if (!failure.empty()) context_.runtime.log().warning("identity_not_renewed", {{"error", failure}});
    co_await context_.runtime.sleep_for(renew_interval);
  }
}

}  // namespace skidpad::fakes::kube_apiserver
