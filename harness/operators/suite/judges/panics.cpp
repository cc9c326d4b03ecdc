// Whether a controller crashed, from its logs and exit codes.
#include <re2/re2.h>

#include "harness/check/conduct/call_record.hpp"
#include "harness/operators/suite/judges.hpp"
#include "harness/runtime/printable.hpp"

namespace skidpad::suites::trials {
namespace {

using history::ControllerExited;
using history::ControllerOutput;
using OutputLines = std::span<const ControllerOutput::Line>;

/// Programming errors, even if they are caught. Frameworks also print a stack for each failed call, so a stack alone means nothing.
bool shows_defect(const std::string& line) {
  static const RE2 words(
      R"(Observed a panic|http2?: panic serving|runtime error: |^fatal error: |ERROR: \w+Sanitizer|)"
      R"((^|\\n|")(Attribute|Key|Type|Index|Name|UnboundLocal|ZeroDivision|Assertion|Recursion|Reference|Range)Error(: |$)|)"
      R"(\(NoMethodError\)|)"
      R"((java\.\w+|System)\.(NullPointer|NullReference|\w*IndexOutOf\w+|ClassCast|InvalidCast|ConcurrentModification|)"
      R"(NoSuchElement)Exception)");
  return RE2::PartialMatch(line, words);
}

/// A panic or an uncaught exception. Some programs also use these to exit on an ordinary error.
bool shows_abort(const std::string& line) {
  static const RE2 words(R"(^panic: |\bpanicked at |^Exception in thread |^Unhandled [eE]xception|^terminate called)");
  return RE2::PartialMatch(line, words);
}

/// The first file of a stack trace that is not part of a runtime or of the Kubernetes libraries; "" if there is none.
std::string panicking_file(OutputLines lines) {
  static const RE2 place(R"((?:\\[nt])*([\w./@+-]*?)([\w-]+\.(?:go|rs|java|kt|[jt]s|rb)):\d+([]"]| +[^ +]|))"),
      library(R"(runtime[/@]|k8s\.io/(apimachinery|client-go|klog)|go\.uber\.org|go-logr|net/http|/rustc/)");
  for (const auto& line : lines.first(std::min<std::size_t>(lines.size(), 40))) {
    re2::StringPiece rest(line.text);
    // Skips the source locations that klog and zap add to their log lines.
    for (std::string folder, file, next; RE2::FindAndConsume(&rest, place, &folder, &file, &next);) {
      if (next.empty() && !RE2::PartialMatch(folder, library)) return file;
    }
  }
  return "";
}

Duration time_of_line(const ControllerOutput::Line& line) { return history::ConductAsked::span(line.at_ms); }

/// Whether the controller had a reason to exit: it lost its Lease, or it could not start.
bool had_to_exit(const Observed& run, const CallRecord& controller, const ControllerExited& exit, OutputLines lines) {
  static const RE2 lost(
      R"((?i)\b(leader ?election|leadership|lease) (was )?lost|lost (the |its )?(lease|leader)|stopped leading|failed to renew lease)");
  if (std::ranges::any_of(lines.last(std::min<std::size_t>(lines.size(), 60)),
                          [](const auto& line) { return RE2::PartialMatch(line.text, lost); })) {
    return true;
  }
  const Duration started = lines.empty() ? Duration() : time_of_line(lines.front()) - 1s;
  const ControllerCall* renewal = nullptr;
  bool was_refused = false, has_worked = false;
  for (const ControllerCall* const call : controller.calls) {
    if (call->pod != exit.pod || call->time < started || call->time > exit.time) continue;
    if (call->is_of_lease() && call->is_write() && call->succeeded()) renewal = call;
    was_refused = was_refused || (!has_worked && (call->status == 0 || call->status >= 500));
    has_worked = has_worked || call->is_change();
  }
  if (renewal != nullptr && (exit.time - renewal->time) / 1s > renewal->lease_seconds / 2) return true;
  const auto steps = run.all<history::StepBegan>();
  return was_refused || steps.empty() || exit.time < steps.front()->time;
}

/// SIGKILL and SIGTERM come from outside, and so does the end of a container whose node restarts.
bool is_crash(const ControllerExited& exit) {
  return exit.reason == "OOMKilled" ||
         (exit.exit_code != 0 && exit.exit_code != 137 && exit.exit_code != 143 && !exit.reason.ends_with("Unknown"));
}

/// @param exit  null if there is none to judge
void judge_instance(const Observed& run, const CallRecord& controller, const ControllerExited* exit, OutputLines lines, Findings& found) {
  constexpr std::size_t quote_size_max = 400;
  const bool is_signalled = exit != nullptr && exit->exit_code > 128 && exit->exit_code < 160;
  const bool has_reason = exit != nullptr && !is_signalled && had_to_exit(run, controller, *exit, lines);
  std::map<std::string, const ControllerOutput::Line*> panics;  ///< the first panic in each file
  for (std::size_t index = 0; index < lines.size(); ++index) {
    if (shows_defect(lines[index].text) || (!has_reason && shows_abort(lines[index].text))) {
      panics.emplace(panicking_file(lines.subspan(index)), &lines[index]);
    }
  }
  if (panics.size() > 1) panics.erase("");  // a framework repeats the message without the stack
  const std::string& name = controller.name;
  for (const auto& [file, line] : panics) {
    const std::string place = file.empty() ? "" : " in " + file;
    found.at({"panic", name, "", name + " panics" + place}, time_of_line(*line),
             name + " panicked" + place + ": " + runtime::printable(line->text.substr(0, quote_size_max)));
  }
  if (!panics.empty() || exit == nullptr || has_reason || !is_crash(*exit)) return;
  const std::string code = " with code " + std::to_string(exit->exit_code);
  found.at({"exit", name, "", name + " exits" + code}, exit->time,
           name + " exited" + code + (lines.empty() ? "" : " after: " + runtime::printable(lines.back().text.substr(0, quote_size_max))));
}

Findings judge_panics(const Observed& run) {
  Findings found;
  if (run.last<operators::TrialBegan>() == nullptr) return found.left_out();
  std::map<std::tuple<std::string, std::string, std::string, std::int64_t>, std::pair<const ControllerExited*, const ControllerOutput*>>
      instances;
  for (const auto* const exit : run.all<ControllerExited>()) {
    instances[{exit->subject, exit->pod, exit->container, exit->instance}].first = exit;
  }
  for (const auto* const output : run.all<ControllerOutput>()) {
    instances[{output->subject, output->pod, output->container, output->instance}].second = output;
  }
  const std::vector<CallRecord> controllers = call_records(run);
  std::string doubt = controllers.empty() ? "no controller was watched" : "";
  for (const CallRecord& controller : controllers) {
    bool has_log = false;
    for (const auto& [key, instance] : instances) {
      if (std::get<0>(key) != controller.name) continue;
      const auto [exit, output] = instance;
      const bool is_whole = output != nullptr && output->gap.empty();
      // Only the last lines of the log show whether the controller had a reason to exit.
      judge_instance(run, controller, is_whole ? exit : nullptr, output != nullptr ? OutputLines(output->lines) : OutputLines(), found);
      if (!is_whole) doubt = "a part of the log of " + controller.name + " is missing" + (output != nullptr ? ": " + output->gap : "");
      has_log = true;
    }
    if (!has_log) doubt = "the record has no log of " + controller.name;
  }
  return doubt.empty() ? found.held_if(run.has_ended, "no panic and no crash in " + counted(instances.size(), "log"))
                       : found.cannot_tell(doubt);
}

}  // namespace

const GuaranteeType guarantee::no_panic{
    .name = "no_panic",
    .claim = "No controller panicked or crashed",
    .when = "the run is a trial",
    .details =
        "Reads `controller_output` and `controller_exited`. It finds panics of Go and Rust, also recovered ones; exceptions of Python, "
        "Java, JavaScript, Ruby and .NET that show a programming error; "
        "and any exit with an error, except by SIGKILL or SIGTERM. A controller may exit when it has lost its Lease, before step 1, or "
        "after a failed call before its first write.",
    .extent = Extent::outcome,
    .judge = judge_panics};

}  // namespace skidpad::suites::trials
