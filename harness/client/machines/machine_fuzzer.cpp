// Instrumented: harness/client/machines/machine.cpp harness/client/machines/json_reader.cpp
#include "harness/client/machines/machine.hpp"

#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::client::machines {

/// The node healer's template for new workers, and what a machine provider is asked for.
SKIDPAD_FUZZ(machine,
             {R"({"name":"w","address":"10.0.0.9","labels":{"role":"worker"},"files":[{"path":"/etc/x","content":"${NAME}","mode":420}],
                          "units":[{"name":"kubelet","argv":["/usr/bin/kubelet","--v=2"],"env":{"A":"b"},"restart_seconds":0.5}]})"}) {
  const auto json = runtime::parse_json(input);
  if (!json) return false;
  const auto spec = machine_spec_from_json(json.value());
  if (!spec) return false;
  const Json written = to_json(spec.value());
  const auto same = machine_spec_from_json(written);
  fuzzing::expect(same && to_json(same.value()) == written,
                  "the machine does not come back from " + written.dump(-1, ' ', false, Json::error_handler_t::replace));
  const Machine machine{.spec = spec.value()};
  for (const MachineUnit& unit : machine.spec.units) (void)expand(unit, machine);
  for (const MachineFile& file : machine.spec.files) (void)expand(file, machine);
  return true;
}

}  // namespace skidpad::client::machines
