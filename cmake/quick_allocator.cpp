// Linked into the programs that use mimalloc. A simulated cluster reads small objects all over some 100 MB: on pages of 2 MiB it runs a
// sixth faster (a missed translation is dear, most of all in a virtual machine). Where there are no such pages nothing changes.
//
// mimalloc uses a page up before it hands out what was freed there, which by then has left the processor's cache. So the main thread keeps the blocks that
// it freed last, and uses them first.
//
// The dozens of real processes of a cluster are to be small rather than quick, and keep to malloc.
#include <mimalloc.h>

#include <cstdlib>
#include <new>
#include <string_view>

namespace {

constexpr std::size_t step_bytes = 16, kept_bytes_max = 4096, kept_count_max = 512;

struct Block {
  Block* next;
};
struct Freed {
  Block* last = nullptr;
  std::size_t count = 0;
};
constinit Freed freed[kept_bytes_max / step_bytes + 1];
constinit bool uses_mimalloc = false;
constinit thread_local bool is_main_thread = false;

constexpr std::size_t steps_of(std::size_t bytes) { return (bytes + step_bytes - 1) / step_bytes; }
/// Whoever allocates it, a block must do for all sizes of its step.
constexpr std::size_t rounded_up(std::size_t bytes) { return bytes <= kept_bytes_max ? steps_of(bytes) * step_bytes : bytes; }
bool is_kept(std::size_t bytes) { return bytes > 0 && bytes <= kept_bytes_max && is_main_thread; }

bool may_simulate(std::string_view path, std::string_view verb) {
  const std::string_view name = path.substr(path.rfind('/') + 1);
  return (name == "skidpad" && verb != "supervisor" && verb != "node-init") || name.ends_with("_test") || name.ends_with("_bench");
}

/// Before the constructors of any library, for what they allocate decides where the first third of the heap lies.
void set_up(int argument_count, char** arguments, char**) {
  uses_mimalloc = argument_count > 0 && may_simulate(arguments[0], argument_count > 1 ? arguments[1] : "");
  if (!uses_mimalloc) return;
  mi_option_enable(mi_option_large_os_pages);
  is_main_thread = true;
}
[[gnu::section(".preinit_array"), gnu::used]] void (*const first_of_all)(int, char**, char**) = set_up;

void* try_allocate(std::size_t bytes) { return uses_mimalloc ? mi_malloc(rounded_up(bytes)) : std::malloc(bytes); }
void* allocate(std::size_t bytes) {
  void* const block = try_allocate(bytes);
  return block != nullptr ? block : throw std::bad_alloc();
}
void release(void* block) { uses_mimalloc ? mi_free(block) : std::free(block); }

}  // namespace

void* operator new(std::size_t bytes) {
  if (!is_kept(bytes) || freed[steps_of(bytes)].last == nullptr) return allocate(bytes);
  Freed& blocks = freed[steps_of(bytes)];
  Block* const block = blocks.last;
  blocks.last = block->next;
  __builtin_prefetch(blocks.last == nullptr ? block : blocks.last, 1);  // prefetching null would walk the page tables each time
  --blocks.count;
  return block;
}

void* operator new(std::size_t bytes, const std::nothrow_t&) noexcept { return try_allocate(bytes); }

void operator delete(void* block) noexcept { release(block); }

void operator delete(void* block, std::size_t bytes) noexcept {
  if (block == nullptr || !is_kept(bytes) || freed[steps_of(bytes)].count == kept_count_max) return release(block);
  Freed& blocks = freed[steps_of(bytes)];
  blocks.last = new (block) Block{blocks.last};
  ++blocks.count;
}
