# SPDX-License-Identifier: Apache-2.0
# tests/unit mirrors src, with one test program a layer; tests/functional/*_test.py drive the program
# from its command line.
find_package(GTest QUIET)
find_package(Python3 QUIET COMPONENTS Interpreter)
find_library(RAPIDCHECK_LIBRARY rapidcheck)
if(NOT (GTest_FOUND AND Python3_FOUND AND RAPIDCHECK_LIBRARY))
  set(missing "Tests need GoogleTest, RapidCheck and Python: the packages `tests` of tools/packages.txt")
  if(BEZANT_REQUIRE_TESTS)
    message(FATAL_ERROR "${missing}")
  endif()
  message(NOTICE "${missing}; they are left out")
  return()
endif()

# A test runs once or twice after it is compiled: more than -O1 takes longer to make than it saves.
# What is tested is optimised as ever. In joined strings GCC 12 sees accesses that are not there (GCC
# bug 105651); those that are there, the address sanitizer sees.
set(test_options $<$<CONFIG:Release>:-O1>
                 -Wno-shadow  # compiled as one, tests see each other's names
                 $<$<CXX_COMPILER_ID:GNU>:-Wno-array-bounds>
                 $<$<CXX_COMPILER_ID:GNU>:-Wno-restrict>
                 $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overflow>)

# Where the project lies is compiled into this file alone: a compiler cache knows all others again in another checkout.
add_library(bezant_project_file STATIC support/project_file.cpp)
target_compile_options(bezant_project_file PRIVATE ${test_options})
target_include_directories(bezant_project_file PRIVATE ${PROJECT_SOURCE_DIR})
target_compile_definitions(bezant_project_file PRIVATE BEZANT_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
target_link_libraries(bezant_project_file PUBLIC GTest::gtest)

add_custom_target(unit_tests)
# bezant_unit_tests(FOLDER [subfolder...]): the program test_NAME, of the tests in this folder but not in these subfolders.
function(bezant_unit_tests folder)
  cmake_path(GET folder FILENAME layer)
  bezant_sources(sources ${CMAKE_CURRENT_SOURCE_DIR}/unit/${folder} ${ARGN})
  bezant_units(units test_${layer} ${PROJECT_SOURCE_DIR} ${sources})
  add_executable(test_${layer} ${units})
  target_compile_options(test_${layer} PRIVATE ${test_options})
  target_include_directories(test_${layer} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(test_${layer} PRIVATE bezant_project_file bezant_${layer} ${also_of_${layer}} GTest::gmock
                                              GTest::gtest GTest::gtest_main ${RAPIDCHECK_LIBRARY})
  bezant_take_functions_of_layers(test_${layer})
  add_dependencies(unit_tests test_${layer})
  list(JOIN statistics_of_${layer} : statistics)
  set(left_out ${statistics})
  if(BEZANT_SANITIZE)
    # These cases test a generator, not the product, and take minutes under a sanitizer.
    string(APPEND left_out :*.TheGeneratorFinds*)
  endif()
  if(BEZANT_SANITIZE AND layer STREQUAL participant)
    # In one process, these would take longer than all other sanitized tests together.
    set(in_shards sh -c [[seq 0 3 | xargs -P 4 -I {} env GTEST_TOTAL_SHARDS=4 GTEST_SHARD_INDEX={} "$@"]] sh)
  endif()
  add_test(NAME unit.${layer} COMMAND ${in_shards} $<TARGET_FILE:test_${layer}> --gtest_filter=-${left_out})
  if(statistics)
    add_test(NAME statistics.${layer} COMMAND test_${layer} --gtest_filter=${statistics})
  endif()
endfunction()

# These cases compare long simulations with theory, or search for long. They are the tests statistics.NAME, and not in unit.NAME.
set(statistics_of_fidelity Fidelity.*)
set(statistics_of_rules ChosenTimes.BreakRealtime*)
set(statistics_of_sim BestStrategy.Is* BestStrategy.Earns* ExpectedStaleShare.Agrees* HonestEarnings.AreThose*
                      RandomRegular.Favours* RelayedStrategies.Earn*)

# What tests of several layers share beyond headers: the examples of the documents.
file(GLOB support CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/support/*.cpp)
list(REMOVE_ITEM support ${CMAKE_CURRENT_SOURCE_DIR}/support/project_file.cpp)
bezant_units(units test_support ${PROJECT_SOURCE_DIR} ${support})
add_library(bezant_test_support STATIC ${units})
target_compile_options(bezant_test_support PRIVATE ${test_options})
target_include_directories(bezant_test_support PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(bezant_test_support PUBLIC bezant_project_file bezant_ledger GTest::gtest)

# Each is for another processor, and as slow as a layer would be without optimisation. Vectors of 512 bits are passed
# only among functions of one file.
file(GLOB kernels CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/unit/core/crypto/kernels/*.cpp)
bezant_compile_alone(${kernels})
set_source_files_properties(${kernels} PROPERTIES COMPILE_OPTIONS "-O1;-Wno-psabi")

foreach(layer ledger keys light club participant store node stratum rpc)
  set(also_of_${layer} bezant_test_support)
endforeach()
# A participant with an archive of its own is tested on a store as it will be deployed.
list(APPEND also_of_participant bezant_node)
# The wallet of a phone is compared with those of node and terminal.
file(GLOB phone_wallet CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/src/wasm/wallet*.cpp)
bezant_units(units phone_wallet ${PROJECT_SOURCE_DIR}/src ${phone_wallet})
add_library(bezant_phone_wallet STATIC ${units})
target_link_libraries(bezant_phone_wallet PUBLIC bezant_club bezant_api)
list(APPEND also_of_node bezant_phone_wallet)
# Signatures of a simulated world are verified by workers.
set(also_of_system bezant_sim bezant_http)

foreach(folder core/base core/text core/crypto core/ledger wallet/keys core/rules core/chain wallet/light club core/mempool
               core/participant sim study/statistics study/report study/fidelity study/sweep class lab system node/store
               node/stratum node/rpc cli/view cli/up/fleet cli/up/live)
  bezant_unit_tests(${folder})
endforeach()
bezant_unit_tests(web)
bezant_unit_tests(node/serving)
bezant_unit_tests(node store stratum rpc serving)

# The program's allocator, which sanitizers replace.
if(NOT BEZANT_SANITIZE)
  add_executable(test_memory unit/cli/common/memory_test.cpp)
  target_compile_options(test_memory PRIVATE ${test_options})
  target_link_libraries(test_memory PRIVATE bezant_simulate_command bezant_view GTest::gtest GTest::gtest_main)
  bezant_take_functions_of_layers(test_memory)
  add_dependencies(unit_tests test_memory)
  add_test(NAME unit.memory COMMAND test_memory)
endif()

# With only this source of the commands, the test does not wait for the whole program.
add_executable(test_zones unit/cli/wallet/zones_test.cpp ${PROJECT_SOURCE_DIR}/src/cli/wallet/zones.cpp)
target_compile_options(test_zones PRIVATE ${test_options})
target_link_libraries(test_zones PRIVATE bezant_os cctz::cctz GTest::gtest GTest::gtest_main)
add_dependencies(unit_tests test_zones)
add_test(NAME unit.zones COMMAND test_zones)

# It replaces functions of glibc, as sanitizers do.
if(NOT BEZANT_SANITIZE)
  add_subdirectory(torture)
endif()

# These go into the program under test, which may be built with sanitizers: they have none of their own.
add_library(bezant_power_cut MODULE power_cut/files.cpp power_cut/journal.cpp)
add_library(bezant_failing_disk MODULE failing_disk.cpp)
add_library(bezant_key_cache MODULE key_cache.cpp)
target_link_libraries(bezant_key_cache PRIVATE PkgConfig::sodium)
foreach(library bezant_power_cut bezant_failing_disk bezant_key_cache)
  target_include_directories(${library} PRIVATE ${PROJECT_SOURCE_DIR})
  if(BEZANT_SANITIZE)
    target_compile_options(${library} PRIVATE -fno-sanitize=all)
    target_link_options(${library} PRIVATE -fno-sanitize=all)
  endif()
endforeach()

# What the tests of the program need beside it.
add_custom_target(test_libraries)
add_dependencies(test_libraries bezant_power_cut bezant_failing_disk bezant_key_cache)
if(TARGET bezant_mpi)
  add_dependencies(test_libraries bezant_mpi)
endif()

# The target page_types writes the TypeScript types of the pages' messages, where page/tsconfig.json looks for them.
add_executable(write_page_types page_types.cpp)
target_compile_options(write_page_types PRIVATE -O0)
target_link_libraries(write_page_types PRIVATE bezant_sim bezant_light)
set(page_types ${PROJECT_SOURCE_DIR}/page/build/messages)
add_custom_target(page_types COMMAND ${CMAKE_COMMAND} -E make_directory ${page_types} COMMAND write_page_types ${page_types} VERBATIM)

include(Scripts.cmake)
include(MainPaths.cmake)
# These take minutes: begun first, they have all the others beside them.
set_tests_properties(functional.bench functional.hosts statistics.fidelity unit.node unit.sim PROPERTIES COST 1000)
set_tests_properties(unit.node PROPERTIES PROCESSORS 2)  # with a smaller share it would end long after the others
