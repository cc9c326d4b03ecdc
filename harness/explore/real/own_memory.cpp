#include "harness/explore/real/own_memory.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <array>
#include <cinttypes>
#include <cstdio>
#include <fstream>

namespace skidpad::explore {
namespace {

constexpr std::uintptr_t small_page_bytes = 4096, large_page_bytes = 2 << 20;
constexpr std::uintptr_t heap_bytes_max = std::uintptr_t{4} << 30;  ///< a larger mapping is a sanitizer's, and nearly empty
constexpr std::size_t own_pages_min = 96, large_pages_max = 128;
constexpr int advice_collapse = 25;  ///< MADV_COLLAPSE, which Debian 12's C library does not name

/// Counts the small pages in a huge page that no other process shares.
std::size_t count_own_pages(int page_map, std::uintptr_t large_page) {
  constexpr int exclusive_bit = 56;
  std::array<std::uint64_t, large_page_bytes / small_page_bytes> entries{};
  if (::pread(page_map, entries.data(), sizeof entries, static_cast<off_t>(large_page / small_page_bytes * sizeof entries[0])) < 0) {
    return 0;
  }
  std::size_t count = 0;
  for (const std::uint64_t entry : entries) count += (entry >> exclusive_bit) & 1;
  return count;
}

std::uintptr_t rounded_up(std::uintptr_t address) { return (address + large_page_bytes - 1) / large_page_bytes * large_page_bytes; }
void* at(std::uintptr_t address) {
  return reinterpret_cast<void*>(address);
}  // NOLINT(performance-no-int-to-ptr): the kernel tells addresses as numbers

}  // namespace

std::vector<void*> large_pages_in_use() {
  const int page_map = ::getpagesize() == small_page_bytes ? ::open("/proc/self/pagemap", O_RDONLY | O_CLOEXEC) : -1;
  if (page_map < 0) return {};
  std::vector<void*> pages;
  std::ifstream maps("/proc/self/maps");
  for (std::string line; std::getline(maps, line);) {
    std::uintptr_t begin = 0, end = 0, file = 0;
    if (std::sscanf(line.c_str(), "%" SCNxPTR "-%" SCNxPTR " rw-p %*s %*s %" SCNuPTR, &begin, &end, &file) != 3 || file != 0 ||
        end - begin > heap_bytes_max) {
      continue;
    }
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
    ::madvise(page, small_page_bytes, MADV_POPULATE_WRITE);  // a fully shared huge page would count as already collapsed
    ::madvise(page, large_page_bytes, advice_collapse);
  }
}

}  // namespace skidpad::explore
