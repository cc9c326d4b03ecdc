/// @file own_controllers.hpp
/// Puts a proxy between each controller of the user's and the API, and collects their metrics.
/// Promise: a Deployment that was there before the run gets its former pod template back, also after the run was killed
/// (cluster/object_undo.hpp).
#pragma once

#include <list>

#include "harness/scenario/own/watched_controller.hpp"

namespace skidpad::scenario {

class OwnControllers final : public Watcher {
 public:
  explicit OwnControllers(RunContext& run) : Watcher(run) { run.own = this; }
  static bool is_needed(const RunPlan& plan);

  /// Null if that process has no proxy.
  const WatchedController* find(std::string_view process) const;
  /// The process must have a proxy.
  WatchedController& at(std::string_view process);
  using InterceptorOf = std::function<driver::proxy::CallServer(const std::string& controller)>;
  /// For the proxies that start later.
  void intercept_with(InterceptorOf interceptor_of) { interceptor_of_ = std::move(interceptor_of); }
  /// The proxies apply these link rules to their callers.
  void follow_links(const fault::LinkRules& links) { links_ = &links; }
  /// Waits for a limited time, since an election may never end.
  Task<void> await_leader(std::string name) const;

  void begin_before_creation() override;
  Task<void> before_install() override;
  void adjust_manifest(Json& object) override;
  Task<void> after_install() override;
  Task<void> prepare() override;
  void add_conditions(std::vector<Condition>& conditions) const override;
  void begin_in_steady_state() override;
  Task<void> audit() override;

 private:
  bool are_programs_real() const { return run_.driver.simulated_world() == nullptr; }
  WatchedController& add(OwnDeployment named, WatchedController::Calls calls, const std::string& address);
  Task<std::string> address_for_pods() const;
  client::machines::LinkRule link_of(const std::string& node, const runtime::Endpoint& server, driver::proxy::Direction direction) const;
  [[noreturn]] void refuse(const OwnDeployment& named, const std::string& what) const;
  Task<Json> existing_deployment(const OwnDeployment& named) const;
  Task<void> route_existing(WatchedController& controller);
  Task<void> await_route(const WatchedController& controller) const;
  std::vector<workload::ScrapeTarget> scrape_targets() const;
  Task<void> start_scraper();

  InterceptorOf interceptor_of_;
  std::list<WatchedController> controllers_;
  const fault::LinkRules* links_ = nullptr;
  std::set<std::string> accounts_without_token_;  ///< NAMESPACE/NAME
  workload::ScraperOptions scraper_;
};

}  // namespace skidpad::scenario
