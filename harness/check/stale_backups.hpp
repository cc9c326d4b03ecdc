/// @file stale_backups.hpp
/// Whether backups hold what clients had written, judged from the object store and from the clients' answers.
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

/// K2. fail: a backup lacks a write that was acknowledged a whole look of the operator before the backup ahead of it was stored, and so before
/// it was begun: it comes from a member that was left behind. Not judged: times in which operator or store were hindered, and all after a restore or
/// a recovery, when revisions leap. not_applicable: no backup followed a write.
ConductResult check_backups_current(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType backups_current;
}

}  // namespace skidpad::check
