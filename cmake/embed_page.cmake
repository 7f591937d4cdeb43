# SPDX-License-Identifier: Apache-2.0
# Makes a C++ file that holds the compressed files of the page, so that the program needs none of its source tree.
# Run as: cmake -DOUTPUT=FILE "-DINPUTS=index.html.gz;main.js.gz;main.css.gz" -P embed_page.cmake
set(names html script style)
foreach(name input IN ZIP_LISTS names INPUTS)
  file(READ ${input} digits HEX)
  string(REGEX REPLACE "(..)" "'\\\\x\\1'," bytes "${digits}")
  string(APPEND arrays "constexpr char ${name}[] = {${bytes}};\n")
endforeach()
file(WRITE ${OUTPUT} "// Made from page/ by cmake/embed_page.cmake.
#include \"system/http/page_files.hpp\"

namespace bezant::system {

namespace {

${arrays}
constexpr PageFile files[] = {
    {\"/\", \"text/html; charset=utf-8\", {html, sizeof html}},
    {\"/main.js\", \"text/javascript; charset=utf-8\", {script, sizeof script}},
    {\"/main.css\", \"text/css; charset=utf-8\", {style, sizeof style}},
};

}  // namespace

std::span<const PageFile> page_files() { return files; }

}  // namespace bezant::system
")
