#include "harness/machines/node_access.hpp"

#include <sstream>

#include "harness/machines/node_command.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::machines {

using runtime::Error;
using runtime::ErrorCode;
using runtime::InteractiveProcess;

namespace {

constexpr std::size_t output_bytes_max = 64U << 20;
/// After a command has exited, only a process that it left behind can keep its outputs open.
constexpr Duration output_grace = std::chrono::milliseconds(500);
constexpr Duration login_time = std::chrono::seconds(20);

/// The environment that this program was started with. The user's commands and container engines depend on variables that cannot be listed
/// here.
std::map<std::string, std::string> own_environment(runtime::Runtime& runtime) {
  std::map<std::string, std::string> environment;
  const auto text = runtime.disk().read("/proc/self/environ");
  if (!text) return environment;
  std::string_view rest = text.value();
  while (!rest.empty()) {
    const std::string_view entry = rest.substr(0, rest.find('\0'));
    rest.remove_prefix(std::min(entry.size() + 1, rest.size()));
    const std::size_t equals = entry.find('=');
    if (equals != std::string_view::npos) environment.emplace(entry.substr(0, equals), entry.substr(equals + 1));
  }
  return environment;
}

Result<std::string> find_program(runtime::Runtime& runtime, const std::string& name) {
  if (name.find('/') != std::string::npos) return name;
  std::string paths = runtime.environment("PATH") + ":/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin";
  for (std::size_t at = 0; at < paths.size();) {
    const std::size_t end = std::min(paths.find(':', at), paths.size());
    const std::string path = paths.substr(at, end - at) + "/" + name;
    if (end > at && runtime.disk().exists(path)) return path;
    at = end + 1;
  }
  return Error(ErrorCode::not_found, name + ": there is no such program on this machine");
}

bool contains(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

/// The last line that a program printed. It is usually the reason, after any warnings.
std::string last_line(std::string_view text) {
  while (!text.empty() && (text.back() == '\n' || text.back() == '\r' || text.back() == ' ')) text.remove_suffix(1);
  return std::string(text.substr(text.rfind('\n') + 1));
}

struct Talk {
  std::unique_ptr<InteractiveProcess> process;
  CommandOutput output;
  int open = 2;
  runtime::Event closed;

  Task<void> write(std::string input) {
    const auto written = co_await process->write_input(std::move(input));
    (void)written;  // a command need not read its input
    process->close_input();
  }
  Task<void> read(bool error) {
    std::string& text = error ? output.error : output.output;
    for (;;) {
      const std::string more = error ? co_await process->read_error() : co_await process->read_output();
      if (more.empty()) break;
      text.append(more, 0, output_bytes_max - std::min(output_bytes_max, text.size()));
    }
    if (--open == 0) closed.set();
  }
};

}  // namespace

Result<std::unique_ptr<InteractiveProcess>> NodeAccess::start_here(std::vector<std::string> command) const {
  ASSERT(!command.empty());
  auto* talking = dynamic_cast<runtime::InteractiveProcesses*>(&runtime_.processes());
  if (talking == nullptr) return error(ErrorCode::unsupported, "simulated programs run no commands");
  runtime::ProcessSpec spec;
  TRY(spec.executable, find_program(runtime_, command[0]));
  spec.arguments.assign(command.begin() + 1, command.end());
  spec.environment = own_environment(runtime_);
  spec.working_directory = directory();
  runtime::InteractiveOptions options;
  options.input = true;
  return talking->start(std::move(spec), options);
}

Result<std::unique_ptr<InteractiveProcess>> NodeAccess::start(const std::vector<std::string>& argv) {
  return start_here(command_line(argv));
}

Task<Result<CommandOutput>> NodeAccess::talk(std::vector<std::string> command, std::string input) {
  Talk talk;
  CO_TRY(talk.process, start_here(std::move(command)));
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup pipes(stop);
  pipes.spawn("input", talk.write(std::move(input)));
  pipes.spawn("output", talk.read(false));
  pipes.spawn("errors", talk.read(true));
  const runtime::ExitStatus status = co_await talk.process->wait();
  (void)co_await talk.closed.wait_for(runtime_, output_grace);
  pipes.kill();
  talk.output.exit_code = status.code;
  co_return std::move(talk.output);
}

Task<Result<CommandOutput>> NodeAccess::run(std::vector<std::string> argv, std::string input, Duration timeout) {
  co_await prepare();
  Task<Result<CommandOutput>> talking = talk(command_line(argv), std::move(input));
  auto output = co_await runtime::with_timeout<CommandOutput>(runtime_, timeout, std::move(talking));
  if (!output && output.error().code == ErrorCode::timeout) {
    // A connection whose other end is gone would hold up the next command, too.
    co_await disconnect();
    co_return error(ErrorCode::timeout, "no answer within " + runtime::format_go_duration(timeout));
  }
  if (!output) co_return error(output.error().code, output.error().message);
  if (auto failed = failure(output.value())) co_return std::move(*failed);
  co_return output;
}

Task<void> NodeAccess::prepare() { co_return; }
Task<void> NodeAccess::disconnect() { co_return; }

// --- ssh ---

namespace {

/// Quotes the value of an ssh option as one word, in which % is literal.
std::string ssh_value(const std::string& text) {
  std::string value = "\"";
  for (const char character : text) {
    if (character == '"' || character == '\\') value += '\\';
    value += character;
    if (character == '%') value += '%';
  }
  return value + "\"";
}

/// Prints the port and the user that the ssh configuration sets for the host $1. ssh does not say whether it fell back to the local user
/// name, so it is asked again with another default.
constexpr const char* configured_login_script = R"SH(settings=$(ssh -G -- "$1") || exit
user=$(echo "$settings" | sed -n 's/^user //p')
if [ "$user" != root ] && [ "$user" = "$(id -un)" ]; then
  user=$(printf 'Include ~/.ssh/config\nInclude /etc/ssh/ssh_config\nUser root\n' | ssh -G -F /dev/stdin -- "$1" | sed -n 's/^user //p')
fi
echo "$settings" | sed -n 's/^port //p'
echo "$user")SH";

SshAccess with_defaults(SshAccess access, std::uint16_t port = 22, const std::string& user = "root") {
  if (access.port == 0) access.port = port;
  if (access.user.empty()) access.user = user;
  return access;
}

class SshNodeAccess final : public NodeAccess {
 public:
  SshNodeAccess(runtime::Runtime& runtime, std::string node, SshAccess access, std::string socket_directory)
      : NodeAccess(runtime, std::move(node)), access_(std::move(access)), socket_directory_(std::move(socket_directory)) {
    make_absolute(access_.identity_file);
    make_absolute(access_.known_hosts_file);
    if (access_.port == 0 || access_.user.empty()) incomplete_ = std::exchange(access_, with_defaults(access_));
  }

  std::vector<std::string> command_line(const std::vector<std::string>& argv) const override {
    std::vector<std::string> command = options();
    command.insert(command.end(), {"--", access_.host, login_shell_script(argv, access_.user != "root")});
    return command;
  }

  Task<void> disconnect() override {
    const std::string socket = socket_directory_ + "/" + socket_name();
    if (!runtime_.disk().exists(socket)) co_return;
    runtime::ProcessSpec spec;
    const auto ssh = find_program(runtime_, "ssh");
    if (!ssh) co_return;
    spec.executable = ssh.value();
    spec.environment = own_environment(runtime_);
    spec.working_directory = directory();
    std::vector<std::string> command = options();
    command.insert(command.end(), {"-O", "exit", "--", access_.host});
    spec.arguments.assign(command.begin() + 1, command.end());
    auto exiting = runtime_.processes().run(std::move(spec), 4096);
    (void)co_await runtime::with_timeout<runtime::Processes::Output>(runtime_, std::chrono::seconds(2), std::move(exiting));
    (void)runtime_.disk().remove(socket);  // a hung master keeps its other sessions, and gets no new ones
  }

 private:
  /// A port or user that the inventory leaves out comes from the user's ssh configuration, unless only root and port 22 work: older
  /// inventories assume those.
  Task<void> prepare() override {
    const runtime::Mutex::Held held = co_await preparing_.lock();
    if (!incomplete_) co_return;
    const std::unique_ptr<NodeAccess> host = make_host_access(runtime_, node());
    const auto printed = co_await host->run(words("/bin/sh", "-c", configured_login_script, "skidpad", access_.host), "", login_time);
    std::istringstream login(printed ? printed.value().output : "");
    std::uint16_t port = 0;
    std::string user;
    if (!(login >> port >> user)) co_return;  // the command itself reports what is wrong with ssh
    const SshAccess plain = with_defaults(*incomplete_);
    access_ = with_defaults(*incomplete_, port, user);
    bool works = access_.port == plain.port && access_.user == plain.user;
    if (!works) works = co_await can_log_in(access_);
    if (!works) {
      works = co_await can_log_in(plain);
      if (works) access_ = plain;
    }
    if (works) incomplete_.reset();
  }
  Task<bool> can_log_in(SshAccess access) {
    SshNodeAccess trial(runtime_, node(), std::move(access), socket_directory_);
    const auto answer = co_await trial.run(words("true"), "", login_time);
    const bool works = answer && answer.value().exit_code == 0;
    if (!works) co_await trial.disconnect();
    co_return works;
  }

  std::vector<std::string> options() const {
    std::vector<std::string> command = {"ssh", "-T", "-x", "-a", "-p", std::to_string(access_.port), "-l", access_.user};
    const auto set = [&command](const std::string& option) { command.insert(command.end(), {"-o", option}); };
    set("BatchMode=yes");
    set("StrictHostKeyChecking=yes");
    set("ConnectTimeout=10");
    set("ServerAliveInterval=5");
    set("ServerAliveCountMax=3");
    set("LogLevel=ERROR");
    set("ClearAllForwardings=yes");
    set("PermitLocalCommand=no");
    set("RemoteCommand=none");
    set("ControlMaster=auto");
    set("ControlPersist=10");
    set("ControlPath=" + socket_name());
    if (!access_.known_hosts_file.empty()) set("UserKnownHostsFile=" + ssh_value(access_.known_hosts_file));
    if (!access_.identity_file.empty()) {
      set("IdentityFile=" + ssh_value(access_.identity_file));
      set("IdentitiesOnly=yes");  // otherwise an agent with many keys exhausts the server's login attempts
    }
    return command;
  }

  std::optional<Error> failure(const CommandOutput& output) const override {
    if (output.exit_code == 255) {
      const auto [code, what] = ssh_failure(access_, output.error);
      return error(code, what);
    }
    if (access_.user == "root" || output.exit_code == 0) return std::nullopt;
    const bool password = contains(output.error, "sudo: a password is required") || contains(output.error, "sudo: no tty") ||
                          contains(output.error, "sudo: sorry, you must have a tty");
    if (password) {
      return error(ErrorCode::unauthorized,
                   "sudo asks " + access_.user + " for a password there; skidpad needs a rule with NOPASSWD, or root");
    }
    if (contains(output.error, "is not in the sudoers file") || contains(output.error, "is not allowed to execute")) {
      return error(ErrorCode::unauthorized, access_.user + " may not use sudo there: " + last_line(output.error));
    }
    if (output.exit_code == 127 && contains(output.error, "sudo") && contains(output.error, "not found")) {
      return error(ErrorCode::unauthorized, access_.user + " is not root, and there is no sudo there");
    }
    return std::nullopt;
  }

  /// A socket path is limited to about a hundred bytes, which a state directory may exceed. So ssh runs in that directory and uses only the
  /// short file name.
  std::string directory() const override { return socket_directory_; }
  std::string socket_name() const {
    return "ssh-" + runtime::to_hex(runtime::sha256(node() + " " + access_.user + " " + std::to_string(access_.port))).substr(0, 12);
  }
  void make_absolute(std::string& path) const {
    if (!path.empty() && path[0] != '/' && path[0] != '~') path = runtime_.environment("PWD") + "/" + path;
  }

  SshAccess access_;
  std::optional<SshAccess> incomplete_;  ///< the inventory's settings, until port and user are known
  runtime::Mutex preparing_;
  std::string socket_directory_;
};

}  // namespace

std::pair<ErrorCode, std::string> ssh_failure(const SshAccess& access, const std::string& printed) {
  const std::string target = access.user + "@" + access.host + (access.port == 22 ? "" : " (port " + std::to_string(access.port) + ")");
  const std::string known = access.port == 22 ? access.host : "[" + access.host + "]:" + std::to_string(access.port);
  if (contains(printed, "IDENTIFICATION HAS CHANGED")) {
    const std::string file = access.known_hosts_file.empty() ? "" : "-f " + shell_quoted(access.known_hosts_file) + " ";
    return {ErrorCode::unauthorized, "the host key of " + known +
                                         " has changed: this may be another machine. If it was made anew, forget the old key: ssh-keygen " +
                                         file + "-R " + shell_quoted(known)};
  }
  if (contains(printed, "host key is known for") || contains(printed, "Host key verification failed")) {
    const std::string port = access.port == 22 ? "" : "-p " + std::to_string(access.port) + " ";
    return {ErrorCode::unauthorized, "the host key of " + known + " is not known. Connect once by hand and compare it: ssh " + port +
                                         shell_quoted(access.user + "@" + access.host)};
  }
  if (contains(printed, "Permission denied")) {
    return {ErrorCode::unauthorized, target + " accepts none of the keys that ssh offers: " + last_line(printed)};
  }
  const std::string reason = printed.find_first_not_of(" \r\n") == std::string::npos ? "the connection ended" : last_line(printed);
  for (const std::string_view early : {"connect to host", "resolve hostname", "banner exchange", "kex_exchange_identification",
                                       "Bad configuration", "Unable to negotiate", "command-line"}) {
    if (contains(printed, early)) return {ErrorCode::refused, "ssh does not reach " + target + ": " + reason};
  }
  return {ErrorCode::connection_lost, "the connection to " + target + " was lost: " + reason};
}

// --- containers ---

namespace {

class ContainerNodeAccess final : public NodeAccess {
 public:
  ContainerNodeAccess(runtime::Runtime& runtime, std::string node, ContainerAccess access)
      : NodeAccess(runtime, std::move(node)), access_(std::move(access)) {}

  std::vector<std::string> command_line(const std::vector<std::string>& argv) const override {
    return {access_.engine, "exec", "--interactive", "--user=0", access_.container, "/bin/sh", "-c", node_script(argv)};
  }

 private:
  std::optional<Error> failure(const CommandOutput& output) const override {
    if (output.exit_code == 0 || !said_by_engine(output.error)) return std::nullopt;
    const std::string who = access_.engine + " container " + access_.container;
    const std::string& text = output.error;
    const std::string reason = last_line(text);
    if (contains(text, "o such container") || contains(text, "no container with name or ID")) {
      return error(ErrorCode::refused, who + ": there is none of that name");
    }
    if (contains(text, "is not running") || contains(text, "state improper")) return error(ErrorCode::refused, who + " does not run");
    return error(ErrorCode::refused, who + ": " + reason);
  }
  /// An exit code alone does not show whether the engine or the command failed.
  static bool said_by_engine(std::string_view text) {
    for (const std::string_view start :
         {"Error response from daemon", "Error: No such container", "Error: no container", "Error: can only create exec",
          "OCI runtime exec failed", "Cannot connect to", "permission denied while trying", "time="}) {
      if (text.substr(0, start.size()) == start) return true;
    }
    return false;
  }
  ContainerAccess access_;
};

class HostAccess final : public NodeAccess {
 public:
  using NodeAccess::NodeAccess;
  std::vector<std::string> command_line(const std::vector<std::string>& argv) const override { return argv; }

 private:
  std::optional<Error> failure(const CommandOutput&) const override { return std::nullopt; }
};

}  // namespace

std::unique_ptr<NodeAccess> make_node_access(runtime::Runtime& runtime, const InventoryNode& node, std::string socket_directory) {
  if (const auto* container = std::get_if<ContainerAccess>(&node.access)) {
    return std::make_unique<ContainerNodeAccess>(runtime, node.name, *container);
  }
  const SshAccess& ssh = std::get<SshAccess>(node.access);
  return std::make_unique<SshNodeAccess>(runtime, node.name, ssh, std::move(socket_directory));
}

std::unique_ptr<NodeAccess> make_host_access(runtime::Runtime& runtime, std::string name) {
  return std::make_unique<HostAccess>(runtime, std::move(name));
}

}  // namespace skidpad::machines
