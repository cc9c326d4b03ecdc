#include "controllers/common/reconcile.hpp"

namespace skidpad::controllers {

void measure_reconcile(client::Metrics& metrics, const char* controller, runtime::Duration took, const runtime::Error* error) {
  static const std::string durations = "controller_reconcile_duration_seconds", errors = "controller_reconcile_errors_total";
  metrics.describe(durations, "Duration of reconciles.");
  metrics.observe(durations, runtime::seconds(took), {{"controller", controller}});
  if (error == nullptr) return;
  metrics.describe(errors, "Failed reconciles, by reason.");
  metrics.count(errors, {{"controller", controller}, {"reason", std::string(runtime::name(error->code))}});
}

runtime::Duration ErrorBackoff::next(runtime::Random& random) {
  constexpr runtime::Duration with_jitter_max = std::chrono::minutes(5);
  wait_ = std::min({failures_++ == 0 ? first_ : 2 * wait_, last_, with_jitter_max * 2 / 3});
  return random.between(wait_, wait_ + wait_ / 2);
}

}  // namespace skidpad::controllers
