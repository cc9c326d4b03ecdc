/// @file ledger_summary.hpp
/// What the ledgers of an exploration come to: one for all shards, and whether it is complete.
/// Promise: a missing shard, or a trial that one shard planned and none ran, makes it incomplete.
#pragma once

#include "harness/operators/trials/known_findings.hpp"

namespace skidpad::operators {

/// Of the trials that failed once. A rare bug looks like that, so only a list of known findings accepts them.
std::vector<OperatorFinding> unrepeated_failures(const Ledger& ledger);

std::size_t suspect_count(const Ledger& ledger);

/// Those of Ledger::writes at which no trial came to a verdict.
std::vector<std::string> untested_writes(const Ledger& ledger);

/// Why "nothing was found" would say too little; empty if the exploration is complete.
std::vector<std::string> gaps_of(const Ledger& ledger, const KnownFindings& known = {});

struct LedgerPart {
  std::string folder;  ///< for errors
  Ledger ledger;
};
/// A shard may come twice. Throws UsageError if the parts are not of one exploration.
Ledger merge_ledgers(const std::vector<LedgerPart>& parts);

}  // namespace skidpad::operators
