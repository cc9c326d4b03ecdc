#include "harness/suites/etcd_operator/faults/asked_object_fault.hpp"

#include "harness/cluster/managed_etcd.hpp"
#include "harness/cluster/object_undo.hpp"
#include "harness/suites/etcd_operator/faults/etcd_operator_fault.hpp"

namespace skidpad::fault {

AskedObjectFault::AskedObjectFault(Scene scene, client::ResourceType type, std::string model, std::string name)
    : scene_(scene), type_(std::move(type)), model_(std::move(model)), name_(std::move(name)) {}

Task<Result<void>> AskedObjectFault::inject() {
  CO_TRY(Json model, co_await scene_.admin.get(type_, cluster::managed_etcd_namespace, model_));
  Json object = {{"apiVersion", type_.api_version()}, {"kind", type_.kind}, {"spec", model["spec"]}};
  object["metadata"] = {{"name", name_}, {"namespace", cluster::managed_etcd_namespace}};
  adapt(object["spec"]);
  CO_TRY(co_await cluster::write_down(scene_.admin, scene_.driver.existing(),
                                      cluster::undo_of_creation(scene_.driver.existing(), type_, object)));
  is_made_ = true;
  const auto created = co_await scene_.admin.create(type_, std::move(object));
  is_made_ = created || runtime::effect_unknown(created.error().code);
  if (!created) co_return created.error();
  co_return runtime::success();
}

Task<Result<void>> AskedObjectFault::heal() {
  if (outcome_.is_null()) {
    CO_TRY(Json object, co_await scene_.admin.get(type_, cluster::managed_etcd_namespace, name_));
    CO_TRY(outcome_, co_await outcome_of(std::move(object)));
  }
  co_return co_await take_back_part();
}

Task<Result<void>> AskedObjectFault::take_back_part() {
  if (!is_made_) co_return runtime::success();
  const auto removed = co_await scene_.admin.remove(type_, cluster::managed_etcd_namespace, name_);
  if (!removed && removed.error().code != runtime::ErrorCode::not_found) co_return removed.error();
  co_return runtime::success();
}

Task<Confirmation> AskedObjectFault::witness() {
  const auto object = co_await stored(scene_.etcd, type_, cluster::managed_etcd_namespace, name_);
  Confirmation confirmation{.witness = "etcd", .independent = true, .confirmed = object.has_value()};
  confirmation.evidence = object ? type_.kind + " " + name_ + " is stored" : object.error().message;
  co_return confirmation;
}

}  // namespace skidpad::fault
