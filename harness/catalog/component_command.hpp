/// @file component_command.hpp
/// Tells which component of Kubernetes a service runs, and with which flags. Pure.
#pragma once

#include "harness/catalog/service_fields.hpp"

namespace skidpad::catalog {

inline constexpr const char* component_names[] = {"etcd",           "kube-apiserver", "kube-controller-manager",
                                                  "kube-scheduler", "kubelet",        "kube-proxy"};

struct WrittenFlag {
  std::string name;  ///< without the dashes in front
  std::optional<std::string> value;
  std::string field;  ///< "command.--v", or for etcd also "environment.ETCD_ELECTION_TIMEOUT"
  SourceLine source;
  bool has_one_dash = false;
  bool has_stray_word = false;  ///< it is followed by a word that is neither its value nor a flag
};

struct ComponentCommand {
  std::string component;  ///< empty if the service is not a component
  std::string image;
  std::string release;  ///< the component's release, from its image tag; empty if the tag names none
  bool has_host_network = false;
  std::vector<WrittenFlag> flags;
  bool has_other_words = false;  ///< a script around the program, or arguments that are not flags
  bool is_misspelled = false;    ///< the program's name is nearly the component's

  /// The last value of a flag; "true" for a bare one.
  std::string value_of(std::string_view name, std::string_view otherwise = "") const;
};

/// Identifies the component by the command, then by the image if the command names no program, and finally by the service's name.
ComponentCommand read_component_command(const Service& service, const ServiceFields& fields);

/// Empty unless the image is named after one component.
std::string component_of_image(const std::string& image);
/// Empty if the tag names none.
std::string release_in_image(const ComponentCommand& command);

}  // namespace skidpad::catalog
