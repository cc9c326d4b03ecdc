/// @file call_fault.hpp
/// What may come between two calls of a controller to the API: an answer that is lost, late or a refusal.
/// Promise: only the calls of one program on the targets are hit, and no answer is a lie: a client that keeps to the API's contract gets over each.
/// Witness: a call that the harness makes as that program.
/// Limits: only skidpad's own kube-apiserver does this. It knows a program by its User-Agent.
#pragma once

#include "harness/fault/fault.hpp"

namespace skidpad::fault {

struct CallFaultOptions {
  std::string id;
  std::string program;
  std::string trouble;  ///< a word of fakes/kube_apiserver/server/call_trouble.hpp
  double share = 1;     ///< of the calls that can meet it
  bool spares_leases = false;
  std::uint32_t seed = 0;
  bool each_once = false;  ///< instead of the share
};
std::unique_ptr<Fault> make_call_fault(Scene scene, CallFaultOptions options, std::vector<TargetMachine> targets);

}  // namespace skidpad::fault
