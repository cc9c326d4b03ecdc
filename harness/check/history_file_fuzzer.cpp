// Instrumented: harness/check/history_file.cpp harness/check/edn.cpp harness/check/linearizability.cpp
#include "harness/check/history_file.hpp"

#include "harness/runtime/fuzz_testing.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::check {

SKIDPAD_FUZZ(history_file,
             {"INFO  jepsen.util - 0\t:invoke\t:write\t3\nINFO  jepsen.util - 0\t:ok\t:write\t3\n",
              "{:process 0, :type :invoke, :f :cas, :value [12 [1 3]]}\n{:process 0, :type :ok, :f :cas, :value [12 [1 3]]}\n",
              R"([{"process":4,"type":"invoke","f":"read","value":null}, {"process":4,"type":"ok","f":"read","value":2}])",
              "{:process 0, :type :invoke, :f :append, :key \"0\", :value \"x 0 y\"}\n{:process 0, :type :ok, :f :append, :key \"0\", "
              ":value \"x 0 y\"}\n",
              R"({"call":1,"return":2,"client":"c","op":"put","key":"k","value":"1","outcome":"ok"})"}) {
  try {
    const HistoryFile history = read_history_file(std::string(input), "f");
    if (history.operations.size() < 10) (void)check_history(history);  // longer histories may legitimately be slow
    return true;
  } catch (const UsageError& error) {
    const std::string_view line = error.what();
    fuzzing::expect(line.starts_with("f:") && line.find('\n') == std::string_view::npos,
                    "an error that is no line with its place: " + std::string(line));
    return false;
  }
}

}  // namespace skidpad::check
