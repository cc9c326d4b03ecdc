// CertificateSigningRequests: the request itself, and who may say what in its status.
#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/kind_validation.hpp"
#include "fakes/kube_apiserver/api/names.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

constexpr std::int64_t lifetime_seconds_min = 600;

const std::vector<std::string> key_usages = {"any",           "cert sign",     "client auth",     "code signing",       "content commitment", "crl sign",     "data encipherment", "decipher only",
                                             "digital signature", "email protection", "encipher only", "ipsec end system", "ipsec tunnel",   "ipsec user",   "key agreement",     "key encipherment",
                                             "microsoft sgc", "netscape sgc",  "ocsp signing",    "s/mime",             "server auth",        "signing",      "timestamping"};

/// Labels between dots; only the first bad one is told.
void check_signer_part(const std::string& part, std::vector<std::string> (*problems_of)(std::string_view), const std::string& path, FieldErrors& errors) {
  for (std::size_t start = 0; start <= part.size();) {
    const std::size_t end = std::min(part.find('.', start), part.size());
    const std::string label = part.substr(start, end - start);
    const std::vector<std::string> problems = problems_of(label);
    for (const std::string& problem : problems) errors.push_back(invalid_text(path, part, "validating label " + in_quotes(label) + ": " + problem));
    if (!problems.empty()) return;
    start = end + 1;
  }
}

void check_signer(const std::string& name, FieldErrors& errors) {
  const std::string path = "spec.signerName";
  if (name.empty()) return errors.push_back(required_value(path));
  const std::size_t slash = name.find('/');
  if (slash == std::string::npos || name.find('/', slash + 1) != std::string::npos) {
    return errors.push_back(invalid_text(path, name, "must be a fully qualified domain and path of the form 'example.com/signer-name'"));
  }
  const std::string domain = name.substr(0, slash);
  if (domain.size() > 253) errors.push_back(too_long(path, "may not be more than 253 bytes"));
  check_signer_part(domain, dns1123_label_problems, path, errors);
  if (domain.find('.') == std::string::npos) errors.push_back(invalid_text(path, domain, "should be a domain with at least two segments separated by dots"));
  check_signer_part(name.substr(slash + 1), dns1123_subdomain_problems, path, errors);
  if (name.size() > 571) errors.push_back(too_long(path, "may not be more than 571 bytes"));
}

std::size_t count_of(const Json& request, const std::string& type) {
  const Json& conditions = list_at(request, {"status", "conditions"});
  return static_cast<std::size_t>(std::count_if(conditions.begin(), conditions.end(), [&](const Json& condition) { return text_at(condition, {"type"}) == type; }));
}

void check_conditions(const Json& request, FieldErrors& errors) {
  bool approved = false;
  bool denied = false;
  std::vector<std::string> seen;
  std::size_t position = 0;
  for (const Json& condition : list_at(request, {"status", "conditions"})) {
    const std::string at = at_index("status.conditions", position++);
    const std::string type = text_at(condition, {"type"});
    const std::string value = text_at(condition, {"status"});
    if (type.empty()) errors.push_back(required_value(at + ".type"));
    if (value.empty()) {
      errors.push_back(required_value(at + ".status"));
    } else if (value != "True" && (type == "Approved" || type == "Denied" || type == "Failed")) {
      errors.push_back(unsupported_value(at + ".status", in_quotes(value), {"True"}));
    } else {
      check_one_of(condition, "status", at, {"False", "True", "Unknown"}, errors);
    }
    if (std::find(seen.begin(), seen.end(), type) != seen.end()) errors.push_back(duplicate_value(at + ".type", in_quotes(type)));
    seen.push_back(type);
    approved |= type == "Approved";
    denied |= type == "Denied";
    if (approved && denied && (type == "Approved" || type == "Denied")) {
      errors.push_back(invalid_text(at + ".type", type, "Approved and Denied conditions are mutually exclusive"));
    }
  }
}

}  // namespace

void check_signing_request(const Json& request, FieldErrors& errors) {
  const Json& spec = find(request, {"spec"});
  const auto pem = runtime::base64_decoded(text_at(spec, {"request"}), runtime::Base64::one_line);
  if (!pem || pem->find("-----BEGIN CERTIFICATE REQUEST") == std::string::npos) errors.push_back(invalid_value("spec.request", find(spec, {"request"}).is_null() ? "[]byte(nil)" : shown_bytes(pem.value_or("")), "PEM block type must be CERTIFICATE REQUEST"));
  const Json& usages = list_at(spec, {"usages"});
  if (usages.empty()) errors.push_back(required_value("spec.usages"));
  for (std::size_t i = 0; i < usages.size(); ++i) {
    const std::string usage = usages[i].get<std::string>();
    const std::string at = at_index("spec.usages", i);
    if (std::find(key_usages.begin(), key_usages.end(), usage) == key_usages.end()) errors.push_back(unsupported_value(at, in_quotes(usage), key_usages));
    if (std::find(usages.begin(), usages.begin() + static_cast<std::ptrdiff_t>(i), usages[i]) != usages.begin() + static_cast<std::ptrdiff_t>(i)) errors.push_back(duplicate_value(at, in_quotes(usage)));
  }
  const std::string signer = text_at(spec, {"signerName"});
  if (signer == "kubernetes.io/legacy-unknown") {
    errors.push_back(invalid_text("spec.signerName", signer, "the legacy signerName is not allowed via this API version"));
  } else {
    check_signer(signer, errors);
  }
  const Json& lifetime = find(spec, {"expirationSeconds"});
  if (lifetime.is_number_integer() && lifetime.get<std::int64_t>() < lifetime_seconds_min) {
    errors.push_back(invalid_value("spec.expirationSeconds", lifetime.dump(), "may not specify a duration less than 600 seconds (10 minutes)"));
  }
  check_conditions(request, errors);
}

void check_signing_request_change(const Json& request, const Json& old, std::string_view subresource, FieldErrors& errors) {
  if (!subresource.empty()) check_conditions(request, errors);
  const std::string certificate = text_at(request, {"status", "certificate"});
  const std::string certificate_before = text_at(old, {"status", "certificate"});
  const bool certified_anew = certificate != certificate_before;
  if (certified_anew && !certificate.empty() && runtime::base64_decoded(certificate, runtime::Base64::one_line).value_or("").find("-----BEGIN CERTIFICATE-----") == std::string::npos) {
    errors.push_back(invalid_text("status.certificate", "<certificate data>", "must contain at least one CERTIFICATE PEM block"));
  }
  const auto forbid = [&](const char* what, const char* type) { errors.push_back(forbidden_value("status.conditions", std::string("updates may not ") + what + " a condition of type " + in_quotes(type))); };
  for (const char* type : {"Approved", "Denied", "Failed"}) {
    if (count_of(request, type) < count_of(old, type)) forbid("remove", type);
  }
  for (const char* type : {"Approved", "Denied"}) {
    if (subresource != "approval" && count_of(request, type) > count_of(old, type)) forbid("add", type);
  }
  if (certified_anew && !certificate_before.empty()) errors.push_back(forbidden_value("status.certificate", "updates may not modify existing certificate content"));
}

}  // namespace skidpad::fakes::kube_apiserver
