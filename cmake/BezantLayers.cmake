# SPDX-License-Identifier: Apache-2.0
# A layer is a folder under src/ and the static library made of its .cpp files: bezant_NAME here, bezant::NAME for others.
# NAME is the last part of the folder's path.

# bezant_sources(RESULT FOLDER [subfolder...]): the .cpp files in and below a folder, but not in these subfolders
# and not those of BEZANT_LEFT_OUT.
function(bezant_sources result folder)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cpp)
  foreach(subfolder ${ARGN})
    file(GLOB_RECURSE others ${folder}/${subfolder}/*.cpp)
    list(REMOVE_ITEM sources ${others})
  endforeach()
  list(REMOVE_ITEM sources ${BEZANT_LEFT_OUT})
  set(${result} ${sources} PARENT_SCOPE)
endfunction()

# bezant_layer(FOLDER [EXCEPT subfolder... | SOURCES file...] [DEPENDS name...] [LIBRARIES target...])
# SOURCES are named from src/, without .cpp. Later layers leave them out.
function(bezant_layer folder)
  cmake_parse_arguments(LAYER "" "" "EXCEPT;SOURCES;DEPENDS;LIBRARIES" ${ARGN})
  cmake_path(GET folder FILENAME name)
  bezant_sources(sources ${PROJECT_SOURCE_DIR}/src/${folder} ${LAYER_EXCEPT})
  if(LAYER_SOURCES)
    list(TRANSFORM LAYER_SOURCES REPLACE ".+" ${PROJECT_SOURCE_DIR}/src/\\0.cpp OUTPUT_VARIABLE sources)
    set(BEZANT_LEFT_OUT ${BEZANT_LEFT_OUT} ${sources} PARENT_SCOPE)
  endif()
  list(TRANSFORM LAYER_DEPENDS PREPEND bezant_)
  if(sources)
    bezant_units(units ${name} ${PROJECT_SOURCE_DIR}/src ${sources})
    add_library(bezant_${name} STATIC ${units})
    set(scope PUBLIC)
    # The module for Python is a shared library of the same objects as the program.
    if(NOT is_module AND NOT BEZANT_QUICK AND NOT folder MATCHES "^node|^cli/up")
      set_target_properties(bezant_${name} PROPERTIES POSITION_INDEPENDENT_CODE ON)
      target_compile_options(bezant_${name} PRIVATE $<$<PLATFORM_ID:Linux>:-fno-semantic-interposition>)
    endif()
  else()
    add_library(bezant_${name} INTERFACE)
    set(scope INTERFACE)
  endif()
  add_library(bezant::${name} ALIAS bezant_${name})
  set_target_properties(bezant_${name} PROPERTIES EXPORT_NAME ${name})
  target_include_directories(bezant_${name} ${scope} $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/src>
                                                     $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}/bezant>)
  # How headers must be compiled elsewhere, too (BezantCompiler.cmake).
  target_compile_features(bezant_${name} INTERFACE cxx_std_23)
  target_compile_options(bezant_${name} INTERFACE -ffp-contract=off)
  target_link_libraries(bezant_${name} ${scope} ${LAYER_DEPENDS} ${LAYER_LIBRARIES})
  bezant_layers_under(layers ${LAYER_DEPENDS})
  if(sources)
    list(APPEND layers bezant_${name})
  endif()
  set_target_properties(bezant_${name} PROPERTIES BEZANT_LAYERS "${layers}")
endfunction()

# bezant_layers_under(RESULT target...): those layers among the targets that have sources, and all that they use.
function(bezant_layers_under result)
  set(layers)
  foreach(target ${ARGN})
    if(TARGET ${target})
      get_target_property(under ${target} BEZANT_LAYERS)
      if(under)
        list(APPEND layers ${under})
      endif()
    endif()
  endforeach()
  list(REMOVE_DUPLICATES layers)
  set(${result} ${layers} PARENT_SCOPE)
endfunction()

# bezant_take_functions_of_layers(PROGRAM): to be called when it has all its libraries. Of an inline function that
# several sources compiled, a linker takes the first that it meets: that shall be the lowest layer's, which is optimised
# where those who use them are not (BezantQuick.cmake). Tests of the simulator take half the time then.
function(bezant_take_functions_of_layers program)
  if(BEZANT_QUICK)
    get_target_property(libraries ${program} LINK_LIBRARIES)
    bezant_layers_under(layers ${libraries})
    list(TRANSFORM layers REPLACE "(.+)" "$<TARGET_FILE:\\1>")
    target_link_options(${program} PRIVATE LINKER:--whole-archive ${layers} LINKER:--no-whole-archive)
  endif()
endfunction()
