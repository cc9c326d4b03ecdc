// Scrapes the pods that a selector matches, and compares their metrics.
#include "harness/client/kubernetes/selector.hpp"
#include "harness/scenario/probes/probe_checks.hpp"
#include "harness/scenario/probes/requester.hpp"
#include "harness/workload/metric_comparison.hpp"

namespace skidpad::scenario::probes {
namespace {

constexpr std::size_t scrapes_at_once = 16;

class MetricsQuestion final : public Question {
 public:
  explicit MetricsQuestion(Setting setting)
      : setting_(setting),
        probe_(setting.probe),
        requester_(setting),
        selector_(client::Selector::parse(*probe_.selector).value()),
        comparison_(workload::MetricComparison::parse(*probe_.query).value()) {}

  std::string subject() const override { return *probe_.query + " on " + *probe_.selector; }

  Task<Result<void>> ask() override {
    Round round;
    for (const auto& [key, pod] : setting_.run.view->pod_informer().store().objects()) {
      if (is_asked(*pod)) round.waiting.push_back(pod);
    }
    if (round.waiting.empty()) {
      co_return setting_.blame(
          ErrorCode::not_found, "selector",
          "no pod matches " + *probe_.selector + (probe_.namespace_name ? " in namespace " + *probe_.namespace_name : ""));
    }
    runtime::TaskGroup scrapers(co_await runtime::CurrentStop());
    for (std::size_t i = 0; i < scrapes_at_once && !round.waiting.empty(); ++i) scrapers.spawn("scraper", scrape_waiting(round));
    co_await scrapers.join();
    if (round.error) co_return *round.error;
    if (!round.unanswered.empty()) co_return Error(ErrorCode::timeout, "pod " + *round.unanswered.begin() + " did not answer");
    co_return comparison_.check(round.metrics);
  }

 private:
  struct Round {
    std::vector<client::ObjectPointer> waiting;
    std::set<std::string> unanswered;  ///< a scraper that is stopped ends without an error
    workload::MetricsOfPods metrics;
    std::optional<Error> error;
  };

  bool is_asked(const Json& pod) const {
    return (!probe_.namespace_name || probe_.namespace_name == client::namespace_of(pod)) && selector_.matches(client::labels_of(pod)) &&
           !client::is_deleting(pod) && !client::is_pod_finished(pod);
  }

  Result<std::uint16_t> port_of(const Json& pod) const {
    if (const std::uint16_t number = probe_port_number(probe_); number != 0) return number;
    const std::string name = probe_.port.value_or("metrics");
    std::vector<std::uint16_t> numbers;
    for (const Json& container : runtime::list_at(pod, {"spec", "containers"})) {
      for (const Json& port : runtime::list_at(container, {"ports"})) {
        numbers.push_back(static_cast<std::uint16_t>(runtime::integer_at(port, {"containerPort"})));
        if (runtime::text_at(port, {"name"}) == name) return numbers.back();
      }
    }
    if (!probe_.port && numbers.size() == 1) return numbers.front();
    return setting_.blame(ErrorCode::invalid, "port",
                          "it has no port named " + name + "; expected the number of the port that serves its metrics");
  }

  Task<Result<std::vector<workload::MetricLine>>> scrape(client::ObjectPointer pod) {
    CO_TRY(const std::uint16_t port, port_of(*pod));
    CO_TRY(require_real_program(setting_, *pod, port));
    const runtime::Endpoint at{runtime::text_at(*pod, {"status", "podIP"}), port};
    if (at.address.empty()) co_return Error(ErrorCode::unavailable, "it has no address yet");
    const Destination to{.route = route_to_pod(setting_.run, client::key_of(*pod), at),
                         .host = to_text(at),
                         .server_name = at.address,
                         .is_tls = probe_.tls.has_value(),
                         .namespace_name = client::namespace_of(*pod),
                         .target = probe_.metrics_path.value_or("/metrics")};
    CO_TRY(const runtime::HttpResponse response, co_await requester_.send(to));
    CO_TRY(check_status(probe_, response.status));
    CO_TRY(auto series, workload::parse_metrics(response.body, to.target));
    std::erase_if(series, [this](const workload::MetricLine& one) { return !comparison_.selects(one); });
    co_return series;
  }

  Task<void> scrape_waiting(Round& round) {
    while (!round.waiting.empty() && !round.error) {
      const client::ObjectPointer pod = round.waiting.back();
      round.waiting.pop_back();
      const std::string key = client::key_of(*pod);
      round.unanswered.insert(key);
      auto series = co_await scrape(pod);
      round.unanswered.erase(key);
      if (series) round.metrics[key] = std::move(series.value());
      else round.error = series.error().code == ErrorCode::unsupported ? series.error() : wrap(series.error(), "pod " + key);
    }
  }

  Setting setting_;
  const Probe& probe_;
  Requester requester_;
  client::Selector selector_;
  workload::MetricComparison comparison_;
};

}  // namespace

std::unique_ptr<Question> make_metrics_question(Setting setting) { return std::make_unique<MetricsQuestion>(setting); }

}  // namespace skidpad::scenario::probes
