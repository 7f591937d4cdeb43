# SPDX-License-Identifier: Apache-2.0
# Most of a compiler's time goes into headers: each source of a layer reads the same ones again. So builds
# that start from nothing compile units, each of which includes many sources. CMAKE_UNITY_BUILD can do that, too, but
# its units name their sources by absolute paths, so no compiler cache would know them again in another folder.
option(BEZANT_UNITY "Compile many sources as one" OFF)
set(BEZANT_UNIT_BYTES 320000 CACHE STRING "How many bytes of sources a unit has, about")
if(BEZANT_UNITY AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  # GCC takes the sources of a unit for headers, where an unnamed namespace would be a mistake.
  add_compile_options(-Wno-subobject-linkage)
endif()

# A unit takes up to 2 GB to compile, so no more are compiled at once than the memory holds.
if(BEZANT_UNITY AND PROJECT_IS_TOP_LEVEL)
  cmake_host_system_information(RESULT memory_mib QUERY TOTAL_PHYSICAL_MEMORY)
  math(EXPR jobs "${memory_mib} / 2560 + 1")
  set(CMAKE_JOB_POOLS compilers=${jobs})
  set(CMAKE_JOB_POOL_COMPILE compilers)
endif()

# bezant_units(RESULT NAME FOLDER source...): the sources; or, with BEZANT_UNITY, units that include them. The folder
# holds all of them, and is one in which their target looks for headers. A source belongs to the unit in which its
# first byte falls, so that a few bytes more move hardly any of them to another.
function(bezant_units result name folder)
  set(${result} ${ARGN} PARENT_SCOPE)
  if(NOT BEZANT_UNITY)
    return()
  endif()
  set(units)
  foreach(source ${ARGN})
    get_source_file_property(is_alone ${source} BEZANT_ALONE)
    if(is_alone)
      list(APPEND units ${source})
    endif()
  endforeach()
  list(REMOVE_ITEM ARGN ${units})
  set(bytes 0)
  foreach(source ${ARGN})
    list(APPEND places ${bytes})
    file(SIZE ${source} size)
    math(EXPR bytes "${bytes} + ${size}")
  endforeach()
  math(EXPR count "(${bytes} + ${BEZANT_UNIT_BYTES} - 1) / ${BEZANT_UNIT_BYTES}")
  foreach(source place IN ZIP_LISTS ARGN places)
    math(EXPR number "${place} * ${count} / ${bytes}")
    file(RELATIVE_PATH path ${folder} ${source})
    string(APPEND text_${number} "#include \"${path}\"\n")
  endforeach()
  math(EXPR last "${count} - 1")
  foreach(number RANGE ${last})
    set(unit ${PROJECT_BINARY_DIR}/units/${name}_${number}.cpp)
    file(CONFIGURE OUTPUT ${unit} CONTENT "${text_${number}}" @ONLY)  # leaves alone what is right already
    list(APPEND units ${unit})
  endforeach()
  set(${result} ${units} PARENT_SCOPE)
endfunction()

# bezant_compile_alone(SOURCE...): never in a unit. To be called before their target is made.
function(bezant_compile_alone)
  set_source_files_properties(${ARGN} PROPERTIES BEZANT_ALONE ON)
endfunction()
