# SPDX-License-Identifier: Apache-2.0
# The target `python`: the package bezant in the folder `python` of the build, which is the module bezant._core and links to
# the files of python/bezant. pyproject.toml makes a wheel of the component `python`.
bezant_sources(sources ${PROJECT_SOURCE_DIR}/src/python)
bezant_units(units python ${PROJECT_SOURCE_DIR}/src ${sources})
file(CONFIGURE OUTPUT python_exports.txt CONTENT "{ global: PyInit__core; local: *; };\n")

function(bezant_python_module target)
  target_link_libraries(${target} PRIVATE bezant_sweep bezant_view)
  target_compile_options(${target} PRIVATE ${program_options})
  set_target_properties(${target} PROPERTIES CXX_VISIBILITY_PRESET hidden)
  # Calls between layers then take no detour, and no other module sees their names.
  if(APPLE)
    target_link_options(${target} PRIVATE LINKER:-exported_symbol,_PyInit__core)
  elseif(NOT WIN32)
    target_link_options(${target} PRIVATE LINKER:--version-script=${PROJECT_BINARY_DIR}/python_exports.txt)
  endif()
endfunction()

# For tools/wheel there is instead one module for each folder of headers, such as the target `python3.10`.
if(BEZANT_PORTABLE)
  foreach(headers ${BEZANT_PYTHON_HEADERS})
    cmake_path(GET headers FILENAME target)
    add_library(${target} MODULE ${units})
    bezant_python_module(${target})
    set_target_properties(${target} PROPERTIES PREFIX _core_)
    if(WIN32)
      string(REPLACE . "" library ${target})
      target_include_directories(${target} SYSTEM PRIVATE ${headers}/include)
      target_compile_definitions(${target} PRIVATE MS_WIN64)
      target_link_libraries(${target} PRIVATE ${headers}/libs/${library}.lib)
      continue()
    endif()
    target_include_directories(${target} SYSTEM PRIVATE ${headers})
    # libgcc stays shared: glibc unwinds an ending thread with that of the system.
    target_link_options(${target} PRIVATE -static-libstdc++ LINKER:--gc-sections)
  endforeach()
  return()
endif()

find_package(Python 3.10 REQUIRED COMPONENTS Interpreter Development.Module)
find_package(pybind11 2.10 REQUIRED CONFIG)
Python_add_library(python MODULE WITH_SOABI ${units})
target_link_libraries(python PRIVATE pybind11::headers)
bezant_python_module(python)
set(package ${PROJECT_BINARY_DIR}/python/bezant)
set_target_properties(python PROPERTIES OUTPUT_NAME _core LIBRARY_OUTPUT_DIRECTORY ${package} INSTALL_RPATH_USE_LINK_PATH ON)
install(TARGETS python DESTINATION bezant COMPONENT python EXCLUDE_FROM_ALL)

file(GLOB files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/python/bezant/*.py ${PROJECT_SOURCE_DIR}/python/bezant/*.pyi
     ${PROJECT_SOURCE_DIR}/python/bezant/py.typed)
file(MAKE_DIRECTORY ${package})
foreach(file ${files})
  cmake_path(GET file FILENAME name)
  file(CREATE_LINK ${file} ${package}/${name} SYMBOLIC)
endforeach()
