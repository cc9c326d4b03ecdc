// Instrumented: fakes/kube_apiserver/api/selector.cpp harness/client/kubernetes/selector.cpp
#include "fakes/kube_apiserver/api/selector.hpp"

#include "harness/client/kubernetes/selector.hpp"
#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

/// Returns nothing if the server refuses the text.
template <class Parse>
auto parsed_or_refused(Parse parse) -> std::optional<decltype(parse())> {
  try {
    return parse();
  } catch (const ApiError& error) {
    fuzzing::expect(error.code == 400, "an odd status: " + std::to_string(error.code) + " " + error.message);
    return std::nullopt;
  }
}

}  // namespace

/// Controllers parse selectors with their own parser. It must agree with the server on every selector that the server accepts, and may
/// accept more.
SKIDPAD_FUZZ(selector, {"app=web,tier!=back", "app in (web, db),tier notin (x),!gone,zone", "size>3,size<9", "tier notin (,x)",
                        "metadata.name=x,status.phase!=Running", "metadata.name=a\\,b"}) {
  const auto labels = parsed_or_refused([&] { return LabelSelector::parse(input); });
  const auto of_client = client::Selector::parse(input);
  fuzzing::expect(!labels || of_client, "only the server takes it");
  if (labels) {
    for (const Json& each : {Json{{"app", "web"}, {"tier", "front"}}, Json{{"app", "db"}, {"size", "5"}, {"zone", ""}}, Json::object()}) {
      fuzzing::expect(labels->matches(each) == of_client.value().matches(each), "only one of them matches " + each.dump());
    }
  }
  if (of_client) {
    const auto same = client::Selector::parse(of_client.value().to_text());
    fuzzing::expect(same && same.value().to_text() == of_client.value().to_text(),
                    "the selector does not come back from " + of_client.value().to_text());
  }
  static const Resource& pods = *find_built_in("", "v1", "pods");
  const auto fields = parsed_or_refused([&] { return FieldSelector::parse(input, pods); });
  if (fields) (void)fields->matches({{"metadata", {{"name", "x"}}}}, pods);
  (void)client::FieldSelector::parse(input);
  return labels || fields;
}

}  // namespace skidpad::fakes::kube_apiserver
