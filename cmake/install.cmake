# What `cmake --install` puts where, and the Debian package that `./dev package` makes of it.
# harness/cli/installation.cpp finds all of this from where skidpad lies.
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON)  # tests and benchmarks need not be built for it

install(TARGETS skidpad DESTINATION bin)
foreach(link ${component_links})
  install(CODE "set(link ${link})")
  install(CODE [[
    set(link "$ENV{DESTDIR}${CMAKE_INSTALL_PREFIX}/libexec/skidpad/${link}")
    get_filename_component(folder "${link}" DIRECTORY)
    file(MAKE_DIRECTORY "${folder}")
    file(CREATE_LINK ../../../bin/skidpad "${link}" SYMBOLIC)]])
endforeach()
install(DIRECTORY scenarios kind-configs DESTINATION share/skidpad)
install(DIRECTORY examples DESTINATION share/skidpad REGEX "/examples/(bin|public/[^/.]+)$" EXCLUDE)
install(DIRECTORY examples/public/bugs DESTINATION share/skidpad/examples/public REGEX "/public/bugs/[^/.]+$" EXCLUDE)
install(FILES reports/grafana-dashboard.json reports/prometheus-alerts.yaml DESTINATION share/skidpad/reports)
install(FILES README.md DESTINATION share/doc/skidpad)
install(DIRECTORY docs DESTINATION share/doc/skidpad)
# By its full path from skidpad-bootstrap's own place, which users need not know.
install(CODE [[
  set(bin "$ENV{DESTDIR}${CMAKE_INSTALL_PREFIX}/bin")
  file(CREATE_LINK ../libexec/skidpad/controllers/skidpad-bootstrap "${bin}/skidpad-bootstrap" SYMBOLIC)]])

# skidpad describes its command line itself.
set(described ${CMAKE_BINARY_DIR}/described)
install(CODE "
  set(described \"${described}\")
  set(skidpad \"${CMAKE_CROSSCOMPILING_EMULATOR};${CMAKE_BINARY_DIR}/bin/skidpad\")")
install(CODE [[
  file(MAKE_DIRECTORY "${described}")
  execute_process(COMMAND ${skidpad} completion bash OUTPUT_FILE "${described}/skidpad" COMMAND_ERROR_IS_FATAL ANY)
  execute_process(COMMAND ${skidpad} completion zsh OUTPUT_FILE "${described}/_skidpad" COMMAND_ERROR_IS_FATAL ANY)
  execute_process(COMMAND ${skidpad} manual OUTPUT_FILE "${described}/skidpad.1" COMMAND_ERROR_IS_FATAL ANY)
  file(ARCHIVE_CREATE OUTPUT "${described}/skidpad.1.gz" PATHS "${described}/skidpad.1" FORMAT raw COMPRESSION GZip)]])
install(FILES ${described}/skidpad DESTINATION share/bash-completion/completions)
install(FILES ${described}/_skidpad DESTINATION share/zsh/vendor-completions)
install(FILES ${described}/skidpad.1.gz DESTINATION share/man/man1)

# For packaging/assemble.bash, which works from Debian's packages. Other distributions often lack the static libraries.
add_executable(launcher EXCLUDE_FROM_ALL packaging/launcher.cpp)
target_link_options(launcher PRIVATE -static -s)
set_target_properties(launcher PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
if(SKIDPAD_TESTS AND EXISTS /var/lib/dpkg/info)
  add_dependencies(skidpad_cli_process_test launcher)
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_COMPRESSION_TYPE zstd)
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "etcd-server, etcd-client, kubernetes-client, strace, crun | runc, curl")  # simulated runs need none of them
if(NOT CPACK_PACKAGE_CONTACT)
  set(CPACK_PACKAGE_CONTACT "skidpad <root@localhost>")  # dpkg wants one
endif()
include(CPack)
