/// @file certificate_watch.hpp
/// Makes a new TLS handshake with every API server and every etcd member each second, and records the certificates they show.
#pragma once

#include "harness/cluster/cluster_assets.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::scenario {

/// Until stopped. Run time is counted from `start`.
runtime::Task<void> watch_certificates(runtime::Runtime& runtime, const cluster::ClusterAssets& assets, history::Recorder& recorder, runtime::Instant start);

}  // namespace skidpad::scenario
