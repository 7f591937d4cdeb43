# SPDX-License-Identifier: Apache-2.0
# The page that shows a network in a browser: esbuild makes one script and one style sheet of page/, and the program
# contains them compressed.
find_program(ESBUILD esbuild REQUIRED)
find_program(GZIP gzip REQUIRED)
file(GLOB_RECURSE page_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/page/src/*)
set(page_folder ${PROJECT_BINARY_DIR}/page)
file(MAKE_DIRECTORY ${page_folder})
set(page_files ${page_folder}/index.html.gz ${page_folder}/main.js.gz ${page_folder}/main.css.gz)
add_custom_command(
  OUTPUT ${page_files}
  DEPENDS ${page_sources} ${PROJECT_SOURCE_DIR}/page/index.html
  COMMAND ${CMAKE_COMMAND} -E env NODE_PATH=/usr/share/nodejs ${ESBUILD} ${PROJECT_SOURCE_DIR}/page/src/main.tsx
          --bundle --minify --target=es2022 --jsx=automatic --charset=utf8 --log-level=warning
          "--define:process.env.NODE_ENV=\"production\"" --outdir=${page_folder}
  COMMAND ${CMAKE_COMMAND} -E copy ${PROJECT_SOURCE_DIR}/page/index.html ${page_folder}/index.html
  COMMAND ${GZIP} --best --no-name --keep --force index.html main.js main.css
  WORKING_DIRECTORY ${page_folder}
  COMMENT "Bundling the page"
  VERBATIM)
set(embedding_source ${PROJECT_SOURCE_DIR}/src/system/http/page_files.cpp)
bezant_compile_alone(${embedding_source})
set_source_files_properties(${embedding_source} PROPERTIES OBJECT_DEPENDS "${page_files}" COMPILE_DEFINITIONS
                                                           BEZANT_PAGE_FOLDER="${page_folder}")
