/// @file catalog.hpp
/// A catalog in the layout of Rancher 1.x: DIR/infra-templates/NAME/config.yml, with the versions of each template in numbered folders.
/// Promise: an unreadable file is a problem of its own version or template only. All others are still loaded.
#pragma once

#include "harness/catalog/template_folder.hpp"

namespace skidpad::catalog {

struct Template {
  std::string id;               ///< the folder's name: "k8s"
  std::string base;             ///< "infra" for infra-templates; "" for templates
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

/// Fails with `not_found`, and says what was expected, if there is no template.
/// @param root  the catalog's folder, or one within it: infra-templates, or a template
runtime::Result<Catalog> read_catalog(runtime::Disk& disk, const std::string& root);

/// Reads one version as a catalog will later read it from a numbered folder. The name of its current folder is ignored.
/// @param name  how problems name the folder
TemplateVersion read_version_to_publish(runtime::Disk& disk, const std::string& directory, const std::string& name);

/// Finds a template by its folder's name, "infra*k8s", "infra-templates/k8s" or its title. "" selects the catalog's only template, or else
/// the one for Kubernetes. Fails with `not_found` and the available names.
runtime::Result<const Template*> find_template(const Catalog& catalog, std::string_view name);

}  // namespace skidpad::catalog
