// SPDX-License-Identifier: Apache-2.0
#include "node/serving/wallet_site.hpp"

#include <fmt/format.h>

#include "core/base/hex.hpp"
#include "core/crypto/hash.hpp"
#include "system/http/gzip.hpp"
#include "system/http/page_file.hpp"

namespace bezant::serving {

namespace {

/// The page runs only its own scripts and WebAssembly, and is in no frame. It may ask other servers
/// of wallets.
constexpr std::string_view wallet_content_policy =
    "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; "
    "img-src 'self' data: blob:; manifest-src 'self'; connect-src 'self' http: https:; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

constexpr std::string_view missing_wallet_page = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>No wallet for phones here</title>
<main style="font: 1rem/1.5 system-ui, sans-serif; max-width: 32rem; margin: auto; padding: 1rem">
<h1 style="font-size: 1.5rem">No wallet for phones here</h1>
<p>This Bezant node runs, but its program lacks the wallet's page. Tell the person who runs it.
If you have a wallet on this phone, keep the browser's data: it opens again when the page is back.
<p><b>In a terminal</b> you can join now. Replace LINK with the whole address of this page:
<pre>bezant wallet create mine.bzw \
    --server 'LINK'</pre>
<p><b>If you run this node</b>, start it with <code>bin/bezant</code> of the sources, which builds
the page, or install a whole package. Its links stay valid.
</main>
</html>
)";

/// Stands in page/wallet.html where the version belongs.
constexpr std::string_view version_mark = "?v=VERSION";

std::string short_hash(std::string_view content) {
    return to_hex(sha256(as_bytes(content)).view().first(12));
}

}  // namespace

WalletSite::WalletSite(const WalletFiles& files) {
    std::string tags;
    for (const auto& [name, packed] : files) {
        files_[name] = {.content = packed, .tag = '"' + short_hash(packed) + '"'};
        tags += files_[name].tag;
    }
    version_query_ = "?v=" + short_hash(tags);
    if (!files_.contains(wallet_page_name)) return;
    std::string page = system::unpacked(files_[wallet_page_name].content);
    for (std::size_t at = page.find(version_mark); at != std::string::npos;
         at = page.find(version_mark))
        page.replace(at, version_mark.size(), version_query_);
    files_[wallet_page_name] = {
        .content = page, .is_packed = false, .tag = '"' + short_hash(page) + '"'};
}

system::HttpResponse WalletSite::answer(const system::RequestHead& head) const {
    const std::string_view path = head.target.substr(0, head.target.find('?'));
    const std::string_view query = head.target.substr(path.size());
    if (path == joining_path) return {.body = joining_reply};
    if (path == "/former")
        return {.body = former_url, .more_headers = {{"Cache-Control", "no-store"}}};
    if (path == "/invitation" && invitation)
        return {.body = invitation(), .more_headers = {{"Cache-Control", "no-store"}}};
    if (files_.empty() && path == "/") {
        return {.status = 503,
                .content_type = system::content_type_of_file(wallet_page_name),
                .body = std::string{missing_wallet_page}};
    }
    const auto found = path.starts_with('/')
                           ? files_.find(path == "/" ? wallet_page_name : path.substr(1))
                           : files_.end();
    if (found == files_.end()) return {.status = 404, .body = "this port serves only wallets\n"};
    if (path != "/" && query.starts_with("?v=") && query != version_query_) {
        if (path != "/wallet.js")
            return {.status = 404, .body = "this file is of another version: reload the page\n"};
        // The browser has kept an old page without its script, so nothing else would renew it.
        return {.content_type = system::content_type_of_file(found->first),
                .body = fmt::format("if (sessionStorage.getItem('{0}') === null) "
                                    "sessionStorage.setItem('{0}', ''), location.reload();\n",
                                    version_query_),
                .more_headers = {{"Cache-Control", "no-store"}}};
    }
    // The page renews only its copy at "/", so no other may last.
    const bool lasts = path == "/" ? query.empty() : query == version_query_;
    const File& file = found->second;
    system::HttpResponse response{
        .content_type = system::content_type_of_file(found->first),
        .more_headers = {{"ETag", "W/" + file.tag},  // weak, since packed and unpacked share it
                         {"Cache-Control", lasts ? "max-age=31536000" : "no-cache"},
                         {"Vary", "Accept-Encoding"},
                         {"Content-Security-Policy", std::string{wallet_content_policy}},
                         {"Referrer-Policy", "no-referrer"}}};
    if (head.if_none_match.value_or("").contains(file.tag)) {
        response.status = 304;
    } else if (!file.is_packed) {
        response.body = file.content;
    } else if (head.takes_gzip) {
        response.body = file.content;
        response.more_headers.emplace_back("Content-Encoding", "gzip");
    } else {
        response.body = system::unpacked(file.content);
    }
    return response;
}

}  // namespace bezant::serving
