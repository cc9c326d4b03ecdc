# One library per folder, and the program that they make up.

# A simulated cluster spends a quarter of its time in malloc; with mimalloc a third less. Without the library everything works, slower.
find_library(SKIDPAD_ALLOCATOR mimalloc)
find_path(SKIDPAD_ALLOCATOR_HEADERS mimalloc.h)
if(SKIDPAD_ALLOCATOR AND SKIDPAD_ALLOCATOR_HEADERS AND NOT SKIDPAD_SANITIZE)
  add_library(skidpad_allocator OBJECT ${CMAKE_SOURCE_DIR}/cmake/quick_allocator.cpp)
  target_compile_options(skidpad_allocator PRIVATE -O2)
endif()
function(skidpad_quick_allocator target)
  if(TARGET skidpad_allocator)
    target_sources(${target} PRIVATE $<TARGET_OBJECTS:skidpad_allocator>)
    target_link_libraries(${target} PRIVATE stdc++ c ${SKIDPAD_ALLOCATOR})  # behind them, so that it does not replace malloc
  endif()
endfunction()

# The linker takes a template's code from the first object that has it. If that is one without optimisation, the simulator takes twice as long. So programs
# with the property HOT_FIRST get the optimised objects of their libraries as link options, which come before all other objects.
set(if_hot_first $<BOOL:$<TARGET_PROPERTY:HOT_FIRST>>)
target_link_options(skidpad_pch INTERFACE $<${if_hot_first}:$<FILTER:$<TARGET_OBJECTS:skidpad_pch>,INCLUDE,[.]o$>>)

# skidpad_library(NAME FOLDER USES libraries... [WITH sources...] [WITH_FOLDER folder]): sources and tests are found by glob, so a new file needs no list edited.
# A controller's addon.cpp describes it to the harness: it belongs to the library that says WITH it, not to the controller's own.
# So does a folder named `suite`, with its tests.
function(skidpad_library name folder)
  cmake_parse_arguments(ARG "" "WITH_FOLDER" "USES;WITH" ${ARGN})
  set(library skidpad_${name})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cpp)
  list(FILTER sources EXCLUDE REGEX "/${folder}/suite/")
  if(ARG_WITH_FOLDER)
    file(GLOB_RECURSE more CONFIGURE_DEPENDS ${ARG_WITH_FOLDER}/*.cpp)
    list(APPEND sources ${more})
  endif()
  set(tests ${sources})
  list(FILTER sources EXCLUDE REGEX "(_test|_fuzzer|/addon)\\.cpp$")
  list(APPEND sources ${ARG_WITH})
  list(FILTER tests INCLUDE REGEX "(_test|_fuzzer)\\.cpp$")
  if(sources)
    add_library(${library} STATIC)
    target_link_libraries(${library} PUBLIC skidpad_pch ${ARG_USES})
    skidpad_split_optimised(${sources})
    if(hot)
      add_library(${library}_hot OBJECT)
      skidpad_units(${library}_hot 50 ${hot})
      skidpad_compile_as(${library}_hot hot)
      target_link_libraries(${library}_hot PRIVATE skidpad_pch ${ARG_USES})
      target_sources(${library} PRIVATE $<TARGET_OBJECTS:${library}_hot>)
      target_link_options(${library} INTERFACE "$<${if_hot_first}:$<TARGET_OBJECTS:${library}_hot>>")
    endif()
    if(cold)
      skidpad_units(${library} 100 ${cold})
      skidpad_compile_as(${library} cold)
    endif()
  else()
    add_library(${library} INTERFACE)
    target_link_libraries(${library} INTERFACE skidpad_pch ${ARG_USES})
  endif()
  if(SKIDPAD_TESTS)
    skidpad_fuzzers(${name} ${folder})
    skidpad_tests(${name} ${tests})
  endif()
endfunction()

# skidpad_executable(TARGET SOURCE): one that holds all of skidpad.
function(skidpad_executable target source)
  add_executable(${target} ${source})
  skidpad_compile_as(${target} hot)
  set_target_properties(${target} PROPERTIES HOT_FIRST ON)
  target_link_libraries(${target} PRIVATE skidpad_cli)
  skidpad_quick_allocator(${target})
endfunction()

# skidpad_component_links(RESULT): links bin/fakes/NAME and bin/controllers/NAME to bin/skidpad, and lists them. NAME is the folder's, with - for _.
function(skidpad_component_links result)
  file(GLOB links CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} fakes/* controllers/*)
  list(FILTER links EXCLUDE REGEX "/common$|[.]")
  list(TRANSFORM links REPLACE "_" "-")
  list(TRANSFORM links REPLACE "/bootstrapper$" "/skidpad-bootstrap")  # as users type it
  list(APPEND links fakes/coredns)  # the name server of fakes/kube_proxy, on its own
  file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/bin/fakes ${CMAKE_BINARY_DIR}/bin/controllers)
  foreach(link ${links})
    if(NOT IS_SYMLINK ${CMAKE_BINARY_DIR}/bin/${link})
      file(CREATE_LINK ../skidpad ${CMAKE_BINARY_DIR}/bin/${link} SYMBOLIC)
    endif()
  endforeach()
  set(${result} ${links} PARENT_SCOPE)
endfunction()
