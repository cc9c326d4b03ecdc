#include "harness/driver/images/tar_stream.hpp"

#include <archive.h>
#include <archive_entry.h>
#include <openssl/evp.h>
#include <zlib.h>

#include <cerrno>
#include <fstream>
#include <utility>

#include "harness/runtime/assert.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::driver::images {
namespace {

constexpr std::size_t piece_bytes = 1 << 16;

class GzipReader {
 public:
  GzipReader(std::string_view first, ByteSource rest) : rest_(std::move(rest)) {
    if (::inflateInit2(&stream_, 15 + 16) != Z_OK) throw std::bad_alloc();
    feed(first);
  }
  GzipReader(const GzipReader&) = delete;
  ~GzipReader() { ::inflateEnd(&stream_); }

  std::string_view read() {
    stream_.next_out = reinterpret_cast<Bytef*>(piece_.data());
    stream_.avail_out = piece_bytes;
    while (stream_.avail_out == piece_bytes) {
      if (stream_.avail_in == 0) feed(rest_());
      if (status_ == Z_STREAM_END) {
        if (stream_.avail_in == 0 || *stream_.next_in == 0) break;  // tar may pad with zeros
        ::inflateReset(&stream_);                                   // several members, as in eStargz
      }
      status_ = ::inflate(&stream_, Z_NO_FLUSH);
      if (status_ != Z_OK && status_ != Z_STREAM_END) {
        throw ImageDamage{status_ == Z_BUF_ERROR ? "is damaged: its end is missing" : "is damaged: its bytes were altered"};
      }
    }
    return {piece_.data(), piece_bytes - stream_.avail_out};
  }

 private:
  void feed(std::string_view bytes) {
    stream_.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
    stream_.avail_in = static_cast<uInt>(bytes.size());
  }

  ByteSource rest_;
  z_stream stream_{};
  int status_ = Z_OK;
  std::string piece_ = std::string(piece_bytes, '\0');
};

TarEntry tar_entry_of(::archive_entry* entry) {
  const auto text = [](const char* name) { return std::string(name == nullptr ? "" : name); };
  const char* const original = ::archive_entry_hardlink(entry);
  const auto type = ::archive_entry_filetype(entry);
  using enum TarEntry::Type;
  return {.type = original != nullptr ? hard_link
                  : type == AE_IFREG  ? file
                  : type == AE_IFDIR  ? directory
                  : type == AE_IFLNK  ? symbolic_link
                                      : other,
          .path = text(::archive_entry_pathname(entry)),
          .link = text(original != nullptr ? original : ::archive_entry_symlink(entry)),
          .mode = ::archive_entry_perm(entry),
          .user = static_cast<std::uint32_t>(::archive_entry_uid(entry)),
          .group = static_cast<std::uint32_t>(::archive_entry_gid(entry)),
          .modified = ::archive_entry_mtime(entry),
          .size_bytes = static_cast<std::uint64_t>(::archive_entry_size(entry))};
}

}  // namespace

std::string shown_name(std::string_view name) {
  return "\"" + runtime::printable(name.substr(0, 200)) + (name.size() > 200 ? "...\"" : "\"");
}

ByteSource file_bytes(const std::string& path) {
  return [file = std::make_shared<std::ifstream>(path, std::ios::binary), piece = std::make_shared<std::string>(piece_bytes, '\0')] {
    if (!file->read(piece->data(), piece_bytes) && !file->eof()) throw ImageDamage{"cannot be read"};
    return std::string_view(piece->data(), static_cast<std::size_t>(file->gcount()));
  };
}

ByteSource memory_bytes(std::string_view bytes) {
  return [bytes]() mutable { return std::exchange(bytes, {}); };
}

ByteSource without_gzip(ByteSource packed) {
  std::string_view first = packed();
  constexpr std::pair<std::string_view, const char*> others[] = {
      {"\x28\xb5\x2f\xfd", "zstd"}, {"\3757zXZ", "xz"}, {"BZh91AY", "bzip2"}, {"PK\3\4", "zip"}};
  for (const auto& [magic, name] : others) {
    if (first.starts_with(magic)) throw ImageDamage{std::string("is compressed with ") + name + ", and only gzip is read"};
  }
  if (first.starts_with("\x1f\x8b")) return [reader = std::make_shared<GzipReader>(first, std::move(packed))] { return reader->read(); };
  return [first, rest = std::move(packed)]() mutable { return first.empty() ? rest() : std::exchange(first, {}); };
}

StreamDigest::StreamDigest() : context_(::EVP_MD_CTX_new(), &::EVP_MD_CTX_free) {
  ASSERT(::EVP_DigestInit_ex(context_.get(), ::EVP_sha256(), nullptr) == 1);
}

ByteSource StreamDigest::watch(ByteSource source) {
  return [this, source = std::move(source)] {
    const std::string_view piece = source();
    ASSERT(::EVP_DigestUpdate(context_.get(), piece.data(), piece.size()) == 1);
    return piece;
  };
}

std::string StreamDigest::finish() {
  runtime::Sha256 digest{};
  ASSERT(::EVP_DigestFinal_ex(context_.get(), digest.data(), nullptr) == 1);
  return "sha256:" + runtime::to_hex(digest);
}

TarStream::TarStream(ByteSource source)
    : source_(std::move(source)), piece_(piece_bytes, '\0'), tar_(::archive_read_new(), &::archive_free) {
  if (!tar_ || ::archive_read_support_format_tar(tar_.get()) != ARCHIVE_OK ||
      ::archive_read_support_format_empty(tar_.get()) != ARCHIVE_OK) {
    throw std::bad_alloc();
  }
  const auto read = [](::archive*, void* self, const void** bytes) -> la_ssize_t {
    TarStream& stream = *static_cast<TarStream*>(self);
    try {
      const std::string_view piece = stream.source_();
      *bytes = piece.data();
      return std::ssize(piece);
    } catch (...) {
      stream.failure_ = std::current_exception();
      return -1;
    }
  };
  if (::archive_read_open(tar_.get(), this, nullptr, read, nullptr) != ARCHIVE_OK) {
    refuse("is not a tar archive, or its first entry is damaged");
  }
}

void TarStream::refuse(const std::string& what) const {
  if (failure_) std::rethrow_exception(failure_);
  throw ImageDamage{what};
}

void TarStream::read_padding() {
  constexpr std::size_t padding_bytes_max = 16 << 20;
  if (failure_) std::rethrow_exception(failure_);
  for (std::size_t total = 0; const std::size_t size = source_().size(); total += size) {
    if (total > padding_bytes_max) refuse("is damaged: it goes on after its last entry");
  }
}

std::optional<TarEntry> TarStream::next() {
  ::archive_entry* entry = nullptr;
  const int status = ::archive_read_next_header(tar_.get(), &entry);
  if (status == ARCHIVE_EOF) {
    read_padding();
    return std::nullopt;
  }
  // libarchive warns of a name that the locale cannot express, and keeps its bytes.
  if (status != ARCHIVE_OK && status != ARCHIVE_WARN) {
    refuse("is damaged or cut off near byte " + std::to_string(::archive_read_header_position(tar_.get())));
  }
  return tar_entry_of(entry);
}

ByteSource TarStream::content() {
  return [this] {
    const la_ssize_t size = ::archive_read_data(tar_.get(), piece_.data(), piece_.size());
    if (size < 0) refuse("is damaged: its end is missing");
    return std::string_view(piece_.data(), static_cast<std::size_t>(size));
  };
}

}  // namespace skidpad::driver::images
