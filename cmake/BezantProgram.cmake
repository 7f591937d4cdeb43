# SPDX-License-Identifier: Apache-2.0
# The program, and two parts of it that are built much sooner. bin/bezant builds the smallest that has the command:
# bezant_simulate has `simulate` and `site`, and bezant_simulate_view also has the page's server.
set(cli ${PROJECT_SOURCE_DIR}/src/cli)
# Nothing in the commands takes a processor long: to optimise them does.
set(program_options $<$<CONFIG:Release>:-O1>)

file(GLOB sources CONFIGURE_DEPENDS ${cli}/common/*.cpp ${cli}/simulate/*.cpp ${cli}/site/*.cpp)
bezant_units(units simulate ${PROJECT_SOURCE_DIR}/src ${sources})
add_library(bezant_simulate_command STATIC ${units})
target_link_libraries(bezant_simulate_command PUBLIC bezant_report bezant_system bezant_version CLI11::CLI11
                                                     bezant_allocator)
target_compile_options(bezant_simulate_command PRIVATE ${program_options})

bezant_units(units simulate_main ${PROJECT_SOURCE_DIR}/src ${cli}/simulate_main.cpp ${cli}/without_view.cpp)
add_executable(bezant_simulate ${units})
target_link_libraries(bezant_simulate PRIVATE bezant_simulate_command bezant_report)
bezant_take_functions_of_layers(bezant_simulate)
add_executable(bezant_simulate_view EXCLUDE_FROM_ALL ${cli}/simulate_main.cpp)
target_link_libraries(bezant_simulate_view PRIVATE bezant_simulate_command bezant_view)
bezant_take_functions_of_layers(bezant_simulate_view)

if(BEZANT_NODES)
  bezant_sources(sources ${cli} common simulate site view up/fleet up/live)
  list(REMOVE_ITEM sources ${cli}/simulate_main.cpp ${cli}/without_view.cpp)
  set(node_layers bezant_live bezant_serving bezant_fidelity bezant_qr_codes)
else()
  file(GLOB sources CONFIGURE_DEPENDS ${cli}/main.cpp ${cli}/sweep/*.cpp ${cli}/class/*.cpp ${cli}/class/rooms/*.cpp
       ${cli}/lab/*.cpp ${cli}/man/*.cpp)
endif()
bezant_units(units bezant ${PROJECT_SOURCE_DIR}/src ${sources})
add_executable(bezant ${units})
target_compile_options(bezant PRIVATE ${program_options})
target_compile_definitions(bezant PRIVATE $<$<BOOL:${BEZANT_NODES}>:BEZANT_NODES>)
target_link_libraries(bezant PRIVATE bezant_simulate_command bezant_view bezant_sweep bezant_class bezant_lab ${node_layers})
bezant_embed_starters(bezant)
bezant_take_functions_of_layers(bezant)
install(TARGETS bezant)
