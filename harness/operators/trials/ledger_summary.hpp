/// @file ledger_summary.hpp
/// Merges the ledgers of an exploration's shards into one, and decides whether the exploration is complete.
/// Promise: a missing shard, or a trial that one shard planned and none ran, makes it incomplete.
#pragma once

#include "harness/operators/trials/known_findings.hpp"

namespace skidpad::operators {

/// The failures of trials that failed only once. A rare bug looks like that, so they are accepted only if listed as known findings.
std::vector<OperatorFinding> unrepeated_failures(const Ledger& ledger);

std::size_t suspect_count(const Ledger& ledger);

/// The entries of Ledger::writes for which no trial reached a verdict.
std::vector<std::string> untested_writes(const Ledger& ledger);

/// The reasons why the exploration is incomplete, so that "nothing was found" would mean little; empty if it is complete.
std::vector<std::string> gaps_of(const Ledger& ledger, const KnownFindings& known = {});

struct LedgerPart {
  std::string folder;  ///< for errors
  Ledger ledger;
};
/// A shard may appear twice. Throws UsageError if the parts do not belong to one exploration.
Ledger merge_ledgers(const std::vector<LedgerPart>& parts);

}  // namespace skidpad::operators
