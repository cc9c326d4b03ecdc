/// @file own_memory.hpp
/// A forked run writes all over its cluster's memory. The kernel would copy that one small page at a time, and leave it on small pages.
/// Copying it to huge pages at once makes a run a twelfth shorter. Only speed depends on this: before Linux 6.1 it does nothing.
#pragma once

#include <vector>

namespace skidpad::explore {

/// The start addresses of the huge pages that this process has written much to since it was forked. Empty if copying them all would not pay
/// off.
std::vector<void*> large_pages_in_use();

/// Call in a newly forked process, with the parent's large_pages_in_use().
void take_own_copies(const std::vector<void*>& large_pages);

}  // namespace skidpad::explore
