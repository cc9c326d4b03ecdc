// Instrumented: harness/driver/proxy
#include "harness/driver/proxy/call_proxy.hpp"
#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::driver::proxy {

SKIDPAD_FUZZ(claims, {"Bearer e30.eyJrdWJlcm5ldGVzLmlvIjp7InBvZCI6eyJuYW1lIjoiYSJ9fX0.c2ln"}) {
  const Caller claimed = claims_of(input);
  fuzzing::expect(claimed.node_address.empty(), "an address from a token");
  return !claimed.pod.empty();
}

}  // namespace skidpad::driver::proxy
