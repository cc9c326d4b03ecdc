// What runs take from a store, and when they must not.
#include "harness/scenario/install/stored_rendering.hpp"

#include <gtest/gtest.h>

#include "harness/driver/images/image_testing.hpp"
#include "harness/driver/process/container/host_images.hpp"
#include "harness/runtime/real/stored_work.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/scenario_folder_testing.hpp"

namespace skidpad::scenario::stored_rendering_test {

namespace fs = std::filesystem;

class StoredRuns : public ::testing::Test {
 protected:
  StoredRuns() { runtime::store_work_in(folder_.path("store")); }
  ~StoredRuns() override { runtime::store_work_in(""); }

  /// The number of the rendering that the result comes from.
  int render(const std::string& key = "key", Rendering kind = Rendering::repeatable) {
    const auto anew = [this] {
      return Rendered{{{Json{{"number", ++count_}}, "file", 7}}, {folder_.path("source")}, false, {folder_.path("secret")}};
    };
    const Manifest manifest = render_or_recall(key, {folder_.path("tool")}, kind, anew).value().manifests.at(0);
    EXPECT_EQ(manifest.file + std::to_string(manifest.line), "file7");
    return manifest.object["number"];
  }

  const ScenarioFolder folder_;
  int count_ = 0;
};

TEST_F(StoredRuns, RenderOnceUntilAnInputChanges) {
  int expected = 0;
  for (const char* input : {"nothing", "tool", "source", "secret"}) {
    folder_.write(input, "new");
    EXPECT_EQ(render(), ++expected) << input;
    EXPECT_EQ(render(), expected) << input;
  }
  EXPECT_EQ(render("other"), ++expected);
}

TEST_F(StoredRuns, ShareNothingThatComesOutDifferently) {
  for (const int expected : {1, 3, 4}) EXPECT_EQ(render("key", Rendering::may_vary), expected);
}

TEST_F(StoredRuns, IgnoreWhatAKilledRunWroteInPart) {
  const runtime::StoredWork work("key");
  work.keep(123);
  EXPECT_EQ(work.find(), 123);
  for (std::uintmax_t size = fs::file_size(work.place() + ".json"); size-- > 0;) {
    fs::resize_file(work.place() + ".json", size);
    EXPECT_EQ(work.find(), Json());
  }
}

TEST_F(StoredRuns, DigestAChangedProgramAgain) {
  for (const std::size_t size : {200'000, 200'001}) {
    const std::string bytes(size, 'a'), file = folder_.write("program", bytes);
    for (int run = 0; run < 2; ++run) EXPECT_EQ(digest_of_user_file(file), runtime::to_hex(runtime::sha256(bytes)));
  }
}

TEST_F(StoredRuns, UnpackAnImageOnce) {
  namespace samples = driver::images::samples;
  const std::string archive =
      folder_.write("image.tar", runtime::pack_archive(samples::docker_files({samples::layer_of({{"app", "x"}})}, {{"User", "7"}})));
  for (const bool is_first : {true, false}) {
    client::machines::ImagePatterns patterns;
    const auto& image = patterns.substitutes["*"] = {client::machines::ImageKind::archive, archive};
    ASSERT_TRUE(driver::process::unpack_archives(patterns, folder_.path("images")));
    EXPECT_EQ(image.config.user, "7");
    EXPECT_TRUE(fs::exists(image.path + "/app"));
    EXPECT_EQ(fs::create_directory(image.path + "/mark"), is_first);
  }
}

TEST_F(StoredRuns, NeedAFolderThatNobodyElseCanChange) {
  EXPECT_EQ(fs::status(folder_.path("store")).permissions(), fs::perms::owner_all);
  fs::permissions(folder_.path("store"), fs::perms::all);
  EXPECT_THROW(runtime::store_work_in(folder_.path("store")), UsageError);
  EXPECT_THROW(runtime::store_work_in(folder_.write("file", "")), UsageError);
}

}  // namespace skidpad::scenario::stored_rendering_test
