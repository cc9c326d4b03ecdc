/// @file revision_history.hpp
/// Many controllers keep one object for each specification that they have seen. One that never saw a specification has a shorter history.
#pragma once

#include "harness/operators/baseline/baseline.hpp"
#include "harness/operators/baseline/plain_state.hpp"

namespace skidpad::operators {

/// As ControllerRevisions. @param resource  RESOURCE[.GROUP], and whatever follows it
bool is_revision_history(std::string_view resource);

/// Whether a field of a revision depends on the revisions around it: its number, labels and status.
bool tells_place_in_history(const std::string& path);

/// Of those that a controller under test has written: the one with the highest number of each owner.
std::set<const history::ObjectState*> newest_revisions(const history::Snapshot& snapshot);

/// Sets Difference::is_history if a history is that of undisturbed runs without the revisions of hidden steps:
/// for its later revisions, and for the number of a revision in a status. @param hidden  is not empty
void mark_history(std::vector<Difference>& all, const history::Snapshot& snapshot, const PlainState& state, const Learned& learned,
                  std::int64_t step, const HiddenSteps& hidden);

}  // namespace skidpad::operators
