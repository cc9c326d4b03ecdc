/// @file sim_disk.hpp
/// A simulated disk: a power cut takes back what was not synced; the whole disk can be lost or filled, a part of it can be full.
/// Not modelled: torn sectors; renames and removals are durable at once, as on a journalled file system with fsynced directories.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <unordered_map>

#include "harness/runtime/disk_space.hpp"
#include "harness/runtime/sync_delay.hpp"

namespace skidpad::runtime::sim {

class SimDisk final : public Disk, public MeasuresSpace, public SyncsLate {
 public:
  explicit SimDisk(std::function<WallTime()> wall_now) : wall_now_(std::move(wall_now)) { format(); }
  Result<std::string> read(const std::string& path, std::uint64_t bytes_max) override;
  Result<std::string> read_from(const std::string& path, std::uint64_t offset, std::uint64_t bytes_max) override;
  Result<void> write(const std::string& path, std::string_view bytes, unsigned mode) override;
  Result<void> append(const std::string& path, std::string_view bytes, unsigned mode) override;
  Result<void> write_atomically(const std::string& path, std::string_view bytes, unsigned mode) override;
  Result<void> create_exclusively(const std::string& path, std::string_view bytes, unsigned mode) override;
  Result<void> sync(const std::string& path) override;
  Result<void> rename(const std::string& from, const std::string& to) override;
  Result<void> remove(const std::string& path) override;
  Result<void> remove_recursively(const std::string& path) override;
  Result<void> make_directories(const std::string& path, unsigned mode) override;
  Result<std::vector<std::string>> list(const std::string& directory) override;
  Result<FileStatus> status(const std::string& path) override;

  /// Mode by path, of everything below a directory that is no directory.
  std::map<std::string, unsigned> files_below(const std::string& directory) const;

  /// unsupported unless the disk has a bound.
  Result<DiskSpace> space(const std::string& path) override;
  /// What lies below `directory` is on that other disk from now on, as with a network file system. It outlives this one.
  void mount(const std::string& directory, SimDisk& remote);
  /// Also what it has written through a mount.
  void sync_all();
  /// Takes back every unsynced write.
  void lose_unsynced();
  /// Empties the disk.
  void format();
  void set_capacity_bytes(std::uint64_t capacity) { capacity_bytes_ = capacity; }
  std::uint64_t used_bytes() const { return used_bytes_; }
  /// No file whose path begins so can grow; "" ends it.
  void set_full(std::string prefix) { full_ = std::move(prefix); }
  /// Likewise, for a second file system.
  void set_also_full(std::string prefix) { also_full_ = std::move(prefix); }
  void set_sync_delay(Duration delay) { sync_delay_ = delay; }
  Duration sync_delay() const override { return sync_delay_; }

 private:
  struct Node {
    bool is_directory = false;
    std::string content;
    std::size_t synced_bytes = 0;               ///< prefix of content that is durable
    std::optional<std::string> durable_before;  ///< what is durable instead, if content was rewritten since the last sync
    bool ever_synced = false;
    unsigned mode = 0644;
    WallTime modified;
    const SimDisk* writer = nullptr;  ///< if the file was last written through a mount: its power cut loses what is not synced
  };
  /// Null if there is none.
  Node* find(const std::string& path);
  Result<Node*> file(const std::string& path, unsigned mode);
  Result<void> grow(const std::string& path, std::uint64_t bytes);
  void drop(std::map<std::string, Node>::iterator node);
  bool is_remote(const std::string& path) const { return remote_ != nullptr && path.starts_with(remote_prefix_); }
  Result<void> note_remote_write(const std::string& path, Result<void> written);
  void lose_unsynced_of(const SimDisk* writer);

  std::function<WallTime()> wall_now_;
  std::map<std::string, Node> nodes_;
  std::unordered_map<std::string_view, Node*> recent_;  ///< of these, what was asked for before: paths begin alike, and are slow to compare
  std::uint64_t capacity_bytes_ = UINT64_MAX;
  std::uint64_t used_bytes_ = 0;
  std::string full_, also_full_;
  Duration sync_delay_{};
  SimDisk* remote_ = nullptr;
  std::string remote_prefix_;
};

}  // namespace skidpad::runtime::sim
