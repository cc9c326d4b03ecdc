// What comes out of a bundle is what went in, `tar` reads it, and one that is damaged, foreign or hostile is one error.
#include <gtest/gtest.h>

#include <cstdio>
#include <filesystem>
#include <fstream>

#include "harness/bundle/difference.hpp"
#include "harness/history/codec.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::bundle {
namespace {

namespace fs = std::filesystem;

class Folder {
 public:
  Folder() {
    char name[] = "/tmp/skidpad-bundle-XXXXXX";
    path_ = ::mkdtemp(name);
  }
  ~Folder() { fs::remove_all(path_); }
  Folder(const Folder&) = delete;
  std::string path(const std::string& below = "") const { return below.empty() ? path_ : path_ + "/" + below; }
  std::string write(const std::string& name, const std::string& bytes) const {
    fs::create_directories(fs::path(path(name)).parent_path());
    std::ofstream(path(name), std::ios::binary) << bytes;
    return path(name);
  }

 private:
  std::string path_;
};

std::string error_of(const std::function<void()>& action) {
  try {
    action();
  } catch (const UsageError& error) {
    return error.what();
  }
  return "no error";
}

history::Header sample_header() {
  history::Header header;
  header.scenario = "small";
  header.driver = "sim";
  header.seed = 7;
  header.timers = history::fast();
  header.versions = {{"kubernetes", "v1.32.13"}};
  header.repeat_command = "skidpad run small --driver=sim --seed=7";
  return header;
}

/// A run directory as a failed run leaves it, with what a bundle leaves out: the cluster's state, and a link.
std::string sample_run(const Folder& folder) {
  folder.write("run/run.json", history::encode(sample_header()));
  folder.write("run/trace.jsonl", "{}\n");
  folder.write("run/result.json", R"({"verdict": "fail"})");
  folder.write("run/scenario.yaml", "# any\nname: small\n");
  folder.write("run/logs/" + std::string(190, 'n') + "/" + std::string(190, 'm') + ".log", std::string("\0\xff", 2));
  folder.write("run/cluster/key.pem", "secret");
  fs::create_symlink("/etc/passwd", folder.path("run/passwd"));
  return folder.path("run");
}

TEST(Bundle, HoldsTheRunAndNothingElse) {
  const Folder folder;
  const Bundle made = make_bundle(sample_run(folder), {"0.1.0", "abc", "a machine"});
  const std::string file = folder.write("b.tar.gz", encode(made));
  const Bundle read = read_bundle(file);
  EXPECT_EQ(read.run, made.run);
  EXPECT_EQ(read.run.size(), 5u);
  EXPECT_EQ(read.scenario, "# any\nname: small\n");
  EXPECT_EQ(read.verdict, "fail");
  EXPECT_EQ(read.header.seed, 7u);
  EXPECT_EQ(read.place.machine, "a machine");
  EXPECT_FALSE(read.scenario_is_later);
  ASSERT_EQ(std::system(("tar xzf " + file + " -C " + folder.path()).c_str()), 0);
  EXPECT_TRUE(fs::exists(folder.path("small-sim-7/small.yaml")));
}

TEST(Bundle, IsRefusedWhenItWasDamagedOrIsNone) {
  const Folder folder;
  const Bundle made = make_bundle(sample_run(folder), {});
  const std::string good = encode(made);
  const auto refusal = [&](const std::string& bytes) { return error_of([&] { read_bundle(folder.write("b", bytes)); }); };
  for (std::size_t length = 0; length < good.size(); length += 1 + good.size() / 40) {
    EXPECT_NE(refusal(good.substr(0, length)), "no error") << length;
  }
  for (std::size_t at = 10; at < good.size(); at += 1 + good.size() / 40) {
    std::string bad = good;
    bad[at] = static_cast<char>(~bad[at]);
    EXPECT_TRUE(refusal(bad).starts_with(folder.path("b") + ": ")) << at << refusal(bad);
  }
  Files files = runtime::read_archive(good).value();
  files["small-sim-7/run/trace.jsonl"] = "{\"altered\": true}\n";
  EXPECT_NE(refusal(runtime::pack_archive(files)).find("run/trace.jsonl was altered"), std::string::npos);
  files.erase("small-sim-7/run/trace.jsonl");
  EXPECT_NE(refusal(runtime::pack_archive(files)).find("run/trace.jsonl is missing"), std::string::npos);
  EXPECT_NE(refusal(runtime::pack_archive({{"x/y", "z"}})).find("holds no bundle.json"), std::string::npos);
  EXPECT_NE(refusal(runtime::pack_archive({{"x/bundle.json", R"({"format": "other"})"}})).find("expected skidpad-bundle"),
            std::string::npos);
  EXPECT_NE(
      refusal(runtime::pack_archive({{"x/bundle.json", R"({"format": "skidpad-bundle", "format_version": 2})"}})).find("newer skidpad"),
      std::string::npos);
}

TEST(Bundle, OfARunWhoseNameLeadsElsewhereIsRefused) {
  const Folder folder;
  Bundle made = make_bundle(sample_run(folder), {});
  history::Header header = made.header;
  header.driver = "sim/../../../x";
  made.run["run.json"] = history::encode(header);
  EXPECT_NE(error_of([&] { read_bundle(folder.write("b", encode(made))); }).find("are no names"), std::string::npos);
}

TEST(Differences, NameWhatIsNotAsItWas) {
  const history::Header then = sample_header();
  EXPECT_TRUE(differences(then, then).empty());
  history::Header now = then;
  now.driver = "process";
  now.versions["kubernetes"] = "v1.33.1";
  now.timers.node_monitor_period *= 2;
  std::vector<std::string> names;
  for (const Difference& one : differences(then, now)) names.push_back(one.what);
  EXPECT_EQ(names, (std::vector<std::string>{"driver", "release of kubernetes", "timer node_monitor_period"}));
}

TEST(Differences, BeginAtTheFirstLineThatDiffers) {
  EXPECT_TRUE(compare("f", "a\nb\n", "a\nb\n").same);
  const Comparison changed = compare("f", "a\nbc\nd\n", "a\nbx\nd\n");
  EXPECT_FALSE(changed.same);
  EXPECT_EQ(changed.line, 2u);
  EXPECT_EQ(changed.then + changed.now, "bcbx");
  const Comparison shorter = compare("f", "a\nb\n", "a\n");
  EXPECT_EQ(shorter.line, 2u);
  EXPECT_EQ(shorter.now, "");
}

}  // namespace
}  // namespace skidpad::bundle
