#include "harness/gate/template_files.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "harness/runtime/usage_error.hpp"

namespace skidpad::gate {
namespace {

namespace fs = std::filesystem;

class TemplateFiles : public ::testing::Test {
 protected:
  TemplateFiles() {
    char name[] = "/tmp/skidpad-template-XXXXXX";
    root_ = ::mkdtemp(name);
    write("62/a.txt", "one\n");
    write("62/b/c", "two");
  }
  ~TemplateFiles() override { fs::remove_all(root_); }
  void write(const std::string& name, const std::string& text) const {
    fs::create_directories((root_ / name).parent_path());
    std::ofstream(root_ / name, std::ios::binary) << text;
  }
  std::string digest() const { return read_template(root_ / "62").digest; }
  std::string refusal(const std::string& folder) const {
    try {
      (void)read_template(root_ / folder);
    } catch (const UsageError& error) {
      return error.what();
    }
    return "";
  }
  fs::path root_;
};

TEST_F(TemplateFiles, HaveTheDigestThatCoreutilsPrint) {
  const std::string of_both = "6646367ab757dd0e98f4065341eef93cdd39b78a65cf0eb49a54680c96ab8471";
  EXPECT_EQ(digest(), of_both);
  write("62/verdict.dsse.json", "{}"), write("62/withdrawn.json", "{}");
  EXPECT_EQ(digest(), of_both) << "what the gate adds is no part of the template";
  write("62/.hidden", "");
  EXPECT_NE(digest(), of_both);
}

TEST_F(TemplateFiles, AreReadThroughLinksThatStayInside) {
  const std::string before = digest();
  fs::rename(root_ / "62/a.txt", root_ / "62/b/one");
  fs::create_symlink("b/one", root_ / "62/a.txt");
  EXPECT_NE(digest(), before);
  fs::create_symlink("../../62", root_ / "62/b/all");
  EXPECT_NE(refusal("62").find("b/all is not a file"), std::string::npos) << refusal("62");
}

TEST_F(TemplateFiles, AreNamedByTheirCatalogBlock) {
  EXPECT_EQ(read_template(root_ / "62").name, "62");
  write("62/rancher-compose.yml", ".catalog:\n  name: Kubernetes\n  version: v1.13.0-rancher1-1\n");
  EXPECT_EQ(read_template(root_ / "62").name, "Kubernetes v1.13.0-rancher1-1");
}

TEST_F(TemplateFiles, AreRefusedWhereTheFolderIsNoVersion) {
  EXPECT_NE(refusal("63").find("is not a folder"), std::string::npos);
  write("config.yml", "name: Kubernetes\n");
  EXPECT_NE(refusal("").find("expected one of them, such as " + (root_ / "62").string()), std::string::npos) << refusal("");
  fs::create_directory(root_ / "empty");
  EXPECT_NE(refusal("empty").find("holds no files"), std::string::npos);
}

}  // namespace
}  // namespace skidpad::gate
