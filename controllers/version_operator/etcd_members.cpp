#include "controllers/version_operator/etcd_members.hpp"

#include <algorithm>

#include "controllers/common/etcd_membership.hpp"

namespace skidpad::controllers::version_operator {

using client::ObjectPointer;
using runtime::success;
using runtime::text_at;

namespace {

constexpr std::uint16_t client_port = 2379;
constexpr char component[] = "etcd";
constexpr Duration backup_time_max = std::chrono::minutes(5);
constexpr char mirror_annotation[] = "kubernetes.io/config.mirror";

/// "registry.k8s.io/etcd:3.5.21-0" -> 3.5.21, without the registry's build number.
std::optional<EtcdVersion> version_given(const std::string& image) {
  const std::string tag = image.substr(std::min(image.size(), repository_of(image).size() + 1));
  return EtcdVersion::parse(tag.substr(0, tag.find('-')));
}

runtime::Endpoint endpoint_of(const EtcdMember& member) { return {member.address, client_port}; }

}  // namespace

Result<client::EtcdClientOptions> EtcdMembers::options() const {
  client::EtcdClientOptions options;
  options.request_timeout = options.connect_timeout = answer_time_max_;
  options.tls.emplace();
  runtime::Disk& disk = client_.runtime().disk();
  TRY(options.tls->ca_pem, disk.read(access_.ca_file));
  TRY(options.tls->certificate_pem, disk.read(access_.certificate_file));
  TRY(options.tls->key_pem, disk.read(access_.key_file));
  return options;
}

Task<std::optional<ObservedEtcd>> EtcdMembers::look(std::vector<ObjectPointer> pods) {
  const bool ours = !access_.ca_file.empty() && !pods.empty() && std::all_of(pods.begin(), pods.end(), [](const ObjectPointer& pod) {
    return client::annotations_of(*pod).contains(mirror_annotation);
  });
  if (!ours) co_return std::nullopt;
  ObservedEtcd observation;
  for (const ObjectPointer& pod : pods) {
    EtcdMember member;
    member.name = client::name_of(*pod);
    member.node = text_at(*pod, {"spec", "nodeName"});
    member.address = text_at(*pod, {"status", "hostIP"}, text_at(*pod, {"status", "podIP"}));
    for (const Json& container : runtime::list_at(*pod, {"spec", "containers"})) {
      if (text_at(container, {"name"}) == component) member.image = text_at(container, {"image"});
    }
    member.given = version_given(member.image);
    observation.members.push_back(std::move(member));
  }
  auto connection = options();
  if (!connection) {
    client_.runtime().log().warning("etcd_unreadable", Json{{"error", connection.error().message}});
    co_return std::nullopt;
  }
  for (const EtcdMember& member : observation.members) connection.value().endpoints.push_back(endpoint_of(member));
  client::EtcdClient etcd(client_.runtime(), std::move(connection.value()));
  for (EtcdMember& member : observation.members) member = co_await ask(etcd, member);
  const auto list = co_await etcd.member_list();
  if (list) observation.listed = list.value().members.size();
  co_return observation;
}

Task<EtcdMember> EtcdMembers::ask(client::EtcdClient& etcd, EtcdMember member) {
  const auto status = co_await etcd.status(endpoint_of(member));
  if (!status) co_return member;
  const client::EtcdStatus& said = status.value();
  member.runs = EtcdVersion::parse(said.version);
  member.healthy = said.leader != client::MemberId{} && said.errors.empty();
  member.leader = said.leader == said.header.member_id;
  member.learner = said.is_learner;
  member.revision = said.header.revision;
  co_return member;
}

Task<Result<void>> EtcdMembers::carry_out(EtcdStep step) {
  if (step.deed == EtcdStep::Deed::replace) {
    const client::machines::PodProgram program(step.image);
    auto exchanged = co_await provider_.exchange_static_pod(step.member.node, component, program);
    if (!exchanged) co_return exchanged.error();
    co_return success();
  }
  auto connection = options();
  if (!connection) co_return connection.error();
  connection.value().endpoints = {endpoint_of(step.member)};
  if (step.deed == EtcdStep::Deed::back_up) connection.value().request_timeout = backup_time_max;
  client::EtcdClient etcd(client_.runtime(), std::move(connection.value()));
  if (step.deed == EtcdStep::Deed::back_up) co_return co_await back_up(etcd, step.member);
  const auto heir = co_await etcd.status(endpoint_of(step.other));
  if (!heir) co_return heir.error();
  co_return co_await hand_over_leadership(etcd, heir.value().header.member_id);
}

Task<Result<void>> EtcdMembers::back_up(client::EtcdClient& etcd, EtcdMember member) {
  const runtime::WallTime begun = client_.runtime().wall_now();
  const std::string path = access_.backup_directory + "/before-upgrade.db";
  CO_TRY(client_.runtime().disk().make_directories(access_.backup_directory));
  auto saved = co_await etcd.save_snapshot(endpoint_of(member), path);
  if (!saved) co_return runtime::wrap(saved.error(), "backing etcd up");
  client_.runtime().log().info("etcd_backed_up", Json{{"path", path}, {"bytes", saved.value()}, {"member", member.name}});
  Json patch = Json::object();
  patch["metadata"]["annotations"][backup_annotation] = runtime::format_rfc3339_micro(begun);
  auto noted = co_await client_.patch(types::cluster_versions, "", object_name, client::PatchType::merge, std::move(patch));
  if (!noted) co_return noted.error();
  co_return success();
}

}  // namespace skidpad::controllers::version_operator
