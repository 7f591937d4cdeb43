// SPDX-License-Identifier: Apache-2.0
#include "club/payment_fetch.hpp"

#include <algorithm>

namespace bezant::light {

PaymentFetch::PaymentFetch(const PaymentQuery& query)
    : scan_(query.after.height < query.last.height ? query.owners : std::vector<PublicKeyHash>{},
            query.after.height, query.last),
      is_from_genesis_(query.after.height == Height{0}),
      reached_(query.after),
      is_other_chain_(query.after.height >= query.last.height && query.after != query.last) {}

std::optional<Question> PaymentFetch::question() const {
    if (!scan_.is_done()) return scan_.question();
    const Height last = scan_.last().height;
    if (is_other_chain_ || reached_.height >= last) return std::nullopt;
    return GetHeaders{reached_,
                      std::min<std::uint32_t>(last.value - reached_.height.value, headers_max)};
}

/// Returns false if the payments at this height have another block. Headers that miss the last
/// block show another branch, unless they began at the genesis block, which is on every branch.
bool PaymentFetch::reach(const BlockName& block) {
    reached_ = block;
    if (blocks_.contains(block.height) && blocks_.at(block.height) != block.hash) return false;
    if (block.height < scan_.last().height || block == scan_.last()) return true;
    is_other_chain_ = true;
    return !is_from_genesis_;
}

/// Whether the chain has both ends of the range, and the block of each payment. All are looked up
/// at one moment, because the wallet may change its branch between two pages.
bool PaymentFetch::is_on(const HeaderChain& checked) const {
    const auto is_checked = [&](const auto& each) {
        return checked.has({each.first, each.second});
    };
    return checked.has(reached_) && checked.has(scan_.last()) &&
           std::ranges::all_of(blocks_, is_checked);
}

bool PaymentFetch::take_page(Payments page, const HeaderChain* checked) {
    constexpr std::size_t payments_max = 2'000'000;
    for (ProvenPayment& each : page.payments) {
        const BlockHash block = block_hash(each.header);
        if (!scan_.take(each) || payments_.size() == payments_max ||
            blocks_.try_emplace(each.height, block).first->second != block)
            return false;
        if (each.proof.position == 0 || each.transaction.inputs.empty()) continue;
        payments_.emplace(Place{each.height, each.proof.position},
                          chain_payment(std::move(each.transaction), each.height,
                                        each.proof.position, each.header.time));
    }
    if (!page.is_complete && !page.payments.empty()) return true;
    scan_.end_batch();
    if (!scan_.is_done()) return true;
    if (checked != nullptr && is_on(*checked)) return reach(scan_.last());
    if (!is_from_genesis_) return true;
    // The genesis block is on every chain, so the headers may begin with the first payment.
    return reach(blocks_.empty() ? scan_.last()
                                 : BlockName{blocks_.begin()->first, blocks_.begin()->second});
}

bool PaymentFetch::take_headers(const Headers& page) {
    return std::ranges::all_of(page.headers, [&](const BlockHeader& header) {
        return reached_.height < scan_.last().height && header.previous == reached_.hash &&
               reach({next(reached_.height), block_hash(header)});
    });
}

Result<void> PaymentFetch::take(ByteView reply, const std::string& server,
                                const HeaderChain* checked) {
    auto read = reply_from_bytes(reply);
    const bool is_at_headers = read && scan_.is_done();
    auto* const page = read && !is_at_headers ? std::get_if<Payments>(&*read) : nullptr;
    const auto* const headers = is_at_headers ? std::get_if<Headers>(&*read) : nullptr;
    const auto* const refusal = is_at_headers ? std::get_if<Refusal>(&*read) : nullptr;
    bool is_true = false;
    if (page != nullptr) {
        is_true = take_page(std::move(*page), checked);
    } else if (headers != nullptr && !headers->headers.empty()) {
        is_true = take_headers(*headers);
    } else if (refusal != nullptr && refusal->why == Refusal::Why::not_on_chain) {
        is_true = is_other_chain_ = !is_from_genesis_;
    } else {
        return unexpected{environment_error(
            phrase("{server} does not tell the club's payments", {{"server", server}}),
            phrase("check that it runs, and try again"))};
    }
    has_begun_ = true;
    if (is_true) return {};
    return unexpected{
        as_kind(ErrorKind::check,
                input_error(phrase("{server} reports a payment that this wallet's chain lacks",
                                   {{"server", server}}),
                            phrase("try again; if this stays, use another server")))};
}

FetchedPayments PaymentFetch::result() && {
    if (is_other_chain_) return {.is_other_chain = true};
    FetchedPayments fetched;
    fetched.payments.reserve(payments_.size());
    for (auto& [place, each] : payments_) fetched.payments.push_back(std::move(each));
    return fetched;
}

}  // namespace bezant::light
