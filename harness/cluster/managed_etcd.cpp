#include "harness/cluster/managed_etcd.hpp"

#include "harness/cluster/addon_objects.hpp"
#include "harness/cluster/etcd_releases.hpp"

namespace skidpad::cluster {

std::string managed_etcd_version(const ClusterSpec& spec) {
  return spec.managed_etcd.version.empty() ? plain_text(spec.version_of("etcd")) : spec.managed_etcd.version;
}

std::vector<Json> object_store_objects(const ClusterPlan& plan) {
  const Json labels = {{"app", "object-store"}};
  Json container = {{"name", "object-store"},
                    {"image", "skidpad/object-store:1"},
                    {"command",
                     {"object-store", "--listen=$(POD_IP):" + std::to_string(object_store_port), "--data-dir=/var/lib/object-store",
                      std::string("--bucket=") + object_store_bucket, std::string("--access-key-id=") + object_store_key,
                      std::string("--secret-access-key=") + object_store_secret}},
                    {"env", Json::array({{{"name", "POD_IP"}, {"valueFrom", {{"fieldRef", {{"fieldPath", "status.podIP"}}}}}}})},
                    {"ports", Json::array({{{"name", "s3"}, {"containerPort", object_store_port}}})},
                    {"readinessProbe", {{"tcpSocket", {{"port", object_store_port}}}, {"periodSeconds", 1}}},
                    {"volumeMounts", Json::array({{{"name", "data"}, {"mountPath", "/var/lib/object-store"}}})}};
  Json pod_spec = control_plane_pod(plan, "object-store", 1, std::move(container));
  pod_spec["volumes"] = Json::array({{{"name", "data"}, {"emptyDir", Json::object()}}});
  return {deployment("object-store", 1, std::move(pod_spec)),
          {{"apiVersion", "v1"},
           {"kind", "Service"},
           {"metadata", {{"name", "object-store"}, {"namespace", "kube-system"}}},
           {"spec",
            {{"clusterIP", object_store_address},
             {"selector", labels},
             {"ports", Json::array({{{"name", "s3"}, {"port", object_store_port}}})}}}},
          {{"apiVersion", "v1"},
           {"kind", "Secret"},
           {"metadata", {{"name", "object-store"}, {"namespace", "kube-system"}}},
           {"stringData", {{"accessKeyID", object_store_key}, {"secretAccessKey", object_store_secret}}}}};
}

}  // namespace skidpad::cluster
