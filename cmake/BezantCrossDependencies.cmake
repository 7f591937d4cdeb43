# SPDX-License-Identifier: Apache-2.0
# The libraries of a build for Windows or macOS (tools/cross/cross.sh). BEZANT_CROSS is the prefix with those in C.
if(WIN32)
  add_compile_definitions(NOMINMAX NOGDI WIN32_LEAN_AND_MEAN BOOST_ALL_NO_LIB)
endif()
include(BezantPortable)
add_library(CLI11::CLI11 INTERFACE IMPORTED)
target_link_libraries(CLI11::CLI11 INTERFACE Boost::headers)
add_library(Threads::Threads INTERFACE IMPORTED)

set(targets PkgConfig::sodium EXPAT::EXPAT Iconv::Iconv SQLite3::SQLite3 OpenSSL::Crypto OpenSSL::SSL CURL::libcurl)
set(names sodium expat iconv sqlite3 crypto ssl curl)
foreach(target name IN ZIP_LISTS targets names)
  find_file(library_${name} NAMES lib${name}.dylib lib${name}.lib ${name}.lib PATHS ${BEZANT_CROSS}/lib NO_DEFAULT_PATH REQUIRED)
  add_library(${target} INTERFACE IMPORTED)
  target_include_directories(${target} INTERFACE ${BEZANT_CROSS}/include)
  target_link_libraries(${target} INTERFACE ${library_${name}})
endforeach()
# zig finds the header iconv.h of macOS first, and the library of conda-forge has other names.
if(APPLE)
  foreach(name iconv iconv_open iconv_close)
    target_compile_definitions(Iconv::Iconv INTERFACE $<$<IN_LIST:$<TARGET_PROPERTY:NAME>,bezant_base$<SEMICOLON>bezant_sim>:${name}=lib${name}>)
  endforeach()
endif()

# On Windows a static library cannot replace malloc, so mimalloc replaces only new and delete.
file(CONFIGURE OUTPUT new_delete.cpp CONTENT "#include <mimalloc-new-delete.h>\n")
target_sources(mimalloc PRIVATE ${PROJECT_BINARY_DIR}/new_delete.cpp)
