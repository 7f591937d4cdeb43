// SPDX-License-Identifier: Apache-2.0
#include "system/http/page_files.hpp"

#include <array>

// cmake/BezantPage.cmake builds these files from page/. The assembler includes them, because large
// arrays take a compiler long.
// NOLINTBEGIN(hicpp-no-assembler)
#define BEZANT_EMBED(symbol, file)               \
    __asm__(                                     \
        ".section .rodata\n"                     \
        ".global " #symbol "\n" #symbol          \
        ":\n"                                    \
        ".incbin \"" BEZANT_PAGE_FOLDER "/" file \
        ".gz\"\n"                                \
        ".global " #symbol "_end\n" #symbol      \
        "_end:\n"                                \
        ".byte 0\n"                              \
        ".previous\n")
// NOLINTEND(hicpp-no-assembler)

BEZANT_EMBED(bezant_page_html, "index.html");
BEZANT_EMBED(bezant_page_script, "main.js");
BEZANT_EMBED(bezant_page_style, "main.css");

extern "C" {
extern const char bezant_page_html;
extern const char bezant_page_html_end;
extern const char bezant_page_script;
extern const char bezant_page_script_end;
extern const char bezant_page_style;
extern const char bezant_page_style_end;
}

namespace bezant::system {

std::span<const PageFile> page_files() {
    static const std::array files{
        PageFile{"/", "text/html; charset=utf-8", {&bezant_page_html, &bezant_page_html_end}},
        PageFile{"/main.js",
                 "text/javascript; charset=utf-8",
                 {&bezant_page_script, &bezant_page_script_end}},
        PageFile{
            "/main.css", "text/css; charset=utf-8", {&bezant_page_style, &bezant_page_style_end}},
    };
    return files;
}

}  // namespace bezant::system
