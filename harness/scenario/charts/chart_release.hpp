/// @file chart_release.hpp
/// One release of a chart, which the user's Helm installs and changes. The steady state follows its objects.
/// Promise: each of Helm's commands is recorded. On an existing cluster, what Helm may create is noted for removal first.
#pragma once

#include "harness/scenario/charts/helm_command.hpp"
#include "harness/scenario/charts/release_looks.hpp"

namespace skidpad::scenario {

class ChartRelease {
 public:
  /// A version of the chart, fitted to the cluster.
  struct Version {
    const LoadedChart* loaded = nullptr;
    Json edits = Json::object();     ///< for the post-renderer
    std::vector<Manifest> extras{};  ///< objects that skidpad adds, such as the Namespace and certificates
  };
  struct Command {
    std::string verb;     ///< install, upgrade, rollback, test or uninstall
    std::string subject;  ///< in the record
    Version version{};    ///< for install and upgrade
    bool may_repeat = false;
  };

  ChartRelease(RunContext& run, std::size_t entry);

  /// @param prepared  the chart's objects as prepare_install() leaves them
  Version fit(const LoadedChart& loaded, std::vector<Manifest> prepared) const;
  /// Do not call this while is_busy().
  void begin(Command command);
  bool is_busy() const { return is_busy_; }
  /// Why the last command did not succeed; "" if it did.
  const std::string& failure() const { return failure_; }
  /// The objects of the last revision, without hooks.
  const std::vector<Manifest>& objects() const { return revisions_.back().objects; }
  const std::vector<Manifest>& hooks() const { return revisions_.back().hooks; }
  /// The highest revision that Helm has stored; 0 for none.
  Task<runtime::Result<std::int64_t>> stored_revision();

 private:
  struct Revision {
    std::int64_t number = 0;
    const LoadedChart* loaded = nullptr;
    std::vector<Manifest> objects{}, hooks{};
    std::vector<Manifest> all() const;
  };

  Task<void> run_command(Command command);
  Task<runtime::Result<void>> install(const Command& command);
  Task<runtime::Result<void>> change(const Command& command);
  Task<runtime::Result<void>> uninstall(const Command& command);
  Task<runtime::Result<void>> run_helm(const Command& command, const Revision& target);
  Task<runtime::Result<Revision>> prepare(const Version& version);
  Task<runtime::Result<void>> note_for_removal(std::vector<Manifest> manifests);
  Task<std::vector<Manifest>> placed(std::vector<Manifest> manifests);
  Task<runtime::Result<std::vector<Manifest>>> stored_objects(std::string part);
  Task<runtime::Result<void>> take_revision(const LoadedChart* loaded);
  /// Notes what may be a mistake in the chart, but cannot be decided by a trial.
  void note_gaps_of_upgrade(const Revision& before);
  void leave_all_but(const std::vector<Manifest>& staying, const std::vector<Manifest>& objects);

  RunContext& run_;
  const InstallEntry& entry_;
  std::string name_, namespace_name_;
  ObjectApplier applier_;
  HelmCommand helm_;
  ReleaseLooks looks_;
  std::vector<Revision> revisions_;
  std::set<std::string> hooks_run_;  ///< by identity
  std::string failure_;
  bool is_busy_ = false;
};

}  // namespace skidpad::scenario
