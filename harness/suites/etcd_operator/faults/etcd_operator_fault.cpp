#include "harness/suites/etcd_operator/faults/etcd_operator_fault.hpp"

#include "harness/client/object_store/object_store.hpp"
#include "harness/cluster/managed_etcd.hpp"
#include "harness/cluster/object_undo.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/suites/etcd_operator/faults/backup_store.hpp"

namespace skidpad::fault {
namespace {

using namespace std::chrono_literals;
using runtime::Error;
using runtime::ErrorCode;
using runtime::success;
using runtime::text_at;

const client::ResourceType restores{"etcd.database.coreos.com", "v1beta2", "etcdrestores", "EtcdRestore", client::Scope::namespaced};

constexpr char other_data_directory[] = "/var/lib/etcd-elsewhere";

class EtcdChangeFault final : public LastingFault {
 public:
  EtcdChangeFault(Scene scene, EtcdOperatorObjects objects, EtcdChange change)
      : scene_(scene), objects_(std::move(objects)), change_(std::move(change)) {}

  Task<Result<void>> inject() override {
    if (change_.ends_backups) {
      if (auto found = co_await scene_.admin.get(etcd_backups, objects_.namespace_name, objects_.backup)) {
        ended_backups_ = found.value()["spec"];
      }
      auto removed = co_await scene_.admin.remove(etcd_backups, objects_.namespace_name, objects_.backup);
      if (!removed && removed.error().code != runtime::ErrorCode::not_found) {
        co_return runtime::wrap(removed.error(), "deleting EtcdBackup " + objects_.backup);
      }
    }
    Json patch;
    if (change_.size) patch["spec"]["size"] = *change_.size;
    if (!change_.version.empty()) patch["spec"]["version"] = change_.version;
    if (change_.paused) patch["spec"]["paused"] = *change_.paused;
    Json status;
    if (change_.edits_identity || change_.approves) {
      auto cluster = co_await scene_.admin.get(etcd_clusters, objects_.namespace_name, objects_.cluster);
      if (!cluster) co_return runtime::wrap(cluster.error(), "reading EtcdCluster " + objects_.cluster);
      status = runtime::find(cluster.value(), {"status"});
    }
    if (change_.edits_identity) {
      patch["spec"]["pod"] = {{"clientPort", 2579}, {"peerPort", 2580}, {"metricsPort", 2582}, {"dataDirectory", other_data_directory}};
      patch["spec"]["TLS"] = runtime::find(status, {"founded", "TLS"}).is_object() ? Json() : Json::object();
    }
    if (change_.approves) {
      approved_ = "r" + std::to_string(runtime::integer_at(status, {"recoveryCount"}) + 1);
      patch["metadata"]["annotations"][annotation_approve] = approved_;
    }
    if (patch.is_null()) co_return success();
    auto changed = co_await scene_.admin.patch(etcd_clusters, objects_.namespace_name, objects_.cluster, client::PatchType::merge, patch);
    if (!changed) co_return runtime::wrap(changed.error(), "changing EtcdCluster " + objects_.cluster);
    co_return success();
  }

  Task<Result<void>> take_back_part() override {
    if (ended_backups_.is_null()) co_return success();
    Json backup = {{"apiVersion", etcd_backups.api_version()}, {"kind", etcd_backups.kind}, {"spec", ended_backups_}};
    backup["metadata"] = {{"name", objects_.backup}, {"namespace", objects_.namespace_name}};
    const auto created = co_await scene_.admin.create(etcd_backups, std::move(backup));
    if (!created && created.error().code != ErrorCode::already_exists) co_return created.error();
    co_return success();
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "etcd";
    confirmation.independent = true;
    auto text = co_await stored(scene_.etcd, etcd_clusters, objects_.namespace_name, objects_.cluster);
    auto object = text ? runtime::parse_json(text.value()) : Result<Json>(text.error());
    if (!object) {
      confirmation.evidence = object.error().message;
      co_return confirmation;
    }
    const std::int64_t size = runtime::integer_at(object.value(), {"spec", "size"});
    const std::string version = text_at(object.value(), {"spec", "version"});
    const bool paused = runtime::bool_at(object.value(), {"spec", "paused"});
    const std::string approved = client::annotation(object.value(), annotation_approve);
    confirmation.confirmed = (!change_.approves || approved == approved_) && size == change_.size.value_or(size) &&
                             (change_.version.empty() || change_.version == version) && paused == change_.paused.value_or(paused);
    confirmation.evidence = "EtcdCluster " + objects_.cluster + " is stored with size " + std::to_string(size) + " and version " + version +
                            (paused ? ", paused" : "") + (change_.approves ? ", and recovery " + approved + " is allowed" : "");
    if (change_.edits_identity) {
      const std::string directory = text_at(object.value(), {"spec", "pod", "dataDirectory"});
      confirmation.confirmed = confirmation.confirmed && directory == other_data_directory;
      confirmation.evidence += ", with its data in " + directory;
    }
    if (!change_.ends_backups) co_return confirmation;
    auto backup = co_await stored(scene_.etcd, etcd_backups, objects_.namespace_name, objects_.backup);
    confirmation.confirmed = confirmation.confirmed && !backup && backup.error().code == ErrorCode::not_found;
    confirmation.evidence += backup ? "; EtcdBackup is still stored" : "; " + backup.error().message;
    co_return confirmation;
  }

 private:
  Scene scene_;
  EtcdOperatorObjects objects_;
  EtcdChange change_;
  std::string approved_;
  Json ended_backups_;  ///< the spec of the EtcdBackup
};

class EtcdRestoreFault final : public LastingFault {
 public:
  EtcdRestoreFault(Scene scene, EtcdOperatorObjects objects, std::string id, std::string into, bool replaces)
      : scene_(scene), objects_(std::move(objects)), into_(std::move(into)), replaces_(replaces) {
    for (const char letter : id) name_ += letter == '_' ? '-' : letter;
  }

  Task<Result<void>> inject() override {
    Json object;
    object["apiVersion"] = restores.api_version();
    object["kind"] = restores.kind;
    object["spec"] = {{"etcdCluster", {{"name", into_}}}, {"backupName", objects_.backup}};
    if (replaces_) {
      client::DeleteOptions plainly;
      auto removed = co_await scene_.admin.remove(restores, objects_.namespace_name, name_, std::move(plainly));
      if (!removed && removed.error().code != runtime::ErrorCode::not_found) {
        co_return runtime::wrap(removed.error(), "deleting EtcdRestore " + name_);
      }
    }
    const std::string wanted = name_;
    for (int number = 2;; ++number) {
      object["metadata"] = {{"name", name_}, {"namespace", objects_.namespace_name}};
      CO_TRY(co_await cluster::write_down(scene_.admin, scene_.driver.existing(),
                                          cluster::undo_of_creation(scene_.driver.existing(), restores, object)));
      auto created = co_await scene_.admin.create(restores, object);
      if (created) co_return success();
      // An earlier EtcdRestore may already have the name.
      if (created.error().code != runtime::ErrorCode::already_exists) {
        co_return runtime::wrap(created.error(), "creating EtcdRestore " + name_);
      }
      name_ = wanted + "-" + std::to_string(number);
    }
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "etcd";
    confirmation.independent = true;
    auto text = co_await stored(scene_.etcd, restores, objects_.namespace_name, name_);
    confirmation.confirmed = text.has_value();
    confirmation.evidence = text ? "EtcdRestore " + name_ + " is stored, into " + into_ : text.error().message;
    co_return confirmation;
  }

 private:
  Scene scene_;
  EtcdOperatorObjects objects_;
  std::string into_;
  bool replaces_;
  std::string name_;
};

class BackupStoreFault final : public Fault {
 public:
  BackupStoreFault(Scene scene, StoreTrouble trouble, Duration slow) : scene_(scene), trouble_(trouble), slow_(slow) {}

  Task<Result<void>> inject() override {
    CO_TRY(at_, co_await find_backup_store(scene_.admin));
    Json wanted = Json::object();
    if (trouble_ == StoreTrouble::slow) wanted["slow"] = runtime::format_go_duration(slow_);
    if (trouble_ == StoreTrouble::silent) wanted["slow"] = "24h";
    wanted["lie"] = trouble_ == StoreTrouble::lying;
    wanted["damage"] = trouble_ == StoreTrouble::damaging;
    wanted["lose"] = trouble_ == StoreTrouble::losing;
    wanted["full"] = trouble_ == StoreTrouble::full;
    wanted["refuse"] = trouble_ == StoreTrouble::refusing;
    wanted["hiccup"] = trouble_ == StoreTrouble::hiccuping;
    wanted["unlist"] = trouble_ == StoreTrouble::unlisted;
    co_return co_await order(wanted);
  }
  bool can_heal() const override { return true; }
  /// The end of the fault does not speed up a request that arrived during it.
  Duration lingers(std::optional<Duration> /*cluster_age*/) const override {
    constexpr Duration backup_time_max = 1min;  // the operator's default
    return trouble_ == StoreTrouble::silent ? backup_time_max : std::min(slow_, backup_time_max);
  }
  Task<Result<void>> heal() override {
    if (at_.address.empty()) co_return success();  // the store was not found
    const Json nothing = Json::object();
    auto healed = co_await order(nothing);
    // A probe object that was stored is no backup; it must not stay in the bucket.
    auto store = co_await open();
    if (healed && store) (void)co_await store.value()->remove(probe_name);
    co_return healed;
  }

  /// Checks the fault as any client of the store would notice it.
  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "S3 API";
    confirmation.independent = true;
    auto store = co_await open();
    if (!store) {
      confirmation.evidence = store.error().message;
      co_return confirmation;
    }
    if (trouble_ == StoreTrouble::unlisted) {
      const auto listed = co_await store.value()->list("");
      confirmation.confirmed = !listed;
      confirmation.evidence = listed ? "its objects are listed" : listed.error().message;
      co_return confirmation;
    }
    const runtime::Instant began = scene_.driver.runtime().now();
    auto put = co_await store.value()->put(probe_name, "probe");
    auto got = co_await store.value()->get(probe_name);
    constexpr int reads_max = 40;
    for (int reads = 0; trouble_ == StoreTrouble::hiccuping && put && got && reads < reads_max; ++reads) {
      got = co_await store.value()->get(probe_name);
    }
    const Duration took = scene_.driver.runtime().now() - began;
    const bool stored = put.has_value(), same = got && got.value() == "probe";
    switch (trouble_) {
      case StoreTrouble::slow: confirmation.confirmed = took >= std::min(slow_, probe_time_max); break;
      case StoreTrouble::silent: confirmation.confirmed = !stored && !got && took >= probe_time_max; break;
      case StoreTrouble::lying:
      case StoreTrouble::damaging: confirmation.confirmed = stored && got && !same; break;
      case StoreTrouble::losing: confirmation.confirmed = stored && !got; break;
      case StoreTrouble::hiccuping: confirmation.confirmed = !stored || !got; break;
      case StoreTrouble::unlisted: break;
      case StoreTrouble::full:
      case StoreTrouble::refusing: confirmation.confirmed = !stored; break;
    }
    const auto said = [](const auto& answer) { return answer ? std::string("acknowledged") : answer.error().message; };
    confirmation.evidence = "a PUT was " + said(put) + ", a GET of it " +
                            (same  ? "gave the same"
                             : got ? "gave something else"
                                   : got.error().message) +
                            ", in " + std::to_string(runtime::seconds(took)) + " s";
    co_return confirmation;
  }

 private:
  static constexpr char probe_name[] = "skidpad-probe";
  static constexpr Duration probe_time_max = 3s;

  Task<Result<void>> order(Json wanted) {
    runtime::HttpClientOptions options;
    options.servers = {at_};
    runtime::HttpClient http(scene_.driver.runtime(), options);
    runtime::HttpRequest request;
    request.method = "POST";
    request.target = "/-/faults";
    request.body = wanted.dump();
    auto answer = co_await http.request(std::move(request));
    if (!answer) co_return answer.error();
    if (answer.value().status != 204) {
      co_return Error(ErrorCode::unavailable, "the object store answers " + std::to_string(answer.value().status));
    }
    co_return success();
  }
  Task<Result<std::unique_ptr<client::ObjectStore>>> open() { return open_backup_store(scene_.driver.runtime(), at_, probe_time_max); }

  Scene scene_;
  StoreTrouble trouble_;
  Duration slow_;
  runtime::Endpoint at_;
};

class DataCorruption final : public LastingFault {
 public:
  DataCorruption(Scene scene, EtcdOperatorObjects objects, std::string data_directory, std::vector<TargetMachine> targets)
      : scene_(scene), objects_(std::move(objects)), data_directory_(std::move(data_directory)), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    client::ListOptions options;
    options.namespace_name = objects_.namespace_name;
    options.label_selector = "etcd_cluster=" + objects_.cluster;
    auto pods = co_await scene_.admin.list_all(client::types::pods, std::move(options));
    if (!pods) co_return pods.error();
    for (const TargetMachine& target : targets_) {
      for (const client::ObjectPointer& pod : pods.value().items) {
        if (text_at(*pod, {"spec", "nodeName"}) != target.name) continue;
        const std::string path = data_directory_ + "/" + objects_.namespace_name + "/" + objects_.cluster + "/" + client::name_of(*pod) +
                                 "/member/wal/" + first_log;
        auto damaged = co_await damage(target.name, path);
        if (!damaged) co_return runtime::wrap(damaged.error(), target.name + ":" + path);
      }
    }
    co_return success();
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "disk";
    confirmation.independent = true;  // written through one request, read through another
    confirmation.confirmed = !damaged_.empty();
    for (const auto& [where, expected] : damaged_) {
      auto bytes = co_await scene_.driver.machines().read_file(where.first, where.second);
      const bool there = bytes && expected.first < bytes.value().size() && bytes.value()[expected.first] == expected.second;
      confirmation.confirmed = confirmation.confirmed && there;
      confirmation.evidence += (confirmation.evidence.empty() ? "" : "; ") + where.first + ":" + where.second + " byte " +
                               std::to_string(expected.first) + (there ? " is altered" : " is not");
    }
    co_return confirmation;
  }

 private:
  static constexpr char first_log[] = "0000000000000000-0000000000000000.wal";

  /// Damages the payload of an entry, so that its checksum is certainly wrong: a damaged length could pass for a torn write.
  Task<Result<void>> damage(std::string machine, std::string path) {
    auto bytes = co_await scene_.driver.machines().read_file(machine, path);
    if (!bytes) co_return bytes.error();
    const std::size_t at = bytes.value().find("traffic/");
    if (at == std::string::npos) co_return Error(ErrorCode::not_found, "no entry of the traffic in it");
    bytes.value()[at] = static_cast<char>(bytes.value()[at] ^ 1);
    damaged_[std::pair(machine, path)] = std::pair(at, bytes.value()[at]);
    client::machines::MachineFile file;
    file.path = path;
    file.content = std::move(bytes.value());
    file.mode = 0600;
    auto listed = co_await scene_.driver.machines().processes(machine);
    if (!listed) co_return listed.error();
    auto written = co_await scene_.driver.machines().write_file(machine, std::move(file));
    if (!written) co_return written.error();
    for (const client::machines::MachineProcess& process : listed.value()) {
      const bool is_etcd = !process.argv.empty() && runtime::file_name(process.argv.front()) == "etcd";
      if (!is_etcd) continue;
      auto killed = co_await scene_.driver.machines().signal_process(machine, process, 9);
      if (!killed) co_return killed.error();
    }
    co_return success();
  }

  Scene scene_;
  EtcdOperatorObjects objects_;
  std::string data_directory_;
  std::vector<TargetMachine> targets_;
  std::map<std::pair<std::string, std::string>, std::pair<std::size_t, char>> damaged_;
};

}  // namespace

std::unique_ptr<Fault> make_etcd_change(Scene scene, EtcdOperatorObjects objects, EtcdChange change) {
  return std::make_unique<EtcdChangeFault>(scene, std::move(objects), std::move(change));
}

std::unique_ptr<Fault> make_etcd_restore(Scene scene, EtcdOperatorObjects objects, std::string id, std::string into, bool replaces) {
  return std::make_unique<EtcdRestoreFault>(scene, std::move(objects), std::move(id), std::move(into), replaces);
}

std::unique_ptr<Fault> make_backup_store_fault(Scene scene, StoreTrouble trouble, Duration slow) {
  return std::make_unique<BackupStoreFault>(scene, trouble, slow);
}

std::unique_ptr<Fault> make_data_corruption(Scene scene, EtcdOperatorObjects objects, std::string data_directory,
                                            std::vector<TargetMachine> targets) {
  return std::make_unique<DataCorruption>(scene, std::move(objects), std::move(data_directory), std::move(targets));
}

Task<Result<std::string>> stored(client::EtcdClient& etcd, const client::ResourceType& type, std::string namespace_name, std::string name) {
  const std::string key = "/registry/" + type.group + "/" + type.plural + "/" + namespace_name + "/" + name;
  auto read = co_await etcd.get(key);
  if (!read) co_return read.error();
  if (!read.value()) co_return Error(ErrorCode::not_found, key + " is not there");
  co_return std::move(read.value()->value);
}

std::optional<Objection> check_etcd_size(std::uint32_t size, const Circumstances& it) {
  const std::size_t workers = it.nodes.at(Role::worker).size();
  if (size % 2 == 0) {
    return Objection{"size", std::to_string(size) + " members tolerate no more failures than one fewer; expected an odd number"};
  }
  if (size > workers) return Objection{"size", "each member needs a worker of its own; expected at most " + std::to_string(workers)};
  return std::nullopt;
}

std::optional<Objection> needs_operator(const Circumstances& it) {
  if (it.controllers.contains("etcd_operator")) return std::nullopt;
  return Objection{"kind", "there is no cluster of the etcd operator; expected controllers.etcd_operator"};
}

std::optional<Objection> needs_backups(const Circumstances& it) {
  if (auto found = needs_operator(it)) return found;
  if (it.etcd_backups) return std::nullopt;
  return Objection{"kind", "there are no backups; expected controllers.etcd_operator.backup_every"};
}

namespace {

const EtcdOperatorObjects objects{cluster::managed_etcd_namespace, cluster::managed_etcd_cluster, cluster::managed_etcd_backup};

std::optional<Objection> check_change(const Circumstances& it) {
  if (auto found = needs_operator(it)) return found;
  const language::Settings& asked = it.settings;
  const auto size = asked.count("size");
  if (!size && !asked.has("version") && !asked.has("paused") && !asked.has("backups") && !asked.flag("approve") &&
      !asked.flag("identity")) {
    return Objection{"", "changes nothing; expected `size`, `version`, `paused`, `backups`, `approve` or `identity`"};
  }
  if (asked.flag("backups")) {
    return Objection{"backups", "cannot enable backups; expected false, or controllers.etcd_operator.backup_every"};
  }
  if (auto found = check_etcd_size(size.value_or(1), it)) return found;
  return asked.has("backups") ? needs_backups(it) : std::nullopt;
}

const std::array troubles{
    language::Word<StoreTrouble>{StoreTrouble::slow, "slow", "responses are delayed by `delay`"},
    language::Word<StoreTrouble>{StoreTrouble::lying, "lying", "reads return corrupt data"},
    language::Word<StoreTrouble>{StoreTrouble::damaging, "damaging", "objects are corrupted when they are stored"},
    language::Word<StoreTrouble>{StoreTrouble::losing, "losing", "writes are acknowledged but not stored"},
    language::Word<StoreTrouble>{StoreTrouble::full, "full", "writes fail for lack of space"},
    language::Word<StoreTrouble>{StoreTrouble::refusing, "refusing", "all credentials are rejected"},
    language::Word<StoreTrouble>{StoreTrouble::silent, "silent", "requests get no response"},
    language::Word<StoreTrouble>{StoreTrouble::hiccuping, "hiccuping", "a few requests for objects fail, the next few succeed, and so on"},
    language::Word<StoreTrouble>{StoreTrouble::unlisted, "unlisted", "it serves objects, but fails to list them"},
};

std::optional<Objection> check_store(const Circumstances& it) {
  if (auto found = needs_backups(it)) return found;
  if ((it.settings.text("trouble") == "slow") == it.settings.has("delay")) return std::nullopt;
  return Objection{"delay", "is for a store that is slow; expected `trouble: slow` and `delay` together"};
}

}  // namespace

namespace types {

FaultType change_etcd() {
  return {
      .word = "change_etcd",
      .about =
          "an administrator's action: the etcd operator's cluster is resized, upgraded, reconfigured or paused, its backups are disabled, "
          "or its recovery is approved",
      .witness = "the object as stored in etcd",
      .keys =
          {Key{"size", Need::optional, "new number of voting members: 1, 3, 5 or 7", language::CountRule{1, 7}},
           Key{"version", Need::optional,
               "new etcd version; or `next` (the next available release), `missing` (one that no registry has) or `first` (the initial "
               "one)",
               language::etcd_version_rule()},
           Key{"paused", Need::optional, "whether the operator stops changing the cluster", language::FlagRule{}},
           Key{"backups", Need::optional, "false: it is no longer backed up", language::FlagRule{}},
           Key{"approve", Need::optional, "whether the next recovery is approved", language::FlagRule{}, false},
           Key{"identity", Need::optional,
               "true: its spec gets other ports and another data directory, and TLS is toggled; a running cluster has to ignore all that",
               language::FlagRule{}, false}},
      .needs_in_cluster = "the etcd operator",
      .default_controller = "etcd_operator",
      .effects = {history::Effect::member_hit, history::Effect::etcd_changed},
      .object = check_change,
      .make = [](Order order) {
    const language::Settings& asked = order.settings;
    EtcdChange change{asked.count("size"),  asked.text("version"), asked.get<bool>("paused"),
                      asked.has("backups"), asked.flag("approve"), asked.flag("identity")};
    return make_etcd_change(order.scene, objects, std::move(change));
  }};
}

FaultType restore_etcd() {
  return {
      .word = "restore_etcd",
      .about = "an administrator's action: the newest backup is restored, to the same cluster or to a new one",
      .witness = "the object as stored in etcd",
      .keys = {Key{"into", Need::optional,
                   "name of a new cluster; the same cluster when absent. Traffic whose member is down may reach the new cluster by mistake",
                   language::name_rule()},
               Key{"replace", Need::optional,
                   "true: an earlier EtcdRestore of the same name is deleted first, as by `kubectl replace --force`; otherwise this one "
                   "gets another name",
                   language::FlagRule{}}},
      .needs_in_cluster = "the etcd operator",
      .default_controller = "etcd_operator",
      .effects = {history::Effect::member_hit, history::Effect::restore_asked},
      .object = needs_backups,
      .make = [](Order order) {
    const std::string into = order.settings.text("into");
    return make_etcd_restore(order.scene, objects, order.name.value_or("restore"), into.empty() ? objects.cluster : into,
                             order.settings.flag("replace"));
  }};
}

FaultType backup_store() {
  return {.word = "backup_store",
          .about = "the object store for backups is slow, corrupts or loses objects, is full, rejects requests or does not respond",
          .witness = "a request to the object store",
          .lasts = Lasts::always_for_a_time,
          .overlap = Overlap::refused_in_the_cluster,
          .keys = {Key{"trouble", Need::required, "what is wrong with it", language::one_of(troubles)},
                   Key{"delay", Need::optional, "delay of each answer, if it is slow", language::SpanRule{}}},
          .needs_in_cluster = "the etcd operator",
          .default_controller = "etcd_operator",
          .effects = {history::Effect::member_hit, history::Effect::backups_troubled},
          .object = check_store,
          .make = [](Order order) {
    const auto delay = order.settings.span("delay");
    return make_backup_store_fault(order.scene, language::meaning(troubles, order.settings.text("trouble")),
                                   delay ? order.resolved(*delay) : Duration::zero());
  }};
}

FaultType corrupt_data() {
  return {.word = "corrupt_data",
          .about = "a bit flips in the member's log, and its process has to read the log again",
          .witness = "the files on the node",
          .needs = driver::Capability::signal_processes,
          .needs_in_cluster = "the etcd operator",
          .default_controller = "etcd_operator",
          .effects = {history::Effect::member_hit, history::Effect::member_damaged},
          .object = needs_operator,
          .make = [](Order order) {
    return make_data_corruption(order.scene, objects, cluster::managed_etcd_data_directory, std::move(order.targets));
  }};
}

}  // namespace types

}  // namespace skidpad::fault
