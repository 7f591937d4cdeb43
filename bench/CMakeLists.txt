# SPDX-License-Identifier: Apache-2.0
# bench/NAME_bench.cpp is the program bench_NAME, with all that lies in the folder bench/NAME;
# target `bench` builds them all.
find_package(benchmark REQUIRED)
add_custom_target(bench)
set(layers_of_catch_up bezant_node bezant_allocator)
set(layers_of_paying bezant_keys)
set(layers_of_start bezant_node bezant_allocator)
set(layers_of_store bezant_store)
set(layers_of_wallet bezant_rpc bezant_allocator)
set(layers_of_coverage bezant_sweep)
set(layers_of_sweep bezant_sweep)

# What several of them measure with.
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/support/*.cpp)
add_library(bezant_bench_support STATIC EXCLUDE_FROM_ALL ${sources})
target_include_directories(bezant_bench_support PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(bezant_bench_support PUBLIC bezant_ledger)

file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*_bench.cpp)
foreach(source ${sources})
  cmake_path(GET source STEM stem)
  string(REGEX REPLACE "_bench$" "" name ${stem})
  file(GLOB parts CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${name}/*.cpp)
  add_executable(bench_${name} ${source} ${parts})
  if(NOT DEFINED layers_of_${name})
    set(layers_of_${name} bezant_report bezant_fleet bezant_store)
  endif()
  target_link_libraries(bench_${name} PRIVATE bezant_bench_support ${layers_of_${name}} benchmark::benchmark benchmark::benchmark_main)
  add_dependencies(bench bench_${name})
endforeach()
target_sources(bench_start PRIVATE catch_up/chain.cpp)
