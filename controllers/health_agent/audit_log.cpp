#include "controllers/health_agent/audit_log.hpp"

#include "controllers/health_agent/state_file.hpp"

namespace skidpad::controllers::health_agent {
namespace {

constexpr std::size_t waiting_lines_max = 300;

struct StepWords {
  const char* reason;
  const char* verb;
};
/// Indexed by AuditStep.
constexpr StepWords step_words[] = {
    {"Removing", "removing"}, {"Creating", "creating"}, {"Reconciled", "reconciled"}, {"ReplacementFailed", "failed to replace"}};

std::string counters_of(const Census& it) {
  using std::to_string;
  return "Requested: " + to_string(it.requested) + ", Created: " + to_string(it.created) + ", Unhealthy: " + to_string(it.unhealthy) +
         ", Bad: " + to_string(it.bad) + ", Incomplete: " + to_string(it.incomplete);
}

}  // namespace

AuditLog::AuditLog(client::KubernetesClient& api, const Settings& settings) : api_(api), settings_(settings) {
  const Json saved = load_state(api_.runtime(), path());
  for (const Json& event : runtime::list_at(saved, {"waiting"})) waiting_.push_back(event);
  if (const Json& open = runtime::find(saved, {"open"}); open.is_object()) open_ = open;
}

void AuditLog::add(AuditStep step, const AssignedCheck& check, const std::string& member, const std::string& instance,
                   const Census& census) {
  Runtime& runtime = api_.runtime();
  const StepWords& words = step_words[static_cast<int>(step)];
  const std::string time = runtime::format_rfc3339(runtime.wall_now());
  const std::string line = std::string(words.verb) + " " + member + " (" + instance + ", while the API was away): " + counters_of(census);
  const std::string name = std::string(health::agent_name) + "." + std::to_string(runtime.wall_now().time_since_epoch().count()) + "." +
                           runtime.random().name_suffix(5);
  runtime.log().info("audit", {{"check", check.key()}, {"line", line}});
  if (waiting_.size() >= waiting_lines_max) waiting_.erase(waiting_.begin());
  waiting_.push_back({{"metadata", {{"name", name}, {"namespace", check.namespace_name}}},
                      {"involvedObject",
                       {{"apiVersion", "skidpad.dev/v1"},
                        {"kind", "HealthCheck"},
                        {"namespace", check.namespace_name},
                        {"name", check.name},
                        {"uid", check.uid}}},
                      {"type", step == AuditStep::failed ? "Warning" : "Normal"},
                      {"reason", words.reason},
                      {"message", line},
                      {"firstTimestamp", time},
                      {"lastTimestamp", time},
                      {"count", 1},
                      {"source", {{"component", health::agent_name}, {"host", settings_.node_name}}}});
  const std::string key = check.key() + "/" + member;
  if (step == AuditStep::reconciled || step == AuditStep::failed) open_.erase(key);
  else open_[key] = {{"instance", instance}, {"created", step == AuditStep::creating}};
  save();
  added_.notify_all();
}

std::optional<AuditLog::OpenReplacement> AuditLog::open_replacement(const TargetKey& target) const {
  const Json& open = runtime::find(open_, {target.first + "/" + target.second});
  if (open.is_null()) return std::nullopt;
  return OpenReplacement{runtime::text_at(open, {"instance"}), runtime::bool_at(open, {"created"})};
}

Task<void> AuditLog::run() {
  while (true) {
    while (waiting_.empty()) co_await added_.wait();
    const Json event = waiting_.front();
    const auto created = co_await api_.create(client::types::events, event);
    // An Event that the API will never accept must not block the others.
    const bool is_settled = created || created.error().code == ErrorCode::already_exists || created.error().code == ErrorCode::invalid;
    if (is_settled) {
      std::erase(waiting_, event);
      save();
    } else {
      co_await api_.back_off(std::chrono::seconds(1));
    }
  }
}

void AuditLog::save() { save_state(api_.runtime(), path(), Json{{"waiting", waiting_}, {"open", open_}}.dump()); }

}  // namespace skidpad::controllers::health_agent
