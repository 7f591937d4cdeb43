# SPDX-License-Identifier: Apache-2.0
# How every file of the project is compiled.
include(CheckLinkerFlag)

if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 12)
  message(FATAL_ERROR "Bezant needs GCC 12 or later, not ${CMAKE_CXX_COMPILER_VERSION}; see docs/install.md")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_OPTIMIZE_DEPENDENCIES ON)  # a layer does not wait for the archives of those below it

if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()
set(CMAKE_CXX_FLAGS_DEBUG "-Og -g")

# No contraction of floating-point operations: it would make results differ between compilers.
add_compile_options(-ffp-contract=off)

# A warning is an error only with the compilers and libraries that ./check uses. Others may have new warnings, which must not
# stop a user's build, and in another project they are nobody's to mend.
cmake_host_system_information(RESULT distribution QUERY DISTRIB_ID DISTRIB_VERSION_ID)
string(JOIN " " tools ${CMAKE_HOST_SYSTEM_PROCESSOR} ${distribution} ${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION})
set(is_checked_with OFF)
if(PROJECT_IS_TOP_LEVEL
   AND CMAKE_CXX_COMPILER MATCHES "^(/usr)?/(bin|lib)/"
   AND tools MATCHES "^x86_64 debian (12 GNU 12|12 Clang 19|13 GNU 14)\\.")
  set(is_checked_with ON)
endif()
option(BEZANT_WARNINGS_ARE_ERRORS "Stop at a warning" ${is_checked_with})
if(BEZANT_WARNINGS_ARE_ERRORS)
  # A security update of a library may deprecate a function.
  add_compile_options(-Werror -Wno-error=deprecated-declarations)
endif()

add_compile_options(
  -Wall -Wextra -Wpedantic -Wcast-align -Wcast-qual -Wconversion -Wdouble-promotion
  -Wextra-semi -Wformat=2 -Wimplicit-fallthrough -Wnon-virtual-dtor -Wold-style-cast
  -Woverloaded-virtual -Wshadow -Wsign-conversion -Wundef -Wunused)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  add_compile_options(-Wduplicated-branches -Wduplicated-cond -Wlogical-op)
  # GCC 12 takes the other alternatives of a std::variant inside a std::expected for uninitialized.
  # Clang's analysis and the sanitizers look for the real thing.
  add_compile_options(-Wno-maybe-uninitialized)
else()
  # stable_sort of GCC 12's standard library uses what it has itself declared deprecated.
  add_compile_options(-Wno-deprecated-declarations)
  add_compile_options(-Wcomma -Wmissing-prototypes -Wnewline-eof -Wreserved-identifier
                      -Wunreachable-code)
endif()

# The standard library's own checks of indices and of empty containers, where speed matters less.
add_compile_definitions($<$<CONFIG:Debug>:_GLIBCXX_ASSERTIONS>)

# For the target bezant_asio, and for the precompiled headers of those who use it.
set(BEZANT_ASIO_DEFINITIONS BOOST_ASIO_SEPARATE_COMPILATION BOOST_ASIO_NO_DEPRECATED BOOST_BEAST_SEPARATE_COMPILATION)

# What the sanitizers look for, as Clang names it: "address,undefined", "thread",
# with "fuzzer" among them also where to search. The first finding ends the program.
set(BEZANT_SANITIZE "" CACHE STRING "Sanitizers to build with")
if(BEZANT_SANITIZE)
  # The fuzzer's own main function goes into the fuzz targets only.
  string(REPLACE "fuzzer" "fuzzer-no-link" sanitizers "${BEZANT_SANITIZE}")
  add_compile_options(-fsanitize=${sanitizers} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${sanitizers})
  add_compile_options(-D_GLIBCXX_ASSERTIONS)
  # Lines of sources are named in reports: relative to the project's folder, so that objects are the same in each.
  add_compile_options(-ffile-prefix-map=${PROJECT_SOURCE_DIR}=.)
endif()

# Clang brings the faster linker with it.
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND NOT BEZANT_CROSS)
  check_linker_flag(CXX -fuse-ld=lld BEZANT_HAS_LLD)
  if(BEZANT_HAS_LLD)
    add_link_options(-fuse-ld=lld)
  endif()
endif()

# A compiler cache, where there is one. It names files relative to the project's folder, and does not ask for the language
# of messages, so that it knows a source again in another checkout and another shell. A project that fetches Bezant decides
# for itself. Its depend mode spares each new object a run of the preprocessor.
find_program(CCACHE_PROGRAM ccache)
if(CCACHE_PROGRAM AND PROJECT_IS_TOP_LEVEL)
  set(settings CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_SLOPPINESS=locale)
  if(BEZANT_QUICK)
    string(APPEND settings ,pch_defines,time_macros)
    list(APPEND settings CCACHE_DEPEND=1)
  endif()
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env ${settings} ${CCACHE_PROGRAM})
endif()
