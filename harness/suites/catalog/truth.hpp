/// @file truth.hpp
/// What a catalog controller should offer, do and report at each moment, worked out from what was published and requested. Pure.
/// Promise: it shares no code with the controller. The run waits for the same state that the judges demand.
#pragma once

#include <set>
#include <variant>

#include "harness/suites/catalog/events.hpp"

namespace skidpad::suites::catalog {

namespace state {
inline constexpr std::string_view active = "Active", upgrading = "Upgrading", upgraded = "Upgraded", rolling_back = "RollingBack";
}

using Fact = std::variant<CatalogServed, TemplatePublished, TemplateRequest, TemplateStatus, ReleaseOrder>;

/// All versions here are template versions.
struct Truth {
  Duration now{};
  CatalogServed served;
  std::map<std::string, TemplatePublished> published;
  std::set<std::string> republished;
  TemplateStatus status;
  ReleaseOrder order;
  std::set<std::string> failed;  ///< versions that were rolled back in this cluster

  // What the administrator wants.
  std::string asked, action;  ///< cleared once the controller has acted on them
  std::string manager;
  bool automatic = false;
  Duration window_start{}, window_length{};  ///< length 0: at any time

  void follow(const Fact& fact);

  std::string running() const { return version_for(order.running); }
  std::string desired() const { return version_for(order.desired); }
  /// Why a cluster that runs `from` cannot upgrade to `version`, in the words of the status. "Older" and "Unknown" are for versions that
  /// the status does not list.
  std::vector<std::string> reasons_against(const std::string& version, const std::string& from) const;
  bool fits(const std::string& version) const { return reasons_against(version, running()).empty(); }
  /// The newest compatible version that has not failed; "" if there is none.
  std::string next_automatic() const;
  bool wants_back() const;
  bool has_target_failed() const {
    return status.state == state::upgrading && !order.busy && desired() == status.target && version_for(order.failed) == status.target;
  }

  /// The time since the window last opened; less than a day.
  Duration window_age() const;
  /// Zero while the window is open.
  Duration window_closed_for() const {
    return window_length == Duration::zero() ? Duration::zero() : std::max(window_age() - window_length, Duration::zero());
  }
  bool is_window_open() const { return window_length == Duration::zero() || window_age() < window_length; }
  /// The time until the window next opens or closes.
  Duration window_changes_in() const;

  /// What the controller has to do now.
  struct Duty {
    std::string what;     ///< "": nothing
    std::string version;  ///< the target of an upgrade
  };
  Duty duty() const;
  // Each is "" if nothing is wrong.
  std::string wrong_with_offer(const std::string& version) const;
  std::string wrong_with_status() const;

 private:
  void apply(const CatalogServed& event) { served = event; }
  void apply(const TemplatePublished& event);
  void apply(const TemplateRequest& event);
  void apply(const TemplateStatus& event);
  void apply(const ReleaseOrder& event);
};

/// The truth after each fact, whenever the window opens or closes, and at the end.
/// @param facts  in the order in which they were received
std::vector<Truth> course_of(std::vector<Fact> facts, Duration end);

}  // namespace skidpad::suites::catalog
