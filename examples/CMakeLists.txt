# SPDX-License-Identifier: Apache-2.0
# examples/NAME.cpp is the program example_NAME, and a test: it says what it found, and ends with 0 if
# that is what docs/extending.md says.
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
foreach(source ${sources})
  cmake_path(GET source STEM name)
  bezant_compile_alone(${source})
  bezant_units(units example_${name} ${PROJECT_SOURCE_DIR} ${source})
  add_executable(example_${name} ${units})
  target_link_libraries(example_${name} PRIVATE bezant_sim fmt::fmt)
  bezant_take_functions_of_layers(example_${name})
  add_test(NAME example.${name} COMMAND example_${name})
endforeach()
