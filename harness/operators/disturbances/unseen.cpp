#include "harness/operators/disturbances/view_disturber.hpp"

namespace skidpad::operators::disturbances {
namespace {

class Unseen final : public ViewDisturber {
 public:
  using ViewDisturber::ViewDisturber;
  bool hides_step() const override { return lag_.is_on && lag_.events > 0; }

 private:
  Task<Result<void>> disturb() override {
    CO_TRY(co_await begin_stall());
    co_await await_rest_while_stalled();
    const std::function<bool()> are_gone = [this] { return lag_.terminating.empty(); };
    if (lag_.resource == "pods") co_await wait_until(are_gone, stall_quiet_max);  // pods terminate without the controller
    co_return co_await end_stall(Withheld::lost);
  }
};

constexpr Kind unseen_kind{
    {.word = "unseen",
     .about = "watches of `resource` stall until step `until` is quiet, and then expire, so that the controller sees only the last state "
              "of each object. It ends sooner if a deletion or a step waits for the controller",
     .in_production = "After a watch breaks, an informer lists again and sees only the latest state of each object.",
     .cause = "unseen",
     .in_words =
         [](const scenario::Disturbance& it, const std::string& point) {
  return it.process + " misses the changes of " + it.resource.value_or("") + " from " + point + " to the end of step " +
         std::to_string(it.last_step());
},
     .call = Key::optional,
     .resource = Key::required,
     .until = Key::optional},
    make_disturber<Unseen>};

}  // namespace

const scenario::DisturbanceKind unseen{&unseen_kind};

}  // namespace skidpad::operators::disturbances
