#include "controllers/bootstrapper/etcd_pivot.hpp"

#include "controllers/bootstrapper/control_plane.hpp"
#include "controllers/bootstrapper/etcd_member.hpp"
#include "controllers/common/etcd_membership.hpp"
#include "harness/client/etcd/keys_hash.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::controllers::bootstrapper {

using client::Member;
using runtime::Error;
using runtime::ErrorCode;
using runtime::success;

namespace {

const Member* member_at(const std::vector<Member>& members, const std::string& peer_url) {
  for (const Member& member : members) {
    if (std::find(member.peer_urls.begin(), member.peer_urls.end(), peer_url) != member.peer_urls.end()) return &member;
  }
  return nullptr;
}

}  // namespace

Result<EtcdPivot::Place> EtcdPivot::place_of(Json pod, const std::string& file) {
  auto flags = etcd_flags(pod);
  for (const char* needed : {"name", "initial-advertise-peer-urls", "advertise-client-urls"}) {
    if (flags[needed].empty()) return Error(ErrorCode::invalid, file + ": etcd's command has no --" + needed);
  }
  Place place;
  bool tls = false;
  TRY(place.client, client::parse_server_url(flags["advertise-client-urls"], tls));
  place.name = flags["name"];
  place.peer_url = flags["initial-advertise-peer-urls"];
  place.pod = std::move(pod);
  return place;
}

EtcdPivot::EtcdPivot(client::KubernetesClient& api, const Assets& assets, EtcdPivotOptions options)
    : api_(api), runtime_(api.runtime()), options_(std::move(options)), assets_(assets) {}

Task<Result<void>> EtcdPivot::run() {
  auto text = runtime_.disk().read(options_.boot_manifest);
  if (!text && text.error().code == ErrorCode::not_found) co_return success();  // it has left already
  if (!text) co_return text.error();
  CO_TRY(Json boot_pod, runtime::parse_yaml(text.value()));
  CO_TRY(const Place boot, place_of(std::move(boot_pod), options_.boot_manifest));
  client::EtcdClientOptions etcd;
  etcd.endpoints.push_back(boot.client);
  for (const auto& [file, pod] : assets_.etcd_members) {
    CO_TRY(Place member, place_of(pod, "etcd-members/" + file));
    etcd.endpoints.push_back(member.client);
    members_.push_back(std::move(member));
  }
  if (members_.empty()) {
    Error none(ErrorCode::invalid, "assets are not complete: no etcd-members are to take over from " + options_.boot_manifest);
    co_return none;
  }
  runtime::TlsClientOptions tls;
  tls.ca_pem = assets_.secrets.at("etcd-client-ca.crt");
  tls.certificate_pem = assets_.secrets.at("etcd-client.crt");
  tls.key_pem = assets_.secrets.at("etcd-client.key");
  etcd.tls = std::move(tls);
  etcd_ = std::make_unique<client::EtcdClient>(runtime_, std::move(etcd));
  for (const Place& member : members_) {
    Step step = [this, &member] { return join(member); };
    auto joined = co_await within_time("etcd member " + member.name + " to join", std::move(step));
    if (!joined) co_return joined;
    runtime_.log().info("etcd_member_joined", {{"member", member.name}});
  }
  Step compare = [this, &boot] { return hold_the_same(boot); };
  auto same = co_await within_time("all etcd members to hold the same data", std::move(compare));
  if (!same) co_return same;
  Step last = [this, &boot] { return leave(boot); };
  auto left = co_await within_time("the first etcd member to leave", std::move(last));
  if (!left) co_return left;
  runtime_.log().info("first_etcd_member_left");
  Step clear = [this] { return remove_boot_manifest(); };
  co_return co_await within_time(options_.boot_manifest + " to be removed", std::move(clear));
}

Task<Result<bool>> EtcdPivot::remove_boot_manifest() {
  CO_TRY(runtime_.disk().remove_if_there(options_.boot_manifest));
  co_return true;
}

Task<Result<void>> EtcdPivot::within_time(std::string what, Step step) {
  const runtime::Instant due = runtime_.now() + options_.step_timeout;
  std::string last = "nothing yet";
  while (runtime_.now() < due) {
    auto done = co_await step();
    if (done && done.value()) co_return success();
    if (!done) last = done.error().message;
    co_await runtime_.sleep_for(options_.poll_interval);
  }
  Error late(ErrorCode::timeout, "waited in vain for " + what + ": " + last + "; the first member serves on");
  co_return late;
}

Task<Result<bool>> EtcdPivot::join(const Place& member) {
  CO_TRY(const client::MemberList list, co_await etcd_->member_list());
  const Member* known = member_at(list.members, member.peer_url);
  if (known == nullptr) {
    std::vector<std::string> urls{member.peer_url};
    CO_TRY(co_await etcd_->member_add(std::move(urls), true));
    co_return false;
  }
  if (known->name.empty()) {
    CO_TRY(co_await create_pod(member, list.members));
    co_return false;
  }
  if (known->is_learner) {
    CO_TRY(co_await check_checkpoint(member));
    CO_TRY(co_await etcd_->member_promote(known->id));  // refused until it has caught up
  }
  auto status = co_await etcd_->status(member.client);
  if (!status) co_return status.error();
  co_return !status.value().is_learner && status.value().leader != client::MemberId{};
}

Task<Result<void>> EtcdPivot::check_checkpoint(const Place& member) {
  runtime::HttpClientOptions options;
  options.servers.push_back({member.client.address, checkpointer_metrics_port});
  options.connect_timeout = options.request_timeout = std::chrono::seconds(2);
  runtime::HttpClient checkpointer(runtime_, std::move(options));
  runtime::HttpRequest request;
  request.target = "/checkpoints";
  const auto answer = co_await checkpointer.request(std::move(request));
  if (!answer) co_return runtime::wrap(answer.error(), "asking its node's checkpointer");
  if (answer.value().status == 404) co_return success();  // a checkpointer of an older release cannot tell
  const std::string line = "\n" + client::namespace_of(member.pod) + "/" + client::name_of(member.pod) + "\n";
  if (("\n" + answer.value().body).find(line) != std::string::npos) co_return success();
  Error none(ErrorCode::unavailable, "its pod has no checkpoint yet");
  co_return none;
}

Task<Result<void>> EtcdPivot::create_pod(const Place& member, const std::vector<Member>& members) {
  std::string cluster;
  for (const Member& each : members) {
    const std::string& name = each.name.empty() ? member.name : each.name;
    cluster += (cluster.empty() ? "" : ",") + name + "=" + each.peer_urls.front();
  }
  Json pod = member.pod;
  pod["spec"]["containers"][0]["command"].push_back("--initial-cluster=" + cluster);
  auto created = co_await api_.create(client::types::pods, std::move(pod));
  if (!created && created.error().code != ErrorCode::already_exists) co_return created.error();
  co_return success();
}

Task<Result<bool>> EtcdPivot::hold_the_same(const Place& boot) {
  CO_TRY(const client::MemberList list, co_await etcd_->member_list());
  if (member_at(list.members, boot.peer_url) == nullptr) co_return true;  // an earlier run compared them and removed it
  CO_TRY(const client::EtcdStatus status, co_await etcd_->status(boot.client));
  const client::Revision revision = status.header.revision;
  CO_TRY(const std::string wanted, co_await keys_at(boot.client, revision));
  for (const Place& member : members_) {
    CO_TRY(const std::string held, co_await keys_at(member.client, revision));
    if (held == wanted) continue;
    Error other(ErrorCode::conflict, member.name + " holds other data than the first member at revision " + std::to_string(revision));
    co_return other;
  }
  co_return true;
}

Task<Result<std::string>> EtcdPivot::keys_at(runtime::Endpoint at, client::Revision revision) {
  client::EtcdClientOptions only = etcd_->options();
  only.endpoints = {std::move(at)};
  client::EtcdClient etcd(runtime_, std::move(only));
  co_return co_await client::hash_of_keys(etcd, revision);
}

Task<Result<bool>> EtcdPivot::leave(const Place& boot) {
  CO_TRY(const client::MemberList list, co_await etcd_->member_list());
  const Member* first = member_at(list.members, boot.peer_url);
  const Member* heir = member_at(list.members, members_.front().peer_url);
  if (first == nullptr) co_return true;
  auto status = co_await etcd_->status(boot.client);
  if (!status) status = co_await etcd_->status(members_.front().client);  // it knows who leads, too
  if (!status) co_return status.error();
  if (status.value().leader == first->id && heir != nullptr) {
    CO_TRY(co_await hand_over_leadership(*etcd_, boot.client, heir->id));
  }
  CO_TRY(co_await remove_etcd_member(*etcd_, first->id));
  co_return false;
}

}  // namespace skidpad::controllers::bootstrapper
