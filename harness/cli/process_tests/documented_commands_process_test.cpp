// The commands in README.md and docs/, taken from the pages as they stand. how-to/release.md is one long script, and has a test of its own.
#include <gtest/gtest.h>

#include <regex>
#include <sstream>

#include "harness/cli/command_testing.hpp"
#include "harness/runtime/run_count_testing.hpp"
#include "harness/scenario/manual_testing.hpp"

namespace skidpad::cli::testing {
namespace {

/// Only their verbs and flags are checked. All others are run, and have to end with exit code 0.
const std::regex cannot_be_run(
    "--assets|/opt/|--component|--engine|s3://|kind-configs|--driver kind|lab\\.yaml"  // need binaries, clusters or services of the user's
    "|examples/operator"  // has a test of its own, which needs Go
    "|--chart"  // likewise, and needs helm
    "|assets get"  // needs the internet
    "|node_doctor|one-worker-lost|my-scenario|my-operator"  // need files that the page does not give
    "|explore |serve |each-step|etcd-watch-goes-back|run (conformance|all)");  // take many minutes, or never end
/// Run only by `./dev test --all`, as are the pages that are marked so.
const std::regex takes_long("^(\\./dev|skidpad) run$|--driver process");
/// These have to end with the verdict FAIL.
const std::regex fails_on_purpose("no-healer|shrink failed|redis/loss");
/// Any verdict will do.
const std::regex bad_on_purpose("never_ready");

struct Page {
  std::string file;
  std::string given;  ///< commands that make what the page takes for granted
  bool is_quick = true;
  std::vector<std::string> outputs{};  ///< labels of the output that the page shows, from simulated runs
  friend std::ostream& operator<<(std::ostream& out, const Page& page) { return out << page.file; }
};

const std::string a_catalog = R"(mkdir -p DIR/infra-templates/k8s/62
echo 'name: Kubernetes' >DIR/infra-templates/k8s/config.yml
echo '.catalog: {name: Kubernetes, version: v1.13.0-rancher1-1, questions: [{variable: RBAC, label: RBAC, type: boolean, default: false}]}' >DIR/infra-templates/k8s/62/rancher-compose.yml
echo 'kubernetes: {image: "k8s:v1.13.0", environment: {RBAC: "${RBAC}"}}' >DIR/infra-templates/k8s/62/docker-compose.yml
echo 'RBAC: true' >answers.yaml
)";

const Page special_pages[] = {
    {"docs/controllers/catalog.md", a_catalog},
    {"docs/controllers/version-operator.md", "", false},
    {"docs/how-to/gate.md",
     a_catalog + "mv DIR/infra-templates .\necho '{scenarios: [standalone-power-cycle], drivers: [sim]}' >policy.yaml\n"},
    {"docs/how-to/nightly.md", "echo '{scenarios: [standalone-power-cycle], drivers: [sim], seeds: 1-4}' >nightly.yaml\n"},
    {"docs/tutorial.md", "", true, {"run", "shrink"}},
    {"docs/verdicts.md", "", true, {"run"}},
};

std::vector<Page> all_pages() {
  std::set<std::string> files{"README.md"};
  for (const auto& entry : fs::recursive_directory_iterator(SKIDPAD_SOURCE_DIR "/docs")) {
    const std::string file = entry.path().lexically_relative(SKIDPAD_SOURCE_DIR).string();
    if (file.ends_with(".md") && !file.starts_with("docs/reference/")) files.insert(file);
  }
  std::vector<Page> pages;
  for (const std::string& file : files) {
    const Page* const special = std::ranges::find(special_pages, file, &Page::file);
    pages.push_back(special == std::end(special_pages) ? Page{file, ""} : *special);
  }
  return pages;
}

/// The lines of its code blocks that call skidpad or kubectl, without prompt and comment.
std::vector<std::string> commands_on(const Page& page) {
  static const std::regex command(R"( *(?:\$ )?((?:(?:build/bin/)?skidpad [a-z]|\./dev run|kubectl ).*?)(?:  +#.*|    +[a-z].*)?)");
  std::vector<std::string> commands;
  std::istringstream lines(read_text(SKIDPAD_SOURCE_DIR "/" + page.file));
  bool is_fenced = false;
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("```")) is_fenced = !is_fenced;
    if (std::smatch found; (is_fenced || line.starts_with("    ")) && std::regex_match(line, found, command)) commands.push_back(found[1]);
  }
  return commands;
}

TEST(DocumentedCommands, UseOnlyVerbsAndFlagsThatThereAre) {
  const Scratch scratch;
  const std::regex verb(R"(^(?:build/bin/)?(?:skidpad|\./dev) ((?:catalog |assets )?[-a-z]+))"),
      flag(" (--[-a-z]+)(?=[^']*(?:'[^']*'[^']*)*$)");
  std::map<std::string, Outcome> helps;
  for (const Page& page : all_pages()) {
    for (const std::string& command : commands_on(page)) {
      std::smatch found;
      if (!std::regex_search(command, found, verb)) continue;
      const std::string words = found[1];
      if (!helps.contains(words)) helps[words] = Command(scratch, {"sh", "-c", "exec \"$0\" $1 --help", skidpad, words}).wait();
      const std::string& help = helps[words].out;
      EXPECT_NE(help.find("skidpad " + words), std::string::npos) << page.file << ": " << command;
      for (std::sregex_iterator one(command.begin(), command.end(), flag); one != std::sregex_iterator(); ++one) {
        EXPECT_TRUE(std::regex_search(help, std::regex((*one)[1].str() + "(?![-a-z])")))
            << page.file << ": " << (*one)[1] << " of " << command;
      }
    }
  }
  EXPECT_TRUE(helps.contains("discover")) << "the pages were not read";
}

/// Commands that write and validate each block of YAML that the page introduces with "`NAME.yaml`:".
std::string files_of(const Page& page) {
  constexpr std::string_view between = "`:\n\n```yaml\n";
  const std::string text = read_text(SKIDPAD_SOURCE_DIR "/" + page.file);
  std::string script;
  for (std::size_t at = text.find(between); at != std::string::npos; at = text.find(between, at + 1)) {
    const std::size_t name_begin = text.rfind('`', at - 1) + 1, body_begin = at + between.size();
    const std::string name = text.substr(name_begin, at - name_begin),
                      body = text.substr(body_begin, text.find("```", body_begin) - body_begin);
    if (name.ends_with(".yaml")) script += "cat >" + name + " <<'END'\n" + body + "END\nskidpad validate " + name + "\n";
  }
  return script;
}

std::string script_of(const Page& page) {
  std::string script;
  for (const std::string& command : commands_on(page)) {
    if (std::regex_search(command, cannot_be_run) || (runtime::run_count(true, false) && std::regex_search(command, takes_long))) continue;
    script += command;
    if (std::regex_search(command, fails_on_purpose)) script += " && exit 1 || [ $? = 1 ]";
    if (std::regex_search(command, bad_on_purpose)) script += " || [ $? -le 2 ]";
    script += "\n";
  }
  return script;
}

std::vector<Page> pages_with_scripts() {
  std::vector<Page> pages = all_pages();
  std::erase_if(pages, [](const Page& page) { return page.file == "docs/how-to/release.md" || script_of(page).empty(); });
  return pages;
}

class DocumentedPage : public ::testing::TestWithParam<Page> {};

/// In a folder that looks like a built checkout, and is the user's home.
TEST_P(DocumentedPage, WorksAsItStands) {
  const Page& page = GetParam();
  if (!page.is_quick && !runtime::run_count(false, true)) GTEST_SKIP() << "takes long; ./dev test --all runs it";
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Scratch scratch;
  fs::create_directory(scratch.path("build"));
  fs::create_directory_symlink(SKIDPAD_BINARY_DIR, scratch.path("build/bin"));
  fs::create_directory_symlink(SKIDPAD_SOURCE_DIR "/scenarios", scratch.path("scenarios"));
  fs::create_directory_symlink(SKIDPAD_SOURCE_DIR "/examples", scratch.path("examples"));
  fs::permissions(scratch.write("dev", "#!/bin/sh\nexec skidpad \"$@\"\n"), fs::perms::owner_all);  // without its build
  const CommandOptions user{.directory = scratch.path(),
                            .environment = {{"HOME", scratch.path()},
                                            {"SKIDPAD_STATE", ""},
                                            {"XDG_STATE_HOME", ""},
                                            {"KUBECONFIG", scratch.path(".local/state/skidpad/default/kubeconfig")},
                                            {"PATH", SKIDPAD_BINARY_DIR ":" + std::string(std::getenv("PATH"))}}};
  const Outcome end =
      Command(scratch, {"bash", "-eux", scratch.write("page.sh", files_of(page) + page.given + script_of(page))}, user).wait(20min);
  EXPECT_EQ(end.code, 0) << end.out << end.error;
  for (const std::string& label : page.outputs) {
    scenario::testing::expect_as_shown(page.file, label, end.out, scenario::testing::Match::lines);
  }
  (void)run_skidpad(scratch, {"down"}, user);
}

INSTANTIATE_TEST_SUITE_P(Docs, DocumentedPage, ::testing::ValuesIn(pages_with_scripts()), [](const auto& one) {
  return std::regex_replace(fs::path(one.param.file).stem().string(), std::regex("-"), "_");
});

}  // namespace
}  // namespace skidpad::cli::testing
