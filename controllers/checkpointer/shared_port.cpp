#include "controllers/checkpointer/shared_port.hpp"

#include <algorithm>
#include <charconv>

#include "harness/runtime/http/http_client.hpp"

namespace skidpad::controllers::checkpointer {

using runtime::Task;

namespace {

constexpr std::size_t connection_count = 8;
constexpr char on_all_addresses[] = "--bind-address=0.0.0.0";
constexpr std::string_view advertise_flag = "--advertise-address=";

/// The --advertise-address of a container that listens on all addresses; "" for any other container, or if the flag is missing.
std::string advertised_address(const Json& container) {
  const Json& command = runtime::list_at(container, {"command"});
  if (std::find(command.begin(), command.end(), on_all_addresses) == command.end()) return "";
  for (const Json& word : command) {
    if (word.is_string() && word.get<std::string>().starts_with(advertise_flag)) {
      return word.get<std::string>().substr(advertise_flag.size());
    }
  }
  return "";
}

/// Each call opens its own connection.
Task<void> ask_once(runtime::Runtime& runtime, runtime::HttpClientOptions options, std::size_t& served_count, bool& is_any_unready) {
  runtime::HttpClient http(runtime, std::move(options));
  runtime::HttpRequest request;
  request.target = "/readyz";
  const auto answer = co_await http.request(std::move(request));
  // A rejected request still shows that the server serves. 500 comes from a server that has not finished starting.
  if (answer && answer.value().status < 500) ++served_count;
  else if (answer) is_any_unready = true;
}

}  // namespace

std::optional<std::uint16_t> shared_port(const Json& pod) {
  constexpr std::string_view port_flag = "--secure-port=";
  for (const Json& container : runtime::list_at(pod, {"spec", "containers"})) {
    std::uint16_t port = 0;
    bool shares = false;
    for (const char* list : {"command", "args"}) {
      for (const Json& word : runtime::list_at(container, {list})) {
        const std::string text = word.is_string() ? word.get<std::string>() : "";
        if (text == "--permit-port-sharing" || text == "--permit-port-sharing=true") shares = true;
        if (text.starts_with(port_flag)) std::from_chars(text.data() + port_flag.size(), text.data() + text.size(), port);
      }
    }
    if (shares && port != 0) return port;
  }
  return std::nullopt;
}

std::string address_of_parent(const Json& parent, const std::string& node_address) {
  const Json& containers = runtime::list_at(parent, {"spec", "containers"});
  return std::any_of(containers.begin(), containers.end(), [](const Json& container) { return !advertised_address(container).empty(); })
             ? "127.0.0.1"
             : node_address;
}

void keep_off_loopback(Json& copy) {
  if (!shared_port(copy)) return;
  for (Json& container : copy["spec"]["containers"]) {
    const std::string address = advertised_address(container);
    if (!address.empty()) {
      std::replace(container["command"].begin(), container["command"].end(), Json(on_all_addresses), Json("--bind-address=" + address));
    }
  }
}

Task<Listeners> ask_listeners(runtime::Runtime& runtime, runtime::Endpoint at, runtime::Duration timeout) {
  runtime::HttpClientOptions options;
  options.servers = {std::move(at)};
  options.connect_timeout = options.request_timeout = timeout;
  options.tls.emplace();
  options.tls->insecure = true;  // no secret is sent, and the only conclusion is that a server answers
  std::size_t served_count = 0;
  bool is_any_unready = false;
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup asked(stop);
  for (std::size_t i = 0; i < connection_count; ++i) asked.spawn("readyz", ask_once(runtime, options, served_count, is_any_unready));
  co_await asked.join();
  if (served_count == connection_count) co_return Listeners::all_serve;
  co_return is_any_unready ? Listeners::one_is_not_ready : Listeners::one_is_silent;
}

}  // namespace skidpad::controllers::checkpointer
