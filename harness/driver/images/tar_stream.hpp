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

/// To be put behind the archive's name: "is damaged: its end is missing".
struct ImageDamage {
  std::string what;
};

/// A name from an archive, shortened and in quotes.
std::string shown_name(std::string_view name);

/// The next piece, valid until the next call; empty at the end.
using ByteSource = std::function<std::string_view()>;

ByteSource file_bytes(const std::string& path);
ByteSource memory_bytes(std::string_view bytes);
/// Passes on what is not compressed. Unlike libarchive's filter, it verifies gzip's checksum.
ByteSource without_gzip(ByteSource packed);

class StreamDigest {
 public:
  StreamDigest();
  /// Digests what passes through. Must outlive the result.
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

  /// None after the last, when the source has been read to its end.
  std::optional<TarEntry> next();
  /// Of the entry that next() has returned.
  ByteSource content();

 private:
  [[noreturn]] void refuse(const std::string& what) const;
  void read_padding();

  ByteSource source_;
  std::exception_ptr failure_;  ///< of the source, which must not unwind libarchive
  std::string piece_;
  std::shared_ptr<::archive> tar_;
};

}  // namespace skidpad::driver::images
