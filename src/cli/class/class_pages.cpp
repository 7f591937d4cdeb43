// SPDX-License-Identifier: Apache-2.0
#include "cli/class/class_pages.hpp"

#include <algorithm>
#include <utility>

#include "system/http/page_file.hpp"

namespace bezant::cli {

namespace {

/// As that of the other pages, but a phone may also compile WebAssembly. Older browsers do not
/// count a WebSocket of the same host as 'self'.
constexpr std::string_view class_content_policy =
    "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; "
    "img-src 'self' data: blob:; connect-src 'self' ws: wss:; base-uri 'none'; "
    "form-action 'none'; frame-ancestors 'none'";

}  // namespace

Result<ClassPages> ClassPages::read() {
    ClassPages pages;
    for (const std::string name : {"phone.html", "phone.js", "phone.css", "phone.wasm", "wall.html",
                                   "wall.js", "wall.css", "rooms.html", "rooms.js", "rooms.css"}) {
        auto content = site_file("class/" + name + ".gz");
        if (!content) return unexpected(content.error());
        pages.files_[name] = *std::move(content);
    }
    auto lessons = StaticSite::installed();
    if (!lessons) return unexpected(lessons.error());
    pages.lessons_ = *std::move(lessons);
    return pages;
}

// The site's page has its content policy in its head.
std::optional<system::HttpResponse> ClassPages::lessons_file(std::string_view path) const {
    if (!path.starts_with('/')) return std::nullopt;
    const std::string_view name = path == "/" ? "index.html" : path.substr(1);
    const auto found = std::ranges::find(lessons_.files(), name, &StaticSite::File::name);
    if (found == lessons_.files().end()) return std::nullopt;
    return system::HttpResponse{.content_type = found->type,
                                .body = found->content,
                                .more_headers = {{"Referrer-Policy", "no-referrer"}}};
}

std::optional<system::HttpResponse> ClassPages::file(std::string_view page,
                                                     std::string_view path) const {
    if (!path.starts_with('/')) return std::nullopt;
    const auto found =
        files_.find(path == "/" ? std::string{page} + ".html" : std::string{path.substr(1)});
    if (found == files_.end() || !found->first.starts_with(page)) return std::nullopt;
    return system::HttpResponse{
        .content_type = system::content_type_of_file(found->first),
        .body = found->second,
        .more_headers = {{"Content-Encoding", "gzip"},
                         {"Content-Security-Policy", std::string{class_content_policy}},
                         {"Referrer-Policy", "no-referrer"}}};
}

system::HttpResponse class_response(web::Reply reply) {
    return {.status = reply.status,
            .content_type = web::content_type_of(reply.form),
            .body = std::move(reply.body)};
}

}  // namespace bezant::cli
