#include "harness/suites/core/templates/suite.hpp"

#include "harness/cluster/templated_cluster.hpp"
#include "harness/suites/core/templates/look.hpp"

namespace skidpad::suites::templates {
namespace {

/// Gives the cluster the template's objects, and ends the run before any fault if the template does not work.
class TemplateWatcher final : public scenario::Watcher {
 public:
  using Watcher::Watcher;

  runtime::Task<void> before_install() override {
    is_made_ = true;
    const auto blueprint = run_.plan.cluster.blueprint;
    if (!blueprint) co_return;
    const auto created = co_await cluster::create_template_objects(*run_.admin, *blueprint);
    if (!created) run_.abort("creating the template's objects: " + created.error().message);
    const bool matches = co_await look_at_template(run_, *blueprint);
    if (!matches) run_.abort("the cluster does not work as the template describes it");
  }

  void gave_up(const std::string& reason) override {
    if (!is_made_) not_made_ = reason;
  }

  runtime::Task<void> diagnose() override {
    const auto blueprint = run_.plan.cluster.blueprint;
    if (!blueprint || not_made_.empty()) co_return;
    const TemplateLook look = co_await see_template(run_, *blueprint, not_made_);
    run_.recorder.event(look.time, look.subject, look);
  }

 private:
  bool is_made_ = false;
  std::string not_made_;
};

std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run) { return std::make_unique<TemplateWatcher>(run); }

std::vector<check::EventFormat> event_formats() {
  return {check::event_format<TemplateLook>(
      "template version",
      "For each service, `scale`, `hosts`, `flags` and `port` are what the template asks for; `instances` and `health` are what was seen. "
      "`not_made`: why the cluster did not come up.")};
}

}  // namespace

const Suite& suite() {
  static const Suite described{.name = "templates", .guarantees = {&template_runs}, .event_formats = event_formats, .watcher = watcher_for};
  return described;
}

}  // namespace skidpad::suites::templates
