/// @file shortage.hpp
/// Resources that programs on a machine can lack for a while, although the machine and its links are healthy.
/// Promise: a machine has at most one shortage of each resource. A second shortage of the same resource replaces the first.
#pragma once

#include <string>

#include "harness/runtime/json.hpp"
#include "harness/runtime/random.hpp"

namespace skidpad::client::machines {

enum class Supply {
  names,              ///< name servers do not answer
  processors,         ///< other processes keep the CPUs busy
  memory,             ///< other processes hold the memory
  registry,           ///< the image registry is unreachable
  container_runtime,  ///< the runtime has stopped; containers keep running
};
/// "names", "processors" ..., as in the API.
std::string_view word_of(Supply supply);

struct Shortage {
  Supply of = Supply::names;
  runtime::Ratio share{1, 1};  ///< the share of CPU or memory that other processes take
  std::string registry;        ///< host name or IPv4 address
};

/// The result of an independent check that the shortage has taken effect on the machine.
struct ObservedShortage {
  bool felt = false;
  std::string evidence;  ///< "3 of 4 GiB are taken"
};

Json to_json(const Shortage& shortage);
runtime::Result<Shortage> shortage_from_json(const Json& json);
Json to_json(const ObservedShortage& observation);
runtime::Result<ObservedShortage> observed_shortage_from_json(const Json& json);

/// Whether the text is a registry host that can be put into a command and into /etc/hosts.
bool is_host(std::string_view text);

}  // namespace skidpad::client::machines
