#include "fakes/kubelet/pod_resolver.hpp"

#include "harness/client/kubernetes/object.hpp"

namespace skidpad::fakes::kubelet {

using runtime::list_at;
using runtime::text_at;

std::string pod_resolver_configuration(const Json& pod, const ClusterDns& cluster) {
  const std::string policy = text_at(pod, {"spec", "dnsPolicy"}, "ClusterFirst");
  const bool asks_cluster =
      policy == "ClusterFirstWithHostNet" || (policy == "ClusterFirst" && !runtime::bool_at(pod, {"spec", "hostNetwork"}));
  std::string servers;
  std::string searches;
  std::map<std::string, std::string> options;
  if (asks_cluster) {
    for (const std::string& server : cluster.nameservers) servers += "nameserver " + server + "\n";
    searches = " " + client::namespace_of(pod) + ".svc." + cluster.domain + " svc." + cluster.domain + " " + cluster.domain;
    options["ndots"] = "5";
  }
  const Json& own = runtime::find(pod, {"spec", "dnsConfig"});
  for (const Json& server : list_at(own, {"nameservers"})) servers += "nameserver " + text_at(server, {}) + "\n";
  for (const Json& domain : list_at(own, {"searches"})) searches += " " + text_at(domain, {});
  for (const Json& option : list_at(own, {"options"})) options[text_at(option, {"name"})] = text_at(option, {"value"});
  if (servers.empty()) return "";
  std::string text = (searches.empty() ? "" : "search" + searches + "\n") + servers;
  if (options.empty()) return text;
  text += "options";
  for (const auto& [name, value] : options) text += " " + name + (value.empty() ? "" : ":" + value);
  return text + "\n";
}

}  // namespace skidpad::fakes::kubelet
