/// @file release_flags.hpp
/// Decides what becomes of a flag that a template gives to a component: the cluster takes it, leaves it out, or the release refuses it.
/// Pure. Promise: a flag is refused only if the release is known to refuse it, and applied only if the program that runs acts on it.
#pragma once

#include <optional>
#include <set>
#include <string>

namespace skidpad::catalog {

struct FlagQuestion {
  std::string component;             ///< etcd, kube-apiserver, kube-controller-manager, kube-scheduler, kubelet or kube-proxy
  std::string release;               ///< of that component: "v1.12.7", for etcd "v2.3.7"; empty if it is not known
  std::string name;                  ///< as written, without the dashes in front
  std::optional<std::string> value;  ///< none for a bare flag
  std::set<std::string> help_flags;  ///< what --help of that release's real binary lists; empty if skidpad's own component runs
};

enum class FlagFate {
  applied,
  left_out,
  refused
};

struct FlagRuling {
  FlagFate fate = FlagFate::left_out;
  std::string name;    ///< with dashes for underscores
  std::string reason;  ///< empty if applied. It never quotes the value, which may be a secret.
  bool is_lacked = false;  ///< it is refused because the release has no such flag, and not for its value
};

FlagRuling rule_on_flag(const FlagQuestion& flag);

/// What a real binary of that release is expected to list, given the --help of a neighbouring one.
std::set<std::string> expected_help_flags(const std::string& component, const std::string& release, std::set<std::string> neighbour);

/// Whether the word after a bare `--name` is its value. False for a flag that is true or false, and for one that is not known.
bool flag_takes_next_word(const std::string& component, const std::string& name);

}  // namespace skidpad::catalog
