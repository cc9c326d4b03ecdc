/// @file instances.hpp
/// Which instance runs which release at a moment of a run.
#pragma once

#include "harness/runtime/version.hpp"
#include "harness/suites/upgrades/events.hpp"

namespace skidpad::suites::upgrades {

inline constexpr std::string_view api_server_component = "kube-apiserver";

/// As last seen; `time` is when it last changed.
struct Instance : InstanceSeen {
  std::string component, node;
  runtime::Version parsed;
  runtime::Duration created{};  ///< when it was first seen

  /// "v1.33.12", or "v1.33.12 as v1.32".
  std::string release() const { return version + (emulated.empty() ? "" : " as v" + emulated); }
  /// "kube-apiserver/control-plane-1": what it has in common with its successors.
  std::string place() const { return component + "/" + node; }
  std::string label() const { return component + " on " + node; }
  /// The minor version that it behaves as.
  int effective_minor() const {
    const auto as = runtime::parse_version(emulated + ".0");
    return as ? as.value().minor : parsed.minor;
  }
  bool is_api_server() const { return component == api_server_component; }
};

/// One instance before an event, and after it.
struct InstanceChange {
  std::optional<Instance> before;  ///< none if it is new
  const Instance* now = nullptr;   ///< null if it is gone

  /// Whether a Ready instance was deleted.
  bool is_taken() const { return before && before->ready && !before->leaves && (now == nullptr || now->leaves); }
};

struct Instances {
  std::map<std::string, Instance> all;  ///< by subject

  InstanceChange apply(const InstanceSeen& seen) {
    InstanceChange change;
    if (auto known = all.extract(seen.subject)) change.before = std::move(known.mapped());
    if (seen.gone) return change;
    const std::size_t slash = seen.subject.find('/');
    Instance& now = all[seen.subject] = {seen, seen.subject.substr(0, slash),
                                         seen.subject.substr(slash + 1, seen.subject.find('/', slash + 1) - slash - 1)};
    if (auto version = runtime::parse_version(seen.version)) now.parsed = std::move(version.value());
    now.created = change.before ? change.before->created : seen.time;
    change.now = &now;
    return change;
  }
};

}  // namespace skidpad::suites::upgrades
