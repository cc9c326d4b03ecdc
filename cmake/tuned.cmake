# The simulator's time is spread over thousands of functions, and goes mostly into fetching their code. With a profile clang inlines along the paths
# that are taken, and the linker puts them side by side. `./dev tune` records it; a function that has changed since is compiled as if there were none.
option(SKIDPAD_COUNTING "count what is executed, for ./dev tune" OFF)
set(skidpad_profile ${CMAKE_SOURCE_DIR}/cmake/tuned.profdata.tar.xz)
set(skidpad_tuning "")
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 19 AND NOT SKIDPAD_SANITIZE)
  if(SKIDPAD_COUNTING)
    set(skidpad_tuning -fprofile-instr-generate -mllvm -runtime-counter-relocation)  # in a mapped file, which forked runs share
    add_link_options(-fprofile-instr-generate)
  elseif(EXISTS ${skidpad_profile})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${skidpad_profile})
    file(ARCHIVE_EXTRACT INPUT ${skidpad_profile})
    # Another profile has another name, so that everything is compiled again.
    file(MD5 ${CMAKE_BINARY_DIR}/tuned.profdata hash)
    file(RENAME ${CMAKE_BINARY_DIR}/tuned.profdata ${CMAKE_BINARY_DIR}/${hash}.profdata)
    set(skidpad_tuning -fprofile-instr-use=${CMAKE_BINARY_DIR}/${hash}.profdata -Wno-profile-instr-unprofiled -Wno-profile-instr-out-of-date)
  endif()
  list(APPEND skidpad_tuning -mllvm -system-headers-coverage -ffunction-sections -fno-plt)  # half of the time goes into templates of libraries
  list(APPEND skidpad_tuning -mllvm -pgso=false)  # a coroutine that is started once would count as cold, and be made small instead of quick
  # A private function is known by the file that it is compiled in, and which unit that is may change.
  list(APPEND skidpad_tuning -Xclang -main-file-name -Xclang skidpad)
  list(JOIN skidpad_tuning " " options)
  add_compile_options("SHELL:${options}")
endif()
