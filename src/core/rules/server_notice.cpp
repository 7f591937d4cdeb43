// SPDX-License-Identifier: Apache-2.0
#include "core/rules/server_notice.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace bezant {

namespace {

Hash256 message_of_notice(const ServerNotice& notice, const BlockHash& genesis) {
    Bytes bytes;
    Encoder out{bytes};
    out.fields(genesis, notice.number);
    out.text(notice.url);
    return tagged_hash("bezant/server", bytes);
}

/// The private ranges are those of RFC 1918, RFC 3927 and RFC 6598.
UrlReach reach_of_ipv4(std::string_view host) {
    std::array<unsigned, 2> parts{};
    for (unsigned& part : parts) {
        std::from_chars(host.data(), host.data() + host.size(), part);
        host.remove_prefix(host.find('.') + 1);
    }
    const auto [first, second] = parts;
    if (first == 127) return UrlReach::machine;
    const bool is_private = first == 10 || (first == 172 && second / 16 == 1) ||
                            (first == 192 && second == 168) || (first == 169 && second == 254) ||
                            (first == 100 && second / 64 == 1);
    return is_private ? UrlReach::network : UrlReach::internet;
}

}  // namespace

ServerNotice ServerNotice::signed_by(const Signer& key, const BlockHash& genesis,
                                     std::uint64_t number, std::string url) {
    ServerNotice notice{key.public_key(), number, std::move(url)};
    notice.signature = key.sign(message_of_notice(notice, genesis).view());
    return notice;
}

bool ServerNotice::is_valid(const BlockHash& genesis) const {
    return verify(key, message_of_notice(*this, genesis).view(), signature);
}

ServerId ServerNotice::id() const {
    const Hash256 hash =
        tagged_hasher("bezant/server-id").update(key.view()).update(as_bytes(url)).finish();
    return Decoder{hash.view()}.u64("id");
}

bool ServerNotice::fits(std::string_view url) {
    return url.size() <= url_bytes_max &&
           std::ranges::all_of(url, [](char each) { return each > ' ' && each <= '~'; });
}

std::string_view host_of_url(std::string_view url) {
    if (const std::size_t scheme_end = url.find("://"); scheme_end != std::string_view::npos)
        url.remove_prefix(scheme_end + 3);
    return url.substr(0, url.starts_with('[') ? url.find(']') + 1 : url.find_first_of(":/"));
}

UrlReach reach_of_url(std::string_view url) {
    const std::string_view host = host_of_url(url);
    if (host == "localhost" || host == "[::1]") return UrlReach::machine;
    // Public IPv6 addresses are in 2000::/3 (RFC 4291, section 2.4).
    if (host.starts_with('['))
        return host.find(':') == 5 && (host[1] == '2' || host[1] == '3') ? UrlReach::internet
                                                                         : UrlReach::network;
    if (!host.contains('.')) return UrlReach::network;
    if (host.find_first_not_of("0123456789.") == std::string_view::npos) return reach_of_ipv4(host);
    constexpr std::array endings{".local", ".lan", ".internal", ".home.arpa"};
    return std::ranges::any_of(endings, [&](const char* each) { return host.ends_with(each); })
               ? UrlReach::network
               : UrlReach::internet;
}

bool has_tls(std::string_view url) { return url.starts_with("https:"); }

bool may_ask_from(std::string_view page, std::string_view server) {
    return (has_tls(server) || !has_tls(page)) && reach_of_url(server) >= reach_of_url(page);
}

void encode(Encoder& out, const ServerNotice& notice) {
    out.fields(notice.key, notice.number);
    out.text(notice.url);
    out.fields(notice.signature);
}

ServerNotice decode_server_notice(Decoder& in) {
    ServerNotice notice{in.fixed<PublicKey>("key"), in.u64("number"),
                        in.text(ServerNotice::url_bytes_max, "url")};
    if (!ServerNotice::fits(notice.url)) in.fail(DecodeReason::bad_value, "url");
    notice.signature = in.fixed<Signature>("signature");
    return notice;
}

}  // namespace bezant
