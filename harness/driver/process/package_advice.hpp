/// @file package_advice.hpp
/// How to install a missing program on the distribution of this host.
#pragma once

#include <string>

namespace skidpad::driver::process {

/// Such as "apt-get install etcd-server". @param program  "etcd", "kubectl" or "strace"
std::string install_advice(const std::string& program);
/// @param os_release  the text of os-release(5)
std::string install_advice(const std::string& program, const std::string& os_release);

}  // namespace skidpad::driver::process
