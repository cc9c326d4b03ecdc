// Instrumented: harness/runtime/yaml_tree.cpp harness/catalog/yaml_tree.cpp harness/catalog/problem.cpp harness/catalog/service.cpp
// Instrumented: harness/catalog/question.cpp
#include "harness/catalog/question.hpp"
#include "harness/catalog/service.hpp"
#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::catalog {
namespace {

bool are_equal(const YamlValue& one, const YamlValue& other) {
  if (one.kind != other.kind || text_of(one) != text_of(other) || one.entries.size() != other.entries.size()) return false;
  for (std::size_t at = 0; at < one.entries.size(); ++at) {
    if (one.entries[at].key != other.entries[at].key || !are_equal(one.entries[at].value, other.entries[at].value)) return false;
  }
  return true;
}

}  // namespace

SKIDPAD_FUZZ(
    yaml_tree,
    {"etcd:\n  image: \"a:1\"\n  command: [x, --y=1, 'true']\n  labels:\n    io.rancher.sidekicks: data, b\n  environment:\n    TEXT: |\n  "
     "    one\n\n      two\n  health_check: {port: 2378, strategy: recreateOnQuorum, recreate_on_quorum_strategy_config: {quorum: 2}}\n",
     "questions:\n- variable: A\n  type: enum\n  options: [yes, no, 0x1F]\n  default: ~\n- variable: B\n  type: int\n  min: 1\n  default: "
     "030\n",
     "{}", " \uFEFF", "\"<<\": \"a\\x01\"", "a: &x {b: 1}\nc:\n  <<: *x\n  d: []\n"}) {
  const auto read = parse_yaml_tree(input);
  if (!read) {
    fuzzing::expect(!read.error().message.empty(), "an error without words");
    return false;
  }
  const std::string written = write_yaml(read.value());
  const auto again = parse_yaml_tree(written);
  fuzzing::expect(again.has_value() && are_equal(read.value(), again.value()), "does not come back from " + written);
  Problems problems;
  std::vector<Service> services;
  read_services(read.value(), "f", services, problems);
  if (const YamlValue* questions = read.value().find_value("questions")) (void)read_questions(*questions, "f", "questions", problems);
  for (const Problem& problem : problems) fuzzing::expect(!problem.what.empty() && problem.line > 0, "a problem without its place");
  return true;
}

}  // namespace skidpad::catalog
