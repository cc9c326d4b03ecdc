# The precompiled headers: one for the product, one with GoogleTest in it.

# skidpad_precompile(TARGET HEADER OPTION...): with clang the header's inline functions are compiled once, into TARGET's object, instead of in each unit.
function(skidpad_precompile target header)
  set(source ${CMAKE_BINARY_DIR}/units/${target}.cpp)
  file(CONFIGURE OUTPUT ${source} CONTENT "")
  add_library(${target} STATIC ${source})
  target_link_libraries(${target} PUBLIC nlohmann_json::nlohmann_json Boost::headers Threads::Threads)
  target_include_directories(${target} PUBLIC ${CMAKE_SOURCE_DIR})
  target_precompile_headers(${target} PRIVATE "\"${header}\"")
  target_compile_options(${target} PRIVATE ${ARGN})
  if(is_clang)
    target_compile_options(${target} PRIVATE -fpch-codegen -Wno-unused-command-line-argument)
    # Constructors and destructors would be aliases, which are never inlined.
    set_source_files_properties(${source} PROPERTIES COMPILE_FLAGS "-Xclang -building-pch-with-obj -Xclang -mno-constructor-aliases")
  endif()
endfunction()

# JSON, strings and containers are a large part of a simulated run, so these functions are always fully optimised.
if(is_clang)
  skidpad_precompile(skidpad_pch cmake/pch.hpp -O2 "SHELL:-mllvm -inline-threshold=100")
else()
  skidpad_precompile(skidpad_pch cmake/pch.hpp ${hot_options})
endif()
set(hot_header skidpad_pch)

if(is_clang)
  set(cold_header skidpad_pch)
  list(APPEND cold_options "SHELL:-Xclang -fno-validate-pch")  # it differs only in the macro __OPTIMIZE__
else()
  skidpad_precompile(skidpad_cold_pch cmake/pch.hpp ${cold_options})
  set(cold_header skidpad_cold_pch)
endif()

if(SKIDPAD_TESTS)
  find_package(GTest REQUIRED)
  skidpad_precompile(skidpad_test_pch cmake/test_pch.hpp -O0)
  target_link_libraries(skidpad_test_pch PUBLIC GTest::gtest GTest::gmock)
  set(test_header skidpad_test_pch)
endif()

# skidpad_compile_as(TARGET hot|cold|test)
function(skidpad_compile_as target kind)
  target_precompile_headers(${target} REUSE_FROM ${${kind}_header})
  target_compile_options(${target} PRIVATE ${${kind}_options})
endfunction()
