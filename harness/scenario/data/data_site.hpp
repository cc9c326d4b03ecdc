/// @file data_site.hpp
/// Where the clients of the user's store run: which pods they are in, and their shells there.
#pragma once

#include "harness/scenario/running/run_context.hpp"
#include "harness/workload/data/store_client.hpp"

namespace skidpad::scenario {

/// A client that follows its pod by name, through restarts and replacements.
class PodClient;

/// What all clients of a run share.
struct DataSite {
  /// Reads the scenario's `files`.
  DataSite(RunContext& run, const DataSpec& spec);

  /// The keys of the pods that match now, and that are neither finished nor being deleted.
  std::vector<std::string> pods(const DataPods& which) const;
  /// The keys of the pods that `replicas` matches now or matched at an earlier call, because an operator may remove the label from a broken
  /// pod.
  std::vector<std::string> follow_replicas();
  /// Null if the pod is gone.
  client::ObjectPointer pod(const std::string& key) const;
  /// For the record and for people: without the namespace if that is the run's.
  std::string title(const std::string& key) const;
  workload::StorePod store_pod(const std::string& key) const;
  /// Records the error, unless it is an ordinary failure of a request. @param called  the time of that request
  void note_failure(const std::string& key, const runtime::Error& error, Duration called);
  /// An operation that begins now.
  history::Operation operation(const std::string& key, std::string_view name) const;
  /// Ends the operation and records it.
  void record(history::Operation operation, const runtime::Error* error) const;

  RunContext& run;
  const DataSpec& spec;
  const DataPods& clients;
  workload::StoreScript script;
  const Duration every, timeout;
  std::string broken;  ///< the first client that died, flooded or printed nonsense, and how; "" if none has

 private:
  std::map<std::string, std::string> replica_uids_;  ///< by key
};

class PodClient {
 public:
  PodClient(DataSite& site, std::string key) : site_(site), key_(std::move(key)), client_(site.run.runtime, site.script) {}

  /// Ensures that there is a shell in the currently running container.
  Task<runtime::Result<void>> connect();
  workload::StoreClient& store() { return client_; }
  const std::string& key() const { return key_; }

 private:
  Task<runtime::Result<void>> open_shell(client::ObjectPointer pod, std::string container, std::string id);

  DataSite& site_;
  std::string key_, container_id_;
  workload::StoreClient client_;
  std::optional<bool> is_through_api_;  ///< none until a shell has worked
};

}  // namespace skidpad::scenario
