# SPDX-License-Identifier: Apache-2.0
# Makes a C++ file that holds the compressed files of the page, so that the program needs none of its source tree.
# Each input is a file NAME.gz in the folder, and has NAME.br beside it. The files in its subfolder `languages` are added.
# Run as: cmake -DOUTPUT=FILE -DFOLDER=FOLDER "-DINPUTS=FOLDER/index.html.gz;FOLDER/main.js.gz" -P embed_page.cmake
file(GLOB translations ${FOLDER}/languages/*.gz)
foreach(input IN LISTS INPUTS translations)
  file(RELATIVE_PATH name ${FOLDER} ${input})
  string(REGEX REPLACE "\\.gz$" "" name ${name})
  string(MAKE_C_IDENTIFIER ${name} array)
  foreach(coding gz br)
    file(READ ${FOLDER}/${name}.${coding} digits HEX)
    string(REGEX REPLACE "(..)" "'\\\\x\\1'," bytes "${digits}")
    string(APPEND arrays "constexpr char ${array}_${coding}[] = {${bytes}};\n")
  endforeach()
  string(APPEND entries "    {\"${name}\", {${array}_gz, sizeof ${array}_gz}, {${array}_br, sizeof ${array}_br}},\n")
endforeach()
file(WRITE ${OUTPUT} "// Made from page/ by cmake/embed_page.cmake.
#include \"system/http/page_files.hpp\"

namespace bezant::system {

namespace {

${arrays}
constexpr PageFile files[] = {
${entries}};

}  // namespace

std::span<const PageFile> page_files() { return files; }

}  // namespace bezant::system
")
