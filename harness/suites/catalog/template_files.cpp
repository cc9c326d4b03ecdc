#include "harness/suites/catalog/template_files.hpp"

namespace skidpad::suites::catalog {
namespace {

std::string description_of(const std::string& version, const TemplatePublished& published) {
  std::string text = ".catalog:\n  name: Kubernetes\n  version: " + version + "\n";
  if (!published.manager_min.empty()) text += "  minimum_rancher_version: " + published.manager_min + "\n";
  if (!published.manager_max.empty()) text += "  maximum_rancher_version: " + published.manager_max + "\n";
  if (!published.upgrade_from.empty()) text += "  upgrade_from: '>=" + published.upgrade_from + "'\n";
  text += "  questions:\n  - {variable: RBAC, type: boolean, required: true, default: true}\n";
  for (const Defect& defect : defects) {
    if (defect.field == published.bad_field) text += defect.lines;
  }
  return text + "kubernetes:\n  health_check: {port: 6443}\n";
}

}  // namespace

runtime::ArchivedFiles template_files(const std::map<std::string, TemplatePublished>& versions) {
  const std::string root = "infra-templates/kubernetes/";
  runtime::ArchivedFiles files{{root + "config.yml", "name: Kubernetes\n"}};
  for (const auto& [version, published] : versions) {
    const std::string folder = root + version + "/";
    files[folder + "rancher-compose.yml"] = description_of(version, published);
    files[folder + "docker-compose.yml"] = "kubernetes:\n  image: kube-apiserver\n";
    if (published.withdrawn) files[folder + "withdrawn.json"] = R"({"reason": "the scenario says so"})";
  }
  return files;
}

}  // namespace skidpad::suites::catalog
