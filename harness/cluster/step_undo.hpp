/// @file step_undo.hpp
/// Takes back patches and deletions of objects that were in a cluster before the run. The promises of object_undo.hpp hold.
#pragma once

#include "harness/cluster/object_undo.hpp"

namespace skidpad::cluster {

/// An empty undo. It collects all changes to one object, because they must be undone in reverse order.
ObjectUndo undo_of_steps(const client::ResourceType& type, const Json& object);
void add_patch(ObjectUndo& undo, const Json& before, const Json& after);
void add_deletion(ObjectUndo& undo, const Json& object);

/// The object without the patches, as far as nobody has changed the same fields since.
Json without_patches(Json object, const Json& steps);
/// @return whether it changed something
runtime::Task<runtime::Result<bool>> revert_steps(client::KubernetesClient& api, Json steps);

}  // namespace skidpad::cluster
