#include "harness/suites/etcd_operator/faults/managed_etcd_fault.hpp"

#include <algorithm>

#include "harness/fault/fault_type.hpp"
#include "harness/history/etcd_patience.hpp"
#include "harness/suites/etcd_operator/faults/etcd_operator_fault.hpp"
#include "harness/suites/etcd_operator/faults/member_certificates.hpp"

namespace skidpad::fault {
namespace {

using runtime::Error;
using runtime::ErrorCode;
using runtime::success;

runtime::Endpoint endpoint_of(const TargetMachine& target) { return {target.address, member_client_port}; }

class CorruptAlarm final : public Fault {
 public:
  CorruptAlarm(Scene scene, std::vector<TargetMachine> targets)
      : runtime_(scene.driver.runtime()), admin_(scene.admin), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    etcd_ = co_await client_of_members(admin_, targets_);
    for (const TargetMachine& target : targets_) {
      auto status = co_await etcd_->status(endpoint_of(target));
      if (!status) co_return runtime::wrap(status.error(), "asking the member on " + target.name);
      client::Alarm alarm;
      alarm.member = status.value().header.member_id;
      alarm.type = "CORRUPT";
      alarms_.push_back(alarm);
      CO_TRY(co_await raise(target, std::move(alarm)));
    }
    CO_TRY(const client::MemberList everybody, co_await etcd_->member_list());
    for (const client::Member& member : everybody.members) {
      for (const std::string& url : member.client_urls) {
        if (auto endpoint = runtime::parse_endpoint(url.substr(url.find("//") + 2))) members_.push_back(std::move(endpoint.value()));
      }
    }
    co_return success();
  }
  bool can_heal() const override { return true; }
  /// An operator may have removed the accused members meanwhile: any other one takes an alarm back as well.
  Task<Result<void>> heal() override {
    if (members_.empty()) std::ranges::transform(targets_, std::back_inserter(members_), endpoint_of);  // it was only half made
    for (const client::Alarm& alarm : alarms_) {
      Result<void> done = success();
      for (const runtime::Endpoint& member : members_) {
        client::Alarm one = alarm;
        done = co_await etcd_->disarm_alarm(member, std::move(one));
        if (done) break;
      }
      CO_TRY(done);
    }
    co_return success();
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "etcd";
    confirmation.independent = true;
    auto status = co_await etcd_->status(endpoint_of(targets_.back()));
    const std::size_t raised = status ? status.value().errors.size() : 0;
    confirmation.confirmed = raised >= alarms_.size();
    confirmation.evidence = status ? std::to_string(raised) + " alarms are raised" : status.error().message;
    co_return confirmation;
  }

 private:
  Task<Result<void>> raise(TargetMachine at, client::Alarm alarm) {
    runtime::HttpClientOptions options;
    options.servers = {endpoint_of(at)};
    options.tls = etcd_->options().tls;
    runtime::HttpClient http(runtime_, std::move(options));
    runtime::HttpRequest request;
    request.method = "POST";
    request.target = "/v3/maintenance/alarm";
    const Json body = {
        {"action", "ACTIVATE"}, {"alarm", alarm.type}, {"memberID", std::to_string(static_cast<std::uint64_t>(alarm.member))}};
    request.body = body.dump();
    auto answer = co_await http.request(std::move(request));
    if (!answer) co_return answer.error();
    if (answer.value().status != 200) co_return Error(ErrorCode::invalid, "raising an alarm on " + at.name + ": " + answer.value().body);
    co_return success();
  }

  runtime::Runtime& runtime_;
  client::KubernetesClient& admin_;
  std::vector<TargetMachine> targets_;
  std::unique_ptr<client::EtcdClient> etcd_;  ///< from inject() on
  std::vector<runtime::Endpoint> members_;
  std::vector<client::Alarm> alarms_;
};

class Fragmentation final : public LastingFault {
 public:
  Fragmentation(Scene scene, std::size_t bytes, std::vector<TargetMachine> targets)
      : runtime_(scene.driver.runtime()), admin_(scene.admin), bytes_(bytes), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    etcd_ = co_await client_of_members(admin_, targets_);
    for (std::size_t written = 0; written < bytes_; written += value_bytes) {
      client::PutRequest request(key, std::string(value_bytes, 'x'));
      auto put = co_await etcd_->put(std::move(request));
      if (!put) co_return runtime::wrap(put.error(), "filling the database");
    }
    auto removed = co_await etcd_->remove(client::DeleteRequest::one(key));
    if (!removed) co_return removed.error();
    auto compacted = co_await etcd_->compact(removed.value().header.revision, true);
    // Another fault may let it time out, with or without effect.
    for (int tries = 1; tries < 20 && !compacted && runtime::effect_unknown(compacted.error().code); ++tries)
      compacted = co_await etcd_->compact(removed.value().header.revision, true);
    if (!compacted && compacted.error().code != runtime::ErrorCode::gone) co_return compacted.error();
    co_return success();
  }

  Task<Result<void>> take_back_part() override {
    if (etcd_) {
      CO_TRY(co_await etcd_->remove(client::DeleteRequest::one(key)));
    }
    co_return success();
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = "etcd";
    confirmation.independent = true;
    // A member frees the space some writes later, and an operator may mend the first before the last has holes: each must be seen with them
    // once.
    std::map<std::string, std::string> seen;
    std::set<std::string> fragmented;
    for (int tries = 0; tries < 40 && fragmented.size() < targets_.size(); ++tries) {
      if (tries > 0) co_await runtime_.sleep_for(std::chrono::milliseconds(100));
      for (const TargetMachine& target : targets_) {
        if (fragmented.contains(target.name)) continue;
        auto status = co_await etcd_->status(endpoint_of(target));
        const std::int64_t file = status ? status.value().db_size_bytes : 0, used = status ? status.value().db_size_in_use_bytes : 0;
        if (file >= std::int64_t(bytes_) && used < file / 2) fragmented.insert(target.name);
        seen[target.name] = target.name + " uses " + std::to_string(used) + " of " + std::to_string(file) + " bytes";
      }
    }
    confirmation.confirmed = fragmented.size() == targets_.size();
    for (const auto& [name, words] : seen) confirmation.evidence += (confirmation.evidence.empty() ? "" : "; ") + words;
    co_return confirmation;
  }

 private:
  static constexpr char key[] = "skidpad/ballast";
  static constexpr std::size_t value_bytes = 1'000'000;  // etcd takes requests up to 1.5 MiB

  runtime::Runtime& runtime_;
  client::KubernetesClient& admin_;
  std::size_t bytes_;
  std::vector<TargetMachine> targets_;
  std::unique_ptr<client::EtcdClient> etcd_;  ///< from inject() on
};

}  // namespace

Task<std::unique_ptr<client::EtcdClient>> client_of_members(client::KubernetesClient& admin, std::vector<TargetMachine> targets) {
  std::vector<std::string> addresses;
  for (const TargetMachine& target : targets) addresses.push_back(target.address);
  co_return std::make_unique<client::EtcdClient>(admin.runtime(), co_await member_client_options(admin, std::move(addresses)));
}

std::unique_ptr<Fault> make_corrupt_alarm(Scene scene, std::vector<TargetMachine> targets) {
  return std::make_unique<CorruptAlarm>(scene, std::move(targets));
}

std::unique_ptr<Fault> make_fragmentation(Scene scene, std::size_t bytes, std::vector<TargetMachine> targets) {
  return std::make_unique<Fragmentation>(scene, bytes, std::move(targets));
}

namespace types {

FaultType corrupt_alarm() {
  return {.word = "corrupt_alarm",
          .about = "etcd wrongly reports that the member's data differs from the others'; writes are blocked",
          .witness = "a request to etcd",
          .lasts = Lasts::always_for_a_time,
          .overlap = Overlap::refused_on_one_node,
          .needs_in_cluster = "the etcd operator",
          .default_controller = "etcd_operator",
          .effects = {history::Effect::member_hit, history::Effect::member_accused},
          .object = needs_operator,
          .make = [](Order order) { return make_corrupt_alarm(order.scene, std::move(order.targets)); }};
}

FaultType fragment_etcd() {
  return {.word = "fragment_etcd",
          .about = "many keys are written to the etcd operator's cluster and deleted again, so that its databases are mostly empty space",
          .witness = "a request to etcd",
          .needs_in_cluster = "the etcd operator",
          .default_controller = "etcd_operator",
          .effects = {history::Effect::member_hit, history::Effect::etcd_fragmented},
          .object = needs_operator,
          .make = [](Order order) {
    return make_fragmentation(order.scene, 12 * history::etcd_defragment_bytes_min / 10, std::move(order.targets));
  }};
}

}  // namespace types

}  // namespace skidpad::fault
