// The provider and its client over a simulated network, with a backend that only remembers what it was told.
#include <gtest/gtest.h>

#include "harness/client/machines/configuration.hpp"
#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/client/machines/unit_program.hpp"
#include "harness/machines/machine_provider.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::machines {
namespace {

using namespace std::chrono_literals;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Instant;

class RecordingBackend final : public MachineBackend {
 public:
  explicit RecordingBackend(runtime::Clock& clock) : clock_(clock) {}
  std::string root(const std::string& name) const override { return "/machines/" + name; }
  std::string address_prefix() const override { return "10.240"; }
  Task<Result<void>> install(const Machine& machine, std::vector<MachineFile> files) override {
    calls.push_back("install " + machine.spec.name + " " + std::to_string(files.size()));
    disk.clear();
    for (const MachineFile& file : files) disk[file.path] = file.content;
    co_await clock_.sleep_for(1ms);
    co_return runtime::success();
  }
  Task<Result<void>> power_on(const Machine& machine) override {
    const std::string name = machine.spec.name;
    calls.push_back("on " + name + (machine.spec.units.empty() ? "" : " " + machine.spec.units[0].argv[0]));
    co_await clock_.sleep_for(10ms);
    if (!boot_error.empty()) {
      Error error(ErrorCode::io, boot_error);
      co_return error;
    }
    alive_.insert(name);
    co_return runtime::success();
  }
  Task<Result<void>> power_off(const std::string& name) override {
    calls.push_back("off " + name);
    alive_.erase(name);
    co_return runtime::success();
  }
  Task<Result<void>> destroy(const std::string& name) override {
    calls.push_back("destroy " + name);
    alive_.erase(name);
    co_return runtime::success();
  }
  bool alive(const std::string& name) const override { return alive_.count(name) != 0; }
  Task<Result<std::string>> read_file(std::string, std::string path) override {
    const auto found = disk.find(path);
    if (found == disk.end()) co_return Error(ErrorCode::not_found, path);
    co_return found->second;
  }
  Task<Result<std::vector<MachineFile>>> list_files(std::string machine_name, std::string directory) override {
    std::vector<MachineFile> files;
    for (const auto& [path, content] : disk) {
      if (path.starts_with(directory + "/")) files.push_back(MachineFile{path.substr(root(machine_name).size()), "", 0600});
    }
    co_return files;
  }
  Task<Result<void>> write_file(std::string, MachineFile file) override {
    disk[file.path] = file.content;
    co_return runtime::success();
  }
  Task<Result<void>> remove_file(std::string, std::string path) override {
    disk.erase(path);
    co_return runtime::success();
  }
  Task<Result<std::vector<MachineProcess>>> processes(std::string) override {
    co_return std::vector<MachineProcess>{MachineProcess{7, 1, 99, {"etcd", "--name=a b"}, "running"}};
  }
  Task<Result<void>> signal_process(std::string name, std::int64_t pid, std::uint64_t start_time, int signal) override {
    calls.push_back("signal " + name + " " + std::to_string(pid) + " " + std::to_string(start_time) + " " + std::to_string(signal));
    co_return runtime::success();
  }
  Task<Result<void>> set_paused(std::string, bool) override { co_return Error(ErrorCode::unsupported, "no cgroup"); }
  Task<Result<void>> change_disk(const std::string& name, DiskChange change) override {
    calls.push_back("disk " + name + " " + to_json(change).dump());
    co_return runtime::success();
  }
  Task<Result<void>> set_clock(std::string name, Duration offset) override {
    calls.push_back("clock " + name + " " + runtime::format_go_duration(offset));
    co_return runtime::success();
  }
  Task<Result<void>> change_links(std::vector<LinkChange> changes) override {
    for (const LinkChange& change : changes) rules[change.link] = change.rule;
    co_return runtime::success();
  }
  Task<Result<void>> heal_all_links() override {
    rules.clear();
    co_return runtime::success();
  }
  Task<Result<std::vector<LinkStatus>>> links() override {
    std::vector<LinkStatus> statuses;
    for (const auto& [link, rule] : rules) statuses.push_back(LinkStatus{link, rule, LinkCounters{}});
    co_return statuses;
  }

  std::vector<std::string> calls;
  std::map<std::string, std::string> disk;
  std::map<LinkName, LinkRule> rules;
  std::string boot_error;
  std::set<std::string> alive_;

 private:
  runtime::Clock& clock_;
};

RecordingBackend* backend = nullptr;
MachineProviderOptions provider_options;

Task<int> provider_main(Runtime& runtime, std::vector<std::string>) {
  MachineProvider provider(runtime, *backend, provider_options);
  runtime::ListenOptions options;
  options.at.port = 7070;
  auto listener = runtime.network().listen(std::move(options));
  if (!listener) co_return 1;
  runtime::HttpHandler handler = [&provider](const HttpRequest& request, HttpResponder& responder) { return provider.handle(request, responder); };
  runtime::HttpServer server(runtime, handler);
  co_await server.serve(std::move(listener.value()));
  co_return 0;
}

Task<int> idle_main(Runtime& runtime, std::vector<std::string>) {
  for (;;) co_await runtime.sleep_for(1h);
}

class ProviderTest : public testing::Test {
 protected:
  ProviderTest() : world_(runtime::sim::WorldOptions{}), backend_(world_) {
    backend = &backend_;
    provider_options = MachineProviderOptions{};
    provider_options.user_token = "user";
    provider_options.admin_token = "admin";
    world_.register_program("provider", provider_main);
    world_.register_program("idle", idle_main);
  }
  void start() {
    start_program("provider", "10.240.0.1", "provider");
    runtime_ = start_program("harness", "10.240.0.2", "idle");
    admin_.emplace(*runtime_, client_options("admin"));
    user_.emplace(*runtime_, client_options("user"));
  }
  template <class T>
  T run(Task<T> task) {
    auto result = world_.run<T>(std::move(task), world_.now() + 1min);
    EXPECT_TRUE(result.has_value());
    return std::move(*result);
  }
  MachineSpec spec(const std::string& name = "") {
    MachineSpec spec;
    spec.name = name;
    spec.files.push_back(MachineFile{"/etc/name", "${NAME} ${ADDRESS}", 0644});
    spec.units.push_back(MachineUnit{"u", {"${ROOT}/bin/u"}, {}, 1});
    return spec;
  }
  static MachineProviderClientOptions client_options(const std::string& token) {
    MachineProviderClientOptions options;
    options.server = runtime::Endpoint{"10.240.0.1", 7070};
    options.token = token;
    return options;
  }

  runtime::sim::World world_;
  RecordingBackend backend_;
  runtime::sim::SimProcess* runtime_ = nullptr;
  std::optional<MachineProviderClient> admin_;
  std::optional<MachineProviderClient> user_;

 private:
  runtime::sim::SimProcess* start_program(const std::string& machine, const std::string& address, const std::string& program) {
    runtime::sim::MachineSpec machine_spec;
    machine_spec.name = machine;
    machine_spec.address = address;
    runtime::ProcessSpec process;
    process.executable = "/bin/" + program;
    auto started = world_.add_machine(machine_spec).start(process);
    EXPECT_TRUE(started);
    return started.value();
  }
};

TEST_F(ProviderTest, StartsAMemberOnceAndOnAnEmptyFolder) {
  start();
  ASSERT_TRUE(run(user_->create(spec("a"))));
  ConfigurationClient configuration(*user_);
  const std::string data = "/machines/a/var/lib/etcd/member/db";
  const Reconfiguration join{.start_etcd = {{static_pod_path("etcd"), "${NAME}"}}, .labels = {{"etcd", "true"}}};
  ASSERT_TRUE(run(user_->wait_until_running("a", 1h)));
  for (const bool is_repeated : {false, true}) {
    backend_.disk[data] = "data";
    ASSERT_TRUE(run(configuration.change("a", join)));
    EXPECT_EQ(backend_.disk.contains(data), is_repeated);
  }
  EXPECT_EQ(run(configuration.programs("a")).value().at(0).content, "a");
  for (const Reconfiguration& bad : {Reconfiguration{.stop = {"../kubelet"}}, Reconfiguration{.labels = {{"role", "etcd"}}}}) EXPECT_EQ(run(configuration.change("a", bad)).error().code, ErrorCode::invalid);
}

TEST_F(ProviderTest, ProvisionsAfterItsDelayWithEverythingExpanded) {
  provider_options.provisioning_delay = 2s;
  start();
  auto created = run(user_->create(spec("a")));
  ASSERT_TRUE(created) << created.error().message;
  EXPECT_EQ(created.value().state, MachineState::provisioning);
  EXPECT_EQ(created.value().spec.address, "10.240.1.1");
  const Instant before = world_.now();
  auto running = run(user_->wait_until_running("a", 5s));
  ASSERT_TRUE(running) << running.error().message;
  EXPECT_NEAR(runtime::seconds(world_.now() - before), 2, 0.1);
  EXPECT_EQ(backend_.calls, (std::vector<std::string>{"install a 1", "on a /machines/a/bin/u"}));
  EXPECT_EQ(backend_.disk.at("/machines/a/etc/name"), "a 10.240.1.1");
}

TEST_F(ProviderTest, NeverGivesAReplacementTheOldAddress) {
  start();
  ASSERT_TRUE(run(user_->create(spec("a"))));
  ASSERT_TRUE(run(user_->remove("a")));
  EXPECT_EQ(run(user_->create(spec("a"))).value().spec.address, "10.240.1.2");
}

TEST_F(ProviderTest, NamesMachinesThatHaveNone) {
  start();
  const auto machine = run(user_->create(spec()));
  EXPECT_EQ(machine.value().spec.name.rfind("machine-", 0), 0U);
  EXPECT_EQ(run(user_->list()).value().size(), 1U);
}

TEST_F(ProviderTest, RefusesTakenNamesAndAddressesQuotaAndStrangers) {
  provider_options.machine_count_max = 2;
  start();
  MachineSpec first = spec("a");
  first.address = "10.240.1.9";
  ASSERT_TRUE(run(user_->create(first)));
  EXPECT_EQ(run(user_->create(first)).error().http_status, 409);
  first.name = "b";
  EXPECT_EQ(run(user_->create(first)).error().http_status, 409);
  first.address = "10.241.1.1";
  EXPECT_EQ(run(user_->create(first)).error().http_status, 400);
  first.address = "10.240.0.1";
  EXPECT_EQ(run(user_->create(first)).error().http_status, 400);
  ASSERT_TRUE(run(user_->create(spec("b"))));
  EXPECT_EQ(run(user_->create(spec("c"))).error().code, ErrorCode::forbidden);
  EXPECT_EQ(run(user_->get("c")).error().code, ErrorCode::not_found);
  EXPECT_EQ(run(user_->links()).error().code, ErrorCode::forbidden);
  MachineProviderClient stranger(*runtime_, client_options("other"));
  EXPECT_EQ(run(stranger.list()).error().code, ErrorCode::unauthorized);
  EXPECT_TRUE(run(stranger.is_healthy()));
}

TEST_F(ProviderTest, HearsOfNoChangeFromAControllerThatLeadsNoMore) {
  start();
  user_->set_write_deadline([this] { return runtime_->now(); });
  EXPECT_NE(run(user_->create(spec("a"))).error().message.find("no longer the leader"), std::string::npos);
  EXPECT_TRUE(run(user_->list()).value().empty()) << "it may look";
  EXPECT_TRUE(backend_.calls.empty());
  user_->set_write_deadline([this] { return runtime_->now() + 1s; });
  EXPECT_TRUE(run(user_->create(spec("a"))));
}

TEST_F(ProviderTest, SwitchesOffAndOnAgainAndReinstalls) {
  start();
  ASSERT_TRUE(run(user_->create(spec("a"))));
  ASSERT_TRUE(run(user_->wait_until_running("a", 5s)));
  EXPECT_EQ(run(user_->set_power("a", false)).value().state, MachineState::off);
  EXPECT_EQ(run(user_->set_power("a", true)).value().boot_count, 2U);
  InstallRequest request;
  request.files.push_back(MachineFile{"/new", "n", 0644});
  EXPECT_EQ(run(user_->reinstall("a", request)).value().state, MachineState::running);
  EXPECT_EQ(backend_.disk, (std::map<std::string, std::string>{{"/machines/a/new", "n"}}));
  EXPECT_EQ(backend_.calls, (std::vector<std::string>{"install a 1", "on a /machines/a/bin/u", "off a", "on a /machines/a/bin/u", "off a", "install a 1", "on a"}));
}

TEST_F(ProviderTest, SwitchesOnWithAnotherAddressWhereThatIsAsked) {
  start();
  ASSERT_TRUE(run(user_->create(spec("a"))));
  ASSERT_TRUE(run(user_->wait_until_running("a", 5s)));
  EXPECT_EQ(run(user_->set_power("a", true, AddressAtBoot::changed)).value().spec.address, "10.240.1.1") << "it runs";
  EXPECT_EQ(run(user_->set_power("a", false, AddressAtBoot::changed)).error().code, ErrorCode::invalid);
  ASSERT_TRUE(run(user_->set_power("a", false)));
  EXPECT_EQ(run(user_->set_power("a", true, AddressAtBoot::changed)).value().spec.address, "10.240.1.2");
  ASSERT_TRUE(run(user_->set_power("a", false)));
  EXPECT_EQ(run(user_->set_power("a", true)).value().spec.address, "10.240.1.2");
  EXPECT_EQ(backend_.disk.at("/machines/a/etc/name"), "a 10.240.1.1") << "what lies on its disk stays as it was";
  ASSERT_TRUE(run(user_->set_power("a", false)));
  ASSERT_TRUE(run(user_->set_power("a", true, AddressAtBoot::changed)));
  MachineProviderClient stranger(*runtime_, client_options(""));
  const std::map<std::string, std::string> moved{{"10.240.1.1", "10.240.1.3"}, {"10.240.1.2", "10.240.1.3"}};
  EXPECT_EQ(run(stranger.moved()).value(), moved);
}

TEST_F(ProviderTest, ExchangesTheProgramOfAUnitForAnotherOfTheMachinesTable) {
  start();
  MachineSpec machine = spec("a");
  machine.units = {MachineUnit{"kubelet", {"old", "--name=a b"}, {}, 1}};
  machine.files = {MachineFile{"/var/lib/images/images.json", R"({"kubelet:v2": {"executable": "/bin/new", "environment": {"V": "2"}}})", 0644}};
  ASSERT_TRUE(run(user_->create(machine)));
  ASSERT_TRUE(run(user_->wait_until_running("a", 5s)));
  EXPECT_NE(run(user_->exchange_unit("a", "kubelet", "kubelet:v3")).error().message.find("this machine has no image kubelet:v3"), std::string::npos);
  EXPECT_EQ(run(user_->exchange_unit("a", "kube", "kubelet:v2")).error().code, ErrorCode::not_found);
  for (int time = 0; time < 2; ++time) EXPECT_TRUE(run(user_->exchange_unit("a", "kubelet", "kubelet:v2")));
  EXPECT_EQ(std::count(backend_.calls.begin(), backend_.calls.end(), "signal a 7 99 9"), 1) << "what runs it already goes on";
  const MachineUnit now = with_program(machine.units[0], backend_.disk.at("/machines/a/etc/units/kubelet.json"));
  EXPECT_EQ(now.argv, (std::vector<std::string>{"/bin/new", "--name=a b"}));
  EXPECT_EQ(now.env.at("V"), "2");
  backend_.disk["/machines/a/etc/kubernetes/manifests/api.yaml"] = "spec: {hostNetwork: true, containers: [{name: other, image: o}, {name: api, image: 'api:v1'}]}";
  const client::machines::PodProgram next("kubelet:v2");
  EXPECT_FALSE(run(user_->exchange_static_pod("a", "../api", next)));
  ASSERT_TRUE(run(user_->exchange_static_pod("a", "api", next)));
  const Json pod = Json::parse(backend_.disk.at("/machines/a/etc/kubernetes/manifests/api.yaml"));
  EXPECT_EQ(pod, Json::parse(R"({"spec": {"hostNetwork": true, "containers": [{"name": "other", "image": "o"}, {"name": "api", "image": "kubelet:v2"}]}})"));
  ASSERT_TRUE(run(user_->exchange_static_pod("a", "api", client::machines::PodProgram("kubelet:v2", "1.32"))));
  EXPECT_EQ(Json::parse(backend_.disk.at("/machines/a/etc/kubernetes/manifests/api.yaml"))["spec"]["containers"][1]["command"], Json::array({"--emulated-version=1.32"}));
  ASSERT_TRUE(run(user_->exchange_static_pod("a", "api", next)));
  EXPECT_EQ(Json::parse(backend_.disk.at("/machines/a/etc/kubernetes/manifests/api.yaml"))["metadata"], Json::object());
}

TEST_F(ProviderTest, AnOperationWaitsForTheOneBefore) {
  provider_options.provisioning_delay = 1s;
  start();
  ASSERT_TRUE(run(user_->create(spec("a"))));
  EXPECT_EQ(run(user_->set_power("a", false)).value().state, MachineState::off);
  EXPECT_EQ(backend_.calls.back(), "off a");
  EXPECT_EQ(backend_.calls.size(), 3U);
}

TEST_F(ProviderTest, DeletingWhileProvisioningNeverBootsTheMachineAndWaitsForNothing) {
  provider_options.provisioning_delay = 1h;
  start();
  ASSERT_TRUE(run(user_->create(spec("a"))));
  ASSERT_TRUE(run(user_->remove("a")));
  EXPECT_EQ(backend_.calls, (std::vector<std::string>{"destroy a"}));
  EXPECT_EQ(run(user_->get("a")).error().code, ErrorCode::not_found);
}

TEST_F(ProviderTest, ReportsAMachineThatDoesNotBootOrDied) {
  start();
  backend_.boot_error = "no TAP device";
  ASSERT_TRUE(run(user_->create(spec("a"))));
  const auto failed = run(user_->wait_until_running("a", 5s));
  EXPECT_EQ(failed.error().code, ErrorCode::unavailable);
  EXPECT_NE(failed.error().message.find("no TAP device"), std::string::npos);
  backend_.boot_error.clear();
  ASSERT_TRUE(run(user_->set_power("a", true)));
  backend_.alive_.clear();
  EXPECT_EQ(run(user_->get("a")).value().state, MachineState::off);
}

TEST_F(ProviderTest, TroubleIsForUsersUntilItIsTakenBack) {
  start();
  ASSERT_TRUE(run(user_->create(spec("a"))));
  ASSERT_TRUE(run(user_->wait_until_running("a", 5s)));
  EXPECT_EQ(run(user_->set_trouble({})).error().code, ErrorCode::forbidden);
  ASSERT_TRUE(run(admin_->set_trouble({.lists_nothing = true, .boots_nothing = true})));
  EXPECT_TRUE(run(user_->list()).value().empty());
  EXPECT_EQ(run(admin_->list()).value().size(), 1U);
  ASSERT_TRUE(run(user_->create(spec("b"))));
  EXPECT_EQ(run(user_->wait_until_running("b", 5s)).error().code, ErrorCode::unavailable);
  ASSERT_TRUE(run(admin_->set_trouble({})));
  EXPECT_EQ(run(user_->list()).value().size(), 2U);
  EXPECT_TRUE(run(user_->set_power("b", true)));
}

TEST_F(ProviderTest, AMachineAskedForInATimeOfLateOnesComesWhenThatIsOver) {
  start();
  ASSERT_TRUE(run(admin_->set_trouble({.boots_late = true})));
  ASSERT_TRUE(run(user_->create(spec("a"))));
  ASSERT_TRUE(run(user_->create(spec("b"))));
  EXPECT_EQ(run(user_->wait_until_running("a", 30s)).error().code, ErrorCode::timeout);
  EXPECT_TRUE(run(user_->remove("b")));
  ASSERT_TRUE(run(admin_->set_trouble({})));
  EXPECT_TRUE(run(user_->wait_until_running("a", 5s)));
}

TEST_F(ProviderTest, LockedMachinesAreNeitherMadeNorDeletedForUsers) {
  start();
  ASSERT_TRUE(run(user_->create(spec("a"))));
  ASSERT_TRUE(run(admin_->set_trouble({.changes_nothing = true})));
  EXPECT_EQ(run(user_->create(spec("b"))).error().code, ErrorCode::unavailable);
  EXPECT_EQ(run(user_->remove("a")).error().code, ErrorCode::unavailable);
  EXPECT_EQ(run(user_->list()).value().size(), 1U);
  EXPECT_TRUE(run(admin_->remove("a")));
}

TEST_F(ProviderTest, SomeOfTheCallsThatFailTakeEffect) {
  start();
  ASSERT_TRUE(run(admin_->set_trouble({.fails_share = 1})));
  constexpr std::size_t orders = 20;
  for (std::size_t order = 0; order < orders; ++order) EXPECT_EQ(run(user_->create(spec("m" + std::to_string(order)))).error().code, ErrorCode::timeout);
  EXPECT_EQ(run(user_->list()).error().code, ErrorCode::unavailable);
  EXPECT_EQ(run(user_->moved()).error().code, ErrorCode::unavailable);
  const std::size_t made = run(admin_->list()).value().size();
  EXPECT_GT(made, 0U);
  EXPECT_LT(made, orders);
}

TEST_F(ProviderTest, CarriesFilesProcessesAndLinksForTheAdministrator) {
  start();
  ASSERT_TRUE(run(user_->create(spec("a"))));
  ASSERT_TRUE(run(user_->wait_until_running("a", 5s)));
  const MachineFile file{"/etc/kubernetes/x y", std::string("\0\n\xff", 3), 0600};
  ASSERT_TRUE(run(admin_->write_file("a", file)));
  EXPECT_EQ(run(admin_->read_file("a", file.path)).value(), file.content);
  const std::map<std::string, unsigned> listed{{file.path, 0600}};
  EXPECT_EQ(run(admin_->list_files("a", "/etc/kubernetes")).value(), listed);
  EXPECT_TRUE(run(admin_->list_files("a", "/var")).value().empty());
  ASSERT_TRUE(run(admin_->remove_file("a", file.path)));
  EXPECT_EQ(run(admin_->read_file("a", file.path)).error().code, ErrorCode::not_found);
  EXPECT_EQ(run(admin_->read_file("a", "/../secret")).error().code, ErrorCode::invalid);

  const auto processes = run(admin_->processes("a")).value();
  ASSERT_EQ(processes.size(), 1U);
  EXPECT_EQ(processes[0].argv[1], "--name=a b");
  ASSERT_TRUE(run(admin_->signal_process("a", processes[0], 19)));
  EXPECT_EQ(backend_.calls.back(), "signal a 7 99 19");
  EXPECT_EQ(run(admin_->set_paused("a", true)).error().code, ErrorCode::unsupported);
  DiskChange slow;
  slow.sync_delay = 200ms;
  ASSERT_TRUE(run(admin_->change_disk("a", slow)));
  EXPECT_EQ(backend_.calls.back(), "disk a {\"sync_delay\":\"200ms\"}");
  ASSERT_TRUE(run(admin_->set_clock("a", -1h)));
  EXPECT_EQ(backend_.calls.back(), "clock a -1h0m0s");

  LinkRule rule;
  rule.loss = Ratio{1, 3};
  std::vector<LinkChange> changes{LinkChange{LinkName{"provider", "a"}, rule}};
  ASSERT_TRUE(run(admin_->change_links(changes)));
  ASSERT_EQ(run(admin_->links()).value().size(), 1U);
  EXPECT_EQ(run(admin_->links()).value()[0].rule, rule);
  changes[0].link.to = "nobody";
  EXPECT_EQ(run(admin_->change_links(changes)).error().code, ErrorCode::not_found);
  ASSERT_TRUE(run(admin_->heal_all_links()));
  EXPECT_TRUE(backend_.rules.empty());
}

}  // namespace
}  // namespace skidpad::machines
