// Instrumented: harness/catalog/go_template
#include "harness/catalog/go_template/go_template.hpp"
#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::catalog::go_template {

SKIDPAD_FUZZ(go_template,
             {"a\n{{- if eq .Values.X \"y\" }}\nb: {{ .Values.X | upper }}\n{{- else if (or .Values.Z (not .Values.X)) -}}\nc{{end}}\n",
              "{{- $image:=\"x:1\" }}{{range $i, $e := splitPreserveQuotes .Values.X}}- {{$e}} {{$image}}{{end}}",
              "{{with $d := dict \"a\" 1 \"b\" 2.5}}{{printf \"%05d|%-8.3f|%q\" $d.a $d.b .a}}{{end}}{{/* c */}}",
              "{{define \"t\"}}{{.}}{{end}}{{template \"t\" (until 3)}}{{index (tuple 1 `r` 'c') 1}}"}) {
  Map values, data;
  values.type = "map[string]string";
  values.entries = {{"X", "y"}, {"Z", ""}};
  data.entries = {{"Values", values}};
  const auto written = render(input, data);
  if (!written) {
    fuzzing::expect(written.error().message.starts_with("line "), "an error without its line: " + written.error().message);
    return false;
  }
  fuzzing::expect(written.value().size() <= bytes_max, "more text than allowed");
  fuzzing::expect(render(input, data).value() == written.value(), "the same template gives two results");
  return true;
}

}  // namespace skidpad::catalog::go_template
