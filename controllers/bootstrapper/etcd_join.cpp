#include "controllers/bootstrapper/etcd_join.hpp"

#include <sstream>

#include "controllers/bootstrapper/etcd_member.hpp"
#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/url.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::controllers::bootstrapper {
namespace {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::Task;

class EtcdJoiner {
 public:
  EtcdJoiner(runtime::Runtime& runtime, std::string directory, Json pod)
      : runtime_(runtime), directory_(std::move(directory)), pod_(std::move(pod)), flags_(etcd_flags(pod_)) {}

  Task<Result<void>> join() {
    CO_TRY(const std::vector<runtime::Endpoint> others, other_members());
    std::string logged;
    for (std::size_t turn = 0; !runtime_.disk().exists(directory_ + "/etcd-joined"); ++turn) {
      const Result<void> done = co_await try_through(others[turn % others.size()]);
      if (done) break;
      if (std::exchange(logged, done.error().message) != done.error().message) runtime_.log().info("etcd_join_waits", {{"why", logged}});
      co_await runtime_.sleep_for(std::chrono::seconds(1));
    }
    co_return runtime::success();
  }

 private:
  const std::string& peer_url() { return flags_["initial-advertise-peer-urls"]; }

  Result<std::vector<runtime::Endpoint>> other_members() {
    std::vector<runtime::Endpoint> others;
    std::istringstream cluster(flags_["initial-cluster"]);
    for (std::string member; std::getline(cluster, member, ',');) {
      const std::string url = member.substr(member.find('=') + 1);
      TRY(const client::Url peer, client::parse_url(url));
      if (url != peer_url()) others.push_back({peer.at.address, 2379});
    }
    if (others.empty() || peer_url().empty() || flags_["name"].empty()) {
      return Error(ErrorCode::invalid, "expected etcd with --name, --initial-advertise-peer-urls, and another member in --initial-cluster");
    }
    return others;
  }

  /// Read each time: expired certificates are renewed while the machine boots.
  Result<client::EtcdClientOptions> options_for(const runtime::Endpoint& member) {
    client::EtcdClientOptions options;
    options.endpoints = {member};
    runtime::TlsClientOptions& tls = options.tls.emplace();
    TRY(tls.ca_pem, runtime_.disk().read(directory_ + "/pki/etcd/ca.crt"));
    TRY(tls.certificate_pem, runtime_.disk().read(directory_ + "/pki/etcd/peer.crt"));
    TRY(tls.key_pem, runtime_.disk().read(directory_ + "/pki/etcd/peer.key"));
    return options;
  }

  Task<Result<void>> try_through(runtime::Endpoint member) {
    runtime::Disk& disk = runtime_.disk();
    if (!disk.exists(directory_ + "/kubelet.conf")) co_return Error(ErrorCode::unavailable, "the kubelet has no credentials yet");
    CO_TRY(client::EtcdClientOptions options, options_for(member));
    client::EtcdClient etcd(runtime_, std::move(options));
    CO_TRY(client::MemberList list, co_await etcd.member_list());
    const std::vector<std::string> urls{peer_url()};
    const std::string manifest = directory_ + "/manifests/etcd.yaml";
    const bool has_started = disk.exists(manifest);
    if (!has_started && std::ranges::count(list.members, urls, &client::Member::peer_urls) == 0) {
      CO_TRY(client::MemberAdded added, co_await etcd.member_add(urls, true));
      list.members = std::move(added.members);
    }
    const auto own = std::ranges::find(list.members, urls, &client::Member::peer_urls);
    if (own == list.members.end()) co_return Error(ErrorCode::not_found, "the member has been removed");
    if (!has_started) {
      if (!own->name.empty()) co_return Error(ErrorCode::conflict, "member " + own->name + " still has this address");
      own->name = flags_["name"];
      CO_TRY(disk.write_atomically(manifest, pod_among(list.members).dump(2)));
    }
    if (own->is_learner) {
      CO_TRY(co_await etcd.member_promote(own->id));
    }
    co_return disk.write_atomically(directory_ + "/etcd-joined", client::to_text(own->id) + "\n");
  }

  Json pod_among(const std::vector<client::Member>& members) const {
    std::vector<std::string> peers;
    for (const client::Member& member : members) {
      for (const std::string& url : member.peer_urls) peers.push_back(member.name + "=" + url);
    }
    Json pod = pod_;
    auto& command = pod["spec"]["containers"][0]["command"].get_ref<Json::array_t&>();
    std::erase_if(command, [](const Json& word) {
      const std::string flag = runtime::text_at(word, {});
      return flag.starts_with("--initial-cluster=") || flag.starts_with("--initial-cluster-state=");
    });
    command.emplace_back("--initial-cluster=" + runtime::joined(peers));
    command.emplace_back("--initial-cluster-state=existing");
    return pod;
  }

  runtime::Runtime& runtime_;
  std::string directory_;
  Json pod_;
  std::map<std::string, std::string> flags_;
};

}  // namespace

Task<Result<void>> join_etcd(runtime::Runtime& runtime, EtcdJoin options) {
  const auto text = runtime.disk().read(options.manifest);
  auto pod = text ? runtime::parse_yaml(text.value()) : text.error();
  if (!pod) co_return Error(ErrorCode::invalid, options.manifest + ": " + pod.error().message);
  EtcdJoiner joiner(runtime, options.directory, std::move(pod.value()));
  const Result<void> joined = co_await joiner.join();
  if (!joined) co_return runtime::wrap(joined.error(), options.manifest);
  co_return joined;
}

}  // namespace skidpad::controllers::bootstrapper
