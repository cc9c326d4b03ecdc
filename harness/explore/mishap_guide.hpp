/// @file mishap_guide.hpp
/// Chooses the next mishaps: each kind once at each source line that makes a call (a site), then once in each situation in which that line
/// runs. Sites where an error did not stop the controller get the most tries, including one for each branch that the real response leads
/// to. Among the scenarios that reach a site, it prefers cheap ones.
/// Promise: no mishap is tried twice in one scenario. Equal seeds and equal surveys give equal sweeps.
#pragma once

#include <unordered_map>

#include "harness/explore/aim.hpp"
#include "harness/explore/call_survey.hpp"

namespace skidpad::explore {

class MishapGuide {
 public:
  explicit MishapGuide(std::uint64_t seed) : random_(runtime::Random(seed).split("mishaps")) {}

  /// Learns from a run as written. @param scenario  must outlive this guide
  void learn(const scenario::Scenario& scenario, Survey survey);
  /// Learns from a run with one of the sweep's mishaps.
  void learn(const scenario::Scenario& scenario, const Sweep& sweep, const Aim& aim, Survey survey);

  /// None when all known candidates have been tried.
  std::optional<std::pair<const scenario::Scenario*, Sweep>> next();
  /// The surveyed scenarios, ordered so that each adds the most new controller behaviour to those before it, relative to its cost.
  std::vector<const scenario::Scenario*> by_novelty() const;

 private:
  struct Candidate {
    std::uint32_t place = 0, situation = 0, variant = 0;
    std::uint32_t site = 0, coarse = 0, fine = 0;  ///< indexes in tries_: of the site alone, and of a coarse and an exact key for this try
    double worth = 0;  ///< value relative to cost, if nothing similar has been tried
    Work work = 0;
    bool is_for_branch = false;  ///< its situation is the branch that the response leads to
  };
  /// A run that can be forked.
  struct Origin {
    const scenario::Scenario* scenario = nullptr;
    std::vector<scenario::Mishap> mishaps;
    Survey survey;
    std::vector<Candidate> candidates;
  };
  struct Choice {
    std::vector<Candidate> candidates;
    double score = 0;
  };

  std::uint32_t number_of(const std::string& key);
  void add(Origin origin);
  double score_of(const Candidate& candidate) const;
  Choice best_of(const Origin& origin) const;

  runtime::Random random_;
  std::vector<Origin> origins_;
  std::unordered_map<std::string, std::uint32_t> numbers_;
  std::vector<std::uint32_t> tries_;  ///< indexed by the values of numbers_
  std::vector<bool> goes_on_;  ///< same index; for sites, whether the controller continued after an error
};

}  // namespace skidpad::explore
