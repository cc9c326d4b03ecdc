/// @file data_reads.hpp
/// Reads the user's store back: every value from each replica of a set, or the last value of each register.
#pragma once

#include "harness/scenario/data/data_site.hpp"

namespace skidpad::scenario {

struct ReplicaRead {
  std::string replica, reader;  ///< keys of pods
  history::Operation operation{};
  runtime::Result<std::vector<std::int64_t>> values = std::vector<std::int64_t>();  ///< sorted
};

class DataReads {
 public:
  explicit DataReads(DataSite& site) : site_(site) {}

  /// The keys of the replicas. If the scenario names none, the key of one client.
  std::vector<std::string> replicas() const;
  /// Reads the replicas concurrently and repeatedly, until all have the same values and these include `wanted`. Gives up once no read has
  /// returned anything new for `settle`, or for `patience` while a read fails. Records nothing.
  Task<std::vector<ReplicaRead>> read_until_complete(std::vector<std::string> replicas, std::vector<std::int64_t> wanted,
                                                     Duration patience);
  void record(ReplicaRead read) const;

  /// Records a read of each key, and gives up once there was no answer for `patience`. @param replica  "" for any client that answers
  Task<void> read_registers(std::string replica, std::set<std::string> keys, Duration patience);

 private:
  std::string reader_of(const std::string& replica, std::size_t round) const;
  Task<void> read_one(ReplicaRead& read, std::unique_ptr<PodClient>& client);

  DataSite& site_;
};

}  // namespace skidpad::scenario
