// SPDX-License-Identifier: Apache-2.0
#include "node/serving/wallet_site.hpp"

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

}  // namespace

WalletSite::WalletSite(const WalletFiles& files) {
    for (const auto& [name, packed] : files) {
        const Hash256 hash = sha256(as_bytes(packed));
        files_[name] = {.packed = packed, .tag = '"' + to_hex(hash.view().first(12)) + '"'};
    }
}

system::HttpResponse WalletSite::answer(std::string_view path,
                                        const system::RequestHead& head) const {
    if (files_.empty() && path == "/") {
        return {.status = 404,
                .body =
                    "This node has no wallet for browsers. In a terminal, give its address to "
                    "'bezant wallet' with --server.\n"};
    }
    const auto found = path.starts_with('/')
                           ? files_.find(path == "/" ? wallet_page_name : path.substr(1))
                           : files_.end();
    if (found == files_.end()) return {.status = 404, .body = "this port serves only wallets\n"};
    const File& file = found->second;
    system::HttpResponse response{
        .content_type = system::content_type_of_file(found->first),
        .more_headers = {{"ETag", "W/" + file.tag},  // weak, since packed and unpacked share it
                         {"Cache-Control", "no-cache"},
                         {"Vary", "Accept-Encoding"},
                         {"Content-Security-Policy", std::string{wallet_content_policy}},
                         {"Referrer-Policy", "no-referrer"}}};
    if (head.if_none_match.value_or("").contains(file.tag)) {
        response.status = 304;
    } else if (head.takes_gzip) {
        response.body = file.packed;
        response.more_headers.emplace_back("Content-Encoding", "gzip");
    } else {
        response.body = system::unpacked(file.packed);
    }
    return response;
}

}  // namespace bezant::serving
