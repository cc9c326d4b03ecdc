#include "harness/explore/real/own_memory.hpp"

#include <fcntl.h>
#include <link.h>
#include <sys/mman.h>
#include <unistd.h>

#include <array>
#include <cinttypes>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <span>
#include <utility>

namespace skidpad::explore {
namespace {

constexpr std::uintptr_t small_page_bytes = 4096, large_page_bytes = 2 << 20;
constexpr std::uintptr_t heap_bytes_max = std::uintptr_t{4} << 30;  ///< a larger mapping is a sanitizer's, and nearly empty
constexpr std::size_t own_pages_min = 96, large_pages_max = 128;
constexpr int advice_collapse = 25;  ///< MADV_COLLAPSE, which Debian 12's C library does not name
#ifdef SKIDPAD_ASAN
constexpr bool is_sanitized = true;  ///< some linkers put guarded data among the code
#else
constexpr bool is_sanitized = false;
#endif

/// Of the small pages in a large one, those that no other process shares.
std::size_t count_own_pages(int page_map, std::uintptr_t large_page) {
  constexpr int exclusive_bit = 56;
  std::array<std::uint64_t, large_page_bytes / small_page_bytes> entries{};
  if (::pread(page_map, entries.data(), sizeof entries, static_cast<off_t>(large_page / small_page_bytes * sizeof entries[0])) < 0) return 0;
  std::size_t count = 0;
  for (const std::uint64_t entry : entries) count += (entry >> exclusive_bit) & 1;
  return count;
}

std::uintptr_t rounded_up(std::uintptr_t address) { return (address + large_page_bytes - 1) / large_page_bytes * large_page_bytes; }
void* at(std::uintptr_t address) { return reinterpret_cast<void*>(address); }  // NOLINT(performance-no-int-to-ptr): the kernel tells addresses as numbers

/// An equal copy takes the place of the whole large pages in it at one stroke, so it may hold the code that is running.
void replace_code_by_copy(std::uintptr_t begin, std::uintptr_t end) {
  begin = rounded_up(begin);
  if (begin + large_page_bytes > end) return;
  const std::size_t bytes = (end - begin) / large_page_bytes * large_page_bytes;
  void* const room = ::mmap(nullptr, bytes + large_page_bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (room == MAP_FAILED) return;
  void* const copy = at(rounded_up(reinterpret_cast<std::uintptr_t>(room)));
  if (::madvise(copy, bytes, MADV_HUGEPAGE) == 0) {
    std::memcpy(copy, at(begin), bytes);
    if (::mprotect(copy, bytes, PROT_READ | PROT_EXEC) == 0) ::mremap(copy, bytes, bytes, MREMAP_MAYMOVE | MREMAP_FIXED, at(begin));
  }
  ::munmap(room, bytes + large_page_bytes);
}

}  // namespace

void put_code_on_large_pages() {
  static bool is_done = is_sanitized || std::getenv("SKIDPAD_SMALL_PAGES") != nullptr;
  const auto move_code = [](dl_phdr_info* program, std::size_t, void*) {
    for (const auto& segment : std::span(program->dlpi_phdr, program->dlpi_phnum)) {
      const std::uintptr_t begin = program->dlpi_addr + segment.p_vaddr;
      if (segment.p_type == PT_LOAD && segment.p_flags == (PF_R | PF_X)) replace_code_by_copy(begin, begin + segment.p_memsz);
    }
    return 1;  // the libraries come after it, and are small
  };
  if (!std::exchange(is_done, true)) ::dl_iterate_phdr(move_code, nullptr);
}

std::vector<void*> large_pages_in_use() {
  const int page_map = ::getpagesize() == small_page_bytes ? ::open("/proc/self/pagemap", O_RDONLY | O_CLOEXEC) : -1;
  if (page_map < 0) return {};
  std::vector<void*> pages;
  std::ifstream maps("/proc/self/maps");
  for (std::string line; std::getline(maps, line);) {
    std::uintptr_t begin = 0, end = 0, file = 0;
    if (std::sscanf(line.c_str(), "%" SCNxPTR "-%" SCNxPTR " rw-p %*s %*s %" SCNuPTR, &begin, &end, &file) != 3 || file != 0 || end - begin > heap_bytes_max) continue;
    for (std::uintptr_t page = rounded_up(begin); page + large_page_bytes <= end; page += large_page_bytes) {
      if (count_own_pages(page_map, page) >= own_pages_min) pages.push_back(at(page));
    }
  }
  ::close(page_map);
  if (pages.size() > large_pages_max) pages.clear();
  return pages;
}

void take_own_copies(const std::vector<void*>& large_pages) {
  for (void* const page : large_pages) {
    ::madvise(page, small_page_bytes, MADV_POPULATE_WRITE);  // one that is shared as a whole would count as collapsed already
    ::madvise(page, large_page_bytes, advice_collapse);
  }
}

}  // namespace skidpad::explore
