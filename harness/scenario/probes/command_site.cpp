#include "harness/scenario/probes/command_site.hpp"

#include "harness/client/kubernetes/api_access.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/probes/route.hpp"

namespace skidpad::scenario::probes {

Task<Result<runtime::HostCommandSpec>> CommandSite::spec() {
  client::Kubeconfig api = co_await reachable_api(run_);
  CO_TRY(client::Kubeconfig config, co_await client::with_current_credentials(run_.runtime, std::move(api)));
  config.namespace_name = run_.plan.workload_namespace;
  for (const std::string& secret : {config.key_pem, config.token, config.proxy_url}) {
    if (secrets_ != nullptr) secrets_->add(secret);
  }
  if (std::string text = client::write_kubeconfig(config); text != kubeconfig_text_) {
    CO_TRY(kubeconfig_, driver::adopted::PrivateKubeconfig::with_text(run_.runtime.disk(), text));
    kubeconfig_text_ = std::move(text);
  }
  runtime::HostCommandSpec spec;
  if (run_.plan.scenario.loaded.files) spec.working_directory = run_.plan.scenario.loaded.files->folder;
  spec.environment["KUBECONFIG"] = kubeconfig_->path();
  spec.environment["KUBECACHEDIR"] = kubeconfig_->path() + "-cache";  // clusters of different runs share their address
  co_return spec;
}

}  // namespace skidpad::scenario::probes
