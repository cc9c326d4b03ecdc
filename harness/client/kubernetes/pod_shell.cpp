#include "harness/client/kubernetes/pod_shell.hpp"

#include "harness/client/kubernetes/spdy_upgrade.hpp"

namespace skidpad::client {
namespace {

class PodShell final : public runtime::StandardStreams {
 public:
  explicit PodShell(std::unique_ptr<runtime::SpdySession> session) : session_(std::move(session)) {
    tasks_.spawn("session", session_->run());
  }

  Task<Result<void>> open_streams() {
    CO_TRY(status_, co_await open_stream("error"));
    CO_TRY(input_, co_await open_stream("stdin"));
    CO_TRY(output_, co_await open_stream("stdout"));
    CO_TRY(error_, co_await open_stream("stderr"));
    co_return runtime::success();
  }

  Task<std::string> read_output() override { return output_->read(); }
  Task<Result<void>> write_input(std::string bytes) override { return input_->write(std::move(bytes)); }

  Task<std::string> read_error() override {
    std::string bytes = co_await error_->read();
    if (!bytes.empty()) co_return bytes;
    const auto status = runtime::parse_json(co_await status_->read());
    co_return status ? runtime::text_at(status.value(), {"message"}) : "";
  }

 private:
  using Stream = runtime::SpdySession::StreamPointer;

  Task<Result<Stream>> open_stream(std::string type) {
    runtime::HttpHeaders headers{{"streamtype", type}};
    CO_TRY(Stream stream, co_await session_->open(std::move(headers)));
    co_await stream->replied().wait();
    co_return stream;
  }

  std::unique_ptr<runtime::SpdySession> session_;
  Stream status_, input_, output_, error_;
  runtime::StopState never_stopped_;
  runtime::TaskGroup tasks_{never_stopped_};
};

}  // namespace

Task<Result<std::unique_ptr<runtime::StandardStreams>>> open_pod_shell(Runtime& runtime, Kubeconfig config, ExecServer server,
                                                                       NamespacedName pod, std::string container) {
  std::string path =
      types::pods.path(pod.namespace_name, pod.name) + "/exec?container=" + container + "&stdin=true&stdout=true&stderr=true";
  if (server == ExecServer::kubelet) path = "/exec/" + pod.namespace_name + "/" + pod.name + "/" + container + "?input=1&output=1&error=1";
  path += "&command=%2Fbin%2Fsh";
  CO_TRY(auto session,
         co_await upgrade_to_spdy(runtime, std::move(config), std::move(path), "v4.channel.k8s.io", "exec in pod " + pod.name));
  auto shell = std::make_unique<PodShell>(std::move(session));
  CO_TRY(co_await shell->open_streams());
  co_return std::unique_ptr<runtime::StandardStreams>(std::move(shell));
}

}  // namespace skidpad::client
