# SPDX-License-Identifier: Apache-2.0
# A quick build is for programs that run for a shorter time than it would take to optimise them: the first ./run, the tests,
# the sanitizers. It optimises only the sources in which runs spend their time, and reads the common headers once. It needs
# Clang: GCC gains little from either.
option(BEZANT_QUICK "Optimise only hot sources, and precompile the common headers" OFF)
string(JOIN "|" BEZANT_HOT_SOURCES
       "src/core/(base|crypto|ledger|rules|chain|mempool|participant)"
       "src/wallet/keys"
       "src/sim/(checkers|deviations|engine|links|mining|relay|results|workload)"
       "tests/unit/core/crypto/kernels")
if(NOT BEZANT_QUICK)
  return()
endif()
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL Clang OR NOT CMAKE_HOST_LINUX)
  message(FATAL_ERROR "BEZANT_QUICK needs Clang on Linux. Use the preset release elsewhere.")
endif()
if(NOT is_module)
  add_compile_options(-fPIC -fno-semantic-interposition)  # a precompiled header serves only one kind of code
endif()
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/units)
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/src ${PROJECT_BINARY_DIR}/units/src SYMBOLIC)  # the same path in every checkout

# bezant_precompile(KIND [AFTER kind] [OPTIONS option...] HEADERS header...): the target bezant_headers_KIND, and the options for
# sources of that kind. With AFTER it adds to the headers and options of another kind.
# CMake's own precompiled headers contain the path of the checkout, so the compiler cache would serve no other checkout.
function(bezant_precompile kind)
  cmake_parse_arguments(OWN "" AFTER "OPTIONS;HEADERS" ${ARGN})
  set(output ${PROJECT_BINARY_DIR}/${kind}.pch)
  list(TRANSFORM OWN_HEADERS REPLACE ".+" "#include <\\0>\n")
  string(JOIN "" text ${OWN_HEADERS})
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/units/${kind}.hpp CONTENT "${text}")
  separate_arguments(flags UNIX_COMMAND "${CMAKE_CXX_FLAGS}")
  get_directory_property(options COMPILE_OPTIONS)
  list(FILTER options EXCLUDE REGEX "^-ffile-prefix-map")
  if(is_module)
    get_target_property(definitions module_libraries INTERFACE_COMPILE_DEFINITIONS)
    list(TRANSFORM definitions PREPEND -D)
    list(APPEND flags --target=${CMAKE_CXX_COMPILER_TARGET} -DNDEBUG ${definitions} -isystemlibraries/include
                      -isystemlibraries/fmtlib/include)
  endif()
  file(GLOB inputs /var/lib/dpkg/status)  # the headers of a new package may have old dates
  if(OWN_AFTER)
    list(PREPEND OWN_OPTIONS ${options_of_${OWN_AFTER}})
    list(APPEND inputs ${PROJECT_BINARY_DIR}/${OWN_AFTER}.pch)
  else()
    set(OWN_AFTER -)
  endif()
  set(script ${PROJECT_SOURCE_DIR}/tools/precompile.sh)
  add_custom_command(
    OUTPUT ${output}
    COMMAND ${script} ${kind} ${OWN_AFTER} ${CMAKE_CXX_COMPILER} -std=c++23 ${flags} ${options} ${OWN_OPTIONS}
    DEPENDS ${inputs} ${script}
    DEPFILE ${output}.d
    COMMENT "Precompiling headers for ${kind} sources"
    VERBATIM)
  add_custom_target(bezant_headers_${kind} DEPENDS ${output})
  set(options_of_${kind} ${OWN_OPTIONS} PARENT_SCOPE)
  set(BEZANT_OPTIONS_${kind} ${OWN_OPTIONS} -isysroot . -Xclang -include-pch -Xclang ${output} PARENT_SCOPE)
endfunction()

set(headers algorithm array bit charconv chrono cmath cstring deque expected functional map memory numeric optional ranges set
            span string variant vector boost/unordered/unordered_flat_map.hpp boost/unordered/unordered_flat_set.hpp)
bezant_precompile(hot OPTIONS -O1 HEADERS ${headers})
if(NOT is_module)
  list(APPEND headers filesystem fstream mutex sstream thread)
endif()
bezant_precompile(cold OPTIONS -O0 HEADERS ${headers} boost/json.hpp fmt/format.h fmt/ranges.h)
bezant_precompile(core AFTER cold HEADERS wallet/books/user_wallet.hpp wallet/light/light_wallet.hpp core/participant/participant.hpp)
bezant_precompile(sim AFTER core HEADERS sim/results/wording.hpp sim/scenario_file.hpp sim/world.hpp web/simulated_run.hpp)
list(TRANSFORM BEZANT_ASIO_DEFINITIONS PREPEND -D OUTPUT_VARIABLE asio_options)
bezant_precompile(node AFTER sim OPTIONS ${asio_options} HEADERS boost/asio.hpp node/node.hpp system/http/http_server.hpp)
foreach(kind cold core sim node)
  # GoogleTest's target defines this macro, and its header must not define it differently.
  bezant_precompile(${kind}_test AFTER ${kind} OPTIONS -DGTEST_HAS_PTHREAD=1 HEADERS gmock/gmock.h gtest/gtest.h)
endforeach()

# bezant_cold_kind(RESULT NAME): the kind of the units of this name that are not hot. Tests have that of their layer. A name that
# is missing here only takes longer to compile, so remove one whose sources clash with the headers of its kind.
function(bezant_cold_kind result name)
  set(core chain mempool participant books light club phone_wallet "(desk|wallet)_module" test_store "fuzz_(light_.*|message|signing|store_record)")
  set(sim sim report fidelity sweep web class lab fleet "simulate.*" "(bezant|lab|phone)_module" test_system
          "example_(adversary|.*_rule|topology)" "fuzz_(class_message|page_request|plan|scenario)")
  set(node shared node stratum rpc serving view live commands bezant bezant_without_nodes python fuzzed_files
           "fuzz_(configuration|record|rpc_request|stratum)")
  set(${result} cold PARENT_SCOPE)
  foreach(kind core sim node)
    list(JOIN ${kind} "|" names)
    if(name MATCHES "^(test_)?(${names})$")
      set(${result} ${kind} PARENT_SCOPE)
    endif()
  endforeach()
endfunction()
