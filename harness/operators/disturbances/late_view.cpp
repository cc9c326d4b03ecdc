#include "harness/operators/disturbances/view_disturber.hpp"

namespace skidpad::operators::disturbances {
namespace {

class LateView final : public ViewDisturber {
 public:
  using ViewDisturber::ViewDisturber;
  bool is_under_way() const override { return is_begun() && (rested_.is_set() || lag_.events > 0); }

 private:
  Task<Result<void>> disturb() override {
    CO_TRY(co_await begin_stall());
    co_await run_.runtime.sleep_for(duration_or(usual_duration));
    rested_.set();
    co_return co_await end_stall(Withheld::delivered);
  }
};

constexpr Kind late_view_kind{{.word = "late_view",
                               .about = "watches of `resource` stall for `duration` from their next event, and then deliver every event",
                               .in_production = "An informer's cache lags behind the API server, even behind the controller's own writes.",
                               .cause = "late_view",
                               .in_words =
                                   [](const scenario::Disturbance& it, const std::string& point) {
  return it.process + " sees " + it.resource.value_or("") + " late from " + point + it.lasting();
},
                               .call = Key::optional,
                               .resource = Key::required,
                               .duration = Key::optional},
                              make_disturber<LateView>};

}  // namespace

const scenario::DisturbanceKind late_view{&late_view_kind};

}  // namespace skidpad::operators::disturbances
