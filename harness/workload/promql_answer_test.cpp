#include "harness/workload/promql_answer.hpp"

#include <gtest/gtest.h>

namespace skidpad::workload::promql_answer_test {

std::string answer(const std::string& type, const std::string& result) {
  return R"({"status":"success","data":{"resultType":")" + type + R"(","result":)" + result + "}}";
}
std::string one_and(const std::string& value) { return answer("vector", R"([{"value":[1,"1"]},{"value":[1,")" + value + R"("]}])"); }

TEST(PromqlAnswer, AZeroSaysYesOnlyForAFilter) {
  for (const char* query : {"sum(rate(e[1m])) < 1", "(a < 1) and (b == 0)", "e{kind=\"bool\"} == 0 # bool", "(sum(e) or vector(0)) < 1",
                            "a < 1 or b < 1", "e < 1 or absent(e)"}) {
    EXPECT_TRUE(check_promql_answer(query, 200, one_and("0"))) << query;
  }
  for (const char* query : {"up", "e <bool 1", "min(up == bool 1)", "up{job!=\"a>b\"}", "up == 1 or vector(0)", "up == 1 or absent(up) * 0",
                            "up == 1 or absent(up) - 1", "up == 1 or absent(up) or vector(0)", "sum by (a) (e < 1)", "up # > 0"}) {
    EXPECT_FALSE(check_promql_answer(query, 200, one_and("0"))) << query;
    EXPECT_TRUE(check_promql_answer(query, 200, one_and("+Inf"))) << query;
  }
}

TEST(PromqlAnswer, FailsWithoutEvidence) {
  for (const std::string& body : {answer("vector", "[]"), answer("vector", "[{}]"), one_and("NaN"), answer("scalar", R"([1,"0"])"),
                                  answer("matrix", "[{}]"), std::string("<html>")}) {
    EXPECT_FALSE(check_promql_answer("e < 1", 200, body)) << body;
  }
  EXPECT_FALSE(check_promql_answer("e < 2", 503, one_and("1")));
  EXPECT_EQ(check_promql_answer("e <", 400, R"({"status":"error","errorType":"bad_data","error":"parse error"})").error().code,
            runtime::ErrorCode::invalid);
}

}  // namespace skidpad::workload::promql_answer_test
