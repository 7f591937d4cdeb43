# SPDX-License-Identifier: Apache-2.0
# bezant_compiled_library(TARGET PACKAGE FOLDER SOURCE): compiles a small library from the system's source package, for a build
# that brings its own libraries. So all files of a release have the same version of it.
function(bezant_compiled_library target package folder source)
  execute_process(COMMAND ${PROJECT_SOURCE_DIR}/tools/fetch_sources.sh ${PROJECT_BINARY_DIR}/libraries ${package}
                  COMMAND_ERROR_IS_FATAL ANY)
  set(folder ${PROJECT_BINARY_DIR}/libraries/${package}/${folder})
  add_library(${package} STATIC ${folder}/${source})
  target_include_directories(${package} SYSTEM PUBLIC ${folder})
  set_target_properties(${package} PROPERTIES COMPILE_OPTIONS "-w;-O2")
  if(NOT is_module)
    set_target_properties(${package} PROPERTIES POSITION_INDEPENDENT_CODE ON)
  endif()
  add_library(${target} INTERFACE IMPORTED)
  target_link_libraries(${target} INTERFACE ${package})
endfunction()

enable_language(C)
bezant_compiled_library(PkgConfig::utf8proc utf8proc . utf8proc.c)
target_compile_definitions(utf8proc PUBLIC UTF8PROC_STATIC)
