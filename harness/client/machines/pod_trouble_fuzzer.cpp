// Instrumented: harness/client/machines/pod_trouble.cpp harness/client/machines/json_reader.cpp
#include "harness/client/machines/pod_trouble.hpp"

#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::client::machines {

SKIDPAD_FUZZ(pod_trouble, {R"({"step":"begin","id":"a","kind":"throttled","pids":[7],"load":"1/2"})",
                           R"({"step":"look","id":"a","kind":"network","load":"0","address":"10.0.0.1","peers":["10.0.0.2"],"port":53,
                               "rule":{"from":"pod","to":"peers","loss":"1/5"}})"}) {
  const auto json = runtime::parse_json(input);
  if (!json) return false;
  const auto request = pod_trouble_request_from_json(json.value());
  if (!request) return false;
  const auto same = pod_trouble_request_from_json(to_json(request.value()));
  fuzzing::expect(same && same.value().trouble == request.value().trouble, "the trouble does not come back");
  for (const std::string& peer : request.value().trouble.packets.peers) {
    fuzzing::expect(peer.find_first_not_of("0123456789.") == std::string::npos, "a peer that is no address would get into a script");
  }
  return true;
}

}  // namespace skidpad::client::machines
