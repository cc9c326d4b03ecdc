#include "harness/driver/proxy/bodies.hpp"

#include <gtest/gtest.h>

#include "fakes/kube_apiserver/api/protobuf.hpp"

namespace skidpad::driver::proxy::bodies_test {

using Paths = std::vector<std::string>;

Json pod() {
  return Json::parse(
      R"({"apiVersion": "v1", "kind": "Pod", "metadata": {"uid": "u", "resourceVersion": "1", "finalizers": ["a"], "deletionTimestamp": "2026-01-01T00:00:00Z"},
                         "spec": {"priority": 1, "containers": [{"name": "c", "image": "i"}]}, "status": {"conditions": [{"type": "Ready", "status": "True"}]}})");
}

TEST(ProxiedBodies, ShowTheSameChangesInEveryFormat) {
  Json after = pod();
  after.merge_patch(Json::parse(R"({"metadata": {"resourceVersion": "2", "finalizers": null}, "spec": {"priority": 0}, )"
                                R"("status": {"conditions": [{"type": "Ready", "status": "False"}]}})"));
  const Paths changed{"metadata.finalizers", "spec.priority", "status.conditions[Ready].status"};
  EXPECT_EQ(fields_changed(pod(), after.dump()), changed);
  EXPECT_EQ(fields_changed(pod(), fakes::kube_apiserver::encode_protobuf(after).value()), changed);
  const Json partial = {{"apiVersion", "meta.k8s.io/v1"}, {"kind", "PartialObjectMetadata"}, {"metadata", after["metadata"]}};
  EXPECT_EQ(fields_changed(pod(), fakes::kube_apiserver::encode_protobuf(partial).value()), Paths{"metadata.finalizers"});
}

TEST(ProxiedBodies, ShowATerminatingObjectInAWatch) {
  const std::pair<WatchFormat, std::string> events[] = {
      {WatchFormat::json, Json{{"type", "MODIFIED"}, {"object", pod()}}.dump() + "\n"},
      {WatchFormat::protobuf, fakes::kube_apiserver::encode_watch_frame("MODIFIED", pod()).value()}};
  for (const auto& [format, bytes] : events) {
    EXPECT_EQ(frame_size(format, bytes + bytes), bytes.size());
    const WatchFrame frame = read_frame(format, bytes), expiry = read_frame(format, expiry_frame(format));
    EXPECT_EQ(frame.type + " " + frame.uid + " " + expiry.type, "MODIFIED u ERROR");
    EXPECT_TRUE(frame.is_terminating);
    EXPECT_FALSE(expiry.is_terminating);
  }
}

}  // namespace skidpad::driver::proxy::bodies_test
