# SPDX-License-Identifier: Apache-2.0
# What the program uses besides.
if(NOT BEZANT_CROSS)
  find_package(CLI11 REQUIRED)
endif()
if(BEZANT_NODES)
  find_package(RocksDB REQUIRED)
  find_package(spdlog REQUIRED)
endif()

# The program's allocator, if the system has it. The scenario ten-thousand takes 1.35 times as long with that of glibc
# (Zen 3), mostly because of its small pages. Sanitizers bring their own.
option(BEZANT_MIMALLOC "Allocate memory with mimalloc, if it is found" ON)
add_library(bezant_allocator INTERFACE)
if(BEZANT_MIMALLOC AND NOT BEZANT_SANITIZE)
  find_package(mimalloc QUIET) # asked for one version, it would refuse later ones
  if(BEZANT_PORTABLE OR (mimalloc_FOUND AND mimalloc_VERSION VERSION_GREATER_EQUAL 2.0))
    target_link_libraries(bezant_allocator INTERFACE mimalloc)
    target_compile_definitions(bezant_allocator INTERFACE BEZANT_MIMALLOC)
  else()
    message(STATUS "mimalloc 2 or later is not found: the program uses the system's allocator")
  endif()
endif()

# Draws the invitation of a node that serves wallets, if the system has it. conda-forge has none, so the archive takes Debian's
# static library, which asks nothing of a newer glibc.
add_library(bezant_qr_codes INTERFACE)
if(BEZANT_CROSS)
  set(qrcodegencpp_FOUND OFF)
elseif(BEZANT_PORTABLE)
  set(qrcodegencpp_FOUND ON)
  target_include_directories(bezant_qr_codes SYSTEM INTERFACE /usr/include/qrcodegen)
  set(qr_library /usr/lib/x86_64-linux-gnu/libqrcodegencpp.a)
else()
  pkg_check_modules(qrcodegencpp QUIET IMPORTED_TARGET qrcodegencpp)
  set(qr_library PkgConfig::qrcodegencpp)
endif()
if(qrcodegencpp_FOUND)
  target_link_libraries(bezant_qr_codes INTERFACE ${qr_library})
  target_compile_definitions(bezant_qr_codes INTERFACE BEZANT_QR_CODES)
elseif(BEZANT_NODES)
  message(STATUS "qrcodegen is not found: a node prints its invitation without a QR code")
endif()

# Boost.Asio and Boost.Beast, compiled once (asio_implementation.cpp and beast_implementation.cpp in src/system/http) and not
# with each file.
add_library(bezant_asio INTERFACE)
target_compile_definitions(bezant_asio INTERFACE ${BEZANT_ASIO_DEFINITIONS})
target_link_libraries(bezant_asio INTERFACE Boost::headers OpenSSL::SSL Threads::Threads)
