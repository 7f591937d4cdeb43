// SPDX-License-Identifier: Apache-2.0
#include "system/http/page_file.hpp"

#include <algorithm>
#include <string>

#include "system/http/page_files.hpp"

namespace bezant::system {

namespace {

/// The page loads nothing from elsewhere, and runs no script but its own.
constexpr std::string_view content_policy =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; "
    "connect-src 'self'; base-uri 'none'; form-action 'none'";

}  // namespace

std::optional<HttpResponse> page_file(std::string_view path, Framing framing) {
    const auto files = page_files();
    const auto file = std::ranges::find(files, path, &PageFile::path);
    if (file == files.end()) return std::nullopt;
    std::string policy{content_policy};
    if (framing == Framing::none) policy += "; frame-ancestors 'none'";
    return HttpResponse{.content_type = file->content_type,
                        .body = std::string{file->compressed},
                        .more_headers = {{"Content-Encoding", "gzip"},
                                         {"Content-Security-Policy", policy},
                                         {"Referrer-Policy", "no-referrer"}}};
}

}  // namespace bezant::system
