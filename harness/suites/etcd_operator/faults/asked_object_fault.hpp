/// @file asked_object_fault.hpp
/// An owner's action that asks the etcd operator for something by one more object, and later deletes that object.
/// Promise: the outcome is looked at once, before the first try to delete.
/// Witness: what the API server's own store holds.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

class AskedObjectFault : public Fault {
 public:
  Task<Result<void>> inject() final;
  bool can_heal() const final { return is_made_; }
  Task<Result<void>> heal() final;
  Task<Result<void>> take_back_part() final;
  Json outcome() const final { return outcome_; }
  Task<Sighting> witness() final;

 protected:
  /// The object is `name`, and begins with the spec of `model`, which the run has already.
  AskedObjectFault(Scene scene, client::ResourceType type, std::string model, std::string name);

  const Scene& scene() const { return scene_; }

 private:
  virtual void adapt(Json& spec) const = 0;
  virtual Task<Result<Json>> outcome_of(Json object) = 0;

  Scene scene_;
  client::ResourceType type_;
  std::string model_, name_;
  bool is_made_ = false;  ///< or it may be
  Json outcome_;
};

}  // namespace skidpad::fault
