#include "harness/scenario/running/one_failing_call.hpp"

#include <utility>

namespace skidpad::scenario {

OneFailingCall::OneFailingCall(runtime::sim::World& world, std::string verb, std::size_t skip)
    : world_(world), before_(world.call_interceptor), verb_(std::move(verb)), skip_(skip) {
  world_.call_interceptor = this;
}

OneFailingCall::~OneFailingCall() { world_.call_interceptor = before_; }

runtime::CallFate OneFailingCall::fate_of(runtime::Runtime& caller, const runtime::HttpRequest& /*request*/,
                                          const runtime::PromiseBase& /*awaited_by*/) {
  const std::vector<std::string>& arguments = static_cast<runtime::sim::SimProcess&>(caller).spec().arguments;
  if (arguments.empty() || arguments.front() != verb_ || seen_++ != skip_) return {};
  return {.course = runtime::CallFate::Course::rejected,
          .rejection = {.status = 503, .body = R"({"code":14,"message":"etcdserver: leader changed"})"}};
}

}  // namespace skidpad::scenario
