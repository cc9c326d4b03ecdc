#include "harness/operators/disturbances/disturber.hpp"

namespace skidpad::operators::disturbances {
namespace {

class Unanswered final : public Disturber {
 public:
  explicit Unanswered(const DisturberScene& scene) : Disturber(scene, calls::Effect::timed_out_after) {}

 private:
  Task<Result<void>> disturb() override { return spoil_call("504 instead of " + std::to_string(point_.call.status)); }
};

constexpr Kind unanswered_kind{
    {.word = "unanswered",
     .about = "the write takes effect, but gets status 504",
     .in_production = "A write that times out may still have been stored, such as when etcd is slow or the connection breaks.",
     .in_words = [](const scenario::Disturbance& it,
                    const std::string& point) { return it.process + " gets a timeout for " + point + ", which took effect"; }},
    make_disturber<Unanswered>};

}  // namespace

const scenario::DisturbanceKind unanswered{&unanswered_kind};

}  // namespace skidpad::operators::disturbances
