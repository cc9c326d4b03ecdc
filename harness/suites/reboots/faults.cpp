// What an administrator asks of the reboot coordinator.
#include "harness/fault/node_setting_fault.hpp"
#include "harness/suites/reboots/suite.hpp"

namespace skidpad::suites::reboots {
namespace {

using Hold = language::Word<std::string_view>;
const std::array holds{
    Hold{"skidpad.dev/reboot-paused", "pause", "the node's reboots are paused"},
    Hold{"skidpad.dev/reboot-window", "window", "the node gets a daily window of six hours"},
    Hold{"before-reboot.skidpad.dev/scenario", "before_check", "a check that must be true before the reboot is false"},
    Hold{"after-reboot.skidpad.dev/scenario", "after_check", "a check that must be true after the reboot is false"},
};

std::optional<fault::Objection> check_action(const fault::Circumstances& it) {
  if (!it.controllers.contains("reboot_coordinator")) {
    return fault::Objection{"kind", "the reboot coordinator does not run; expected controllers.reboot_coordinator"};
  }
  const auto opens_after = it.settings.span("opens_after");
  if (opens_after && it.settings.text("by") != "window") return fault::Objection{"opens_after", "only a window opens; expected by: window"};
  if (opens_after && it.longer(*opens_after, language::TimeSpan(std::chrono::hours(18)))) {
    return fault::Objection{"opens_after", "the window of the day before would still be open; expected at most 18h"};
  }
  return std::nullopt;
}

std::unique_ptr<fault::Fault> make_hold(fault::Order order) {
  const std::string by = order.settings.text("by");
  std::string value = by == "pause" ? "true" : "false";
  if (by == "window") {
    const runtime::Duration closed_for =
        order.resolved(order.settings.span("opens_after").value_or(language::TimeSpan(std::chrono::hours(12))));
    value = runtime::format_rfc3339(order.scene.driver.runtime().wall_now() + closed_for).substr(11, 8) + "/6h";
  }
  return fault::make_node_setting(order, "annotation " + std::string(language::meaning(holds, by)), value);
}

}  // namespace

fault::FaultType request_reboot() {
  return {.word = "request_reboot",
          .about = "an administrator's action: the Node is annotated as needing a reboot",
          .witness = "the object as stored in etcd",
          .lasts = fault::Lasts::as_long_as_asked,
          .lasts_about = "time until the request is withdrawn; the node must reboot when absent",
          .needs = driver::Capability::power_machines,
          .needs_in_cluster = "the reboot coordinator",
          .default_controller = "reboot_coordinator",
          .touches = "Node",
          .touches_how = "marks a Node",
          .object = check_action,
          .make = [](fault::Order order) { return fault::make_node_setting(order, "annotation skidpad.dev/reboot-needed", "true"); }};
}

fault::FaultType hold_reboot() {
  return {.word = "hold_reboot",
          .about = "an administrator's action: an annotation on the Node makes the reboot coordinator wait",
          .witness = "the object as stored in etcd",
          .lasts = fault::Lasts::as_long_as_asked,
          .keys = {{"by", language::Need::required, "what it has to wait for", language::one_of(holds)},
                   {"opens_after", language::Need::optional, "time until the window opens; 12 hours when absent", language::SpanRule{}}},
          .needs_in_cluster = "the reboot coordinator",
          .default_controller = "reboot_coordinator",
          .touches = "Node",
          .touches_how = "marks a Node",
          .object = check_action,
          .make = make_hold};
}

}  // namespace skidpad::suites::reboots
