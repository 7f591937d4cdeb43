# SPDX-License-Identifier: Apache-2.0
# The target `bezant_standalone`: the objects of `bezant`, linked with Debian's static libraries. Only glibc stays shared,
# because it loads the system's modules to look up names.

# Debian has no static mimalloc. Its sources must be those of the header with which the program was compiled.
set(mimalloc ${PROJECT_BINARY_DIR}/libraries/mimalloc)
add_custom_command(
  OUTPUT ${mimalloc}/src/static.c
  COMMAND ${PROJECT_SOURCE_DIR}/tools/fetch_sources.sh ${PROJECT_BINARY_DIR}/libraries mimalloc
  COMMAND cmp ${mimalloc}/include/mimalloc.h /usr/include/mimalloc.h
  COMMENT "Fetching the sources of mimalloc"
  VERBATIM)
set_source_files_properties(
  ${mimalloc}/src/static.c
  PROPERTIES LANGUAGE CXX
             INCLUDE_DIRECTORIES ${mimalloc}/include
             COMPILE_DEFINITIONS MI_MALLOC_OVERRIDE
             COMPILE_OPTIONS "-fno-builtin-malloc;-ftls-model=initial-exec")

add_executable(bezant_standalone EXCLUDE_FROM_ALL $<TARGET_OBJECTS:bezant> cmake/standalone_libraries.cpp
                                                  ${mimalloc}/src/static.c)
# The sources are not ours, so they get neither our warnings nor clang-tidy.
set_target_properties(bezant_standalone PROPERTIES COMPILE_OPTIONS "-w;-O2" EXPORT_COMPILE_COMMANDS OFF)
target_compile_definitions(bezant_standalone PRIVATE $<TARGET_PROPERTY:spdlog::spdlog,INTERFACE_COMPILE_DEFINITIONS>)

# The layers are named as files: as targets they would bring their shared libraries.
get_directory_property(targets BUILDSYSTEM_TARGETS)
set(own_archives)
foreach(target ${targets})
  get_target_property(type ${target} TYPE)
  if(type STREQUAL STATIC_LIBRARY)
    list(APPEND own_archives $<TARGET_FILE:${target}>)
  endif()
endforeach()
set(system_archives)
foreach(name rocksdb gflags snappy z bz2 lz4 zstd sqlite3 ssl crypto sodium expat boost_json boost_container)
  list(APPEND system_archives /usr/lib/${CMAKE_LIBRARY_ARCHITECTURE}/lib${name}.a)
endforeach()
target_link_libraries(bezant_standalone PRIVATE -Wl,--start-group ${own_archives} ${system_archives} -Wl,--end-group)
target_link_options(bezant_standalone PRIVATE -static-libstdc++ -static-libgcc LINKER:--gc-sections)

# The component `licences` of the package and the archive. It is not among the documents, which slim images leave out.
find_library(BEZANT_STANDARD_ARCHIVE libstdc++.a PATHS ${CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES})
set(headers CLI fmt spdlog toml++ stdio.h)
if(mimalloc_FOUND)
  list(APPEND headers mimalloc.h)
endif()
list(TRANSFORM headers PREPEND /usr/include/)
install(CODE "
  set(libraries \"${system_archives};${BEZANT_STANDARD_ARCHIVE};${headers};${page_libraries}\")
  execute_process(COMMAND \"${PROJECT_SOURCE_DIR}/tools/licences.sh\" \"${PROJECT_BINARY_DIR}/licences.txt\" \${libraries}
                  COMMAND_ERROR_IS_FATAL ANY)" COMPONENT licences EXCLUDE_FROM_ALL)
install(FILES ${PROJECT_BINARY_DIR}/licences.txt DESTINATION ${CMAKE_INSTALL_DATADIR}/bezant COMPONENT licences
        EXCLUDE_FROM_ALL)
