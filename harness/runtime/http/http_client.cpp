#include "harness/runtime/http/http_client.hpp"

#include "harness/runtime/http/buffered_connection.hpp"
#include "harness/runtime/http/call_interceptor.hpp"
#include "harness/runtime/http/http2_connection.hpp"
#include "harness/runtime/http/http2_frames.hpp"
#include "harness/runtime/http/http_parser.hpp"

namespace skidpad::runtime {
namespace {

std::string encode(const HttpRequest& request, const std::string& host) {
  std::string text;
  text.reserve(256 + request.target.size() + request.headers.get("Authorization").size() + request.body.size());
  text += request.method;
  text += ' ';
  text += request.target;
  text += " HTTP/1.1\r\n";
  if (!request.headers.has("Host")) text.append("Host: ").append(host).append("\r\n");
  for (const auto& [name, value] : request.headers.fields()) {
    text += name;
    text += ": ";
    text += value;
    text += "\r\n";
  }
  if (!request.body.empty() || request.method == "POST" || request.method == "PUT" || request.method == "PATCH") {
    text.append("Content-Length: ").append(std::to_string(request.body.size())).append("\r\n");
  }
  text += "\r\n";
  text += request.body;
  return text;
}

bool idempotent(const HttpRequest& request) { return request.method == "GET" || request.method == "HEAD"; }

constexpr Instant never = Instant::max();

bool is_served(const Result<HttpResponse>& answer) { return answer && answer.value().status < 500; }
bool is_served(const Result<HttpStream>& answer) { return answer && answer.value().status() < 500; }

template <class Answer>
Task<Result<Answer>> meet(CallFate fate, Task<Result<Answer>> sending) {
  using enum CallFate::Course;
  if (fate.course == unanswered) {
    Event silence;
    co_await silence.wait();
  }
  if (fate.course == rejected) {
    if constexpr (std::is_same_v<Answer, HttpResponse>) co_return std::move(fate.rejection);
    else co_return Error(ErrorCode::refused, "connection refused");
  }
  auto answer = co_await sending;
  if (fate.ended) fate.ended(is_served(answer));
  if (fate.course == interrupted) co_await Yield();
  if (fate.course == answer_lost) co_return Error(ErrorCode::connection_lost, "connection closed before an answer");
  co_return answer;
}

/// @param send  makes the task that sends the request
template <class Send>
auto intercepted(Runtime& runtime, HttpRequest request, const PromiseBase& awaited_by, Send send) {
  CallInterceptor* const interceptor = runtime.call_interceptor();
  if (interceptor == nullptr) return send(std::move(request));
  CallFate fate = interceptor->fate_of(runtime, request, awaited_by);
  if (fate.course == CallFate::Course::usual && !fate.ended) return send(std::move(request));
  return meet(std::move(fate), send(std::move(request)));
}

}  // namespace

/// By HTTP/1.1 a connection and its parser; by HTTP/2 one stream of the connection that all share.
struct HttpStream::State {
  std::unique_ptr<BufferedConnection> connection;
  std::unique_ptr<HttpParser> parser;
  std::optional<Http2Stream> http2;
  int status = 0;
  HttpHeaders headers;
  std::string line_rest;
};

HttpStream::HttpStream(std::unique_ptr<State> state) : state_(std::move(state)) {}
HttpStream::HttpStream(HttpStream&&) noexcept = default;
HttpStream& HttpStream::operator=(HttpStream&&) noexcept = default;
HttpStream::~HttpStream() = default;
int HttpStream::status() const { return state_->status; }
const HttpHeaders& HttpStream::headers() const { return state_->headers; }

Task<Result<std::string>> HttpStream::read_some() {
  if (state_->http2) co_return co_await state_->http2->read_some();
  HttpParser& parser = *state_->parser;
  BufferedConnection& connection = *state_->connection;
  while (parser.body.empty() && !parser.done()) {
    co_await connection.wait_readable(never);
    if (connection.ended()) {
      auto ended = parser.put_end();
      if (connection.broke() || !ended) co_return Error(ErrorCode::connection_lost, "stream broke off");
      continue;
    }
    auto parsed = parser.put(connection.take());
    if (!parsed) co_return parsed.error();
  }
  co_return std::exchange(parser.body, {});
}

Task<Result<std::optional<std::string>>> HttpStream::read_line(std::size_t bytes_max) {
  std::string& rest = state_->line_rest;
  std::size_t searched = 0;
  for (;;) {
    const std::size_t end = rest.find('\n', searched);
    if (end != std::string::npos) {
      std::optional<std::string> line;
      if (end + 1 == rest.size()) {  // the usual case: one event, one line, and nothing behind it
        line = std::exchange(rest, {});
        line->pop_back();
      } else {
        line = rest.substr(0, end);
        rest.erase(0, end + 1);
      }
      co_return line;
    }
    searched = rest.size();
    if (rest.size() > bytes_max) co_return Error(ErrorCode::invalid, "a line is longer than " + std::to_string(bytes_max) + " bytes");
    auto more = co_await read_some();
    if (!more) co_return more.error();
    if (more.value().empty()) {
      if (rest.empty()) co_return std::optional<std::string>();
      co_return std::optional<std::string>(std::exchange(rest, {}));
    }
    if (rest.empty()) {
      rest = std::move(more.value());
    } else {
      rest += more.value();
    }
  }
}

/// One HTTP/2 connection serves all clients of a process that want the same servers with the same certificate, as in client-go.
struct HttpClient::SharedHttp2 {
  Runtime* runtime;
  std::vector<Endpoint> servers;
  TlsClientOptions tls;
  std::unique_ptr<Http2Connection> connection = nullptr;
  bool spoken = true;                 ///< by the server, until it shows otherwise
  std::size_t attempts = 0;           ///< to connect, that are under way
  Instant attempted = {};             ///< when the last one began
  std::optional<Error> failure = {};  ///< of the last one that ended
  Event tried = {};

  static std::shared_ptr<SharedHttp2> find(Runtime& runtime, const HttpClientOptions& options) {
    if (!options.http2 || !options.tls || !runtime.network().has_http2()) return nullptr;
    if (options.dial) return std::make_shared<SharedHttp2>(&runtime, options.servers, *options.tls);  // the same address may be another server there
    thread_local std::vector<std::weak_ptr<SharedHttp2>> known;
    std::erase_if(known, [](const auto& one) { return one.expired(); });
    for (const auto& weak : known) {
      auto one = weak.lock();
      if (one->runtime == &runtime && one->servers == options.servers && one->tls == *options.tls) return one;
    }
    auto made = std::make_shared<SharedHttp2>(&runtime, options.servers, *options.tls);
    known.push_back(made);
    return made;
  }
  bool usable() const { return connection != nullptr && connection->usable(); }

  /// However an attempt ends, those who wait for it hear so.
  class Attempt {
   public:
    explicit Attempt(std::shared_ptr<SharedHttp2> shared) : shared_(std::move(shared)) {
      ++shared_->attempts;
      shared_->attempted = shared_->runtime->now();
      shared_->failure.reset();
    }
    Attempt(const Attempt&) = delete;
    ~Attempt() {
      --shared_->attempts;
      shared_->tried.notify_all();
    }

   private:
    std::shared_ptr<SharedHttp2> shared_;
  };
};

HttpClient::HttpClient(Runtime& runtime, HttpClientOptions options)
    : runtime_(runtime), options_(std::move(options)), http2_(SharedHttp2::find(runtime, options_)) {}
HttpClient::~HttpClient() = default;

void HttpClient::replace_options(HttpClientOptions options) {
  options_ = std::move(options);
  http2_ = SharedHttp2::find(runtime_, options_);
  forget_connections();
}

void HttpClient::forget_connections() {
  idle_.clear();
  if (http2_ == nullptr) return;
  http2_->connection.reset();
  http2_->spoken = true;
}

void HttpClient::avoid_server() {
  forget_connections();
  ++server_next_;
}

std::string HttpClient::host_header() const {
  if (options_.servers.empty()) return "localhost";
  const Endpoint& first = options_.servers.front();
  return first.address + ":" + std::to_string(first.port);
}

Task<Result<std::unique_ptr<Connection>>> HttpClient::connect(bool http2) {
  Error last(ErrorCode::refused, "no server to connect to");
  for (std::size_t attempt = 0; attempt < options_.servers.size(); ++attempt) {
    ConnectOptions options;
    options.to = options_.servers[server_next_ % options_.servers.size()];
    options.tls = options_.tls;
    options.timeout = options_.connect_timeout;
    options.http2 = http2;
    auto dialling = options_.dial ? options_.dial(std::move(options)) : runtime_.network().connect(std::move(options));
    auto connection = co_await std::move(dialling);
    if (connection) co_return std::move(connection.value());
    last = connection.error();
    ++server_next_;
  }
  // Whatever went wrong, no request was sent.
  last.code = ErrorCode::refused;
  co_return last;
}

std::unique_ptr<BufferedConnection> HttpClient::take_idle() {
  while (!idle_.empty()) {
    std::unique_ptr<BufferedConnection> connection = std::move(idle_.back());
    idle_.pop_back();
    if (!connection->readable()) return connection;  // else closed by the server, or it speaks unasked
  }
  return nullptr;
}

Task<Result<HttpResponse>> HttpClient::request(HttpRequest request) {
  const Duration timeout = options_.request_timeout;
  co_return co_await this->request(std::move(request), timeout);
}

Task<Result<HttpResponse>> HttpClient::request(HttpRequest request, Duration timeout) {
  std::string doing = request.method + " ";
  doing += request.path();
  const PromiseBase* const here = co_await CurrentPromise();
  auto once = intercepted(runtime_, std::move(request), *here, std::bind_front(&HttpClient::request_once, this));
  auto answer = co_await with_timeout<HttpResponse>(runtime_, timeout, std::move(once), std::move(doing));
  if (!answer && answer.error().code == ErrorCode::timeout) avoid_server();
  co_return answer;
}

Task<Result<std::unique_ptr<HttpStream::State>>> HttpClient::exchange(HttpRequest request, bool whole) {
  if (http2_ != nullptr) {
    auto exchanged = co_await exchange_by_http2(request);
    if (!exchanged || exchanged.value() != nullptr) co_return exchanged;
  }
  const bool repeatable = idempotent(request);
  const bool head_only = whole && request.method == "HEAD";
  std::string message = encode(request, host_header());
  for (;;) {
    auto state = std::make_unique<HttpStream::State>();
    // A watch goes on over the connection of its list: a handshake costs more than either.
    if (whole || repeatable) state->connection = take_idle();
    const bool reused = state->connection != nullptr;
    if (!reused) {
      auto fresh = co_await connect();
      if (!fresh) co_return fresh.error();
      state->connection = std::make_unique<BufferedConnection>(runtime_, std::move(fresh.value()), runtime_.stop());
    }
    BufferedConnection& connection = *state->connection;
    std::unique_ptr<HttpParser>& parser = state->parser;
    parser = HttpParser::for_response(HttpParser::Limits(), head_only);
    std::optional<Error> failure;
    // Only over a connection that was used before may the request have to be sent again.
    std::string sent;
    if (reused && repeatable) {
      sent = message;
    } else {
      sent = std::move(message);
    }
    auto written = co_await connection.connection().write(std::move(sent));
    if (!written) failure = written.error();
    while (!failure && !(whole ? parser->done() : parser->head_done())) {
      co_await connection.wait_readable(never);
      auto parsed = connection.ended() ? parser->put_end() : parser->put(connection.take());
      if (!parsed) failure = parsed.error();
      if (parser->done() && parser->status == 100) parser = HttpParser::for_response(HttpParser::Limits(), head_only);
    }
    if (!failure) {
      state->status = parser->status;
      state->headers = std::move(parser->headers);
      co_return std::move(state);
    }
    if (reused && repeatable && !parser->started()) continue;
    if (!whole) co_return *failure;
    Error error = wrap(*failure, request.method + " " + std::string(request.path()));
    if (error.code != ErrorCode::invalid) error.code = ErrorCode::connection_lost;
    co_return error;
  }
}

/// Whoever comes while another connects shares what comes of it, but does not hang on an attempt that is stuck.
Task<Result<void>> HttpClient::connect_http2() {
  constexpr Duration stuck_after = std::chrono::milliseconds(500);
  const std::shared_ptr<SharedHttp2> shared = http2_;
  while (shared->attempts > 0 && runtime_.now() < shared->attempted + stuck_after) {
    const bool tried = co_await shared->tried.wait_until(runtime_, shared->attempted + stuck_after);
    if (shared->usable() || !shared->spoken) co_return success();
    if (tried && shared->failure) co_return *shared->failure;
  }
  const SharedHttp2::Attempt attempt(shared);
  auto fresh = co_await connect(true);
  if (!fresh) {
    shared->failure = fresh.error();
    co_return fresh.error();
  }
  shared->spoken = fresh.value()->protocol() == "h2";
  if (shared->spoken) {
    shared->connection = std::make_unique<Http2Connection>(runtime_, std::move(fresh.value()));
  } else {
    idle_.push_back(std::make_unique<BufferedConnection>(runtime_, std::move(fresh.value()), runtime_.stop()));
  }
  co_return success();
}

Task<Result<std::unique_ptr<HttpStream::State>>> HttpClient::exchange_by_http2(const HttpRequest& request) {
  const std::shared_ptr<SharedHttp2> shared = http2_;
  const std::string_view host = request.headers.get("Host");
  HttpHeaders headers = {{":method", request.method}, {":scheme", "https"}, {":authority", host.empty() ? host_header() : std::string(host)}, {":path", request.target}};
  add_http2_headers(headers, request.headers);
  for (;;) {
    const bool reused = shared->usable();
    if (!reused) {
      CO_TRY(co_await connect_http2());
    }
    if (!shared->spoken) co_return std::unique_ptr<HttpStream::State>();
    if (!shared->usable()) co_return Error(ErrorCode::refused, "the connection was given up at once");
    auto state = std::make_unique<HttpStream::State>();
    state->http2.emplace(shared->connection->open(headers, request.body));
    auto answered = co_await state->http2->wait_for_head();
    if (answered) {
      state->headers = state->http2->headers();
      state->status = std::atoi(std::string(state->headers.get(":status")).c_str());
      co_return std::move(state);
    }
    // Lost with a connection that was there before: the request may go over a new one, unless it may have had an effect.
    const Error& failure = answered.error();
    if (reused && !shared->usable() && (idempotent(request) || failure.code == ErrorCode::refused)) continue;
    co_return wrap(failure, request.method + " " + std::string(request.path()));
  }
}

Task<Result<HttpResponse>> HttpClient::request_once(HttpRequest request) {
  auto exchanged = co_await exchange(std::move(request), true);
  if (!exchanged) co_return exchanged.error();
  HttpStream::State& state = *exchanged.value();
  HttpResponse response;
  response.status = state.status;
  response.headers = std::move(state.headers);
  if (state.http2) {
    for (;;) {
      CO_TRY(const std::string more, co_await state.http2->read_some());
      if (more.empty()) co_return response;
      response.body += more;
    }
  }
  response.body = std::move(state.parser->body);
  if (state.parser->keep_alive() && !state.connection->ended() && idle_.size() < options_.idle_connections_max) {
    idle_.push_back(std::move(state.connection));
  }
  co_return response;
}

Task<Result<HttpStream>> HttpClient::open_stream(HttpRequest request) {
  const std::string doing = request.method + " " + std::string(request.path());
  const PromiseBase* const here = co_await CurrentPromise();
  auto once = intercepted(runtime_, std::move(request), *here, std::bind_front(&HttpClient::open_stream_once, this));
  auto stream = co_await with_timeout<HttpStream>(runtime_, options_.request_timeout, std::move(once), doing);
  if (!stream && stream.error().code == ErrorCode::timeout) avoid_server();
  co_return stream;
}

Task<Result<HttpStream>> HttpClient::open_stream_once(HttpRequest request) {
  auto exchanged = co_await exchange(std::move(request), false);
  if (!exchanged) co_return exchanged.error();
  co_return HttpStream(std::move(exchanged.value()));
}

namespace {

/// The connection behind a stream that switched protocols.
class UpgradedConnection final : public Connection {
 public:
  explicit UpgradedConnection(std::unique_ptr<BufferedConnection> inner) : inner_(std::move(inner)) {}
  Task<Result<std::string>> read_some(std::size_t) override {
    co_await inner_->wait_readable(never);
    if (inner_->ended() && inner_->broke()) co_return Error(ErrorCode::connection_lost, "connection broke");
    co_return inner_->take();
  }
  Task<Result<void>> write(std::string bytes) override { return inner_->connection().write(std::move(bytes)); }
  void close() override { inner_->connection().close(); }
  void shutdown_write() override { inner_->connection().shutdown_write(); }
  const PeerIdentity& peer() const override { return inner_->connection().peer(); }
  Endpoint local() const override { return inner_->connection().local(); }
  Endpoint remote() const override { return inner_->connection().remote(); }

 private:
  std::unique_ptr<BufferedConnection> inner_;
};

}  // namespace

std::unique_ptr<Connection> HttpStream::take_connection(std::string& already_read) {
  ASSERT(state_->connection != nullptr);
  already_read = state_->parser->rest();
  return std::make_unique<UpgradedConnection>(std::move(state_->connection));
}

}  // namespace skidpad::runtime
