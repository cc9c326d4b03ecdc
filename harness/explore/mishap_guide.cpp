#include "harness/explore/mishap_guide.hpp"

#include <algorithm>
#include <cmath>

#include "harness/explore/fair.hpp"

namespace skidpad::explore {

using scenario::MishapKind;

namespace {

constexpr std::size_t aims_max = 32, mishaps_max = 3;
constexpr Work fork_work = 100'000;  ///< includes judging the run
constexpr Work cheap_work = 2 * fork_work;

struct Variant {
  MishapKind how;
  const char* duration;
  double at_read, at_write;  ///< relative priority
  double delay_seconds;      ///< the time that it adds to a run, with stock timers
};

constexpr Variant variants[] = {
    {MishapKind::failing, nullptr, 1.0, 1.0, 5},
    {MishapKind::failing, "6x healer_poll_interval", 0.3, 0.4, 100},
    {MishapKind::timed_out, nullptr, 0.4, 0.7, 20},
    {MishapKind::answer_lost, nullptr, 0, 0.8, 5},
    {MishapKind::killed, nullptr, 0.25, 0.8, 20},
    {MishapKind::frozen, "2x leader_lease_duration", 0.2, 0.4, 30},
    {MishapKind::clock_jump, "3x healer_poll_interval", 0.2, 0.2, 20},
};
constexpr std::uint32_t single_error = 0;  ///< an index in `variants`

scenario::Mishap mishap_at(const CallPlace& place, const Variant& variant) {
  return {place.process, place.call, place.skip, variant.how,
          variant.duration == nullptr ? std::nullopt : language::parse_time_span(variant.duration).value};
}

double novelty_after(std::uint32_t tries) { return 1 / ((1.0 + tries) * (1.0 + tries) * (1.0 + tries)); }

}  // namespace

std::uint32_t MishapGuide::number_of(const std::string& key) {
  const std::uint32_t number = numbers_.try_emplace(key, numbers_.size()).first->second;
  tries_.resize(numbers_.size());
  goes_on_.resize(numbers_.size());
  return number;
}

void MishapGuide::learn(const scenario::Scenario& scenario, Survey survey) { add({.scenario = &scenario, .survey = std::move(survey)}); }

void MishapGuide::learn(const scenario::Scenario& scenario, const Sweep& sweep, const Aim& aim, Survey survey) {
  if (survey.went_on && aim.mishap.how == MishapKind::failing) goes_on_[number_of(aim.mishap.process + aim.site)] = true;
  std::erase_if(survey.places, [this](const CallPlace& place) { return numbers_.contains(place.process + place.site); });
  if (survey.places.empty() || sweep.before.size() + 1 == mishaps_max) return;
  for (CallPlace& place : survey.places) place.is_after_faults = place.is_after_faults && aim.is_after_faults;
  Origin origin{.scenario = &scenario, .mishaps = sweep.before, .survey = std::move(survey)};
  origin.mishaps.push_back(aim.mishap);
  add(std::move(origin));
}

void MishapGuide::add(Origin origin) {
  const Survey& survey = origin.survey;
  const double work_a_second = static_cast<double>(survey.work) / std::max(survey.seconds, 60.0);
  for (std::uint32_t index = 0; index < survey.places.size(); ++index) {
    const CallPlace& place = survey.places[index];
    const std::uint32_t site = number_of(place.process + place.site);
    for (std::uint32_t number = 0; number < std::size(variants); ++number) {
      const Variant& variant = variants[number];
      const double weight = place.is_write ? variant.at_write : variant.at_read;
      if (weight == 0 || !is_fair(mishap_at(place, variant), place.is_after_faults, *origin.scenario)) continue;
      const Work work = survey.work - place.work_before + fork_work + static_cast<Work>(variant.delay_seconds * work_a_second);
      const std::string at_site = std::to_string(number) + " " + std::to_string(site);
      for (std::uint32_t which = 0; which < place.situations.size(); ++which) {
        const std::string& situation = place.situations[which];
        const bool is_for_branch = situation.starts_with(followed_by);
        if (is_for_branch && number != single_error) continue;
        // If the mishap hits the controller itself rather than the call, all reads are equivalent.
        const std::string coarse =
            spoils_calls(variant.how) || place.is_write ? at_site : std::to_string(number) + place.process + situation;
        const double leads_to_step = situation.starts_with("before") ? 1.5 : 1,
                     by_chance = 1 + static_cast<double>(random_.below(500)) / 1000;
        origin.candidates.push_back({index, which, number, site, number_of(coarse), number_of(at_site + situation),
                                     weight * leads_to_step * by_chance / std::sqrt(static_cast<double>(work)), work, is_for_branch});
      }
    }
  }
  origins_.push_back(std::move(origin));
}

double MishapGuide::score_of(const Candidate& candidate) const {
  const bool may_be_passed_over = goes_on_[candidate.site] && spoils_calls(variants[candidate.variant].how);
  // An ignored error sends the controller down one branch whatever the real response was. That does harm where the response would have led
  // to another branch, so each branch is worth a sweep.
  if (candidate.is_for_branch) return may_be_passed_over ? 3 * candidate.worth / (1.0 + tries_[candidate.fine]) : 0;
  const double in_this_situation =
      (may_be_passed_over ? 0.6 : 0.25) * novelty_after(tries_[candidate.fine]) / std::sqrt(1.0 + tries_[candidate.coarse]);
  // The first try at a site is worth an expensive run. There are many situations, so for later tries the cost counts in full.
  const double cheapness = std::min(1.0, std::sqrt(static_cast<double>(cheap_work) / static_cast<double>(candidate.work)));
  const std::uint32_t tries = tries_[candidate.coarse];
  return candidate.worth * (novelty_after(tries) + in_this_situation) * (tries == 0 ? 1 : cheapness);
}

MishapGuide::Choice MishapGuide::best_of(const Origin& origin) const {
  std::vector<std::pair<double, std::size_t>> ranked;
  ranked.reserve(origin.candidates.size());
  for (const Candidate& candidate : origin.candidates) ranked.emplace_back(score_of(candidate), ranked.size());
  std::ranges::make_heap(ranked);
  Choice choice;
  double sum = 0;
  Work forks = 0, stem = 0;
  for (; !ranked.empty() && choice.candidates.size() < aims_max; ranked.pop_back()) {
    std::ranges::pop_heap(ranked);
    const Candidate& next = origin.candidates[ranked.back().second];
    const auto is_alike = [&next](const Candidate& taken) {
      return taken.coarse == next.coarse || (taken.place == next.place && taken.variant == next.variant);
    };
    if (std::ranges::any_of(choice.candidates, is_alike)) continue;
    if (ranked.back().first <= choice.score * 0.6) break;  // another run has better candidates
    choice.candidates.push_back(next);
    sum += ranked.back().first;
    forks += next.work;
    stem = std::max(stem, origin.survey.places[next.place].work_before);
    choice.score = sum / static_cast<double>(choice.candidates.size()) * static_cast<double>(forks) / static_cast<double>(forks + stem);
  }
  return choice;
}

std::optional<std::pair<const scenario::Scenario*, Sweep>> MishapGuide::next() {
  Origin* origin = nullptr;
  Choice best;
  for (Origin& each : origins_) {
    Choice choice = best_of(each);
    if (choice.score <= best.score) continue;
    best = std::move(choice);
    origin = &each;
  }
  if (origin == nullptr) return std::nullopt;
  Sweep sweep{.before = origin->mishaps, .end = origin->survey.end};
  for (const Candidate& chosen : best.candidates) {
    const CallPlace& place = origin->survey.places[chosen.place];
    sweep.aims.push_back(
        {mishap_at(place, variants[chosen.variant]), place.site, place.situations[chosen.situation], place.is_after_faults});
    ++tries_[chosen.coarse];
    const auto is_same_run = [&chosen](const Candidate& other) { return other.place == chosen.place && other.variant == chosen.variant; };
    for (const Candidate& other : origin->candidates) tries_[other.fine] += is_same_run(other) ? 1 : 0;
    std::erase_if(origin->candidates, is_same_run);
  }
  return std::pair(origin->scenario, std::move(sweep));
}

std::vector<const scenario::Scenario*> MishapGuide::by_novelty() const {
  std::vector<std::pair<const Origin*, std::set<std::uint32_t>>> left;
  for (const Origin& origin : origins_) {
    if (!origin.mishaps.empty()) continue;
    std::set<std::uint32_t>& sites = left.emplace_back(&origin, std::set<std::uint32_t>()).second;
    for (const Candidate& candidate : origin.candidates) sites.insert(candidate.site);
  }
  std::vector<std::uint32_t> seen(numbers_.size());
  const auto adds = [&seen](const auto& entry) {
    double sum = 0;
    for (const std::uint32_t site : entry.second) sum += novelty_after(seen[site]);
    return sum / static_cast<double>(entry.first->survey.work + fork_work);
  };
  std::vector<const scenario::Scenario*> ranked;
  while (!left.empty()) {
    const auto best = std::ranges::max_element(left, {}, adds);
    for (const std::uint32_t site : best->second) ++seen[site];
    ranked.push_back(best->first->scenario);
    left.erase(best);
  }
  return ranked;
}

}  // namespace skidpad::explore
