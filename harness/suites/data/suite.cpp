#include "harness/suites/data/suite.hpp"

#include "harness/scenario/data/data_watcher.hpp"
#include "harness/suites/data/judges.hpp"

namespace skidpad::suites::data {
namespace {

std::vector<EventFormat> event_formats() {
  return {
      event_format<history::DataBegan>(
          "`data store`", "The clients begin. `present` has the values that the set had before. The other fields are the scenario's."),
      event_format<history::DataClientBegan>(
          "client", "It runs in another container than before. With `through_api`, skidpad reaches it by `kubectl exec`'s way."),
      event_format<history::DataClientFailed>(
          "client",
          "A request timed out after `hung_for_ms`. Without that field, the client died, flooded its output or printed nonsense."),
      event_format<history::DataEnded>("`data store`", "Every request has ended. Each of the `replicas` is read next."),
  };
}

}  // namespace

const Suite& suite() {
  static const Suite described{
      .name = "data",
      .guarantees = {&guarantee::data_intact, &guarantee::data_writable},
      .event_formats = event_formats,
      .watcher = scenario::make_data_watcher,
  };
  return described;
}

}  // namespace skidpad::suites::data
