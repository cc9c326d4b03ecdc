# Many files of a library are compiled as one unit, since their headers and inline functions cost more than their own code.
option(SKIDPAD_UNITY "compile many files at once" ON)
set(CMAKE_UNITY_BUILD OFF)  # its units include by absolute paths, which no other checkout finds in the compiler cache

set(SKIDPAD_COMPILED_ALONE "" CACHE STRING "files to compile alone: ./dev names those being edited, and those that clash with a neighbour")
# Each of these has a private name that a neighbour has too. They meet in a unit of their own.
set(compiled_apart
  fakes/etcd/gateway_codec.cpp
  fakes/kube_apiserver/api/descriptions.cpp
  fakes/kube_apiserver/server/admission_match.cpp
  fakes/kube_apiserver/server/flow_control.cpp
  fakes/kube_apiserver/server/resource_metrics.cpp
  fakes/kube_apiserver/server/table_cells.cpp
  fakes/kube_apiserver/server/wrong_answers_sim_test.cpp
  fakes/kube_controller_manager/job.cpp
  fakes/kube_controller_manager/job_plan.cpp
  fakes/kube_controller_manager/plans_test.cpp
  fakes/kube_controller_manager/replica_set.cpp
  fakes/kubelet/pod_status.cpp
  fakes/kubelet/probe_test.cpp
  harness/client/cel/cel_functions.cpp
  harness/client/cel/cel_parser.cpp
  harness/driver/process/switch.cpp
  harness/driver/rest_client.cpp
  harness/driver/sim/sim_driver.cpp
  harness/fault/pod_object_fault.cpp
  harness/runtime/http/http2_server.cpp
  harness/runtime/real/jwt.cpp
  harness/runtime/real/socket_listener.cpp
  harness/runtime/sim/sim_network.cpp
  harness/runtime/sim/world_sim_test.cpp)

# skidpad_units(TARGET FILES_PER_UNIT SOURCE...): adds the sources to TARGET. Which files meet is drawn from their names, so that a new file changes one
# unit, not all behind it in the alphabet.
function(skidpad_units target files)
  list(LENGTH ARGN count)
  math(EXPR unit_count "(${count} + ${files} / 2) / ${files}")
  set(units)
  foreach(source ${ARGN})
    file(RELATIVE_PATH path ${CMAKE_SOURCE_DIR} ${source})
    set(unit 0)
    if(NOT SKIDPAD_UNITY OR path IN_LIST SKIDPAD_COMPILED_ALONE)
      target_sources(${target} PRIVATE ${source})
      continue()
    elseif(path IN_LIST compiled_apart)
      set(unit apart)
    elseif(unit_count GREATER 1)
      string(MD5 draw ${path})
      string(SUBSTRING ${draw} 0 6 draw)
      math(EXPR unit "0x${draw} % ${unit_count}")
    endif()
    list(APPEND units ${unit})
    string(APPEND text_of_${unit} "#include \"${path}\"\n")
  endforeach()
  list(REMOVE_DUPLICATES units)
  foreach(unit ${units})
    file(CONFIGURE OUTPUT units/${target}_${unit}.cpp CONTENT "${text_of_${unit}}")
    target_sources(${target} PRIVATE ${CMAKE_BINARY_DIR}/units/${target}_${unit}.cpp)
  endforeach()
endfunction()
