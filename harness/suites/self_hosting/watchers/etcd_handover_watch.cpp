#include "harness/suites/self_hosting/watchers/etcd_handover_watch.hpp"

#include "harness/cluster/self_hosted.hpp"
#include "harness/scenario/running/change_log.hpp"
#include "harness/suites/self_hosting/events.hpp"
#include "harness/workload/etcd_registers.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

namespace {

constexpr runtime::Duration look_interval = 200ms;
constexpr runtime::Duration answer_time_max = 1s;

client::EtcdClientOptions all_members(const cluster::ClusterAssets& assets) {
  client::EtcdClientOptions options;
  options.endpoints.push_back({assets.plan.control_plane_nodes().front()->address, cluster::boot_etcd_client_port});
  for (const cluster::NodePlan* node : assets.plan.etcd_nodes()) options.endpoints.push_back({node->address, 2379});
  runtime::TlsClientOptions& tls = options.tls.emplace();
  tls.ca_pem = assets.etcd_ca_pem;
  tls.certificate_pem = assets.etcd_client_certificate_pem;
  tls.key_pem = assets.etcd_client_key_pem;
  options.connect_timeout = options.request_timeout = answer_time_max;
  return options;
}

workload::RegisterTrafficOptions one_writer() {
  workload::RegisterTrafficOptions options;
  options.workload = suites::self_hosting::EtcdHandover::workload;
  options.keys = 4;
  options.every = look_interval;
  return options;
}

}  // namespace

EtcdHandoverWatch::EtcdHandoverWatch(runtime::Runtime& runtime, const cluster::ClusterAssets& assets, history::Recorder& recorder, runtime::Instant start,
                                     runtime::Random random, runtime::StopState& stop)
    : runtime_(runtime),
      recorder_(recorder),
      start_(start),
      options_(all_members(assets)),
      client_(runtime, options_),
      traffic_(runtime, recorder, start, random, one_writer(),
               [this] { return workload::make_etcd_registers(runtime_, options_, 5 * answer_time_max); }),
      tasks_(stop) {}

void EtcdHandoverWatch::begin() {
  tasks_.spawn("etcd_handover_writer", write());
  tasks_.spawn("etcd_handover_members", watch_members());
}

runtime::Task<void> EtcdHandoverWatch::write() {
  co_await traffic_.prepare(runtime_.now() + 5min);
  co_await traffic_.run();
}

runtime::Task<void> EtcdHandoverWatch::watch_members() {
  ChangeLog log(runtime_, recorder_, start_);
  client::MemberId first{};  ///< while it is listed
  for (;;) {
    auto list = co_await client_.member_list();
    if (list) {
      suites::self_hosting::EtcdHandover seen;
      const client::MemberId before = std::exchange(first, client::MemberId{});
      for (const client::Member& member : list.value().members) {
        seen.members.push_back({.name = member.name, .voter = !member.is_learner, .started = !member.name.empty()});
        if (member.name == suites::self_hosting::EtcdHandover::first_member) first = member.id;
      }
      const bool has_changed = log.note("etcd", seen);
      if (before != client::MemberId{} && first != before) {
        runtime::Endpoint successor = options_.endpoints[1];
        const auto status = co_await client_.status(std::move(successor));
        seen.led_by_first = status && status.value().leader == before;
      }
      if (has_changed) recorder_.event(runtime_.now() - start_, "etcd", std::move(seen));
    }
    co_await runtime_.sleep_for(look_interval);
  }
}

runtime::Task<void> EtcdHandoverWatch::audit(runtime::Instant due) {
  tasks_.request_stop();
  co_await tasks_.join();
  co_await traffic_.audit(due);
}

}  // namespace skidpad::scenario
