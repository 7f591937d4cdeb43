// SPDX-License-Identifier: Apache-2.0
#include "core/rules/server_notice.hpp"

#include <algorithm>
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

bool ServerNotice::fits(std::string_view url) {
    return url.size() <= url_bytes_max &&
           std::ranges::all_of(url, [](char each) { return each > ' ' && each <= '~'; });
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
