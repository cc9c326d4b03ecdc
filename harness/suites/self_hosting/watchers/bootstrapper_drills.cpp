#include "harness/suites/self_hosting/watchers/bootstrapper_drills.hpp"

#include "harness/runtime/authority.hpp"
#include "harness/scenario/running/one_failing_call.hpp"
#include "harness/scenario/running/snapshot_store.hpp"
#include "harness/suites/self_hosting/events.hpp"

namespace skidpad::scenario {
namespace {

using client::machines::MachineFile;
using runtime::Task;
using namespace std::chrono_literals;

using Words = std::vector<std::string>;
using Contents = std::map<std::string, std::string>;  ///< content by path

const std::string shared = "/opt/bootstrap";
const std::string assets_there = shared + "/assets";
const std::string room = shared + "/drills";
const std::string further_name = "api.drills.example";
const std::string another_address = "192.0.2.7";
constexpr char foreign[] = "somebody else's\n";
constexpr runtime::Duration end_within = 2min;

struct Ended {
  std::int64_t exit_code = -1;
  std::string said;
};

/// What two renderings of the same input may differ in, and two recoveries of the same cluster.
bool is_made_anew(const std::string& path) {
  for (const char* part : {"contents", "auth/", "tls/apiserver", "tls/service-account", "-secret.yaml"}) {
    if (path.find(part) != std::string::npos) return true;
  }
  return false;
}

void replace(std::string& text, const std::string& from, const std::string& to) {
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) text.replace(at, from.size(), to);
}

Contents below(const Contents& files, const std::string& directory) {
  Contents found;
  for (const auto& [path, content] : files) {
    if (path.starts_with(directory + "/")) found[path.substr(directory.size() + 1)] = content;
  }
  return found;
}

Words differences(const Contents& one, const Contents& other) {
  Words wrong;
  if (one.empty()) wrong.push_back("no file was written");
  for (const auto& [path, content] : one) {
    const auto twin = other.find(path);
    if (twin == other.end()) wrong.push_back("the second time " + path + " is missing");
    else if (twin->second != content && !is_made_anew(path)) wrong.push_back(path + " differs the second time");
  }
  for (const auto& [path, content] : other) {
    if (!one.contains(path)) wrong.push_back(path + " is there the second time only");
  }
  return wrong;
}

/// Of the kind Trial, which only one definition can have.
Json definition_of(const std::string& singular) {
  Json definition = {{"apiVersion", "apiextensions.k8s.io/v1"}, {"kind", "CustomResourceDefinition"}, {"metadata", {{"name", singular + "s.drills.example"}}}};
  const Json schema = {{"openAPIV3Schema", {{"type", "object"}}}};
  definition["spec"] = {{"group", "drills.example"}, {"scope", "Namespaced"}, {"names", {{"plural", singular + "s"}, {"singular", singular}, {"kind", "Trial"}, {"listKind", "TrialList"}}},
                        {"versions", Json::array({{{"name", "v1"}, {"served", true}, {"storage", true}, {"schema", schema}}})}};
  return definition;
}

class Drills {
 public:
  Drills(client::KubernetesClient& api, client::EtcdClient& etcd, client::machines::MachineProviderClient& machines, const cluster::ClusterAssets& assets,
         std::string image, std::string etcdctl, runtime::sim::World* world, history::Recorder& recorder, runtime::Instant start)
      : api_(api), runtime_(api.runtime()), etcd_(etcd), machines_(machines), node_(*assets.plan.control_plane_nodes().front()),
        image_(std::move(image)), etcdctl_(std::move(etcdctl)), world_(world), recorder_(recorder), start_(start) {
    for (const cluster::NodePlan* member : assets.plan.etcd_nodes()) etcd_servers_ += (etcd_servers_.empty() ? "" : ",") + ("https://" + member->address + ":2379");
  }

  Task<void> run() {
    co_await render();
    co_await start_where_it_cannot();
    co_await recover();
    co_await create();
    co_await start_on_another_cluster();
    co_await start_with_mixed_assets();
    co_await start_to_the_end();
    co_await restore();
  }

 private:
  // --- render ---

  Words rendering(const std::string& into) const {
    Words words = {"render", "--asset-dir=" + into, "--api-servers=https://" + node_.address + ":6443,https://" + further_name + ":6443", "--ca-certificate-path=" + assets_there + "/tls/ca.crt",
                   "--ca-private-key-path=" + assets_there + "/tls/ca.key"};
    const Words etcd = etcd_access();
    words.insert(words.end(), etcd.begin(), etcd.end());
    return words;
  }
  Words etcd_access() const {
    return {"--etcd-servers=" + etcd_servers_, "--etcd-ca-path=" + assets_there + "/tls/etcd-client-ca.crt", "--etcd-certificate-path=" + assets_there + "/tls/etcd-client.crt",
            "--etcd-private-key-path=" + assets_there + "/tls/etcd-client.key"};
  }

  Task<void> render() {
    const Ended first = co_await run("render", rendering(room + "/one"));
    co_await write(room + "/two.making/manifests/of-a-run-that-died.yaml", foreign);
    const Ended second = co_await run("render-again", rendering(room + "/two"));
    const Contents files = co_await read(room);
    const Contents one = below(files, room + "/one"), two = below(files, room + "/two");
    tell("render", "done", first, {}, names_missing(one, {node_.address, further_name, "kubernetes.default.svc"}));
    Words wrong = differences(one, two);
    for (const char* key : {"tls/apiserver.key", "tls/service-account.key"}) {
      if (one.contains(key) && two.contains(key) && one.at(key) == two.at(key)) wrong.push_back(std::string("two stacks share ") + key);
    }
    tell("render-again", "done", second, {}, std::move(wrong));
    co_await refuse("render-over-assets", rendering(room + "/one"), "not empty", room + "/one");
    for (const auto& [name, flag] : {std::pair("render-without-ca-key", "--ca-private-key-path"), std::pair("render-without-etcd-key", "--etcd-private-key-path")}) {
      Words words = rendering(room + "/refused");
      std::erase_if(words, [&](const std::string& word) { return word.starts_with(flag); });
      const Ended refused = co_await run(name, std::move(words));
      Words left = co_await files_in(room + "/refused");
      tell(name, "refused", refused, {}, std::move(left));
    }
  }

  Words names_missing(const Contents& assets, const Words& wanted) const {
    const auto certificate = assets.find("tls/apiserver.crt");
    const auto facts = runtime_.pki().read_certificate(certificate == assets.end() ? "" : certificate->second);
    if (!facts) return {"the API servers' certificate cannot be read"};
    Words wrong;
    for (const std::string& name : wanted) {
      const auto& names = runtime::is_ipv4(name) ? facts.value().ip_addresses : facts.value().dns_names;
      if (std::find(names.begin(), names.end(), name) == names.end()) wrong.push_back("the API servers' certificate is not for " + name);
    }
    return wrong;
  }

  // --- start ---

  Words starting(const std::string& assets, const std::string& manifests) const {
    return {"start", "--asset-dir=" + assets, "--pod-manifest-path=" + manifests, "--bootstrap-secrets-dir=" + manifests + "-secrets", "--poll-interval=1s"};
  }

  /// No kubelet looks into these directories, so no temporary control plane ever comes up.
  Task<void> start_where_it_cannot() {
    const std::string taken = room + "/taken", silent = room + "/silent";
    co_await write(taken + "/bootstrap-scheduler.yaml", foreign);
    const Ended refused = co_await run("start-beside-a-foreign-file", starting(room + "/one", taken));
    Words changed = co_await changes(taken, "bootstrap-scheduler.yaml");
    tell("start-beside-a-foreign-file", "refused", refused, {"bootstrap-scheduler.yaml"}, std::move(changed));
    co_await write(silent + "/another.yaml", foreign);
    Words waiting = starting(room + "/one", silent);
    waiting.push_back("--api-timeout=10s");
    const runtime::Instant began = runtime_.now();
    const Ended late = co_await run("start-in-vain", std::move(waiting));
    Words left = co_await changes(silent, "another.yaml");
    const Contents assets = co_await read(room + "/one");
    if (assets.contains(room + "/one/.bootstrap-journal")) left.push_back("its journal was left, by which a later run would take those files for its own");
    if (runtime_.now() - began < 10s) left.push_back("it did not wait for the API server");
    if (runtime_.now() - began > 40s) left.push_back("it waited longer than it was told to");
    tell("start-in-vain", "refused", late, {"10s"}, std::move(left));
    co_await stop_halfway();
  }

  Task<void> stop_halfway() {
    const std::string stopped = room + "/stopped";
    co_await write(stopped + "/another.yaml", foreign);
    Ended ended;
    ended.said = co_await begin("start-and-stop", starting(room + "/one", stopped));
    Words placed;
    for (int look = 0; look < 50 && placed.size() < 4; ++look) {
      co_await runtime_.sleep_for(200ms);
      placed = co_await files_in(stopped);
    }
    client::DeleteOptions plain;
    (void)co_await api_.remove(client::types::pods, "default", "start-and-stop", std::move(plain));
    for (int look = 0; look < 300 && ended.exit_code != 0; ++look) {
      auto pod = co_await api_.get(client::types::pods, "default", "start-and-stop");
      if (!pod && pod.error().code == runtime::ErrorCode::not_found) ended.exit_code = 0;
      co_await runtime_.sleep_for(200ms);
    }
    Words left = co_await changes(stopped, "another.yaml");
    if (placed.size() != 4) left.push_back("it put " + std::to_string(placed.size()) + " files there, one of them not its own, and three were to be");
    tell("start-and-stop", "done", ended, {}, std::move(left));
  }

  /// What is in a directory, and beside it, but for the one file that was there before.
  Task<Words> changes(std::string directory, std::string file) {
    Words wrong = co_await files_in(directory + "-secrets");
    Contents there = co_await read(directory);
    if (there[directory + "/" + file] != foreign) wrong.push_back(file + " was changed");
    there.erase(directory + "/" + file);
    for (const auto& [path, content] : there) wrong.push_back(path + " was left");
    co_return wrong;
  }

  // --- recover ---

  Task<void> recover() {
    const auto recovering = [&](const std::string& into, Words more) {
      Words words = {"recover", "--recovery-dir=" + room + "/" + into, "--bootstrap-address=" + node_.address};
      words.insert(words.end(), more.begin(), more.end());
      return words;
    };
    const auto from_etcd = [&](const char* flag) {
      Words words = etcd_access();
      words.push_back(flag);
      return words;
    };
    Words asking_api = recovering("by-api", {"--kubeconfig=" + assets_there + "/auth/kubeconfig"});
    const Ended by_api = co_await run("recover-from-api", std::move(asking_api));
    Words elsewhere = recovering("by-etcd", from_etcd("--force=true"));
    for (std::string& word : elsewhere) replace(word, "--bootstrap-address=" + node_.address, "--bootstrap-address=" + another_address);
    const Ended by_etcd = co_await run("recover-from-etcd", std::move(elsewhere));
    const Contents files = co_await read(room);
    const Contents original = co_await read(assets_there + "/tls");
    const Contents recovered = below(files, room + "/by-api");
    Words wrong;
    for (const char* name : {"ca.crt", "ca.key", "service-account.key", "service-account.pub", "tokens.csv", "etcd-client-ca.crt"}) {
      const auto found = recovered.find(std::string("tls/") + name);
      if (found == recovered.end() || found->second != below(original, assets_there + "/tls").at(name)) wrong.push_back(std::string("tls/") + name + " is not the cluster's");
    }
    tell("recover-from-api", "done", by_api, {}, std::move(wrong));
    Contents of_etcd = below(files, room + "/by-etcd");
    wrong = names_missing(of_etcd, {another_address});
    for (auto& [path, content] : of_etcd) replace(content, another_address, node_.address);
    for (std::string& difference : differences(recovered, of_etcd)) wrong.push_back(std::move(difference));
    tell("recover-from-etcd", "done", by_etcd, {}, std::move(wrong));
    const Ended misplaced = co_await run("start-on-another-machine", starting(room + "/by-etcd", room + "/misplaced"));
    Words placed = co_await files_in(room + "/misplaced");
    tell("start-on-another-machine", "refused", misplaced, {another_address}, std::move(placed));
    const Ended needless = co_await run("recover-needlessly", recovering("needless", from_etcd("--force=false")));
    Words written = co_await files_in(room + "/needless");
    tell("recover-needlessly", "refused", needless, {"alive", node_.address}, std::move(written));
    Words in_doubt = recovering("needless", from_etcd("--force=false"));
    co_await refuse_whichever_call_fails("recover-needlessly", std::move(in_doubt), room + "/needless");
    const Ended incomplete = co_await run("recover-from-nothing", recovering("nothing", from_etcd("--etcd-prefix=/nothing")));
    written = co_await files_in(room + "/nothing");
    Words names;
    for (const char* name : {"kube-apiserver", "kube-controller-manager", "kube-scheduler"}) {
      names.push_back(std::string("secret kube-system/") + name);
      names.push_back(std::string(name == std::string_view("kube-apiserver") ? "daemonsets" : "deployments") + " kube-system/" + name);
    }
    tell("recover-from-nothing", "refused", incomplete, std::move(names), std::move(written));
  }

  // --- create ---

  /// Recovered assets and objects of our own, created by the API server that lives. By name the files come in the wrong order.
  Task<void> create() {
    const std::string assets = room + "/by-api";
    co_await use_living_api_server(assets);
    const Json in_room = {{"namespace", "drills"}};
    const auto object = [](const char* version, const char* kind, Json metadata, const char* name) {
      metadata["name"] = name;
      return Json{{"apiVersion", version}, {"kind", kind}, {"metadata", std::move(metadata)}};
    };
    const Json definition = definition_of("trial");
    const std::pair<const char*, Json> objects[] = {{"10-early", object("v1", "ConfigMap", in_room, "early")},
                                                    {"11-trial", object("drills.example/v1", "Trial", in_room, "trial")},
                                                    {"12-unserved", object("nowhere.example/v1", "Nothing", in_room, "nothing")},
                                                    {"13-late", object("v1", "ConfigMap", in_room, "late")},
                                                    {"20-definition", definition},
                                                    {"30-namespace", object("v1", "Namespace", Json::object(), "drills")}};
    for (const auto& [file, content] : objects) co_await write(assets + "/manifests/" + file + ".yaml", content.dump());
    // More than are created at a time, and none quicker than the one that fails.
    for (int number = 0; number < 8; ++number) {
      const std::string name = "trial-" + std::to_string(number);
      co_await write(assets + "/manifests/12-unserved_" + name + ".yaml", object("drills.example/v1", "Trial", in_room, name.c_str()).dump());
    }
    Words strictly = starting(assets, room + "/create"), loosely = strictly;
    loosely.push_back("--strict=false");
    const Ended stopped = co_await run("create-strictly", std::move(strictly));
    Words wrong = co_await out_of_order();
    const std::int64_t late = co_await created("configmaps/drills/late");
    if (late != 0) wrong.push_back("it went on after an object that could not be created");
    tell("create-strictly", "refused", stopped, {"12-unserved.yaml"}, std::move(wrong));
    const Ended went_on = co_await run("create-loosely", std::move(loosely));
    wrong = co_await out_of_order();
    const std::int64_t in_the_end = co_await created("configmaps/drills/late");
    if (in_the_end == 0) wrong.push_back("it stopped at an object that could not be created");
    tell("create-loosely", "refused", went_on, {"12-unserved.yaml"}, std::move(wrong));
  }

  /// A cluster with one of this one's two authorities is another one, though its API server can be talked to.
  Task<void> start_on_another_cluster() {
    const std::string assets = room + "/another";
    Contents original = co_await read(assets_there + "/tls");
    const runtime::KeyPair first = runtime::authorities_in({original[assets_there + "/tls/ca.crt"], original[assets_there + "/tls/ca.key"]}).front();
    co_await write(room + "/ca.crt", first.certificate_pem);
    co_await write(room + "/ca.key", first.key_pem);
    Words words = rendering(assets);
    for (std::string& word : words) replace(word, assets_there + "/tls/ca.", room + "/ca.");
    (void)co_await run("render-another", std::move(words));
    co_await use_living_api_server(assets);
    const Json stranger = {{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"metadata", {{"name", "stranger"}, {"namespace", "default"}}}};
    co_await write(assets + "/manifests/00-stranger.yaml", stranger.dump());
    const Ended refused = co_await run("start-on-another-cluster", starting(assets, room + "/start-another"));
    Words wrong;
    const std::int64_t mixed = co_await created("configmaps/default/stranger");
    if (mixed != 0) wrong.push_back("its objects were mixed with those of the cluster that was there");
    tell("start-on-another-cluster", "refused", refused, {"another cluster"}, std::move(wrong));
  }

  Task<void> start_with_mixed_assets() {
    const std::string secret = "/manifests/12-kube-scheduler-secret.yaml";
    Contents other = co_await read(room + "/two/manifests");
    co_await write(room + "/one" + secret, other[room + "/two" + secret]);
    Words words = starting(room + "/one", room + "/mixed");
    words.push_back("--api-timeout=1s");
    co_await refuse("start-with-mixed-assets", std::move(words), secret, room + "/mixed");
  }

  /// All objects of these assets are there already, and the Leases belong to the cluster's own control plane.
  Task<void> start_to_the_end() {
    const std::string assets = room + "/two", manifests = room + "/finished", twin = assets + "/manifests/00-twin.yaml";
    co_await use_living_api_server(assets);
    co_await write(manifests + "/another.yaml", foreign);
    co_await write(twin, definition_of("twin").dump());
    Words impatient = starting(assets, manifests);
    impatient.push_back("--crd-timeout=3s");
    co_await refuse("create-what-is-never-served", std::move(impatient), "twins.drills.example is not served", manifests);
    (void)co_await machines_.remove_file(node_.name, twin);
    const Ended finished = co_await run("start-to-the-end", starting(assets, manifests));
    Words wrong = co_await changes(manifests, "another.yaml");
    const std::int64_t began = co_await created("pods/default/start-to-the-end");
    const Words leases = {"kube-controller-manager", "kube-scheduler"};
    for (const std::string& lease : leases) {
      const bool freed = co_await was_freed(lease, began);
      if (freed) wrong.push_back("the Lease " + lease + " was taken from a living leader");
    }
    tell("start-to-the-end", "done", finished, {}, wrong);
    // What a run leaves that is killed after the pivot.
    const std::string temporary = manifests + "/bootstrap-apiserver.yaml";
    Json journal;
    journal["files"].push_back(temporary);
    co_await write(assets + "/.bootstrap-journal", journal.dump());
    co_await write(temporary, "{}");
    const Ended again = co_await run("start-after-the-end", starting(assets, manifests));
    wrong = co_await changes(manifests, "another.yaml");
    tell("start-after-the-end", "done", again, {}, wrong);
  }

  Task<void> use_living_api_server(std::string assets) {
    std::string config = (co_await read(assets + "/auth"))[assets + "/auth/kubeconfig-bootstrap"];
    replace(config, ":6440", ":6443");
    co_await write(assets + "/auth/kubeconfig-bootstrap", config);
  }

  /// Whether it has been without a holder after that revision of etcd.
  Task<bool> was_freed(std::string lease, client::Revision since) {
    client::RangeRequest request = client::RangeRequest::one("/registry/leases/kube-system/" + lease);
    while (since > 0) {
      const auto found = co_await etcd_.range(request);
      if (!found || found.value().kvs.empty()) break;
      const client::KeyValue& entry = found.value().kvs.front();
      if (entry.mod_revision <= since) break;
      const auto object = runtime::parse_json(entry.value);
      if (object && runtime::text_at(object.value(), {"spec", "holderIdentity"}).empty()) co_return true;
      request.revision = entry.mod_revision - 1;
    }
    co_return false;
  }

  /// etcd's revision of its creation; 0 if it is not there.
  Task<std::int64_t> created(std::string key) {
    auto found = co_await etcd_.get("/registry/" + key);
    co_return found && found.value() ? found.value()->create_revision : 0;
  }

  Task<Words> out_of_order() {
    Words wrong;
    std::int64_t last = 0;
    for (const char* key : {"namespaces/drills", "apiextensions.k8s.io/customresourcedefinitions/trials.drills.example", "configmaps/drills/early", "drills.example/trials/drills/trial"}) {
      const std::int64_t revision = co_await created(key);
      if (revision == 0) wrong.push_back(std::string(key) + " was not created");
      else if (revision < last) wrong.push_back(std::string(key) + " was created too early");
      last = std::max(last, revision);
    }
    co_return wrong;
  }

  // --- restore ---

  /// A snapshot of the living etcd, over old data and what a run that died has left. No kubelet sees the pod, so no etcd starts on it.
  Task<void> restore() {
    runtime::Endpoint member = etcd_.options().endpoints.front();
    auto snapshot = co_await take_snapshot(runtime_, etcd_, std::move(member));
    const auto stranger = runtime_.pki().make_ca("another", 1h);
    if (!snapshot || !stranger) co_return;
    const std::string here = room + "/restore", data = here + "/etcd", placed = here + "/manifests/etcd.yaml", peer = "https://" + node_.address + ":2380";
    const Words command = {"etcd", "--name=drill", "--data-dir=" + data, "--initial-cluster=drill=" + peer, "--initial-advertise-peer-urls=" + peer};
    Json pod = {{"apiVersion", "v1"}, {"kind", "Pod"}};
    pod["spec"]["containers"] = Json::array({{{"name", "etcd"}, {"command", command}}});
    co_await write(room + "/snapshot.db", std::move(snapshot.value().bytes));
    co_await write(room + "/stranger.crt", stranger.value().certificate_pem);
    co_await write(room + "/etcd.yaml", pod.dump());
    co_await write(data + "/member/old", foreign);
    co_await write(data + ".restoring/member/half", foreign);
    Words plain = {"recover", "--snapshot=" + room + "/snapshot.db", "--cluster-ca=" + assets_there + "/tls/ca.crt", "--etcd-manifest=" + room + "/etcd.yaml", "--pod-manifest-path=" + here + "/manifests"};
    for (std::string& word : etcd_access()) plain.push_back(std::move(word));
    if (!etcdctl_.empty()) plain.push_back("--etcdctl=" + etcdctl_);
    Words turned_away = plain, forced = plain;
    for (std::string& word : turned_away) replace(word, "/tls/etcd-client-ca.crt", "/tls/ca.crt");
    forced.push_back("--force=true");
    Words of_stranger = forced, unrecorded = forced;
    for (std::string& word : of_stranger) replace(word, assets_there + "/tls/ca.crt", room + "/stranger.crt");
    unrecorded.push_back("--snapshot-sha256=" + std::string(64, '0'));
    co_await refuse("restore-needlessly", plain, "still answers", here);
    co_await refuse_whichever_call_fails("restore-needlessly", plain, here);
    co_await refuse("restore-when-turned-away", turned_away, "not to us", here);
    co_await refuse("restore-another-cluster", of_stranger, "another cluster", here);
    co_await refuse("restore-another-snapshot", unrecorded, "another snapshot", here);
    co_await write(placed, pod.dump());
    co_await refuse("restore-under-a-member", forced, "etcd may run", here);
    (void)co_await machines_.remove_file(node_.name, placed);

    const Ended first = co_await run("restore", forced);
    if (first.said.find("\"running ") != std::string::npos) co_return;  // this machine has no etcdctl
    Words kept = {placed, data + ".before-recovery/member/old"};
    Words wrong = co_await missing_of(kept);
    tell("restore", "done", first, {}, wrong);
    (void)co_await machines_.remove_file(node_.name, placed);
    co_await write(data + "/member/later", foreign);
    const Ended second = co_await run("restore-again", forced);
    kept.push_back(data + ".before-recovery-2/member/later");
    wrong = co_await missing_of(kept);
    tell("restore-again", "done", second, {}, wrong);
  }

  Task<Words> missing_of(Words paths) {
    Words wrong;
    for (const std::string& path : paths) {
      const auto text = co_await machines_.read_file(node_.name, path);
      if (!text) wrong.push_back(path + " is not there");
    }
    co_return wrong;
  }

  // --- the node ---

  /// Why it could not begin; "" if it has.
  Task<std::string> begin(std::string name, Words command) {
    command.insert(command.begin(), "skidpad-bootstrap");
    const Json mounted = {{"name", "bootstrap"}, {"mountPath", shared}};
    const Json container = {{"name", "bootstrap"}, {"image", image_}, {"command", std::move(command)}, {"volumeMounts", Json::array({mounted})}};
    Json pod = {{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", {{"name", name}, {"namespace", "default"}}}};
    pod["spec"] = {{"nodeName", node_.name}, {"hostNetwork", true}, {"restartPolicy", "Never"}, {"automountServiceAccountToken", false}, {"containers", Json::array({container})}};
    pod["spec"]["tolerations"] = Json::array({{{"operator", "Exists"}}});
    pod["spec"]["volumes"] = Json::array({{{"name", "bootstrap"}, {"hostPath", {{"path", shared}}}}});
    auto made = co_await api_.create(client::types::pods, std::move(pod));
    co_return made ? std::string() : made.error().message;
  }

  Task<Ended> run(std::string name, Words command) {
    Ended ended;
    ended.said = co_await begin(name, std::move(command));
    const bool begun = ended.said.empty();
    for (const runtime::Instant due = runtime_.now() + end_within; begun && runtime_.now() < due;) {
      auto now = co_await api_.get(client::types::pods, "default", name);
      if (now && client::is_pod_finished(now.value())) {
        const Json& statuses = runtime::list_at(now.value(), {"status", "containerStatuses"});
        if (!statuses.empty()) ended.exit_code = runtime::integer_at(statuses[0], {"state", "terminated", "exitCode"}, -1);
        break;
      }
      co_await runtime_.sleep_for(200ms);
    }
    auto log = co_await api_.raw("GET", "/api/v1/namespaces/default/pods/" + name + "/log");
    if (log) ended.said = std::move(log.value());
    co_return ended;
  }

  /// It has to name the reason, and to change nothing below the directory.
  Task<void> refuse(std::string name, Words command, std::string reason, std::string directory) {
    const Contents before = co_await read(directory);
    const Ended ended = co_await run(name, std::move(command));
    const Contents after = co_await read(directory);
    Words wrong;
    if (after != before) wrong.push_back("files below " + directory + " were changed");
    tell(name, "refused", ended, {reason}, wrong);
  }

  /// An error must not pass for the sign that nothing is in the way. Its first calls fail in turn, until a run makes no further one.
  Task<void> refuse_whichever_call_fails(std::string name, Words command, std::string directory) {
    constexpr std::size_t calls_max = 8;
    if (world_ == nullptr) co_return;
    std::size_t skip = 0;
    for (; skip < calls_max; ++skip) {
      const OneFailingCall failing(*world_, command.front(), skip);
      co_await refuse(name + "-if-call-" + std::to_string(skip + 1) + "-fails", command, "", directory);
      if (!failing.has_failed()) break;
    }
    if (skip == 0) tell(name, "refused", {.exit_code = 1}, {}, {"it asked nobody"});
  }

  void tell(const std::string& name, const char* wanted, const Ended& ended, const Words& names, const Words& wrong) {
    recorder_.event(runtime_.now() - start_, name, suites::self_hosting::BootstrapperDrill{.wanted = wanted, .exit_code = ended.exit_code, .said = ended.said, .names = names, .wrong = wrong});
  }

  Task<Contents> read(std::string directory) {
    Contents contents;
    auto files = co_await machines_.list_files(node_.name, directory);
    if (!files) co_return contents;
    for (const auto& [path, mode] : files.value()) {
      auto text = co_await machines_.read_file(node_.name, path);
      if (text) contents[path] = std::move(text.value());
    }
    co_return contents;
  }
  Task<Words> files_in(std::string directory) {
    const Contents files = co_await read(std::move(directory));
    Words names;
    for (const auto& [path, content] : files) names.push_back(path + " was written");
    co_return names;
  }
  Task<void> write(std::string path, std::string content) {
    MachineFile file{std::move(path), std::move(content), 0600};
    (void)co_await machines_.write_file(node_.name, std::move(file));
  }

  client::KubernetesClient& api_;
  runtime::Runtime& runtime_;
  client::EtcdClient& etcd_;
  client::machines::MachineProviderClient& machines_;
  const cluster::NodePlan& node_;
  std::string etcd_servers_;
  std::string image_;
  std::string etcdctl_;
  runtime::sim::World* world_;
  history::Recorder& recorder_;
  runtime::Instant start_;
};

}  // namespace

Task<void> drill_bootstrapper(client::KubernetesClient& api, client::EtcdClient& etcd, client::machines::MachineProviderClient& machines, const cluster::ClusterAssets& assets,
                              std::string image, std::string etcdctl, runtime::sim::World* world, history::Recorder& recorder, runtime::Instant start) {
  Drills drills(api, etcd, machines, assets, std::move(image), std::move(etcdctl), world, recorder, start);
  co_await drills.run();
}

}  // namespace skidpad::scenario
