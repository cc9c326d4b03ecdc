/// @file object_log.hpp
/// Watches the objects that can matter to a controller under test. In a trial, it records when they are created and deleted.
/// An object matters if a controller or a step has written it, or if its owner matters. On a cluster that the run has created, Nodes,
/// volumes and custom resources also matter, as do the workloads, Services, ConfigMaps and Secrets outside of the system namespaces. On any
/// other cluster, only the workloads and claims in namespaces that were written to are added. Events, Leases and the controllers' own pods
/// never matter.
#pragma once

#include "harness/history/controller_calls.hpp"
#include "harness/history/object_states.hpp"
#include "harness/operators/running/activity.hpp"
#include "harness/operators/running/recorded_form.hpp"
#include "harness/scenario/objects/kinds.hpp"
#include "harness/scenario/running/run_context.hpp"

namespace skidpad::operators {

using runtime::Task;

class ObjectLog {
 public:
  explicit ObjectLog(scenario::RunContext& run) : run_(run) {}

  /// Call this once the run's cluster exists.
  void start();
  void begin_step(std::int64_t step);
  // These methods record nothing immediately, so a listener of the recorder may call them.
  void note_controller(const history::CallsBegan& began);
  /// @param is_periodic  the scenario allows such updates for ever
  void note_write(const history::ControllerCall& call, bool is_periodic);
  void note_step_on(const client::ResourceType& type, const Json& object, bool is_new);

  Activity& activity() { return activity_; }
  const RecordedForm& form() const { return form_; }
  /// A pod is starting, or an object is being deleted.
  bool expects_more() const;
  /// An object that a step has written is marked for deletion, and waits for a finalizer.
  bool has_hanging_step() const;
  /// Why objects may be missing.
  std::vector<std::string> gaps() const;
  history::Snapshot snapshot() const;

 private:
  struct Source {
    std::unique_ptr<client::Informer> informer;  ///< null until its type is known
    bool is_common = false;  ///< followed in every run, written or not
  };
  struct Written {
    bool by_controller = false, by_step = false, is_new = false, is_periodic = false;
  };
  struct Followed {
    std::string resource;
    client::ObjectPointer object;
  };

  Written& written(const std::string& resource, const std::string& namespace_name, const std::string& name);
  Task<void> follow_written();
  void follow(const client::ResourceType& type, bool is_common);
  void follow_defined(const Json& definition);
  bool is_machinery(const std::string& resource, const Json& object) const;
  bool matters(const std::string& resource, const Json& object) const;
  void see(const std::string& resource, const client::ObjectPointer& object, bool is_new);
  void see_removal(const std::string& resource, const client::ObjectPointer& object);
  void record(const char* change, const std::string& resource, const Json& object);
  void record_replaced_values(const Json& before, const Json& secret);
  bool is_gone(const Json& owner, const std::string& namespace_name) const;

  scenario::RunContext& run_;
  std::int64_t step_ = 0;
  std::map<std::string, Source> sources_;  ///< by resource
  std::map<std::string, Written> written_;  ///< by "RESOURCE [NAMESPACE/]NAME"
  std::map<std::string, Followed> objects_;  ///< likewise
  std::set<std::pair<std::string, std::string>> just_written_;  ///< resource and key
  std::set<std::string> uids_, namespaces_, controllers_;
  Activity activity_;
  RecordedForm form_;
};

}  // namespace skidpad::operators
