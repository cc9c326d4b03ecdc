/// @file mounting_process.hpp
/// On a machine of driver `process`, only the kubelet may mount. This passes that right to the one kind of child that sets up containers.
#pragma once

#include "harness/runtime/process.hpp"

namespace skidpad::runtime {

/// Use this instead of giving the process a run folder. No manifest can ask for this.
inline void let_mount(ProcessSpec& spec) { spec.run_folder.emplace(); }
inline bool may_mount(const ProcessSpec& spec) { return spec.run_folder && spec.run_folder->seen_at.empty(); }

}  // namespace skidpad::runtime
