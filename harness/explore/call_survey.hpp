/// @file call_survey.hpp
/// Finds the places in a run where mishaps could happen. Controllers make thousands of calls. For each source line that makes calls (a
/// site), the survey keeps the first call after something has happened, the last call before that, and one call for each site that comes
/// next.
/// Promise: a mishap with a place's call and `skip` hits exactly that call in a run of the same scenario and seed.
#pragma once

#include <map>
#include <set>

#include "harness/check/end_facts.hpp"
#include "harness/explore/moments.hpp"
#include "harness/explore/work.hpp"
#include "harness/history/recorder.hpp"
#include "harness/scenario/controller_call.hpp"

namespace skidpad::explore {

/// Prefix of a situation. The rest names the site that the call's response leads the controller to.
inline constexpr std::string_view followed_by = "followed by ";

struct CallPlace {
  std::string process, call;
  std::uint32_t skip = 0;
  std::string site;  ///< see scenario::site_of()
  std::vector<std::string> situations;  ///< "after power_off", "before MemberAdded"
  bool is_write = false;
  bool is_after_faults = false;  ///< no fault begins or ends later, so a delay cannot lose a race with one
  Work work_before = 0;
};

struct Survey {
  std::vector<CallPlace> places;  ///< after the last mishap
  std::vector<TimedStep> steps;
  std::vector<std::string> end;  ///< see check::facts_of_end()
  Work work = 0;  ///< of the whole run
  double seconds = 0;  ///< duration of the whole run
  bool went_on = false;  ///< at the last mishap, the controller made its next call at once despite the error
};

Json to_json(const Survey& survey);
Survey survey_from(const Json& json);

class CallSurvey final : public history::EventListener {
 public:
  void recorded(const history::Event& event) override;
  /// How many calls like this one were noted.
  std::uint32_t count_of(const scenario::ControllerCall& call) const;
  /// @return  a callback that takes whether the call was served, since a call that fails anyway is no place for a mishap. May be null.
  std::function<void(bool)> note(const scenario::ControllerCall& call, std::string site, bool is_hit, runtime::Instant now, Work work);
  /// Fills in only `places` and `went_on`.
  Survey result() const;

 private:
  /// The calls that a controller has made since its last Event, or since a fault began or ended.
  struct Stretch {
    std::string began_with;
    std::map<std::string, CallPlace> last;  ///< by site
    std::map<std::string, std::string> last_site;  ///< by task
  };
  struct Hit {
    std::string process, site;
    runtime::Instant time;
  };
  void served(CallPlace place);
  void keep(const CallPlace& place, std::string situation);
  void fault_changed(const std::string& news);

  std::map<std::string, std::uint32_t> counts_;
  std::map<std::string, Stretch> stretches_;  ///< by program
  std::map<std::string, std::string> faults_;  ///< fault kind by fault id
  std::set<std::string> kept_;  ///< the combinations of site and situation already kept
  std::map<std::pair<std::string, std::uint32_t>, CallPlace> places_;
  std::string last_fault_ = "the start";
  bool is_creating_ = false, has_faults_ = false;  ///< between creation and the first fault, the cluster must stay fault-free
  std::optional<Hit> hit_;
  bool went_on_ = false;
};

}  // namespace skidpad::explore
