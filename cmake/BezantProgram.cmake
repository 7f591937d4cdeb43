# SPDX-License-Identifier: Apache-2.0
# The program, and a part of it that is built much sooner: `bezant simulate` needs neither network nor disk. ./run
# builds only that part, so that a newcomer soon sees ten participants agree.
set(cli ${PROJECT_SOURCE_DIR}/src/cli)
# Nothing in the commands takes a processor long: to optimise them does.
set(program_options $<$<CONFIG:Release>:-O1> ${BEZANT_SANITIZED_QUICKLY})
file(GLOB simulate_sources CONFIGURE_DEPENDS ${cli}/common/*.cpp ${cli}/simulate/*.cpp)
bezant_sources(sources ${cli} common simulate view up/fleet up/live)
list(REMOVE_ITEM sources ${cli}/simulate_main.cpp)

bezant_units(units simulate ${PROJECT_SOURCE_DIR}/src ${simulate_sources})
add_library(bezant_simulate_command STATIC ${units})
target_link_libraries(bezant_simulate_command PUBLIC bezant_view CLI11::CLI11 bezant_allocator)
target_compile_options(bezant_simulate_command PRIVATE ${program_options})

add_executable(bezant_simulate ${cli}/simulate_main.cpp)
target_link_libraries(bezant_simulate PRIVATE bezant_simulate_command)
bezant_take_functions_of_layers(bezant_simulate)

bezant_units(units bezant ${PROJECT_SOURCE_DIR}/src ${sources})
add_executable(bezant ${units})
target_compile_options(bezant PRIVATE ${program_options})
target_link_libraries(bezant PRIVATE bezant_simulate_command bezant_sweep bezant_live bezant_fidelity)
bezant_take_functions_of_layers(bezant)
install(TARGETS bezant)
