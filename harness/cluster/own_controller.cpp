#include "harness/cluster/own_controller.hpp"

#include <algorithm>

#include "harness/cluster/addon_objects.hpp"

namespace skidpad::cluster {
namespace {

using language::CountRule;
using language::Need;
using language::TextRule;

bool is_one_line(std::string_view text) {
  return !text.empty() && text.size() <= 1000 && text.front() != ' ' &&
         std::none_of(text.begin(), text.end(), [](char c) { return static_cast<unsigned char>(c) < ' '; });
}

TextRule command_rule() {
  return {"^[^ \\n\\t\\r][^\\n\\t\\r]{0,999}$", is_one_line, "a command in one line, such as ./my-controller --after=10s"};
}

TextRule folder_rule() {
  return {"^/[^\\n\\t\\r]{0,999}$", [](std::string_view text) { return is_one_line(text) && text.front() == '/'; },
          "a path from the root, such as /home/me/my-controller"};
}

std::vector<Json> render_own(const AddonSite& site) {
  const std::string files = "/etc/" + std::string(own_controller().program);
  ControllerPods pods;
  pods.name = own_controller().program;
  pods.image = own_controller().image;
  pods.replicas = site.settings.count("replicas").value_or(1);
  pods.command = {"/bin/sh", "-c", site.settings.text(command_key)};
  pods.working_directory = site.settings.text(folder_key);
  pods.environment = {{"SKIDPAD_PROGRAM", pods.name},  // faults find the process by this, whatever its file name
                      {"KUBECONFIG", files + "/kubeconfig.conf"},
                      {"MACHINE_PROVIDER_URL", "http://" + runtime::to_text(site.spec.provider)},
                      {"MACHINE_PROVIDER_TOKEN_FILE", files + "/provider-token"},
                      {"WORKER_TEMPLATE", files + "/worker-template.json"}};
  // The permissions that the controller needs are unknown.
  pods.rules = Json::array({access_rule({"*"}, {"*"}, {"*"})});
  pods.files = {{"worker-template.json", site.worker_template.dump()}, {"provider-token", site.spec.provider_token}};
  pods.secret_files = true;
  std::vector<Json> objects = controller_objects(site.plan, std::move(pods));
  objects.back()["spec"]["template"]["spec"]["automountServiceAccountToken"] = true;  // for the in-cluster configuration
  return objects;
}

}  // namespace

const Addon& own_controller() {
  static const Addon described{
      .program = "own-controller",
      .image = "skidpad/own-controller:1",
      .layer = "controllers",
      .word = own_controller_word,
      .about = "your own controller: any program on this machine; needs driver `process`",
      .keys = {{command_key, Need::required, "shell command that starts it; relative paths start at `folder`", command_rule()},
               {folder_key, Need::optional, "its working directory; the scenario's folder when absent", folder_rule()},
               {"replicas", Need::optional, "number of its pods, on control-plane nodes", CountRule{1, 9}, 1U},
               {patience_key, Need::optional,
                "how long it waits before it acts on a lost node, which is added to the floor; 0s when absent", language::SpanRule{}},
               {"max_unhealthy", Need::optional, "as in `heals_nodes` of `own`",
                language::AmountRule{.all_allowed = false, .share_allowed = true, .count = {1, 5000}}},
               {"at_once", Need::optional, "as in `heals_nodes` of `own`", CountRule{1, 5000}},
               {"writes_per_second", Need::optional, "as in `limits` of `own`", CountRule{1, 10'000}},
               {"rests_within", Need::optional, "as in `limits` of `own`", language::SpanRule{}},
               {"rests_for", Need::optional, "as in `limits` of `own`", language::SpanRule{}},
               {"steps_down_within", Need::optional, "as in `limits` of `own`", language::SpanRule{.zero_allowed = true}}},
      .objects = render_own,
  };
  return described;
}

}  // namespace skidpad::cluster
