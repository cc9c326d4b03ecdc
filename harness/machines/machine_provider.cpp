#include "harness/machines/machine_provider.hpp"

#include "harness/client/machines/address_plan.hpp"
#include "harness/client/machines/json_reader.hpp"
#include "harness/client/machines/template_flags.hpp"
#include "harness/client/machines/unit_program.hpp"
#include "harness/machines/kubeadm_exchange.hpp"
#include "harness/runtime/json_text.hpp"

namespace skidpad::machines {

using runtime::Error;
using runtime::ErrorCode;

namespace {

HttpResponse json_response(int status, const Json& body) {
  HttpResponse response;
  response.status = status;
  response.headers.set("Content-Type", "application/json");
  response.body = runtime::json_text(body) + "\n";
  return response;
}

int status_of(ErrorCode code) {
  switch (code) {
    case ErrorCode::invalid: return 400;
    case ErrorCode::unauthorized: return 401;
    case ErrorCode::forbidden: return 403;
    case ErrorCode::not_found: return 404;
    case ErrorCode::already_exists:
    case ErrorCode::conflict: return 409;
    case ErrorCode::unsupported: return 501;
    case ErrorCode::timeout: return 504;
    default: return 500;
  }
}

HttpResponse error_response(const Error& error) {
  return json_response(status_of(error.code), Json{{"error", Json{{"code", runtime::name(error.code)}, {"message", error.message}}}});
}

HttpResponse method_not_allowed(const HttpRequest& request) {
  return json_response(
      405, Json{{"error", Json{{"code", "invalid"}, {"message", request.method + " is not possible on " + std::string(request.path())}}}});
}

Error no_such_machine(const std::string& name) { return Error(ErrorCode::not_found, "machine " + name + ": there is none of that name"); }

/// "/v1/machines/a/power" -> {"v1","machines","a","power"}
std::vector<std::string> path_parts(std::string_view path) {
  std::vector<std::string> parts;
  while (!path.empty()) {
    path.remove_prefix(1);
    const std::size_t slash = std::min(path.find('/'), path.size());
    std::string part;
    if (!runtime::percent_decode(path.substr(0, slash), part, false)) part = path.substr(0, slash);
    parts.push_back(std::move(part));
    path.remove_prefix(slash);
  }
  return parts;
}

std::string query_value(const HttpRequest& request, std::string_view key) {
  for (const auto& [name, value] : runtime::parse_query(request.query())) {
    if (name == key) return value;
  }
  return "";
}

HttpResponse machine_response(const Result<Machine>& machine, int status = 200) {
  return machine ? json_response(status, to_json(machine.value())) : error_response(machine.error());
}

HttpResponse done_response(const Result<void>& done) { return done ? json_response(200, Json::object()) : error_response(done.error()); }

Result<unsigned> parse_mode(const std::string& text) {
  if (text.empty()) return 0644U;
  unsigned mode = 0;
  for (const char digit : text) {
    if (digit < '0' || digit > '7' || mode > 07777) return invalid_field("mode", "octal digits such as 0644");
    mode = mode * 8 + static_cast<unsigned>(digit - '0');
  }
  if (mode > 07777) return invalid_field("mode", "octal digits such as 0644");
  return mode;
}

}  // namespace

MachineProvider::MachineProvider(Runtime& runtime, MachineBackend& backend, MachineProviderOptions options)
    : runtime_(runtime), backend_(backend), options_(std::move(options)), operations_(runtime.stop()) {}

MachineProvider::~MachineProvider() = default;

// --- operations ---

Result<MachineProvider::EntryPointer> MachineProvider::find(const std::string& name) {
  const auto found = machines_.find(name);
  if (found == machines_.end()) return no_such_machine(name);
  return found->second;
}

void MachineProvider::refresh(Machine& machine) const {
  if (machine.state != MachineState::running || backend_.alive(machine.spec.name)) return;
  machine.state = MachineState::off;
  machine.last_error = "its first process ended";
}

Result<std::string> MachineProvider::free_address() {
  // Addresses are assigned round-robin, not lowest first: a replacement must not be mistaken for the machine it replaces.
  const std::size_t count = options_.network_count * machines_per_network;
  for (std::size_t tries = 0; tries < count; ++tries) {
    const std::string address = machine_address(backend_.address_prefix(), address_next_++ % count);
    const bool taken =
        std::any_of(machines_.begin(), machines_.end(), [&](const auto& item) { return item.second->machine.spec.address == address; });
    if (!taken) return address;
  }
  return Error(ErrorCode::forbidden, "quota: all " + std::to_string(count) + " addresses are taken");
}

bool MachineProvider::is_in_own_networks(const std::string& address) const {
  for (std::size_t network = 0; network < options_.network_count; ++network) {
    const std::string first = machine_address(backend_.address_prefix(), network * machines_per_network);
    const std::string prefix = first.substr(0, first.size() - std::string_view("1.1").size());
    if (address.starts_with(prefix)) return runtime::is_ipv4(address) && !address.starts_with(prefix + "0.");
  }
  return false;
}

Result<Machine> MachineProvider::create(MachineSpec spec) {
  if (machines_.size() >= options_.machine_count_max) {
    return Error(ErrorCode::forbidden, "quota: there are " + std::to_string(machines_.size()) + " machines, no more are allowed");
  }
  if (spec.name.empty()) {
    do {
      spec.name = "machine-" + runtime_.random().name_suffix(5);
    } while (machines_.count(spec.name) != 0);
  }
  if (machines_.count(spec.name) != 0) return Error(ErrorCode::already_exists, "name: there is a machine " + spec.name + " already");
  if (backend_.chosen_address(spec.name)) {
    if (!spec.address.empty()) return invalid_field("address", "none: this provider chooses it");
  } else if (spec.address.empty()) {
    TRY(spec.address, free_address());
  } else {
    if (!is_in_own_networks(spec.address)) {
      return invalid_field("address", "an address of this provider's networks, such as " + machine_address(backend_.address_prefix(), 0));
    }
    for (const auto& [name, entry] : machines_) {
      if (entry->machine.spec.address == spec.address) {
        return Error(ErrorCode::already_exists, "address: machine " + name + " has it already");
      }
    }
  }
  auto entry = std::make_shared<Entry>();
  entry->machine.spec = std::move(spec);
  entry->machine.root = backend_.root(entry->machine.spec.name);
  entry->machine.created = runtime_.wall_now();
  for (std::size_t i = 0; i < entry->machine.spec.files.size(); ++i) {
    if (auto file = expand(entry->machine.spec.files[i], entry->machine); !file) {
      return Error(ErrorCode::invalid, "files[" + std::to_string(i) + "]." + file.error().message);
    }
  }
  machines_[entry->machine.spec.name] = entry;
  runtime_.log().info("machine_requested", Json{{"machine", entry->machine.spec.name}, {"address", entry->machine.spec.address}});
  operations_.spawn("provision " + entry->machine.spec.name, provision(entry));
  return entry->machine;
}

Result<Machine> MachineProvider::adopt(MachineSpec spec) {
  ASSERT(!spec.name.empty() && !spec.address.empty());
  if (machines_.count(spec.name) != 0) return Error(ErrorCode::already_exists, "name: there is a machine " + spec.name + " already");
  auto entry = std::make_shared<Entry>();
  entry->machine.spec = std::move(spec);
  entry->machine.root = backend_.root(entry->machine.spec.name);
  entry->machine.created = runtime_.wall_now();
  entry->machine.state = MachineState::running;
  entry->machine.boot_count = 1;
  machines_[entry->machine.spec.name] = entry;
  runtime_.log().info("machine_adopted", Json{{"machine", entry->machine.spec.name}, {"address", entry->machine.spec.address}});
  return entry->machine;
}

Task<void> MachineProvider::provision(EntryPointer entry) {
  runtime::Mutex::Held held = co_await entry->operating.lock();
  if (options_.provisioning_delay > Duration{}) (void)co_await entry->doomed.wait_for(runtime_, options_.provisioning_delay);
  while (trouble_.boots_late && !entry->doomed.is_set()) (void)co_await entry->doomed.wait_for(runtime_, std::chrono::seconds(1));
  if (entry->doomed.is_set()) co_return;
  if (trouble_.boots_nothing) {
    entry->machine.state = MachineState::off;
    entry->machine.last_error = "there is no capacity";
    co_return;
  }
  (void)co_await install_and_boot(entry);
}

Task<Result<void>> MachineProvider::install_and_boot(EntryPointer entry) {
  entry->machine.state = MachineState::provisioning;
  std::vector<MachineFile> files;
  for (const MachineFile& file : entry->machine.spec.files) {
    auto expanded = expand(file, entry->machine);
    if (!expanded) co_return expanded.error();
    files.push_back(std::move(expanded.value()));
  }
  auto installed = co_await backend_.install(entry->machine, std::move(files));
  if (!installed) {
    entry->machine.state = MachineState::off;
    entry->machine.last_error = installed.error().message;
    runtime_.log().warning("machine_install_failed", Json{{"machine", entry->machine.spec.name}, {"error", installed.error().message}});
    co_return installed.error();
  }
  if (auto address = backend_.chosen_address(entry->machine.spec.name)) entry->machine.spec.address = std::move(*address);
  co_return co_await boot(entry);
}

Task<Result<void>> MachineProvider::boot(EntryPointer entry) {
  Machine expanded = entry->machine;
  for (MachineUnit& unit : expanded.spec.units) unit = expand(unit, expanded);
  auto booted = co_await backend_.power_on(expanded);
  if (!booted) {
    entry->machine.state = MachineState::off;
    entry->machine.last_error = booted.error().message;
    runtime_.log().warning("machine_boot_failed", Json{{"machine", entry->machine.spec.name}, {"error", booted.error().message}});
    co_return booted.error();
  }
  entry->machine.state = MachineState::running;
  entry->machine.last_error.clear();
  ++entry->machine.boot_count;
  runtime_.log().info("machine_running", Json{{"machine", entry->machine.spec.name}, {"boot_count", entry->machine.boot_count}});
  co_return runtime::success();
}

Task<Result<void>> MachineProvider::carry_out(std::string name, Task<Result<void>> operation) {
  struct Outcome {
    std::optional<Result<void>> result;
    runtime::Event finished;
  };
  const auto outcome = std::make_shared<Outcome>();
  const auto run = [](std::shared_ptr<Outcome> shared, Task<Result<void>> task) -> Task<void> {
    shared->result.emplace(co_await task);
    shared->finished.set();
  };
  operations_.spawn(std::move(name), run(outcome, std::move(operation)));
  co_await outcome->finished.wait();
  co_return std::move(*outcome->result);
}

Result<Machine> MachineProvider::get(const std::string& name) {
  TRY(auto entry, find(name));
  refresh(entry->machine);
  return entry->machine;
}

std::vector<Machine> MachineProvider::list() {
  std::vector<Machine> machines;
  for (auto& [name, entry] : machines_) {
    refresh(entry->machine);
    machines.push_back(entry->machine);
  }
  return machines;
}

Task<Result<void>> MachineProvider::remove(std::string name) {
  auto entry = find(name);
  if (!entry) co_return entry.error();
  entry.value()->doomed.set();
  entry.value()->machine.state = MachineState::deleting;
  Task<Result<void>> operation = remove_now(entry.value());
  co_return co_await carry_out("remove " + name, std::move(operation));
}

Task<Result<void>> MachineProvider::remove_now(EntryPointer entry) {
  runtime::Mutex::Held held = co_await entry->operating.lock();
  const std::string name = entry->machine.spec.name;
  const auto found = machines_.find(name);
  if (found == machines_.end() || found->second != entry) co_return runtime::success();  // another request was first
  entry->machine.state = MachineState::deleting;
  auto destroyed = co_await backend_.destroy(name);
  if (destroyed) {
    machines_.erase(name);
    runtime_.log().info("machine_deleted", Json{{"machine", name}});
  } else {
    entry->machine.last_error = destroyed.error().message;
    // Nothing was done to the machine.
    if (const ErrorCode code = destroyed.error().code; code == ErrorCode::forbidden || code == ErrorCode::unsupported) {
      entry->doomed.reset();
      entry->machine.state = backend_.alive(name) ? MachineState::running : MachineState::off;
    }
  }
  co_return destroyed;
}

Task<Result<Machine>> MachineProvider::set_power(std::string name, bool on, AddressAtBoot address) {
  auto entry = find(name);
  if (!entry) co_return entry.error();
  Task<Result<void>> operation = set_power_now(entry.value(), on, address);
  auto done = co_await carry_out("power " + name, std::move(operation));
  if (!done) co_return done.error();
  co_return get(name);
}

Task<Result<void>> MachineProvider::set_power_now(EntryPointer entry, bool on, AddressAtBoot address) {
  runtime::Mutex::Held held = co_await entry->operating.lock();
  const std::string name = entry->machine.spec.name;
  if (entry->doomed.is_set()) {
    Error error(ErrorCode::conflict, "machine " + name + " is being deleted");
    co_return error;
  }
  refresh(entry->machine);
  if (on && entry->machine.state == MachineState::running) co_return runtime::success();
  if (on && address == AddressAtBoot::changed) {
    const Result<std::string> found = free_address();
    if (!found) co_return found.error();
    const std::string& now = found.value();
    entry->former_addresses.insert(std::exchange(entry->machine.spec.address, now));
    runtime_.log().info("machine_moved", Json{{"machine", name}, {"address", now}});
  }
  if (on) co_return co_await boot(entry);
  auto done = co_await backend_.power_off(name);
  entry->machine.state = MachineState::off;
  entry->machine.last_error = done ? "" : done.error().message;
  runtime_.log().info("machine_off", Json{{"machine", name}});
  co_return done;
}

Task<Result<Machine>> MachineProvider::reinstall(std::string name, InstallRequest request) {
  auto entry = find(name);
  if (!entry) co_return entry.error();
  for (std::size_t i = 0; i < request.files.size(); ++i) {
    auto file = expand(request.files[i], entry.value()->machine);
    if (file) continue;
    Error error(ErrorCode::invalid, "files[" + std::to_string(i) + "]." + file.error().message);
    co_return error;
  }
  Task<Result<void>> operation = reinstall_now(entry.value(), std::move(request));
  auto done = co_await carry_out("reinstall " + name, std::move(operation));
  if (!done) co_return done.error();
  co_return get(name);
}

Task<Result<void>> MachineProvider::reinstall_now(EntryPointer entry, InstallRequest request) {
  runtime::Mutex::Held held = co_await entry->operating.lock();
  const std::string name = entry->machine.spec.name;
  if (entry->doomed.is_set()) {
    Error error(ErrorCode::conflict, "machine " + name + " is being deleted");
    co_return error;
  }
  auto off = co_await backend_.power_off(name);
  if (!off) co_return off.error();
  entry->machine.spec.files = std::move(request.files);
  entry->machine.spec.units = std::move(request.units);
  co_return co_await install_and_boot(entry);
}

Task<Result<void>> MachineProvider::change_disk(std::string name, DiskChange change) {
  auto entry = find(name);
  if (!entry) co_return entry.error();
  Task<Result<void>> operation = change_disk_now(entry.value(), change);
  co_return co_await carry_out("disk " + name, std::move(operation));
}

Task<Result<void>> MachineProvider::change_disk_now(EntryPointer entry, DiskChange change) {
  runtime::Mutex::Held held = co_await entry->operating.lock();
  co_return co_await backend_.change_disk(entry->machine.spec.name, change);
}

Task<Result<Machine>> MachineProvider::exchange_unit(std::string name, std::string unit, client::machines::PodProgram program) {
  auto entry = find(name);
  if (!entry) co_return entry.error();
  Task<Result<void>> operation = exchange_unit_now(entry.value(), std::move(unit), std::move(program));
  auto done = co_await carry_out("exchange " + name, std::move(operation));
  if (!done) co_return done.error();
  co_return get(name);
}

Task<Result<void>> MachineProvider::exchange_unit_now(EntryPointer entry, std::string unit, client::machines::PodProgram wanted) {
  runtime::Mutex::Held held = co_await entry->operating.lock();
  const std::string& image = wanted.image;
  Machine& machine = entry->machine;
  const std::string& name = machine.spec.name;
  const auto known =
      std::find_if(machine.spec.units.begin(), machine.spec.units.end(), [&](const MachineUnit& each) { return each.name == unit; });
  if (known == machine.spec.units.end()) {
    Error error(ErrorCode::not_found, "machine " + name + " has no unit " + unit);
    co_return error;
  }
  if (options_.kubeadm != nullptr) co_return co_await options_.kubeadm->exchange_kubelet(name, image);
  const std::string root = backend_.root(name);
  const auto table = co_await backend_.read_file(name, root + image_table_path);
  if (!table) co_return table.error();
  MachineFile file{root + unit_program_path(unit), "", 0644};
  const auto read = co_await backend_.read_file(name, file.path);
  const std::string before = read ? read.value() : "";
  set_template_flags(*known, template_flags_of(with_program(*known, before)));  // the machine may have been created with that file
  if (image.empty() && wanted.template_flags == template_flags_of(*known)) co_return runtime::success();
  const auto program = image.empty() ? Result<std::string>(before) : unit_program(table.value(), image);
  if (!program) co_return wrap(program.error(), "exchanging " + unit + " of machine " + name);
  file.content = with_unit_flags(program.value(), before, wanted.template_flags);
  if (before == file.content) co_return runtime::success();
  CO_TRY(co_await backend_.write_file(name, file));
  runtime_.log().info("unit_exchanged", Json{{"machine", name}, {"unit", unit}, {"image", image}});
  // The unit restarts with the program that the file now names. No other process on the machine has the unit's arguments.
  const std::vector<std::string> arguments = expand(*known, machine).argv;
  if (wanted.template_flags) set_template_flags(*known, *wanted.template_flags);
  const auto processes = co_await backend_.processes(name);
  if (!processes) co_return runtime::success();  // the machine is off: the change applies at its next boot
  for (const MachineProcess& process : processes.value()) {
    const bool same =
        process.argv.size() == arguments.size() && std::is_permutation(arguments.begin() + 1, arguments.end(), process.argv.begin() + 1);
    if (same) co_return co_await backend_.signal_process(name, process.pid, process.start_time, 9);
  }
  co_return runtime::success();
}

Task<Result<Machine>> MachineProvider::exchange_static_pod(std::string name, std::string pod, client::machines::PodProgram program) {
  auto entry = find(name);
  if (!entry) co_return entry.error();
  Task<Result<void>> operation = exchange_static_pod_now(entry.value(), std::move(pod), std::move(program));
  auto done = co_await carry_out("exchange " + name, std::move(operation));
  if (!done) co_return done.error();
  co_return get(name);
}

Task<Result<void>> MachineProvider::exchange_static_pod_now(EntryPointer entry, std::string pod, client::machines::PodProgram program) {
  runtime::Mutex::Held held = co_await entry->operating.lock();
  const std::string name = entry->machine.spec.name;
  const std::string doing = "exchanging " + pod + " of machine " + name;
  if (pod.empty() || pod.find('/') != std::string::npos) {
    co_return invalid_field("static_pod", "the name of a file in " + std::string(static_pod_directory));
  }
  if (options_.kubeadm != nullptr) co_return co_await options_.kubeadm->exchange_static_pod(name, std::move(pod), std::move(program));
  const auto table = co_await backend_.read_file(name, backend_.root(name) + image_table_path);
  if (!table) co_return table.error();
  auto known = unit_program(table.value(), program.image);
  if (!known && !program.image.empty()) co_return wrap(known.error(), doing);
  MachineFile file{backend_.root(name) + static_pod_directory + "/" + pod + ".yaml", "", 0644};
  const auto before = co_await backend_.read_file(name, file.path);
  if (!before) co_return wrap(before.error(), doing);
  auto after = with_image(before.value(), pod, program);
  if (!after) co_return wrap(after.error(), doing);
  if (after.value() == before.value()) co_return runtime::success();
  file.content = std::move(after.value());
  runtime_.log().info("static_pod_exchanged",
                      Json{{"machine", name}, {"pod", pod}, {"image", program.image}, {"emulated_version", program.emulated_version}});
  co_return co_await backend_.write_file(name, file);
}

// --- HTTP ---

MachineProvider::Access MachineProvider::access_of(const HttpRequest& request) const {
  constexpr std::string_view scheme = "Bearer ";
  const std::string_view header = request.headers.get("Authorization");
  if (header.substr(0, scheme.size()) != scheme) return Access::none;
  const std::string_view token = header.substr(scheme.size());
  if (token.empty()) return Access::none;
  if (token == options_.admin_token) return Access::admin;
  return token == options_.user_token ? Access::user : Access::none;
}

Task<void> MachineProvider::handle(const HttpRequest& request, HttpResponder& responder) {
  HttpResponse response = co_await respond(request);
  (void)co_await responder.send(std::move(response));
}

Task<HttpResponse> MachineProvider::respond(const HttpRequest& request) {
  if (request.path() == "/healthz") {
    HttpResponse healthy;
    healthy.body = "ok";
    co_return healthy;
  }
  if (request.path() == "/v1/api-servers") {
    co_return request.method == "GET" ? json_response(200, api_servers()) : method_not_allowed(request);
  }
  if (request.path() == "/v1/moved") {
    const bool fails = trouble_.fails_each_once ? dice_.hits_once("GET moved", "")
                                                : trouble_.fails_share > 0 && dice_.hits("GET moved", trouble_.fails_share);
    co_return fails ? error_response(Error(ErrorCode::unavailable, "the provider failed over this call")) : respond_moved(request);
  }
  const Access access = access_of(request);
  if (access == Access::none) {
    co_return error_response(Error(ErrorCode::unauthorized, "Authorization: expected \"Bearer TOKEN\" with a token of this provider"));
  }
  HttpResponse response = co_await respond_known(request, access);
  if (access == Access::user && request.method != "GET" && !request.path().starts_with("/v1/quorum")) count(request, response);
  co_return response;
}

void MachineProvider::count(const HttpRequest& request, const HttpResponse& response) {
  const std::vector<std::string> parts = path_parts(request.path());
  std::string machine = parts.size() > 2 ? parts[2] : "";
  std::string verb = parts.size() > 3 ? parts[3] : request.method == "DELETE" ? "delete" : "create";
  if (machine.empty()) {
    const auto wanted = runtime::parse_json(request.body);
    if (wanted) machine = runtime::text_at(wanted.value(), {"name"});
  }
  if (verb == "delete" || verb == "power" || verb == "reinstall") {
    const auto body = runtime::parse_json(request.body);
    const std::string what = verb == "power" && body ? "power " + runtime::text_at(body.value(), {"state"}) : verb;
    if (response.status < 300 || response.status >= 500) tally_.acted(machine, what, runtime_.now());
  }
  const bool gone_before = verb == "delete" && response.status == 404;
  tally_.note(machine, verb, response.status < 300 || gone_before, runtime_.now());
}

Task<HttpResponse> MachineProvider::respond_known(const HttpRequest& request, Access access) {
  const std::vector<std::string> parts = path_parts(request.path());
  const bool machines = parts.size() >= 2 && parts[0] == "v1" && parts[1] == "machines" && parts.size() <= 4;
  const bool links = parts.size() == 2 && parts[0] == "v1" && parts[1] == "links";
  const bool trouble = parts.size() == 2 && parts[0] == "v1" && parts[1] == "trouble";
  const bool requests = parts.size() == 2 && parts[0] == "v1" && parts[1] == "requests";
  const bool quorum = parts.size() >= 2 && parts[0] == "v1" && parts[1] == "quorum" && parts.size() <= 3;
  if (!machines && !quorum && !links && !trouble && !requests) {
    co_return error_response(Error(ErrorCode::not_found, std::string(request.path()) + ": there is nothing here; see /v1/machines"));
  }
  const std::string name = parts.size() > 2 ? parts[2] : "";
  const std::string verb = parts.size() > 3 ? parts[3] : "";
  if (verb == "exchange" && access == Access::user) tally_.exchange_asked(name, request.body, runtime_.now());
  const bool for_admin = links || trouble || verb == "files" || verb == "processes" || verb == "signal" || verb == "pause" ||
                         verb == "disk" || verb == "clock" || verb == "shortage" || verb == "pod" || verb == "etcd";
  if (for_admin && access != Access::admin) {
    co_return error_response(Error(ErrorCode::forbidden, std::string(request.path()) + " needs the administrator's token"));
  }
  if (links) co_return co_await respond_links(request);
  if (trouble) co_return respond_trouble(request);
  if (requests) {
    if (request.method != "GET") co_return method_not_allowed(request);
    if (request.target.ends_with("?actions")) co_return json_response(200, tally_.actions(runtime_.now()));
    co_return json_response(200, Json{{"requests", tally_.told(runtime_.now())}, {"exchanges", tally_.exchanges(runtime_.now())}});
  }
  if (trouble_.lists_nothing && machines && access == Access::user && name.empty() && request.method == "GET") {
    co_return json_response(200, Json{{"machines", Json::array()}});
  }
  if (trouble_.changes_nothing && access == Access::user && request.method != "GET") {
    co_return error_response(Error(ErrorCode::unavailable, "no machine can be changed now"));
  }
  if (trouble_.creates_nothing && access == Access::user && request.method == "POST" && name.empty()) {
    co_return error_response(Error(ErrorCode::unavailable, "no further machine is to be had now"));
  }
  const std::string call = quorum ? std::string(request.path()) : request.method + (name.empty() ? " all" : " one ") + verb;
  // Changes time out here. To have them refused, use `changes_nothing`.
  const ErrorCode failure = request.method == "GET" ? ErrorCode::unavailable : ErrorCode::timeout;
  if (trouble_.fails_each_once && access == Access::user && dice_.hits_once(call, "")) {
    co_return error_response(Error(failure, "the provider failed over this call"));
  }
  if (trouble_.fails_share > 0 && access == Access::user && dice_.hits(call, trouble_.fails_share)) {
    const bool takes_effect = dice_.of(call).chance({1, 2});
    if (takes_effect && quorum) co_await respond_quorum(request);
    else if (takes_effect) co_await respond_machine(request, name, verb);
    co_return error_response(Error(failure, "the provider failed over this call; it may have taken effect"));
  }
  if (quorum) co_return co_await respond_quorum(request);
  if (verb == "files") co_return co_await respond_files(request, name);
  if (verb == "disk") co_return co_await respond_disk(request, name);
  if (verb == "shortage") co_return co_await respond_shortage(request, name);
  if (verb == "pod") co_return co_await respond_pod(request, name);
  if (verb == "etcd") co_return co_await respond_etcd(request, name);
  if (for_admin) co_return co_await respond_faults(request, name, verb);
  co_return co_await respond_machine(request, name, verb);
}

Task<HttpResponse> MachineProvider::respond_machine(const HttpRequest& request, std::string name, std::string verb) {
  Json body = Json::object();
  if (!request.body.empty()) {
    auto parsed = runtime::parse_json(request.body);
    if (!parsed) co_return error_response(Error(ErrorCode::invalid, "body: " + parsed.error().message));
    body = std::move(parsed.value());
  }
  if (name.empty()) {
    if (request.method == "GET") {
      Json machines = Json::array();
      for (const Machine& machine : list()) machines.push_back(to_json(machine));
      co_return json_response(200, Json{{"machines", std::move(machines)}});
    }
    if (request.method != "POST") co_return method_not_allowed(request);
    auto spec = machine_spec_from_json(body);
    if (!spec) co_return error_response(spec.error());
    co_return machine_response(create(std::move(spec.value())), 201);
  }
  if (verb.empty()) {
    if (request.method == "GET") co_return machine_response(get(name));
    if (request.method != "DELETE") co_return method_not_allowed(request);
    auto removed = co_await remove(name);
    co_return done_response(removed);
  }
  if (verb == "configuration") {
    if (request.method != "GET" && request.method != "POST") co_return method_not_allowed(request);
    const auto answer = co_await respond_configuration(request, name, std::move(body));
    co_return answer ? json_response(200, answer.value()) : error_response(answer.error());
  }
  if (verb != "power" && verb != "reinstall" && verb != "exchange") {
    co_return error_response(Error(ErrorCode::not_found, std::string(request.path()) + ": there is nothing here"));
  }
  if (request.method != "POST") co_return method_not_allowed(request);
  if (verb == "power") {
    JsonReader reader(body, "");
    const std::string state = reader.text("state", true);
    if (state != "on" && state != "off") reader.refuse("state", "\"on\" or \"off\"");
    const std::string address = reader.text("address");
    if (!address.empty() && address != "kept" && (address != "changed" || state == "off")) {
      reader.refuse("address", state == "on" ? "\"kept\" or \"changed\"" : "\"kept\", as the machine is switched off");
    }
    if (auto finished = reader.finish(); !finished) co_return error_response(finished.error());
    auto machine = co_await set_power(name, state == "on", address == "changed" ? AddressAtBoot::changed : AddressAtBoot::kept);
    co_return machine_response(machine);
  }
  if (verb == "exchange") {
    JsonReader reader(body, "");
    std::string unit = reader.text("unit");
    std::string pod = reader.text("static_pod");
    const bool has_flags = body.contains("template_flags");
    client::machines::PodProgram program{reader.text("image", !has_flags), reader.text("emulated_version")};
    if (has_flags) program.template_flags = reader.text_list("template_flags");
    if (has_flags && options_.kubeadm != nullptr) reader.refuse("template_flags", "none on a node that kubeadm has set up");
    if (unit.empty() == pod.empty()) reader.refuse("unit", "the name of a unit, or of a static_pod instead");
    if (auto finished = reader.finish(); !finished) co_return error_response(finished.error());
    auto exchanging = unit.empty() ? exchange_static_pod(name, std::move(pod), std::move(program))
                                   : exchange_unit(name, std::move(unit), std::move(program));
    auto machine = co_await std::move(exchanging);
    if (machine) tally_.exchange_done(name, request.body, runtime_.now());
    co_return machine_response(machine);
  }
  auto install = install_request_from_json(body);
  if (!install) co_return error_response(install.error());
  auto machine = co_await reinstall(name, std::move(install.value()));
  co_return machine_response(machine);
}

Task<HttpResponse> MachineProvider::respond_quorum(const HttpRequest& request) {
  const auto state = co_await quorum_.respond(request);
  co_return state ? json_response(200, to_json(state.value())) : error_response(state.error());
}

Task<HttpResponse> MachineProvider::respond_disk(const HttpRequest& request, std::string name) {
  if (request.method != "POST") co_return method_not_allowed(request);
  auto body = runtime::parse_json(request.body);
  if (!body) co_return error_response(Error(ErrorCode::invalid, "body: " + body.error().message));
  auto change = disk_change_from_json(body.value());
  if (!change) co_return error_response(change.error());
  auto changed = co_await change_disk(name, change.value());
  co_return done_response(changed);
}

/// Works for a deleted machine too, because a volume's fault still has to end.
Task<HttpResponse> MachineProvider::respond_pod(const HttpRequest& request, std::string name) {
  if (request.method != "POST") co_return method_not_allowed(request);
  const auto body = runtime::parse_json(request.body);
  if (!body) co_return error_response(Error(ErrorCode::invalid, "body: " + body.error().message));
  auto asked = client::machines::pod_trouble_request_from_json(body.value());
  if (!asked) co_return error_response(asked.error());
  if (const auto entry = find(name); !entry && asked.value().step != PodTroubleStep::end) co_return error_response(entry.error());
  const auto observation = co_await backend_.trouble_pod(name, std::move(asked.value()));
  co_return observation ? json_response(200, to_json(observation.value())) : error_response(observation.error());
}

Task<HttpResponse> MachineProvider::respond_shortage(const HttpRequest& request, std::string name) {
  if (request.method != "PUT" && request.method != "DELETE" && request.method != "POST") co_return method_not_allowed(request);
  if (auto entry = find(name); !entry) co_return error_response(entry.error());
  auto body = runtime::parse_json(request.body);
  if (!body) co_return error_response(Error(ErrorCode::invalid, "body: " + body.error().message));
  auto shortage = client::machines::shortage_from_json(body.value());
  if (!shortage) co_return error_response(shortage.error());
  if (request.method == "POST") {
    auto observation = co_await backend_.look_at_shortage(name, shortage.value());
    if (!observation) co_return error_response(observation.error());
    co_return json_response(200, to_json(observation.value()));
  }
  auto change =
      request.method == "PUT" ? backend_.begin_shortage(name, shortage.value()) : backend_.end_shortage(name, shortage.value().of);
  const auto done = co_await std::move(change);
  co_return done_response(done);
}

Task<HttpResponse> MachineProvider::respond_etcd(const HttpRequest& request, std::string name) {
  if (request.method != "POST") co_return method_not_allowed(request);
  if (auto entry = find(name); !entry) co_return error_response(entry.error());
  auto body = runtime::parse_json(request.body);
  if (!body) co_return error_response(Error(ErrorCode::invalid, "body: " + body.error().message));
  JsonReader reader(body.value(), "");
  const auto step = client::machines::member_step_of(reader.text("step", true));
  if (!step) reader.refuse("step", "lose, reset, join, settle, keep or give_back");
  client::machines::MemberChange change{step.value_or(client::machines::MemberStep::keep), reader.text("initial_cluster"),
                                        reader.text("survivor")};
  if (auto finished = reader.finish(); !finished) co_return error_response(finished.error());
  auto member = co_await backend_.change_member(name, std::move(change));
  if (!member) co_return error_response(member.error());
  co_return json_response(200, Json{{"member", member.value()}});
}

Task<HttpResponse> MachineProvider::respond_files(const HttpRequest& request, std::string name) {
  auto entry = find(name);
  if (!entry) co_return error_response(entry.error());
  MachineFile wanted;
  wanted.path = query_value(request, "path");
  if (wanted.path.empty() || (wanted.path[0] != '/' && wanted.path.rfind("${ROOT}/", 0) != 0)) {
    co_return error_response(invalid_field("path", "an absolute path"));
  }
  auto file = expand(wanted, entry.value()->machine);
  if (!file) co_return error_response(file.error());
  if (request.method == "GET" && query_value(request, "list") == "true") {
    auto files = co_await backend_.list_files(name, file.value().path);
    if (!files) co_return error_response(files.error());
    Json modes = Json::object();
    for (const MachineFile& found : files.value()) modes[found.path] = found.mode;
    co_return json_response(200, Json{{"modes", std::move(modes)}});
  }
  if (request.method == "GET") {
    auto content = co_await backend_.read_file(name, file.value().path);
    if (!content) co_return error_response(content.error());
    HttpResponse response;
    response.headers.set("Content-Type", "application/octet-stream");
    response.body = std::move(content.value());
    co_return response;
  }
  if (request.method == "DELETE") {
    const auto done = co_await backend_.remove_file(name, file.value().path);
    co_return done_response(done);
  }
  if (request.method != "PUT") co_return method_not_allowed(request);
  auto mode = parse_mode(query_value(request, "mode"));
  if (!mode) co_return error_response(mode.error());
  file.value().content = request.body;
  file.value().mode = mode.value();
  const auto done = co_await backend_.write_file(name, file.value());
  co_return done_response(done);
}

Task<HttpResponse> MachineProvider::respond_faults(const HttpRequest& request, std::string name, std::string verb) {
  if (auto entry = find(name); !entry) co_return error_response(entry.error());
  if (verb == "processes") {
    if (request.method != "GET") co_return method_not_allowed(request);
    auto processes = co_await backend_.processes(name);
    if (!processes) co_return error_response(processes.error());
    Json list = Json::array();
    for (const MachineProcess& process : processes.value()) list.push_back(to_json(process));
    co_return json_response(200, Json{{"processes", std::move(list)}});
  }
  if (request.method != "POST") co_return method_not_allowed(request);
  auto body = runtime::parse_json(request.body);
  if (!body) co_return error_response(Error(ErrorCode::invalid, "body: " + body.error().message));
  JsonReader reader(body.value(), "");
  if (verb == "pause") {
    if (!reader.value("paused").is_boolean()) reader.refuse("paused", "true or false");
    const bool paused = reader.boolean("paused", false);
    if (auto finished = reader.finish(); !finished) co_return error_response(finished.error());
    const auto done = co_await backend_.set_paused(name, paused);
    co_return done_response(done);
  }
  if (verb == "clock") {
    Duration offset{};
    if (!runtime::parse_go_duration(reader.text("offset", true), offset)) reader.refuse("offset", "a duration such as \"-1h\"");
    std::string program = reader.text("program", false);
    if (auto finished = reader.finish(); !finished) co_return error_response(finished.error());
    auto setting = program.empty() ? backend_.set_clock(name, offset) : backend_.set_clock_of_program(name, std::move(program), offset);
    const auto done = co_await std::move(setting);
    co_return done_response(done);
  }
  const std::int64_t pid = reader.integer("pid", 0, 1, INT32_MAX);
  if (pid == 0) reader.refuse("pid", "a process id");
  const std::int64_t start_time = reader.integer("start_time", 0, 0, INT64_MAX);
  const std::int64_t signal = reader.integer("signal", 0, 1, 64);
  if (signal == 0) reader.refuse("signal", "a signal's number");
  if (auto finished = reader.finish(); !finished) co_return error_response(finished.error());
  const auto done = co_await backend_.signal_process(name, pid, static_cast<std::uint64_t>(start_time), static_cast<int>(signal));
  co_return done_response(done);
}

HttpResponse MachineProvider::respond_trouble(const HttpRequest& request) {
  if (request.method != "PUT") return method_not_allowed(request);
  auto body = runtime::parse_json(request.body);
  if (!body) return error_response(Error(ErrorCode::invalid, "body: " + body.error().message));
  JsonReader reader(body.value(), "");
  ProviderTrouble trouble;
  trouble.lists_nothing = reader.boolean("lists_nothing", false);
  trouble.boots_nothing = reader.boolean("boots_nothing", false);
  trouble.boots_late = reader.boolean("boots_late", false);
  trouble.changes_nothing = reader.boolean("changes_nothing", false);
  trouble.creates_nothing = reader.boolean("creates_nothing", false);
  trouble.fails_share = reader.number("fails_share", 0, 0, 1);
  trouble.fails_each_once = reader.boolean("fails_each_once", false);
  trouble.seed = static_cast<std::uint32_t>(reader.integer("seed", 0, 0, std::numeric_limits<std::uint32_t>::max()));
  if (auto finished = reader.finish(); !finished) return error_response(finished.error());
  trouble_ = trouble;
  dice_ = runtime::CallDice(trouble.seed);
  return done_response(runtime::success());
}

/// Needs no token, like a name server: machines have none when they look for each other.
HttpResponse MachineProvider::respond_moved(const HttpRequest& request) const {
  if (request.method != "GET") return method_not_allowed(request);
  Json moved = Json::object();
  for (const auto& [name, entry] : machines_) {
    for (const std::string& former : entry->former_addresses) moved[former] = entry->machine.spec.address;
  }
  for (const auto& [name, entry] : machines_) moved.erase(entry->machine.spec.address);  // that address now belongs to a machine
  return json_response(200, Json{{"moved", std::move(moved)}});
}

Task<HttpResponse> MachineProvider::respond_links(const HttpRequest& request) {
  if (request.method == "GET") {
    auto links = co_await backend_.links();
    if (!links) co_return error_response(links.error());
    Json list = Json::array();
    for (const LinkStatus& link : links.value()) list.push_back(to_json(link));
    co_return json_response(200, Json{{"links", std::move(list)}});
  }
  if (request.method == "DELETE") {
    const auto done = co_await backend_.heal_all_links();
    co_return done_response(done);
  }
  if (request.method != "PUT" && request.method != "POST") co_return method_not_allowed(request);
  auto body = runtime::parse_json(request.body);
  if (!body) co_return error_response(Error(ErrorCode::invalid, "body: " + body.error().message));
  JsonReader reader(body.value(), "");
  const Json& list = reader.list("links");
  if (list.empty()) reader.refuse("links", "a list of at least one link");
  if (auto finished = reader.finish(); !finished) co_return error_response(finished.error());
  std::vector<LinkChange> changes;
  for (std::size_t i = 0; i < list.size(); ++i) {
    const std::string field = "links[" + std::to_string(i) + "]";
    auto read = link_changes_from_json(list[i], field);
    if (!read) co_return error_response(read.error());
    for (LinkChange& change : read.value()) {
      for (const std::string& end : {change.link.from, change.link.to}) {
        if (end != provider_port_name && machines_.count(end) == 0) {
          co_return error_response(Error(ErrorCode::not_found, field + ": there is no machine " + end));
        }
      }
      changes.push_back(std::move(change));
    }
  }
  auto changing = request.method == "POST" ? backend_.prepare_links(changes) : backend_.change_links(changes);
  const auto done = co_await changing;
  co_return done_response(done);
}

}  // namespace skidpad::machines
