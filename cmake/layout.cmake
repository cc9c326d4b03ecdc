# The compiler's profile knows nothing of the parts into which coroutines are split, and leaves what is never run amid what always is. BOLT rearranges
# the linked program by a profile of its own, which `./dev tune` records. Without BOLT everything works, slower.
# It is the target `layout`, apart from the link, which takes a tenth of the time: `./dev build skidpad` stays quick.
set(skidpad_layout ${CMAKE_SOURCE_DIR}/cmake/layout.yaml.tar.xz)
find_program(SKIDPAD_BOLT llvm-bolt PATHS /usr/lib/llvm-19/bin NO_DEFAULT_PATH)
add_custom_target(layout ALL DEPENDS skidpad)
if(NOT SKIDPAD_BOLT OR NOT LLD OR NOT skidpad_tuning OR SKIDPAD_COUNTING OR NOT CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  return()
endif()

target_link_options(skidpad PRIVATE -Wl,--emit-relocs)
set_property(TARGET skidpad APPEND PROPERTY LINK_DEPENDS ${skidpad_layout})  # a program can be laid out only once
set(CMAKE_STRIP /usr/lib/llvm-19/bin/llvm-strip)  # that of GNU binutils spoils it
add_custom_command(OUTPUT layout.done DEPENDS skidpad VERBATIM COMMENT "Laying out bin/skidpad"
  COMMAND ${CMAKE_COMMAND} -E tar xf ${skidpad_layout}
  COMMAND sh -c [["$@" >layout.log 2>&1 || ! cat layout.log]] quietly ${SKIDPAD_BOLT} $<TARGET_FILE:skidpad> -o skidpad.laid_out --data=layout.yaml --infer-stale-profile
    --reorder-blocks=ext-tsp --reorder-functions=cdsort --split-functions --split-all-cold --split-eh
  COMMAND ${CMAKE_COMMAND} -E rename skidpad.laid_out $<TARGET_FILE:skidpad>
  COMMAND ${CMAKE_COMMAND} -E touch layout.done)
add_custom_target(laid_out DEPENDS layout.done)
add_dependencies(layout laid_out)
