# SPDX-License-Identifier: Apache-2.0
# The target `python`: the package bezant in the folder `python` of the build, which is the module bezant._core and links to
# the files of python/bezant. pyproject.toml makes a wheel of the component `python`.
find_package(Python 3.10 REQUIRED COMPONENTS Interpreter Development.Module)
find_package(pybind11 2.10 REQUIRED CONFIG)

bezant_sources(sources ${PROJECT_SOURCE_DIR}/src/python)
bezant_units(units python ${PROJECT_SOURCE_DIR}/src ${sources})
Python_add_library(python MODULE WITH_SOABI ${units})
target_link_libraries(python PRIVATE pybind11::headers bezant_sweep bezant_view)
target_compile_options(python PRIVATE ${program_options})
set(package ${PROJECT_BINARY_DIR}/python/bezant)
set_target_properties(python PROPERTIES OUTPUT_NAME _core LIBRARY_OUTPUT_DIRECTORY ${package} CXX_VISIBILITY_PRESET hidden
                                        INSTALL_RPATH_USE_LINK_PATH ON)
# Calls between layers then take no detour, and no other module sees their names.
if(APPLE)
  target_link_options(python PRIVATE LINKER:-exported_symbol,_PyInit__core)
else()
  target_link_options(python PRIVATE LINKER:--exclude-libs,ALL)
endif()
install(TARGETS python DESTINATION bezant COMPONENT python EXCLUDE_FROM_ALL)
if(BEZANT_LICENCES)  # of the libraries that tools/wheel adds
  install(FILES ${BEZANT_LICENCES} DESTINATION bezant COMPONENT python EXCLUDE_FROM_ALL)
  unset(BEZANT_LICENCES CACHE)
endif()

file(GLOB files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/python/bezant/*.py ${PROJECT_SOURCE_DIR}/python/bezant/*.pyi
     ${PROJECT_SOURCE_DIR}/python/bezant/py.typed)
file(MAKE_DIRECTORY ${package})
foreach(file ${files})
  cmake_path(GET file FILENAME name)
  file(CREATE_LINK ${file} ${package}/${name} SYMBOLIC)
endforeach()
