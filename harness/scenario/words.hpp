/// @file words.hpp
/// The spelling of every enumeration of the language; to_word(value) gives one.
#pragma once

#include <span>

#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

std::span<const Word<DriverName>> words(DriverName);
std::span<const Word<ProfileName>> words(ProfileName);
std::span<const Word<Hosting>> words(Hosting);
std::span<const Word<WorkloadImage>> words(WorkloadImage);
std::span<const Word<TrafficKind>> words(TrafficKind);
std::span<const Word<Origin>> words(Origin);
std::span<const Word<FaultKind>> words(FaultKind);
std::span<const Word<Creation>> words(Creation);
std::span<const Word<MishapKind>> words(MishapKind);
std::span<const Word<ProbeKind>> words(ProbeKind);

/// "failing at call 3 of node_healer to GET /api/v1/nodes, for 1m"
std::string in_words(const Mishap& mishap);

}  // namespace skidpad::scenario
