#include "harness/operators/disturbances/disturber.hpp"

namespace skidpad::operators::disturbances {
namespace {

class Fails final : public Disturber {
 public:
  explicit Fails(const DisturberScene& scene) : Disturber(scene, calls::Effect::failing) {}

 private:
  Task<Result<void>> disturb() override { return spoil_call("500"); }
};

constexpr Kind fails_kind{
    {.word = "fails",
     .about = "the write, get or list has no effect, and gets status 500",
     .in_production = "Any call can fail, such as while an API server, etcd or a webhook restarts.",
     .in_words = [](const scenario::Disturbance& it, const std::string& point) { return it.process + " gets an error for " + point + it.lasting(); },
     .duration = Key::optional},
    make_disturber<Fails>};

}  // namespace

const scenario::DisturbanceKind fails{&fails_kind};

}  // namespace skidpad::operators::disturbances
