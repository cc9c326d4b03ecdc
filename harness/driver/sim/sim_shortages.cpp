/// What a simulated machine can be short of: answers of name servers, and its container runtime.
#include "fakes/kubelet/container_runtime.hpp"
#include "harness/driver/sim/sim_backend.hpp"
#include "harness/runtime/http/http_client.hpp"

namespace skidpad::driver::sim {

using client::machines::Supply;

namespace {

/// An address reserved for documentation, so nothing answers there.
constexpr char silent_nameserver[] = "192.0.2.53";
constexpr char own_nameserver[] = "127.0.0.1";

std::string mark_of_stopped_runtime() {
  return fakes::kubelet::KubeletOptions().root_directory + "/" + fakes::kubelet::runtime_stopped_file;
}

}  // namespace

Task<Result<void>> SimBackend::begin_shortage(std::string machine_name, client::machines::Shortage shortage) {
  if (shortage.of == Supply::container_runtime) {
    MachineFile mark{mark_of_stopped_runtime(), "", 0600};
    co_return co_await write_file(machine_name, std::move(mark));
  }
  if (shortage.of != Supply::names) co_return no_shortage(machine_name, shortage.of);
  CO_TRY(runtime::sim::Machine * machine, find(machine_name));
  machine->set_nameserver(silent_nameserver);
  co_return runtime::success();
}

Task<Result<void>> SimBackend::end_shortage(std::string machine_name, Supply of) {
  CO_TRY(runtime::sim::Machine * machine, find(machine_name));
  if (of == Supply::names) machine->set_nameserver(own_nameserver);
  if (of == Supply::container_runtime) (void)machine->disk().remove(mark_of_stopped_runtime());  // a new disk does not have the file
  co_return runtime::success();
}

/// Runs a program on the machine that resolves the API server's name, or that asks the kubelet about its container runtime.
Task<Result<client::machines::ObservedShortage>> SimBackend::look_at_shortage(std::string machine_name,
                                                                              client::machines::Shortage shortage) {
  const bool is_of_names = shortage.of == Supply::names;
  if (!is_of_names && shortage.of != Supply::container_runtime) co_return no_shortage(machine_name, shortage.of);
  CO_TRY(runtime::sim::Machine * machine, find(machine_name));
  runtime::ProcessSpec asking;
  asking.executable = is_of_names ? look_up_program : ask_runtime_program;
  if (is_of_names) asking.arguments = {"kubernetes.default.svc.cluster.local"};
  CO_TRY(runtime::sim::SimProcess * started, machine->start(std::move(asking)));
  const std::shared_ptr<runtime::sim::SimProcess> process = started->shared_from_this();
  co_await process->ended().wait();
  const bool felt = process->exit_status()->code != 0;
  if (is_of_names) {
    co_return client::machines::ObservedShortage{
        felt, felt ? "a program there did not find the API server by its name" : "a program there found the API server by its name"};
  }
  co_return client::machines::ObservedShortage{
      felt, felt ? "the kubelet says that its container runtime is down" : "the kubelet does not say that its container runtime is down"};
}

Task<int> look_up_main(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  auto found = co_await runtime.network().resolve(arguments.at(0));
  co_return found ? 0 : 1;
}

Task<int> ask_runtime_main(runtime::Runtime& runtime, std::vector<std::string>) {
  runtime::HttpClientOptions options;
  options.servers = {{"127.0.0.1", fakes::kubelet::KubeletOptions().healthz_port}};
  options.request_timeout = std::chrono::seconds(1);
  runtime::HttpClient kubelet(runtime, std::move(options));
  runtime::HttpRequest request;
  request.target = fakes::kubelet::runtime_health_path;
  const auto answer = co_await kubelet.request(std::move(request));
  const bool is_down = answer.has_value() && answer.value().status == 503;
  co_return is_down ? 1 : 0;
}

}  // namespace skidpad::driver::sim
