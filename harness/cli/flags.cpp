#include "harness/cli/flags.hpp"

#include "harness/runtime/joined.hpp"
#include "harness/runtime/release.hpp"

namespace skidpad::cli {

CLI::App& Commands::add_action(const char* name, const char* summary, CommandAction action) const {
  CLI::App& command = *parent.add_subcommand(name, summary);
  command.group(heading)->footer("");  // CLI11 copies the parent's footer
  command.callback([&chosen = chosen, action = std::move(action)] { chosen = action; });
  return command;
}

CLI::Validator one_of(std::vector<std::string> choices) {
  const std::string offered = "{" + runtime::joined(choices, ",") + "}";
  const auto refusal = [choices = std::move(choices)](std::string& text) {
    return std::ranges::count(choices, text) > 0 ? "" : "\"" + text + "\" is unknown; expected one of " + runtime::joined(choices, ", ");
  };
  return CLI::Validator(refusal, offered);
}

CLI::Option* add_jobs(CLI::App& command, std::size_t& jobs, const std::string& help) {
  return add_value(command, "--jobs N", jobs, help)->check(CLI::Range(1, jobs_max));
}

void add_seed(CLI::App& command, std::uint64_t& seed) {
  // CLI11 uses std::strtoull, which wraps "-1" around and clamps numbers that are too large.
  const auto refusal = [](const std::string& text) {
    const bool is_number = !text.empty() && text.size() <= 18 && text.find_first_not_of("0123456789") == std::string::npos;
    return is_number ? "" : "\"" + text + "\" is not a seed; expected a whole number from 0 to 999999999999999999";
  };
  add_value(command, "--seed N", seed, "Seed for all random choices. Default: 1.")->check(refusal);
}

void add_quiet(CLI::App& command, bool& quiet) { command.add_flag("--quiet", quiet, "Do not print progress."); }

void add_verbose(CLI::App& command, bool& verbose) {
  command.add_flag("--verbose", verbose, "List every guarantee and every waived violation.");
}

void add_template_inputs(CLI::App& command, TemplateInputs& inputs) {
  add_value(command, "--answers FILE", inputs.answers_file,
            "Answers to the template's questions, as YAML, JSON or KEY=VALUE lines. Default: the template's default answers.");
  add_value(command, "--answer KEY=VALUE", inputs.answers, "Answer to one question. Overrides --answers.")->allow_extra_args(false);
  add_value(command, "--service-image PATTERN=FILE", inputs.images,
            "Program or image archive that runs for the template's services with this image. Default: a stand-in.")
      ->allow_extra_args(false);
}

void add_isolation(CLI::App& command, std::string& isolation) {
  command
      .add_option("--isolation", isolation,
                  "How the process driver separates nodes: with Linux namespaces, or only by loopback addresses. Default: auto, which uses "
                  "namespaces if this host allows them.")
      ->check(one_of({"auto", "namespaces", "loopback"}));
}

void add_own_controller(CLI::App& command, std::string& own_controller) {
  add_value(command, "--own-controller COMMAND", own_controller,
            "Command that starts your controller in place of the node healer. Needs the process driver.");
}

void add_assets(CLI::App& command, AssetOptions& assets) {
  add_value(command, "--release VERSION", assets.release,
            "Kubernetes release of the cluster. With --assets, it selects DIR/VERSION. Default: " + std::string(runtime::release_default) +
                ", unless a scenario or the real binaries name another.");
  add_value(
      command, "--assets DIR", assets.directory,
      "Run the real binaries in DIR/VERSION: etcd, kube-apiserver, kube-controller-manager, kube-scheduler, kubelet and kubemark. DIR can "
      "also be a folder of setup-envtest or a conda environment. Needs the process driver. Default: skidpad's own Kubernetes components.");
  add_value(command, "--component NAME=PATH", assets.components, "Run the real binary at PATH as the component NAME. Overrides --assets.");
  add_value(command, "--container-runtime-endpoint URL", assets.runtime_endpoint,
            "Container runtime for a real kubelet, as unix:///PATH. `${NAME}` is replaced with the name of the node. Default: "
            "`$CONTAINER_RUNTIME_ENDPOINT`, or the socket of containerd, CRI-O or cri-dockerd.");
  add_value(command, "--hollow-nodes N", assets.hollow_nodes,
            "Number of additional nodes, up to 200, that report pods as running without starting them. They use kubemark if you provide "
            "it. Default: 0.")
      ->check(CLI::Range(0, 200));
  command.add_flag("--hollow-proxies", assets.hollow_proxies, "Also run `kubemark --morph=proxy` for each hollow node.");
}

}  // namespace skidpad::cli
