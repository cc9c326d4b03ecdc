// Whether the user's own checkers, which run once at the end, succeeded.
#include "harness/history/subject_events.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Findings judge_end_commands(const JudgedRun& run) {
  Findings found;
  const auto commands = run.all<history::CommandRan>();
  if (commands.empty()) return found.left_out();
  std::string doubt;
  for (const auto* const command : commands) {
    if (command->why.empty()) continue;
    if (command->exited) found.stated({"failed", command->subject}, {command->time, command->time}, command->subject + ": " + command->why);
    else doubt = command->subject + ": " + command->why;
  }
  return doubt.empty() ? found.held_if(run.is_whole(), counted(commands.size(), "command") + " succeeded") : found.cannot_tell(doubt);
}

}  // namespace

const GuaranteeType guarantee::commands_succeed{.name = "commands_succeed",
                                                .claim = "Your commands succeeded at the end",
                                                .when = "`expect.commands` is set",
                                                .details = "Reads `command_ran`. Unknown if a command could not be started, or timed out.",
                                                .extent = Extent::outcome,
                                                .judge_faults = judge_end_commands,
                                                .traits = about_the_end};

}  // namespace skidpad::suites::core
