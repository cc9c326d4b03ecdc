/// @file store.hpp
/// The state of the API: etcd, and in front of it one cache that a single etcd watch keeps in revision order.
/// Promise: state lies in etcd alone; writes are optimistic transactions on a key's mod revision; a consistent read asks etcd for its
/// revision and waits until the cache has reached it; every watcher sees events of one stream in order, or is told that it fell behind.
/// Bounds: each stream remembers history_events_max events, and fewer of big objects. A watcher is a position in that history, so a slow one costs no memory.
#pragma once

#include <deque>
#include <map>
#include <unordered_map>

#include "fakes/kube_apiserver/api/api_error.hpp"
#include "fakes/kube_apiserver/storage/stored_object.hpp"
#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/kubernetes/storage_encryption.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::fakes::kube_apiserver {

using client::Revision;
using runtime::Task;

enum class EventType { added, modified, deleted };

struct StoreEvent {
  EventType type = EventType::added;
  Revision revision = 0;
  ObjectPtr object;    ///< for deleted: the last state at the revision of the deletion
  ObjectPtr previous;  ///< null for added
  std::size_t size_bytes = 0;  ///< of the object in etcd; 0 for deleted
  /// One line of a watch: {"type":"ADDED","object":{...}}, encoded once for all watchers.
  const std::string& line(EventType as) const;
  /// Frees what can be made again, once watchers are likely to have passed it. Earlier events are still kept from after `complete_after`.
  void shed(Revision complete_after);

 private:
  mutable std::string lines_[3];
};

/// The events of one resource.
class EventStream {
 public:
  static constexpr std::size_t history_events_max = 1024;
  /// Of the objects as etcd holds them. Read, they can take ten times as much.
  static constexpr std::size_t history_bytes_max = 32 << 20;
  /// Events at positions [first, end) are still known.
  std::uint64_t first_position() const { return end_ - history_.size(); }
  std::uint64_t end_position() const { return end_; }
  const StoreEvent& at(std::uint64_t position) const { return history_[position - first_position()]; }
  /// Everything after this revision is in the history.
  Revision complete_after() const { return complete_after_; }
  /// The position of the first event after this revision; only for revisions not before complete_after(). Where several events have this
  /// very revision, of the first of them: a client may have seen only some.
  std::uint64_t position_after(Revision revision) const;
  runtime::Event& changed() { return changed_; }
  /// For pods and nodes: sleeps through the events of other nodes, until `wake` is notified at the latest. Returns the position to go on from.
  Task<std::uint64_t> wait_for_node(std::string node, runtime::Event& wake, runtime::Clock& clock, runtime::Instant due);

 private:
  friend class Store;
  struct Sleeper {
    runtime::Event& wake;
    std::optional<std::uint64_t> position{};  ///< of the first event that concerns it
  };
  /// For the newest event.
  void wake_sleepers(const std::string& node);
  std::map<std::string, std::vector<std::weak_ptr<Sleeper>>> sleepers_;  ///< by node
  std::deque<StoreEvent> history_;
  std::size_t history_bytes_ = 0;
  std::uint64_t end_ = 0;
  Revision complete_after_ = 0;
  runtime::Event changed_;
};

/// Extra steps of a write that must happen with it or not at all.
struct WriteExtras {
  WriteExtras() {}
  std::vector<client::Compare> compares;
  std::vector<client::TxnOperation> then;
  client::EtcdLeaseId etcd_lease = client::no_etcd_lease;
  /// The creation may share a transaction, and so its revision, with others that come at the same time.
  bool jointly = false;
};

struct Change {
  Change(Json value) : value(std::move(value)) {}
  static Change removal(Json last_state) {
    Change change(std::move(last_state));
    change.remove = true;
    return change;
  }
  Json value;
  bool remove = false;  ///< take the present state away instead; value is what the client is told
};
/// Gives the new state for the present one (null: not there). Throws ApiError to refuse. Called again after each lost race.
using Mutation = std::function<Change(const ObjectPtr& present)>;

class CustomResources;

class Store {
 public:
  /// @param encryption  how objects lie in etcd; as they are without it
  Store(runtime::Runtime& runtime, client::EtcdClient& etcd, std::optional<client::StorageEncryption> encryption = std::nullopt);
  ~Store();
  /// Loads everything and then follows etcd until stopped. Set ready() once the first load is done.
  Task<void> run();
  runtime::Event& ready() { return ready_; }
  bool is_ready() const { return ready_.is_set(); }

  Revision revision() const { return revision_; }
  /// From the cache, however old.
  ObjectPtr cached(const std::string& key) const;
  std::vector<ObjectPtr> cached_list(const std::string& prefix) const;
  template <class Visit>
  void visit(const std::string& prefix, Visit&& action) const {
    for (auto at = objects_.lower_bound(prefix); at != objects_.end() && std::string_view(at->first).substr(0, prefix.size()) == prefix; ++at) action(at->second);
  }
  /// With so many nodes, indexes by node pay for themselves. See large_cluster.cpp.
  bool is_large() const;
  /// Those pods of cached_list() that are bound to the node.
  std::vector<ObjectPtr> pods_on(const std::string& node, const std::string& prefix) const;
  /// cached_list() as it was at a revision; none if the history does not reach it.
  std::optional<std::vector<ObjectPtr>> cached_list_at(const std::string& prefix, Revision revision, const EventStream& events) const;
  EventStream& stream(std::string_view prefix);
  std::size_t object_count(const std::string& prefix) const;

  /// Returns when the cache shows everything that was written before the call. Throws ApiError.
  Task<Revision> wait_until_fresh();
  /// Returns when the cache has reached a revision; throws 504 if that takes more than 3 s.
  Task<void> wait_until_reached(Revision revision);
  /// True if etcd has forgotten the states before this revision.
  Task<bool> is_compacted(Revision revision);
  /// Straight from etcd. Null if it is not there.
  Task<ObjectPtr> read(std::string key);
  /// All objects with a prefix as they were at a revision. Throws Expired if it is compacted.
  Task<std::vector<ObjectPtr>> read_at(std::string prefix, Revision revision);

  /// Throws already_exists by returning null: nothing was written then.
  Task<ObjectPtr> create(std::string key, Json value, WriteExtras extras);
  /// Reads, changes, writes; repeats on lost races. Returns the new state (the old one if nothing changed).
  Task<ObjectPtr> update(std::string key, Mutation mutation, WriteExtras extras);
  /// Removes exactly this state. The revision of the removal, or 0 if the state has changed meanwhile.
  Task<Revision> remove(ObjectPtr state, WriteExtras extras);

  client::EtcdClient& etcd() { return etcd_; }
  runtime::Runtime& runtime() { return runtime_; }
  /// What custom resource definitions in this store amount to; see crd/custom_resources.hpp.
  std::shared_ptr<CustomResources> custom_resources;
  /// Counts of calls to etcd by operation, for /metrics.
  std::map<std::string, std::uint64_t> etcd_calls;
  /// True while etcd answered the last call.
  bool etcd_healthy() const { return etcd_healthy_; }
  /// True once etcd has answered a read.
  bool has_reached_etcd() const { return has_reached_etcd_; }

 private:
  struct Fetch {
    runtime::Event done;
    Revision revision = 0;
    std::optional<runtime::Error> error;
  };
  struct Joint {
    client::TxnRequest request;
    runtime::Event done;
    Revision revision = 0;  ///< 0: nothing was written
  };
  Task<void> load();
  Task<void> follow();
  Task<void> write_joint(std::shared_ptr<Joint> joint);
  Task<Revision> create_jointly(client::Compare absent, client::TxnOperation put);
  Task<void> fetch_revisions();
  /// False if the object cannot be read.
  bool apply(const client::EtcdWatchEvent& event);
  void append(const std::string& key, StoreEvent event);
  void index_by_node(const std::string& prefix, EventStream& events);
  void replace_all(std::map<std::string, ObjectPtr> objects, Revision revision);
  [[noreturn]] void fail(const runtime::Error& error);
  // encryption.cpp
  std::string to_etcd(const std::string& key, const std::string& bytes);
  /// Null if it is no object; an error if it cannot be decrypted.
  runtime::Result<ObjectPtr> from_etcd(const client::KeyValue& kv) const;
  /// The same for a request: throws ApiError.
  ObjectPtr readable(const client::KeyValue& kv);
  /// True if the object lies in etcd otherwise than it would be written now. Only with encryption.
  Task<bool> is_outdated(std::string key);

  runtime::Runtime& runtime_;
  client::EtcdClient& etcd_;
  std::optional<client::StorageEncryption> encryption_;
  std::map<std::string, ObjectPtr> objects_;
  std::unordered_map<std::string_view, ObjectPtr*> object_by_key_;  ///< the same: keys begin alike, and are slow to compare
  std::map<std::string, EventStream> streams_;
  std::unordered_map<std::string_view, EventStream*> stream_by_prefix_;  ///< every request asks for several
  std::map<std::string, std::size_t> counts_;
  mutable std::optional<std::map<std::string, std::set<std::string>>> pod_keys_;  ///< by node; made when first needed
  std::map<Revision, ObjectPtr> written_;  ///< our own writes whose events have not come yet
  Revision revision_ = 0;
  Revision loaded_at_ = 0;
  bool etcd_healthy_ = false;
  bool has_reached_etcd_ = false;
  runtime::Event ready_;
  runtime::Event advanced_;
  std::shared_ptr<Fetch> fetch_next_;
  bool fetching_ = false;
  std::shared_ptr<Joint> joint_next_;
  runtime::TaskGroup tasks_;
};

/// "/registry/pods/" of "/registry/pods/default/a"; "" for keys that hold no API object.
std::string prefix_of_key(std::string_view key);

}  // namespace skidpad::fakes::kube_apiserver
