#include "harness/scenario/install/webhook_certificates.hpp"

#include <gmock/gmock.h>

#include "harness/runtime/base64.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::scenario::webhook_certificates_test {

const std::string volume = "{name: v, secret: {secretName: hook-tls}}",
                  optional_volume = "{name: v, secret: {secretName: hook-tls, optional: true}}",
                  injected = "cert-manager.io/inject-ca-from: op/c";
const std::string certificate =
    "--- {apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: c, namespace: op}, spec: {secretName: hook-tls, dnsNames: "
    "[other]}}\n";
const std::string administrator =
    "--- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: b}, roleRef: {name: cluster-admin}, "
    "subjects: [{name: default, namespace: op}]}\n";

struct Case {
  std::string name, issued;
  std::string volumes{}, of_caller{}, of_service{}, bundle{}, more{};
  CertificateSources sources{};
  std::optional<bool> certificates{};
};

std::vector<Manifest> manifests_of(const Case& one) {
  const std::string config = "{service: {name: hook, namespace: op}, caBundle: '" + one.bundle + "'}",
                    metadata = "metadata: {name: a, annotations: {" + one.of_caller + "}}";
  std::string text = "--- {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, " + metadata +
                     ", webhooks: [{clientConfig: " + config + "}]}\n";
  text += "--- {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, " + metadata +
          ", spec: {conversion: {webhook: {clientConfig: " + config + "}}}}\n";
  text += "--- {apiVersion: apiregistration.k8s.io/v1, kind: APIService, " + metadata + ", spec: " + config + "}\n";
  text +=
      "--- {apiVersion: apps/v1, kind: Deployment, metadata: {name: d, namespace: op}, spec: {template: {metadata: {labels: {a: b}}, spec: "
      "{containers: [{name: c}], volumes: [" +
      one.volumes + "]}}}}\n";
  return parse_manifests(text + "--- {apiVersion: v1, kind: Service, metadata: {name: hook, namespace: op, annotations: {" +
                             one.of_service + "}}, spec: {selector: {a: b}}}\n" + one.more,
                         "f");
}

Json objects_of(const std::vector<Manifest>& manifests) {
  Json objects;
  for (const Manifest& manifest : manifests) objects.push_back(manifest.object);
  return objects;
}

TEST(WebhookCertificates, AreIssuedOnlyWhereNobodyElseWill) {
  const Case cases[] = {
      {.name = "kubebuilder", .issued = "op/hook-tls", .volumes = volume, .of_caller = injected, .more = certificate},
      {.name = "cert-manager is there",
       .issued = "",
       .volumes = volume,
       .of_caller = injected,
       .more = certificate,
       .sources = {.has_cert_manager = true}},
      {.name = "annotation alone", .issued = "op/hook-tls", .volumes = volume, .of_caller = injected},
      {.name = "missing Secret", .issued = "op/hook-tls", .volumes = volume, .bundle = "Cg=="},
      {.name = "empty Secret",
       .issued = "op/hook-tls",
       .volumes = volume,
       .more = "--- {apiVersion: v1, kind: Secret, metadata: {name: hook-tls, namespace: op}}"},
      {.name = "Secret in the cluster", .issued = "", .volumes = volume, .sources = {.secrets = {"op/hook-tls"}}},
      {.name = "own authority", .issued = "", .volumes = volume, .bundle = std::string(100, 'A')},
      {.name = "OpenShift",
       .issued = "op/s",
       .volumes = "{name: v, secret: {secretName: s}}",
       .of_caller = "service.beta.openshift.io/inject-cabundle: 'true'",
       .of_service = "service.beta.openshift.io/serving-cert-secret-name: s"},
      {.name = "OLM", .issued = "op/hook-cert", .volumes = "{name: db, secret: {secretName: password}}"},
      {.name = "makes its own", .issued = "", .volumes = optional_volume, .more = administrator},
      {.name = "cannot start to make its own", .issued = "op/hook-tls", .volumes = volume, .more = administrator},
      {.name = "forced", .issued = "op/hook-cert", .more = administrator, .certificates = true},
      {.name = "switched off", .issued = "", .volumes = volume, .certificates = false},
  };
  runtime::RealRuntime real;
  for (const Case& one : cases) {
    SCOPED_TRACE(one.name);
    std::vector<InstallBatch> batches{{manifests_of(one), one.certificates}};
    const std::vector<std::string> issued = provide_certificates(batches, one.sources, real.pki()).value();
    Json objects = objects_of(batches[0].manifests);
    if (one.issued.empty()) {
      EXPECT_EQ(objects, objects_of(manifests_of(one)));
      continue;
    }
    ASSERT_THAT(issued, ::testing::ElementsAre(one.issued));
    EXPECT_EQ(objects.dump().find("\"Certificate\""), std::string::npos);
    EXPECT_THAT(mounted_secrets(objects[3]), ::testing::Contains(one.issued));
    const Json data = objects.back()["data"];
    for (const char* config : {"/0/webhooks/0/clientConfig", "/1/spec/conversion/webhook/clientConfig", "/2/spec"}) {
      EXPECT_EQ(objects[Json::json_pointer(config)]["caBundle"], data.at("ca.crt"));
    }
    const std::string pem = runtime::base64_decoded(runtime::text_at(data, {"tls.crt"}), runtime::Base64::standard).value();
    EXPECT_THAT(real.pki().read_certificate(pem).value().dns_names, ::testing::Contains("hook.op.svc"));
  }
}

}  // namespace skidpad::scenario::webhook_certificates_test
