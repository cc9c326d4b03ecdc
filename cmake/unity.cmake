# Compiled alone even in a unity build (CMAKE_UNITY_BUILD, what ./dev uses): each has a private name, in its unnamed
# namespace, that a neighbour in its folder has too. `./dev build` finds new ones by itself, at the price of a second try.
set(SKIDPAD_COMPILED_ALONE "" CACHE STRING "further files to compile alone")
set(compiled_alone
  harness/driver/process/switch.cpp
  harness/driver/rest_client.cpp
  fakes/etcd/gateway_codec.cpp
  fakes/kube_apiserver/server/table_cells.cpp
  fakes/kube_controller_manager/job.cpp
  fakes/kube_controller_manager/replica_set.cpp
  fakes/kube_controller_manager/plans_test.cpp
  fakes/kubelet/pod_status.cpp
  fakes/kubelet/probe_test.cpp)
set_source_files_properties(${compiled_alone} ${SKIDPAD_COMPILED_ALONE} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# A unit costs its headers and inline functions once: 24 files of the API server at once take three quarters of three times eight, with sanitizers
# half. Which files meet is drawn from their names, so that a new file changes one unit, not all behind it in the alphabet.
set(SKIDPAD_UNIT_FILES 0 CACHE STRING "about how many files a unity build compiles at once; 0: eight neighbours, as CMake does")
# What clashes with a neighbour only in such larger units meets in a unit of its own.
set(compiled_apart
  harness/driver/sim/sim_driver.cpp
  harness/fault/pod_object_fault.cpp
  harness/runtime/http/http2_server.cpp
  harness/runtime/real/jwt.cpp
  harness/runtime/real/socket_listener.cpp
  harness/runtime/sim/sim_network.cpp
  harness/runtime/sim/world_sim_test.cpp
  fakes/kube_apiserver/api/descriptions.cpp
  fakes/kube_apiserver/cel/cel_functions.cpp
  fakes/kube_apiserver/cel/cel_parser.cpp
  fakes/kube_apiserver/server/admission_match.cpp
  fakes/kube_apiserver/server/flow_control.cpp
  fakes/kube_apiserver/server/resource_metrics.cpp
  fakes/kube_apiserver/server/wrong_answers_sim_test.cpp
  fakes/kube_controller_manager/job_plan.cpp)

# skidpad_units(TARGET FILES_PER_UNIT SOURCE...)
function(skidpad_units target files)
  if(NOT files)
    return()
  endif()
  list(LENGTH ARGN count)
  math(EXPR units "(${count} + ${files} / 2) / ${files}")
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  foreach(source ${ARGN})
    file(RELATIVE_PATH path ${CMAKE_SOURCE_DIR} ${source})
    set(unit whole)
    if(path IN_LIST compiled_apart)
      set(unit apart)
    elseif(units GREATER 1)
      string(MD5 draw ${path})
      string(SUBSTRING ${draw} 0 6 draw)
      math(EXPR unit "0x${draw} % ${units}")
    endif()
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${unit})
  endforeach()
endfunction()
