/// @file ledger_summary.hpp
/// What the ledgers of an exploration come to: one for all shards, and whether it is complete.
/// Promise: a missing shard, or a trial that one shard planned and none ran, makes it incomplete.
#pragma once

#include "harness/explore/operators/ledger.hpp"

namespace skidpad::explore {

/// Why "nothing was found" would say too little; empty if the exploration is complete.
std::vector<std::string> gaps_of(const Ledger& ledger);

struct LedgerPart {
  std::string folder;  ///< for errors
  Ledger ledger;
};
/// A shard may come twice. Throws UsageError if the parts are not of one exploration.
Ledger merge_ledgers(const std::vector<LedgerPart>& parts);

}  // namespace skidpad::explore
