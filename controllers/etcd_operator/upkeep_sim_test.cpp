// What keeps a healthy cluster healthy, and what it is kept with: certificates, zones, defragmentation, data that differs, upgrades
// behind a backup, backups on schedule and from what is left of them.
#include "controllers/etcd_operator/testing/small_world.hpp"
#include "fakes/etcd/testing/etcd_contract.hpp"
#include "harness/client/object_store/object_store.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::controllers::etcd_operator {
namespace {

using testing::SmallWorld;
using namespace std::chrono_literals;
using runtime::Runtime;
using runtime::text_at;

void grow_up(SmallWorld& it, int size, Json more = Json::object()) {
  it.start_operator();
  it.create_cluster(size, std::move(more));
  ASSERT_TRUE(it.reaches(60s, [&] { return it.whole(static_cast<std::size_t>(size)); })) << it.cluster().dump(1);
}

/// Runs a task with a client of the cluster, as a user would.
template <class T>
T ask_cluster(SmallWorld& it, Task<T> (*question)(client::EtcdClient& etcd)) {
  const auto ask = [](Runtime& runtime, client::EtcdClientOptions options, Task<T> (*question)(client::EtcdClient&)) -> Task<T> {
    client::EtcdClient etcd(runtime, std::move(options));
    co_return co_await question(etcd);
  };
  return it.world->run(ask(*it.world->machine("store")->processes().front(), it.client_options(), question), it.world->now() + 60s).value();
}

/// Events in the order they were told, as "REASON MESSAGE".
std::vector<std::string> story(SmallWorld& it, const std::string& reason) {
  std::vector<std::string> told;
  for (const client::testing::SmallApi::Change& change : it.api.changes) {
    if (change.collection == "/events" && change.type == "ADDED" && text_at(change.object, {"reason"}) == reason) told.push_back(text_at(change.object, {"message"}));
  }
  return told;
}

TEST(EtcdOperatorUpkeep, SpeaksTlsWithPeersAndClientsAndRestoresWithIt) {
  SmallWorld it(1, 8);
  grow_up(it, 3, {{"TLS", Json::object()}, {"recovery", {{"grace", "30s"}, {"autoRecover", true}}}});
  it.start_traffic();
  it.run_for(5s);
  EXPECT_GT(it.acknowledged.size(), 50u);
  const auto plain = [](client::EtcdClient& etcd) -> Task<bool> {
    client::EtcdClientOptions options;
    options.endpoints = etcd.options().endpoints;
    options.tls.emplace();
    options.tls->ca_pem = etcd.options().tls->ca_pem;
    etcd.replace_options(options);
    auto read = co_await etcd.get("k");
    co_return read.has_value();
  };
  EXPECT_FALSE(ask_cluster<bool>(it, plain)) << "a client without a certificate must be refused";

  it.backup_to_s3({{"backupIntervalInSecond", 60}});
  ASSERT_TRUE(it.reaches(20s, [&] { return it.told("BackupSucceeded") == 1; })) << it.backup().dump(1);
  const std::string first = it.ready().front();
  it.lose_disk(it.host_of(first));
  const auto replaced = [&] {
    const auto ready = it.ready();
    return it.told("MemberRemoved") == 1 && it.whole(3) && std::count(ready.begin(), ready.end(), first) == 0;
  };
  ASSERT_TRUE(it.reaches(60s, replaced)) << it.cluster()["status"].dump(1);
  EXPECT_EQ(it.api.get(client::types::secrets, "default/" + first + "-tls"), nullptr);
  for (const std::string& member : it.ready()) it.destroy(it.host_of(member));
  ASSERT_TRUE(it.reaches(150s, [&] { return it.told("RecoveryFinished") == 1 && it.whole(3); })) << it.cluster()["status"].dump(1);
  const std::size_t before = it.acknowledged.size();
  it.run_for(5s);
  EXPECT_GT(it.acknowledged.size(), before);
}

TEST(EtcdOperatorUpkeep, TakesTheUsersOwnCertificates) {
  SmallWorld it;
  runtime::Pki& pki = it.world->machine("store")->processes().front()->pki();
  const runtime::KeyPair ca = pki.make_ca("ours", 1000h).value();
  runtime::CertificateSpec spec;
  spec.client = spec.server = true;
  for (int host = 1; host <= 5; ++host) spec.ip_addresses.push_back("10.0.0." + std::to_string(host));
  const runtime::KeyPair member = pki.issue(ca, spec).value();
  spec.ip_addresses.clear();
  const runtime::KeyPair client = pki.issue(ca, spec).value();
  for (const auto& [name, prefix, ca_file, keys] : {std::tuple("peers", "peer", "peer-ca.crt", &member), std::tuple("servers", "server", "server-ca.crt", &member),
                                                    std::tuple("data-client-tls", "etcd-client", "etcd-client-ca.crt", &client)}) {
    Json secret;
    secret["metadata"] = {{"name", name}, {"namespace", "default"}};
    secret["data"][std::string(prefix) + ".crt"] = runtime::base64_encode(keys->certificate_pem);
    secret["data"][std::string(prefix) + ".key"] = runtime::base64_encode(keys->key_pem);
    secret["data"][ca_file] = runtime::base64_encode(ca.certificate_pem);
    it.api.put(client::types::secrets, std::move(secret));
  }
  grow_up(it, 3, {{"TLS", {{"static", {{"member", {{"peerSecret", "peers"}, {"serverSecret", "servers"}}}, {"operatorSecret", "data-client-tls"}}}}}});
  it.start_traffic();
  it.run_for(5s);
  EXPECT_GT(it.acknowledged.size(), 50u);
  EXPECT_EQ(it.api.get(client::types::secrets, "default/data-ca"), nullptr);
}

TEST(EtcdOperatorUpkeep, SpreadsMembersOverZones) {
  SmallWorld it(1, 7);
  const char* const zones[] = {"a", "a", "a", "b", "b", "c", "c"};
  for (int host = 1; host <= 7; ++host) {
    Json node = *it.api.get(client::types::nodes, "host-" + std::to_string(host));
    node["metadata"]["labels"]["topology.kubernetes.io/zone"] = zones[host - 1];
    it.api.put(client::types::nodes, std::move(node));
  }
  const auto crowds = [&] {
    std::map<std::string, int> crowd{{"a", 0}, {"b", 0}, {"c", 0}};
    for (const std::string& member : it.ready()) ++crowd[zones[it.host_of(member).back() - '1']];
    const auto [least, most] = std::minmax_element(crowd.begin(), crowd.end(), [](const auto& x, const auto& y) { return x.second < y.second; });
    return std::pair(least->second, most->second);
  };
  grow_up(it, 3);
  EXPECT_EQ(crowds(), std::pair(1, 1));
  for (const int size : {5, 3}) {
    it.change_spec([size](Json& spec) { spec["size"] = size; });
    ASSERT_TRUE(it.reaches(60s, [&] { return it.whole(static_cast<std::size_t>(size)); }));
    EXPECT_EQ(crowds(), size == 5 ? std::pair(1, 2) : std::pair(1, 1));
  }
}

TEST(EtcdOperatorUpkeep, DefragmentsEveryMemberTheLeaderLast) {
  SmallWorld it;
  it.flags = {"--defragment-bytes-min=100000"};
  grow_up(it, 3);
  const auto fragment = [](client::EtcdClient& etcd) -> Task<bool> {
    Revision newest = 0;
    for (int i = 0; i < 200; ++i) {
      client::PutRequest request("large", std::string(10000, 'x'));
      auto put = co_await etcd.put(std::move(request));
      if (!put) co_return false;
      newest = put.value().header.revision;
    }
    auto compacted = co_await etcd.compact(newest, true);
    co_return compacted.has_value();
  };
  ASSERT_TRUE(ask_cluster<bool>(it, fragment));
  const runtime::Instant began = it.world->now();
  it.start_traffic();
  ASSERT_TRUE(it.reaches(150s, [&] { return it.told("Defragmented") == 3; })) << it.cluster()["status"].dump(1);
  EXPECT_GE(it.world->now() - began, 72s) << "36 s apart";
  const auto leader = [](client::EtcdClient& etcd) -> Task<std::string> {
    auto status = co_await etcd.status(runtime::Endpoint(etcd.options().endpoints.front()));
    auto list = co_await etcd.member_list();
    if (!status || !list) co_return "";
    for (const client::Member& member : list.value().members) {
      if (member.id == status.value().leader) co_return member.name;
    }
    co_return "";
  };
  EXPECT_NE(story(it, "Defragmented").back().find(ask_cluster<std::string>(it, leader)), std::string::npos);
  it.run_for(5min);
  EXPECT_EQ(it.told("Defragmented"), 3u) << "once is enough";
  it.stop_traffic();
  EXPECT_TRUE(it.lost().empty());
}

/// Its machine still takes connections, so its peers must not count it among those they are in touch with.
TEST(EtcdOperatorUpkeep, ReplacesAMemberThatIsFrozen) {
  SmallWorld it;
  grow_up(it, 3);
  it.etcd_on(it.host_of(it.ready().back()))->signal(runtime::Signal::stop);
  EXPECT_TRUE(it.reaches(10min, [&] { return it.told("MemberRemoved") == 1; })) << it.cluster()["status"].dump(1);
}

bool raise_corrupt_alarm(SmallWorld& it, client::MemberId of) {
  const runtime::Endpoint at{it.world->machine(it.host_of(it.ready().front()))->spec().address, 2379};
  return it.world->run(fakes::etcd::raise_corrupt_alarm(*it.world->machine("store")->processes().front(), at, of), it.world->now() + 5s)->has_value();
}

TEST(EtcdOperatorUpkeep, ReplacesAMemberWhoseDataDiffersAndLetsWritesGoOn) {
  SmallWorld it;
  grow_up(it, 3);
  const auto last = [](client::EtcdClient& etcd) -> Task<client::Member> {
    auto list = co_await etcd.member_list();
    co_return list ? list.value().members.back() : client::Member();
  };
  const client::Member other = ask_cluster<client::Member>(it, last);
  const std::string member = other.name;
  ASSERT_TRUE(raise_corrupt_alarm(it, other.id));
  ASSERT_TRUE(it.reaches(60s, [&] { return it.told("AlarmDisarmed") == 1 && it.whole(3); })) << it.cluster()["status"].dump(1);
  const auto ready = it.ready();
  EXPECT_EQ(std::count(ready.begin(), ready.end(), member), 0);
  it.start_traffic();
  it.run_for(3s);
  EXPECT_GT(it.acknowledged.size(), 50u);
}

/// Since 3.5.7 etcd does not say whose data differs. Where nobody's does any more, nobody is replaced.
TEST(EtcdOperatorUpkeep, TakesBackAnAlarmOfNobodyWhenDataIsEqual) {
  SmallWorld it;
  grow_up(it, 3);
  ASSERT_TRUE(raise_corrupt_alarm(it, client::MemberId{}));
  ASSERT_TRUE(it.reaches(60s, [&] { return it.told("AlarmDisarmed") == 1; })) << it.cluster()["status"].dump(1);
  EXPECT_EQ(it.told("MemberRemoved"), 0u);
  it.start_traffic();
  it.run_for(3s);
  EXPECT_GT(it.acknowledged.size(), 50u);
}

/// While one of them cannot be asked, it is said that data differs, and nothing is done about it.
TEST(EtcdOperatorUpkeep, SaysThatDataDiffersBeforeItKnowsWhose) {
  SmallWorld it;
  grow_up(it, 3);
  const auto members = it.ready();
  it.power_off(it.host_of(members.back()));
  it.run_for(2s);  // for a leader
  ASSERT_TRUE(raise_corrupt_alarm(it, client::MemberId{}));
  EXPECT_TRUE(it.reaches(15s, [&] { return client::condition_status(it.cluster(), "Degraded") == "True"; })) << it.cluster()["status"].dump(1);
  EXPECT_EQ(it.told("AlarmDisarmed") + it.told("MemberRemoved"), 0u);
}

/// A member that is behind has another hash than the others, and no wrong data.
TEST(EtcdOperatorUpkeep, TakesNoMemberThatIsBehindForOneWithOtherData) {
  SmallWorld it;
  grow_up(it, 3);
  const auto members = it.ready();
  const auto cut_off = [&](bool cut) {
    for (const std::size_t other : {0u, 1u}) it.partition(it.host_of(members[2]), it.host_of(members[other]), cut);
  };
  cut_off(true);
  it.start_traffic();
  it.run_for(3s);
  ASSERT_TRUE(raise_corrupt_alarm(it, client::MemberId{}));
  it.run_for(20s);
  cut_off(false);
  ASSERT_TRUE(it.reaches(60s, [&] { return it.told("AlarmDisarmed") == 1 && it.whole(3); })) << it.cluster()["status"].dump(1);
  EXPECT_EQ(it.told("MemberRemoved"), 0u);
  EXPECT_EQ(it.ready(), members);
}

/// A learner that the survivor's log still holds in its snapshot would keep any other from joining.
TEST(EtcdOperatorUpkeep, RemovesLearnersThatAreLeftOfTheOldCluster) {
  SmallWorld it(1, 6);
  grow_up(it, 3, {{"pod", {{"etcdArguments", {"--snapshot-count=50"}}}}, {"recovery", {{"grace", "30s"}, {"autoRecover", true}}}});
  const auto add_learner = [](client::EtcdClient& etcd) -> Task<bool> {
    std::vector<std::string> urls(1, "http://10.0.9.9:2380");
    auto added = co_await etcd.member_add(std::move(urls), true);
    co_return added.has_value();
  };
  it.run_for(6s);  // etcd takes no member before all have been connected for 5 s
  ASSERT_TRUE(ask_cluster<bool>(it, add_learner));
  it.start_traffic();
  it.run_for(5s);
  const auto members = it.ready();
  for (const std::size_t lost : {0u, 1u}) it.destroy(it.host_of(members[lost]));
  ASSERT_TRUE(it.reaches(180s, [&] { return it.told("RecoveryFinished") == 1 && it.whole(3); })) << it.cluster()["status"].dump(1);
  const auto count = [](client::EtcdClient& etcd) -> Task<std::size_t> {
    auto list = co_await etcd.member_list();
    co_return list ? list.value().members.size() : 0;
  };
  EXPECT_EQ(ask_cluster<std::size_t>(it, count), 3u);
}

/// Members' URLs are made of the ports: an edit must not make the operator believe that none of its members is one.
TEST(EtcdOperatorUpkeep, KeepsThePortsItBeganWith) {
  SmallWorld it;
  grow_up(it, 3);
  it.change_spec([](Json& spec) {
    spec["pod"] = {{"peerPort", 12380}, {"clientPort", 12379}, {"dataDirectory", "/elsewhere"}};
    spec["TLS"] = Json::object();
  });
  it.run_for(60s);
  EXPECT_TRUE(it.whole(3)) << it.cluster()["status"].dump(1);
  EXPECT_EQ(it.told("PodDeleted") + it.told("MemberRemoved"), 0u);
}

TEST(EtcdOperatorUpkeep, TakesABackupBeforeAnUpgrade) {
  SmallWorld it;
  grow_up(it, 3);
  it.backup_to_s3({{"backupIntervalInSecond", 3600}});
  ASSERT_TRUE(it.reaches(20s, [&] { return it.told("BackupSucceeded") == 1; }));
  it.run_for(20s);
  it.change_spec([](Json& spec) { spec["version"] = "3.4.24"; });
  ASSERT_TRUE(it.reaches(60s, [&] { return it.told("PodDeleted") >= 1; })) << it.cluster()["status"].dump(1);
  EXPECT_EQ(it.told("BackupSucceeded"), 2u);
}

TEST(EtcdOperatorUpkeep, BeginsNoRefusedUpgradeByARepair) {
  SmallWorld it;
  grow_up(it, 3);
  const std::string version = text_at(it.cluster(), {"status", "currentVersion"});
  it.change_spec([](Json& spec) { spec["version"] = "3.6.1"; });
  it.lose_disk(it.host_of(it.ready().front()));
  ASSERT_TRUE(it.reaches(90s, [&] { return it.told("MemberRemoved") == 1 && it.ready().size() == 3; })) << it.cluster()["status"].dump(1);
  for (const std::string& member : it.ready()) EXPECT_EQ(text_at(*it.api.get(client::types::pods, "default/" + member), {"metadata", "annotations", "etcd.version"}), version) << member;
}

TEST(EtcdOperatorUpkeep, RemovesTheKeysOfAFormerMemberThoughThatFailsAtFirst) {
  SmallWorld it;
  grow_up(it, 3, {{"TLS", Json::object()}});
  int refusals = 2;
  it.api.refuse = [&refusals](const runtime::HttpRequest& request) { return request.method == "DELETE" && request.target.find("/secrets/") != std::string::npos && refusals-- > 0 ? 500 : 0; };
  const std::string lost = it.ready().front();
  it.lose_disk(it.host_of(lost));
  ASSERT_TRUE(it.reaches(90s, [&] { return it.api.get(client::types::pods, "default/" + lost) == nullptr && it.whole(3); })) << it.cluster()["status"].dump(1);
  EXPECT_LT(refusals, 0);
  EXPECT_EQ(it.api.get(client::types::secrets, "default/" + lost + "-tls"), nullptr);
}

TEST(EtcdOperatorUpkeep, KeepsToTheScheduleAndStopsWithItsObject) {
  SmallWorld it;
  grow_up(it, 3);
  it.backup_to_s3({{"backupIntervalInSecond", 60}});
  WallTime created;
  ASSERT_TRUE(runtime::parse_rfc3339(text_at(it.backup(), {"metadata", "creationTimestamp"}), created));
  it.run_for(10min);
  const Json backups = it.backup()["status"]["backups"];
  ASSERT_GE(backups.size(), 10u);
  for (int n = 0; n < static_cast<int>(backups.size()); ++n) {
    WallTime time;
    ASSERT_TRUE(runtime::parse_rfc3339(text_at(backups[std::size_t(n)], {"time"}), time));
    EXPECT_LE(time - created - n * 60s, 10s) << n;
    EXPECT_GE(time - created - n * 60s, 0s) << n;
  }
  it.api.erase(types::backups, "default/nightly");
  const std::size_t stored = it.world->machine("store")->disk().list("/var/lib/object-store/backups").value().size();
  it.run_for(5min);
  EXPECT_EQ(it.world->machine("store")->disk().list("/var/lib/object-store/backups").value().size(), stored);
}

TEST(EtcdOperatorUpkeep, RestoresFromTheNewestBackupThatIsStillWhole) {
  SmallWorld it(1, 8);
  grow_up(it, 3, {{"recovery", {{"grace", "20s"}, {"autoRecover", true}}}});
  it.backup_to_s3({{"backupIntervalInSecond", 30}});
  ASSERT_TRUE(it.reaches(100s, [&] { return it.told("BackupSucceeded") == 2; }));
  const Json backups = it.backup()["status"]["backups"];
  for (const std::string& member : it.ready()) it.destroy(it.host_of(member));
  ASSERT_TRUE(it.world->machine("store")->disk().remove("/var/lib/object-store/backups/" + client::s3_encode(text_at(backups[1], {"object"}), false)));
  ASSERT_TRUE(it.reaches(150s, [&] { return it.told("RecoveryFinished") == 1 && it.whole(3); })) << it.cluster()["status"].dump(1);
  EXPECT_EQ(text_at(it.cluster(), {"status", "lastRecovery", "object"}), text_at(backups[0], {"object"}));
}

TEST(EtcdOperatorUpkeep, CallsNoRestoreDoneThatShowsOtherKeys) {
  SmallWorld it(1, 8);
  grow_up(it, 3);
  it.backup_to_s3(nullptr);
  ASSERT_TRUE(it.reaches(40s, [&] { return runtime::find(it.backup(), {"status", "backups"}).size() == 1; }));
  Json backup = it.backup();
  ASSERT_NE(text_at(backup["status"]["backups"][0], {"keysHash"}), "");
  backup["status"]["backups"][0]["keysHash"] = "of other keys";
  it.api.put(types::backups, std::move(backup));
  Json restore;
  restore["metadata"] = {{"name", "back"}, {"namespace", "default"}};
  restore["spec"] = {{"etcdCluster", {{"name", "data"}}}, {"backupName", "nightly"}};
  it.api.put(types::restores, std::move(restore));
  const auto status = [&] { return runtime::find(*it.api.get(types::restores, "default/back"), {"status"}); };
  ASSERT_TRUE(it.reaches(150s, [&] { return text_at(status(), {"phase"}) == "Failed"; })) << status().dump(1);
  EXPECT_NE(text_at(status(), {"reason"}).find("does not hold the keys"), std::string::npos);
  EXPECT_FALSE(runtime::bool_at(status(), {"succeeded"}));
}

}  // namespace
}  // namespace skidpad::controllers::etcd_operator
