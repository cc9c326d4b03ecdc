/// @file node_edit.hpp
/// One fault's change to one setting of some Nodes: their cordon, a taint, a label or an annotation.
/// Promise: if several faults set a value, the newest wins. After the last one ends, the Node has its original value again. On a cluster
/// that outlives the run, the undo is recorded first.
#pragma once

#include "harness/fault/fault.hpp"

namespace skidpad::fault {

class NodeEdit {
 public:
  /// @param setting  as in node_settings.hpp
  NodeEdit(Scene scene, std::string setting, cluster::SettingValue value)
      : scene_(std::move(scene)), setting_(std::move(setting)), value_(std::move(value)) {}

  /// @return  the Node as it is stored afterwards
  Task<Result<Json>> apply(std::string node);
  /// Reverts each Node that apply() may have changed. Continues after a failure, reports the first one, and can be called again.
  Task<Result<void>> take_back();
  /// How many Nodes take_back() did not find.
  std::size_t gone() const { return gone_; }
  /// See Fault::without_effect().
  std::string without_effect() const;

 private:
  std::string key_of(const std::string& node) const { return setting_ + " of " + node; }
  Task<Result<Json>> write(std::string node, cluster::SettingValue value);
  Task<Result<void>> take_back_on(std::string node);

  Scene scene_;
  std::string setting_;
  cluster::SettingValue value_;
  std::set<std::string> nodes_;
  bool has_changed_one_ = false;
  std::size_t gone_ = 0;
};

}  // namespace skidpad::fault
