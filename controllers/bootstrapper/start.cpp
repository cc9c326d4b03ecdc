#include "controllers/bootstrapper/start.hpp"

#include "controllers/bootstrapper/etcd_pivot.hpp"
#include "controllers/bootstrapper/lease_handover.hpp"
#include "controllers/bootstrapper/pivot_gate.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::controllers::bootstrapper {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Instant;
using runtime::Runtime;
using runtime::success;

namespace {

constexpr char done_file[] = "/.bootstrapped";

class Start {
 public:
  Start(Runtime& runtime, const StartOptions& options, const Assets& assets)
      : runtime_(runtime), options_(options), assets_(assets), client_(runtime, assets.bootstrap_admin, client_options()) {}

  static client::ClientOptions client_options() {
    client::ClientOptions options;
    options.user_agent = "skidpad-bootstrap";
    options.request_timeout = std::chrono::seconds(10);
    return options;
  }

  Task<Result<void>> bring_up() {
    const runtime::WallTime begun = runtime_.wall_now();  // what nodes say from now on they say through our API server
    auto serving = co_await wait_for_api();
    if (!serving) co_return serving.error();
    runtime_.log().info("temporary_api_serves");
    auto ours = co_await is_this_cluster();
    if (!ours) co_return ours;
    auto found = co_await find_etcd_again();
    if (!found) co_return found;
    CreateOptions creating;
    creating.strict = options_.strict;
    creating.poll_interval = options_.poll_interval;
    creating.served_timeout = options_.served_timeout;
    std::vector<std::string> failures;
    auto created = co_await create_objects(client_, assets_.objects, creating, failures);
    for (const std::string& failure : failures) runtime_.log().error("object_not_created", {{"error", failure}});
    if (!created) co_return created.error();
    runtime_.log().info("objects_created", {{"failures", failures.size()}});
    if (!options_.boot_etcd.empty()) {
      EtcdPivotOptions moving;
      moving.boot_manifest = options_.boot_etcd;
      moving.poll_interval = std::min<Duration>(options_.poll_interval, std::chrono::seconds(1));
      EtcdPivot etcd(client_, assets_, std::move(moving));
      auto moved = co_await etcd.run();
      if (!moved) co_return moved.error();
    }
    auto pivoted = co_await wait_for_pivot(begun);
    if (!pivoted) co_return pivoted.error();
    if (!failures.empty()) {
      Error some(ErrorCode::invalid, std::to_string(failures.size()) + " objects could not be created, the first: " + failures.front());
      co_return some;
    }
    co_return success();
  }

 private:
  Task<Result<void>> wait_for_api() {
    const Instant due = runtime_.now() + options_.api_timeout;
    for (;;) {
      auto ready = co_await client_.raw("GET", "/readyz");
      if (ready) co_return success();
      if (runtime_.now() >= due) {
        Error late(ErrorCode::timeout, "the temporary API server does not serve after " + runtime::format_go_duration(options_.api_timeout) + ": " + ready.error().message);
        co_return late;
      }
      co_await runtime_.sleep_for(options_.poll_interval);
    }
  }

  /// An etcd that served another cluster before would be mixed with this one, since what is there counts as created.
  Task<Result<void>> is_this_cluster() {
    const Instant due = runtime_.now() + options_.api_timeout;
    auto secret = co_await client_.get(client::types::secrets, "kube-system", "kube-controller-manager");
    while (!secret && secret.error().code != ErrorCode::not_found && runtime_.now() < due) {
      co_await runtime_.sleep_for(options_.poll_interval);
      secret = co_await client_.get(client::types::secrets, "kube-system", "kube-controller-manager");
    }
    if (!secret && secret.error().code == ErrorCode::not_found) co_return success();
    if (!secret) co_return secret.error();
    if (runtime::text_at(secret.value(), {"data", "ca.crt"}) == runtime::base64_encode(assets_.secrets.at("ca.crt"))) co_return success();
    Error other(ErrorCode::invalid, "etcd holds another cluster: its CA is not that of " + options_.asset_directory + "/tls/ca.crt; nothing was created");
    co_return other;
  }

  /// The temporary API server knows etcd's new addresses already.
  Task<Result<void>> find_etcd_again() {
    if (assets_.etcd_servers.empty()) co_return success();
    const auto change = [this](Json& apiservers) {
      ask_etcd_at(apiservers, assets_.etcd_servers);
      return true;
    };
    CO_TRY(co_await client_.update_with_retry(client::types::daemon_sets, "kube-system", "kube-apiserver", change));
    co_return success();
  }

  Task<Result<void>> wait_for_pivot(runtime::WallTime begun) {
    PivotGate gate(client_, begun);
    const Instant due = runtime_.now() + options_.pivot_timeout;
    std::string told;
    for (;;) {
      auto missing = co_await gate.missing();
      const std::string what = missing ? missing.value() : missing.error().message;
      if (missing && what.empty()) co_return success();
      if (what != told) runtime_.log().info("pivot_waits", {{"for", what}});
      told = what;
      if (runtime_.now() >= due) {
        Error late(ErrorCode::timeout, "the control plane does not host itself after " + runtime::format_go_duration(options_.pivot_timeout) + ": " + what);
        co_return late;
      }
      co_await runtime_.sleep_for(options_.poll_interval);
    }
  }

  Runtime& runtime_;
  const StartOptions& options_;
  const Assets& assets_;
  client::KubernetesClient client_;
};

/// The temporary control plane listens on the address that the assets were made for.
Result<void> is_the_first_node(Runtime& runtime, const Assets& assets) {
  runtime::ListenOptions any_port;
  any_port.at.address = host_of(assets.bootstrap_admin.servers.front());
  const auto listener = runtime.network().listen(any_port);
  if (listener) return success();
  return Error(ErrorCode::invalid, "the assets are for the machine with the address " + any_port.at.address + ", not for this one; nothing was changed");
}

/// The temporary control plane stays until this is written: without it the next run begins anew, and would bring that plane back.
Task<Result<void>> note_done(Runtime& runtime, const std::string& path, const StartOptions& options) {
  const Instant due = runtime.now() + options.pivot_timeout;
  for (;;) {
    auto noted = runtime.disk().write_atomically(path, "the control plane hosts itself\n");
    if (noted || runtime.now() >= due) co_return noted;
    co_await runtime.sleep_for(options.poll_interval);
  }
}

/// Of a control plane that was brought up from these assets before.
Task<Result<void>> still_serves(Runtime& runtime, std::string asset_directory) {
  CO_TRY(client::Kubeconfig admin, client::load_kubeconfig(runtime.disk(), asset_directory + "/auth/kubeconfig-bootstrap"));
  admin.servers = {"https://" + host_of(admin.servers.front()) + ":" + std::to_string(apiserver_port)};
  admin.certificate_pem = admin.key_pem = "";  // it may have run out since, and nobody needs one for this question
  client::KubernetesClient client(runtime, admin, Start::client_options());
  auto ready = co_await client.raw("GET", "/readyz");
  if (ready) co_return success();
  Error used(ErrorCode::invalid, asset_directory + " was used already, and the API server of this node does not serve: " + ready.error().message +
                                     "; its checkpoints bring it back, if need be after skidpad-bootstrap renew-certificates on each control-plane machine; where they are lost, too, recover into a new directory");
  co_return used;
}

}  // namespace

std::map<std::string, std::pair<std::string, unsigned>> TemporaryPods::files() const {
  std::map<std::string, std::pair<std::string, unsigned>> files;
  for (const auto& [name, content] : assets_.secrets) files[options_.secrets_directory + "/" + name] = {content, 0600};
  for (const auto& [name, text] : assets_.bootstrap_manifests) files[options_.manifest_directory + "/" + name] = {text, 0644};
  return files;
}

Result<std::set<std::string>> TemporaryPods::read_journal() const {
  std::set<std::string> ours;
  const auto text = disk_.read(journal_path());
  if (!text && text.error().code == ErrorCode::not_found) return ours;
  if (!text) return text.error();
  const auto journal = runtime::parse_json(text.value());
  if (!journal) return runtime::wrap(journal.error(), journal_path());
  for (const Json& path : runtime::list_at(journal.value(), {"files"})) ours.insert(path.get<std::string>());
  return ours;
}

Result<void> TemporaryPods::place() {
  TRY(const std::set<std::string> ours, read_journal());
  const auto wanted = files();
  for (const auto& [path, file] : wanted) {
    if (disk_.exists(path) && !ours.contains(path)) return Error(ErrorCode::already_exists, path + " is there and not from here; nothing was changed");
  }
  Json journal = {{"files", Json::array()}};
  for (const auto& [path, file] : wanted) journal["files"].push_back(path);
  TRY(disk_.write_atomically(journal_path(), journal.dump(2) + "\n", 0600));
  TRY(disk_.make_directories(options_.secrets_directory, 0700));
  TRY(disk_.make_directories(options_.manifest_directory));
  // Secrets before the manifests that need them.
  for (const bool manifests : {false, true}) {
    for (const auto& [path, file] : wanted) {
      if ((runtime::parent_path(path) == options_.manifest_directory) != manifests) continue;
      if (ours.contains(path)) {
        TRY(disk_.write_atomically(path, file.first, file.second));
      } else {
        auto created = disk_.create_exclusively(path, file.first, file.second);
        if (created) continue;
        if (created.error().code != ErrorCode::already_exists) return created;  // a part of it may be there, which is ours
        // Somebody was quicker since the look above: his file must not be in our journal.
        Json without = {{"files", Json::array()}};
        for (const Json& listed : journal["files"]) {
          if (listed != path) without["files"].push_back(listed);
        }
        TRY(disk_.write_atomically(journal_path(), without.dump(2) + "\n", 0600));
        return created;
      }
    }
  }
  return success();
}

Result<void> TemporaryPods::take_away() {
  TRY(const std::set<std::string> ours, read_journal());
  for (const bool manifests : {true, false}) {
    for (const std::string& path : ours) {
      if ((runtime::parent_path(path) == options_.manifest_directory) != manifests) continue;
      TRY(disk_.remove_if_there(path));
    }
  }
  const auto left = disk_.list(options_.secrets_directory);
  if (left && left.value().empty()) {
    TRY(disk_.remove_recursively(options_.secrets_directory));
  }
  TRY(disk_.remove_if_there(journal_path()));
  return success();
}

Task<Result<void>> start_control_plane(Runtime& runtime, StartOptions options) {
  runtime::Disk& disk = runtime.disk();
  const std::string done = options.asset_directory + done_file;
  const Assets nothing;
  TemporaryPods left(disk, options, nothing);
  if (disk.exists(done)) {
    // Killed after the pivot and before the end, or simply run again.
    auto taken = left.take_away();
    if (!taken || options.supervised) co_return taken;
    co_return co_await still_serves(runtime, options.asset_directory);
  }
  auto assets = read_assets(disk, options.asset_directory);
  const Result<void> usable = assets ? is_the_first_node(runtime, assets.value()) : Result<void>(assets.error());
  if (!usable) {
    (void)left.take_away();  // of an earlier run with better assets
    co_return usable.error();
  }
  TemporaryPods pods(disk, options, assets.value());
  if (auto placed = pods.place(); !placed) {
    (void)pods.take_away();  // what an earlier run left, or the first half of this one
    co_return placed.error();
  }
  Result<void> result = success();
  bool stopped = false;
  try {
    Start start(runtime, options, assets.value());
    auto bringing_up = start.bring_up();
    result = co_await bringing_up;
    if (result) result = co_await note_done(runtime, done, options);
  } catch (const runtime::Cancelled&) {
    stopped = true;
  }
  if (stopped) {
    (void)pods.take_away();
    throw runtime::Cancelled();
  }
  const Result<void> taken = pods.take_away();
  runtime.log().info("temporary_control_plane_removed", {{"complete", taken.has_value()}});
  if (result && !taken) result = taken;
  const auto admin = client::load_kubeconfig(disk, options.asset_directory + "/auth/kubeconfig");
  if (result && admin) {
    client::KubernetesClient client(runtime, admin.value(), Start::client_options());
    const std::string host = host_of(assets.value().bootstrap_admin.servers.front());
    const runtime::Endpoint manager{host, bootstrap_manager_port}, scheduler{host, bootstrap_scheduler_port};
    runtime::TaskGroup handovers(co_await runtime::CurrentStop());
    handovers.spawn("manager", hand_over_lease(client, "kube-controller-manager", manager));
    handovers.spawn("scheduler", hand_over_lease(client, "kube-scheduler", scheduler));
    co_await handovers.join();
  }
  co_return result;
}

}  // namespace skidpad::controllers::bootstrapper
