/// @file machine_provider.hpp
/// A small cloud: an HTTP API with JSON (version v1) that creates, deletes, powers and reinstalls machines.
///
/// With the user's token:
///   POST   /v1/machines                  {name?, address?, role?, labels, files, units} -> 201, state Provisioning
///   GET    /v1/machines                  -> {"machines":[...]}
///   GET    /v1/machines/NAME             -> the machine
///   DELETE /v1/machines/NAME             -> 200 when it is gone
///   POST   /v1/machines/NAME/power       {"state":"on"|"off"} -> the machine, when done.
///                                        With "address":"changed" it comes up with another address.
///   POST   /v1/machines/NAME/reinstall   {files, units}: empty disk, new files, power on -> the machine, when done
///   POST   /v1/machines/NAME/exchange    {"unit":"kubelet","image":"registry.k8s.io/kubelet:v1.33.2"}: replaces the unit's program.
///                                        "static_pod":"kube-apiserver" instead of "unit" replaces that pod's program.
///                                        With "emulated_version":"1.32" it emulates that version until it is replaced again.
///                                        "template_flags":["--v=2"] replace the previous such flags, and need no image.
///   GET    /v1/requests                  -> {"requests": [...], "exchanges": [...]}: users' requests so far, see request_tally.hpp
///   GET, POST /v1/quorum...              repairs the quorum of the cluster's etcd, see client/machines/quorum.hpp
///   GET, POST /v1/machines/NAME/configuration   its static pods and labels, see client/machines/configuration.hpp
/// With no token:
///   GET    /v1/api-servers               -> {"serving": [ADDRESS], "standby": [ADDRESS]}: what load balancers forward to
///   GET    /v1/moved                     -> {"moved": {ADDRESS: ADDRESS}}: each machine's current address, by each former one
/// With the administrator's token also (faults and their witnesses):
///   GET, PUT, DELETE /v1/machines/NAME/files?path=P   the file's bytes as the body; PUT ...&mode=0600
///   GET    /v1/machines/NAME/files?path=P&list=true   {"modes": {PATH: mode}} of all files below P
///   GET    /v1/machines/NAME/processes   -> {"processes":[...]}
///   POST   /v1/machines/NAME/signal      {"pid":7,"start_time":N?,"signal":9}
///   PUT    /v1/trouble                   {"lists_nothing":true|false, "boots_nothing", "boots_late", "changes_nothing",
///                                        "creates_nothing", "fails_each_once", "fails_share":0..1}: faults for users from now on
///   POST   /v1/machines/NAME/pause       {"paused":true|false}
///   POST   /v1/machines/NAME/disk        {"full":true|false, "sync_delay":"200ms", "write_delay":"200ms"}: any of them.
///                                        "0s" ends a delay.
///   POST   /v1/machines/NAME/clock       {"offset":"-1h"}: its wall clock's offset from the true time.
///                                        With "program", only for that program.
///   PUT    /v1/machines/NAME/shortage    {"of":"names|processors|memory|registry|container_runtime", "share":"9/10", "registry":"HOST"}
///                                        It lasts until a DELETE with the same body.
///                                        POST checks whether it has an effect -> {"felt":true,"evidence":"..."}
///   POST   /v1/machines/NAME/etcd        {"step":"lose|reset|join|settle|keep", "initial_cluster", "survivor"}
///                                        -> {"member":"NAME=PEER_URL"}
///   GET    /v1/links                     -> {"links":[{from,to,cut,...,"counters":{...}}]}
///   PUT    /v1/links                     {"links":[{from,to,both?,cut,loss,...}]}: changes all of them at the same moment
///   POST   /v1/links                     the same body: changes nothing, and prepares for that PUT
///   DELETE /v1/links                     heals every link
/// GET /healthz needs no token. Errors: {"error":{"code":"invalid","message":"units[0].argv: expected ..."}}.
///
/// Promise: operations on one machine happen one after another; a request whose client disconnects is still carried out.
/// Limits: the provider forgets its machines when it ends (its backend ends them too).
#pragma once

#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/machines/machine_backend.hpp"
#include "harness/machines/quorum_service.hpp"
#include "harness/machines/request_tally.hpp"
#include "harness/runtime/call_dice.hpp"
#include "harness/runtime/http/http_server.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::machines {

using runtime::HttpRequest;
using runtime::HttpResponder;
using runtime::HttpResponse;
using runtime::Runtime;

class KubeadmExchange;

struct MachineProviderOptions {
  std::string user_token;
  std::string admin_token;  ///< can also do everything that the user's token can
  Duration provisioning_delay{};  ///< from the request to the machine's boot
  std::size_t machine_count_max = 250;
  std::size_t network_count = 1;  ///< /16 networks from the backend's prefix on, as address_plan.hpp fills them
  KubeadmExchange* kubeadm = nullptr;  ///< replaces the programs of real nodes; null if machines have a table of images
};

class MachineProvider {
 public:
  MachineProvider(Runtime& runtime, MachineBackend& backend, MachineProviderOptions options);
  ~MachineProvider();
  MachineProvider(const MachineProvider&) = delete;

  /// For HttpServer.
  Task<void> handle(const HttpRequest& request, HttpResponder& responder);

  // The same operations for callers in the same process.
  Result<Machine> create(MachineSpec spec);
  /// Takes over an existing, running machine, which keeps its name and address. already_exists if the name is taken.
  Result<Machine> adopt(MachineSpec spec);
  Result<Machine> get(const std::string& name);
  std::vector<Machine> list();
  /// The answer of /v1/api-servers.
  Json api_servers() const;
  Task<Result<void>> remove(std::string name);
  Task<Result<Machine>> set_power(std::string name, bool on, AddressAtBoot address);
  Task<Result<Machine>> reinstall(std::string name, InstallRequest request);
  Task<Result<void>> change_disk(std::string name, DiskChange change);
  /// The image must be in the machine's own table. The unit's previous program is told to terminate, and its pods keep running.
  Task<Result<Machine>> exchange_unit(std::string name, std::string unit, client::machines::PodProgram program);
  Task<Result<Machine>> exchange_static_pod(std::string name, std::string pod, client::machines::PodProgram program);

 private:
  struct Entry {
    Machine machine;
    runtime::Mutex operating;
    runtime::Event doomed;  ///< its deletion was requested
    std::set<std::string> former_addresses;
  };
  using EntryPointer = std::shared_ptr<Entry>;
  enum class Access {
    none,
    user,
    admin
  };

  Task<HttpResponse> respond(const HttpRequest& request);
  /// Handles a request whose token allows it.
  Task<HttpResponse> respond_known(const HttpRequest& request, Access access);
  void count(const HttpRequest& request, const HttpResponse& response);
  Task<HttpResponse> respond_machine(const HttpRequest& request, std::string name, std::string verb);
  Task<HttpResponse> respond_pod(const HttpRequest& request, std::string name);
  Task<HttpResponse> respond_shortage(const HttpRequest& request, std::string name);
  Task<HttpResponse> respond_etcd(const HttpRequest& request, std::string name);
  Task<HttpResponse> respond_disk(const HttpRequest& request, std::string name);
  Task<HttpResponse> respond_files(const HttpRequest& request, std::string name);
  Task<HttpResponse> respond_faults(const HttpRequest& request, std::string name, std::string verb);
  Task<HttpResponse> respond_quorum(const HttpRequest& request);
  Task<HttpResponse> respond_links(const HttpRequest& request);
  HttpResponse respond_trouble(const HttpRequest& request);
  HttpResponse respond_moved(const HttpRequest& request) const;
  Access access_of(const HttpRequest& request) const;

  Result<EntryPointer> find(const std::string& name);
  void refresh(Machine& machine) const;
  Result<std::string> free_address();
  bool is_in_own_networks(const std::string& address) const;
  Task<void> provision(EntryPointer entry);
  Task<Result<void>> install_and_boot(EntryPointer entry);
  Task<Result<void>> boot(EntryPointer entry);
  Task<Result<void>> remove_now(EntryPointer entry);
  Task<Result<void>> set_power_now(EntryPointer entry, bool on, AddressAtBoot address);
  Task<Result<void>> reinstall_now(EntryPointer entry, InstallRequest request);
  Task<Result<void>> change_disk_now(EntryPointer entry, DiskChange change);
  Task<Result<void>> exchange_unit_now(EntryPointer entry, std::string unit, client::machines::PodProgram wanted);
  Task<Result<void>> exchange_static_pod_now(EntryPointer entry, std::string pod, client::machines::PodProgram program);
  // machine_configuration.cpp
  Task<Result<Json>> respond_configuration(const HttpRequest& request, std::string name, Json body);
  Task<Result<void>> configure_now(EntryPointer entry, Json body);
  /// Carries the operation out in the provider's own task group, so that it does not end with the request.
  Task<Result<void>> carry_out(std::string name, Task<Result<void>> operation);

  Runtime& runtime_;
  MachineBackend& backend_;
  MachineProviderOptions options_;
  ProviderTrouble trouble_;
  runtime::CallDice dice_;
  RequestTally tally_;
  QuorumService quorum_{runtime_, backend_, [this] { return list(); }};
  std::map<std::string, EntryPointer> machines_;
  std::size_t address_next_ = 0;
  runtime::TaskGroup operations_;
};

}  // namespace skidpad::machines
