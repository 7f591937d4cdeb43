// SPDX-License-Identifier: Apache-2.0
#include "club/payment_fetch.hpp"

#include <algorithm>

namespace bezant::light {

PaymentFetch::PaymentFetch(std::span<const PublicKeyHash> owners, const BlockName& after,
                           const BlockName& last)
    : after_(after), last_(last), first_{next(after.height), 0}, reached_(after) {
    if (after.height < last.height) owners_.assign(owners.begin(), owners.end());
    is_other_chain_ = after.height >= last.height && after != last;
}

std::optional<Question> PaymentFetch::question() const {
    if (!owners_.empty()) {
        const auto part = std::span{owners_}.last(std::min(owners_max, owners_.size()));
        return GetPayments{first_, last_, {part.begin(), part.end()}};
    }
    if (is_other_chain_ || reached_.height >= last_.height) return std::nullopt;
    return GetHeaders{
        reached_, std::min<std::uint32_t>(last_.height.value - reached_.height.value, headers_max)};
}

/// Returns false unless the block is that of all payments at its height, and of `last_`.
bool PaymentFetch::reach(const BlockName& block) {
    reached_ = block;
    for (auto each = proven_.lower_bound({block.height, 0});
         each != proven_.end() && each->first.height == block.height; ++each)
        if (block_hash(each->second.header) != block.hash) return false;
    if (block.height < last_.height || block == last_) return true;
    is_other_chain_ = true;
    return after_.height > Height{0};
}

bool PaymentFetch::take_page(Payments page) {
    constexpr std::size_t payments_max = 2'000'000;
    for (ProvenPayment& each : page.payments) {
        const Place place{each.height, each.proof.position};
        if (place < first_ || each.height > last_.height || proven_.size() == payments_max ||
            !proves(each.proof, full_transaction_id(each.transaction), each.header.merkle_root))
            return false;
        first_ = {place.height, place.position + 1};
        proven_.emplace(place, std::move(each));
    }
    if (!page.is_complete && !page.payments.empty()) return true;
    owners_.resize(owners_.size() - std::min(owners_max, owners_.size()));
    first_ = {next(after_.height), 0};
    if (!owners_.empty() || after_.height > Height{0}) return true;
    // The genesis block is on every chain, so the headers may begin with the first payment.
    return reach(proven_.empty() ? last_
                                 : BlockName{proven_.begin()->first.height,
                                             block_hash(proven_.begin()->second.header)});
}

bool PaymentFetch::take_headers(const Headers& page) {
    return std::ranges::all_of(page.headers, [&](const BlockHeader& header) {
        return reached_.height < last_.height && header.previous == reached_.hash &&
               reach({next(reached_.height), block_hash(header)});
    });
}

Result<void> PaymentFetch::take(ByteView reply, const std::string& server) {
    auto read = reply_from_bytes(reply);
    const bool is_at_headers = read && owners_.empty();
    auto* const page = read && !is_at_headers ? std::get_if<Payments>(&*read) : nullptr;
    const auto* const headers = is_at_headers ? std::get_if<Headers>(&*read) : nullptr;
    const auto* const refusal = is_at_headers ? std::get_if<Refusal>(&*read) : nullptr;
    bool is_true = false;
    if (page != nullptr) {
        is_true = take_page(std::move(*page));
    } else if (headers != nullptr && !headers->headers.empty()) {
        is_true = take_headers(*headers);
    } else if (refusal != nullptr && refusal->why == Refusal::Why::not_on_chain) {
        is_true = is_other_chain_ = after_.height > Height{0};
    } else {
        return unexpected{environment_error(
            phrase("{server} does not tell the club's payments", {{"server", server}}),
            phrase("check that it runs, and try again"))};
    }
    if (is_true) return {};
    return unexpected{
        as_kind(ErrorKind::check,
                input_error(phrase("{server} reports a payment that this wallet's chain lacks",
                                   {{"server", server}}),
                            phrase("try again; if this stays, use another server")))};
}

FetchedPayments PaymentFetch::result() const {
    FetchedPayments fetched{.is_other_chain = is_other_chain_};
    for (const auto& [place, each] : proven_)
        if (!is_other_chain_ && place.position > 0 && !each.transaction.inputs.empty())
            fetched.payments.push_back(
                chain_payment(each.transaction, place.height, place.position, each.header.time));
    return fetched;
}

}  // namespace bezant::light
