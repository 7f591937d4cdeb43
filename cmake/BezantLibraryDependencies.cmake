# SPDX-License-Identifier: Apache-2.0
# What the layers for extensions of the simulator use. Who uses them as an installed package needs the same,
# so this file is installed with it.
find_package(PkgConfig REQUIRED)
pkg_check_modules(sodium REQUIRED IMPORTED_TARGET libsodium)
if(BEZANT_PORTABLE)
  include(BezantPortable)
else()
  find_package(Boost 1.81 REQUIRED CONFIG COMPONENTS json)
  find_package(fmt REQUIRED)
  find_path(BEZANT_FAST_FLOAT fast_float/fast_float.h REQUIRED)  # beside the headers of Boost
  pkg_check_modules(utf8proc REQUIRED IMPORTED_TARGET libutf8proc)
  find_package(tomlplusplus REQUIRED)
endif()
find_package(EXPAT REQUIRED)
find_package(Iconv REQUIRED) # a part of glibc, but a library of its own on macOS and in conda-forge
find_package(SQLite3 REQUIRED)
if(NOT TARGET SQLite3::SQLite3) # older versions of CMake have only the name that newer ones warn of
  add_library(SQLite3::SQLite3 INTERFACE IMPORTED)
  target_link_libraries(SQLite3::SQLite3 INTERFACE SQLite::SQLite3)
endif()
find_package(OpenSSL 3.0 REQUIRED)
find_package(Threads REQUIRED)
