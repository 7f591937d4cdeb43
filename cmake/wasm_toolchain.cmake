# SPDX-License-Identifier: Apache-2.0
# Clang 19 for WebAssembly, with Debian's wasi-libc and libc++. These have no threads and no exceptions.
set(CMAKE_SYSTEM_NAME Generic)
set(CMAKE_SYSTEM_PROCESSOR wasm32)
set(CMAKE_C_COMPILER clang-19)
set(CMAKE_CXX_COMPILER clang++-19)
set(CMAKE_C_COMPILER_TARGET wasm32-wasi)
set(CMAKE_CXX_COMPILER_TARGET wasm32-wasi)
# The linker needs no index of an archive, so the native archiver serves.
find_program(CMAKE_AR ar REQUIRED)
# Set, and not added to: the variables CFLAGS, CXXFLAGS and LDFLAGS are meant for the native compiler.
set(CMAKE_C_FLAGS "-mbulk-memory -mnontrapping-fptoint" CACHE STRING "" FORCE)
set(CMAKE_CXX_FLAGS "${CMAKE_C_FLAGS} -stdlib=libc++ -fno-exceptions" CACHE STRING "" FORCE)
set(CMAKE_EXE_LINKER_FLAGS "" CACHE STRING "" FORCE)
set(CMAKE_C_FLAGS_RELEASE "-O2 -DNDEBUG" CACHE STRING "" FORCE)
set(CMAKE_CXX_FLAGS_RELEASE "-Os -DNDEBUG" CACHE STRING "" FORCE)
