#include "harness/client/cel/library_values.hpp"

#include <gtest/gtest.h>

namespace skidpad::client::cel {
namespace {

std::string result_of(const std::string& text) {
  try {
    return CelProgram::compile(text, {"self"}).evaluate({{"self", "10.0.0.7"}}).dump();
  } catch (const CelError& error) {
    return error.message;
  }
}

TEST(LibraryValues, ComeToWhatKubernetesDocuments) {
  const std::pair<const char*, const char*> rows[] = {
      {"isIP('::ffff:1.2.3.4') || isIP('10.0.0.01') || isIP('1.2.3') || isIP('fe80::1%en0') || isIP('1::2::3') || "
       "isIP('1:2:3:4:5:6:7:8:9')",
       "false"},
      {"isIP('::1') && isIP('2001:db8::1.2.3.4') && isIP('1:2:3:4:5:6:7:8') && isIP(self)", "true"},
      {"string(ip('2001:DB8:0:0:1:0:0:0'))", "\"2001:db8:0:0:1::\""},
      {"ip.isCanonical('2001:db8::abcd') && !ip.isCanonical('2001:DB8::ABCD')", "true"},
      {"ip('::1').isLoopback() && ip('127.0.0.1').isLoopback() && !ip(self).isLoopback()", "true"},
      {"ip('fe80::1').isLinkLocalUnicast() && ip('ff02::1').isLinkLocalMulticast() && ip('224.0.0.9').isLinkLocalMulticast()", "true"},
      {"ip(self).isGlobalUnicast() && !ip('255.255.255.255').isGlobalUnicast() && !ip('239.1.1.1').isGlobalUnicast() && "
       "ip('0.0.0.0').isUnspecified()",
       "true"},
      {"ip(self).family() + ip('::1').family()", "10"},
      {"ip('::0:1') == ip('::1')", "true"},
      {"['a'].all(ip, ip.startsWith('a'))", "true"},
      {"isCIDR('10.0.0.0/33') || isCIDR('10.0.0.0') || isCIDR('::/129')", "false"},
      {"cidr('192.168.0.0/24').containsIP('192.168.0.1') && !cidr('192.168.0.0/24').containsIP(ip(self))", "true"},
      {"cidr('192.168.0.0/16').containsCIDR('192.168.10.0/24') && !cidr('192.168.10.0/24').containsCIDR(cidr('192.168.0.0/16'))", "true"},
      {"string(cidr('192.168.1.9/16').masked()) + ' ' + string(cidr('192.168.1.9/16').ip())", "\"192.168.0.0/16 192.168.1.9\""},
      {"cidr('::1/128').prefixLength()", "128"},
      {"isURL('https://user:pass@example.com:80/path?query#fragment') && isURL('/absolute-path')", "true"},
      {"isURL('https://a:b:c/') || isURL('../relative-path') || isURL('')", "false"},
      {"url('https://u@example.com:80/').getHost() + ' ' + url('https://[::1]:80/').getHostname() + ' ' + "
       "url('https://[::1]:80/').getPort() + url('/path').getScheme()",
       "\"example.com:80 ::1 80\""},
      {"url('https://example.com/path with spaces/').getEscapedPath()", "\"/path%20with%20spaces/\""},
      {"url('https://example.com/?k1=a&k2=b&k2=c').getQuery()", R"({"k1":["a"],"k2":["b","c"]})"},
      {"format.dns1123Label().validate('web').hasValue() || "
       "format.named('uuid').value().validate('1b4e28ba-2fa1-11d2-883f-0016d3cca427').hasValue()",
       "false"},
      {"format.dns1123Label().validate('Web').hasValue() && format.date().validate('2026-13-01').hasValue() && "
       "format.dns1123LabelPrefix().validate('web-') == optional.none()",
       "true"},
      {"format.named('none').hasValue()", "false"},
      {"format.none()", "no such overload"},
      {"ip('x')", "IP Address \"x\" parse error during conversion from string"},
  };
  for (const auto& [text, expected] : rows) EXPECT_EQ(result_of(text), expected) << text;
}

}  // namespace
}  // namespace skidpad::client::cel
