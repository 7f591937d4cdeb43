// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/club/voucher_server.hpp"

#include <algorithm>

#include "cli/client/web_client.hpp"
#include "cli/wallet/light/joining.hpp"

namespace bezant::cli {

/// Returns no bytes if the server is silent.
Bytes VoucherServer::reply_to(light::Question question) const {
    WebClient client{light::reply_bytes_max};
    client.post(0, url_ + std::string{light::request_path},
                encoded(light::Request{genesis_, std::move(question)}));
    std::vector<WebClient::Ended> ended;
    while (ended.empty()) ended = client.wait(patience_with_only_server);
    return ended[0].reply.value_or(Bytes{});
}

template <class Reply>
Result<Reply> VoucherServer::ask(light::Question question) const {
    auto reply = light::reply_from_bytes(reply_to(std::move(question)));
    if (auto* const wanted = reply ? std::get_if<Reply>(&*reply) : nullptr)
        return std::move(*wanted);
    return unexpected{environment_error(url_ + " does not say what has become of the vouchers",
                                        "check that it runs, and try again")};
}

unexpected<Error> VoucherServer::false_answer() const {
    return unexpected{
        check_error(url_ + " reports a use of a voucher that this wallet's chain lacks",
                    "try again; if this stays, use another server")};
}

Result<light::Redeemed> VoucherServer::redeem(const Transaction& redemption) const {
    return light::redeemed_in(reply_to(light::Submit{redemption}), url_);
}

Result<std::vector<light::ProvenPayment>> VoucherServer::payments_of(
    std::span<const PublicKeyHash> owners) const {
    constexpr std::size_t payments_max = 100'000;
    const auto tip = wallet_.known_block_from(Height{UINT32_MAX});
    if (!tip) return unexpected{tip.error()};
    std::vector<light::ProvenPayment> all;
    for (std::size_t at = 0; at < owners.size() && tip->height > Height{0};
         at += light::owners_max) {
        const auto part = owners.subspan(at, std::min(light::owners_max, owners.size() - at));
        light::GetPayments question{{Height{1}, 0}, *tip, {part.begin(), part.end()}};
        for (bool is_complete = false; !is_complete;) {
            auto page = ask<light::Payments>(question);
            if (!page) return unexpected{page.error()};
            is_complete = page->is_complete || page->payments.empty();
            for (light::ProvenPayment& each : page->payments) {
                const light::Place place{each.height, each.proof.position};
                if (place < question.first || all.size() == payments_max) return false_answer();
                question.first = {place.height, place.position + 1};
                all.push_back(std::move(each));
            }
        }
    }
    return all;
}

// A light wallet keeps few hashes, so headers must lead from the payment's block to a known one.
Result<void> VoucherServer::check(const light::ProvenPayment& payment) const {
    if (!proves(payment.proof, full_transaction_id(payment.transaction),
                payment.header.merkle_root))
        return false_answer();
    const auto known = wallet_.known_block_from(payment.height);
    if (!known) return unexpected{known.error()};
    light::BlockName at{payment.height, block_hash(payment.header)};
    while (at.height < known->height) {
        const auto reply =
            ask<light::Headers>(light::GetHeaders{at, known->height.value - at.height.value});
        if (!reply) return unexpected{reply.error()};
        if (reply->headers.empty()) return false_answer();
        for (const BlockHeader& header : reply->headers) {
            if (header.previous != at.hash) return false_answer();
            at = {next(at.height), block_hash(header)};
        }
    }
    if (at != *known) return false_answer();
    return {};
}

}  // namespace bezant::cli
