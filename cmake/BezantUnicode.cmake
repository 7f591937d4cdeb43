# SPDX-License-Identifier: Apache-2.0
# utf8proc, which compares names. A build that brings its own libraries compiles it from the system's source package, so all files
# of a release have the same version of Unicode.
if(is_module OR BEZANT_PORTABLE OR BEZANT_CROSS)
  enable_language(C)
  set(utf8proc ${PROJECT_BINARY_DIR}/libraries/utf8proc)
  execute_process(COMMAND ${PROJECT_SOURCE_DIR}/tools/fetch_sources.sh ${PROJECT_BINARY_DIR}/libraries utf8proc
                  COMMAND_ERROR_IS_FATAL ANY)
  add_library(bezant_unicode STATIC ${utf8proc}/utf8proc.c)
  target_include_directories(bezant_unicode SYSTEM PUBLIC ${utf8proc})
  target_compile_definitions(bezant_unicode PUBLIC UTF8PROC_STATIC)
  set_target_properties(bezant_unicode PROPERTIES COMPILE_OPTIONS "-w;-O2")
  if(NOT is_module)
    set_target_properties(bezant_unicode PROPERTIES POSITION_INDEPENDENT_CODE ON)
  endif()
else()
  pkg_check_modules(utf8proc REQUIRED IMPORTED_TARGET libutf8proc)
  add_library(bezant_unicode ALIAS PkgConfig::utf8proc)
endif()
