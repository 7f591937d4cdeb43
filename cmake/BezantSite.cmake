# SPDX-License-Identifier: Apache-2.0
# The target `site`: the files that `bezant site` copies (lessons_site), and those that `bezant class` (class_site) and
# `bezant node --serve-wallets` (wallet_site) serve. They are pages and WebAssembly modules, which a second build of this project
# makes in the folder `module`. Only who asks for one of these targets needs npm, and the group `site` of tools/packages.txt.
# Once a page is built, it is installed with the program.
set(site_folder ${PROJECT_BINARY_DIR}/site_files)
set(class_sources ${PROJECT_SOURCE_DIR}/page/src/class)
set(wallet_sources ${PROJECT_SOURCE_DIR}/page/src/wallet)
set(module_folder ${PROJECT_BINARY_DIR}/module)
add_custom_command(
  OUTPUT ${module_folder}/build.ninja
  COMMAND ${CMAKE_COMMAND} -S ${PROJECT_SOURCE_DIR} -B ${module_folder} -G Ninja --log-level=WARNING
          --toolchain ${PROJECT_SOURCE_DIR}/cmake/wasm_toolchain.cmake -DBEZANT_UNITY=ON -DBEZANT_QUICK=${BEZANT_QUICK}
  COMMENT "Configuring the build for browsers"
  VERBATIM)
add_custom_target(module_build DEPENDS ${module_folder}/build.ninja)

# bezant_npm_packages(SOURCE FOLDER "COMMENT"): the output FOLDER/installed, for which npm installs what SOURCE lists.
function(bezant_npm_packages source folder comment)
  set(lists ${source}/package.json ${source}/package-lock.json)
  add_custom_command(
    OUTPUT ${folder}/installed
    DEPENDS ${lists}
    COMMAND ${CMAKE_COMMAND} -E make_directory ${folder}
    COMMAND ${CMAKE_COMMAND} -E copy ${lists} ${folder}
    COMMAND npm ci --prefix ${folder} --omit=dev --prefer-offline --ignore-scripts --no-audit --no-fund --loglevel=error
    COMMAND ${CMAKE_COMMAND} -E touch ${folder}/installed
    COMMENT ${comment}
    VERBATIM)
endfunction()

# Debian has no reader of QR codes for browsers, so the wallet's comes from npm.
set(npm_folder ${PROJECT_BINARY_DIR}/npm)
bezant_npm_packages(${PROJECT_SOURCE_DIR}/page ${npm_folder} "Installing the wallet's scanner with npm")
list(TRANSFORM page_bundler APPEND :${npm_folder}/node_modules REGEX "^NODE_PATH=" OUTPUT_VARIABLE wallet_bundler)

set(react_libraries ${BEZANT_NODE_PATH}/react ${BEZANT_NODE_PATH}/react-dom ${BEZANT_NODE_PATH}/scheduler)
set(page_libraries ${react_libraries} ${BEZANT_NODE_PATH}/qrcode-generator ${npm_folder}/node_modules/qr)
# libc++abi and compiler-rt come from the same source package as libc++.
set(module_libraries ${module_folder}/libraries/libsodium ${module_folder}/libraries/expat ${module_folder}/libraries/fmtlib
                     ${module_folder}/libraries/utf8proc /usr/include/boost/version.hpp /usr/include/toml++ /usr/include/fast_float
                     /usr/lib/wasm32-wasi/libc.a
                     /usr/lib/wasm32-wasi/libc++.a)
add_custom_command(
  OUTPUT ${module_folder}/licences.txt
  DEPENDS ${module_folder}/build.ninja ${npm_folder}/installed tools/licences.sh deploy/debian/copyright
  COMMAND ${PROJECT_SOURCE_DIR}/tools/licences.sh ${module_folder}/licences.txt ${page_libraries} ${module_libraries}
  COMMENT "Collecting the licences of the site"
  VERBATIM)

# bezant_page(TARGET FOLDER MODULES argument...): a target that builds each MODULE.wasm.gz, copies it into the folder, and runs the
# commands among the arguments, which are those of add_custom_command.
# The files are written only after a change, because a program that starts meanwhile reads them. It takes them only if
# version.txt exists in their folder.
file(GLOB site_pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/page/*.html)
function(bezant_page target folder modules)
  list(TRANSFORM modules APPEND .wasm OUTPUT_VARIABLE module_targets)
  list(TRANSFORM modules REPLACE ".+" ${module_folder}/\\0.wasm.gz OUTPUT_VARIABLE module_files)
  list(GET modules 0 module)
  add_custom_target(
    ${target}_module
    DEPENDS module_build
    BYPRODUCTS ${module_files}
    # tools/environment.sh tells this count from that of the first build.
    COMMAND ${CMAKE_COMMAND} -E env "NINJA_STATUS=[%f/%t] ${module}.wasm: "
            ${CMAKE_COMMAND} --build ${module_folder} --target ${module_targets}
    COMMENT "Building ${module}.wasm"
    USES_TERMINAL VERBATIM)
  add_custom_command(
    OUTPUT ${folder}/version.txt
    COMMAND ${CMAKE_COMMAND} -E rm -f ${folder}/version.txt
    COMMAND ${CMAKE_COMMAND} -E make_directory ${folder}
    COMMAND ${CMAKE_COMMAND} -E copy ${module_files} ${folder}
    ${ARGN}
    COMMAND ${CMAKE_COMMAND} -E copy ${version_source}.txt ${folder}/version.txt
    DEPENDS ${target}_module ${module_files} bezant_version_source ${version_source}.txt ${page_sources} ${site_pages}
    COMMENT "Bundling the page of ${target}"
    VERBATIM)
  add_custom_target(${target} DEPENDS ${folder}/version.txt)
endfunction()

bezant_page(
  lessons_site ${site_folder} bezant
  DEPENDS ${module_folder}/licences.txt ${catalogues}
  COMMAND ${page_bundler} ${PROJECT_SOURCE_DIR}/page/src/main.tsx --outdir=${site_folder} --inject:${page_folder}/lessons_catalogue.js
  COMMAND ${page_bundler} ${PROJECT_SOURCE_DIR}/page/src/worker/worker.ts --outdir=${site_folder}
  COMMAND ${CMAKE_COMMAND} -E copy ${PROJECT_SOURCE_DIR}/page/site.html ${site_folder}/index.html
  COMMAND ${CMAKE_COMMAND} -E copy ${module_folder}/licences.txt ${site_folder})

bezant_page(
  class_site ${site_folder}/class phone
  DEPENDS ${catalogues}
  COMMAND ${page_bundler} phone=${class_sources}/phone/main.tsx wall=${class_sources}/wall/main.tsx
          rooms=${class_sources}/rooms/main.tsx --outdir=${site_folder}/class --inject:${page_folder}/class_catalogue.js
  COMMAND ${CMAKE_COMMAND} -E copy ${PROJECT_SOURCE_DIR}/page/phone.html ${PROJECT_SOURCE_DIR}/page/wall.html
          ${PROJECT_SOURCE_DIR}/page/rooms.html ${site_folder}/class
  COMMAND ${CMAKE_COMMAND} -E chdir ${site_folder}/class libdeflate-gzip -12 -f phone.html phone.js phone.css
          wall.html wall.js wall.css rooms.html rooms.js rooms.css)
add_dependencies(class_site lessons_site)  # a class serves the lessons, too

bezant_page(
  wallet_site ${site_folder}/wallet "wallet;desk"
  DEPENDS ${catalogues} ${npm_folder}/installed
  COMMAND ${wallet_bundler} wallet=${wallet_sources}/main.tsx --outdir=${site_folder}/wallet
          --inject:${page_folder}/wallet_catalogue.js
  COMMAND ${wallet_bundler} worker=${wallet_sources}/worker/worker.ts offline=${wallet_sources}/offline.ts
          --outdir=${site_folder}/wallet
  COMMAND ${CMAKE_COMMAND} -E copy ${PROJECT_SOURCE_DIR}/page/wallet.html ${wallet_sources}/wallet.webmanifest
          ${wallet_sources}/icon.svg ${site_folder}/wallet
  COMMAND ${CMAKE_COMMAND} -E chdir ${site_folder}/wallet libdeflate-gzip -12 -f wallet.html wallet.js wallet.css
          worker.js offline.js wallet.webmanifest icon.svg)

add_custom_target(site)
add_dependencies(site class_site wallet_site)

set(installed_site ${CMAKE_INSTALL_DATADIR}/bezant/site)
install(DIRECTORY ${site_folder}/ DESTINATION ${installed_site} OPTIONAL)
file(RELATIVE_PATH site_from_program ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_DATADIR}/bezant/site)
target_compile_definitions(bezant_simulate_command PRIVATE BEZANT_SITE_FOLDER="${site_from_program}")

# The module's own sources, for clang-tidy, which reads the compile commands of a native build.
file(GLOB module_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/src/wasm/*.cpp)
add_library(bezant_module_sources OBJECT EXCLUDE_FROM_ALL ${module_sources})
target_link_libraries(bezant_module_sources PRIVATE bezant_web)
