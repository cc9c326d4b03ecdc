/// @file served_catalog.hpp
/// What the watchers of this suite share: a web server with a catalog, and the Catalog object that names it.
#pragma once

#include "harness/runtime/http/http_server.hpp"
#include "harness/scenario/running/run_context.hpp"

namespace skidpad::suites::catalog {

std::unique_ptr<runtime::Listener> listen_for_catalog(scenario::RunContext& run);
runtime::Task<void> send_catalog(runtime::HttpResponder& responder, std::string archive);
/// @return how often the controller reads the catalog
runtime::Task<runtime::Duration> create_catalog(scenario::RunContext& run, runtime::Endpoint server);
/// Retries until the CRD exists, which is installed with the controller.
runtime::Task<void> create_when_defined(scenario::RunContext& run, client::ResourceType type, Json object);

/// For a cluster that was made from a template. Defined in rollout/watcher.cpp.
std::unique_ptr<scenario::Watcher> rollout_watcher_for(scenario::RunContext& run);

}  // namespace skidpad::suites::catalog
