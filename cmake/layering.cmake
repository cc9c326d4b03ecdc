# House rules that a compiler does not check, read from the sources:
#   1. who may include whom (the table below; docs/architecture.md says why),
#   2. sockets, threads, clocks and environment only where the real world is met,
#   3. no capturing lambda, braced aggregate or ?: inside a co_await expression (g++ 12.2 destroys them twice),
#   4. the core names no controller,
#   5. controllers move etcd's leadership and remove its members through controllers/common/etcd_membership.hpp.
# Run: cmake -DROOT=<repository> -P cmake/layering.cmake        Prints every offence with its line, then fails.
# First the rules are tried on planted offences: one that goes unseen fails too.
cmake_minimum_required(VERSION 3.25)

# --- 1. rows and what each may include besides itself ---
set(rows runtime calls language history client machines catalog cluster driver fault workload check scenario explore operators suites gate night trend bundle cli controllers fakes reports benchmarks)
set(may_runtime)
set(may_calls runtime)
set(may_language runtime)
set(may_history runtime)
set(may_client runtime)
set(may_machines runtime client)
set(may_catalog runtime language client)
set(may_cluster runtime language history client controllers catalog)
set(may_driver runtime calls history client machines cluster fakes)
set(may_fault runtime language history client cluster driver)
set(may_workload runtime history client cluster driver)
set(may_check runtime history)
set(may_scenario runtime calls language history client cluster driver fault workload check catalog)
set(may_explore runtime language history client cluster driver fault check scenario catalog)
set(may_operators runtime calls language history client cluster driver fault check scenario reports)
set(may_suites runtime language history client cluster driver fault workload check scenario explore operators catalog)
set(may_gate runtime language history check scenario catalog)
set(may_night runtime language history cluster check scenario reports)
set(may_trend runtime history)
set(may_bundle runtime history)
set(may_cli runtime language history client machines cluster driver fault workload check scenario explore operators gate night trend bundle reports catalog)
set(may_controllers runtime client catalog)
set(may_fakes runtime calls client)
set(may_reports runtime history check trend)
set(may_benchmarks ${rows})

# --- 2. where the real world may be met ---
set(real_world "^(harness/runtime/real/|harness/driver/(process|adopted)/|harness/explore/real/|harness/operators/exploring/|harness/cli/|benchmarks/)|_test\\.cpp$|_testing\\.hpp$|/main\\.cpp$")
# Headers of threads and of the network; POSIX in general is refused by its calls below.
set(banned_headers "<(thread|mutex|shared_mutex|condition_variable|future|stop_token|semaphore|barrier|latch|random|boost/asio.*|sys/socket\\.h|sys/epoll\\.h|netinet/.*|arpa/.*|netdb\\.h|net/.*|pthread\\.h|spawn\\.h|signal\\.h|csignal|sys/wait\\.h|poll\\.h)>")
set(banned_calls "(^|[^a-zA-Z0-9_])(std::thread|std::jthread|std::mutex|std::random_device|std::getenv|getenv|secure_getenv|setenv|system_clock::now|steady_clock::now|high_resolution_clock::now|clock_gettime|gettimeofday|nanosleep|usleep|std::this_thread|fork|vfork|popen|gethostbyname|getaddrinfo)[ \t]*(\\(|::|[;>{ ]|$)")

# --- 4. the core, and the names that it may not use. The timers and targets of a scenario (language) and the fields of a record (history) are
# formats, which keep their names; harness/cluster installs the controllers, and the command line has commands for them. ---
set(core "^(harness/(check|scenario|fault|workload|explore|operators|gate|night|trend|bundle|suites/core)|reports)/")
set(not_core "_test\\.cpp$|_testing\\.hpp$|/testing/")
# Each folder of controllers/ gives a name: node_healer is refused as node_healer, node-healer and NodeHealer. A name of one word is also a word of
# our messages, so it is refused as a whole string and as part of a longer name; `catalog` is a folder of the harness, too.
file(GLOB controller_folders RELATIVE ${ROOT}/controllers ${ROOT}/controllers/*)
list(FILTER controller_folders EXCLUDE REGEX "^common$|[.]")
set(controller_names "skidpad[-_]bootstrap")
foreach(folder IN LISTS controller_folders)
  string(REPLACE "_" ";" words ${folder})
  set(camel_case "")
  foreach(word IN LISTS words)
    string(SUBSTRING ${word} 0 1 first)
    string(SUBSTRING ${word} 1 -1 rest)
    string(TOUPPER ${first} first)
    string(APPEND camel_case ${first}${rest})
  endforeach()
  if(folder MATCHES "_")
    list(JOIN words "[-_]" lower_case)
    string(APPEND controller_names "|${lower_case}|${camel_case}")
  elseif(IS_DIRECTORY ${ROOT}/harness/${folder})
    string(APPEND controller_names "|[(]\"${folder}\"[)]|${folder}[-_]controller|${camel_case}Controller")
  else()
    string(APPEND controller_names "|[-_\"]${folder}|${folder}[-_.\"]|${camel_case}")
  endif()
endforeach()

# A line without any of these can't offend: one quick look instead of five slow ones.
set(worth_reading "${controller_names}|move_leader|member_remove|include|co_await|thread|mutex|random_device|getenv|setenv|clock|gettimeofday|sleep|fork|popen|gethostbyname|getaddrinfo")

function(row_of path result)
  set(${result} "" PARENT_SCOPE)
  if(path MATCHES "^harness/([a-z_]+)/")
    set(${result} ${CMAKE_MATCH_1} PARENT_SCOPE)
  elseif(path MATCHES "^(controllers|fakes|reports|benchmarks)/")
    set(${result} ${CMAKE_MATCH_1} PARENT_SCOPE)
  endif()
endfunction()

# Sets `result` to the reason why the file may not include the header, or to "".
function(check_include file header result)
  set(${result} "" PARENT_SCOPE)
  # The suite of trials lies with the rest of them, and keeps the rules of a suite.
  string(REPLACE "harness/operators/suite/" "harness/suites/trials/" file ${file})
  string(REPLACE "harness/operators/suite/" "harness/suites/trials/" header ${header})
  row_of(${file} from)
  row_of(${header} to)
  if(NOT to)
    return()
  endif()
  if(file MATCHES "^harness/suites/[a-z_]+/judges/" AND NOT file MATCHES "_test\\.cpp$" AND header MATCHES "^harness/(fault|check/impairments)|/faults(/|\\.hpp)")
    set(${result} "a judge knows no faults: what they explain is for the waivers" PARENT_SCOPE)
    return()
  endif()
  if(file MATCHES "^harness/scenario/(planning/)?[a-z_]+\\.[ch]pp$" AND NOT file MATCHES "_test\\.cpp$" AND header MATCHES "^harness/scenario/running/")
    set(${result} "reading and planning a scenario may not depend on running it" PARENT_SCOPE)
    return()
  endif()
  if(header MATCHES "/testing/|_testing\\.hpp$" AND NOT file MATCHES "_(test|fuzzer)\\.cpp$|_testing\\.hpp$|/testing/|^benchmarks/")
    set(${result} "only tests may include test code" PARENT_SCOPE)
    return()
  endif()
  if(to STREQUAL "suites" AND NOT file MATCHES "_test\\.cpp$|_testing\\.hpp$|/testing/")
    # Everybody who may know the judge may know the core suite. Of any other only its descriptor knows, so that it can be taken out.
    string(REGEX MATCH "^harness/suites/[a-z_]+/" from_suite ${file})
    string(REGEX MATCH "^harness/suites/[a-z_]+/" to_suite ${header})
    if(file MATCHES "^controllers/[a-z_]+/addon\\.cpp$|^harness/suites/registry\\.cpp$" AND header MATCHES "/suite\\.hpp$")
      return()
    elseif(to_suite AND NOT to_suite STREQUAL from_suite AND NOT to_suite STREQUAL "harness/suites/core/")
      set(${result} "only its controllers' descriptors may include ${to_suite}" PARENT_SCOPE)
      return()
    elseif(header MATCHES "^harness/suites/(suite|core/events|core/judges)\\.hpp$" AND NOT from STREQUAL "check")
      set(to check)
    endif()
  elseif(to STREQUAL "suites")
    return()
  endif()
  if(from STREQUAL to)
    # Two fakes (or two controllers) know each other only over the wire, except for what they share on purpose.
    if(from MATCHES "^(fakes|controllers)$")
      string(REGEX REPLACE "^[a-z]+/([a-z_]+)/.*" "\\1" from_part ${file})
      string(REGEX REPLACE "^[a-z]+/([a-z_]+)/.*" "\\1" to_part ${header})
      if(NOT from_part STREQUAL to_part AND NOT to_part STREQUAL "common" AND NOT file MATCHES "_sim_test\\.cpp$|/testing/")
        set(${result} "${from}/${from_part} may not include ${to}/${to_part}" PARENT_SCOPE)
      elseif(header MATCHES "/addon\\.hpp$" AND NOT file MATCHES "/addon\\.cpp$")
        set(${result} "a controller may not include its own descriptor" PARENT_SCOPE)
      endif()
    endif()
    return()
  endif()
  # A controller's simulated test may put it into a world of fakes; the controller itself may not know them.
  if(from STREQUAL "controllers" AND to STREQUAL "fakes" AND file MATCHES "_sim_test\\.cpp$|/testing/")
    return()
  endif()
  # Its descriptor tells the harness of it: part of harness/cluster, though it lies with the controller.
  if(file MATCHES "^controllers/[a-z_]+/addon\\.[ch]pp$")
    set(from cluster)
    if(to STREQUAL from)
      return()
    endif()
  endif()
  # A planted bug stands in for a controller, or wraps it.
  if(from STREQUAL "cli" AND to STREQUAL "controllers" AND file MATCHES "_sim_test\\.cpp$")
    return()
  endif()
  string(REGEX REPLACE "^([a-z]+/[a-z_]+)/.*" "\\1" to_folder ${header})
  if(NOT to IN_LIST may_${from} AND NOT to_folder IN_LIST may_${from})
    set(${result} "${from} may not include ${to}" PARENT_SCOPE)
  endif()
endfunction()

# Appends to `offences` (in the caller) what is wrong in this text.
function(check_text file text)
  set(found)
  row_of(${file} row)
  # One list element a line: what CMake takes as list syntax becomes harmless first.
  string(REPLACE "[" "@(" text "${text}")
  string(REPLACE "]" ")@" text "${text}")
  string(REPLACE ";" "(SEMI)" text "${text}")
  string(REPLACE "\\" "/" text "${text}")
  string(REPLACE "\n" ";" lines "${text}")
  set(number 0)
  set(awaiting "")  # the earlier lines of a statement with co_await
  foreach(line IN LISTS lines)
    math(EXPR number "${number} + 1")
    if(awaiting STREQUAL "" AND NOT line MATCHES "${worth_reading}")
      continue()
    endif()
    if(line MATCHES "^[ \t]*#[ \t]*include[ \t]*\"([^\"]+)\"")
      if(row)
        check_include(${file} ${CMAKE_MATCH_1} reason)
        if(reason)
          list(APPEND found "${file}:${number}: ${reason}")
        endif()
      endif()
      continue()
    endif()
    if(row AND NOT file MATCHES "${real_world}" AND line MATCHES "^[ \t]*#[ \t]*include[ \t]*${banned_headers}")
      list(APPEND found "${file}:${number}: <${CMAKE_MATCH_1}> belongs where the real world is met")
      continue()
    endif()
    string(REGEX REPLACE "//.*" "" code "${line}")
    if(file MATCHES "${core}" AND NOT file MATCHES "${not_core}" AND code MATCHES "${controller_names}")
      list(APPEND found "${file}:${number}: the core may not name a controller (${CMAKE_MATCH_0}): ask its descriptor or its suite")
    endif()
    if(row STREQUAL "controllers" AND NOT file MATCHES "${not_core}|/etcd_membership\\.cpp$" AND code MATCHES "[.>](move_leader|member_remove)\\(")
      list(APPEND found "${file}:${number}: ${CMAKE_MATCH_1} belongs in controllers/common/etcd_membership.cpp")
    endif()
    string(REPLACE "(SEMI)" ";" unlisted "${code}")
    if(row AND NOT file MATCHES "${real_world}" AND unlisted MATCHES "${banned_calls}")
      list(APPEND found "${file}:${number}: ${CMAKE_MATCH_2} belongs where the real world is met")
    endif()
    # A capture, an aggregate in braces, or ?: behind a co_await. A wrapped statement is read as one line.
    string(STRIP "${code}" code)
    set(code "${awaiting}${code}")
    set(awaiting "")
    if(code MATCHES "co_await" AND NOT code MATCHES "(\\(SEMI\\)|\\) *{|\\(SEMI\\) *})$")
      set(awaiting "${code} ")
    elseif(code MATCHES "co_await(.*)")
      set(awaited "${CMAKE_MATCH_1}")
      # A distinct type around one number has nothing to destroy twice.
      string(REGEX REPLACE "[A-Za-z_:]+(Id|Revision){[^,{}]*({[^{}]*})?[^,{}]*}" "id" aggregates "${awaited}")
      if(awaited MATCHES "[(, ]@\\([^@]+\\)@ *[({]")
        list(APPEND found "${file}:${number}: capturing lambda inside a co_await expression: name it first")
      elseif(aggregates MATCHES "[(,] *[A-Za-z_:]*{[^}]" AND NOT awaited MATCHES "\\) *{ *$")
        list(APPEND found "${file}:${number}: braced temporary inside a co_await expression: name it first")
      elseif(awaited MATCHES "^ *\\([^?]*\\?[^?]*:[^?]*\\)\\(SEMI\\)" AND NOT awaited MATCHES "^[^?]*\\) *\\?")
        list(APPEND found "${file}:${number}: ?: between tasks inside a co_await expression: use if")
      endif()
    endif()
  endforeach()
  set(offences ${offences} ${found} PARENT_SCOPE)
endfunction()

block()
  # file | line | expected number of offences
  set(cases
    "harness/history/a.cpp|#include \"harness/runtime/task.hpp\"|0"
    "harness/history/a.cpp|#include \"harness/client/x.hpp\"|1"
    "harness/runtime/a.cpp|#include \"fakes/etcd/x.hpp\"|1"
    "fakes/kubelet/a.cpp|#include \"harness/driver/driver.hpp\"|1"
    "fakes/kubelet/a.cpp|#include \"fakes/kube_apiserver/x.hpp\"|1"
    "fakes/kubelet/a.cpp|#include \"fakes/common/x.hpp\"|0"
    "fakes/kube_apiserver/a_sim_test.cpp|#include \"fakes/etcd/x.hpp\"|0"
    "controllers/a/a.cpp|#include \"harness/history/x.hpp\"|1"
    "controllers/a/a.cpp|#include \"fakes/etcd/x.hpp\"|1"
    "controllers/a/a_sim_test.cpp|#include \"fakes/etcd/x.hpp\"|0"
    "controllers/a/addon.cpp|#include \"harness/cluster/x.hpp\"|0"
    "controllers/a/addon.cpp|#include \"harness/history/x.hpp\"|0"
    "controllers/a/addon.cpp|#include \"harness/driver/x.hpp\"|1"
    "controllers/a/addon.cpp|#include \"controllers/b/x.hpp\"|1"
    "controllers/a/a.cpp|#include \"controllers/a/addon.hpp\"|1"
    "controllers/a/a.cpp|#include \"harness/cluster/x.hpp\"|1"
    "harness/cli/a.cpp|#include \"controllers/a/a.hpp\"|1"
    "harness/cli/a_sim_test.cpp|#include \"controllers/a/a.hpp\"|0"
    "harness/cluster/a.cpp|#include \"harness/machines/x.hpp\"|1"
    "harness/machines/a.cpp|#include \"harness/driver/driver.hpp\"|1"
    "harness/cluster/a.cpp|#include \"fakes/etcd/x.hpp\"|1"
    "harness/driver/sim/a.cpp|#include \"fakes/etcd/x.hpp\"|0"
    "harness/scenario/a.cpp|#include \"harness/suites/core/events.hpp\"|0"
    "harness/scenario/a.cpp|#include \"harness/suites/upgrades/events.hpp\"|1"
    "harness/cli/a.cpp|#include \"harness/suites/upgrades/suite.hpp\"|1"
    "harness/check/a.cpp|#include \"harness/suites/core/events.hpp\"|1"
    "harness/suites/a/a.cpp|#include \"harness/suites/b/events.hpp\"|1"
    "harness/suites/a/a.cpp|#include \"harness/suites/core/watchers/x.hpp\"|0"
    "harness/suites/a/judges/a.cpp|#include \"harness/check/impairments.hpp\"|1"
    "controllers/a/addon.cpp|#include \"harness/suites/a/suite.hpp\"|0"
    "controllers/a/a.cpp|#include \"harness/suites/a/suite.hpp\"|1"
    "harness/scenario/a.cpp|#include \"harness/operators/running/x.hpp\"|1"
    "harness/operators/running/a.cpp|#include \"harness/cli/x.hpp\"|1"
    "harness/operators/running/a.cpp|#include \"harness/operators/suite/judges.hpp\"|1"
    "harness/explore/a.cpp|  if (runs(\"etcd_operator\")) {|1"
    "harness/suites/core/a.cpp|  return source == \"node-healer\"(SEMI)|1"
    "harness/suites/node_healing/a.cpp|  return source == \"node-healer\"(SEMI)|0"
    "harness/scenario/a.cpp|  find_addon(\"health-checker\")(SEMI)|1"
    "harness/scenario/a.cpp|  ControlPlaneHealer healer(SEMI)|1"
    "harness/scenario/a.cpp|  settings.at(\"catalog\")(SEMI)|1"
    "harness/scenario/a.cpp|  catalog::Blueprint blueprint(SEMI)|0"
    "controllers/a/a.cpp|  co_await etcd.member_remove(id)(SEMI)|1"
    "controllers/common/etcd_membership.cpp|  co_await etcd.member_remove(id)(SEMI)|0"
    "harness/scenario/planning/a.cpp|#include \"harness/scenario/running/x.hpp\"|1"
    "harness/scenario/running/a.cpp|#include \"harness/scenario/planning/x.hpp\"|0"
    "harness/check/a.cpp|#include \"harness/check/testing/x.hpp\"|1"
    "harness/check/a.cpp|#include <thread>|1"
    "harness/driver/process/a.cpp|#include <thread>|0"
    "harness/check/a.cpp|  auto now = std::chrono::system_clock::now()(SEMI)|1"
    "harness/check/a.cpp|  // std::chrono::system_clock::now() is banned|0"
    "fakes/kubelet/a.cpp|  const char* home = std::getenv(\"HOME\")(SEMI)|1"
    "fakes/kubelet/a.cpp|  co_await f(@(x, &y)@ { return x(SEMI) })(SEMI)|1"
    "fakes/kubelet/a.cpp|  co_await f(items@(i)@)(SEMI)|0"
    "fakes/kubelet/a.cpp|  co_await f({a, 1})(SEMI)|1"
    "fakes/kubelet/a.cpp|  co_await f(Wait{a, 1})(SEMI)|1"
    "fakes/kubelet/a.cpp|  co_await f(a,\n             Wait{a, 1})(SEMI)|1"
    "fakes/kubelet/a.cpp|  co_await f(Wait{\n      a, 1})(SEMI)|1"
    "fakes/kubelet/a.cpp|  co_await f(a,\n             b)(SEMI)\n  g(Wait{a, 1})(SEMI)|0"
    "fakes/kubelet/a.cpp|  co_await f(MemberId{a})(SEMI)|0"
    "fakes/kubelet/a.cpp|  if (!co_await f(a)) {|0"
    "fakes/kubelet/a.cpp|  while (auto item = co_await queue.pop()) { use(*item)(SEMI) }|0"
    "fakes/kubelet/a.cpp|  co_await (c ? f(a) : f(b))(SEMI)|1"
    "fakes/kubelet/a.cpp|  const int x = co_await f(a) ? 1 : 2(SEMI)|0")
  foreach(case IN LISTS cases)
    string(REGEX MATCH "^([^|]+)\\|(.*)\\|([0-9])$" ignored "${case}")
    set(file "${CMAKE_MATCH_1}")
    set(text "${CMAKE_MATCH_2}")
    set(expected "${CMAKE_MATCH_3}")
    set(offences)
    check_text(${file} "${text}")
    list(LENGTH offences count)
    if(NOT count EQUAL expected)
      message(SEND_ERROR "expected ${expected}, found ${count} in ${file}: ${text} ${offences}")
    endif()
  endforeach()
endblock()

set(offences)
file(GLOB_RECURSE sources RELATIVE ${ROOT} ${ROOT}/harness/*.?pp ${ROOT}/fakes/*.?pp ${ROOT}/controllers/*.?pp ${ROOT}/reports/*.?pp ${ROOT}/benchmarks/*.?pp)
foreach(source IN LISTS sources)
  file(READ ${ROOT}/${source} text)
  # Only files that could offend are read line by line: CMake's lists are slow.
  if(text MATCHES "co_await|${banned_headers}|clock|getenv|thread|fork|random_device|include \"")
    check_text(${source} "${text}")
  endif()
endforeach()
list(LENGTH sources source_count)
list(LENGTH offences offence_count)
foreach(offence IN LISTS offences)
  message("${offence}")
endforeach()
if(source_count EQUAL 0)
  message(FATAL_ERROR "no sources under ${ROOT}: nothing was checked")
endif()
if(offence_count GREATER 0)
  message(FATAL_ERROR "${offence_count} offences in ${source_count} files")
endif()
