#include "harness/fault/hog_fault.hpp"

#include <sstream>

#include "harness/client/kubernetes/quantity.hpp"
#include "harness/driver/container_access.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/shell_quoted.hpp"

namespace skidpad::fault {
namespace {

using runtime::Error;
using runtime::ErrorCode;
using runtime::text_at;
using namespace std::chrono_literals;

constexpr Duration hog_felt_within = 30s, hog_answer_time_max = 10s;
/// An exit code of the script below. Under cgroup v1, the kernel kills only the largest process of a container.
constexpr int hog_killed_code = 99;
constexpr std::size_t hog_output_bytes_max = 64 << 10;

// dd holds its buffer while it waits for a reader that never reads. All of it ends with the shell that started it.
constexpr std::string_view memory_hog_script = R"SH(
trap 'exit 99' USR1
while [ "$kib" -gt 0 ]; do
  piece=$((kib > 1048576 ? 1048576 : kib)) kib=$((kib - piece))
  { dd if=/dev/zero bs="$piece"k count=1; [ $? != 137 ] || kill -USR1 $$; } | while kill -0 $$; do sleep 1; done &
done 2>/dev/null
wait)SH";
constexpr std::string_view processor_hog_script = R"SH(
[ "$milli" -gt 0 ] || milli=$(($(grep -c ^processor /proc/cpuinfo) * 1000))
left=$((milli * percent / 100))
while :; do
  while kill -0 $$; do :; done &
  left=$((left - 1000))
  [ "$left" -gt 0 ] || break
done 2>/dev/null
wait)SH";

struct Hog {
  client::ObjectPointer pod;
  std::string container;
  std::int64_t limit = 0, kib = 0;  ///< the container's limit, in bytes or millicores; the KiB that a memory hog takes
  bool was_killed = false;
  std::string mark{};               ///< in the environment of its processes
  std::unique_ptr<driver::ContainerShell> running{}, looking{};

  std::string title() const { return "pod " + client::key_of(*pod); }
};

/// The sum of the numbers behind a label, such as "VmRSS:".
std::int64_t sum_behind(const std::string& text, const std::string& label) {
  std::int64_t sum = 0;
  for (std::size_t at = text.find(label); at != std::string::npos; at = text.find(label, at + 1)) {
    sum += std::strtoll(text.c_str() + at + label.size(), nullptr, 10);
  }
  return sum;
}

class HogFault final : public Fault {
 public:
  HogFault(const Order& order, bool takes_memory)
      : scene_(order.scene),
        takes_memory_(takes_memory),
        share_(order.settings.share(takes_memory ? "used" : "load").value_or(Ratio{0, 1})) {
    const std::int64_t size = client::parse_quantity(order.settings.text("size")).value_or(0);
    for (const client::ObjectPointer& pod : order.pods) {
      for (const std::string& name : order.containers.empty() ? std::vector{driver::default_container(*pod)} : order.containers) {
        Hog& hog = hogs_.emplace_back(Hog{pod, name});
        for (const Json& container : runtime::list_at(*pod, {"spec", "containers"})) {
          const Json& limit = runtime::find(container, {"resources", "limits", takes_memory ? "memory" : "cpu"});
          if (text_at(container, {"name"}) == name) {
            hog.limit = takes_memory ? client::quantity_units(limit) : client::quantity_milli(limit);
          }
        }
        hog.kib = size > 0 ? size / 1024 : hog.limit / 1024 * percent() / 100;
        hog.mark = "SKIDPAD_HOG=" + scene_.driver.runtime().random().name_suffix(12);
      }
    }
  }

  Task<Result<void>> check() override {
    for (Hog& hog : hogs_) {
      const auto checked = co_await check_one(hog);
      if (!checked) co_return wrap(checked.error(), hog.title());
    }
    co_return runtime::success();
  }

  Task<Result<void>> inject() override {
    const auto keep = [](Hog& hog, std::string command) -> Task<void> {
      const auto ended = co_await hog.running->run(std::move(command), hog_output_bytes_max);
      hog.was_killed = ended && ended.value().code == hog_killed_code;
    };
    for (Hog& hog : hogs_) {
      CO_TRY(hog.running, co_await driver::open_container_shell(scene_.driver, scene_.admin, hog.pod, hog.container));
      const std::string script = "kib=" + std::to_string(hog.kib) + " milli=" + std::to_string(hog.limit) +
                                 " percent=" + std::to_string(percent()) +
                                 std::string(takes_memory_ ? memory_hog_script : processor_hog_script);
      keeping_.spawn("hog", keep(hog, hog.mark + " exec /bin/sh -c " + runtime::shell_quoted(script)));
    }
    co_return runtime::success();
  }

  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    co_await keeping_.stop_and_join();
    hogs_.clear();
    co_return runtime::success();
  }

  Task<Confirmation> witness() override {
    runtime::Runtime& runtime = scene_.driver.runtime();
    const runtime::Instant due = runtime.now() + hog_felt_within;
    Confirmation confirmation{.witness = "process table", .independent = true, .confirmed = true};
    for (Hog& hog : hogs_) {
      Result<std::string> seen = co_await look_at(hog);
      while (!seen && runtime.now() < due) {
        co_await runtime.sleep_for(200ms);
        seen = co_await look_at(hog);
      }
      hog.looking.reset();
      confirmation.confirmed &= seen.has_value();
      confirmation.evidence +=
          (confirmation.evidence.empty() ? "" : "; ") + hog.title() + ": " + (seen ? seen.value() : seen.error().message);
    }
    co_return confirmation;
  }

 private:
  std::int64_t percent() const { return static_cast<std::int64_t>(100 * share_.numerator / share_.denominator); }

  Task<Result<std::string>> ask(Hog& hog, std::string command) {
    if (!hog.looking) {
      CO_TRY(hog.looking, co_await driver::open_container_shell(scene_.driver, scene_.admin, hog.pod, hog.container));
    }
    const auto ended = co_await runtime::with_timeout(scene_.driver.runtime(), hog_answer_time_max,
                                                      hog.looking->run(std::move(command), hog_output_bytes_max));
    if (ended) co_return ended.value().output;
    hog.looking.reset();
    co_return ended.error();
  }

  Task<Result<void>> check_one(Hog& hog) {
    if (takes_memory_ && hog.kib == 0) {
      co_return Error(ErrorCode::unsupported, "`used` needs a container with a memory limit; `size` does not");
    }
    const auto memory = co_await ask(hog, "command -v dd >/dev/null && grep MemAvailable: /proc/meminfo");
    if (!memory || memory.value().empty()) {
      co_return Error(ErrorCode::unsupported,
                      "its container runs no shell with dd and grep" + (memory ? "" : ": " + memory.error().message));
    }
    const std::int64_t free_kib = sum_behind(memory.value(), "MemAvailable:"),
                       taken_kib = hog.limit > 0 ? std::min(hog.kib, hog.limit / 1024) : hog.kib;
    if (!takes_memory_ || taken_kib * std::ssize(hogs_) <= free_kib / 2) co_return runtime::success();
    co_return Error(ErrorCode::invalid, "that is more than half of the " + std::to_string(free_kib >> 10) +
                                            " MiB that its machine has free; expected a smaller size, or a memory limit");
  }

  Task<bool> was_oom_killed(const Hog& hog) {
    const auto now = co_await scene_.admin.get(client::types::pods, client::namespace_of(*hog.pod), client::name_of(*hog.pod));
    if (!now) co_return false;
    const auto before = driver::container_id(*hog.pod, hog.container);
    for (const Json& status : runtime::list_at(now.value(), {"status", "containerStatuses"})) {
      for (const char* state : {"state", "lastState"}) {
        const Json& end = runtime::find(status, {state, "terminated"});
        if (before && text_at(end, {"containerID"}) == before.value() && text_at(end, {"reason"}) == "OOMKilled") co_return true;
      }
    }
    co_return false;
  }

  /// The error says what is seen instead.
  Task<Result<std::string>> look_at(Hog& hog) {
    const std::string its_files = "for file in $(grep -ls " + hog.mark +
                                  " /proc/[0-9]*/environ); do grep -s -e ^VmRSS -e '^State:.R' \"${file%environ}status\"; done";
    const auto listed = co_await ask(hog, its_files);
    const std::int64_t kib = listed ? sum_behind(listed.value(), "VmRSS:") : 0;
    const std::string held = "a program in it holds " + std::to_string(kib >> 10) + " MiB";
    if (!takes_memory_ && listed && listed.value().find("State:") != std::string::npos) {
      co_return std::string("a program in it keeps running");
    }
    if (!takes_memory_) co_return Error(ErrorCode::not_found, listed ? "no busy program runs in it" : listed.error().message);
    if (kib >= hog.kib) co_return held;
    const bool was_killed = co_await was_oom_killed(hog);
    if (was_killed) co_return std::string("its container was OOMKilled");
    if (hog.was_killed && hog.limit > 0) co_return std::string("the kernel killed the program at the container's limit");
    co_return Error(ErrorCode::not_found, held);
  }

  Scene scene_;
  bool takes_memory_;
  Ratio share_;
  std::vector<Hog> hogs_;
  runtime::StopState never_stopped_;
  runtime::TaskGroup keeping_{never_stopped_};
};

}  // namespace

std::unique_ptr<Fault> make_memory_hog(Order order) { return std::make_unique<HogFault>(order, true); }
std::unique_ptr<Fault> make_processor_hog(const Order& order) { return std::make_unique<HogFault>(order, false); }

}  // namespace skidpad::fault
