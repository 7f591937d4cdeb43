# SPDX-License-Identifier: Apache-2.0
# The program, and a part of it that is built much sooner: `bezant simulate` needs neither network nor disk. ./run
# builds only that part, so that a newcomer soon sees ten participants agree.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/apps/*.cpp)
# Nothing in apps/ takes a processor long: to optimise it does.
set(program_options $<$<CONFIG:Release>:-O1> ${BEZANT_SANITIZED_QUICKLY})
set(simulate_sources
    bracketed_words files flag_values kept_files known_words memory participant_names program progress_line relay_simulation
    run_figures run_opening run_output scenario_flags scenario_source signature_workers simulate
    simulation_view status_line terminal usage_error view_server)
list(TRANSFORM simulate_sources REPLACE "(.+)" "${PROJECT_SOURCE_DIR}/apps/\\1.cpp")
list(REMOVE_ITEM sources ${simulate_sources} ${PROJECT_SOURCE_DIR}/apps/simulate_main.cpp)

bezant_units(units simulate ${PROJECT_SOURCE_DIR} ${simulate_sources})
add_library(bezant_simulate_command STATIC ${units})
target_include_directories(bezant_simulate_command PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(bezant_simulate_command PUBLIC bezant_view bezant_workers CLI11::CLI11 bezant_allocator)
target_compile_options(bezant_simulate_command PRIVATE ${program_options})

add_executable(bezant_simulate apps/simulate_main.cpp)
target_link_libraries(bezant_simulate PRIVATE bezant_simulate_command)
bezant_take_functions_of_layers(bezant_simulate)

bezant_units(units bezant ${PROJECT_SOURCE_DIR} ${sources})
add_executable(bezant ${units})
target_compile_options(bezant PRIVATE ${program_options})
target_link_libraries(bezant PRIVATE bezant_simulate_command bezant_sweep bezant_live bezant_fidelity)
bezant_take_functions_of_layers(bezant)
install(TARGETS bezant)
