#include "harness/operators/suite/suite.hpp"

#include "harness/operators/suite/judges.hpp"

namespace skidpad::suites::trials {
namespace {

std::vector<EventFormat> event_formats() {
  return {
      event_format<history::StepBegan>("`run`", "That entry of `faults` is about to be made, counted from 1."),
      event_format<history::Rested>(
          "`run`",
          "The wait for rest after a step is over. In a trial, `objects` holds each object that can matter as JSON in `text`, with digests "
          "in place of the values of Secrets. `ticking` lists its fields that keep changing."),
      event_format<history::ObjectLife>("object", "In a trial, it was `created`, `marked` for deletion or `removed`."),
      event_format<history::ValueReplaced>("object", "In a trial, a key of this Secret got another value."),
      event_format<history::ControllerExited>("your controller",
                                              "In a trial, one of its containers ended. `instance` is the restart count that it ran with."),
      event_format<history::ControllerOutput>(
          "your controller", "The last 50,000 lines that an instance of a container printed in a trial. `gap` says why lines are missing."),
      event_format<operators::TrialBegan>("`run`",
                                          "The run is a trial. `baseline` is what was learned from undisturbed runs, as JSON in a string. "
                                          "`ignored` is its `trial.ignore`."),
  };
}

}  // namespace

const Suite& suite() {
  static const Suite described{
      .name = "trials",
      .guarantees = {&guarantee::same_end_state, &guarantee::no_extra_create_or_delete, &guarantee::no_orphan,
                     &guarantee::no_stuck_finalizer, &guarantee::no_panic},
      .waivers = waivers(),
      .event_formats = event_formats,
  };
  return described;
}

}  // namespace skidpad::suites::trials
