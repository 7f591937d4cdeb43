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

# The commands that run on every system, and those that need a full node.
bezant_sources(node_sources ${cli} common simulate site view up/fleet up/live)
list(FILTER node_sources EXCLUDE REGEX "/src/cli/(simulate_main|without_[a-z]+)\\.cpp$")
set(sources ${node_sources})
list(FILTER sources INCLUDE REGEX "/src/cli/(main\\.cpp|(class|client|lab|man|network|show|sweep|verify|wallet)/)")
list(FILTER sources EXCLUDE REGEX "/src/cli/(class/rooms/|client/node_call|network/network_command|verify/checked_store)")
list(REMOVE_ITEM node_sources ${sources})
set(command_layers bezant_simulate_command bezant_view bezant_sweep bezant_class bezant_lab bezant_shared)
bezant_units(units commands ${PROJECT_SOURCE_DIR}/src ${sources})
add_library(bezant_commands OBJECT ${units})
target_compile_options(bezant_commands PUBLIC ${program_options})
target_link_libraries(bezant_commands PUBLIC PkgConfig::qrcodegencpp cctz::cctz ${command_layers})
bezant_embed_starters(bezant_commands)
if(WIN32)  # which has no zoneinfo
  bezant_embed(bezant_commands built_in_zones.cpp embed_zones.cmake "Embedding the time zones" INPUT /usr/share/zoneinfo/tzdata.zi)
endif()

# bezant_program(NAME [LAYERS target...] SOURCES file...)
function(bezant_program name)
  cmake_parse_arguments(PROGRAM "" "" "LAYERS;SOURCES" ${ARGN})
  bezant_units(units ${name} ${PROJECT_SOURCE_DIR}/src ${PROGRAM_SOURCES})
  add_executable(${name} ${units})
  target_link_libraries(${name} PRIVATE bezant_commands ${command_layers} ${PROGRAM_LAYERS})
  bezant_take_functions_of_layers(${name})
endfunction()

if(BEZANT_NODES)
  bezant_program(bezant LAYERS bezant_live bezant_serving bezant_fidelity SOURCES ${node_sources})
  bezant_program(bezant_without_nodes SOURCES ${cli}/without_nodes.cpp)  # for the wheels
else()
  bezant_program(bezant SOURCES ${cli}/without_nodes.cpp)
endif()
if(WIN32)
  target_link_options(bezant PRIVATE ${PROJECT_SOURCE_DIR}/src/system/os/windows/program.rc)
endif()
install(TARGETS bezant)
