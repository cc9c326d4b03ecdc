#include "harness/catalog/catalog.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "harness/catalog/offers.hpp"
#include "harness/catalog/default_rendering.hpp"
#include "harness/runtime/real/real_disk.hpp"

namespace skidpad::catalog {
namespace {

namespace fs = std::filesystem;

const std::string sample = SKIDPAD_SOURCE_DIR "/harness/catalog/testdata/catalog";

Catalog read(const std::string& root = sample) {
  runtime::RealDisk disk;
  auto catalog = read_catalog(disk, root);
  EXPECT_TRUE(catalog) << catalog.error().message;
  return catalog ? std::move(catalog.value()) : Catalog();
}

/// A copy of the sample that a test can change.
class ChangedCatalog {
 public:
  explicit ChangedCatalog(const std::string& name)
      : root_(fs::path(::testing::TempDir()) / ("skidpad-catalog-" + name + "-" + std::to_string(::getpid()))) {
    fs::copy(sample, root_, fs::copy_options::recursive);
  }
  ~ChangedCatalog() { fs::remove_all(root_); }
  ChangedCatalog(const ChangedCatalog&) = delete;
  std::string root() const { return root_.string(); }
  fs::path version(const std::string& number) const { return root_ / "infra-templates/kubernetes" / number; }
  void write(const std::string& file, const std::string& text) const {
    fs::create_directories((version("") / file).parent_path());
    std::ofstream(version("") / file, std::ios::binary) << text;
  }
  std::string text(const std::string& file) const {
    std::ifstream stream(version("") / file, std::ios::binary);
    return {std::istreambuf_iterator<char>(stream), {}};
  }

 private:
  fs::path root_;
};

std::string replaced(std::string text, std::string_view old, std::string_view fresh) {
  const std::size_t at = text.find(old);
  EXPECT_NE(at, text.npos) << old;
  return at == text.npos ? text : text.replace(at, old.size(), fresh);
}

std::string all_of(const Problems& problems) {
  std::string text;
  for (const Problem& problem : problems) text += (problem.is_warning ? "warning: " : "error: ") + to_text(problem) + "\n";
  return text;
}

TEST(Catalog, IsReadWholeAndWithoutMistakes) {
  const Catalog catalog = read();
  ASSERT_EQ(catalog.templates.size(), 1U);
  const Template& kubernetes = catalog.templates.front();
  EXPECT_EQ(kubernetes.base, "infra");
  EXPECT_EQ(kubernetes.usual()->version, "v1.33.4-skidpad1");
  ASSERT_EQ(kubernetes.versions.size(), 3U);
  for (const TemplateVersion& version : kubernetes.versions) {
    EXPECT_EQ(all_of(version.problems), "");
    EXPECT_EQ(all_of(try_answers(version)), "");
  }
  EXPECT_EQ(kubernetes.find("1")->release(), "v1.33.4");
  EXPECT_EQ(kubernetes.find("v1.34.1-skidpad1")->number, "2");
}

/// Goal: behaviour P7. Method: what is read of each health check and scale policy is written again, and compared with the file.
TEST(Catalog, HealthAndScaleComeBackAsTheyWere) {
  std::size_t compared = 0;
  const Catalog catalog = read();
  for (const TemplateVersion& version : catalog.templates.front().versions) {
    Problems problems;
    const Rendered rendered = render_with_defaults(version, problems);
    for (const auto& [file, document] : rendered.files) {
      for (const YamlEntry& service : document.entries) {
        for (const char* field : {"health_check", "scale_policy"}) {
          const YamlValue* written = service.value.find_value(field);
          if (written == nullptr) continue;
          const bool is_check = field == std::string("health_check");
          const YamlValue again = is_check ? to_yaml(read_health_check(*written, file, "", problems))
                                           : to_yaml(read_scale_policy(*written, file, "", problems));
          std::map<std::string, std::string> before, after;
          for (const YamlEntry& entry : written->entries) before[entry.key] = write_yaml(entry.value);
          for (const YamlEntry& entry : again.entries) after[entry.key] = write_yaml(entry.value);
          EXPECT_EQ(before, after) << version.folder << " " << service.key;
          ++compared;
        }
      }
    }
    EXPECT_EQ(all_of(problems), "");
  }
  EXPECT_EQ(compared, 9U);
}

TEST(Catalog, AnswersFillInTemplates) {
  const Catalog catalog = read();
  const TemplateVersion& version = *catalog.templates.front().find("1");
  Problems problems;
  const Answers answers = complete_answers(version.questions,
                                           {{"JOIN_TOKEN", "true: #12"},
                                            {"CONSTRAINT_TYPE", "required"},
                                            {"AUDIT_LOGS", "Yes"},
                                            {"KUBELET_FLAGS", "--v=2 --x='a b'"},
                                            {"CLOUD_CONFIG", "[a]\nb: $c"}},
                                           problems);
  const Rendered rendered = render(version, answers, Surroundings(), problems);
  ASSERT_EQ(all_of(problems), "");
  ASSERT_EQ(rendered.files.size(), 2U);
  const YamlValue again = parse_yaml_tree(write_yaml(rendered.files[0].second)).value();
  const YamlValue& kubelet = *again.find_value("kubelet");
  EXPECT_EQ(kubelet.find_value("environment")->find_value("JOIN_TOKEN")->text, "true: #12");
  EXPECT_EQ(kubelet.find_value("environment")->find_value("CLOUD_CONFIG")->text, "[a]\nb: $c\n");
  EXPECT_EQ(kubelet.find_value("command")->entries.back().value.text, "--x='a b'");
  EXPECT_EQ(again.find_value("kubernetes")->find_value("command")->entries.back().value.text, "--audit-log-path=-");
  const auto etcd =
      std::find_if(rendered.services.begin(), rendered.services.end(), [](const Service& service) { return service.name == "etcd"; });
  EXPECT_EQ(etcd->scale_policy->most, 3);
  EXPECT_EQ(etcd->sidekicks, std::vector<std::string>{"data"});
  EXPECT_EQ(etcd->affinities, (std::vector<Affinity>{{"host_label", true, false, "etcd=true"}}));
}

/// Behaviour P5.
TEST(Catalog, RefusesAnswersByTheirNames) {
  const Catalog catalog = read();
  struct Case {
    Answers answers;
    const char* complaint;
  };
  for (const Case& one : {
           Case{{}, "answers: JOIN_TOKEN: is required and has no answer (Token that hosts join with)"},
           Case{{{"JOIN_TOKEN", "short"}}, "answers: JOIN_TOKEN: does not fit its question"},
           Case{{{"JOIN_TOKEN", "long enough"}, {"CLOUD_PROVIDER", "gce"}},
                "answers: CLOUD_PROVIDER: \"gce\" is none of its options: rancher, aws, azure"},
           Case{{{"JOIN_TOKEN", "long enough"}, {"AUDIT_LOGS", "maybe"}}, "answers: AUDIT_LOGS: \"maybe\" is neither true nor false"},
           Case{{{"JOIN_TOKEN", "long enough"}, {"ETCD_MEMBERS", "three"}}, "answers: ETCD_MEMBERS: \"three\" is no whole number"},
           Case{{{"JOIN_TOKEN", "long enough"}, {"ETCD_MEMBERS", "8"}}, "answers: ETCD_MEMBERS: 8 is more than 7"},
           Case{{{"JOIN_TOKEN", "long enough"}, {"AUDIT_LOG", "true"}},
                "answers: AUDIT_LOG: is no question of this template; is AUDIT_LOGS meant?"},
       }) {
    Problems problems;
    (void)complete_answers(catalog.templates.front().find("1")->questions, one.answers, problems);
    ASSERT_EQ(problems.size(), 1U) << one.complaint;
    EXPECT_EQ(to_text(problems.front()), one.complaint);
  }
}

TEST(Catalog, NamesFileLineAndFieldOfEachMistake) {
  struct Case {
    const char *file, *old, *fresh, *complaint;
  };
  for (const Case& one : {
           Case{"1/rancher-compose.yml", "minimum_rancher_version", "minimun_rancher_version",
                "error: infra-templates/kubernetes/1/rancher-compose.yml:5: .catalog.minimun_rancher_version: is no key that is known "
                "here; is minimum_rancher_version meant?\n"},
           Case{"1/rancher-compose.yml", "label: Cloud provider", "lable: Cloud provider",
                "error: infra-templates/kubernetes/1/rancher-compose.yml:9: .catalog.questions[0].lable: is no key that is known here; is "
                "label meant?\n"},
           Case{"1/rancher-compose.yml", "type: boolean", "type: truth",
                "error: infra-templates/kubernetes/1/rancher-compose.yml:23: .catalog.questions[2].type: \"truth\" is no type of question; "
                "expected one of string, boolean, int, enum, multiline, password, secret, service, certificate\n"},
           Case{"1/rancher-compose.yml", "'>=1.32.0 <1.33.4'", "'~1.32'",
                "error: infra-templates/kubernetes/1/rancher-compose.yml:6: .catalog.upgrade_from: \"~1.32\" has no version with three "
                "numbers, such as 1.2.3 or 1.2.x\n"},
           Case{"1/rancher-compose.yml", "strategy: recreateOnQuorum", "strategy: rebuild",
                "error: infra-templates/kubernetes/1/rancher-compose.yml:68: etcd.health_check.strategy: \"rebuild\" is no strategy; "
                "expected one of none, recreate, recreateOnQuorum\n"},
           Case{"1/docker-compose.yml.tpl", "{{- end }}\n  command", "\n  command",
                "error: infra-templates/kubernetes/1/docker-compose.yml.tpl:6: has a {{if}} without its {{end}}\n"},
           Case{"0/docker-compose.yml", "sidekicks: data", "sidekicks: date",
                "error: infra-templates/kubernetes/0: etcd.labels: io.rancher.sidekicks names \"date\", which is no service of this "
                "template\n"},
           Case{"0/rancher-compose.yml", "kubernetes:\n", "kubernetes: [\n", "error: infra-templates/kubernetes/0/rancher-compose.yml:"},
       }) {
    const ChangedCatalog changed("mistakes");
    changed.write(one.file, replaced(changed.text(one.file), one.old, one.fresh));
    std::string complaints;
    const Catalog catalog = read(changed.root());
    for (const TemplateVersion& version : catalog.templates.front().versions) {
      complaints += all_of(version.problems) + all_of(try_answers(version));
    }
    EXPECT_NE(complaints.find(one.complaint), complaints.npos) << "expected " << one.complaint << "got " << complaints;
  }
}

TEST(Catalog, ReadsFilesAsPeopleSaveThem) {
  const ChangedCatalog changed("saved");
  std::string text = changed.text("1/rancher-compose.yml");
  for (std::size_t at = 0; (at = text.find('\n', at)) != text.npos; at += 2) text.insert(at, "\r");
  changed.write("1/rancher-compose.yml", "\xEF\xBB\xBF" + text);
  const Catalog plain = read(), saved = read(changed.root());
  const TemplateVersion& version = *saved.templates.front().find("1");
  EXPECT_EQ(all_of(version.problems), "");
  EXPECT_EQ(version.questions.size(), plain.templates.front().find("1")->questions.size());
  EXPECT_EQ(all_of(try_answers(version)), "");
}

/// Goal: what Rancher 1.6 reads is read here. Method: the same version in the other ways in which its catalog service takes one.
TEST(Catalog, ReadsEachSpellingThatRancherTakes) {
  struct Case {
    const char *name, *file, *text;
  };
  for (const Case& one : {
           Case{"camel", "rancher-compose.yml",
                ".catalog:\n  version: v1.34.9-a\n  minimumRancherVersion: v1.6.1\n  upgradeFrom: '>=1.0.0'\n"},
           Case{"whole", "compose.yml",
                "version: '2'\ncatalog:\n  version: v1.34.9-a\n  minimum_rancher_version: v1.6.1\n  upgrade_from: '>=1.0.0'\nservices:\n  "
                "etcd:\n    image: etcd\n"},
           Case{"own", "template-version.yml", "version: v1.34.9-a\nminimum_rancher_version: v1.6.1\nupgrade_from: '>=1.0.0'\n"},
       }) {
    const ChangedCatalog changed(one.name);
    changed.write(std::string("9/") + one.file, one.text);
    if (std::string_view(one.file) != "compose.yml") {
      changed.write("9/docker-compose.yml", "version: '2'\nservices:\n  etcd:\n    image: etcd\n");
    }
    const Catalog catalog = read(changed.root());
    const TemplateVersion* version = catalog.templates.front().find("9");
    ASSERT_NE(version, nullptr) << one.name;
    EXPECT_EQ(all_of(version->problems), "") << one.name;
    EXPECT_EQ(version->version, "v1.34.9-a");
    EXPECT_EQ(version->manager_least, "v1.6.1");
    EXPECT_EQ(version->upgrade_from, ">=1.0.0");
    Problems problems;
    EXPECT_EQ(render_with_defaults(*version, problems).services.size(), 1U) << one.name;
  }
  const ChangedCatalog changed("config");
  changed.write("template.yml", replaced(changed.text("config.yml"), "version:", "defaultVersion:"));
  std::filesystem::remove(changed.root() + "/infra-templates/kubernetes/config.yml");
  const Catalog catalog = read(changed.root());
  EXPECT_EQ(all_of(catalog.templates.front().problems), "");
  EXPECT_EQ(catalog.templates.front().default_version, read().templates.front().default_version);
}

TEST(Catalog, MissesNoVersionWithoutAWord) {
  const ChangedCatalog changed("empty");
  changed.write("9/README.md", "soon");
  EXPECT_NE(all_of(read(changed.root()).templates.front().problems).find("infra-templates/kubernetes/9: has no compose file"),
            std::string::npos);
}

std::string offers_of(const std::string& root, const OfferPolicy& policy) {
  const Catalog catalog = read(root);
  std::string text;
  for (const Offer& offer : find_offers(catalog.templates.front(), policy)) {
    text += offer.version->number + " " + std::string(to_text(offer.refusal)) + "\n";
  }
  return text;
}

/// Behaviour P6.
TEST(Offers, AreWhatClusterAndManagerCanTake) {
  OfferPolicy policy;
  policy.running = "v1.32.13-skidpad1";
  policy.manager = "v1.6.30";
  EXPECT_EQ(offers_of(sample, policy), "2 ManagerVersion\n1 Offered\n0 Running\n");
  policy.manager = "v1.6.4";
  EXPECT_EQ(offers_of(sample, policy), "2 ManagerVersion\n1 ManagerVersion\n0 Running\n");
  policy.manager = "v1.7.0";
  policy.running = "v1.31.9-skidpad1";
  EXPECT_EQ(offers_of(sample, policy), "2 Offered\n1 UpgradeFrom\n0 ManagerVersion\n");
  policy.running = "v1.33.4-skidpad1";
  EXPECT_EQ(offers_of(sample, policy), "2 Offered\n1 Running\n0 Older\n");
}

TEST(Offers, LeaveOutWhatWasWithdrawnEvenIfItsFileIsSpoiled) {
  OfferPolicy policy;
  policy.running = "v1.32.13-skidpad1";
  for (const char* text : {"{\"reason\": \"loses data\", \"date\": \"2026-01-02T03:04:05Z\"}", "", "{"}) {
    const ChangedCatalog changed("withdrawn");
    changed.write("1/withdrawn.json", text);
    EXPECT_EQ(offers_of(changed.root(), policy), "2 Offered\n1 Withdrawn\n0 Running\n") << text;
  }
}

TEST(Offers, NeedAVerdictWhereTheCatalogSaysSo) {
  OfferPolicy policy;
  policy.running = "v1.32.13-skidpad1";
  policy.needs_verdict = true;
  EXPECT_EQ(offers_of(sample, policy), "2 NoVerdict\n1 NoVerdict\n0 Running\n");
}

TEST(YamlTree, WritesALongKeySoThatItIsReadBack) {
  const std::string key(2000, 'k');
  const YamlValue again = parse_yaml_tree(write_yaml(parse_yaml_tree("a:\n  ? " + key + "\n  : v\n").value())).value();
  EXPECT_EQ(again.find_value("a")->find_value(key)->text, "v");
}

TEST(YamlTree, RefusesToMergeWhatIsNoMap) {
  EXPECT_EQ(parse_yaml_tree("a:\n  <<: base\n").error().message, "line 2: << is followed by no map; expected one, or an alias of one");
}

}  // namespace
}  // namespace skidpad::catalog
