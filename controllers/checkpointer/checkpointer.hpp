/// @file checkpointer.hpp
/// The checkpointer: runs on every control-plane node and keeps copies on disk of the pods there that ask for it, so that the kubelet can
/// start an API server when there is no API server to tell it so.
/// Promise: per look and parent, exactly what state_machine.hpp says, but that an API server's copy serves on beyond its grace until the next
/// one on its node does or, where none is to come, one on another node; one instance per node acts (the others wait for its port);
/// a parent that cannot be checkpointed never keeps others from it.
///
/// While .newest-answer cannot be read, every API response that lacks one of its pods is doubted. A checkpoint that gives an input/output error
/// counts as it was last read. When the checkpointer's own parent has been gone for the grace period, it removes all checkpoints, its own last;
/// if it dies during that last step, files of its own checkpoint may stay.
#pragma once

#include "controllers/checkpointer/observer.hpp"
#include "controllers/checkpointer/shared_port.hpp"
#include "controllers/checkpointer/state_machine.hpp"
#include "harness/client/kubernetes/event_recorder.hpp"
#include "harness/client/metrics.hpp"

namespace skidpad::controllers::checkpointer {

namespace metric {
inline constexpr char transitions[] = "controller_checkpoint_transitions_total";
inline constexpr char checkpoints[] = "controller_checkpoints";
inline constexpr char failures[] = "controller_checkpoint_failures_total";
inline constexpr char api_available[] = "controller_checkpoint_api_available";
inline constexpr char rescues[] = "controller_rescues_total";
inline constexpr char renewals[] = "controller_certificate_renewals_total";
}  // namespace metric

class Checkpointer {
 public:
  Checkpointer(runtime::Runtime& runtime, client::KubernetesClient& client, client::EventRecorder& events, client::Metrics& metrics,
               const Settings& settings);
  /// Looks and acts until stopped.
  runtime::Task<void> run();
  /// One look.
  runtime::Task<void> tick();
  /// The pods that would come back after a power cut, a line "namespace/name" each: none before its own checkpoint is there.
  std::string protected_pods() const;

 private:
  struct Entry {
    State state = State::none;
    std::optional<runtime::Instant> absent_since;
    runtime::Instant data_fresh_until{};
    std::string source_text;   ///< of the parent the manifest was made from
    bool has_served = true;    ///< false of an API server that said that it is not ready when we first copied it, until all on its port serve
  };

  /// After a start the files are all that is known of what was. False if they cannot be read now.
  bool take_over();
  void read_newest_answer();
  Result<std::map<std::string, Stored>> read_checkpoints();
  void keep_newest_answer(const Look& look);
  /// Asks once per look, because a silent port costs a whole timeout.
  runtime::Task<Listeners> listeners_at(runtime::Endpoint at);
  /// Running parents that share their port and have no checkpoint yet.
  std::set<std::string> new_servers(const Look& look) const;
  /// Parents whose process lives beside their copy, and which do not serve yet.
  runtime::Task<std::set<std::string>> beginners(const Look& look, const std::map<std::string, Stored>& stored);
  /// Copies that serve in the place of a new parent: one that is to take their port on this node, and does not serve yet; or
  /// in the place of all.
  runtime::Task<std::set<std::string>> stand_ins(const Look& look, const std::map<std::string, Stored>& stored);
  runtime::Task<void> note_who_serves(const Look& look, const std::map<std::string, Stored>& stored);
  State decide(const std::string& key, Entry& entry, const Look& look, bool only_begins);
  /// Starts or stops the copy as it lies here.
  void switch_copy(const std::string& key, State next, const Stored& checkpoint);
  runtime::Task<void> act(std::string key, Entry& entry, State next, const Look& look, const std::map<std::string, Stored>& stored);
  bool has_successor(const Look& look) const;
  void remove_self_last(const std::string& own, const std::map<std::string, Stored>& stored);
  /// Brings the checkpoint's files up to date with its parent, as far as parent and data are to be had. An answer in doubt changes no copy.
  runtime::Task<Result<Json>> refresh(std::string key, Entry& entry, const Json* parent, const Json* manifest, const Look& look);
  struct Fetched {
    Places places;
    bool has_old_data = false;  ///< since some could not be fetched
  };
  runtime::Task<Result<Fetched>> fetch_data(const Json& parent, const Json* manifest, bool api_available);
  void failed(const std::string& key, const Json* parent, const char* step, const runtime::Error& error);
  void publish();

  runtime::Runtime& runtime_;
  client::KubernetesClient& client_;
  client::EventRecorder& events_;
  client::Metrics& metrics_;
  const Settings& settings_;
  Observer observer_;
  CheckpointStore store_;
  std::map<std::string, Entry> entries_;
  std::map<runtime::Endpoint, Listeners> listeners_;  ///< in this look
  std::vector<std::string> problems_;   ///< of the last look at the files
  std::set<std::string> parents_held_;  ///< of the answer that is kept on disk
  std::uint64_t version_held_ = 0;      ///< likewise
  std::size_t looks_unanswered_ = 0;    ///< by an API server, in a row
  std::optional<runtime::Instant> successor_seen_;  ///< last; one that came and went has a grace of its own
  bool taken_over_ = false;
  bool retired_ = false;   ///< everything was removed, our own copy too: nothing is begun again while the end of this process is on its way
};

/// `pod-checkpointer`: flags in settings.hpp. Exit code 1 for flags and files it cannot work with.
runtime::Task<int> checkpointer_main(runtime::Runtime& runtime, std::vector<std::string> arguments);

}  // namespace skidpad::controllers::checkpointer
