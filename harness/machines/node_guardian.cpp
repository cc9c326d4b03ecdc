#include "harness/machines/node_guardian.hpp"

#include "harness/machines/node_command.hpp"

namespace skidpad::machines {

using runtime::Error;
using runtime::ErrorCode;
using runtime::success;

namespace {

// Exit codes of the guardian script.
constexpr int undone_before = 3;
constexpr int run_is_over = 75;

constexpr Duration answer_time = std::chrono::seconds(20);

std::string said(const CommandOutput& output) {
  std::string text = output.error.empty() ? output.output : output.error;
  while (!text.empty() && text.back() == '\n') text.pop_back();
  return text.empty() ? "exit code " + std::to_string(output.exit_code) : text;
}

std::string whole_seconds(Duration duration) {
  return std::to_string(std::max<std::int64_t>(1, std::chrono::ceil<std::chrono::seconds>(duration).count()));
}

}  // namespace

GuardedDirectories guarded_directories(const std::string& run_id) { return {"/run/skidpad/" + run_id, "/var/lib/skidpad/" + run_id}; }

std::string journal_name(const std::string& node) {
  std::string name = "node-" + node;
  std::replace(name.begin(), name.end(), '/', '_');
  return name;
}

std::vector<std::string> guardian_command(const GuardedDirectories& directories, std::vector<std::string> verb) {
  std::vector<std::string> command = {"/bin/sh", "-c", guardian_script, "guardian", directories.run, directories.kept};
  command.insert(command.end(), verb.begin(), verb.end());
  return command;
}

NodeGuardian::NodeGuardian(runtime::Runtime& runtime, NodeAccess& access, const NodeBackendOptions& options, GuardedDirectories directories,
                           std::string journal)
    : runtime_(runtime), access_(access), options_(options), directories_(std::move(directories)), journal_(std::move(journal)) {}

NodeGuardian::~NodeGuardian() = default;

bool NodeGuardian::holds_kept() const {
  return std::any_of(held_.begin(), held_.end(), [](const auto& fault) { return fault.second; });
}

void NodeGuardian::show(const std::string& text) const {
  if (options_.show) options_.show(access_.node(), text);
}

Task<Result<void>> NodeGuardian::arm() {
  const runtime::Mutex::Held held = co_await arming_.lock();
  if (armed_) co_return success();
  if (!deadline_) deadline_ = runtime_.now() + options_.guardian_deadline;
  const Duration left = *deadline_ - runtime_.now();
  if (left <= Duration{}) {
    Error late(ErrorCode::conflict, "node " + access_.node() + ": the run's time for faults is up (" +
                                        runtime::format_go_duration(options_.guardian_deadline) + ")");
    co_return late;
  }
  auto armed = co_await access_.run(
      guardian_command(directories_, words("arm", whole_seconds(options_.contact_lost_after), whole_seconds(left), guardian_script)), "",
      answer_time);
  if (!armed) co_return armed.error();
  if (armed.value().exit_code != 0) {
    co_return Error(ErrorCode::io, "node " + access_.node() + ": no guardian can be started: " + said(armed.value()));
  }
  armed_ = true;
  if (!heart_) {
    heart_ = std::make_unique<runtime::TaskGroup>(runtime_.stop());
    heart_->spawn("signs of life to " + access_.node(), beat());
  }
  co_return success();
}

Task<void> NodeGuardian::beat() {
  const Duration interval = std::clamp<Duration>(options_.contact_lost_after / 5, std::chrono::milliseconds(200), std::chrono::seconds(5));
  for (;;) {
    if (armed_) {
      auto session = access_.start({"/bin/sh", directories_.run + "/guardian", directories_.run, directories_.kept, "beat"});
      while (session) {
        const auto written = co_await session.value()->write_input("\n");
        if (!written) {
          const runtime::ExitStatus ended = co_await session.value()->wait();
          // 75: the guardian has undone everything. 2 or 127: the guardian script is gone, and so are the faults that it guarded.
          const bool gone = ended.code == run_is_over || ended.code == 2 || ended.code == 127;
          if (gone && armed_) {
            runtime_.log().warning("node_guardian_gone", Json{{"node", access_.node()}, {"faults", held_.size()}});
            armed_ = false;
          }
          break;
        }
        co_await runtime_.sleep_for(interval);
      }
    }
    co_await runtime_.sleep_for(interval);
    if (!armed_ && holds_kept()) (void)co_await arm();  // somebody else has rebooted the machine
  }
}

Task<Result<std::string>> NodeGuardian::apply(NodeFault fault, Duration timeout) {
  show("# " + fault.title + "; its undo is written down first:\n" + fault.undo + "\n# then:\n" + fault.action);
  if (options_.dry_run) co_return std::string();
  CO_TRY(co_await arm());
  const std::string undo = "# " + fault.title + "\n" + fault.undo;
  CO_TRY(runtime_.disk().make_directories(journal_, 0700));
  CO_TRY(runtime_.disk().write_atomically(journal_path(fault.name), undo, 0600));
  held_[fault.name] = fault.kept;
  std::vector<std::string> verb = {"apply", fault.kept ? "kept" : "run", fault.name, undo, fault.action};
  auto applied = co_await access_.run(guardian_command(directories_, std::move(verb)), std::move(fault.input), timeout);
  if (!applied) co_return applied.error();  // the fault may have been applied, so it stays in held_
  if (applied.value().exit_code == 0) co_return std::move(applied.value().output);
  held_.erase(fault.name);
  (void)runtime_.disk().remove(journal_path(fault.name));
  if (applied.value().exit_code == run_is_over) {
    armed_ = false;
    co_return Error(ErrorCode::conflict,
                    "node " + access_.node() + ": its guardian has reverted all faults, because contact was lost or the time was up");
  }
  co_return Error(ErrorCode::io, "node " + access_.node() + ": " + fault.title + ": " + said(applied.value()));
}

Task<Result<std::string>> NodeGuardian::undo(std::string name, Duration timeout) {
  if (options_.dry_run) {
    show("# the undo of " + name);
    co_return std::string();
  }
  if (!held_.contains(name)) co_return std::string();
  auto undone = co_await access_.run(guardian_command(directories_, words("undo", name)), "", timeout);
  if (!undone) co_return undone.error();
  const int code = undone.value().exit_code;
  if (code != 0 && code != undone_before && code != run_is_over) {
    co_return Error(ErrorCode::io, "node " + access_.node() + ": undoing " + name + ": " + said(undone.value()));
  }
  held_.erase(name);
  (void)runtime_.disk().remove(journal_path(name));
  if (code != 0) {
    co_return Error(ErrorCode::conflict, "node " + access_.node() + ": " + name +
                                             " had ended before: by its guardian, which lost contact or whose time was up, or by a reboot");
  }
  co_return std::move(undone.value().output);
}

Task<Result<void>> NodeGuardian::take_back() {
  if (!deadline_) co_return success();  // no fault was ever applied
  heart_.reset();
  const runtime::Instant due = runtime_.now() + options_.contact_lost_after + answer_time;
  for (;;) {
    auto done = co_await access_.run(guardian_command(directories_, words("take-back", "5")), "", std::chrono::seconds(60));
    if (done && done.value().exit_code == 0) break;
    if (done) co_return Error(ErrorCode::io, "node " + access_.node() + ": not everything could be reverted: " + said(done.value()));
    if (runtime_.now() >= due) {
      co_return wrap(done.error(), "reverting the faults; its guardian does so by itself within " +
                                       runtime::format_go_duration(options_.contact_lost_after));
    }
    co_await runtime_.sleep_for(std::chrono::seconds(1));
  }
  held_.clear();
  armed_ = false;
  deadline_.reset();
  (void)runtime_.disk().remove_recursively(journal_);
  co_return success();
}

void NodeGuardian::stops() {
  std::erase_if(held_, [&](const auto& fault) {
    if (!fault.second) (void)runtime_.disk().remove(journal_path(fault.first));
    return !fault.second;
  });
  armed_ = false;
  heart_.reset();
}

Task<Result<void>> NodeGuardian::has_started() {
  if (!deadline_) co_return success();
  // If /run survives a restart, as in some containers, it lists faults that no longer exist.
  auto emptied = co_await access_.run(words("rm", "-rf", directories_.run), "", answer_time);
  if (!emptied) co_return emptied.error();
  if (held_.empty()) co_return success();
  co_return co_await arm();
}

}  // namespace skidpad::machines
