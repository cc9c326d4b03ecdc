#include "harness/gate/basis.hpp"

#include "harness/check/describe.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::gate {
namespace {

const char* signature_word(Signature signature) {
  switch (signature) {
    case Signature::none: return "none";
    case Signature::unchecked: return "unchecked";
    case Signature::verified: return "verified";
  }
  return "";
}

std::string components_of(const RunKind& kind) {
  if (kind.driver != "sim" && kind.driver != "process") return "the cluster's own components";
  if (kind.binaries.empty()) return "skidpad's own components, which stand for any release";
  return "the release's " + runtime::joined(kind.binaries, ", ");
}

Basis with_checked_signatures(const Basis& basis) {
  Basis checked;
  for (const auto& [kind, count] : basis) {
    RunKind plain = kind;
    if (plain.signature == Signature::unchecked) plain.signature = Signature::none;
    checked[plain] += count;
  }
  return checked;
}

}  // namespace

std::string describe(const RunKind& kind, std::size_t count, const std::string& template_release) {
  std::string text =
      kind.driver == "sim" ? check::counted(count, "simulated run") : check::counted(count, "real run") + " on driver " + kind.driver;
  text += " of Kubernetes " + kind.release + " (" + components_of(kind) + "), ";
  if (kind.signature == Signature::none) text += "not signed";
  if (kind.signature == Signature::unchecked) text += "signed, but the policy names no key to check that with";
  if (kind.signature == Signature::verified) text += "signed with a key of the policy";
  if (kind.is_upgrade) return text + "; upgraded to the template and back";
  if (kind.lacks_services) text += "; without the template's services";
  if (template_release.empty()) return text + "; the template names no release";
  return kind.release == template_release ? text : text + "; not the template's release, " + template_release;
}

bool is_same_basis(const Basis& one, const Basis& other) { return with_checked_signatures(one) == with_checked_signatures(other); }

Json to_json(const Basis& basis) {
  Json list = Json::array();
  for (const auto& [kind, count] : basis) {
    list.push_back({{"runs", count},
                    {"driver", kind.driver},
                    {"simulated", kind.driver == "sim"},
                    {"release", kind.release},
                    {"binaries", kind.binaries},
                    {"signature", signature_word(kind.signature)}});
    if (kind.is_upgrade) list.back()["upgrade"] = true;
    if (kind.lacks_services) list.back()["releaseAlone"] = true;
  }
  return list;
}

Basis basis_from_json(const Json& list) {
  Basis basis;
  for (const Json& one : list) {
    RunKind kind{runtime::text_at(one, {"driver"}), runtime::text_at(one, {"release"})};
    for (const Json& name : runtime::list_at(one, {"binaries"})) kind.binaries.push_back(name.is_string() ? name.get<std::string>() : "");
    for (const Signature signature : {Signature::unchecked, Signature::verified}) {
      if (runtime::text_at(one, {"signature"}) == signature_word(signature)) kind.signature = signature;
    }
    kind.is_upgrade = runtime::bool_at(one, {"upgrade"});
    kind.lacks_services = runtime::bool_at(one, {"releaseAlone"});
    basis[kind] += static_cast<std::size_t>(runtime::integer_at(one, {"runs"}));
  }
  return basis;
}

}  // namespace skidpad::gate
