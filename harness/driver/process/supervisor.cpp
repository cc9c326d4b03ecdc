#include "harness/driver/process/supervisor.hpp"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sched.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <climits>
#include <cstdio>
#include <cstdlib>

#include "harness/driver/process/forwarder.hpp"
#include "harness/driver/process/host_features.hpp"
#include "harness/driver/process/host_gateway.hpp"
#include "harness/driver/process/network_device.hpp"
#include "harness/driver/process/process_backend.hpp"
#include "harness/driver/process/sweep.hpp"
#include "harness/driver/process/switch.hpp"
#include "harness/driver/process/user_namespace.hpp"
#include "harness/machines/machine_provider.hpp"
#include "harness/runtime/flags.hpp"
#include "harness/runtime/http/http_server.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::driver::process {

namespace {

constexpr std::uint16_t provider_port = 7070;
constexpr const char* cluster_prefix = "10.240";

struct Settings {
  std::string executable;
  std::string state_directory;
  std::string run;
  std::string isolation = "auto";
  std::int64_t seed = 1;
  std::vector<ForwardSpec> forwards;
  Duration provisioning_delay{};
  std::int64_t machine_count_max = 250;
  std::vector<std::string> visible_paths, watched_paths;
  std::string real_kubelet;
  bool die_with_parent = false;
};

bool is_run_name(const std::string& text) {
  return !text.empty() && text.size() <= 63 &&
         std::all_of(text.begin(), text.end(), [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-'; });
}

std::string run_name_of(const std::string& directory) {
  std::string name;
  for (const char c : runtime::file_name(directory)) {
    const char small = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    name += (small >= 'a' && small <= 'z') || (small >= '0' && small <= '9') ? small : '-';
  }
  return name.empty() ? "cluster" : name.substr(0, 40);
}

/// Throws UsageError.
Settings read_flags(const std::vector<std::string>& arguments) {
  Settings settings;
  std::vector<std::string> forwards;
  runtime::Flags flags("skidpad supervisor", "Holds the machines and links of one cluster on this host. Started by skidpad itself.");
  flags.add("state-dir", settings.state_directory, "the cluster's own directory");
  flags.require("state-dir");
  flags.add("executable", settings.executable, "this program, which machines start as their first process");
  flags.require("executable");
  flags.add("run", settings.run, "names the run in process tags and cgroups");
  flags.add("isolation", settings.isolation, "auto, namespaces or loopback");
  flags.add("seed", settings.seed, "of the links' faults");
  // Not a slice: a forward holds commas itself. Targets of one port follow each other.
  flags.add("forward", forwards, "HOSTPORT=ADDRESS:PORT,ADDRESS:PORT");
  flags.add("provisioning-delay", settings.provisioning_delay, "from a machine's creation to its boot");
  flags.add("machine-count-max", settings.machine_count_max, "quota of the machine provider");
  flags.add("visible-path", settings.visible_paths, "stays visible to machines although it lies below /tmp");
  flags.add("watched-path", settings.watched_paths, "machines see each change that the host makes there");
  flags.add("real-kubelet", settings.real_kubelet, "machines that run this program are not confined");
  flags.add("die-with-parent", settings.die_with_parent, "end when the thread that started it ends");
  if (!flags.parse(arguments)) {
    std::printf("%s", flags.output().c_str());
    std::exit(0);
  }
  std::vector<std::string> joined;
  for (const std::string& part : forwards) {
    if (part.find('=') == std::string::npos && !joined.empty()) {
      joined.back() += "," + part;
    } else {
      joined.push_back(part);
    }
  }
  for (const std::string& text : joined) {
    auto forward = parse_forward(text);
    if (!forward) throw UsageError("--" + forward.error().message);
    settings.forwards.push_back(std::move(forward.value()));
  }
  if (settings.isolation != "auto") {
    if (auto isolation = parse_isolation(settings.isolation); !isolation) throw UsageError("--isolation: expected auto, namespaces or loopback");
  }
  if (settings.machine_count_max < 1) throw UsageError("--machine-count-max: expected at least 1");
  if (settings.run.empty()) settings.run = run_name_of(settings.state_directory);
  if (!is_run_name(settings.run)) throw UsageError("--run: expected up to 63 small letters, digits or '-'");
  return settings;
}

/// The first 127.x that nobody serves a provider on.
Result<std::string> free_loopback_prefix() {
  for (int block = 240; block < 255; ++block) {
    const std::string prefix = "127." + std::to_string(block);
    const FileDescriptor probe(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(provider_port);
    ::inet_pton(AF_INET, (prefix + ".0.1").c_str(), &address.sin_addr);
    const int one = 1;
    ::setsockopt(probe.get(), SOL_SOCKET, SO_REUSEADDR, &one, sizeof one);
    if (::bind(probe.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0) return prefix;
  }
  return Error(ErrorCode::io, "no free block of loopback addresses: other clusters hold 127.240 to 127.254 on port 7070");
}

Result<std::string> token_in(const std::string& path, runtime::Random& random) {
  if (auto text = read_text(path)) {
    std::string token = text.value().substr(0, text.value().find('\n'));
    if (!token.empty()) return token;
  }
  std::string token = random.uuid();
  TRY(write_text(path, token + "\n", 0600));
  return token;
}

/// All machines share the cores of this one. Whoever wakes there lets the others have their turn of a few milliseconds first: where each
/// message takes the core from somebody, a cluster starts a sixth later.
void share_cores() {
  struct {  // as in sched_setattr(2), for which the C library has no function yet
    std::uint32_t size = 48, policy = SCHED_BATCH;
    std::uint64_t flags = 0;
    std::int32_t nice = ::getpriority(PRIO_PROCESS, 0);  // as the user chose
    std::uint32_t priority = 0;
    std::uint64_t turn_ns = 5'000'000, deadline_ns = 0, period_ns = 0;  // kernels before 6.12 know turns of their own only
  } wanted;
  static_assert(sizeof wanted == 48);
  (void)::syscall(SYS_sched_setattr, 0, &wanted, 0);
}

void raise_file_limit() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur = limit.rlim_max;
  (void)::setrlimit(RLIMIT_NOFILE, &limit);
}

/// One supervisor from its first step to its last. Members in the order in which they must outlive each other.
class Supervisor {
 public:
  explicit Supervisor(Settings settings) : settings_(std::move(settings)) {}

  Result<void> run() {
    TRY(enter_state_directory());
    TRY(choose_isolation());
    // Before the network namespace changes: these listeners are for the host's users.
    for (const ForwardSpec& forward : settings_.forwards) {
      TRY(const std::uint16_t port, forwarder_.open(forward));
      state_.forward_ports.push_back(port);
    }
    TRY(enter_network());
    runtime::RealRuntimeOptions runtime_options;
    runtime_options.program = "supervisor";
    runtime_options.stops_on_signal = true;
    runtime_.emplace(runtime_options);
    backend_.emplace(*runtime_, switch_.get(), backend_options());
    TRY(backend_->prepare());
    state_.why_writes_survive = backend_->why_writes_survive();
    Result<void> served = serve();
    Result<void> cleaned = backend_->clean_up();
    ::unlink((settings_.state_directory + "/supervisor.json").c_str());
    if (!served) return served;
    return cleaned;
  }

 private:
  Result<void> enter_state_directory() {
    TRY(make_directories(settings_.state_directory));
    char resolved[PATH_MAX];
    if (::realpath(settings_.state_directory.c_str(), resolved) == nullptr) return system_error("find " + settings_.state_directory);
    settings_.state_directory = resolved;
    TRY(const SweepReport report, sweep(settings_.state_directory, LivingSupervisor::leave));
    if (report.supervisor_alive) return Error(ErrorCode::already_exists, "another supervisor serves " + settings_.state_directory + "; skidpad down ends it");
    if (!report.remaining.empty()) return Error(ErrorCode::io, "an earlier run left something that cannot be removed: " + report.remaining.front());
    return success();
  }

  Result<void> choose_isolation() {
    const HostFeatures features = detect();
    state_.isolation = settings_.isolation == "auto" ? features.best_isolation() : parse_isolation(settings_.isolation).value();
    state_.limits = features.limits(state_.isolation);
    if (!settings_.real_kubelet.empty()) state_.limits.emplace_back("machines with a real kubelet write to the host's file system and kernel settings, as their container runtime does");
    if (state_.isolation == Isolation::loopback) return success();
    if (const std::string why = features.why_not_isolated(); !why.empty()) return Error(ErrorCode::unsupported, why);
    is_rootless_ = features.is_rootless;
    if (!is_rootless_) return success();
    if (!settings_.real_kubelet.empty()) state_.limits.emplace_back("in a user namespace, a real kubelet cannot change the kernel settings and cgroups that it needs; fix: run as root");
    TRY(become_privileged());
    if (::unshare(CLONE_NEWNS) != 0) return system_error("make a mount namespace");
    return success();
  }

  Result<void> enter_network() {
    if (state_.isolation == Isolation::loopback) {
      // Orphans of a machine whose node-init was killed come to us, where they are found and ended.
      ::prctl(PR_SET_CHILD_SUBREAPER, 1);
      TRY(state_.address_prefix, free_loopback_prefix());
    } else {
      state_.address_prefix = cluster_prefix;
      gateway_.emplace();
      if (::unshare(CLONE_NEWNET) != 0) return system_error("make a network namespace");
      switch_off_ipv6();
      TRY(bring_up("lo"));
      TRY(gateway_->open());
      // Without root there is no way back to the host's network, so the kubeconfig has to work in this one, too.
      for (std::size_t i = 0; is_rootless_ && i < settings_.forwards.size(); ++i) TRY(forwarder_.open({state_.forward_ports[i], settings_.forwards[i].targets}));
      TapOptions options;
      options.address = state_.address_prefix + ".0.1";
      TRY(auto tap, open_tap(options));
      switch_ = std::make_unique<Switch>(static_cast<std::uint64_t>(settings_.seed));
      switch_->plug(client::machines::provider_port_name, options.address, std::move(tap));
    }
    state_.provider = runtime::Endpoint{state_.address_prefix + ".0.1", provider_port};
    return success();
  }

  ProcessBackendOptions backend_options() const {
    ProcessBackendOptions options;
    options.executable = settings_.executable;
    options.has_private_mounts = is_rootless_;
    options.run = settings_.run;
    options.state_directory = settings_.state_directory;
    options.isolation = state_.isolation;
    options.address_prefix = state_.address_prefix;
    options.visible_paths = settings_.visible_paths;
    options.watched_paths = settings_.watched_paths;
    options.real_kubelet = settings_.real_kubelet;
    options.visible_paths.push_back(runtime::parent_path(settings_.executable));
    const char* path = std::getenv("PATH");
    options.environment["PATH"] = path != nullptr ? path : "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    if (state_.isolation == Isolation::namespaces && !is_rootless_) options.cgroups = detect_cgroups();
    return options;
  }

  Result<void> serve() {
    machines::MachineProviderOptions options;
    TRY(options.user_token, token_in(settings_.state_directory + "/provider-token", runtime_->random()));
    TRY(options.admin_token, token_in(settings_.state_directory + "/admin-token", runtime_->random()));
    options.provisioning_delay = settings_.provisioning_delay;
    options.machine_count_max = static_cast<std::size_t>(settings_.machine_count_max);
    machines::MachineProvider provider(*runtime_, *backend_, options);
    runtime::HttpServerLimits limits;
    limits.body_bytes_max = 64 << 20;  // a machine's files come in one request
    runtime::HttpServer server(
        *runtime_, [&provider](const runtime::HttpRequest& request, runtime::HttpResponder& responder) { return provider.handle(request, responder); }, limits);
    runtime::ListenOptions listen;
    listen.at = state_.provider;
    TRY(auto listener, runtime_->network().listen(std::move(listen)));
    TRY(announce());
    forwarder_.start();
    runtime::TaskGroup following(runtime_->stop());
    following.spawn("volumes", backend_->serve_volumes());
    following.spawn("pod troubles", backend_->follow_pod_troubles());
    if (!settings_.forwards.empty()) following.spawn("api_servers", follow_api_servers(provider));
    runtime_->log().info("supervisor_serves", to_json(state_));
    try {
      runtime_->run_until_complete(server.serve(std::move(listener)));
    } catch (const runtime::Cancelled&) {
      runtime_->log().info("supervisor_stops");
    }
    forwarder_.stop();
    return success();
  }

  /// Forwards lead to the API servers, which change when the planes move.
  runtime::Task<void> follow_api_servers(const machines::MachineProvider& provider) {
    for (Json known;;) {
      const Json serving = provider.api_servers()["serving"];
      if (std::exchange(known, serving) != serving) forwarder_.lead_to(serving.get<std::vector<std::string>>());
      co_await runtime_->sleep_for(std::chrono::milliseconds(500));
    }
  }

  Result<void> announce() {
    const auto self = find_process(::getpid());
    ASSERT(self.has_value());
    state_.pid = self->host_pid;
    state_.start_time = self->start_time;
    state_.run = settings_.run;
    const std::string path = settings_.state_directory + "/supervisor.json";
    TRY(write_text(path + ".new", to_json(state_).dump(2) + "\n"));
    if (::rename((path + ".new").c_str(), path.c_str()) != 0) return system_error("write " + path);
    return success();
  }

  Settings settings_;
  SupervisorState state_;
  bool is_rootless_ = false;
  Forwarder forwarder_;
  std::optional<HostGateway> gateway_;
  std::unique_ptr<Switch> switch_;
  std::optional<runtime::RealRuntime> runtime_;
  std::optional<ProcessBackend> backend_;
};

}  // namespace

int supervisor_main(std::vector<std::string> arguments) {
  ::prctl(PR_SET_NAME, "supervisor");
  ::umask(022);
  try {
    Settings settings = read_flags(arguments);
    if (settings.die_with_parent) ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    raise_file_limit();
    share_cores();
    Supervisor supervisor(std::move(settings));
    if (auto done = supervisor.run(); !done) {
      std::fprintf(stderr, "error: %s\n", done.error().message.c_str());
      return 1;
    }
    return 0;
  } catch (const UsageError& wrong) {
    std::fprintf(stderr, "error: %s\n", wrong.what());
    return 64;
  }
}

}  // namespace skidpad::driver::process
