# SPDX-License-Identifier: Apache-2.0
# A quick build is for programs that run for a shorter time than it would take to optimise them: the first ./run, the tests,
# the sanitizers. It optimises only the sources in which runs spend their time, and reads the libraries' headers once. It needs
# Clang: GCC gains little from either.
option(BEZANT_QUICK "Optimise only hot sources, and precompile the libraries' headers" OFF)
string(JOIN "|" BEZANT_HOT_SOURCES
       "src/core/(base|crypto|ledger|rules|chain|mempool|participant)"
       "src/sim/(checkers|deviations|engine|links|mining|relay|results|workload)"
       "tests/unit/core/crypto/kernels")
if(NOT BEZANT_QUICK)
  return()
endif()
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  message(FATAL_ERROR "BEZANT_QUICK needs Clang. Use the preset release with other compilers.")
endif()
if(NOT is_module)
  add_compile_options(-fPIC -fno-semantic-interposition)  # a precompiled header serves only one kind of code
endif()

# bezant_precompile(KIND OPTIONS header...): the target bezant_headers_KIND, and the options for sources of that kind.
# CMake's own precompiled headers contain the path of the checkout, so the compiler cache would serve no other checkout. These
# contain only files of the system.
function(bezant_precompile kind own_options)
  set(output ${PROJECT_BINARY_DIR}/${kind}.pch)
  list(TRANSFORM ARGN PREPEND --include=)
  separate_arguments(flags UNIX_COMMAND "${CMAKE_CXX_FLAGS}")
  get_directory_property(options COMPILE_OPTIONS)
  list(FILTER options EXCLUDE REGEX "^-ffile-prefix-map")
  if(is_module)
    list(APPEND flags --target=${CMAKE_CXX_COMPILER_TARGET})
  endif()
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=include/stdbool.h OUTPUT_VARIABLE main_file
                  OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  file(GLOB packages /var/lib/dpkg/status)  # the headers of a new package may have old dates
  add_custom_command(
    OUTPUT ${output}
    COMMAND ${CMAKE_CXX_COMPILER} -std=c++23 ${flags} ${options} ${own_options} -w -fpch-instantiate-templates
            -Xclang -fno-pch-timestamp ${ARGN} -x c++-header ${main_file} -o ${output}.new -MD -MT ${output} -MF ${output}.d
    COMMAND ${CMAKE_COMMAND} -E copy_if_different ${output}.new ${output}
    COMMAND ${CMAKE_COMMAND} -E sleep 1  # ccache trusts no file that was written in this second
    DEPENDS ${packages}
    DEPFILE ${output}.d
    WORKING_DIRECTORY /
    COMMENT "Precompiling headers for ${kind} sources"
    VERBATIM)
  add_custom_target(bezant_headers_${kind} DEPENDS ${output})
  set(BEZANT_OPTIONS_${kind} ${own_options} -Xclang -include-pch -Xclang ${output} PARENT_SCOPE)
endfunction()

set(headers algorithm array bit charconv chrono cmath cstring deque expected functional map memory numeric optional ranges set
            span string variant vector)
set(cold_headers ${headers})
if(NOT is_module)  # its other libraries lie in its build folder
  list(APPEND headers boost/unordered/unordered_flat_map.hpp boost/unordered/unordered_flat_set.hpp)
  set(cold_headers ${headers} filesystem fstream mutex sstream thread boost/json.hpp fmt/format.h fmt/ranges.h)
endif()
bezant_precompile(hot -O1 ${headers})
bezant_precompile(cold -O0 ${cold_headers})
# GoogleTest's target defines this macro, and its header must not define it differently.
bezant_precompile(test "-O0;-DGTEST_HAS_PTHREAD=1" ${cold_headers} gmock/gmock.h gtest/gtest.h)
