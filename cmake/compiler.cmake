# Compiler, linker and their options.

# NDEBUG silences the libraries' asserts; our ASSERT stays. Line numbers cost a fifth of the time to compile: the sanitized build has them.
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-DNDEBUG")
string(COMPARE EQUAL "${CMAKE_CXX_COMPILER_ID}" Clang is_clang)

find_program(CCACHE ccache)
if(CCACHE)
  file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/source)
  foreach(folder benchmarks cmake controllers fakes harness packaging reports)
    file(CREATE_LINK ${CMAKE_SOURCE_DIR}/${folder} ${CMAKE_BINARY_DIR}/source/${folder} SYMBOLIC)
  endforeach()
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_SOURCE_DIR}/cmake/cached_compiler.bash ${CMAKE_SOURCE_DIR} ${CMAKE_BINARY_DIR})
endif()

# The core and the suites call each other, so the linker has to search all archives whatever their order. lld does; GNU ld does so within a group.
find_program(LLD ld.lld)
if(LLD)
  add_link_options(-fuse-ld=lld)
else()
  string(REPLACE "<LINK_LIBRARIES>" "-Wl,--start-group <LINK_LIBRARIES> -Wl,--end-group" CMAKE_CXX_LINK_EXECUTABLE "${CMAKE_CXX_LINK_EXECUTABLE}")
endif()
add_link_options(-Wl,--gc-sections -Wl,--as-needed)

# cpprest's macro U(x) breaks other headers.
add_compile_definitions(_TURN_OFF_PLATFORM_STRING BOOST_ASIO_NO_DEPRECATED)
add_compile_options(-Wall -Wextra -Wpedantic -Werror=return-type -Wno-missing-field-initializers -fno-strict-aliasing -ffunction-sections -fno-plt -pipe)
add_compile_options(-ffp-contract=off)  # a seed gives the same run on processors with and without fused multiply-add
if(is_clang)
  add_compile_definitions(BOOST_ASIO_HAS_CO_AWAIT=1 BOOST_ASIO_HAS_STD_COROUTINE=1)
  add_compile_options("SHELL:-Xclang -fno-pch-timestamp")  # equal headers, equal bytes: for ccache
  add_compile_options(-Wno-deprecated-declarations)  # what libstdc++ uses inside shows through the precompiled header
else()
  add_compile_options(-fpch-preprocess -Wno-restrict -Wno-subobject-linkage)  # g++ 12 warns of overlaps in std::string, and of any .cpp that is included
endif()
add_compile_options(-fsigned-char)  # also on arm64

# Hot files are those of cmake/optimised.cmake. Most of the optimiser's time goes into inlined code, so the ordinary build inlines only the smallest functions.
set(light_options -O1)
if(is_clang)
  list(APPEND light_options "SHELL:-mllvm -inline-threshold=25" "SHELL:-mllvm -inlinehint-threshold=50")
endif()
if(SKIDPAD_SANITIZE)
  # The checks that ASan makes anyway (null, bounds of objects) would only slow the compiler down.
  # cpprest's streams rule out vptr.
  set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-g1")
  set(sanitizers -fsanitize=address,undefined -fno-sanitize=vptr,null,alignment,object-size,nonnull-attribute,returns-nonnull-attribute -fno-sanitize-recover=undefined)
  add_compile_options(${sanitizers} -fno-omit-frame-pointer)
  add_compile_definitions(SKIDPAD_ASAN)
  add_link_options(${sanitizers})
  set(SKIDPAD_TEST_SUFFIX .sanitized)
endif()
if(SKIDPAD_RELEASE)
  set(hot_options -O2)
  set(cold_options ${light_options})
else()
  set(hot_options ${light_options})
  set(cold_options -O0)
endif()

# What a test spends its time in is in the libraries.
set(test_options -O0)
if(is_clang)
  list(APPEND test_options -fconstexpr-steps=20000)  # or it builds std::string(1'000'000, '[') while it compiles, which takes seconds, and then drops it
endif()
