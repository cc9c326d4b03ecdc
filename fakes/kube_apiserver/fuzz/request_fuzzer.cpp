// The way of a request: an input is the bytes of a connection, answered by a whole API server over the model of
// etcd, in the simulator. For libFuzzer alone: bad_day_sim_test.cpp tries what is known to go wrong.
//
// A finding is a crash, what ASan sees, an answer made of a library's exception, or a server that answers no more. Objects of earlier
// inputs are still there, for a few thousand inputs; then a new world begins.
// Instrumented: fakes/kube_apiserver
#include <filesystem>

#include "fakes/kube_apiserver/testing/talk.hpp"
#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using namespace std::chrono_literals;
using runtime::Task;
using testing::ApiWorld;

constexpr int inputs_in_a_world = 4000;

class FuzzedServer {
 public:
  FuzzedServer() {
    const ApiWorld::Body body = [this](runtime::Runtime& runtime) -> Task<void> {
      started_ = true;
      for (;;) {
        while (!input_) co_await runtime.sleep_for(1ms);
        // A length that is a lie makes the server wait for the rest.
        answer_ = co_await testing::talk(runtime, *input_, 100ms);
        input_.reset();
      }
    };
    api_.run(body, 30s);
    if (!started_) throw std::logic_error("the server was never ready");
  }

  void answer(std::string input) {
    const bool may_be_quoted = input.find("exception") != std::string::npos;  // answers repeat names, also those of earlier inputs
    if (may_be_quoted) return;
    input_ = std::move(input);
    if (!api_.world.run_until(api_.world.now() + 1min, [this] { return !input_; })) throw std::logic_error("no end of the answer");
    if (answer_.find(".exception.") != std::string::npos) throw std::logic_error("a library's exception reached the client: " + answer_);
    if (answer_.compare(0, 13, "no connection") == 0) throw std::logic_error("the server is gone: " + answer_);
  }

 private:
  bool started_ = false;
  std::optional<std::string> input_;
  std::string answer_;
  ApiWorld api_;
};

fuzzing::Samples valid_requests() {
  fuzzing::Samples requests;
  for (const auto& entry : std::filesystem::directory_iterator(SKIDPAD_SOURCE_DIR "/fakes/kube_apiserver/testing/requests")) {
    std::ifstream file(entry.path(), std::ios::binary);
    requests.emplace_back(std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>());
  }
  return requests;
}

}  // namespace

SKIDPAD_FUZZ(request, valid_requests()) {
  static FuzzedServer* server = nullptr;  // the last one is never deleted: at exit, statics that it needs are gone
  static int inputs = 0;
  if (inputs++ % inputs_in_a_world == 0) {
    delete server;
    server = new FuzzedServer();
  }
  server->answer(std::string(input));
  return true;
}

}  // namespace skidpad::fakes::kube_apiserver
