#include "harness/runtime/real/stop_signals.hpp"

#include <signal.h>
#include <unistd.h>

namespace skidpad::runtime {
namespace {

volatile sig_atomic_t caught = 0;

void note(int) {
  if (caught != 0) ::_exit(1);
  caught = 1;
}

}  // namespace

void catch_stop_signals() {
  ::signal(SIGINT, note);
  ::signal(SIGTERM, note);
}

bool stop_signal_caught() { return caught != 0; }

}  // namespace skidpad::runtime
