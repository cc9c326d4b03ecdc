/// @file revision_history.hpp
/// Many controllers keep one object for each specification that they have seen. A controller that missed a specification has a shorter
/// history.
#pragma once

#include "harness/operators/baseline/baseline.hpp"
#include "harness/operators/baseline/plain_state.hpp"

namespace skidpad::operators {

/// Whether the resource holds revisions, like ControllerRevisions.
/// @param resource  RESOURCE[.GROUP]; any text after it is ignored
bool is_revision_history(std::string_view resource);

/// Whether a field of a revision depends on the revisions around it: its number, labels and status.
bool tells_place_in_history(const std::string& path);

/// Each owner's highest-numbered revision, among those that a controller under test has written.
std::set<const history::ObjectState*> newest_revisions(const history::Snapshot& snapshot);

/// Sets Difference::is_history if a history equals that of undisturbed runs minus the revisions of hidden steps. It is set for the
/// history's later revisions, and for a revision number in a status.
/// @param hidden  must not be empty
void mark_history(std::vector<Difference>& all, const history::Snapshot& snapshot, const PlainState& state, const Learned& learned,
                  std::int64_t step, const HiddenSteps& hidden);

}  // namespace skidpad::operators
