# SPDX-License-Identifier: Apache-2.0
# The target `lab_site`: the files that `bezant lab site` joins (docs/lab.md). No other target fetches the packages of
# page/lab. The files lie among those of BezantSite.cmake, and are installed with them.
set(lab_page ${PROJECT_SOURCE_DIR}/page/lab)
set(lab_folder ${site_folder}/lab)
set(lab_work ${PROJECT_BINARY_DIR}/lab_page)
set(lab_packages ${lab_work}/node_modules)
bezant_npm_packages(${lab_page} ${lab_work} "Installing Python and the editor for browsers with npm")
list(TRANSFORM page_bundler APPEND :${lab_packages}:${lab_work} REGEX "^NODE_PATH=" OUTPUT_VARIABLE lab_bundler)
list(APPEND lab_bundler --loader:.py=text --loader:.html=text)

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${lab_page}/package-lock.json)
file(STRINGS ${lab_page}/package-lock.json editor_libraries REGEX "\"node_modules/")
list(FILTER editor_libraries EXCLUDE REGEX "/(@types/.*|marked|pyodide|ws)\"")
list(TRANSFORM editor_libraries REPLACE ".*\"node_modules/(.*)\".*" "${lab_packages}/\\1")
# Pyodide's package has no licences. Debian's packages of the libraries in it have them.
file(GLOB python_libraries /usr/lib/python3.*/LICENSE.txt /usr/share/doc/libffi[0-9]/copyright)
foreach(package libbz2-1.0 liblzma5 libzstd1 zlib1g)
  list(APPEND python_libraries /usr/share/doc/${package}/copyright)
endforeach()
add_custom_command(
  OUTPUT ${lab_work}/licences.txt
  DEPENDS ${module_folder}/build.ninja ${lab_work}/installed ${lab_page}/pyodide/LICENSE tools/licences.sh deploy/debian/copyright
  COMMAND ${PROJECT_SOURCE_DIR}/tools/licences.sh ${lab_work}/licences.txt ${react_libraries} ${module_libraries}
          ${editor_libraries} ${lab_page}/pyodide ${python_libraries}
  COMMENT "Collecting the licences of the lab's page"
  VERBATIM)

file(GLOB_RECURSE lab_sources CONFIGURE_DEPENDS ${lab_page}/src/* ${PROJECT_SOURCE_DIR}/lab/python/*.py
     ${PROJECT_SOURCE_DIR}/lab/*.md ${PROJECT_SOURCE_DIR}/lab/*.svg)
bezant_page(
  lab_site ${lab_folder} lab
  DEPENDS ${lab_work}/licences.txt ${lab_sources} ${lab_page}/index.html ${lab_page}/write_handout.ts
  COMMAND ${lab_bundler} ${lab_page}/write_handout.ts --platform=node --outfile=${lab_work}/write_handout.cjs
  COMMAND node ${lab_work}/write_handout.cjs ${PROJECT_SOURCE_DIR}/lab/handout.md ${lab_work}/handout.html
  COMMAND ${lab_bundler} main=${lab_page}/src/main.tsx worker=${lab_page}/src/worker/worker.ts --outdir=${lab_folder}
          --external:node:* --external:ws --define:import.meta.url=location.href
  COMMAND libdeflate-gzip -c ${lab_packages}/pyodide/pyodide.asm.wasm > ${lab_folder}/python.wasm.gz
  COMMAND ${CMAKE_COMMAND} -E copy ${lab_page}/index.html ${lab_work}/licences.txt ${lab_packages}/pyodide/python_stdlib.zip
          ${lab_folder})
