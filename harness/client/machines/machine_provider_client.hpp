/// @file machine_provider_client.hpp
/// Client of the machine provider's API, for the harness (administrator's token) and the node healer (user's token).
/// Promise: the result's code is the provider's own (invalid, not_found, already_exists, forbidden ...); timeout and
/// connection_lost mean that the effect is unknown.
#pragma once

#include "harness/client/machines/link_rule.hpp"
#include "harness/client/machines/machine.hpp"
#include "harness/client/machines/member_step.hpp"
#include "harness/client/machines/pod_trouble.hpp"
#include "harness/client/machines/shortage.hpp"
#include "harness/runtime/http/http_client.hpp"

namespace skidpad::client::machines {

using runtime::Runtime;
using runtime::Task;

struct MachineProviderClientOptions {
  runtime::Endpoint server;
  std::string token;
  Duration request_timeout = std::chrono::seconds(30);
};

/// "10.240.0.1:7070" and a file with the token, as a controller's flags give them; "" = no token.
Result<MachineProviderClientOptions> provider_options(Runtime& runtime, const std::string& server, const std::string& token_file);

/// What a machine gets from the network when it is switched on.
enum class AddressAtBoot { kept, changed };

class MachineProviderClient {
 public:
  MachineProviderClient(Runtime& runtime, MachineProviderClientOptions options);
  /// Nothing is changed from then on: for a controller that leads until then.
  void set_write_deadline(std::function<runtime::Instant()> deadline) { write_deadline_ = std::move(deadline); }

  /// The machine as Provisioning; see wait_until_running().
  Task<Result<Machine>> create(MachineSpec spec);
  Task<Result<Machine>> get(std::string name);
  Task<Result<std::vector<Machine>>> list();
  /// Returns when it is gone.
  Task<Result<void>> remove(std::string name);
  /// `address` counts for one that is off and is switched on.
  Task<Result<Machine>> set_power(std::string name, bool on, AddressAtBoot address = AddressAtBoot::kept);
  Task<Result<Machine>> reinstall(std::string name, InstallRequest request);
  /// The unit runs the program of that image from now on, reboots included; if it runs, it is started anew.
  Task<Result<Machine>> exchange_unit(std::string name, std::string unit, std::string image, std::optional<std::vector<std::string>> template_flags = std::nullopt);
  /// The same for a static pod, whose file is changed.
  Task<Result<Machine>> exchange_static_pod(std::string name, std::string pod, PodProgram program);
  /// Asks every few milliseconds. timeout, or unavailable with the machine's own error when it ended up Off.
  Task<Result<Machine>> wait_until_running(std::string name, Duration timeout);
  /// Where machines are now that came back with another address, by each address they had before. Needs no token.
  Task<Result<std::map<std::string, std::string>>> moved();
  /// True when the provider answers at all.
  Task<bool> is_healthy();

  // Administrator's.
  Task<Result<std::string>> read_file(std::string machine, std::string path);
  /// Mode by path, of all files below a directory; none if it is not there.
  Task<Result<std::map<std::string, unsigned>>> list_files(std::string machine, std::string directory);
  Task<Result<void>> write_file(std::string machine, MachineFile file);
  Task<Result<void>> remove_file(std::string machine, std::string path);
  Task<Result<std::vector<MachineProcess>>> processes(std::string machine);
  Task<Result<void>> signal_process(std::string machine, MachineProcess process, int signal);
  Task<Result<void>> set_paused(std::string machine, bool paused);
  Task<Result<void>> change_disk(std::string machine, DiskChange change);
  /// Its wall clock against the true time; 0 sets it right.
  /// @param program  "" for all
  Task<Result<void>> set_clock(std::string machine, Duration offset, std::string program = "");
  /// Begins, or ends, what programs there are short of.
  Task<Result<void>> set_shortage(std::string machine, Shortage shortage, bool lasts);
  Task<Result<ObservedShortage>> look_at_shortage(std::string machine, Shortage shortage);
  /// Only PodTroubleStep::look gives a sight that means anything.
  Task<Result<ObservedShortage>> trouble_pod(std::string machine, PodTroubleStep step, PodTrouble trouble);
  /// Of the cluster's own etcd. For `lose`: the member as "NAME=PEER_URL", where whoever restores the quorum has to add it; else "".
  Task<Result<std::string>> change_member(std::string machine, MemberChange change);
  Task<Result<void>> set_trouble(ProviderTrouble trouble);
  /// All at one moment.
  Task<Result<void>> change_links(std::vector<LinkChange> changes);
  /// Changes no link, but makes the same change_links() take effect sooner.
  Task<Result<void>> prepare_links(std::vector<LinkChange> changes);
  Task<Result<void>> heal_all_links();
  Task<Result<std::vector<LinkStatus>>> links();

 private:
  Task<Result<void>> send_links(std::string method, std::vector<LinkChange> changes);
  friend class ConfigurationClient;
  friend class QuorumClient;
  Task<Result<std::string>> send(std::string method, std::string target, std::string body);
  Task<Result<Json>> send_json(std::string method, std::string target, std::string body);
  Task<Result<Machine>> send_for_machine(std::string method, std::string target, std::string body);
  Runtime& runtime_;
  std::string token_;
  Duration request_timeout_;
  std::function<runtime::Instant()> write_deadline_;
  runtime::HttpClient http_;
};

}  // namespace skidpad::client::machines
