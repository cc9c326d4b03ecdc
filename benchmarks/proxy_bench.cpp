// What the proxy adds to a call: an update of 4 KiB over TLS and HTTP/2, sent in turn directly and through the proxy, which reads both
// bodies and records the call. Client, proxy and server share one thread, so the figure leaves out the time that the kernel takes to wake
// another process.
#include <benchmark/benchmark.h>

#include "harness/driver/proxy/loopback_testing.hpp"
#include "harness/history/recorder.hpp"
#include "harness/scenario/own/call_reader.hpp"

namespace skidpad::proxy_bench {
namespace {

using runtime::Task;

constexpr std::size_t call_count = 5000;

Task<void> echo(const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
  runtime::HttpResponse response{.body = request.body};
  (void)co_await responder.send(std::move(response));
}

runtime::HttpRequest update() {
  Json object = {
      {"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"metadata", {{"name", "a"}, {"namespace", "default"}, {"resourceVersion", "7"}}}};
  for (int key = 0; key < 100; ++key) object["data"]["key-" + std::to_string(key)] = std::string(28, 'x');
  return {.method = "PUT",
          .target = "/api/v1/namespaces/default/configmaps/a",
          .headers = {{"Authorization", "Bearer " + std::string(1000, 't')}},
          .body = object.dump()};
}

Task<void> measure(runtime::RealRuntime& runtime, benchmark::State& state) {
  history::MemorySink sink;
  history::Recorder recorder(sink, sink, sink);
  scenario::CallReader reader(
      {[](const std::string&) { return false; }, [](const std::string&, const std::string&) { return std::string(); }});
  const auto record = [&](history::ControllerCall call, std::string_view request, std::string_view answer) {
    reader.read(call, request, answer);
    recorder.event(runtime::Duration::zero(), "bench", std::move(call));
  };
  const driver::proxy::LoopbackProxy lab(runtime, echo, {.report = record});
  runtime::HttpClient direct(runtime, lab.direct), proxied(runtime, lab.proxied);
  const runtime::HttpRequest request = update();
  std::vector<double> added;
  while (added.size() < call_count) {
    const auto begun = std::chrono::steady_clock::now();
    const auto first = co_await direct.request(request);
    const auto between = std::chrono::steady_clock::now();
    const auto second = co_await proxied.request(request);
    added.push_back(std::chrono::duration<double>((std::chrono::steady_clock::now() - between) - (between - begun)).count());
    if (!first || !second || second.value().body != request.body) co_return state.SkipWithError("a call failed");
  }
  std::ranges::sort(added);
  state.counters["median_seconds"] = added[call_count / 2];
  state.counters["p99_seconds"] = added[call_count * 99 / 100];
}

void added_to_call(benchmark::State& state) {
  runtime::RealRuntime runtime;
  for (auto _ : state) runtime.run_until_complete(measure(runtime, state));
}
BENCHMARK(added_to_call)->Iterations(1)->Unit(benchmark::kSecond);

}  // namespace
}  // namespace skidpad::proxy_bench

BENCHMARK_MAIN();
