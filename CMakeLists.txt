cmake_minimum_required(VERSION 3.25)
project(skidpad VERSION 0.1.0 DESCRIPTION "proving ground for self-driving Kubernetes clusters" LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE RelWithDebInfo)
endif()
# NDEBUG silences the libraries' asserts; our ASSERT stays. Line numbers cost a fifth of the time to compile: the sanitized build has them.
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-O2 -DNDEBUG")
set(CMAKE_OPTIMIZE_DEPENDENCIES ON)  # objects of one library need not wait for another library
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
option(SKIDPAD_SANITIZE "build with AddressSanitizer and UndefinedBehaviorSanitizer" OFF)
option(SKIDPAD_TESTS "build the tests" ON)

find_program(CCACHE ccache)
if(CCACHE)
  # By the files a compiler run reads, not by what is left of them after the preprocessor: a precompiled header knows its headers by their
  # bytes, comments included.
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_DEPEND=1 CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime
      CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} ${CCACHE})
endif()
find_program(LLD ld.lld)
if(LLD)
  add_link_options(-fuse-ld=lld -Wl,--gc-sections)
endif()

find_package(Boost 1.74 REQUIRED)
find_package(OpenSSL 3 REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(cpprestsdk CONFIG REQUIRED)
find_package(prometheus-cpp CONFIG REQUIRED)
find_package(yaml-cpp CONFIG REQUIRED)
find_package(CLI11 CONFIG REQUIRED)
find_package(spdlog CONFIG REQUIRED)
find_package(Threads REQUIRED)
find_package(ZLIB REQUIRED)

# Boost 1.74's awaitable.hpp forgets <utility>; cpprest's macro U(x) breaks other headers.
add_compile_definitions(_TURN_OFF_PLATFORM_STRING BOOST_ASIO_NO_DEPRECATED)
add_compile_options(-Wall -Wextra -Wpedantic -Werror=return-type -Wno-missing-field-initializers -fno-strict-aliasing -pipe)
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  add_compile_definitions(BOOST_ASIO_HAS_CO_AWAIT=1 BOOST_ASIO_HAS_STD_COROUTINE=1)
  add_compile_options("SHELL:-Xclang -fno-pch-timestamp")  # equal headers, equal bytes: for ccache
  add_compile_options(-Wno-deprecated-declarations)  # what libstdc++ uses inside shows through the precompiled header
  if(NOT SKIDPAD_SANITIZE)
    add_compile_options("SHELL:-mllvm -inline-threshold=100")  # of 225: compiles in six sevenths of the time, and runs no slower
  endif()
else()
  add_compile_options(-fpch-preprocess -Wno-restrict -Wno-subobject-linkage)  # g++ 12 warns of overlaps in std::string, and of any .cpp that is included
endif()
if(SKIDPAD_SANITIZE)
  # Without optimisation, and without the checks that ASan makes anyway (null, bounds of objects), a file compiles in a quarter of the time.
  # cpprest's streams rule out vptr.
  set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-O0 -g1")
  set(sanitizers -fsanitize=address,undefined -fno-sanitize=vptr,null,alignment,object-size,nonnull-attribute,returns-nonnull-attribute -fno-sanitize-recover=undefined)
  add_compile_options(${sanitizers} -fno-omit-frame-pointer)
  add_compile_definitions(SKIDPAD_ASAN)
  add_link_options(${sanitizers})
  set(SKIDPAD_TEST_SUFFIX .sanitized)
endif()

include(cmake/unity.cmake)
include(cmake/optimised.cmake)
include(cmake/tuned.cmake)
include(cmake/fuzz.cmake)
include(cmake/skidpad.cmake)
enable_testing()

# --- one library per folder; the link line states who may know whom (docs/architecture.md) ---
skidpad_library(runtime   harness/runtime   USES Boost::headers OpenSSL::SSL nlohmann_json::nlohmann_json spdlog::spdlog CLI11::CLI11 Threads::Threads prometheus-cpp::core yaml-cpp ZLIB::ZLIB nghttp2)
skidpad_library(client    harness/client    USES skidpad_runtime)
skidpad_library(language  harness/language  USES skidpad_runtime)
skidpad_library(history   harness/history   USES skidpad_runtime)
skidpad_library(machines  harness/machines  USES skidpad_client)
skidpad_library(catalog   harness/catalog   USES skidpad_client skidpad_language)

file(GLOB fake_folders CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR}/fakes ${CMAKE_SOURCE_DIR}/fakes/*)
# Its simulated tests need the model of etcd below it.
set(SKIDPAD_TEST_USES_fake_kube_apiserver skidpad_fake_etcd)
foreach(folder ${fake_folders})
  if(IS_DIRECTORY ${CMAKE_SOURCE_DIR}/fakes/${folder})
    skidpad_library(fake_${folder} fakes/${folder} USES skidpad_runtime skidpad_client)
    list(APPEND fake_libraries skidpad_fake_${folder})
  endif()
endforeach()
# Its simulated tests live in a world with the model of etcd and an object store.
set(SKIDPAD_TEST_USES_controller_etcd_operator skidpad_fake_etcd skidpad_fake_object_store)
set(SKIDPAD_TEST_USES_controller_bootstrapper skidpad_fake_etcd)
set(SKIDPAD_TEST_USES_controller_catalog skidpad_controller_version_operator)
file(GLOB controller_folders CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR}/controllers ${CMAKE_SOURCE_DIR}/controllers/*)
foreach(folder ${controller_folders})
  if(IS_DIRECTORY ${CMAKE_SOURCE_DIR}/controllers/${folder})
    skidpad_library(controller_${folder} controllers/${folder} USES skidpad_runtime skidpad_client skidpad_catalog)
    list(APPEND controller_libraries skidpad_controller_${folder})
  endif()
endforeach()

file(GLOB addons CONFIGURE_DEPENDS controllers/*/addon.cpp)
skidpad_library(cluster   harness/cluster   USES skidpad_language skidpad_history skidpad_client ${controller_libraries} WITH ${addons})
skidpad_library(driver    harness/driver    USES skidpad_runtime skidpad_history skidpad_client skidpad_machines skidpad_cluster ${fake_libraries} cpprestsdk::cpprest)
skidpad_library(fault     harness/fault     USES skidpad_driver skidpad_language)
skidpad_library(workload  harness/workload  USES skidpad_driver skidpad_history)
skidpad_library(check     harness/check     USES skidpad_history)
if(NOT SKIDPAD_SANITIZE)
  # Whoever judges takes a record's own functions from here, not from an object without optimisation: see skidpad_optimised_first().
  target_link_options(skidpad_check INTERFACE "SHELL:-Wl,--whole-archive $<TARGET_FILE:skidpad_history> $<TARGET_FILE:skidpad_check> -Wl,--no-whole-archive")
endif()
skidpad_library(scenario  harness/scenario  USES skidpad_driver skidpad_fault skidpad_workload skidpad_check yaml-cpp)
skidpad_library(gate      harness/gate      USES skidpad_scenario)
skidpad_library(trend     harness/trend     USES skidpad_history)
skidpad_library(bundle    harness/bundle    USES skidpad_history)
skidpad_library(reports   reports           USES skidpad_history skidpad_check skidpad_trend)
skidpad_library(night     harness/night     USES skidpad_scenario skidpad_reports)
skidpad_library(explore   harness/explore   USES skidpad_scenario)
skidpad_library(cli       harness/cli       USES skidpad_scenario skidpad_explore skidpad_gate skidpad_night skidpad_bundle skidpad_reports skidpad_catalog)

# --- programs: every folder with a main.cpp is one; the name is its own real-world name ---
skidpad_programs()

if(SKIDPAD_TESTS AND NOT SKIDPAD_SANITIZE)
  add_test(NAME layering COMMAND ${CMAKE_COMMAND} -DROOT=${CMAKE_SOURCE_DIR} -P ${CMAKE_SOURCE_DIR}/cmake/layering.cmake)
  add_test(NAME mistakes COMMAND ${CMAKE_SOURCE_DIR}/dev mistakes --check)
  add_test(NAME progress COMMAND bash ${CMAKE_SOURCE_DIR}/cmake/progress_test.bash)
  set_tests_properties(layering mistakes progress PROPERTIES LABELS unit)
  # They mostly wait, for etcd's leases to end and for guardians to lose patience: first of all, and beside others.
  set_tests_properties(skidpad_fake_etcd_process_test skidpad_machines_process_test PROPERTIES RESOURCE_LOCK "" COST 2000)
  # ctest -L real: what needs real binaries, from the folder in SKIDPAD_ASSETS. These tests are parts of two process tests, where they are skipped.
  set_tests_properties(skidpad_fake_etcd_process_test skidpad_cli_process_test PROPERTIES ENVIRONMENT "SKIDPAD_ASSETS=")
  add_test(NAME real_etcd COMMAND skidpad_fake_etcd_process_test --gtest_filter=ReleasesOfEtcd.*)
  add_test(NAME real_kubernetes COMMAND skidpad_cli_process_test --gtest_filter=RealBinaries.*)
  set_tests_properties(real_etcd real_kubernetes PROPERTIES LABELS real TIMEOUT 1800 RUN_SERIAL TRUE SKIP_REGULAR_EXPRESSION "SKIDPAD_ASSETS names no folder")
endif()
# What everything stands on, what reads foreign bytes and what owns sockets and coroutines: every `./dev test` looks at these with sanitizers, and then
# not without; --all at the others, too, which take five times as long to compile.
foreach(suite runtime client history)
  foreach(kind _ _sim_)
    if(TARGET skidpad_${suite}${kind}test)
      list(APPEND foundation_tests skidpad_${suite}${kind}test)
    endif()
  endforeach()
endforeach()
if(SKIDPAD_TESTS AND SKIDPAD_SANITIZE)
  # Minutes of simulated clusters, all of which run in the ordinary build: every third test does here.
  foreach(suite fake_etcd controller_etcd_operator controller_node_healer)
    set_property(TEST skidpad_${suite}_sim_test${SKIDPAD_TEST_SUFFIX} APPEND PROPERTY ENVIRONMENT GTEST_TOTAL_SHARDS=3 GTEST_SHARD_INDEX=0)
  endforeach()
  foreach(test ${foundation_tests})
    set_property(TEST ${test}${SKIDPAD_TEST_SUFFIX} APPEND PROPERTY LABELS foundation)
  endforeach()
  add_custom_target(foundation_tests DEPENDS ${foundation_tests})
endif()
file(GLOB benchmark_sources CONFIGURE_DEPENDS benchmarks/*.cpp)
if(benchmark_sources AND NOT SKIDPAD_SANITIZE)
  find_package(benchmark CONFIG REQUIRED)
  foreach(source ${benchmark_sources})
    get_filename_component(name ${source} NAME_WE)
    add_executable(${name} ${source})
    target_link_libraries(${name} PRIVATE skidpad_cli benchmark::benchmark)
    skidpad_quick_allocator(${name})
    set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin/benchmarks)
    list(APPEND benchmark_programs ${name})
  endforeach()
endif()

include(cmake/layout.cmake)
if(NOT SKIDPAD_SANITIZE)
  include(cmake/install.cmake)
endif()

# --- what ./dev asks for ---
get_property(programs GLOBAL PROPERTY skidpad_programs)
get_property(unit_tests GLOBAL PROPERTY skidpad_unit_tests)
get_property(sim_tests GLOBAL PROPERTY skidpad_sim_tests)
get_property(process_tests GLOBAL PROPERTY skidpad_process_tests)
add_custom_target(programs DEPENDS ${programs} layout)
add_custom_target(unit_and_sim_tests DEPENDS ${unit_tests} ${sim_tests})
add_custom_target(every_test DEPENDS ${unit_tests} ${sim_tests} ${process_tests})
set(tests_beside_foundation ${unit_tests} ${sim_tests} ${process_tests})
list(REMOVE_ITEM tests_beside_foundation ${foundation_tests})
add_custom_target(tests_beside_foundation DEPENDS ${tests_beside_foundation})
add_custom_target(ordinary_and_process_tests DEPENDS every_test)  # its former name
add_custom_target(benchmarks DEPENDS ${benchmark_programs})
