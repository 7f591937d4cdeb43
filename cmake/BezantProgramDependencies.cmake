# SPDX-License-Identifier: Apache-2.0
# What the program uses besides.
if(NOT BEZANT_CROSS)
  find_package(CLI11 REQUIRED)
  find_package(CURL 7.87 REQUIRED)
endif()
if(BEZANT_NODES)
  find_package(RocksDB REQUIRED)
  find_package(spdlog REQUIRED)
endif()

# The program's allocator. The scenario ten-thousand takes 1.35 times as long with that of glibc (Zen 3), mostly because of its
# small pages. Sanitizers bring their own.
add_library(bezant_allocator INTERFACE)
if(NOT BEZANT_SANITIZE)
  if(NOT BEZANT_PORTABLE)
    find_package(mimalloc REQUIRED) # asked for one version, it would refuse later ones
  endif()
  target_link_libraries(bezant_allocator INTERFACE mimalloc)
  target_compile_definitions(bezant_allocator INTERFACE BEZANT_MIMALLOC)
endif()

if(NOT BEZANT_PORTABLE)
  pkg_check_modules(qrcodegencpp QUIET IMPORTED_TARGET qrcodegencpp)
endif()
# conda-forge has no qrcodegen, so the first build of the whole program clones its release 1.8.0.
if(NOT TARGET PkgConfig::qrcodegencpp)
  include(ExternalProject)
  set(folder ${PROJECT_BINARY_DIR}/libraries/qrcodegen)
  ExternalProject_Add(qrcodegen_sources SOURCE_DIR ${folder} GIT_REPOSITORY https://github.com/nayuki/QR-Code-generator
                      GIT_TAG 720f62bddb7226106071d4728c292cb1df519ceb UPDATE_COMMAND "" CONFIGURE_COMMAND "" BUILD_COMMAND ""
                      INSTALL_COMMAND "" BUILD_BYPRODUCTS ${folder}/cpp/qrcodegen.cpp EXCLUDE_FROM_ALL ON)
  add_library(qrcodegen STATIC ${folder}/cpp/qrcodegen.cpp)
  target_include_directories(qrcodegen SYSTEM PUBLIC ${folder}/cpp)
  target_compile_options(qrcodegen PRIVATE -w)
  add_dependencies(qrcodegen qrcodegen_sources)
  add_library(PkgConfig::qrcodegencpp ALIAS qrcodegen)
endif()

include(BezantZones)

# Boost.Asio and Boost.Beast, compiled once (asio_implementation.cpp and beast_implementation.cpp in src/system/http) and not
# with each file.
add_library(bezant_asio INTERFACE)
target_compile_definitions(bezant_asio INTERFACE ${BEZANT_ASIO_DEFINITIONS})
target_link_libraries(bezant_asio INTERFACE Boost::headers OpenSSL::SSL Threads::Threads)
