// Instrumented: harness/workload/promql_answer.cpp
#include "harness/workload/promql_answer.hpp"

#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::workload {

SKIDPAD_FUZZ(promql_answer, {R"({"status":"success","data":{"resultType":"vector","result":[{"metric":{"a":"b"},"value":[1,"2"]}]}})",
                             "sum by (a) (rate(e{b!=\"c\"}[1m])) < 1 # bool"}) {
  const bool is_filter = is_promql_filter(input), holds = check_promql_answer("up", 200, input).has_value();
  fuzzing::expect(!is_filter || input.find_first_of("<>=") != std::string_view::npos, "a filter without a comparison");
  fuzzing::expect(!holds || check_promql_answer("up < 1", 200, input).has_value(), "a filter accepts less");
  return is_filter || holds;
}

}  // namespace skidpad::workload
