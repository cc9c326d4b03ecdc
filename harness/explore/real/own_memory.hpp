/// @file own_memory.hpp
/// A forked run writes all over its cluster. The kernel would copy that a small page at a time, and leave it on small pages; copied at once
/// onto large ones, a run takes a twelfth less time. Only speed depends on this: where the kernel does not help (before Linux 6.1), nothing
/// happens.
#pragma once

#include <vector>

namespace skidpad::explore {

/// Where the large pages begin in which this process has written much since it was forked itself. None if copying them all would not pay.
std::vector<void*> large_pages_in_use();

/// In a process that was just forked, with what its parent had in use.
void take_own_copies(const std::vector<void*>& large_pages);

}  // namespace skidpad::explore
