/// @file tar_stream.hpp
/// Reads tar archives that are too large for memory, also one inside another. Everything here throws ImageDamage.
#pragma once

#include <cstdint>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <string>

struct archive;
struct evp_md_ctx_st;

namespace skidpad::driver::images {

/// Its message is meant to follow the archive's name: "is damaged: its end is missing".
struct ImageDamage {
  std::string what;
};

/// A name from an archive, shortened and in quotes.
std::string shown_name(std::string_view name);

/// The next piece, valid until the next call; empty at the end.
using ByteSource = std::function<std::string_view()>;

ByteSource file_bytes(const std::string& path);
ByteSource memory_bytes(std::string_view bytes);
/// Decompresses gzip, and passes other data through. Unlike libarchive's filter, it verifies gzip's checksum.
ByteSource without_gzip(ByteSource packed);

class StreamDigest {
 public:
  StreamDigest();
  /// Hashes the bytes read through the returned source. This object must outlive that source.
  ByteSource watch(ByteSource source);
  /// "sha256:..."
  std::string finish();

 private:
  std::shared_ptr<evp_md_ctx_st> context_;
};

struct TarEntry {
  enum class Type {
    file,
    directory,
    symbolic_link,
    hard_link,
    other
  };
  Type type = Type::directory;
  std::string path, link;
  std::uint32_t mode = 0755, user = 0, group = 0;
  std::int64_t modified = 0;
  std::uint64_t size_bytes = 0;
};

class TarStream {
 public:
  explicit TarStream(ByteSource source);
  TarStream(const TarStream&) = delete;

  /// None after the last entry; the source has then been read to its end.
  std::optional<TarEntry> next();
  /// The content of the entry that next() returned.
  ByteSource content();

 private:
  [[noreturn]] void refuse(const std::string& what) const;
  void read_padding();

  ByteSource source_;
  std::exception_ptr failure_;  ///< thrown by the source; it must not unwind through libarchive
  std::string piece_;
  std::shared_ptr<::archive> tar_;
};

}  // namespace skidpad::driver::images
