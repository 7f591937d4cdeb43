# SPDX-License-Identifier: Apache-2.0
# The target cctz::cctz, for time zones: the system's library, or else one that is compiled here.
if(NOT BEZANT_PORTABLE)
  # The compiler of conda must not get the library of the system.
  find_library(BEZANT_CCTZ cctz PATHS ${CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES} NO_DEFAULT_PATH)
endif()
if(BEZANT_CCTZ)
  add_library(cctz::cctz INTERFACE IMPORTED)
  target_link_libraries(cctz::cctz INTERFACE ${BEZANT_CCTZ})
  return()
endif()

set(folder ${PROJECT_BINARY_DIR}/libraries/cctz)
set(sources civil_time_detail time_zone_fixed time_zone_format time_zone_if time_zone_impl time_zone_info time_zone_libc
            time_zone_lookup time_zone_posix zone_info_source)
list(TRANSFORM sources REPLACE ".+" ${folder}/src/\\0.cc)
if(APPLE)
  # There cctz asks CoreFoundation for the machine's zone. The program does not need that, and zig lacks the framework.
  list(FILTER sources EXCLUDE REGEX "time_zone_lookup\\.cc$")
  file(CONFIGURE OUTPUT cctz_lookup.cpp CONTENT "#include <cstdlib>\n#include <cstring>\n#include \"${folder}/src/time_zone_impl.h\"
#undef __APPLE__\n#include \"${folder}/src/time_zone_lookup.cc\"\n")
  set(lookup ${PROJECT_BINARY_DIR}/cctz_lookup.cpp)
endif()
add_library(cctz STATIC ${sources} ${lookup})
add_library(cctz::cctz ALIAS cctz)
target_include_directories(cctz SYSTEM PUBLIC ${folder}/include)
set_target_properties(cctz PROPERTIES COMPILE_OPTIONS "-w;-O2" POSITION_INDEPENDENT_CODE ON)

if(BEZANT_PORTABLE)
  execute_process(COMMAND ${PROJECT_SOURCE_DIR}/tools/fetch_sources.sh ${PROJECT_BINARY_DIR}/libraries cctz
                  COMMAND_ERROR_IS_FATAL ANY)
else()
  # conda-forge has no cctz, so the first build of the whole program clones its release 2.5.
  include(ExternalProject)
  ExternalProject_Add(cctz_sources SOURCE_DIR ${folder} GIT_REPOSITORY https://github.com/google/cctz
                      GIT_TAG d2f2abda066d74c6e110b6be959d50bfb365917a UPDATE_COMMAND "" CONFIGURE_COMMAND "" BUILD_COMMAND ""
                      INSTALL_COMMAND "" BUILD_BYPRODUCTS ${sources} EXCLUDE_FROM_ALL ON)
  add_dependencies(cctz cctz_sources)
endif()
