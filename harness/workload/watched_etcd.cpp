#include <algorithm>

#include "harness/client/etcd/member_watch.hpp"
#include "harness/workload/etcd_registers.hpp"
#include "harness/workload/watch_traffic.hpp"

namespace skidpad::workload {
namespace {

class WatchedEtcd final : public Watched {
 public:
  WatchedEtcd(Runtime& runtime, client::EtcdClientOptions options) : runtime_(runtime), options_(std::move(options)) { turn_to_first(); }
  std::string target() const override { return "etcd " + to_text(options_.endpoints.front()); }

  Task<Result<std::int64_t>> list() override {
    client::RangeRequest question = client::RangeRequest::prefix(etcd_registers_prefix);
    question.count_only = true;
    auto listed = co_await client_->range(std::move(question));
    if (listed) co_return listed.value().header.revision;
    turn_to_next();
    co_return listed.error();
  }

  Task<Result<void>> open(std::int64_t after) override {
    client::WatchRequest request = client::WatchRequest::prefix(etcd_registers_prefix);
    request.start_revision = after + 1;
    auto opened = co_await watch_->open(std::move(request));
    if (!opened && opened.error().code != runtime::ErrorCode::gone) turn_to_next();
    co_return opened;
  }

  Task<Result<std::vector<Told>>> next() override {
    auto batch = co_await watch_->next();
    if (!batch) co_return batch.error();
    std::vector<Told> told;
    for (client::EtcdWatchEvent& event : batch.value().events) {
      Told& one = told.emplace_back();
      one.revision = event.kv.mod_revision;
      one.key = event.kv.key.substr(etcd_registers_prefix.size());
      if (event.type == client::EtcdWatchEvent::Type::put) one.value = std::move(event.kv.value);
    }
    co_return told;
  }

 private:
  void turn_to_next() {
    std::rotate(options_.endpoints.begin(), options_.endpoints.begin() + 1, options_.endpoints.end());
    turn_to_first();
  }
  void turn_to_first() {
    client::EtcdClientOptions one = options_;
    one.endpoints.resize(1);
    client_ = std::make_unique<client::EtcdClient>(runtime_, one);
    watch_ = std::make_unique<client::MemberWatch>(runtime_, std::move(one));
  }

  Runtime& runtime_;
  client::EtcdClientOptions options_;
  std::unique_ptr<client::EtcdClient> client_;
  std::unique_ptr<client::MemberWatch> watch_;
};

}  // namespace

std::unique_ptr<Watched> make_watched_etcd(Runtime& runtime, client::EtcdClientOptions options) {
  return std::make_unique<WatchedEtcd>(runtime, std::move(options));
}

}  // namespace skidpad::workload
