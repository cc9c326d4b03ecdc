// What comes out of an archive is what went in, `tar` reads it, and what is damaged or hostile does no harm.
#include "harness/runtime/archive.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

namespace skidpad::runtime {
namespace {

namespace fs = std::filesystem;

class Folder {
 public:
  Folder() {
    char name[] = "/tmp/skidpad-archive-XXXXXX";
    path_ = ::mkdtemp(name);
  }
  ~Folder() { fs::remove_all(path_); }
  Folder(const Folder&) = delete;
  std::string path(const std::string& below) const { return path_ + "/" + below; }
  void write(const std::string& name, const std::string& bytes) const {
    fs::create_directories(fs::path(path(name)).parent_path());
    std::ofstream(path(name), std::ios::binary) << bytes;
  }

 private:
  std::string path_;
};

std::string refusal(std::string_view bytes, ArchiveRules rules = {}) {
  const auto files = read_archive(bytes, rules);
  return files ? "no error" : files.error().message;
}

TEST(Archive, BringsBackWhatItWasGiven) {
  const ArchivedFiles files{{"a", ""},
                            {"grün", "UTF-8"},
                            {"gr\xFCn", "Latin-1"},
                            {"b/c", std::string(512, 'x')},
                            {"b/d", std::string(700'000, '\0') + "end"},
                            {std::string(100, 'n'), "just"},
                            {std::string(200, 'p') + "/" + std::string(200, 'n'), "long"}};
  EXPECT_EQ(read_archive(pack_archive(files)).value(), files);
  EXPECT_EQ(read_archive(write_tar(files)).value(), files);
  EXPECT_EQ(pack_archive(files), pack_archive(files));
}

TEST(Archive, RefusesOrLeavesOutWhatCouldDoHarm) {
  const ArchiveRules lenient{.odd_entries = OddEntries::left_out};
  for (const char* name : {"../x", "a/../../x", "/etc/x", "a//b", "a/", "a\nb"}) {
    EXPECT_NE(refusal(pack_archive({{name, "x"}})).find("leads out of its folder"), std::string::npos) << name;
  }
  EXPECT_EQ(read_archive(write_tar({{"./a//one", "1"}, {"../two", "2"}, {"/etc/three", "3"}}), lenient).value(),
            (ArchivedFiles{{"a/one", "1"}, {"etc/three", "3"}}));
}

TEST(Archive, RefusesWhatIsDamagedOrTooLarge) {
  const std::string tar = write_tar({{"a", std::string(3 << 20, '\0')}, {"b", ""}}),
                    packed = pack_archive({{"a", std::string(3 << 20, '\0')}});
  EXPECT_LT(packed.size(), 10'000u);
  EXPECT_NE(refusal(packed, {.bytes_max = 1 << 20}).find("more than 1 MiB"), std::string::npos);
  EXPECT_NE(refusal(tar, {.files_max = 1}).find("more than 1 files"), std::string::npos);
  EXPECT_NE(refusal(packed.substr(0, 100)).find("its end is missing"), std::string::npos);
  EXPECT_NE(refusal(tar.substr(0, 5000)).find("but ends before"), std::string::npos);
  for (const char* other : {"<html>not found</html>", ""}) EXPECT_NE(refusal(other), "no error") << other;
}

TEST(Archive, RefusesEveryCutAndEveryWrongChecksum) {
  const ArchivedFiles files{{"a", std::string(1024, '\0')}, {std::string(200, 'n'), "text"}};
  std::string tar = write_tar(files), packed = pack_archive(files);
  for (std::size_t size = 0; size < tar.size() - 512; size += 64) EXPECT_NE(refusal(tar.substr(0, size)), "no error") << size;
  EXPECT_EQ(refusal(tar.substr(0, 1536) + tar), "holds \"a\" twice");
  tar[1536] ^= 1;
  EXPECT_EQ(refusal(tar), "has a damaged entry at byte 1536");
  packed[packed.size() - 8] ^= 1;
  EXPECT_EQ(refusal(packed), "is damaged: its bytes were altered");
}

// Made by the tar of this machine: long names in each format, links, and an archive that somebody packed anew.
TEST(Archive, ReadsWhatTarWrites) {
  const Folder folder;
  const std::string long_name = std::string(150, 'l') + "/grün-u\u0308" + std::string(150, 'l');
  folder.write("in/x/plain.txt", "text");
  const auto packed = [&](const std::string& options) {
    EXPECT_EQ(std::system(("tar czf " + folder.path("t.tgz") + " " + options + " -C " + folder.path("in") + " x").c_str()), 0);
    std::ifstream file(folder.path("t.tgz"), std::ios::binary);
    return std::string(std::istreambuf_iterator<char>(file), {});
  };
  for (const char* format : {"--format=gnu", "--format=ustar", "--format=posix"}) {
    EXPECT_EQ(read_archive(packed(format)).value(), (ArchivedFiles{{"x/plain.txt", "text"}})) << format;
  }
  folder.write("in/x/" + long_name, "long");
  const ArchivedFiles both{{"x/plain.txt", "text"}, {"x/" + long_name, "long"}};
  for (const char* format : {"--format=gnu", "--format=posix"}) EXPECT_EQ(read_archive(packed(format)).value(), both) << format;
  folder.write("in/x/odd", "");
  fs::resize_file(folder.path("in/x/odd"), 8 << 20);
  for (const char* options : {"--sparse --format=gnu", "--sparse --format=posix"}) {
    EXPECT_NE(refusal(packed(options)).find("\"x/odd\", which is no ordinary file"), std::string::npos) << options;
    EXPECT_EQ(read_archive(packed(options), {.odd_entries = OddEntries::left_out}).value(), both) << options;
  }
  fs::remove(folder.path("in/x/odd"));
  fs::create_hard_link(folder.path("in/x/plain.txt"), folder.path("in/x/odd"));
  for (const char* format : {"--format=gnu", "--format=posix"}) {
    EXPECT_NE(refusal(packed(format)).find("which is no ordinary file"), std::string::npos) << format;
  }
  fs::remove(folder.path("in/x/odd"));
  fs::create_symlink("/etc/passwd", folder.path("in/x/link"));
  EXPECT_NE(refusal(packed("")).find("\"x/link\", which is no ordinary file"), std::string::npos);
  EXPECT_EQ(read_archive(packed(""), {.odd_entries = OddEntries::left_out}).value(), both);
}

}  // namespace
}  // namespace skidpad::runtime
