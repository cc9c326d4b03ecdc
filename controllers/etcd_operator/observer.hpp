/// @file observer.hpp
/// Looks at one cluster: records, pods, answers of members, hosts. The truth is read from the API and from etcd each time; remembered
/// between looks is only since when things have been as they are.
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

  /// A new member did not come up there: for a while others are tried first.
  void note_failed_host(const std::string& host) { failed_hosts_[host] = runtime_.now(); }
  /// etcd refused a further member, and will for a moment.
  void note_refused_member();

 private:
  /// What the member says that is in touch with the quorum.
  struct Membership {
    Membership() {}
    std::optional<client::MemberList> list;
    std::set<MemberId> corrupt;  ///< who has other data than a majority, as far as is known
  };

  Task<Result<void>> read_certificates(Observation& seen);
  Task<void> ask_members(Observation& seen);
  Task<void> ask(Observation& seen, std::string address);
  Task<Membership> read_membership(Observation& seen);
  Task<void> compare_data(const Observation& seen, Membership& membership);
  void note_write_rate(ClusterStatus& status);
  Task<Result<void>> look_for_promotions(Observation& seen);
  void see_members(Observation& seen, const Membership& membership);
  MemberSight see_member(const Observation& seen, const MemberRecord& record, const client::Member* entry,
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
  std::optional<std::string> defragmentation_seen_;  ///< the date of the last attempt, at the last look
  std::optional<Instant> defragmented_after_;  ///< the first look that knew of it
  std::optional<Instant> revision_seen_at_;
  Revision revision_seen_ = 0;  ///< then
  std::map<std::string, Instant> failed_hosts_;
  std::optional<Instant> no_member_before_;
  bool data_differs_ = false;  ///< until a member in touch with the quorum says otherwise
};

/// Since when a version is wanted that not all members have: a backup comes first (U15).
std::optional<WallTime> upgrade_asked(const ClusterStatus& status);

}  // namespace skidpad::controllers::etcd_operator
