/// Somebody leaves a Secret in kube-system that asks the checkpointers to renew a certificate, but contains none.
/// Promise: its name sorts before those of the control plane's Secrets, and no other object is touched.
/// Witness: etcd.
#include "harness/fault/asking_again.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/fault/written_object.hpp"

namespace skidpad::fault {
namespace {

constexpr char secret_namespace[] = "kube-system";

class StraySecret final : public Fault {
 public:
  StraySecret(Scene scene, std::uint32_t seed) : scene_(scene), name_("a-stray-" + std::to_string(seed)) {}

  Task<Result<void>> inject() override {
    const Json requests = {{"skidpad.dev/renew-certificates", "missing"}, {"skidpad.dev/renew-etcd-certificates", "missing"}};
    Json secret = {{"apiVersion", "v1"}, {"kind", "Secret"}};
    secret["metadata"] = {{"name", name_}, {"namespace", secret_namespace}, {"annotations", requests}};
    CO_TRY(const Json written, co_await scene_.admin.create(client::types::secrets, std::move(secret)));
    written_at_ = revision_of(written);
    co_return runtime::success();
  }

  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    const auto ask = [&] { return scene_.admin.remove(client::types::secrets, secret_namespace, name_); };
    const auto removed = co_await ask_until_answered(scene_.driver.runtime(), ask);
    if (!removed && removed.error().code != runtime::ErrorCode::not_found) co_return removed.error();
    co_return runtime::success();
  }

  Task<Confirmation> witness() override {
    return witness_write(scene_.etcd, std::string("/registry/secrets/") + secret_namespace + "/" + name_, written_at_);
  }

 private:
  Scene scene_;
  std::string name_;
  client::Revision written_at_{};
};

std::optional<Objection> needs_checkpointers(const Circumstances& it) {
  if (it.self_hosted) return std::nullopt;
  return Objection{"kind", "no controller renews certificates in Secrets; expected topology.hosting: self_hosted"};
}

}  // namespace

namespace types {

FaultType stray_secret() {
  return {.word = "stray_secret",
          .about = "a Secret that requests certificate renewal but holds no certificate appears in kube-system; the target is ignored",
          .witness = "the object as stored in etcd",
          .lasts = Lasts::always_for_a_time,
          .needs_in_cluster = "a self-hosted control plane",
          .self_hosted_only = true,
          .object = needs_checkpointers,
          .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<StraySecret>(order.scene, order.seed); }};
}

}  // namespace types

}  // namespace skidpad::fault
