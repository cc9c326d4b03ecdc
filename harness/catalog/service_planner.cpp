#include "harness/catalog/service_planner.hpp"

#include <algorithm>
#include <charconv>

#include "harness/catalog/component_ports.hpp"
#include "harness/catalog/release_flags.hpp"
#include "harness/client/cel/text_patterns.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::catalog {
namespace {

class ServicePlanner {
 public:
  ServicePlanner(ServiceDraft& draft, const BlueprintOptions& options, Blueprint& blueprint)
      : written_(draft.written),
        command_(draft.command),
        fields_(draft.fields),
        planned_(draft.planned),
        options_(options),
        blueprint_(blueprint),
        template_release_(draft.template_release) {}

  void plan() {
    planned_.name = written_.name;
    planned_.image = written_.image;
    planned_.component = command_.component;
    planned_.retains_ip = written_.retains_ip;
    planned_.health_check = written_.health_check;
    planned_.scale_policy = written_.scale_policy;
    for (const WrittenFlag& flag : command_.flags) fields_.add(flag.field, flag.source);
    planned_.lines = fields_.lines;
    if (is_component()) plan_component();
    else plan_container();
    plan_scale();
    plan_upgrade_strategy();
    if (written_.health_check && is_valid(*written_.health_check)) plan_check();
  }

 private:
  static constexpr char quorum_field[] = "health_check.recreate_on_quorum_strategy_config.quorum";

  bool is_component() const { return !command_.component.empty(); }
  bool is_on_every_node() const { return command_.component == "kubelet" || command_.component == "kube-proxy"; }

  void add_flaw(const char* rule, const std::string& field, const std::string& what) {
    blueprint_.flaws.push_back({rule, planned_.name, planned_.problem(field, what)});
    fields_.leave_out(field, what);
  }

  void plan_component() {
    fields_.leave_out("image", "the cluster's own " + command_.component + " runs in its place");
    fields_.apply("retain_ip");
    if (!command_.has_other_words) {
      fields_.apply("command");
      fields_.apply("entrypoint");
    }
    for (const WrittenFlag& flag : command_.flags) plan_flag(flag);
    if (command_.is_misspelled) {
      add_flaw("refused_flag", "command", "names no program; expected " + command_.component + " as a word of its own");
    }
  }

  /// Earlier releases ignore arguments that are not flags.
  bool refuses_stray_words() const {
    const auto release = runtime::parse_version(command_.release);
    return command_.component == "etcd" || (release && release.value().minor >= (command_.component == "kubelet" ? 10 : 20));
  }

  /// Why the component refuses a flag written in this form; empty if it starts with it.
  std::string why_form_is_refused(const WrittenFlag& flag) const {
    const std::string& who = command_.component;
    if (flag.has_one_dash && flag.name.size() > 1 && who != "etcd") return who + " refuses -" + flag.name + "; expected two dashes";
    if (flag.has_stray_word && refuses_stray_words()) {
      return who + " refuses the word after --" + flag.name + "; expected --" + flag.name + "=VALUE, and then another flag";
    }
    if ((flag.name == "help" || flag.name == "version") && flag.value.value_or("true") == "true") {
      return who + " exits at once with --" + flag.name;
    }
    return "";
  }

  /// A flag is refused by the release in the template's image or version, and applied only if the release that runs takes it too.
  FlagRuling ruling_on(const WrittenFlag& flag) const {
    FlagQuestion question{command_.component, command_.release, flag.name, flag.value, {}};
    if (command_.component == "etcd") return ruling_for_etcd(question, flag.field.starts_with("environment."));
    const bool is_other_release = command_.release != blueprint_.release;
    if (is_other_release) {
      if (FlagRuling as_written = rule_on_flag(question); as_written.fate == FlagFate::refused) return as_written;
      question.release = blueprint_.release;
    }
    if (const auto help = options_.help_flags.find(command_.component); help != options_.help_flags.end()) {
      question.help_flags = help->second;
    }
    FlagRuling ruling = rule_on_flag(question);
    if (ruling.fate == FlagFate::refused && is_other_release && blueprint_.release != template_release_) ruling.fate = FlagFate::left_out;
    return ruling;
  }

  /// The cluster's etcd rarely has the same release as the image. etcd only warns about an unknown variable.
  static FlagRuling ruling_for_etcd(const FlagQuestion& question, bool is_variable) {
    FlagRuling ruling = rule_on_flag(question);
    if (is_variable && ruling.is_lacked) ruling.fate = FlagFate::left_out;
    return ruling;
  }

  void plan_flag(const WrittenFlag& flag) {
    const std::string value = flag.value ? "=" + *flag.value : "";
    const FlagRuling ruling = ruling_on(flag);
    const std::string needed = ruling.is_lacked ? flag.name : flag.name + value;
    if (needed.find(withheld_answer) != needed.npos) return fields_.leave_out(flag.field, "it holds a secret answer, which is withheld");
    if (needed.find('$') != needed.npos) return fields_.leave_out(flag.field, "its value is filled in only inside the container");
    if (ruling.fate == FlagFate::refused) return add_flaw("refused_flag", flag.field, ruling.reason);
    if (const std::string why = why_form_is_refused(flag); !why.empty()) return add_flaw("refused_flag", flag.field, why);
    if (ruling.fate == FlagFate::left_out) return fields_.leave_out(flag.field, ruling.reason);
    fields_.apply(flag.field);
    planned_.flags.push_back("--" + ruling.name + value);
  }

  void plan_container() {
    planned_.is_stand_in = written_.image != "skidpad/workload:1" && !(options_.can_run && options_.can_run(written_.image));
    for (const CommandWord& word : fields_.entrypoint) planned_.entrypoint.push_back(word.text);
    for (const CommandWord& word : fields_.command) planned_.command.push_back(word.text);
    planned_.environment = fields_.environment;
    if (planned_.is_stand_in) return;
    for (const char* field : {"image", "entrypoint", "command", "environment"}) fields_.apply(field);
  }

  std::int64_t written_scale() const {
    const std::int64_t scale = written_.scale.value_or(1);
    return written_.scale_policy ? written_.scale_policy->most.value_or(std::max(scale, written_.scale_policy->least.value_or(1))) : scale;
  }

  void plan_scale() {
    planned_.is_global = written_.is_global || is_on_every_node();
    if (planned_.is_global == written_.is_global) fields_.apply("labels.io.rancher.scheduler.global");
    else blueprint_.untested.push_back({planned_.name, "scale", "the service is not global, but every node runs it"});
    if (planned_.is_global) return;
    const std::string field = written_.scale_policy ? "scale_policy" : "scale";
    const std::int64_t most = is_component() ? (options_.has_one_host ? 1 : component_scale_max) : service_scale_max;
    planned_.scale = std::clamp<std::int64_t>(written_scale(), is_component() ? 1 : 0, most);
    fields_.apply(field);
    if (is_component()) {
      for (const char* step : {"scale_policy.min", "scale_policy.increment"}) {
        fields_.leave_out(step, "the cluster is created with the maximum");
      }
    }
    if (planned_.scale < written_scale()) fields_.leave_out(field, "the cluster runs at most " + std::to_string(most));
    if (planned_.scale > written_scale()) {
      add_flaw("scale", field, "a cluster does not work without " + command_.component + "; expected at least 1");
    }
  }

  void plan_upgrade_strategy() {
    const auto number_at = [this](const char* key) -> std::optional<std::int64_t> {
      const std::string text = fields_.text(std::string("upgrade_strategy.") + key);
      std::int32_t number = -1;
      const bool is_whole = std::from_chars(text.data(), text.data() + text.size(), number).ptr == text.data() + text.size();
      return is_whole && number >= 0 ? std::optional(number) : std::nullopt;
    };
    planned_.upgrade_strategy = {number_at("batch_size"), number_at("interval_millis"),
                                 truth_of(fields_.text("upgrade_strategy.start_first")).value_or(false)};
    fields_.leave_out("upgrade_strategy", Untested::only_for_upgrades);
  }

  bool is_valid(const HealthCheck& check) {
    const std::size_t flaws_before = blueprint_.flaws.size();
    if (check.port.value_or(0) == 0) add_flaw("health_check", "health_check.port", "nothing listens on port 0; expected 1 to 65535");
    if (!client::cel::is_full_match(check.request_line, R"(([A-Z]+ +"?[/*][!#-~]*"?( +"?HTTP/1\.[01]"?)?)?)")) {
      add_flaw("health_check", "health_check.request_line",
               "is no request line; expected one such as GET /healthz HTTP/1.0, without control characters");
    }
    if (check.strategy == UnhealthyStrategy::recreate_on_quorum && !planned_.is_global && check.quorum > written_scale()) {
      add_flaw("health_check", quorum_field,
               "a quorum of " + std::to_string(*check.quorum) + " is above the scale; expected at most " + std::to_string(written_scale()));
    }
    if (fields_.text("net") == "none" || fields_.text("network_mode") == "none") {
      add_flaw("health_check", "health_check.port", "no agent can reach it, because the service's network is none");
    }
    require_time_to_pass(check, "health_check.initializing_timeout", check.initializing_timeout.value_or(0));
    require_time_to_pass(check, "health_check.reinitializing_timeout", check.reinitializing_timeout.value_or(0));
    return blueprint_.flaws.size() == flaws_before;
  }

  void require_time_to_pass(const HealthCheck& check, const char* field, std::int64_t timeout) {
    const std::int64_t pauses = check.healthy_threshold.value_or(2) - 1, interval = check.interval.value_or(2000);
    if (check.strategy == UnhealthyStrategy::none || timeout == 0 || pauses <= 0 || timeout / pauses >= interval) return;
    add_flaw("health_check", field,
             "ends after " + std::to_string(timeout) + " ms, before " + std::to_string(pauses + 1) + " checks at an interval of " +
                 std::to_string(interval) + " ms can succeed; expected more milliseconds");
  }

  /// Rancher takes a wider range of numbers than a HealthCheck.
  void fit_to_agents(HealthCheck& check) {
    constexpr std::int64_t day = 86'400'000;
    const auto fit = [this](const std::string& key, std::optional<std::int64_t>& number, std::int64_t least, std::int64_t most) {
      if (number == 0) number.reset();  // which means the default
      if (!number || (*number >= least && *number <= most)) return;
      number = std::clamp(*number, least, most);
      fields_.leave_out("health_check." + key, "the check runs with " + std::to_string(*number) + ", which is the agents' limit");
    };
    fit("interval", check.interval, 100, day);
    fit("response_timeout", check.response_timeout, 1, day);
    fit("healthy_threshold", check.healthy_threshold, 1, 1000);
    fit("unhealthy_threshold", check.unhealthy_threshold, 1, 1000);
    fit("initializing_timeout", check.initializing_timeout, 1, day);
    fit("reinitializing_timeout", check.reinitializing_timeout, 1, day);
  }

  void plan_check() {
    if (planned_.is_stand_in) return fields_.leave_out("health_check", "a check against a stand-in proves nothing");
    if (planned_.scale == 0) return fields_.leave_out("health_check", "the scale is 0");
    HealthCheck& running = planned_.running_check.emplace(*written_.health_check);
    for (const YamlEntry& known : to_yaml(running).entries) fields_.apply("health_check." + known.key);
    fields_.apply("retain_ip");
    if (is_component()) {
      const CheckRuling ruling = rule_on_check(command_, running);
      running = ruling.running;
      if (ruling.has_other_request) {
        fields_.leave_out("health_check.request_line", "the check asks for the component's health instead of this page");
      }
      if (!ruling.flaw.empty()) {
        blueprint_.flaws.push_back({"health_check", planned_.name, planned_.problem("health_check." + ruling.flawed_field, ruling.flaw)});
      }
    }
    fit_to_agents(running);
    if (running.strategy != UnhealthyStrategy::recreate_on_quorum) {
      running.quorum.reset();
      fields_.leave_out(quorum_field, "only recreateOnQuorum uses it");
    }
  }

  const Service& written_;
  const ComponentCommand& command_;
  ServiceFields& fields_;
  PlannedService& planned_;
  const BlueprintOptions& options_;
  Blueprint& blueprint_;
  const std::string& template_release_;
};

}  // namespace

void plan_service(ServiceDraft& draft, const BlueprintOptions& options, Blueprint& blueprint) {
  ServicePlanner(draft, options, blueprint).plan();
}

ServiceDraft* find_draft(std::vector<ServiceDraft>& drafts, std::string_view component) {
  const auto found =
      std::ranges::find(drafts, component, [](const ServiceDraft& draft) { return std::string_view(draft.command.component); });
  return found == drafts.end() ? nullptr : &*found;
}

}  // namespace skidpad::catalog
