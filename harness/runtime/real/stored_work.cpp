#include "harness/runtime/real/stored_work.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <fstream>
#include <sstream>

#include "harness/runtime/json_text.hpp"
#include "harness/runtime/real/own_file.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::runtime {
namespace {

constexpr std::size_t stored_work_depth_max = 256;

std::filesystem::path& stored_work_folder() {
  static std::filesystem::path folder;
  return folder;
}

void make_own_store_folder(const std::filesystem::path& folder) {
  const auto refusal = [&folder](const std::string& why) {
    return UsageError("--stored: " + folder.string() + ": " + why + "; expected a directory that only you can write to");
  };
  struct stat facts{};
  if ((::mkdir(folder.c_str(), 0700) != 0 && errno != EEXIST) || ::stat((folder / ".").c_str(), &facts) != 0) {
    throw refusal(error_text(errno));
  }
  // Stored files get executed. Group write access is allowed, as the group may be the user's own, but the user must still own the inner
  // folder.
  if (facts.st_uid != ::geteuid() || (facts.st_mode & S_IWOTH) != 0) throw refusal("another user can change it");
}

}  // namespace

void store_work_in(const std::filesystem::path& folder) {
  stored_work_folder().clear();
  if (folder.empty()) return;
  std::error_code ignored;
  std::filesystem::create_directories(folder.parent_path(), ignored);
  make_own_store_folder(folder);
  const std::filesystem::path of_this_build = std::filesystem::canonical(folder) / to_hex(sha256(file_stamp(own_file()))).substr(0, 12);
  make_own_store_folder(of_this_build);
  stored_work_folder() = of_this_build;
}

std::string file_stamp(const std::filesystem::path& file) {
  struct stat facts{};
  (void)::stat(file.c_str(), &facts);
  std::ostringstream stamp;
  stamp << file << ' ' << facts.st_dev << ' ' << facts.st_ino << ' ' << facts.st_size << ' ' << facts.st_ctim.tv_sec << ' '
        << facts.st_ctim.tv_nsec << '\n';
  return stamp.str();
}

StoredWork::StoredWork(const std::string& key) {
  if (stored_work_folder().empty()) return;
  const std::string place = stored_work_folder() / to_hex(sha256(key)).substr(0, 32);
  lock_ = FileDescriptor(::open((place + ".lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (::flock(lock_.number(), LOCK_EX) == 0) place_ = place;
}

Json StoredWork::find() const {
  if (place_.empty()) return nullptr;
  std::ostringstream text;
  text << std::ifstream(place_ + ".json").rdbuf();
  auto stored = parse_json(text.view(), stored_work_depth_max);
  return stored && stored.value().is_array() ? std::move(stored.value()[0]) : Json();
}

void StoredWork::keep(const Json& result) const {
  // The brackets make a truncated text invalid JSON. A run that is killed here leaves such a text.
  if (!place_.empty()) std::ofstream(place_ + ".json") << '[' << json_text(result) << ']';
}

void wait_for_another_second() { ::sleep(1); }

}  // namespace skidpad::runtime
