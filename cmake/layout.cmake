# The compiler's profile knows nothing of the parts into which coroutines are split, and mixes code that never runs with code that always does. BOLT
# rearranges the linked program by a profile of its own, which `./dev tune` records. Without BOLT everything works, slower.
# It is a target of its own, `layout`, since it takes ten times as long as the link.
set(skidpad_layout ${CMAKE_SOURCE_DIR}/cmake/layout.yaml.tar.xz)
set(skidpad_lay_out ${CMAKE_SOURCE_DIR}/cmake/lay_out.sh)
find_program(SKIDPAD_BOLT llvm-bolt PATHS /usr/lib/llvm-19/bin NO_DEFAULT_PATH)
add_custom_target(layout ALL DEPENDS skidpad)
if(NOT SKIDPAD_BOLT OR NOT LLD OR NOT skidpad_tuning OR SKIDPAD_COUNTING OR NOT CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  return()
endif()

target_link_options(skidpad PRIVATE -Wl,--emit-relocs)
set_property(TARGET skidpad APPEND PROPERTY LINK_DEPENDS ${skidpad_layout} ${skidpad_lay_out})  # a program can be laid out only once
set(CMAKE_STRIP /usr/lib/llvm-19/bin/llvm-strip)  # that of GNU binutils spoils it; `./dev package` installs this one
add_custom_command(OUTPUT layout.done DEPENDS skidpad VERBATIM COMMENT "Laying out bin/skidpad"
  COMMAND ${CMAKE_COMMAND} -E tar xf ${skidpad_layout}
  COMMAND ${skidpad_lay_out} ${SKIDPAD_BOLT} $<TARGET_FILE:skidpad>
  COMMAND ${CMAKE_COMMAND} -E touch layout.done)
add_custom_target(laid_out DEPENDS layout.done)
add_dependencies(layout laid_out)
