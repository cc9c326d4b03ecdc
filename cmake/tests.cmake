# The test programs of a library: one each for its unit, simulated and process tests.

# The one source that knows where this checkout is; see cmake/test_pch.hpp.
file(CONFIGURE OUTPUT units/test_folders.cpp CONTENT [[
namespace skidpad::test_folders {
extern const char source[] = R"(@CMAKE_SOURCE_DIR@)";
extern const char binary[] = R"(@CMAKE_BINARY_DIR@/bin)";
}
]])
add_library(skidpad_test_folders OBJECT EXCLUDE_FROM_ALL ${CMAKE_BINARY_DIR}/units/test_folders.cpp)

# skidpad_add_test(TARGET KIND): tells ctest how to run it.
function(skidpad_add_test target kind)
  set(test ${target}${SKIDPAD_TEST_SUFFIX})
  if(target STREQUAL "skidpad_cli_sim_test" AND NOT SKIDPAD_SANITIZE)
    # Every scenario of the tree: longer than all else together. In parts, and first, it keeps all cores busy.
    foreach(part RANGE 1 12)
      math(EXPR index "${part} - 1")
      add_test(NAME ${test}_${part} COMMAND nice -n 19 $<TARGET_FILE:${target}> --gtest_filter=-Long*)
      set_tests_properties(${test}_${part} PROPERTIES LABELS ${kind})
      # Test suites of this program whose names begin with Long are left to `./dev test long`.
      add_test(NAME long_${part} COMMAND nice -n 19 $<TARGET_FILE:${target}> --gtest_filter=Long*)
      set_tests_properties(long_${part} PROPERTIES LABELS long)
      set_tests_properties(${test}_${part} long_${part} PROPERTIES TIMEOUT 1800 COST 900 ENVIRONMENT "GTEST_TOTAL_SHARDS=12;GTEST_SHARD_INDEX=${index}")
    endforeach()
    return()
  endif()
  if(target STREQUAL "skidpad_explore_process_test")
    # Trials are made for a busy host, so they run beside the other process tests, and yield to them.
    add_test(NAME ${test} COMMAND nice -n 5 $<TARGET_FILE:${target}>)
    set_tests_properties(${test} PROPERTIES LABELS ${kind} TIMEOUT 1800 COST 950)
    return()
  endif()
  if(target STREQUAL "skidpad_cli_process_test")
    # The manual's commands have their own timeout, because --all adds slow ones. A second try names its cases in GTEST_FILTER.
    set(manual "Docs/*:WayOfARelease.*")
    add_test(NAME ${test} COMMAND sh -c [[exec "$0" --gtest_filter="${GTEST_FILTER:-*}-$1"]] $<TARGET_FILE:${target}> ${manual})
    add_test(NAME manual_process_test COMMAND ${target} --gtest_filter=${manual})
    set_tests_properties(${test} manual_process_test PROPERTIES LABELS ${kind} TIMEOUT 1800 RESOURCE_LOCK machine COST 1000)
    return()
  endif()
  # Simulated time does not care how long it takes; real processes have deadlines. So these go first, and both fill the cores together.
  if(kind STREQUAL "sim")
    add_test(NAME ${test} COMMAND nice -n 19 $<TARGET_FILE:${target}>)
  else()
    add_test(NAME ${test} COMMAND ${target})
  endif()
  set_tests_properties(${test} PROPERTIES LABELS ${kind} TIMEOUT 1800)
  if(SKIDPAD_SANITIZE)
    set_tests_properties(${test} PROPERTIES LABELS sanitize TIMEOUT 2400 COST 100
      ENVIRONMENT "LSAN_OPTIONS=suppressions=${CMAKE_SOURCE_DIR}/cmake/lsan.supp:print_suppressions=0;UBSAN_OPTIONS=print_stacktrace=1")
  endif()
  if(kind STREQUAL "process")
    set_tests_properties(${test} PROPERTIES RESOURCE_LOCK machine COST 1000)
  endif()
endfunction()

# skidpad_tests(LIBRARY SOURCE...)
function(skidpad_tests name)
  foreach(kind unit sim process)
    set(chosen ${ARGN})
    if(kind STREQUAL "unit")
      list(FILTER chosen EXCLUDE REGEX "_(sim|process)_test\\.cpp$")
      set(target skidpad_${name}_test)
    else()
      list(FILTER chosen INCLUDE REGEX "_${kind}_test\\.cpp$")
      set(target skidpad_${name}_${kind}_test)
    endif()
    if(NOT chosen OR (SKIDPAD_SANITIZE AND kind STREQUAL "process"))
      continue()
    endif()
    add_executable(${target})
    skidpad_units(${target} 50 ${chosen})
    skidpad_compile_as(${target} test)
    target_link_libraries(${target} PRIVATE skidpad_${name} ${SKIDPAD_TEST_USES_${name}} skidpad_test_folders skidpad_test_pch GTest::gtest_main)
    target_compile_definitions(${target} PRIVATE SKIDPAD_SANITIZED=$<BOOL:${SKIDPAD_SANITIZE}>)
    set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin/tests HOT_FIRST ON)
    if(kind STREQUAL "sim")
      skidpad_quick_allocator(${target})
    endif()
    skidpad_add_test(${target} ${kind})
    set_property(GLOBAL APPEND PROPERTY skidpad_${kind}_tests ${target})
  endforeach()
endfunction()
