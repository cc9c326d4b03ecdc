/// @file mishap_guide.hpp
/// Which mishaps to try next: each kind once at each line from which a controller calls, then in each situation in which that line runs,
/// and most where an error did not stop the controller: there also wherever the true answer leads it another way. Of the scenarios that
/// come to a line, the cheap ones are taken. Promise: no mishap is tried twice in one scenario; equal seeds and equal lessons give equal
/// sweeps.
#pragma once

#include <unordered_map>

#include "harness/explore/aim.hpp"
#include "harness/explore/call_survey.hpp"

namespace skidpad::explore {

class MishapGuide {
 public:
  explicit MishapGuide(std::uint64_t seed) : random_(runtime::Random(seed).split("mishaps")) {}

  /// Of a run as written. @param scenario  outlives it
  void learn(const scenario::Scenario& scenario, Survey survey);
  /// Of a run with one of the sweep's mishaps.
  void learn(const scenario::Scenario& scenario, const Sweep& sweep, const Aim& aim, Survey survey);

  /// None when all that is known has been tried.
  std::optional<std::pair<const scenario::Scenario*, Sweep>> next();
  /// The scenarios learnt, so that each adds most to what the controllers do in those before it, for what it costs.
  std::vector<const scenario::Scenario*> by_novelty() const;

 private:
  struct Candidate {
    std::uint32_t place = 0, situation = 0, variant = 0;
    std::uint32_t site = 0, coarse = 0, fine = 0;  ///< in tries_: the site alone, and what this one tries in rough and exactly
    double worth = 0;                              ///< for its cost, if nothing like it has been tried
    Work work = 0;
    bool is_for_branch = false;  ///< its situation is the way that the answer leads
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
  std::vector<std::uint32_t> tries_;  ///< by these numbers
  std::vector<bool> goes_on_;         ///< likewise, of sites
};

}  // namespace skidpad::explore
