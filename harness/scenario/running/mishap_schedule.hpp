/// @file mishap_schedule.hpp
/// Injects a scenario's mishaps, each at its call of a simulated controller, and records them as faults.
/// Promise: until the first mishap, the run is the same as without any. A mishap whose call never comes is recorded as not made.
#pragma once

#include <list>

#include "harness/calls/interceptor.hpp"
#include "harness/runtime/http/call_interceptor.hpp"
#include "harness/runtime/sim/world.hpp"
#include "harness/scenario/running/call_listener.hpp"
#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

class MishapSchedule final : private runtime::CallInterceptor {
 public:
  /// Both outlive it. @param listener  may be null
  MishapSchedule(RunContext& run, CallListener* listener);
  MishapSchedule(const MishapSchedule&) = delete;
  MishapSchedule& operator=(const MishapSchedule&) = delete;
  ~MishapSchedule();

  /// No mishap happens from now on.
  void end();

 private:
  struct Planned {
    Mishap mishap;
    std::string id;
    std::shared_ptr<calls::Rule> rule;
    bool has_happened = false;
  };

  runtime::CallFate fate_of(runtime::Runtime& caller, const runtime::HttpRequest& request, const runtime::PromiseBase& awaited_by) override;
  bool minds_files_of(std::string_view program) const override { return processes_.contains(program); }
  runtime::CallFate fate_of(runtime::Runtime& caller, runtime::FileCall call, const std::string& path) override;
  /// @param site  only for a listener
  runtime::CallFate decide(runtime::sim::SimProcess& process, const ControllerCall& call, std::string site);
  Planned& plan(Mishap mishap);
  runtime::CallFate strike(Planned& planned, runtime::sim::SimProcess& process, const ControllerCall& call);
  void begin(Planned& planned, runtime::sim::SimProcess& process, const ControllerCall& call);
  Task<void> take_back(std::string id, Instant due, std::function<void()> undo);

  RunContext& run_;
  CallListener* listener_;
  runtime::sim::World* world_;                                 ///< null on other drivers
  std::map<std::string, std::string, std::less<>> processes_;  ///< by program name
  calls::Interceptor interceptor_;
  std::list<Planned> planned_;
  std::shared_ptr<bool> is_open_ = std::make_shared<bool>(true);  ///< calls may outlive this object
};

}  // namespace skidpad::scenario
