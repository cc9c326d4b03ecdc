/// @file catalog.hpp
/// A catalog as Rancher 1.x has them: DIR/infra-templates/NAME/config.yml with the versions of each template in numbered folders.
/// Promise: what cannot be read is a problem of its version or template alone; all others are there.
#pragma once

#include "harness/catalog/template_folder.hpp"

namespace skidpad::catalog {

struct Template {
  std::string id;               ///< the folder's name: "k8s"
  std::string base;             ///< "infra" of infra-templates; "" of templates
  std::string folder;           ///< "infra-templates/k8s"
  std::string name;             ///< "Kubernetes"
  std::string category;
  std::string description;
  std::string default_version;
  std::vector<TemplateVersion> versions;  ///< the oldest first, by version
  Problems problems;                      ///< of its config.yml

  /// By number or by version; null if there is none.
  const TemplateVersion* find(std::string_view number_or_version) const;
  /// What a new user gets: its default version, or the newest that is not withdrawn; null if it has none.
  const TemplateVersion* usual() const;
};

struct Catalog {
  std::string root;
  std::vector<Template> templates;  ///< by folder
};

/// @param root  the catalog's folder, or one within it: infra-templates, or a template
/// not_found where there is no template, with what was expected.
runtime::Result<Catalog> read_catalog(runtime::Disk& disk, const std::string& root);

/// One version as a catalog will read it from a numbered folder: the name of its present folder says nothing.
/// @param name  of the folder in problems
TemplateVersion read_version_to_publish(runtime::Disk& disk, const std::string& directory, const std::string& name);

/// By its folder's name, "infra*k8s", "infra-templates/k8s" or its title. Of a catalog with one template, "" is that one; of others the one
/// for Kubernetes.
/// not_found, with the names there are.
runtime::Result<const Template*> find_template(const Catalog& catalog, std::string_view name);

}  // namespace skidpad::catalog
