#include "reports/tested_release.hpp"

#include "harness/runtime/joined.hpp"

namespace skidpad::reports {
namespace {

/// Null if skidpad's own component ran, or none.
const history::Binary* real_binary(const history::Header& header, const std::string& component) {
  for (const std::string& name : {component, "real-" + component}) {  // a real kubelet is recorded beside skidpad's
    const auto found = header.binaries.find(name);
    if (found != header.binaries.end() && found->second.owner != "skidpad") return &found->second;
  }
  return nullptr;
}

}  // namespace

TestedRelease tested_release(const history::Header& header) {
  const std::string version = header.versions.contains("kubernetes") ? header.versions.at("kubernetes") : "";
  if (header.driver == "sim") return {version, "skidpad", {}, "skidpad's own components, simulated"};
  if (header.driver == "kind" || header.driver == "remote") return {version, "cluster", {}, "the existing cluster's own components"};
  if (header.binaries.empty()) return {version, "unknown", {}, "components not recorded"};

  std::vector<std::string> names, with_versions;
  for (const std::string component : {"etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kubemark"}) {
    const history::Binary* binary = real_binary(header, component);
    if (binary == nullptr) continue;
    names.push_back(component);
    with_versions.push_back(binary->version.empty() || binary->version == version ? component : component + " " + binary->version);
  }
  const std::string real = "real " + runtime::joined(with_versions, ", ");
  if (names.empty()) return {version, "skidpad", names, "skidpad's own components"};
  if (names.back() == "etcd") return {version, "skidpad", names, "skidpad's own components, with " + real};
  return {version, "mixed", names, real + "; the other components are skidpad's own"};
}

}  // namespace skidpad::reports
