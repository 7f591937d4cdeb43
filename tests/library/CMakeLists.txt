# SPDX-License-Identifier: Apache-2.0
# A project of somebody else that extends the simulator, built by tests/library_test.py. It copies the programs of examples/ here.
cmake_minimum_required(VERSION 3.25)
project(outside LANGUAGES CXX)

set(BEZANT_GIT "" CACHE STRING "Where to fetch Bezant's sources from; empty: use an installed Bezant")
if(BEZANT_GIT)
  include(FetchContent)
  FetchContent_Declare(bezant GIT_REPOSITORY ${BEZANT_GIT} GIT_TAG main)
  FetchContent_MakeAvailable(bezant)
else()
  find_package(bezant REQUIRED)
endif()

file(GLOB sources ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
foreach(source ${sources})
  cmake_path(GET source STEM name)
  add_executable(${name} ${source})
  target_link_libraries(${name} PRIVATE bezant::sim)
endforeach()
