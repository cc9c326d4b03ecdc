#include <algorithm>

#include "harness/check/suite_reference.hpp"
#include "harness/check/tolerances.hpp"
#include "harness/check/waiver.hpp"
#include "harness/cli/reference/pages.hpp"
#include "harness/cli/waiver_list.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::cli::reference {
namespace {

std::string when_judged(const check::GuaranteeType& type) {
  if (type.judged == check::Judged::when_asked) return "if requested";
  return (type.when.empty() ? "always" : "if " + std::string(type.when)) + (type.can_be_requested() ? "; can also be requested" : "");
}

std::string_view requirement_of(const check::GuaranteeType& type) {
  switch (type.needs) {
    case check::Requirement::nothing: return "";
    case check::Requirement::recorded_writes: return "traffic of kind `api`, `kv` or `etcd`";
    case check::Requirement::self_hosting: return "`topology.hosting: self_hosted`";
    case check::Requirement::etcd_in_pods: return "`topology.etcd_in_pods`";
    case check::Requirement::certificates_that_end: return "`topology.certificate_lifetime`";
    case check::Requirement::disruption_budget: return "a Deployment with `available_min`";
  }
  return "";
}

void add_guarantee(Markdown& page, const check::GuaranteeType& type) {
  std::vector<std::string> waivers;
  for (const check::Waiver& waiver : check::waivers()) {
    if (std::ranges::count(waiver.covers, &type, &check::Waiver::Covered::guarantee) > 0) waivers.push_back(code(waiver.name));
  }
  page.heading(3, code(type.name));
  page.paragraph(std::string(type.claim) + ".");
  page.item("Judged", when_judged(type));
  page.item("Needs", requirement_of(type));
  page.item("How", type.details);
  page.item("[Waivers](#waivers)", runtime::joined(waivers, ", "));
}

void add_suites(Markdown& page, bool of_controllers) {
  for (const check::SuiteReference& suite : check::suite_references()) {
    if (suite.is_of_controller != of_controllers) continue;
    page.heading(2, capitalised(suite.name));
    for (const check::GuaranteeType* type : suite.guarantees) add_guarantee(page, *type);
  }
}

}  // namespace

Markdown guarantees_page() {
  Markdown page;
  page.heading(1, "Guarantees");
  page.paragraph(
      "Each guarantee is judged from the recorded [events](formats.md#events), operations and metrics of a run. A scenario requests one "
      "under `expect.guarantees`; "
      "the run is then unknown if there is nothing to judge it by. See [Verdicts](../verdicts.md).");
  page.paragraph("The sections up to [Tolerances](#tolerances) apply to any cluster. The rest are about the bundled controllers.");
  add_suites(page, false);

  page.heading(2, "Waivers");
  page.paragraph("A violation does not count if a waiver covers it. Each waiver applies during an [impairment](#impairments).");
  page.item("Scope",
            "the entire cluster, or only what is impaired: that node and what runs on it, or that workload, controller or client.");
  page.item("Duration",
            "in the run's [timers](scenario-language.md#timers). `backoff` is 1.5 times as long as calls failed, and at most `45x "
            "healer_poll_interval`. `kubelet_backoff_max` is a kubelet's longest restart backoff.");
  page.item("Coverage",
            "if a violation lasts, only the part inside the waiver's time is covered, and the rest must stay within the guarantee's limit. "
            "A few, such as an outage of the etcd operator's cluster, are covered if they begin in that time; other guarantees limit their "
            "length.");
  add_waivers(page);

  page.heading(2, "Impairments");
  page.paragraph(
      "An impairment is a period in which a part of the cluster, or skidpad's view of it, does not work normally. It follows from the "
      "effects of a fault or from the record.");
  add_impairments(page);

  page.heading(2, "Tolerances");
  page.paragraph("Judges allow these times for errors of measurement, with or without a fault.");
  page.table({"tolerance", "size", "why"});
  for (const check::Tolerance& one : check::tolerances()) page.row({code(one.name), one.size, one.because});
  add_suites(page, true);
  return page;
}

}  // namespace skidpad::cli::reference
