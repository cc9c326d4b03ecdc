/// @file watch_traffic.hpp
/// Watchers beside register traffic: each follows the traffic's keys and records what it is told.
/// Promise: nothing is filtered or mended on the way; what a server sends twice is recorded twice.
#pragma once

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::workload {

using runtime::Duration;
using runtime::Instant;
using runtime::Result;
using runtime::Runtime;
using runtime::Task;

/// What a watcher is told at a time.
struct Told {
  Told() {}
  std::int64_t revision = 0;
  std::string key;                   ///< "" for a bookmark: nothing up to the revision is missing
  std::optional<std::string> value;  ///< none: deleted
};

/// Something that tells of every change to its keys. Errors: gone, when what is asked for is not known any more.
class Watched {
 public:
  virtual ~Watched() = default;
  virtual std::string target() const = 0;  ///< for people
  /// The revision of everything as it is now.
  virtual Task<Result<std::int64_t>> list() = 0;
  /// From now on next() tells what comes after this revision.
  virtual Task<Result<void>> open(std::int64_t after) = 0;
  /// In the order it comes; nothing when the server ended the watch.
  virtual Task<Result<std::vector<Told>>> next() = 0;
};

/// ConfigMaps, by way of the API servers. @param silence_max  a watch that says nothing for so long is opened anew
std::unique_ptr<Watched> make_watched_config_maps(Runtime& runtime, client::Kubeconfig config, std::string namespace_name, Duration silence_max);
/// The keys of make_etcd_registers(), by way of the first endpoint while it answers, then of the next.
std::unique_ptr<Watched> make_watched_etcd(Runtime& runtime, client::EtcdClientOptions options);

struct WatchTrafficOptions {
  std::string workload;        ///< of the writers; their keys begin with it
  std::size_t watchers = 1;
};

class WatchTraffic {
 public:
  /// @param connect  for each watcher by its number
  WatchTraffic(Runtime& runtime, history::Recorder& recorder, Instant start, WatchTrafficOptions options, std::function<std::unique_ptr<Watched>(std::size_t)> connect);
  /// All watchers, until stopped.
  Task<void> run();
  /// Waits until every watcher was served up to `revision`, or `due`; records where each of them is. Before run() is stopped.
  Task<void> finish(std::int64_t revision, Instant due);

 private:
  struct Watcher {
    std::string name;
    std::unique_ptr<Watched> watched;
    std::int64_t served = 0;
  };
  Task<void> run_watcher(Watcher& watcher);
  Task<Result<void>> list(Watcher& watcher);
  Task<Result<void>> follow(Watcher& watcher);
  void take(Watcher& watcher, Told told);
  void record(const Watcher& watcher, std::string operation, std::int64_t revision, std::string key = "", std::optional<std::string> observed = std::nullopt);

  Runtime& runtime_;
  history::Recorder& recorder_;
  Instant start_;
  WatchTrafficOptions options_;
  std::vector<Watcher> watchers_;
};

}  // namespace skidpad::workload
