/// @file asked_object_fault.hpp
/// An administrator's action that creates one more object for the etcd operator, and later deletes that object.
/// Promise: the outcome is checked once, before the first attempt to delete.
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
  Task<Confirmation> witness() final;

 protected:
  /// The new object is named `name`. Its spec starts as a copy of that of the existing object `model`.
  AskedObjectFault(Scene scene, client::ResourceType type, std::string model, std::string name);

  const Scene& scene() const { return scene_; }

 private:
  virtual void adapt(Json& spec) const = 0;
  virtual Task<Result<Json>> outcome_of(Json object) = 0;

  Scene scene_;
  client::ResourceType type_;
  std::string model_, name_;
  bool is_made_ = false;  ///< the object was, or may have been, created
  Json outcome_;
};

}  // namespace skidpad::fault
