// Goal: an installed skidpad needs neither its checkout nor its build. Method: `cmake --install` into a scratch directory, used from
// another. Needs no root.
#include <gtest/gtest.h>

#include "harness/cli/command_testing.hpp"
#include "harness/driver/sim/sim_driver.hpp"

namespace skidpad::cli::testing {
namespace {

class Installed : public ::testing::Test {
 protected:
  static void SetUpTestSuite() {
    prefix_ = std::make_unique<Scratch>();
    const Outcome outcome =
        Command(*prefix_, {"cmake", "--install", fs::path(SKIDPAD_BINARY_DIR).parent_path(), "--prefix", prefix_->path()}).wait();
    ASSERT_EQ(outcome.code, 0) << outcome.out << outcome.error;
  }
  static void TearDownTestSuite() { prefix_.reset(); }

  Outcome run(std::vector<std::string> command) const {
    CommandOptions options;
    options.directory = elsewhere_.path();
    return Command(elsewhere_, std::move(command), options).wait();
  }
  static std::string path(const std::string& below) { return prefix_->path(below); }

  Scratch elsewhere_;
  static inline std::unique_ptr<Scratch> prefix_;
};

TEST_F(Installed, FindsItsProgramsAndScenarios) {
  const Outcome list = run({path("bin/skidpad"), "list"});
  EXPECT_EQ(list.code, 0) << list.error;
  EXPECT_NE(list.out.find("\nnode-loss"), std::string::npos) << list.out;

  const Outcome judged = run({path("bin/skidpad"), "run", "node-loss", "--driver=sim", "--out=here"});
  EXPECT_EQ(judged.code, 0) << judged.error;
  EXPECT_TRUE(fs::exists(elsewhere_.path("here/report.html")));

  const Outcome doctor = run({path("bin/skidpad"), "doctor"});
  for (const char* program : {"libexec/skidpad/fakes/kubelet", "libexec/skidpad/controllers/node-healer"}) {
    const std::size_t at = doctor.out.find(path(program));
    ASSERT_NE(at, std::string::npos) << doctor.out;
    EXPECT_EQ(doctor.out.substr(doctor.out.rfind('\n', at) + 1, 3), "ok ") << doctor.out;
  }
  EXPECT_EQ(run({path("bin/skidpad-bootstrap"), "render", "--help"}).code, 0);
}

TEST_F(Installed, IsEveryComponentByItsName) {
  for (const auto& [name, program] : driver::sim::bundled_programs()) {
    if (name == "etcdctl" || name == "etcdutl") continue;  // only simulated machines have them
    const std::string fake = path("libexec/skidpad/fakes/" + name),
                      link = fs::exists(fake) ? fake : path("libexec/skidpad/controllers/" + name);
    EXPECT_EQ(fs::canonical(link), path("bin/skidpad"));
    const Outcome help = run({link, "--help"});
    EXPECT_EQ(help.code, 0) << name;
    EXPECT_NE((help.out + help.error).find(name), std::string::npos) << name << help.out << help.error;
    EXPECT_EQ(help.out.find("proving ground"), std::string::npos) << name;
  }
  fs::create_symlink(path("libexec/skidpad/fakes/kubelet"), elsewhere_.path("mine"));
  EXPECT_TRUE(run({"./mine", "--version"}).out.starts_with("Kubernetes v"));
  fs::create_symlink(path("bin/skidpad"), elsewhere_.path("sp"));
  EXPECT_TRUE(run({"./sp", "--version"}).out.starts_with("skidpad "));
}

TEST_F(Installed, CompletesWhatTheCommandLineDescribes) {
  const std::pair<std::string, std::string> cases[] = {
      {"val", "validate\n"},
      {"run node-loss-b", "node-loss-bad-links\n"},
      {"run --driver s", "sim\n"},
      {"run --driver = s", "sim\n"},  // as bash splits --driver=s
      {"run --driver =", "sim\nprocess\nkind\nremote\n"},
      {"run --driver=s", "--driver=sim\n"},  // as zsh gives it
      {"run --seed 4 --iso", "--isolation\n"},
      {"run --quiet --log-level w", "warning\n"},
      {"up --topology sep", "separated-planes\n"},
      {"list be", "behaviours\n"},
      {"validate scen", "\n"},  // files are the shell's
      {"__comp", "\n"},
  };
  for (const auto& [typed, offered] : cases) {
    const std::string script = "source " + path("share/bash-completion/completions/skidpad") + "; COMP_WORDS=(skidpad " + typed +
                               "); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _skidpad " + path("bin/skidpad") +
                               "; printf '%s\\n' \"${COMPREPLY[@]}\"";
    EXPECT_EQ(run({"bash", "-c", script}).out, offered) << typed;
  }
}

TEST_F(Installed, HasAManualPageOfEveryVerb) {
  const std::string page = run({"gzip", "-dc", path("share/man/man1/skidpad.1.gz")}).out;
  for (const char* part :
       {".TH SKIDPAD 1 ", ".SS run [scenario...]\n", "\\fB\\-\\-driver\\fR \\fBsim\\fR|\\fBprocess\\fR|", ".SS doctor\n", "64 bad input"}) {
    EXPECT_NE(page.find(part), std::string::npos) << part << "\n" << page;
  }
}

}  // namespace
}  // namespace skidpad::cli::testing
