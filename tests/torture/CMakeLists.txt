# SPDX-License-Identifier: Apache-2.0
# The program `torture` (docs/safety.md): the objects of `bezant`, with `main` and a part of the C library replaced.
file(GLOB machine CONFIGURE_DEPENDS machine/*.cpp)
file(GLOB world CONFIGURE_DEPENDS *.cpp)
# These have slow headers of their own, or know where the project lies.
set(alone ${CMAKE_CURRENT_SOURCE_DIR}/main.cpp ${CMAKE_CURRENT_SOURCE_DIR}/plan.cpp ${CMAKE_CURRENT_SOURCE_DIR}/bad_peer.cpp)
bezant_compile_alone(${alone})
set_source_files_properties(plan.cpp PROPERTIES COMPILE_DEFINITIONS BEZANT_SAMPLES="${PROJECT_SOURCE_DIR}/tests/samples")
bezant_units(machine_units torture_machine ${PROJECT_SOURCE_DIR} ${machine})
bezant_units(world_units torture ${PROJECT_SOURCE_DIR} ${world})

add_executable(torture ${machine_units} ${world_units} $<TARGET_OBJECTS:bezant>)
target_compile_options(torture PRIVATE ${test_options} $<$<CXX_COMPILER_ID:Clang>:-Wno-reserved-identifier>)
target_include_directories(torture PRIVATE ${PROJECT_SOURCE_DIR})
get_target_property(libraries bezant LINK_LIBRARIES)
target_link_libraries(torture PRIVATE ${libraries} ${CMAKE_DL_LIBS})
bezant_take_functions_of_layers(torture)
target_link_options(torture PRIVATE LINKER:--wrap=main LINKER:--wrap=_ZN6bezant3cli19return_freed_memoryEv)
