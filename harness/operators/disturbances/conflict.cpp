#include "harness/operators/disturbances/disturber.hpp"

namespace skidpad::operators::disturbances {
namespace {

class Conflict final : public Disturber {
 public:
  explicit Conflict(const DisturberScene& scene) : Disturber(scene, calls::Effect::conflict) {}

 private:
  Task<Result<void>> disturb() override { return spoil_call("409 from the API server"); }
};

constexpr Kind conflict_kind{
    {.word = "conflict",
     .about = "skidpad adds and removes a field manager of the object just before the write, which then gets status 409. Only for writes "
              "that name a resource version",
     .in_production = "A write gets a conflict whenever another client has changed the object since it was read.",
     .in_words = [](const scenario::Disturbance& it, const std::string& point) { return it.process + " gets a conflict for " + point; },
     .needs_edit = true},
    make_disturber<Conflict>};

}  // namespace

const scenario::DisturbanceKind conflict{&conflict_kind};

}  // namespace skidpad::operators::disturbances
