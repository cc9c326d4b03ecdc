// Serves a catalog to the cluster from a web server of the harness, and records what is published, requested, offered and ordered.
#include "harness/client/kubernetes/informer.hpp"
#include "harness/client/kubernetes/version_number.hpp"
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/runtime/http/http_server.hpp"
#include "harness/scenario/running/change_log.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/suites/catalog/objects.hpp"
#include "harness/suites/catalog/served_catalog.hpp"
#include "harness/suites/catalog/suite.hpp"
#include "harness/suites/catalog/template_files.hpp"
#include "harness/suites/catalog/truth.hpp"

namespace skidpad::suites::catalog {
namespace {

using namespace std::chrono_literals;
using runtime::list_at;
using runtime::Task;
using runtime::text_at;

/// If the window for an automatic upgrade opens within this time, the run waits for it.
constexpr Duration window_awaited_max = 5min;

TemplateStatus status_in(const Json& object) {
  const Json& status = runtime::find(object, {"status"});
  TemplateStatus seen{.wanted = text_at(object, {"spec", "version"}),
                      .action = text_at(object, {"spec", "action"}),
                      .state = text_at(status, {"state"}),
                      .version = text_at(status, {"version"}),
                      .target = text_at(status, {"target"}),
                      .previous = text_at(status, {"previous"})};
  for (const Json& offer : list_at(status, {"offers"})) seen.offers.push_back(text_at(offer, {"version"}));
  for (const Json& version : list_at(status, {"failed"})) {
    seen.failed.push_back(version.is_string() ? version.get<std::string>() : version.dump());
  }
  for (const Json& refusal : list_at(status, {"refused"})) {
    seen.refused[text_at(refusal, {"version"})] = {text_at(refusal, {"reason"}), text_at(refusal, {"why"})};
  }
  return seen;
}

ReleaseOrder order_in(const Json& object) {
  const auto wrote_desired = [](const Json& writer) {
    return text_at(writer, {"manager"}) == "catalog" && runtime::find(writer, {"fieldsV1", "f:spec"}).contains("f:desired");
  };
  const Json& writers = list_at(object, {"metadata", "managedFields"});
  const bool is_read =
      runtime::integer_at(object, {"status", "observedGeneration"}) >= runtime::integer_at(object, {"metadata", "generation"});
  return {.desired = text_at(object, {"spec", "desired"}),
          .running = text_at(object, {"status", "version"}),
          .failed = text_at(object, {"status", "failed", "version"}),
          .by_catalog = std::any_of(writers.begin(), writers.end(), wrote_desired),
          .busy = !is_read || runtime::find(object, {"status", "upgrade"}).is_object()};
}

/// What a fault has written into an object.
template <class T>
T written_in(const Json& text) {
  T event;
  EventFields::read(Json::parse(text.get<std::string>()), event);
  return event;
}

class CatalogWatcher final : public scenario::Watcher {
 public:
  explicit CatalogWatcher(scenario::RunContext& run) : Watcher(run), log_(run.runtime, run.recorder, run.start) {}

  void begin_before_creation() override {
    if (has_catalog() && run_.driver.existing() != nullptr) {
      throw scenario::RunAborted{"not_applicable", "the harness serves a catalog only to clusters that it creates"};
    }
  }

  Task<void> prepare() override {
    if (!has_catalog()) co_return;
    auto listener = listen_for_catalog(run_);
    const runtime::Endpoint server = listener->local();
    publish(version_for(run_.plan.cluster.release), {});
    run_.tasks.spawn("catalog", serve_and_watch(std::move(listener)));

    Json source;
    source["metadata"] = {{"name", source_name}, {"namespace", source_namespace}};
    co_await create_when_defined(run_, client::types::config_maps, std::move(source));
    const Duration poll = co_await create_catalog(run_, server);
    tell("scenario", CatalogServed{.poll = poll, .time_of_day = run_.runtime.wall_now().time_since_epoch() % 24h});
  }

  void add_conditions(std::vector<scenario::Condition>& conditions) const override {
    if (!has_catalog()) return;
    const std::string open = unsettled();
    conditions.push_back({.name = "template_settled",
                          .ok = open.empty(),
                          .observed = open.empty() ? "nothing is due" : open,
                          .expected = "a true status, and nothing due"});
  }

 private:
  bool has_catalog() const {
    return run_.plan.scenario.controllers.runs("catalog") && run_.plan.scenario.controllers.runs("version_operator");
  }

  std::string unsettled() const {
    Truth truth = truth_;
    truth.now = run_.now();
    if (const std::string duty = truth.duty().what; !duty.empty()) return duty + " is due";
    if (std::string wrong = truth.wrong_with_status(); !wrong.empty()) return wrong;
    for (const auto& [version, published] : truth.published) {
      if (std::string wrong = truth.wrong_with_offer(version); !wrong.empty()) return wrong;
    }
    if (truth.status.state != state::active && truth.status.state != state::upgraded) {
      return "the ClusterTemplate says " + truth.status.state;
    }
    const bool waits =
        truth.automatic && !truth.is_window_open() && truth.window_changes_in() <= window_awaited_max && !truth.next_automatic().empty();
    return waits ? "the window is about to open" : "";
  }

  Task<void> serve_and_watch(std::unique_ptr<runtime::Listener> listener) {
    client::InformerSet informers(*run_.admin);
    client::InformerOptions options;
    options.backoff_max = 1s;
    informers.informer(cluster_templates, options).add_handler(client::on_any_change([this](const client::ObjectPointer& object) {
      tell_template(*object);
    }));
    informers.informer(cluster::cluster_versions, options).add_handler(client::on_any_change([this](const client::ObjectPointer& object) {
      tell(client::name_of(*object), order_in(*object), object.get());
    }));
    options.namespace_name = source_namespace;
    options.field_selector = std::string("metadata.name=") + source_name;
    informers.informer(client::types::config_maps, options).add_handler(client::on_any_change([this](const client::ObjectPointer& object) {
      for (const auto& [version, text] : runtime::find(*object, {"data"}).items()) publish(version, written_in<TemplatePublished>(text));
    }));
    runtime::HttpServer server(
        run_.runtime, [this](const runtime::HttpRequest&, runtime::HttpResponder& responder) { return send_catalog(responder, archive_); });
    runtime::StopState& stop = co_await runtime::CurrentStop();
    runtime::TaskGroup tasks(stop);
    informers.start(tasks);
    tasks.spawn("server", server.serve(std::move(listener)));
    co_await tasks.join();
  }

  void publish(const std::string& version, TemplatePublished published) {
    if (tell(version, std::move(published))) archive_ = runtime::pack_archive(template_files(truth_.published));
  }

  void tell_template(const Json& object) {
    for (const auto& [key, text] : client::annotations_of(object).items()) {
      if (key.starts_with(request_annotation)) tell(key.substr(request_annotation.size()), written_in<TemplateRequest>(text), &object);
    }
    tell(client::name_of(object), status_in(object), &object);
  }

  /// Records the event. Returns false, and records nothing, if it is unchanged.
  /// @param object  the API object in which the event was stored
  template <class T>
  bool tell(const std::string& subject, T event, const Json* object = nullptr) {
    if (!log_.note(subject, event)) return false;
    if constexpr (std::is_base_of_v<StoredEvent, T>) {
      event.revision = static_cast<std::int64_t>(client::version_number(text_at(*object, {"metadata", "resourceVersion"})));
    }
    event.time = run_.now();
    event.subject = subject;
    run_.recorder.event(event.time, subject, event);
    facts_.emplace_back(std::move(event));
    truth_ = course_of(facts_, run_.now()).back();
    return true;
  }

  scenario::ChangeLog log_;
  std::vector<Fact> facts_;
  Truth truth_;
  std::string archive_;
};

}  // namespace

std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run) {
  if (run.plan.options.template_upgrade && run.plan.cluster.blueprint) return rollout_watcher_for(run);
  return std::make_unique<CatalogWatcher>(run);
}

}  // namespace skidpad::suites::catalog
