#include "harness/cli/night/night_progress.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "harness/check/describe.hpp"
#include "harness/cli/terminal.hpp"
#include "reports/escape.hpp"

namespace skidpad::cli {
namespace {

using std::chrono::steady_clock;

std::string in_words(double seconds) {
  return check::describe(std::chrono::duration_cast<runtime::Duration>(std::chrono::duration<double>(seconds)));
}

}  // namespace

NightProgress::NightProgress(const night::Schedule& schedule, const night::Pace& pace, std::size_t at_once, bool quiet)
    : schedule_(schedule),
      pace_(pace),
      at_once_(at_once),
      quiet_(quiet),
      terminal_(::isatty(STDERR_FILENO)),
      begun_(steady_clock::now()),
      drawn_(begun_) {}

NightProgress::~NightProgress() { clear(); }

void NightProgress::clear() {
  if (width_ > 0) std::fprintf(stderr, "\r%*s\r", static_cast<int>(std::min(width_, columns_of_terminal(STDERR_FILENO))), "");
  width_ = 0;
}

std::string NightProgress::line() const {
  const std::size_t done = schedule_.done_count();
  std::string line = std::to_string(done) + " of " + std::to_string(schedule_.size()) + " done";
  if (failed_ > 0) line += ", " + std::to_string(failed_) + " did not pass";
  if (flakes_ > 0) line += ", " + check::counted(flakes_, "flake");
  line += "; " + in_words(std::chrono::duration<double>(steady_clock::now() - begun_).count()) + " so far";
  const auto left = pace_.seconds_left(schedule_, at_once_);
  return left && done < schedule_.size() ? line + ", about " + in_words(*left) + " left" : line;
}

void NightProgress::ended(const night::RunResult& result) {
  const bool passed = result.verdict == check::Verdict::pass || result.verdict == check::Verdict::not_applicable;
  flakes_ += result.verdict == check::Verdict::pass && result.attempt > 1;
  if (passed) return;
  ++failed_;
  if (quiet_) return;
  clear();
  const std::string why = (result.failed.empty() ? "" : result.failed.front() + ": ") + result.reason;
  std::fprintf(stderr, "%-8s %s%s: %s\n", std::string(check::name(result.verdict)).c_str(), night::describe(result.cell).c_str(),
               result.attempt > 1 ? (", attempt " + std::to_string(result.attempt)).c_str() : "", reports::printable(why).c_str());
}

void NightProgress::tick() {
  const auto now = steady_clock::now();
  if (quiet_ || now - drawn_ < (terminal_ ? std::chrono::milliseconds(500) : std::chrono::milliseconds(15'000))) return;
  drawn_ = now;
  std::string text = line();
  if (!terminal_) {
    std::fprintf(stderr, "%s\n", text.c_str());
    return;
  }
  clear();
  text.resize(std::min(text.size(), columns_of_terminal(STDERR_FILENO)));
  width_ = text.size();
  std::fprintf(stderr, "%s", text.c_str());
  std::fflush(stderr);
}

}  // namespace skidpad::cli
