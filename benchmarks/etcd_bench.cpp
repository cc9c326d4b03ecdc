// An etcd that runs itself, on this host, with the real etcd and fast timers: how long from the loss of two of three members' disks to
// three voters again, how long a backup of 100 MB takes until it counts, what the operator costs while nothing happens, and whether
// clusters that hang delay the others.
#include <benchmark/benchmark.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <filesystem>
#include <fstream>

#include "controllers/etcd_operator/model.hpp"
#include "controllers/etcd_operator/snapshot_file.hpp"
#include "fakes/etcd/etcd.hpp"
#include "harness/cli/installation.hpp"
#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/kubernetes/testing/small_api.hpp"
#include "harness/client/object_store/object_store.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad {
namespace {

namespace fs = std::filesystem;
using namespace std::chrono_literals;
using runtime::Result;
using runtime::Task;

std::string skidpad_path() { return fs::path(cli::find_installation().bin_directory).parent_path() / "skidpad"; }

std::string new_folder(const std::string& in = "/tmp") {
  std::string place = in + "/skidpad-bench-XXXXXX";
  return ::mkdtemp(place.data());
}

/// The result.json of one run, or null.
Json run_scenario(const std::string& name, const std::string& folder) {
  const std::string program = skidpad_path();
  const pid_t child = ::fork();
  if (child == 0) {
    ::dup2(2, 1);  // standard output is the benchmark's own
    ::execl(program.c_str(), program.c_str(), "run", name.c_str(), "--driver=process", "--quiet", ("--out=" + folder + "/run").c_str(), nullptr);
    ::_exit(127);
  }
  int status = 0;
  ::waitpid(child, &status, 0);
  std::ifstream file(folder + "/run/result.json");
  if (!file || !WIFEXITED(status) || WEXITSTATUS(status) != 0) return nullptr;
  return Json::parse(file, nullptr, false);
}

void quorum_loss(benchmark::State& state) {
  const std::string folder = new_folder();
  for (auto _ : state) {
    const Json result = run_scenario("managed-etcd-quorum-destroyed", folder);
    if (!result.is_object()) {
      state.SkipWithError("the scenario did not pass");
      break;
    }
    state.SetIterationTime(result.at("recovery_seconds").get<double>());
    state.counters["outage_seconds"] = result.at("restores").at(0).at("recovery_time_seconds").get<double>();
  }
  fs::remove_all(folder);
}
BENCHMARK(quorum_loss)->UseManualTime()->Iterations(1)->Unit(benchmark::kMillisecond);

constexpr std::uint16_t etcd_port = 23790, peer_port = 23800, store_port = 23900;
constexpr int values = 100;
constexpr std::size_t value_bytes = 1'000'000;

struct Backup {
  double seconds = 0;
  double mib = 0;
};

std::unique_ptr<runtime::Process> start(runtime::Runtime& runtime, const std::string& executable, std::vector<std::string> arguments) {
  runtime::ProcessSpec spec;
  spec.executable = executable;
  spec.arguments = std::move(arguments);
  auto process = runtime.processes().spawn(std::move(spec));
  return process ? std::move(process.value()) : nullptr;
}

Task<Result<void>> fill(runtime::Runtime& runtime, client::EtcdClient& etcd) {
  for (int number = 0; number < values; ++number) {
    client::PutRequest request("key-" + std::to_string(number), std::string(value_bytes, static_cast<char>('a' + number % 26)));
    auto put = co_await etcd.put(std::move(request));
    for (int tries = 0; !put && number == 0 && tries < 100; ++tries) {  // it is only just starting
      co_await runtime.sleep_for(100ms);
      client::PutRequest again("key-0", "");
      put = co_await etcd.put(std::move(again));
    }
    if (!put) co_return put.error();
  }
  co_return runtime::success();
}

/// As the operator takes one: snapshot, its hash, stored, read back, both hashes again.
Task<Result<Backup>> back_up(runtime::Runtime& runtime, std::string folder) {
  client::EtcdClientOptions options;
  options.endpoints = {runtime::Endpoint{"127.0.0.1", etcd_port}};
  options.request_timeout = 60s;
  client::EtcdClient etcd(runtime, std::move(options));
  CO_TRY(co_await fill(runtime, etcd));
  client::S3Options s3;
  s3.endpoint = "http://127.0.0.1:" + std::to_string(store_port);
  s3.bucket = "backups";
  s3.credentials.access_key_id = "key";
  s3.credentials.secret_access_key = "secret";
  auto store = co_await client::open_s3(runtime, std::move(s3));
  if (!store) co_return store.error();
  const runtime::Instant began = runtime.now();
  const std::string path = folder + "/snapshot.db";
  const runtime::Endpoint member{"127.0.0.1", etcd_port};
  auto size = co_await etcd.save_snapshot(member, path);
  if (!size) co_return size.error();
  auto bytes = runtime.disk().read(path);
  if (!bytes) co_return bytes.error();
  CO_TRY(controllers::etcd_operator::check_snapshot(bytes.value()));
  const std::string hash = runtime::to_hex(runtime::sha256(bytes.value()));
  CO_TRY(co_await store.value()->put("snapshot.db", std::move(bytes.value())));
  auto again = co_await store.value()->get("snapshot.db");
  if (!again) co_return again.error();
  CO_TRY(controllers::etcd_operator::check_snapshot(again.value(), hash));
  Backup backup;
  backup.seconds = runtime::seconds(runtime.now() - began);
  backup.mib = static_cast<double>(size.value()) / (1 << 20);
  co_return backup;
}

void backup_of_100_mb(benchmark::State& state) {
  const std::string folder = new_folder();
  const auto url = [](std::uint16_t port) { return "http://127.0.0.1:" + std::to_string(port); };
  for (auto _ : state) {
    runtime::RealRuntime runtime;
    const auto etcd = start(runtime, cli::find_etcd(), {"--data-dir=" + folder + "/etcd", "--listen-client-urls=" + url(etcd_port), "--advertise-client-urls=" + url(etcd_port),
                                                       "--listen-peer-urls=" + url(peer_port), "--initial-advertise-peer-urls=" + url(peer_port),
                                                       "--initial-cluster=default=" + url(peer_port)});
    const auto store = start(runtime, fs::path(skidpad_path()).parent_path() / "fakes/object-store",
                             {"--listen=127.0.0.1:" + std::to_string(store_port), "--data-dir=" + folder + "/store", "--bucket=backups", "--access-key-id=key", "--secret-access-key=secret"});
    const auto backup = runtime.run_until_complete(back_up(runtime, folder));
    for (const auto& process : {etcd.get(), store.get()}) {
      if (process != nullptr) process->signal(runtime::Signal::kill);
    }
    if (!backup) {
      state.SkipWithError(backup.error().message.c_str());
      break;
    }
    state.SetIterationTime(backup.value().seconds);
    state.counters["mib"] = backup.value().mib;
  }
  fs::remove_all(folder);
}
BENCHMARK(backup_of_100_mb)->UseManualTime()->Iterations(1)->Unit(benchmark::kMillisecond);

// --- 100 clusters at rest ---

constexpr int cluster_count = 100, member_count = 3;
constexpr int hanging_count = 50;   // the first ones, in the second half of the benchmark
constexpr auto poll_interval = 8s;  // the operator's default
constexpr std::uint16_t api_port = 46443;

/// Shared with the process that plays the world around the operator.
struct World {
  std::atomic<bool> ready = false;
  std::atomic<std::uint64_t> api_calls = 0;
  std::atomic<std::ptrdiff_t> running = 0;   ///< clusters whose status lists all members as ready
  std::atomic<double> delay_seconds = 0;     ///< the longest that a cluster which does not hang was overdue
};

std::string address_of(int cluster, int member) { return "127.1." + std::to_string(cluster + 1) + "." + std::to_string(member + 1); }
std::string member_name(int cluster, int member) { return "c" + std::to_string(cluster) + "-" + std::to_string(member); }

Task<void> run_member(runtime::Runtime& runtime, std::string folder, int cluster, int member) {
  const std::string name = member_name(cluster, member), address = address_of(cluster, member);
  std::string initial;
  for (int other = 0; other < member_count; ++other) initial += (other == 0 ? "" : ",") + member_name(cluster, other) + "=http://" + address_of(cluster, other) + ":2380";
  std::vector<std::string> arguments = {"--name=" + name, "--data-dir=" + folder + "/" + name, "--initial-cluster=" + initial, "--heartbeat-interval=1000"};
  // They share one runtime, so they draw the same random numbers: equal timeouts would split every vote.
  arguments.push_back("--election-timeout=" + std::to_string(8000 + 2500 * member));
  for (const char* flag : {"--listen-client-urls=", "--advertise-client-urls="}) arguments.push_back(flag + ("http://" + address + ":2379"));
  for (const char* flag : {"--listen-peer-urls=", "--initial-advertise-peer-urls="}) arguments.push_back(flag + ("http://" + address + ":2380"));
  (void)co_await fakes::etcd::etcd_main(runtime, std::move(arguments));
}

/// The objects of a running cluster, as the operator left them.
Task<void> describe_cluster(runtime::Runtime& runtime, client::testing::SmallApi& api, int cluster) {
  client::EtcdClientOptions options;
  options.endpoints = {runtime::Endpoint{address_of(cluster, 0), 2379}};
  client::EtcdClient etcd(runtime, std::move(options));
  auto read = co_await etcd.get("k");
  for (int tries = 0; !read && tries < 600; ++tries) {
    co_await runtime.sleep_for(100ms);
    read = co_await etcd.get("k");
  }
  auto list = co_await etcd.member_list();
  if (!list) co_return;
  char id[32];
  std::snprintf(id, sizeof id, "%llx", static_cast<unsigned long long>(list.value().header.cluster_id));
  const std::string name = "c" + std::to_string(cluster);
  Json object = {{"metadata", {{"name", name}, {"namespace", "default"}}}, {"spec", {{"size", member_count}, {"version", "3.4.23"}}}};
  object["status"] = {{"clusterID", id}, {"nextMember", member_count}, {"phase", "Running"}};
  for (int member = 0; member < member_count; ++member) {
    const std::string own = member_name(cluster, member), address = address_of(cluster, member);
    Json node = {{"metadata", {{"name", "host-" + own}}}};
    node["status"]["conditions"] = Json::array({{{"type", "Ready"}, {"status", "True"}}});
    node["status"]["addresses"] = Json::array({{{"type", "InternalIP"}, {"address", address}}});
    api.put(client::types::nodes, std::move(node));
    Json pod = {{"metadata", {{"name", own}, {"namespace", "default"}, {"labels", {{"app", "etcd"}, {"etcd_cluster", name}}}}}, {"status", {{"phase", "Running"}}}};
    pod["metadata"]["annotations"] = {{"etcd.version", "3.4.23"}, {"etcd.database.coreos.com/host", "host-" + own}, {"etcd.database.coreos.com/address", address}};
    api.put(client::types::pods, std::move(pod));
    object["status"]["memberRecords"].push_back({{"name", own}, {"host", "host-" + own}, {"address", address}, {"seed", member == 0}, {"voter", true}});
  }
  api.put(controllers::etcd_operator::types::clusters, std::move(object));
}

/// Models of etcd on real sockets, for the clusters from `first` to before `end`. Until killed.
Task<void> run_clusters(runtime::Runtime& runtime, std::string folder, int first, int end) {
  runtime::TaskGroup group(runtime.stop());
  for (int cluster = first; cluster < end; ++cluster) {
    for (int member = 0; member < member_count; ++member) group.spawn("etcd", run_member(runtime, folder, cluster, member));
  }
  co_await group.join();
}

/// An API server in memory and the clusters that never hang, in one process beside the operator's. Until killed.
Task<void> play_world(runtime::Runtime& runtime, std::string folder, World& world) {
  client::testing::SmallApi api;
  const client::ResourceType& clusters = controllers::etcd_operator::types::clusters;
  std::map<std::string, runtime::Instant, std::less<>> read_at;  // by path: each reconcile begins by reading its cluster
  for (int cluster = hanging_count; cluster < cluster_count; ++cluster) read_at[clusters.path("default") + "/c" + std::to_string(cluster)] = runtime.now();
  api.refuse = [&](const runtime::HttpRequest& request) {
    ++world.api_calls;
    for (const auto& [path, at] : read_at) world.delay_seconds = std::max(world.delay_seconds.load(), runtime::seconds(runtime.now() - at - poll_interval));
    if (const auto read = read_at.find(request.path()); read != read_at.end()) read->second = runtime.now();
    world.running = std::ranges::count_if(api.all(clusters), [](const auto& each) { return runtime::list_at(each.second, {"status", "members", "ready"}).size() == member_count; });
    return 0;
  };
  const auto serve = [](runtime::Runtime& runtime, client::testing::SmallApi& api) -> Task<void> { (void)co_await api.serve(runtime, api_port, "127.0.0.1"); };
  runtime::TaskGroup group(runtime.stop());
  group.spawn("api", serve(runtime, api));
  group.spawn("clusters", run_clusters(runtime, folder, hanging_count, cluster_count));
  runtime::TaskGroup descriptions(runtime.stop());
  for (int cluster = 0; cluster < cluster_count; ++cluster) descriptions.spawn("describe", describe_cluster(runtime, api, cluster));
  co_await descriptions.join();
  world.ready = true;
  co_await group.join();
}

/// User and system time of a process so far.
double cpu_seconds(pid_t process) {
  std::ifstream file("/proc/" + std::to_string(process) + "/stat");
  std::string field;
  double ticks = 0;
  for (int number = 1; number <= 15 && file >> field; ++number) {
    if (number >= 14) ticks += std::stod(field);
  }
  return ticks / static_cast<double>(::sysconf(_SC_CLK_TCK));
}

template <class Run>
pid_t start_quietly(Run run) {
  const pid_t child = ::fork();
  if (child != 0) return child;
  const int nowhere = ::open("/dev/null", O_WRONLY);
  ::dup2(nowhere, 1);
  ::dup2(nowhere, 2);
  run();
  ::_exit(127);
}

void operator_at_rest(benchmark::State& state) {
  constexpr int warm_up_seconds = 20, measured_seconds = 40;
  const std::string folder = new_folder("/dev/shm");  // 300 members that share one loop must not wait for a disk
  void* const shared = ::mmap(nullptr, sizeof(World), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  World& world = *new (shared) World();
  client::Kubeconfig config;
  config.servers.push_back("http://127.0.0.1:" + std::to_string(api_port));
  std::ofstream(folder + "/kubeconfig") << client::write_kubeconfig(config);
  const std::string program = fs::path(skidpad_path()).parent_path() / "controllers/etcd-operator", kubeconfig = "--kubeconfig=" + folder + "/kubeconfig";
  for (auto _ : state) {
    const pid_t hanging = start_quietly([&] {
      runtime::RealRuntime runtime;
      runtime.run_until_complete(run_clusters(runtime, folder, 0, hanging_count));
    });
    const pid_t around = start_quietly([&] {
      runtime::RealRuntime runtime;
      runtime.run_until_complete(play_world(runtime, folder, world));
    });
    for (int second = 0; second < 120 && !world.ready; ++second) ::sleep(1);
    const pid_t process = start_quietly([&] { ::execl(program.c_str(), program.c_str(), kubeconfig.c_str(), "--create-crd=false", "--metrics-port=0", nullptr); });
    ::sleep(warm_up_seconds);
    const double cpu_before = cpu_seconds(process);
    const std::uint64_t calls_before = world.api_calls;
    ::sleep(measured_seconds);
    state.counters["cores"] = (cpu_seconds(process) - cpu_before) / measured_seconds;
    state.counters["calls_per_cluster"] = static_cast<double>(world.api_calls - calls_before) / measured_seconds / cluster_count;
    state.SetIterationTime(measured_seconds);
    const bool all_ran = world.running == cluster_count;
    ::kill(hanging, SIGSTOP);
    world.delay_seconds = 0;
    ::sleep(measured_seconds);
    state.counters["delay_seconds"] = world.delay_seconds.load();
    if (!all_ran || world.running != cluster_count - hanging_count) state.SkipWithError("the operator did not report which clusters run and which hang");
    for (const pid_t child : {process, around, hanging}) {
      ::kill(child, SIGKILL);
      ::waitpid(child, nullptr, 0);
    }
  }
  ::munmap(shared, sizeof(World));
  fs::remove_all(folder);
}
BENCHMARK(operator_at_rest)->UseManualTime()->Iterations(1)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace skidpad

BENCHMARK_MAIN();
