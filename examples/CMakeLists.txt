# SPDX-License-Identifier: Apache-2.0
# examples/NAME.cpp is the program example_NAME, and a test: it says what it found, and ends with 0 if
# that is what the documents say.
add_custom_target(examples)
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
foreach(source ${sources})
  cmake_path(GET source STEM name)
  bezant_compile_alone(${source})
  bezant_units(units example_${name} ${PROJECT_SOURCE_DIR} ${source})
  add_executable(example_${name} ${units})
  set(layer bezant_sim)
  if(name STREQUAL minimal_chain)
    set(layer bezant_rules)  # it needs no simulator
  endif()
  target_link_libraries(example_${name} PRIVATE ${layer} fmt::fmt)
  bezant_take_functions_of_layers(example_${name})
  add_dependencies(examples example_${name})
  add_test(NAME example.${name} COMMAND example_${name})
endforeach()

if(BEZANT_NODES)
  add_test(NAME example.minimal_chain_verified
           COMMAND sh -c "\"$0\" chain.bzt && \"$1\" verify chain.bzt" $<TARGET_FILE:example_minimal_chain> $<TARGET_FILE:bezant>)
  set_tests_properties(example.minimal_chain_verified PROPERTIES PASS_REGULAR_EXPRESSION
                       "double spend.*coin_already_spent.*longer branch.*10 of 10 agree on block 5.*intact")
endif()
