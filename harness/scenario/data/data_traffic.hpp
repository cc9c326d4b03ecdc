/// @file data_traffic.hpp
/// The clients that write to the user's store throughout a run: one in each matching pod, including pods that are created later.
/// Promise: every request that was sent is recorded, unless the run is stopped. No two writes have the same value.
#pragma once

#include "harness/scenario/data/data_site.hpp"

namespace skidpad::scenario {

inline constexpr std::size_t data_pods_max = 32;

class DataTraffic {
 public:
  struct Writer {
    bool is_running = true, is_connected = false;
    std::optional<Duration> answered, hung;  ///< when the last answered request began, and when the last timed-out request ended
    std::string error;                       ///< of the last request, or why there was none
  };

  DataTraffic(DataSite& site, std::int64_t first_value);

  /// Returns after end(), when every request has ended.
  Task<void> run();
  Task<void> end();

  /// By the key of the pod.
  const std::map<std::string, Writer>& writers() const { return writers_; }
  /// When the newest acknowledged write was sent.
  std::optional<Duration> last_acknowledged() const { return last_acknowledged_; }
  /// The values that a set has acknowledged, sorted.
  std::vector<std::int64_t> acknowledged_values() const;
  /// The keys of the registers that were written.
  const std::set<std::string>& keys() const { return keys_; }

 private:
  struct Register {
    std::string key;
    std::optional<std::int64_t> last_seen;
    std::size_t requests = 0, unknown_writes = 0;
  };

  Task<void> write_from(std::string key, Writer& writer);
  Task<runtime::Result<void>> send_one(PodClient& client);
  workload::StoreRequest next_request(const std::string& key);
  void remember(const workload::StoreRequest& request, const runtime::Result<workload::StoreAnswer>& answer, Duration called);

  DataSite& site_;
  runtime::Random random_;
  std::int64_t next_value_;
  std::map<std::string, Writer> writers_;
  std::vector<std::int64_t> acknowledged_;
  std::array<Register, 3> registers_;
  std::string key_prefix_;
  std::size_t keys_made_ = 0;
  std::set<std::string> keys_;
  std::optional<Duration> last_acknowledged_;
  runtime::Event ending_, ended_;
};

}  // namespace skidpad::scenario
