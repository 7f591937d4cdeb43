# SPDX-License-Identifier: Apache-2.0
# The page that shows a network in a browser: esbuild makes one script and one style sheet of page/, and the program
# contains them compressed.
find_program(ESBUILD esbuild REQUIRED)
find_program(NODE NAMES node nodejs REQUIRED)
set(BEZANT_NODE_PATH /usr/share/nodejs CACHE PATH "The folder that holds react, react-dom and gettext-parser")
if(DEFINED ENV{BEZANT_NODE_PATH})
  set_property(CACHE BEZANT_NODE_PATH PROPERTY VALUE $ENV{BEZANT_NODE_PATH})
endif()
file(GLOB_RECURSE page_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/page/src/* ${PROJECT_SOURCE_DIR}/data/rules.json)
set(page_folder ${PROJECT_BINARY_DIR}/page)
file(MAKE_DIRECTORY ${page_folder})
set(page_bundler ${CMAKE_COMMAND} -E env NODE_PATH=${BEZANT_NODE_PATH} ${ESBUILD} --bundle --minify --target=es2022
                 --jsx=automatic --jsx-import-source=${PROJECT_SOURCE_DIR}/page/src/jsx --charset=utf8 --log-level=warning
                 "--define:process.env.NODE_ENV=\"production\"")

# Each translated page begins with its catalogue (docs/recipes.md).
set(languages ${PROJECT_SOURCE_DIR}/page/languages)
file(GLOB language_sources CONFIGURE_DEPENDS ${languages}/*.po ${languages}/*.ts)
# A language that is removed changes only this list.
file(CONFIGURE OUTPUT ${page_folder}/languages.txt CONTENT "${language_sources}")
set(catalogues served lessons class wallet)
list(TRANSFORM catalogues REPLACE ".+" "${page_folder}/\\0_catalogue.js")
add_custom_command(
  OUTPUT ${catalogues}
  DEPENDS ${language_sources} ${page_folder}/languages.txt ${PROJECT_SOURCE_DIR}/page/src/language/catalogue.ts
  COMMAND ${page_bundler} ${languages}/compile.ts --platform=node --outfile=${page_folder}/compile_languages.cjs
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${page_folder}/languages
  COMMAND ${NODE} ${page_folder}/compile_languages.cjs ${languages} ${page_folder}
  COMMENT "Compiling the translations"
  VERBATIM)

set(page_names index.html main.js main.css)
list(TRANSFORM page_names REPLACE ".+" "${page_folder}/\\0.gz" OUTPUT_VARIABLE page_files)
add_custom_command(
  OUTPUT ${page_files}
  DEPENDS ${page_sources} ${catalogues} ${PROJECT_SOURCE_DIR}/page/index.html ${CMAKE_CURRENT_LIST_DIR}/compress_page.mjs
  COMMAND ${page_bundler} main=${PROJECT_SOURCE_DIR}/page/src/served.ts --outdir=${page_folder}
          --inject:${page_folder}/served_catalogue.js
  COMMAND ${CMAKE_COMMAND} -E copy ${PROJECT_SOURCE_DIR}/page/index.html ${page_folder}/index.html
  COMMAND ${NODE} ${CMAKE_CURRENT_LIST_DIR}/compress_page.mjs ${page_names}
  WORKING_DIRECTORY ${page_folder}
  COMMENT "Bundling the page"
  VERBATIM)
bezant_embed(bezant_http page_files.cpp embed_page.cmake "Embedding the page" INPUTS ${page_files} WITH -DFOLDER=${page_folder})
