// SPDX-License-Identifier: Apache-2.0
#include "system/http/page_file.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "system/http/page_files.hpp"

namespace bezant::system {

namespace {

/// The page loads nothing from elsewhere, and runs no script but its own.
constexpr std::string_view content_policy =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; "
    "connect-src 'self'; base-uri 'none'; form-action 'none'";

}  // namespace

std::string_view content_type_of_file(std::string_view name) {
    constexpr auto types = std::to_array<std::pair<std::string_view, std::string_view>>(
        {{".html", "text/html; charset=utf-8"},
         {".js", "text/javascript; charset=utf-8"},
         {".css", "text/css; charset=utf-8"},
         {".wasm", "application/wasm"},
         {".svg", "image/svg+xml"},
         {".png", "image/png"},
         {".json", "application/json"},
         {".webmanifest", "application/manifest+json"}});
    for (const auto& [ending, type] : types) {
        if (name.ends_with(ending)) return type;
    }
    return "application/octet-stream";
}

std::optional<HttpResponse> page_file(std::string_view path, Framing framing) {
    if (!path.starts_with('/') || path == "/index.html") return std::nullopt;
    const auto files = page_files();
    const auto file =
        std::ranges::find(files, path == "/" ? "index.html" : path.substr(1), &PageFile::name);
    if (file == files.end()) return std::nullopt;
    std::string policy{content_policy};
    if (framing == Framing::none) policy += "; frame-ancestors 'none'";
    return HttpResponse{.content_type = content_type_of_file(file->name),
                        .body = std::string{file->gzip},
                        .more_headers = {{"Content-Encoding", "gzip"},
                                         {"Content-Security-Policy", policy},
                                         {"Referrer-Policy", "no-referrer"}},
                        .brotli = file->brotli};
}

}  // namespace bezant::system
