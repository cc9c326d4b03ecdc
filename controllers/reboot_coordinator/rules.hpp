/// @file rules.hpp
/// What a Node's annotations say about its reboot, and when one is allowed. Pure.
#pragma once

#include <set>

#include "controllers/common/window.hpp"
#include "harness/client/kubernetes/object.hpp"

namespace skidpad::controllers::reboot_coordinator {

namespace annotations {
// Set by administrators and their agents.
inline constexpr const char* needed = "skidpad.dev/reboot-needed";
inline constexpr const char* paused = "skidpad.dev/reboot-paused";
inline constexpr const char* window = "skidpad.dev/reboot-window";
inline constexpr const char* before_checks = "before-reboot.skidpad.dev/";  ///< a prefix
inline constexpr const char* after_checks = "after-reboot.skidpad.dev/";    ///< a prefix
// The coordinator's progress.
inline constexpr const char* step = "skidpad.dev/reboot-step";
inline constexpr const char* since = "skidpad.dev/reboot-step-since";
inline constexpr const char* cordon = "skidpad.dev/reboot-cordon";
inline constexpr const char* boots = "skidpad.dev/reboot-boots";          ///< the machine's boot count before the reboot
inline constexpr const char* heartbeat = "skidpad.dev/reboot-heartbeat";  ///< any later heartbeat comes from the new kubelet
}  // namespace annotations

/// From `checking` on, a node holds the slot.
enum class Step {
  none,
  postponed,  ///< it was not rebooted in time, and waits for another turn
  overdue,    ///< it did not come back in time
  checking,
  draining,
  rebooting,
  verifying
};
std::string_view word_of(Step step);
Step step_of(const Json& node);

/// "22:30/4h" or "22:30:15/4h", of at most a day; none for any other text.
std::optional<Window> parse_window(std::string_view text);

/// Why the node's reboot must not begin now; "" if it may. Its own window replaces the cluster's.
std::string why_held(const Json& node, Window cluster_window, runtime::WallTime now);

/// The annotations with this prefix.
std::vector<std::string> checks_of(const Json& node, std::string_view prefix);
/// A check with this prefix that is not "true"; "" if there is none.
std::string failing_check(const Json& node, std::string_view prefix);

/// Why etcd cannot do without a machine's member; "" if it can. @param healthy  the machines with a healthy voter
std::string why_etcd_needs(const std::string& machine, const std::set<std::string>& healthy, std::size_t member_count);

}  // namespace skidpad::controllers::reboot_coordinator
