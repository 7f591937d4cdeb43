# SPDX-License-Identifier: Apache-2.0
# Makes a C++ file that holds the compressed files of the page, so that the program needs none of its source tree.
# Run as: cmake -DOUTPUT=FILE "-DINPUTS=index.html.gz;main.js.gz;main.css.gz;index.html.br;main.js.br;main.css.br" -P embed_page.cmake
set(names html script style html_br script_br style_br)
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
    {\"/\", \"text/html; charset=utf-8\", {html, sizeof html}, {html_br, sizeof html_br}},
    {\"/main.js\", \"text/javascript; charset=utf-8\", {script, sizeof script}, {script_br, sizeof script_br}},
    {\"/main.css\", \"text/css; charset=utf-8\", {style, sizeof style}, {style_br, sizeof style_br}},
};

}  // namespace

std::span<const PageFile> page_files() { return files; }

}  // namespace bezant::system
")
