/// @file agent_watch.hpp
/// Pulls the reports of every host's agent, and notices hosts that fall silent (behaviours H5 and H14).
/// Every replica does so, which lets a new leader decide at once. Time in which this program was paused does not count against a host.
#pragma once

#include <set>

#include "controllers/common/health/report_feed.hpp"
#include "controllers/health_checker/caches.hpp"
#include "harness/client/controller_host.hpp"

namespace skidpad::controllers::health_checker {

class AgentWatch {
 public:
  struct Listener {
    std::function<void(const std::string& check_key)> reports_changed;
    std::function<void()> hosts_changed;
  };
  AgentWatch(client::ControllerHost& host, Caches& caches, const Settings& settings, Listener listener);

  Task<void> run();
  /// Set once every agent has answered or timed out.
  runtime::Event& warmed_up() { return warmed_up_; }
  /// For the leader: deletes the Nodes of workers that stay disconnected, if the settings allow it.
  Task<void> remove_lost_hosts();

  const Hosts& hosts() const { return hosts_; }
  /// Adds what the agents say about the service's subjects.
  void add_reports(const std::string& check_key, Service& service) const;

 private:
  struct Contact {
    Contact(runtime::Runtime& runtime, ObjectPointer its_node);
    ObjectPointer node;
    health::ReportFeed feed;
    Duration unanswered{};  ///< since any answer
    Duration unreported{};  ///< since a valid one
    std::optional<Instant> lost_at;
    std::string refusal;  ///< the reason of the last Event
    runtime::TaskGroup pulling;
  };

  Task<void> follow_nodes();
  Task<void> pull(Contact& contact);
  void announce_changes(const health::AgentReport& before, const health::AgentReport& now) const;
  void refuse(Contact& contact, const runtime::Error& error);
  void update_hosts();
  HostState state_of(Contact& contact) const;
  void report_state(const Json& node, HostState state);
  bool may_remove(const Contact& contact) const;
  Duration report_age_max() const;

  client::ControllerHost& host_;
  runtime::Runtime& runtime_;
  Caches& caches_;
  Settings settings_;
  Listener listener_;
  Instant started_;
  runtime::Event warmed_up_;
  Hosts hosts_;
  std::map<std::string, Contact> contacts_;
};

}  // namespace skidpad::controllers::health_checker
