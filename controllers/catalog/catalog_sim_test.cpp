// The whole way of a release, in a simulated world: it is published on a web server, offered to two clusters, taken by one of them, found
// bad, rolled back, and withdrawn before the other one takes it.
#include "controllers/catalog/catalog_controller.hpp"

#include <gtest/gtest.h>

#include "controllers/catalog/cluster_template.hpp"
#include "controllers/version_operator/testing/small_control_plane.hpp"
#include "controllers/version_operator/version_operator.hpp"
#include "harness/runtime/http/http_server.hpp"
#include "harness/runtime/sim/sim_disk.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::controllers::catalog {
namespace {

using runtime::Task;
using runtime::text_at;
using runtime::sim::World;
using version_operator::testing::SmallControlPlane;
using namespace std::chrono_literals;

/// Serves files as any web server does, with a page that lists each folder.
class FileServer {
 public:
  std::map<std::string, std::string> files;
  bool is_away = false;

  void publish(const std::string& number, const std::string& version) {
    const std::string folder = "infra-templates/kubernetes/" + number + "/";
    files[folder + "rancher-compose.yml"] =
        ".catalog:\n  name: Kubernetes\n  version: " + version + "\nkubernetes:\n  health_check: {port: 6443}\n";
    files[folder + "docker-compose.yml"] = "kubernetes:\n  image: kube-apiserver\n";
  }

  Task<int> serve(runtime::Runtime& runtime) {
    runtime::ListenOptions options;
    options.at.port = 80;
    auto listener = runtime.network().listen(std::move(options));
    runtime::HttpServer server(
        runtime, [this](const runtime::HttpRequest& request, runtime::HttpResponder& responder) { return answer(request, responder); });
    co_await server.serve(std::move(listener.value()));
    co_return 0;
  }

 private:
  Task<void> answer(const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
    runtime::HttpResponse response;
    const std::string path = request.target.substr(1);
    if (const auto file = files.find(path); file != files.end()) {
      response.body = file->second;
    } else {
      response.body = "<html><a href=\"../\">up</a>\n" + links_in(path);
    }
    if (is_away) response.status = 503;
    (void)co_await responder.send(std::move(response));
  }

  std::string links_in(const std::string& folder) const {
    std::set<std::string> names;
    for (const auto& [path, bytes] : files) {
      if (!path.starts_with(folder)) continue;
      const std::string rest = path.substr(folder.size());
      names.insert(rest.substr(0, std::min(rest.find('/'), rest.size() - 1) + 1));
    }
    std::string links;
    for (const std::string& name : names) links += "<a href=\"" + name + "\">" + name + "</a>\n";
    return links;
  }
};

class CatalogTest : public ::testing::Test {
 protected:
  CatalogTest() {
    world.register_program("files", [this](runtime::Runtime& runtime, std::vector<std::string>) { return server.serve(runtime); });
    world.register_program("api", [this](runtime::Runtime& runtime, std::vector<std::string>) { return plane.serve_api(runtime); });
    world.register_program("other-api", [this](runtime::Runtime& runtime, std::vector<std::string>) { return other.serve(runtime); });
    world.register_program("api-server", [this](runtime::Runtime& runtime, std::vector<std::string> arguments) {
      return plane.serve_version(runtime, std::stoi(arguments.at(0)));
    });
    world.register_program("provider",
                           [this](runtime::Runtime& runtime, std::vector<std::string>) { return plane.serve_provider(runtime); });
    world.register_program("version-operator", version_operator::version_operator_main);
    world.register_program("catalog", catalog_main);
    server.publish("0", "v1.32.13-1");
    start("files", "10.0.0.9", "files");
    start("api", "10.0.0.1", "api");
    start("other-api", "10.0.0.3", "other-api");
    start("provider", "10.0.0.2", "provider");
    for (int i = 1; i <= version_operator::testing::node_count; ++i) {
      start(SmallControlPlane::node_name(i), SmallControlPlane::address(i), "api-server", {std::to_string(i)});
    }
    // The other cluster only looks on: its operator has nothing to do.
    Json version = Json::object();
    version["metadata"]["name"] = cluster_version_name;
    version["spec"]["desired"] = "v1.32.13";
    version["status"] = {{"version", "v1.32.13"}, {"observedGeneration", 1}};
    other.put(types::cluster_versions, std::move(version));
    for (const auto& [key, map] : plane.api.all(client::types::config_maps)) other.put(client::types::config_maps, map);
    start("operator", "10.0.0.4", "version-operator",
          {"--kubeconfig=/kubeconfig", "--provider=10.0.0.2:7070", "--min-ready-period=2s", "--progress-deadline=2m", "--proving-time=0s"});
    start("catalog", "10.0.0.5", "catalog",
          {"--kubeconfig=/kubeconfig", "--source=http://10.0.0.9/", "--source-interval=1h", "--poll-interval=5s"});
    start(
        "other-catalog", "10.0.0.6", "catalog",
        {"--kubeconfig=/kubeconfig", "--source=http://10.0.0.9/", "--source-interval=1h", "--poll-interval=5s", "--new-releases-from=any"});
  }

  void start(const std::string& machine, const std::string& address, const std::string& program, std::vector<std::string> arguments = {}) {
    runtime::sim::MachineSpec spec;
    spec.name = machine;
    spec.address = address;
    const std::string api = machine.starts_with("other") ? "10.0.0.3" : "10.0.0.1";
    EXPECT_TRUE(
        world.add_machine(spec).disk().write("/kubeconfig", client::write_kubeconfig(client::testing::SmallApi::kubeconfig(api)), 0600));
    runtime::ProcessSpec process;
    process.executable = "/bin/" + program;
    process.arguments = std::move(arguments);
    EXPECT_TRUE(world.machine(machine)->start(std::move(process)));
  }
  bool run_until(const std::function<bool()>& condition, Duration at_most) { return world.run_until(world.now() + at_most, condition); }

  static Status status_in(client::testing::SmallApi& api) {
    const Json* object = api.get(types::cluster_templates, object_name);
    return object == nullptr ? Status() : status_of(*object);
  }
  static bool offers(client::testing::SmallApi& api, const std::string& version) {
    const Status status = status_in(api);
    return std::any_of(status.offers.begin(), status.offers.end(), [&](const ShownOffer& offer) { return offer.version == version; });
  }
  /// As `kubectl patch clustertemplate cluster` does.
  void patch(Json spec) {
    Json object = *plane.api.get(types::cluster_templates, object_name);
    object["spec"].merge_patch(spec);
    plane.api.put(types::cluster_templates, std::move(object));
  }
  /// Instead of an hour's wait.
  static void look_again(client::testing::SmallApi& api, const std::string& interval) {
    Json object = *api.get(types::catalogs, own_catalog_name);
    object["spec"]["pollInterval"] = interval;
    api.put(types::catalogs, std::move(object));
  }

  FileServer server;
  SmallControlPlane plane;
  client::testing::SmallApi other;
  World world{[] {
    runtime::sim::WorldOptions options;
    options.seed = 1;
    return options;
  }()};
};

TEST_F(CatalogTest, TakesAClusterToWhatWasPublishedAndABadOneBack) {
  ASSERT_TRUE(run_until([this] { return status_in(plane.api).version == "v1.32.13-1"; }, 60s))
      << Json(plane.api.all(types::cluster_templates)).dump(1);
  EXPECT_TRUE(status_in(plane.api).offers.empty());

  server.publish("1", "v1.33.2-1");
  ASSERT_TRUE(run_until([this] { return offers(plane.api, "v1.33.2-1") && offers(other, "v1.33.2-1"); }, 1h + 30s))
      << "behaviour P6: within one interval";

  patch({{"version", "v1.33.2-1"}});
  ASSERT_TRUE(run_until([this] { return status_in(plane.api).state == State::upgraded; }, 10min))
      << Json(plane.api.all(types::cluster_templates)).dump(1) << plane.object().dump(1);
  EXPECT_EQ(plane.status("version"), "v1.33.2");
  EXPECT_EQ(status_in(plane.api).version, "v1.33.2-1");

  // It slipped through, and is bad: its owner goes back, its publisher withdraws it.
  patch({{"action", "rollback"}});
  ASSERT_TRUE(run_until([this] { return status_in(plane.api).state == State::active; }, 10min))
      << Json(plane.api.all(types::cluster_templates)).dump(1) << plane.object().dump(1);
  EXPECT_EQ(plane.status("version"), "v1.32.13");
  server.files["infra-templates/kubernetes/1/withdrawn.json"] = R"({"reason": "forgets Services", "date": "2026-01-01T02:03:04Z"})";
  look_again(other, "30m");
  ASSERT_TRUE(run_until([this] { return !offers(other, "v1.33.2-1"); }, 1min)) << "no other cluster is offered it";
  const Status left = status_in(other);
  ASSERT_EQ(left.refused.size(), 1U);
  EXPECT_EQ(left.refused.front().why, "was withdrawn: forgets Services");
  for (const std::string& offence : plane.offences) ADD_FAILURE() << offence;
}

TEST_F(CatalogTest, OffersWhatNobodyKnewWhenTheClusterWasMade) {
  server.publish("1", "v1.33.77-1");
  ASSERT_TRUE(run_until([this] { return offers(other, "v1.33.77-1"); }, 1min)) << Json(other.all(types::cluster_templates)).dump(1);
  const Json* told = other.get(client::types::config_maps, "kube-system/release-v1.33.77");
  ASSERT_NE(told, nullptr);
  const Json release = Json::parse(text_at(*told, {"data", "release.json"}));
  for (const auto& [component, image] : release["images"].items()) EXPECT_TRUE(image.get<std::string>().ends_with(":v1.33.77")) << image;
  ASSERT_TRUE(run_until([this] { return !status_in(plane.api).refused.empty(); }, 1min)) << "this one was told of no place for new ones";
  EXPECT_EQ(status_in(plane.api).refused.front().reason, "NoRelease");
}

TEST_F(CatalogTest, SaysWhichKeyIsNone) {
  const auto why = [this] { return text_at(*other.get(types::catalogs, own_catalog_name), {"status", "why"}); };
  ASSERT_TRUE(run_until(
      [this] { return other.get(types::catalogs, own_catalog_name) != nullptr && status_in(other).version == "v1.32.13-1"; }, 60s));
  EXPECT_EQ(why(), "");
  Json object = *other.get(types::catalogs, own_catalog_name);
  object["spec"]["keys"] = {"abc"};
  other.put(types::catalogs, std::move(object));
  EXPECT_TRUE(run_until([&] { return why().starts_with("spec.keys[0] is no public key"); }, 1min)) << why();
}

TEST_F(CatalogTest, KeepsTheLastGoodStateWhileTheCatalogIsAway) {
  server.publish("1", "v1.33.2-1");
  ASSERT_TRUE(run_until([this] { return offers(other, "v1.33.2-1"); }, 60s));
  server.is_away = true;
  look_again(other, "10m");
  const auto away_since = [this] { return text_at(*other.get(types::catalogs, own_catalog_name), {"status", "awaySince"}); };
  ASSERT_TRUE(run_until([&] { return !away_since().empty(); }, 1min));
  const std::string since = away_since();
  world.run_until(world.now() + 30min);
  EXPECT_EQ(away_since(), since) << "since when, not when it was looked for last";
  EXPECT_NE(text_at(*other.get(types::catalogs, own_catalog_name), {"status", "why"}).find("503"), std::string::npos);
  EXPECT_TRUE(offers(other, "v1.33.2-1"));
  server.is_away = false;
  EXPECT_TRUE(run_until([&] { return away_since().empty(); }, 11min));
}

}  // namespace
}  // namespace skidpad::controllers::catalog
