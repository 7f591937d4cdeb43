# SPDX-License-Identifier: Apache-2.0
# The libraries that the build for archive and wheels (tools/portable.sh) compiles itself.
include(BezantCompiledLibraries)
bezant_compiled_library(PkgConfig::qrcodegencpp qr-code-generator cpp qrcodegen.cpp)
find_path(BEZANT_PORTABLE_HEADERS boost/json/src.hpp REQUIRED)
add_library(Boost::headers INTERFACE IMPORTED)
target_include_directories(Boost::headers INTERFACE ${BEZANT_PORTABLE_HEADERS})

add_library(portable_libraries STATIC ${CMAKE_CURRENT_LIST_DIR}/portable_libraries.cpp)
target_link_libraries(portable_libraries PUBLIC Boost::headers)
target_compile_definitions(portable_libraries PUBLIC TOML_HEADER_ONLY=0)
foreach(name Boost::json fmt::fmt tomlplusplus::tomlplusplus)
  add_library(${name} INTERFACE IMPORTED)
  target_link_libraries(${name} INTERFACE portable_libraries)
endforeach()
add_library(fmt::fmt-header-only ALIAS fmt::fmt)  # spdlog looks for fmt, which accepts all of its targets or none

# The mimalloc of conda-forge does not replace malloc.
set(mimalloc ${PROJECT_BINARY_DIR}/libraries/mimalloc)
execute_process(COMMAND ${PROJECT_SOURCE_DIR}/tools/fetch_sources.sh ${PROJECT_BINARY_DIR}/libraries mimalloc
                COMMAND_ERROR_IS_FATAL ANY)
add_library(mimalloc STATIC ${mimalloc}/src/static.c)
target_include_directories(mimalloc SYSTEM PUBLIC ${mimalloc}/include)
set_source_files_properties(
  ${mimalloc}/src/static.c
  PROPERTIES LANGUAGE CXX
             COMPILE_DEFINITIONS $<$<PLATFORM_ID:Linux>:MI_MALLOC_OVERRIDE>
             COMPILE_OPTIONS "-fno-builtin-malloc;-ftls-model=initial-exec")

# The sources are not ours, so they do not get our warnings.
set_target_properties(portable_libraries mimalloc PROPERTIES COMPILE_OPTIONS "-w;-O2" POSITION_INDEPENDENT_CODE ON)
