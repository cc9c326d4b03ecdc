// Instrumented: harness/history/night_results.cpp
#include "harness/runtime/fuzz_testing.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/trend/trend.hpp"

namespace skidpad::trend {

SKIDPAD_FUZZ(results,
             {"{\"scenario\":\"a\",\"driver\":\"sim\",\"release\":\"v1\",\"seed\":1,\"attempt\":1,\"verdict\":\"pass\",\"recovery_"
              "seconds\":3.5,\"failed\":[]}\n",
              "{\"scenario\":\"b\",\"verdict\":\"fail\",\"failed\":[\"x\"],\"seed\":null}\n\n{\"scenario\":\"b\",\"verdict\":\"fail\"}"}) {
  try {
    std::vector<Night> nights(1);
    nights[0].results = history::decode_night_results(input, "f");
    const std::size_t runs = nights[0].results.size();
    std::size_t counted = 0;
    for (const Series& series : make_trend(nights).series) counted += series.nights.at(0).runs;
    fuzzing::expect(counted <= runs, "more runs in the trend than in the night");
    return runs > 0;
  } catch (const UsageError& error) {
    fuzzing::expect(std::string_view(error.what()).starts_with("f:"), std::string("an error without a place: ") + error.what());
    return false;
  }
}

}  // namespace skidpad::trend
