/// @file observer.hpp
/// Observes one cluster: records, pods, answers of members, hosts. The state is read from the API and from etcd each time. Between
/// observations, only the times at which conditions began are remembered.
///
/// After a gap longer than --unhealthy-after in which a reconcile was missed, the timers of silent members restart: they may have been back
/// meanwhile.
#pragma once

#include "controllers/etcd_operator/member_contacts.hpp"

namespace skidpad::controllers::etcd_operator {

class Observer {
 public:
  Observer(Surroundings& surroundings, MemberContacts& contacts)
      : around_(surroundings), runtime_(surroundings.client.runtime()), contacts_(contacts) {}

  /// @param cluster  the EtcdCluster as just read
  Task<Result<Observation>> look(Json cluster);

  /// Notes that a new member failed to start on this host. Other hosts are preferred for a while.
  void note_failed_host(const std::string& host) { failed_hosts_[host] = runtime_.now(); }
  /// Notes that etcd refused to add a member, and will keep refusing for a moment.
  void note_refused_member();

 private:
  /// The membership, as reported by a member that is in contact with the quorum.
  struct Membership {
    Membership() {}
    std::optional<client::MemberList> list;
    std::set<MemberId> corrupt;  ///< members known to have other data than the majority
  };

  Task<Result<void>> read_certificates(Observation& seen);
  Task<void> ask_members(Observation& seen);
  Task<void> ask(Observation& seen, std::string address);
  Task<Membership> read_membership(Observation& seen);
  Task<void> compare_data(const Observation& seen, Membership& membership);
  void note_write_rate(ClusterStatus& status);
  Task<Result<void>> look_for_promotions(Observation& seen);
  void see_members(Observation& seen, const Membership& membership);
  ObservedMember see_member(const Observation& seen, const MemberRecord& record, const client::Member* entry,
                            const std::set<MemberId>& corrupt);
  void note_times(Observation& seen);
  void find_hosts(Observation& seen);
  Task<Result<void>> look_for_backups(Observation& seen);

  Surroundings& around_;
  runtime::Runtime& runtime_;
  MemberContacts& contacts_;

  std::map<std::string, Instant> unhealthy_since_;
  std::map<std::string, Instant> unstarted_since_;
  std::optional<Instant> quorum_lost_since_;
  Instant looked_{};
  std::optional<std::string> defragmentation_seen_;  ///< the date of the last attempt, as last observed
  std::optional<Instant> defragmented_after_;  ///< when that attempt was first observed
  std::optional<Instant> revision_seen_at_;
  Revision revision_seen_ = 0;  ///< at revision_seen_at_
  std::map<std::string, Instant> failed_hosts_;
  std::optional<Instant> no_member_before_;
  bool data_differs_ = false;  ///< kept until a member in contact with the quorum reports otherwise
};

/// When the version was requested that some members do not run yet. The upgrade waits for a backup first (U15).
std::optional<WallTime> upgrade_asked(const ClusterStatus& status);

}  // namespace skidpad::controllers::etcd_operator
