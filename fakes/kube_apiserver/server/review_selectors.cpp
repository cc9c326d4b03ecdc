#include "fakes/kube_apiserver/server/review_selectors.hpp"

#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/names.hpp"
#include "fakes/kube_apiserver/api/selector.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

const std::string attributes_path = "spec.resourceAttributes";

void check_reviewed_selector(const Json& attributes, const char* key, FieldErrors& errors) {
  const Json& selector = find(attributes, {key});
  if (!selector.is_object()) return;
  const std::string path = attributes_path + "." + key;
  const std::string raw = text_at(selector, {"rawSelector"});
  const Json& requirements = list_at(selector, {"requirements"});
  if (!raw.empty() && !requirements.empty()) {
    errors.push_back(invalid_text(path + ".rawSelector", raw, "may not specified at the same time as requirements"));
  }
  if (raw.empty() && requirements.empty()) {
    errors.push_back(required_value(path + ".requirements", "when " + path + " is specified, requirements or rawSelector is required"));
  }
  std::size_t position = 0;
  for (const Json& requirement : requirements) {
    const std::string at = at_index(path + ".requirements", position++);
    const std::string name = text_at(requirement, {"key"});
    const bool labels = std::string_view(key) == "labelSelector";
    if (!labels && name.empty()) errors.push_back(required_value(at + ".key", "must be specified"));
    (void)check_set_operator(requirement, at, errors);  // clients may know more operators than the server
    if (labels) check_label_requirement(requirement, at, errors);
  }
}

/// The requirements that the server understands. It skips the others.
std::vector<std::string> understood_fields(const Json& requirements) {
  std::vector<std::string> terms;
  for (const Json& requirement : requirements) {
    const std::string operation = text_at(requirement, {"operator"});
    const Json& values = list_at(requirement, {"values"});
    if (values.size() != 1 || (operation != "In" && operation != "NotIn")) continue;
    terms.push_back(text_at(requirement, {"key"}) + (operation == "In" ? "=" : "!=") + values[0].get<std::string>());
  }
  return terms;
}

template <typename Parse>
bool can_be_read(const Parse& parse) {
  try {
    (void)parse();
    return true;
  } catch (const ApiError&) {
    return false;
  }
}

}  // namespace

void check_reviewed_selectors(const Json& resource_attributes, FieldErrors& errors) {
  for (const char* key : {"fieldSelector", "labelSelector"}) check_reviewed_selector(resource_attributes, key, errors);
}

ReviewedSelectors read_reviewed_selectors(const Json& resource_attributes) {
  ReviewedSelectors selectors;
  std::vector<std::string> ignored;
  /// @param understood  how many of the `count` requirements were understood
  const auto note = [&](const char* key, std::size_t understood, std::size_t count) {
    if (understood == count) return;
    ignored.push_back(attributes_path + "." + key + (understood > 0 ? " partially" : "") + " ignored due to parse error");
  };
  const std::string raw_fields = text_at(resource_attributes, {"fieldSelector", "rawSelector"});
  const Json& fields = list_at(resource_attributes, {"fieldSelector", "requirements"});
  const std::vector<std::string> terms = understood_fields(fields);
  const bool readable = can_be_read([&] { return FieldSelector::read(raw_fields); });
  selectors.fields = !terms.empty() ? runtime::joined(terms, ",") : readable ? raw_fields : "";
  note("fieldSelector", readable ? terms.size() : 0, readable ? fields.size() : 1);

  const std::string raw_labels = text_at(resource_attributes, {"labelSelector", "rawSelector"});
  const Json& labels = list_at(resource_attributes, {"labelSelector", "requirements"});
  const auto is_known = [](const Json& requirement) {
    FieldErrors unused;
    return check_set_operator(requirement, "", unused);
  };
  const auto known = static_cast<std::size_t>(std::count_if(labels.begin(), labels.end(), is_known));
  if (can_be_read([&] { return LabelSelector::parse(raw_labels); })) {
    note("labelSelector", known, labels.size());
  } else {
    note("labelSelector", 0, 1);
  }
  selectors.ignored = runtime::joined(ignored, "; ");
  return selectors;
}

}  // namespace skidpad::fakes::kube_apiserver
