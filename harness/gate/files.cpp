#include "harness/gate/files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <memory>

#include "harness/runtime/real/file_descriptor.hpp"
#include "harness/runtime/real/openssl.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::gate {

namespace {

/// A regular file, open to be read.
class OpenFile {
 public:
  // Opening a named pipe must not block until a writer appears.
  explicit OpenFile(const std::filesystem::path& path) : path_(path), file_(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK)) {
    struct stat about = {};
    if (!file_ || ::fstat(file_.number(), &about) != 0) fail();
    if (!S_ISREG(about.st_mode)) throw UsageError(path.string() + ": is not a file");
    size_ = static_cast<std::size_t>(about.st_size);
  }
  std::size_t size() const { return size_; }
  /// Returns 0 at the end of the file.
  std::size_t read(char* buffer, std::size_t room) const {
    for (;;) {
      const ssize_t count = ::read(file_.number(), buffer, room);
      if (count >= 0) return static_cast<std::size_t>(count);
      if (errno != EINTR) fail();
    }
  }

 private:
  [[noreturn]] void fail() const { throw UsageError(path_.string() + ": cannot read: " + std::strerror(errno)); }

  const std::filesystem::path& path_;
  runtime::FileDescriptor file_;
  std::size_t size_ = 0;
};

}  // namespace

std::string read_bytes(const std::filesystem::path& path) {
  const OpenFile file(path);
  std::string bytes(file.size() + 1, '\0');  // one extra byte, to detect the end of the file without growing the buffer
  std::size_t size = 0;
  while (const std::size_t count = file.read(bytes.data() + size, bytes.size() - size)) {
    size += count;
    if (size == bytes.size()) bytes.resize(size + size / 2 + 4096);  // the file has grown
  }
  bytes.resize(size);
  return bytes;
}

runtime::Sha256 digest_of_file(const std::filesystem::path& path) {
  const OpenFile file(path);
  const std::unique_ptr<EVP_MD_CTX, runtime::Freeing<&EVP_MD_CTX_free>> context(EVP_MD_CTX_new());
  runtime::Sha256 digest;
  std::array<char, 65536> buffer;
  bool is_good = EVP_DigestInit_ex(context.get(), EVP_sha256(), nullptr) == 1;
  while (const std::size_t count = file.read(buffer.data(), buffer.size())) {
    is_good = is_good && EVP_DigestUpdate(context.get(), buffer.data(), count) == 1;
  }
  is_good = is_good && EVP_DigestFinal_ex(context.get(), digest.data(), nullptr) == 1;
  ASSERT(is_good);
  return digest;
}

bool is_below(const std::filesystem::path& path, const std::filesystem::path& folder) {
  return std::mismatch(folder.begin(), folder.end(), path.begin(), path.end()).first == folder.end();
}

}  // namespace skidpad::gate
