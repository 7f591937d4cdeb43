// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/club/wallet_server.hpp"

#include <algorithm>

#include "cli/client/web_client.hpp"
#include "cli/wallet/light/joining.hpp"

namespace bezant::cli {

/// Returns no bytes if the server is silent.
Bytes WalletServer::reply_to(light::Question question) const {
    WebClient client{light::reply_bytes_max};
    client.post(0, url_ + std::string{light::request_path},
                encoded(light::Request{genesis_, std::move(question)}));
    std::vector<WebClient::Ended> ended;
    while (ended.empty()) ended = client.wait(patience_with_only_server);
    return ended[0].reply.value_or(Bytes{});
}

unexpected<Error> WalletServer::no_answer() const {
    return unexpected{environment_error(url_ + " does not tell the club's payments",
                                        "check that it runs, and try again")};
}

unexpected<Error> WalletServer::false_answer() const {
    return unexpected{check_error(url_ + " reports a payment that this wallet's chain lacks",
                                  "try again; if this stays, use another server")};
}

Result<light::Redeemed> WalletServer::redeem(const Transaction& redemption) const {
    return light::redeemed_in(reply_to(light::Submit{redemption}), url_);
}

/// Checks that each payment is in the block of its header.
Result<void> WalletServer::fetch(light::GetPayments question, Proven& into) const {
    constexpr std::size_t payments_max = 2'000'000;
    for (bool is_complete = false; !is_complete;) {
        auto reply = light::reply_from_bytes(reply_to(question));
        auto* const page = reply ? std::get_if<light::Payments>(&*reply) : nullptr;
        if (page == nullptr) return no_answer();
        is_complete = page->is_complete || page->payments.empty();
        for (light::ProvenPayment& each : page->payments) {
            const light::Place place{each.height, each.proof.position};
            if (place < question.first || each.height > question.last.height ||
                into.size() == payments_max ||
                !proves(each.proof, full_transaction_id(each.transaction), each.header.merkle_root))
                return false_answer();
            question.first = {place.height, place.position + 1};
            into.emplace(place, std::move(each));
        }
    }
    return {};
}

/// Returns whether the server's headers lead from one block to the last, through the blocks of all
/// these payments. A light wallet keeps too few hashes to check them itself.
Result<bool> WalletServer::leads_to(BlockName from, const BlockName& last,
                                    const Proven& payments) const {
    auto unchecked = payments.begin();
    const auto passes = [&](const BlockName& block) {
        for (; unchecked != payments.end() && unchecked->first.height == block.height; ++unchecked)
            if (block_hash(unchecked->second.header) != block.hash) return false;
        return true;
    };
    if (!passes(from)) return false_answer();
    while (from.height < last.height) {
        const std::uint32_t count =
            std::min<std::uint32_t>(last.height.value - from.height.value, light::headers_max);
        const auto reply = light::reply_from_bytes(reply_to(light::GetHeaders{from, count}));
        const auto* const refusal = reply ? std::get_if<light::Refusal>(&*reply) : nullptr;
        if (refusal != nullptr && refusal->why == light::Refusal::Why::not_on_chain) return false;
        const auto* const page = reply ? std::get_if<light::Headers>(&*reply) : nullptr;
        if (page == nullptr || page->headers.empty()) return no_answer();
        for (const BlockHeader& header : page->headers) {
            if (header.previous != from.hash) return false_answer();
            from = {next(from.height), block_hash(header)};
            if (!passes(from)) return false_answer();
        }
    }
    return from == last;
}

Result<FetchedPayments> WalletServer::payments_of(std::span<const PublicKeyHash> owners,
                                                  const BlockName& after,
                                                  const BlockName& last) const {
    Proven proven;
    for (std::size_t at = 0; at < owners.size() && after.height < last.height;
         at += light::owners_max) {
        const auto part = owners.subspan(at, std::min(light::owners_max, owners.size() - at));
        if (auto done = fetch({{next(after.height), 0}, last, {part.begin(), part.end()}}, proven);
            !done)
            return unexpected{done.error()};
    }
    // The genesis block is on every chain, so from there the headers may begin with the first
    // payment.
    const bool is_whole = after.height == Height{0};
    if (is_whole && proven.empty()) return FetchedPayments{};
    const auto linked = leads_to(is_whole ? BlockName{proven.begin()->first.height,
                                                      block_hash(proven.begin()->second.header)}
                                          : after,
                                 last, proven);
    if (!linked) return unexpected{linked.error()};
    if (!*linked)
        return is_whole ? false_answer()
                        : Result<FetchedPayments>{FetchedPayments{.is_other_chain = true}};
    FetchedPayments fetched;
    for (auto& [place, each] : proven)
        if (place.position > 0 && !each.transaction.inputs.empty())
            fetched.payments.push_back(chain_payment(std::move(each.transaction), place.height,
                                                     place.position, each.header.time));
    return fetched;
}

}  // namespace bezant::cli
