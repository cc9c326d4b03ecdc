#include "harness/runtime/archive.hpp"

#include <archive.h>
#include <archive_entry.h>
#include <zlib.h>

#include <cerrno>
#include <memory>
#include <optional>

#include "harness/runtime/printable.hpp"

namespace skidpad::runtime {
namespace {

/// What is wrong with an archive; only read_archive() sees it.
struct Damage {
  std::string what;
};

using TarHandle = std::unique_ptr<::archive, decltype(&::archive_free)>;

constexpr int gzip_window = 15 + 16;  ///< tells zlib to use gzip's header and checksum

std::string compressed(std::string_view bytes) {
  z_stream stream{};
  if (::deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, gzip_window, 8, Z_DEFAULT_STRATEGY) != Z_OK) {
    throw std::runtime_error("zlib cannot compress: out of memory");
  }
  std::string packed(::deflateBound(&stream, bytes.size()), '\0');
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
  stream.avail_in = static_cast<uInt>(bytes.size());
  stream.next_out = reinterpret_cast<Bytef*>(packed.data());
  stream.avail_out = static_cast<uInt>(packed.size());
  const int result = ::deflate(&stream, Z_FINISH);
  packed.resize(stream.total_out);
  ::deflateEnd(&stream);
  if (result != Z_STREAM_END) throw std::runtime_error("zlib cannot compress");
  return packed;
}

/// Does not use libarchive's gzip filter, which does not verify the checksum.
std::string decompressed(std::string_view packed, std::uint64_t bytes_max) {
  const auto refuse_size = [bytes_max] {
    throw Damage{"holds more than " + std::to_string(bytes_max >> 20) + " MiB, and was not unpacked"};
  };
  if (packed.size() > bytes_max) refuse_size();
  z_stream stream{};
  if (::inflateInit2(&stream, gzip_window) != Z_OK) throw std::runtime_error("zlib cannot decompress: out of memory");
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(packed.data()));
  stream.avail_in = static_cast<uInt>(packed.size());
  std::string bytes;
  std::string piece(1 << 18, '\0');
  int result = Z_OK;
  while (result == Z_OK && bytes.size() <= bytes_max) {
    stream.next_out = reinterpret_cast<Bytef*>(piece.data());
    stream.avail_out = static_cast<uInt>(piece.size());
    result = ::inflate(&stream, Z_NO_FLUSH);
    bytes.append(piece, 0, piece.size() - stream.avail_out);
  }
  ::inflateEnd(&stream);
  if (bytes.size() > bytes_max) refuse_size();
  if (result != Z_STREAM_END) {
    throw Damage{std::string("is damaged: ") + (result == Z_BUF_ERROR ? "its end is missing" : "its bytes were altered")};
  }
  return bytes;
}

/// Walks through an unpacked archive.
class ArchiveReader {
 public:
  ArchiveReader(std::string_view bytes, const ArchiveRules& rules) : bytes_(bytes), rules_(rules) {
    if (!tar_ || ::archive_read_support_format_tar(tar_.get()) != ARCHIVE_OK) throw std::bad_alloc();
    if (::archive_read_open_memory(tar_.get(), bytes.data(), bytes.size()) != ARCHIVE_OK) {
      refuse("is not a tar archive, or its first entry is damaged");
    }
  }

  ArchivedFiles read() {
    ArchivedFiles files;
    while (::archive_entry* entry = next_entry()) {
      take(entry, files);
      if (files.size() > rules_.files_max) refuse("holds more than " + std::to_string(rules_.files_max) + " files");
    }
    return files;
  }

 private:
  [[noreturn]] static void refuse(const std::string& what) { throw Damage{what}; }

  /// Null after the last one.
  ::archive_entry* next_entry() {
    ::archive_entry* entry = nullptr;
    const int status = ::archive_read_next_header(tar_.get(), &entry);
    const auto at = std::min(static_cast<std::size_t>(::archive_read_header_position(tar_.get())), bytes_.size());
    if (status == ARCHIVE_EOF) {
      // libarchive also accepts an archive that was cut off between two entries.
      if (!bytes_.substr(at).starts_with(std::string(512, '\0'))) refuse("has no end");
      return nullptr;
    }
    // libarchive warns of a name that the locale cannot express, and keeps its bytes.
    const bool has_raw_name = status == ARCHIVE_WARN && ::archive_errno(tar_.get()) == EILSEQ;
    if (status != ARCHIVE_OK && !has_raw_name) refuse("has a damaged entry at byte " + std::to_string(at));
    return entry;
  }

  /// None for a sparse file. Its holes are never filled, so the files are no larger than the archive.
  std::optional<std::string> content_of(::archive_entry* entry) {
    const la_int64_t size = ::archive_entry_size(entry);
    std::string content;
    const void* piece = nullptr;
    std::size_t piece_size = 0;
    la_int64_t offset = 0;
    for (int status = 0; (status = ::archive_read_data_block(tar_.get(), &piece, &piece_size, &offset)) != ARCHIVE_EOF;) {
      if (status != ARCHIVE_OK) refuse("says that an entry has " + std::to_string(size) + " bytes, but ends before");
      if (offset != std::ssize(content)) return std::nullopt;
      content.append(static_cast<const char*>(piece), piece_size);
    }
    if (std::ssize(content) != size) return std::nullopt;
    return content;
  }

  void take(::archive_entry* entry, ArchivedFiles& files) {
    const auto type = ::archive_entry_filetype(entry);
    if (type == AE_IFDIR && ::archive_entry_size(entry) == 0) return;  // folders are implied by the files in them
    const char* name = ::archive_entry_pathname(entry);
    std::string path = name == nullptr ? "" : name;
    auto content = type == AE_IFREG && ::archive_entry_hardlink(entry) == nullptr ? content_of(entry) : std::nullopt;
    if (rules_.odd_entries == OddEntries::left_out) {
      path = inner_path(path);
      if (content && !path.empty()) files[path] = std::move(*content);
      return;
    }
    check_path(path);
    if (!content) {
      refuse("holds \"" + printable(path) + "\", which is no ordinary file but a link, a device or a sparse file; expected only files");
    }
    if (!files.emplace(path, std::move(*content)).second) refuse("holds \"" + printable(path) + "\" twice");
  }

  /// "./a//b/" -> "a/b"; "" for a path that leads out of the folder.
  static std::string inner_path(std::string_view path) {
    std::string inner;
    while (!path.empty()) {
      const std::string_view part = path.substr(0, path.find('/'));
      path.remove_prefix(std::min(part.size() + 1, path.size()));
      if (part == "..") return "";
      if (!part.empty() && part != ".") inner.append(inner.empty() ? "" : "/").append(part);
    }
    return inner;
  }

  static void check_path(const std::string& path) {
    bool good = !path.empty() && path.find_first_of("\\\n\r\x1b") == std::string::npos;
    for (std::size_t begin = 0; good && begin <= path.size();) {
      const std::size_t end = std::min(path.find('/', begin), path.size());
      const std::string_view part = std::string_view(path).substr(begin, end - begin);
      good = !part.empty() && part != "..";
      begin = end + 1;
    }
    if (!good) refuse("holds \"" + printable(path) + "\", a name that leads out of its folder or is none");
  }

  std::string_view bytes_;
  const ArchiveRules& rules_;
  TarHandle tar_{::archive_read_new(), &::archive_free};
};

}  // namespace

std::string write_tar(const ArchivedFiles& files) {
  std::string written;
  const auto append = [](::archive*, void* to, const void* bytes, std::size_t size) {
    static_cast<std::string*>(to)->append(static_cast<const char*>(bytes), size);
    return static_cast<la_ssize_t>(size);
  };
  const TarHandle tar(::archive_write_new(), &::archive_free);
  const std::unique_ptr<::archive_entry, decltype(&::archive_entry_free)> entry(::archive_entry_new(), &::archive_entry_free);
  if (!tar || !entry) throw std::bad_alloc();
  const auto check = [&tar](la_ssize_t status) {
    if (status >= ARCHIVE_OK) return;
    const char* reason = ::archive_error_string(tar.get());
    throw std::runtime_error(std::string("cannot write a tar archive: ") + (reason == nullptr ? "unknown error" : reason));
  };
  check(::archive_write_set_format_gnutar(tar.get()));  // stores names of any length as bytes; pax would convert them by the locale
  check(::archive_write_set_bytes_in_last_block(tar.get(), 1));
  check(::archive_write_open(tar.get(), &written, nullptr, append, nullptr));
  ::archive_entry_set_mode(entry.get(), AE_IFREG | 0644);
  for (const auto& [path, bytes] : files) {
    ::archive_entry_copy_pathname(entry.get(), path.c_str());
    ::archive_entry_set_size(entry.get(), std::ssize(bytes));
    check(::archive_write_header(tar.get(), entry.get()));
    check(::archive_write_data(tar.get(), bytes.data(), bytes.size()));
  }
  check(::archive_write_close(tar.get()));
  return written;
}

std::string pack_archive(const ArchivedFiles& files) { return compressed(write_tar(files)); }

Result<ArchivedFiles> read_archive(std::string_view bytes, ArchiveRules rules) {
  try {
    if (!bytes.starts_with("\x1f\x8b")) return ArchiveReader(bytes, rules).read();
    return ArchiveReader(decompressed(bytes, rules.bytes_max), rules).read();
  } catch (const Damage& damage) {
    return Error(ErrorCode::corrupt, damage.what);
  }
}

}  // namespace skidpad::runtime
