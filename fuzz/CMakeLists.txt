# SPDX-License-Identifier: Apache-2.0
# fuzz/NAME_fuzz.cpp defines LLVMFuzzerTestOneInput and is the program fuzz_NAME; target `fuzz` builds
# them all. Built with the fuzzer it searches by itself; elsewhere a driver of ours replays the seed
# inputs of fuzz/corpus/NAME and a fixed number of mutations of them, as test fuzz.NAME.
add_custom_target(fuzz)
add_library(bezant_fuzz_driver OBJECT EXCLUDE_FROM_ALL standalone_driver.cpp)
target_link_libraries(bezant_fuzz_driver PRIVATE bezant_base)

function(bezant_fuzz_target source)
  cmake_path(GET source STEM stem)
  string(REGEX REPLACE "_fuzz$" "" name ${stem})
  bezant_compile_alone(${source})
  bezant_units(units fuzz_${name} ${PROJECT_SOURCE_DIR} ${source})
  add_executable(fuzz_${name} ${units})
  target_include_directories(fuzz_${name} PRIVATE ${PROJECT_SOURCE_DIR})
  if(name MATCHES "^(light_|link$|merkle_)")
    target_link_libraries(fuzz_${name} PRIVATE bezant_light)
  else()
    target_link_libraries(fuzz_${name} PRIVATE ${also_of_${name}} bezant_report bezant_rpc)
  endif()
  # libFuzzer's entry point has no header that could declare it.
  target_compile_options(fuzz_${name} PRIVATE $<$<CXX_COMPILER_ID:Clang>:-Wno-missing-prototypes>)
  target_compile_options(fuzz_${name} PRIVATE ${program_options})
  add_dependencies(fuzz fuzz_${name})
  if(BEZANT_SANITIZE MATCHES fuzzer)
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  else()
    target_link_libraries(fuzz_${name} PRIVATE bezant_fuzz_driver)
    add_test(NAME fuzz.${name} COMMAND fuzz_${name} ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name})
  endif()
endfunction()

# The readers of network files and of the configuration are a part of the program, not of a layer.
set(cli ${PROJECT_SOURCE_DIR}/src/cli)
bezant_units(units fuzzed_files ${PROJECT_SOURCE_DIR}/src ${cli}/network/chosen_network.cpp ${cli}/network/network_file.cpp
             ${cli}/node/config_file.cpp ${cli}/node/node_flags.cpp ${cli}/node/node_options.cpp
             ${cli}/node/public_name.cpp)
add_library(bezant_fuzzed_files STATIC ${units})
target_compile_options(bezant_fuzzed_files PRIVATE -O0)
target_link_libraries(bezant_fuzzed_files PUBLIC bezant_simulate_command bezant_view bezant_rpc)

set(also_of_class_message bezant_class)
set(also_of_configuration bezant_fuzzed_files)
set(also_of_network_file bezant_fuzzed_files)
set(also_of_page_request bezant_web)
set(also_of_plan bezant_sweep)

file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*_fuzz.cpp)
foreach(source ${sources})
  bezant_fuzz_target(${source})
endforeach()
