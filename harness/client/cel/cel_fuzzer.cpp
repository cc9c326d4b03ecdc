// Instrumented: harness/client/cel
#include "harness/client/cel/cel_program.hpp"
#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::client::cel {

SKIDPAD_FUZZ(cel, {"self.min <= self.max && size(self.tags) == 2", "!has(self.none) || self.fix.startsWith('f')",
                   "self.tags.all(t, t.matches('^[a-z]$'))", "self.map.filter(k, self.map[k].v > 1).map(k, k + '!').join(',')",
                   "self.?none.orValue({'a': [1, 2.5, b'x']}) != null ? -7 / 2 + 7 % 4 : 3", "'%s is %d of %.1f'.format(['x', 3, 2.5])",
                   "quantity('500m').isLessThan(quantity('1')) && duration('1h') > duration('59m')",
                   "isIP('::1') && ip('10.0.0.1').family() == 4 && cidr('10.0.0.0/8').containsIP('10.1.2.3')",
                   "url('https://a@b:80/c d?e=f').getQuery()", "format.dns1123Label().validate('A').hasValue()"}) {
  static const Variables variables = {
      {"self", Json::parse(R"({"min":1,"max":2,"fix":"f1","tags":["a","b"],"map":{"x":{"v":1},"y":{"v":2}}})")}};
  try {
    const CelProgram program = CelProgram::compile(std::string(input), {"self"});
    (void)program.evaluate(variables);
    return true;
  } catch (const CelError& error) {
    fuzzing::expect(!error.message.empty(), "an error without words");
    return false;
  }
}

}  // namespace skidpad::client::cel
