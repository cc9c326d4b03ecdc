#include "harness/runtime/archive.hpp"

#include <zlib.h>

#include <array>
#include <charconv>
#include <cstring>
#include <utility>

#include "harness/runtime/printable.hpp"

namespace skidpad::runtime {
namespace {

/// What is wrong with an archive; only read_archive() sees it.
struct Damage {
  std::string what;
};

constexpr std::size_t block = 512;
constexpr int gzip_window = 15 + 16;  ///< zlib's way to say: with gzip's head and checksum

/// Where POSIX puts the fields of a header, and how long they are.
struct Field {
  std::size_t at;
  std::size_t size;
};
constexpr Field name_field{0, 100}, mode_field{100, 8}, owner_field{108, 8}, group_field{116, 8}, size_field{124, 12}, time_field{136, 12}, sum_field{148, 8}, type_field{156, 1}, magic_field{257, 6},
    version_field{263, 2}, prefix_field{345, 155};

using Block = std::array<char, block>;

void put(Block& header, Field field, std::string_view text) { std::memcpy(header.data() + field.at, text.data(), std::min(text.size(), field.size)); }

/// Octal digits and a null byte, which fill the field.
void put_number(Block& header, Field field, std::uint64_t number) {
  std::string digits(field.size - 1, '0');
  for (std::size_t i = digits.size(); i > 0 && number > 0; number /= 8) digits[--i] = static_cast<char>('0' + number % 8);
  put(header, field, digits);
}

/// The sum of a header's bytes, those of the sum itself taken for blanks.
std::uint64_t sum_of(std::string_view header) {
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i < block; ++i) sum += i >= sum_field.at && i < sum_field.at + sum_field.size ? ' ' : static_cast<unsigned char>(header[i]);
  return sum;
}

Block header_of(std::string_view name, std::uint64_t size, std::string_view type) {
  Block header{};
  put(header, name_field, name);
  put_number(header, mode_field, 0644);
  put_number(header, owner_field, 0);
  put_number(header, group_field, 0);
  put_number(header, size_field, size);
  put_number(header, time_field, 0);
  put(header, type_field, type);
  put(header, magic_field, "ustar");
  put(header, version_field, "00");
  put_number(header, sum_field, sum_of({header.data(), block}));
  return header;
}

void add_entry(std::string& archive, std::string_view name, std::string_view bytes, std::string_view type) {
  const Block header = header_of(name, bytes.size(), type);
  archive.append(header.data(), block).append(bytes);
  archive.resize((archive.size() + block - 1) / block * block);
}

/// "LENGTH path=NAME", where the length counts its own digits, too: POSIX's way to give the next entry a name that its header has no room for.
std::string path_record(const std::string& path) {
  const std::string rest = " path=" + path + "\n";
  std::size_t length = rest.size();
  while (rest.size() + std::to_string(length).size() != length) length = rest.size() + std::to_string(length).size();
  return std::to_string(length) + rest;
}

std::string compressed(std::string_view bytes) {
  z_stream stream{};
  if (::deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, gzip_window, 8, Z_DEFAULT_STRATEGY) != Z_OK) throw std::runtime_error("zlib cannot compress: out of memory");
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

std::string decompressed(std::string_view packed, std::uint64_t bytes_max) {
  const auto refuse_size = [bytes_max] { throw Damage{"holds more than " + std::to_string(bytes_max >> 20) + " MiB, and was not unpacked"}; };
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
  if (result != Z_STREAM_END) throw Damage{std::string("is damaged: ") + (result == Z_BUF_ERROR ? "its end is missing" : "its bytes were altered")};
  return bytes;
}

/// Walks through an unpacked archive.
class ArchiveReader {
 public:
  ArchiveReader(std::string_view bytes, const ArchiveRules& rules) : bytes_(bytes), rules_(rules) {}

  ArchivedFiles read() {
    ArchivedFiles files;
    while (at_ + block <= bytes_.size()) {
      const std::string_view header = bytes_.substr(at_, block);
      if (header.find_first_not_of('\0') == std::string_view::npos) return files;
      if (number(header, sum_field) != sum_of(header)) refuse("has a damaged entry at byte " + std::to_string(at_));
      at_ += block;
      const std::uint64_t size = number(header, size_field);
      if (size > bytes_.size() - at_) refuse("says that an entry has " + std::to_string(size) + " bytes, but ends before");
      take(header, bytes_.substr(at_, size), files);
      at_ += (size + block - 1) / block * block;
    }
    refuse("has no end");
  }

 private:
  [[noreturn]] static void refuse(const std::string& what) { throw Damage{what}; }
  bool leaves_out() const { return rules_.odd_entries == OddEntries::left_out; }

  std::string text(std::string_view header, Field field) const {
    const std::string_view all = header.substr(field.at, field.size);
    return std::string(all.substr(0, all.find('\0')));
  }

  std::uint64_t number(std::string_view header, Field field) const {
    std::string digits = text(header, field);
    digits.erase(0, std::min(digits.find_first_not_of(' '), digits.size()));
    while (!digits.empty() && digits.back() == ' ') digits.pop_back();
    std::uint64_t value = 0;
    const auto end = std::from_chars(digits.data(), digits.data() + digits.size(), value, 8);
    if (digits.empty() || end.ec != std::errc() || end.ptr != digits.data() + digits.size()) refuse("has a damaged entry at byte " + std::to_string(at_));
    return value;
  }

  void take(std::string_view header, std::string_view content, ArchivedFiles& files) {
    const char type = header[type_field.at];
    if (type == 'g') return;  // what is said of all entries: times and comments
    if (type == 'x') return take_record(content);
    if (type == 'L') return void(long_name_ = content.substr(0, content.find('\0')));  // GNU's way to give a long name
    const std::string prefix = text(header, prefix_field), name = text(header, name_field);
    const bool is_posix = header.substr(magic_field.at, magic_field.size) == std::string_view("ustar\0", 6);  // GNU's tar keeps other things there
    std::string path = is_posix && !prefix.empty() ? prefix + "/" + name : name;
    if (!long_name_.empty()) path = std::exchange(long_name_, "");
    if (type == '5') return;  // a folder: made for the files in it
    const bool is_file = type == '0' || type == '\0';
    if (leaves_out()) {
      path = inner_path(path);
      if (is_file && !path.empty()) files[path] = content;
      return check_count(files);
    }
    if (!is_file) refuse("holds \"" + printable(path) + "\", which is no ordinary file but a link or a device; expected only files");
    check_path(path);
    if (!files.emplace(path, content).second) refuse("holds \"" + printable(path) + "\" twice");
    check_count(files);
  }

  void check_count(const ArchivedFiles& files) const {
    if (files.size() > rules_.files_max) refuse("holds more than " + std::to_string(rules_.files_max) + " files");
  }

  /// "./a//b/" -> "a/b"; "" for one that leads out.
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

  /// Lines "LENGTH KEY=VALUE" about the next entry.
  void take_record(std::string_view content) {
    while (!content.empty()) {
      std::size_t length = 0;
      const auto end = std::from_chars(content.data(), content.data() + content.size(), length);
      const auto digits = static_cast<std::size_t>(end.ptr - content.data());
      if (end.ec != std::errc() || length <= digits + 1 || length > content.size()) refuse("has a damaged entry at byte " + std::to_string(at_));
      const std::string_view record = content.substr(digits + 1, length - digits - 2);
      if (record.starts_with("path=")) long_name_ = record.substr(5);
      if (record.starts_with("size=")) refuse("holds an entry of many gigabytes");
      content.remove_prefix(length);
    }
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
  std::size_t at_ = 0;
  std::string long_name_;  ///< of the next entry; "" if its header holds it
};

}  // namespace

std::string write_tar(const ArchivedFiles& files) {
  std::string archive;
  for (const auto& [path, bytes] : files) {
    if (path.size() > name_field.size) add_entry(archive, "name", path_record(path), "x");
    add_entry(archive, path, bytes, "0");
  }
  archive.append(2 * block, '\0');
  return archive;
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
