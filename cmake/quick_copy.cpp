// Takes the place of memcpy in the programs that simulate. From 2,112 bytes on, Debian 12's C library copies with `rep movsb`, which is several times
// slower than a loop on processors of AMD. A simulated cluster copies lists and snapshots all the time.
#include <cstddef>

// NOLINTBEGIN(bugprone-reserved-identifier, readability-identifier-naming): the linker's --wrap asks for these names
extern "C" void* __real_memcpy(void* to, const void* from, std::size_t bytes);

namespace {

constexpr std::size_t piece_bytes = 2048;

[[gnu::noinline]] void* copy_in_pieces(char* to, const char* from, std::size_t bytes) {
  for (std::size_t done = 0; done < bytes; done += piece_bytes) __real_memcpy(to + done, from + done, bytes - done < piece_bytes ? bytes - done : piece_bytes);
  return to;
}

}  // namespace

extern "C" void* __wrap_memcpy(void* to, const void* from, std::size_t bytes) {
  return bytes <= piece_bytes ? __real_memcpy(to, from, bytes) : copy_in_pieces(static_cast<char*>(to), static_cast<const char*>(from), bytes);
}
// NOLINTEND(bugprone-reserved-identifier, readability-identifier-naming)
