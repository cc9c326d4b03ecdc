/// @file controller_call.hpp
/// One request or file access of a simulated controller: its name in a scenario, its destination, and its place in the controller's source.
#pragma once

#include <string>
#include <string_view>

#include "harness/language/rules.hpp"
#include "harness/runtime/http/call_interceptor.hpp"

namespace skidpad::scenario {

enum class Callee {
  api,
  etcd,
  backup_store,
  disk,
  other,  ///< the machine provider, a kubelet, the health port of a pod
};

struct ControllerCall {
  std::string process;  ///< "node_healer"
  std::string text;  ///< "PATCH /api/v1/nodes/worker-2"
  Callee callee = Callee::other;
  bool is_write = false;
};

ControllerCall describe_call(std::string process, const runtime::HttpRequest& request);
/// "WRITE /etc/kubernetes/pki/etcd/peer.key"
ControllerCall describe_call(std::string process, runtime::FileCall call, const std::string& path);
/// @param text  a call's text, or a pattern
bool is_file_call(std::string_view text);

/// The source lines that await a call, innermost first: "healer_steps.cpp:214 < healer.cpp:142". "" for a call that a client library makes
/// by itself.
std::string site_of(const runtime::PromiseBase& awaited_by);
/// No source line awaits a disk call, so a pattern for similar files serves as its site: "/etc/kubernetes/pki/*.key".
std::string site_of_file(const std::string& path);

/// For calls::Pattern::of_line().
language::TextRule call_pattern_rule();

/// Whether mishaps can happen to this process of a scenario.
bool is_bundled_controller(std::string_view process);

}  // namespace skidpad::scenario
