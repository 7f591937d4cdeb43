# SPDX-License-Identifier: Apache-2.0
# A layer is a folder under src/ and the static library made of its .cpp files: bezant_NAME here, bezant::NAME for others.

# bezant_layer(NAME [DEPENDS layer...] [LIBRARIES target...])
function(bezant_layer name)
  cmake_parse_arguments(LAYER "" "" "DEPENDS;LIBRARIES" ${ARGN})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/src/${name}/*.cpp)
  list(TRANSFORM LAYER_DEPENDS PREPEND bezant_)
  if(sources)
    bezant_units(units ${name} ${PROJECT_SOURCE_DIR}/src ${sources})
    add_library(bezant_${name} STATIC ${units})
    set(scope PUBLIC)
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
    list(PREPEND layers bezant_${name})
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
# several sources compiled, a linker takes the first that it meets: that shall be the layers', which are optimised
# where those who use them are not (BEZANT_SANITIZED_QUICKLY). Tests of the simulator take half the time then.
function(bezant_take_functions_of_layers program)
  if(BEZANT_SANITIZE)
    get_target_property(libraries ${program} LINK_LIBRARIES)
    bezant_layers_under(layers ${libraries})
    list(TRANSFORM layers REPLACE "(.+)" "$<TARGET_FILE:\\1>")
    target_link_options(${program} PRIVATE LINKER:--whole-archive ${layers} LINKER:--no-whole-archive)
  endif()
endfunction()
