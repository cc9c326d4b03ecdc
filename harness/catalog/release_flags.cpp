#include "harness/catalog/release_flags.hpp"

#include <re2/re2.h>

#include <algorithm>
#include <vector>

#include "harness/catalog/flag_facts.hpp"
#include "harness/language/values.hpp"

namespace skidpad::catalog {
namespace {

/// Kubernetes reads underscores as dashes; etcd does not.
std::string usual_flag_name(const std::string& component, std::string name) {
  if (component != "etcd") std::ranges::replace(name, '_', '-');
  return name;
}

std::string minor_release_text(MinorRelease release) { return "v" + std::to_string(release / 100) + "." + std::to_string(release % 100); }

/// 0 if it is not known.
MinorRelease minor_release_of(const std::string& release) {
  static const RE2 numbers(R"(v?([1-9])\.(\d\d?)(?:[-+.].*)?)");
  int major = 0, minor = 0;
  return RE2::FullMatch(release, numbers, &major, &minor) ? major * 100 + minor : 0;
}

std::vector<std::string_view> flag_value_words(std::string_view value) {
  std::vector<std::string_view> words;
  while (!value.empty()) {
    words.push_back(value.substr(0, value.find(',')));
    value.remove_prefix(std::min(value.size(), words.back().size() + 1));
  }
  return words;
}

/// Why the release certainly lacks a flag or word, as the end of a sentence; none if it may have it.
std::optional<std::string> why_release_lacks(const std::string& component, MinorRelease release, const FlagFacts& facts,
                                             std::string_view name) {
  if (const auto fact = facts.find(name); fact != facts.end()) {
    if (fact->second.last != 0 && release > fact->second.last) {
      return ": " + std::string(name) + " was removed after " + minor_release_text(fact->second.last);
    }
    if (release < fact->second.first && has_flag_facts(component, release)) {
      return ": " + std::string(name) + " does not exist before " + minor_release_text(fact->second.first);
    }
    return std::nullopt;
  }
  if (release != 0 && !has_flag_facts(component, release)) return std::nullopt;
  std::vector<std::string_view> names;
  for (const auto& [known, fact] : facts) {
    if (release == 0 || fact.is_in(release)) names.push_back(known);
  }
  const std::string_view meant = language::nearest(name, names);
  return meant.empty() ? "" : "; is " + std::string(meant) + " meant?";
}

/// What Go's flag parser expects instead of this value; empty if it accepts the value.
std::string expected_of_type(FlagType type, const std::optional<std::string>& value) {
  static const RE2 truth("1|t|T|true|True|TRUE|0|f|F|false|False|FALSE");
  static const RE2 integer(R"([-+]?(\d[\d_]{0,19}|0[xXoObB][[:xdigit:]_]+))");
  static const RE2 number(R"([-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?)");
  static const RE2 duration(R"([-+]?(0|((\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+))");
  if (!value) return type == FlagType::truth || type == FlagType::unknown ? "" : "a value";
  switch (type) {
    case FlagType::truth: return RE2::FullMatch(*value, truth) ? "" : "true or false";
    case FlagType::integer: return RE2::FullMatch(*value, integer) ? "" : "a whole number";
    case FlagType::number: return RE2::FullMatch(*value, number) ? "" : "a number";
    case FlagType::duration: return RE2::FullMatch(*value, duration) ? "" : "a duration with its unit, such as 30s";
    case FlagType::text:
    case FlagType::unknown: break;
  }
  return "";
}

/// Like expected_of_type(), for flags with a syntax of their own.
std::string expected_of_form(const std::string& name, const std::string& value) {
  static const RE2 gates(R"(( *([\w-]*:)? *\w+ *= *(?i:1|t|true|0|f|false) *(,|$)|,)*)");
  static const RE2 ranges(R"(( *(\d{1,3}(\.\d{1,3}){3}/([12]?\d|3[012])|[[:xdigit:]]*:[[:xdigit:]:.]*/\d{1,3}) *(,|$))*)");
  static const RE2 ports(R"((\d{1,5}([-+]\d{1,5})?)?)");
  static const RE2 ciphers(
      R"(( *TLS_((RSA|ECDHE_(RSA|ECDSA))_WITH_)?(RC4_128|3DES_EDE_CBC|AES_(128|256)_(CBC|GCM)|CHACHA20_POLY1305)(_SHA(256|)"
      R"(384)?)? *(,|$))*)");
  static const RE2 tls_version("(VersionTLS1[0-3]|TLS1\\.[23])?");
  if (name.ends_with("cipher-suites") && !RE2::FullMatch(value, ciphers)) {
    return "names such as TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, between commas";
  }
  if (name == "tls-min-version" && !RE2::FullMatch(value, tls_version)) return "a version such as VersionTLS12, or TLS1.2 for etcd";
  if (name == "feature-gates" && !RE2::FullMatch(value, gates)) return "NAME=true or NAME=false, between commas";
  if (name == "service-cluster-ip-range" && !RE2::FullMatch(value, ranges)) return "a range such as 10.43.0.0/16";
  if (name == "service-node-port-range" && !RE2::FullMatch(value, ports)) return "a range such as 30000-32767";
  return "";
}

/// Empty if the release may take the value.
std::string why_value_is_refused(const FlagQuestion& flag, const std::string& name, FlagType type) {
  const std::string value = flag.value.value_or(""), start = " refuses the value of --" + name;
  for (const std::string& expected : {expected_of_type(type, flag.value), expected_of_form(name, value)}) {
    if (!expected.empty()) return start + "; expected " + expected;
  }
  const FlagFacts& words = flag_words(flag.component, name);
  if (words.empty()) return "";
  for (const std::string_view word : flag_value_words(value)) {
    if (const auto why = why_release_lacks(flag.component, minor_release_of(flag.release), words, word)) {
      return start + (why->empty() ? ": it has a word that the release does not know" : *why);
    }
  }
  return "";
}

/// Why a flag belongs to the cluster's own setup, such as its files and addresses; empty if it does not.
std::string why_flag_is_wiring(const FlagQuestion& flag, const std::string& name) {
  static const RE2 cloud(".*cloud.*|azure-.*|google-.*|provider-id");
  static const RE2 files(
      ".*(file|-dir|-path|kubeconfig|-certificate|-key|-directory)|config|.*-(provider|authentication|registry|migration)-config|auth.*-"
      "config|write-config-to");
  static const RE2 network(
      "(.*-)?(address|addr|port|urls|servers|cidr|ip|ip-range|endpoint|hostname)|master|name|hostname-override|cluster-(dns|domain|name)|.*"
      "-cidrs|node-cidr-.*|"
      "etcd-servers-overrides|kubelet-preferred-address-types|network-plugin.*|proxy|proxy-mode|initial-cluster.*|discovery.*|force-new-"
      "cluster|"
      "register-(schedulable|with-taints)|node-labels|leader-elect-resource-name.*|container-runtime|pod-infra-container-image");
  static const RE2 access(
      "anonymous-auth|.*client-cert-auth|.*auto-tls|requestheader-.*|service-account-(issuer|jwks-uri)|api-audiences|enable-bootstrap-"
      "token-auth|authentication-.*");
  static const RE2 storage("storage-(backend|media-type|versions?)|etcd-prefix|kube-api-content-type");
  if (RE2::FullMatch(name, cloud)) return "the cluster has no cloud provider";
  if (RE2::FullMatch(name, files)) return "the cluster has files and certificates of its own";
  if (RE2::FullMatch(name, network)) return "the cluster has hosts, names and addresses of its own";
  if (RE2::FullMatch(name, storage)) return "the cluster stores its objects in its own way";
  // The cluster's kubelets need the Node authorizer, and its controllers need RBAC. Other authorizers need files.
  static const RE2 complete_modes("Node,RBAC|RBAC,Node|AlwaysAllow|AlwaysDeny");
  const bool cuts_access =
      name == "authorization-mode" && (flag.component == "kubelet" || !RE2::FullMatch(flag.value.value_or(""), complete_modes));
  return cuts_access || RE2::FullMatch(name, access) ? "the cluster's components and probes authenticate in their own way" : "";
}

/// Whether the flag changes the behaviour of skidpad's own component.
bool own_component_acts_on(const FlagQuestion& flag, const std::string& name) {
  static const RE2 etcd(
      "heartbeat-interval|election-timeout|snapshot-count|quota-backend-bytes|auto-compaction-(mode|retention)|pre-vote|strict-reconfig-"
      "check");
  static const RE2 apiserver(
      "authorization-mode|service-node-port-range|default-(not-ready|unreachable)-toleration-seconds|min-request-timeout|event-ttl|etcd-"
      "compaction-interval|"
      "service-account-extend-token-expiration");
  static const RE2 election("leader-elect(-lease-duration|-renew-deadline|-retry-period)?");
  static const RE2 manager(
      "controllers|use-service-account-credentials|kube-api-qps|node-(monitor|monitor-grace|startup-grace)-period|(secondary-)?node-"
      "eviction-rate|"
      "(unhealthy-zone|large-cluster-size|terminated-pod-gc)-threshold|(namespace|resource-quota)-sync-period|cluster-signing-duration|"
      "horizontal-pod-autoscaler-(sync-period|cpu-initialization-period|initial-readiness-delay|downscale-stabilization|tolerance)|"
      "concurrent-(deployment|replicaset|statefulset|daemonset|job|cron-job|endpoint|service-endpoint|gc|namespace|serviceaccount-token|"
      "resource-quota|"
      "ttl-after-finished|horizontal-pod-autoscaler)-syncs");
  static const RE2 kubelet(
      "event-(qps|burst)|register-node|(sync|file-check|node-status-update)-frequency|max-pods|rotate-certificates|eviction-(hard|pressure-"
      "transition-period)");
  static const RE2 switched_plugins(
      "((NodeRestriction|DefaultIngressClass|DefaultStorageClass|DefaultTolerationSeconds|PodSecurity|ServiceAccount|LimitRanger|"
      "ResourceQuota|ValidatingAdmissionPolicy),?)+");
  if (flag.component == "etcd") return RE2::FullMatch(name, etcd);
  if (flag.component == "kube-apiserver") {
    return RE2::FullMatch(name, apiserver) ||
           (name.ends_with("able-admission-plugins") && RE2::FullMatch(flag.value.value_or(""), switched_plugins));
  }
  if (flag.component == "kube-controller-manager") return RE2::FullMatch(name, manager) || RE2::FullMatch(name, election);
  if (flag.component == "kube-scheduler") return RE2::FullMatch(name, election);
  if (flag.component == "kubelet") return RE2::FullMatch(name, kubelet);
  return name == "iptables-min-sync-period";
}

}  // namespace

FlagRuling rule_on_flag(const FlagQuestion& flag) {
  const std::string name = usual_flag_name(flag.component, flag.name);
  const FlagFacts& facts = flag_facts(flag.component);
  if (facts.empty()) return {FlagFate::left_out, name, "the flags of " + flag.component + " are not known"};
  const MinorRelease release = minor_release_of(flag.release);
  const std::string program = flag.component + (release == 0 ? "" : " " + flag.release), lacks = program + " has no flag --" + name;
  const bool is_real = !flag.help_flags.empty(), is_listed = flag.help_flags.contains(name) || flag.help_flags.contains(flag.name);
  const auto fact = facts.find(name);
  if (!is_listed) {
    if (const auto why = why_release_lacks(flag.component, release, facts, name)) return {FlagFate::refused, name, lacks + *why, true};
    if (fact == facts.end() && is_real) return {FlagFate::refused, name, lacks + ", as its --help says", true};
    if (fact == facts.end()) return {FlagFate::left_out, name, "skidpad does not know whether " + program + " has it"};
  }
  if (fact != facts.end()) {
    if (const std::string why = why_value_is_refused(flag, name, fact->second.type); !why.empty()) {
      return {FlagFate::refused, name, program + why};
    }
  }
  if (std::string why = why_flag_is_wiring(flag, name); !why.empty()) return {FlagFate::left_out, name, std::move(why)};
  // --help hides most deprecated flags, which the binary still takes.
  if (is_real && !is_listed) return {FlagFate::left_out, name, "the --help of " + program + " does not list it"};
  if (!is_real && !own_component_acts_on(flag, name)) {
    return {FlagFate::left_out, name, "skidpad's own " + flag.component + " does not act on it"};
  }
  return {FlagFate::applied, name, ""};
}

std::set<std::string> expected_help_flags(const std::string& component, const std::string& release, std::set<std::string> neighbour) {
  const FlagFacts& facts = flag_facts(component);
  for (const auto& [name, fact] : facts) {
    if (why_release_lacks(component, minor_release_of(release), facts, std::string(name))) neighbour.erase(std::string(name));
    else neighbour.emplace(name);
  }
  return neighbour;
}

bool flag_takes_next_word(const std::string& component, const std::string& name) {
  const FlagFacts& facts = flag_facts(component);
  const auto fact = facts.find(usual_flag_name(component, name));
  return fact != facts.end() && fact->second.type != FlagType::truth && name != "version" && name != "help";
}

}  // namespace skidpad::catalog
