// The client pod looks up a name, with the resolver that the kubelet gave it.
#include "harness/scenario/running/client_pod.hpp"
#include "harness/scenario/probes/service_way.hpp"

namespace skidpad::scenario::probes {
namespace {

class DnsQuestion final : public Question {
 public:
  explicit DnsQuestion(Setting setting)
      : setting_(setting), client_pod_(setting, {setting.run.plan.workload_namespace, client_pod_name}, "") {}

  std::string subject() const override { return *setting_.probe.host; }

  Task<Result<void>> ask() override {
    CO_TRY(const Route route, co_await client_pod_.through_node());
    runtime::HttpRequest request;
    request.target = "/resolve/" + subject();
    CO_TRY(const runtime::HttpResponse response, co_await fetch(setting_, route, std::nullopt, std::move(request)));
    client_pod_.confirm();
    if (response.status != 200) co_return Error(ErrorCode::unavailable, response.body);
    co_return check_match(setting_.probe, "the answer " + response.body, response.body);
  }

 private:
  Setting setting_;
  ServiceWay client_pod_;
};

}  // namespace

std::unique_ptr<Question> make_dns_question(Setting setting) { return std::make_unique<DnsQuestion>(setting); }

}  // namespace skidpad::scenario::probes
