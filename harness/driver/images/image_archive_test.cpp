#include <gmock/gmock.h>

#include <filesystem>

#include "harness/driver/images/image_testing.hpp"
#include "harness/driver/process/system_call.hpp"
#include "harness/runtime/random.hpp"

namespace skidpad::driver::images::samples::image_archive_test {
namespace {

namespace fs = std::filesystem;
using runtime::write_tar;
using ::testing::HasSubstr;

/// Its paths, or the error.
std::string reading_of(const std::string& archive, const std::string& pattern = "*") {
  const auto image = read_image_archive(memory_bytes(archive), pattern);
  if (!image) return image.error().message;
  std::string paths;
  for (const auto& [path, entry] : image.value().tree.files()) paths += path + " ";
  return paths;
}

TEST(ImageArchive, UnpacksWhatItsLayersAddUpTo) {
  const std::string lower = layer_of({{"./gone/x", ""},
                                      {"etc/old", ""},
                                      {"run", "", directory},
                                      {"var/run", "/run", symbolic_link},
                                      {"a", "first", file, 04755},
                                      {"b", "a", hard_link},
                                      {"pipe", "", other}});
  const std::string upper = layer_of({{".wh.gone", ""}, {"etc/new", ""}, {"etc/.wh..wh..opq", ""}, {"/var/run/ko", "ko"}, {"a", "second"}});
  const std::string archive =
      runtime::pack_archive(docker_files({lower, upper}, Json::parse(R"({"Env": ["A=b=c"], "User": "1:2", "Entrypoint": null})")));
  ASSERT_EQ(reading_of(archive), "a b etc etc/new run run/ko var var/run ");
  const ArchivedImage image = read_image_archive(memory_bytes(archive), "*").value();
  EXPECT_EQ(image.config.environment.at("A"), "b=c");
  EXPECT_EQ(image.config.user, "1:2");
  const std::string root = ::testing::TempDir() + "skidpad-image-" + std::to_string(::getpid());
  ASSERT_TRUE(unpack_image(memory_bytes(archive), image.tree, root));
  EXPECT_EQ(process::read_text(root + "/a").value(), "second");
  EXPECT_EQ(process::read_text(root + "/b").value(), "first");
  EXPECT_EQ(fs::status(root + "/b").permissions(), fs::perms(0755));
  EXPECT_EQ(fs::read_symlink(root + "/var/run"), "/run");
  fs::remove_all(root);
}

TEST(ImageArchive, IsChosenByPlatformAndName) {
  runtime::ArchivedFiles files;
  const auto add = [&files](const std::string& name, const std::string& architecture) {
    add_oci_image(files, "docker.io/library/" + name + ":1", config_of({write_tar({{name, ""}})}, Json::object(), architecture),
                  runtime::pack_archive({{name, ""}}));
  };
  add("other", "mips");
  EXPECT_THAT(reading_of(write_tar(files)), HasSubstr("but one for \"linux/mips\""));
  add("one", host_architecture());
  EXPECT_EQ(reading_of(write_tar(files), "any"), "one ");
  add("two", host_architecture());
  EXPECT_EQ(reading_of(write_tar(files), "two"), "two ");
  EXPECT_THAT(reading_of(write_tar(files)), HasSubstr("holds 2 images"));
}

TEST(ImageArchive, WithPathsOutsideItselfIsRefused) {
  const std::vector<Member> cases[] = {{{"../x", ""}},
                                       {{"a/../../x", ""}},
                                       {{"/elsewhere/x", ""}},
                                       {{"a/link", "../..", symbolic_link}},
                                       {{"link", "/elsewhere", symbolic_link}, {"link/x", ""}},
                                       {{"link", "/elsewhere/x", hard_link}},
                                       {{"link", "../x", hard_link}}};
  for (const auto& members : cases) {
    EXPECT_THAT(reading_of(write_tar(docker_files({layer_of(members)}))), HasSubstr("outside itself")) << members.back().path;
    EXPECT_THAT(reading_of(layer_of(members)), HasSubstr("outside itself")) << members.back().path;
  }
  EXPECT_THAT(reading_of(write_tar(docker_files({layer_of({{".wh...", ""}})}))), HasSubstr("outside itself"));
  EXPECT_THAT(reading_of(write_tar(docker_files({layer_of({{"a", "a", symbolic_link}, {"a/x", ""}})}))), HasSubstr("too many others"));
}

TEST(ImageArchive, ThatIsDamagedIsRefused) {
  const auto files = docker_files({layer_of({{"a", "content"}})}, {{"User", "someone"}});
  const std::string plain = write_tar(files), packed = runtime::pack_archive(files);
  for (const char* word : {"content", "someone"}) {
    EXPECT_THAT(reading_of(std::string(plain).replace(plain.find(word), 1, "X")), HasSubstr("does not match its digest"));
  }
  for (std::size_t size = 0; size < plain.size() - 1024; size += 128) EXPECT_NE(reading_of(plain.substr(0, size)), "a ") << size;
  EXPECT_THAT(reading_of(packed.substr(0, packed.size() - 2)), HasSubstr("its end is missing"));
  EXPECT_THAT(reading_of(write_tar(docker_files({"\x28\xb5\x2f\xfd"}))), HasSubstr("zstd"));
  EXPECT_THROW(ImageBudget().spend({.size_bytes = image_bytes_max + 1}), ImageDamage);
}

TEST(ImageTree, NeverHasAPathBelowALinkOrFile) {
  runtime::Random random(1);
  const char* const names[] = {"a", "b", "a/b", "b/a", "/a", "a/b/a", ".", "a/.wh.b", "b/.wh..wh..opq", ".wh.a"};
  ImageTree tree;
  for (int step = 0; step < 3000; ++step) {
    try {
      tree.add_layer(
          {{.type = static_cast<TarEntry::Type>(random.next() % 5), .path = names[random.next() % 10], .link = names[random.next() % 7]}},
          0);
    } catch (const ImageDamage&) {
      tree = {};
    }
    for (const auto& [path, entry] : tree.files()) {
      ASSERT_TRUE(path.find('/') == std::string::npos || tree.files().at(fs::path(path).parent_path()).entry.type == directory) << path;
    }
  }
}

}  // namespace
}  // namespace skidpad::driver::images::samples::image_archive_test
