// SPDX-License-Identifier: Apache-2.0
#include "club/club_reader.hpp"

#include <algorithm>

namespace bezant::light {

namespace {

constexpr Duration reader_rest = seconds(10);
/// Storing takes as long as the chain is, so it waits for so many blocks, or for an entry.
constexpr std::uint32_t unstored_blocks_max = 100;

}  // namespace

ClubReader::ClubReader(ClubIdentity club, ClubChain cached)
    : club_(std::move(club)), chain_(std::move(cached)), books_(club_, chain_) {
    treasury_.emplace(books_, RegisterKeys{}, DeviceRecords{});
    stored_ = {chain_.tip.height, treasury_->book().head};
}

BooksScope ClubReader::scope() const {
    const Register& book = treasury_->book();
    if (book.is_office(club_.own)) return BooksScope::everybody;
    const auto own = book.member_at.find(club_.own);
    const bool was_charged =
        own != book.member_at.end() && std::ranges::any_of(book.charges, [&](const auto& each) {
            return each.second.line.member == own->second;
        });
    return follows_dues_ || was_charged ? BooksScope::office : BooksScope::board;
}

/// Lets the chain follow as far as the fetched payments allow. If it needs more, this begins their
/// fetch, and returns false.
bool ClubReader::follow(BooksScope scope) {
    const ChainSource source = [&](std::span<const PublicKeyHash> owners, const BlockName& after,
                                   const BlockName& last) -> Result<FetchedPayments> {
        const Asked asked{{owners.begin(), owners.end()}, after.hash};
        if (const auto found = fetched_.find(asked); found != fetched_.end()) return found->second;
        const PaymentFetch& fetch = fetch_.emplace(asked, PaymentFetch{owners, after, last}).second;
        if (fetch.question()) return unexpected{Error{}};
        return std::exchange(fetch_, std::nullopt).value().second.result();
    };
    const std::pair before{chain_.revision, chain_.payments.size()};
    const auto followed = chain_.follow(club_, source, target_.value(), scope);
    // Only a stored row can be listed once it is undone, so a treasurer stores her own at once.
    if (before.first != chain_.revision ||
        (books_.book.is_office(club_.own) &&
         std::ranges::count(std::span{chain_.payments}.subspan(before.second), club_.own,
                            &ChainPayment::payer) > 0))
        stored_.second = {};
    if (before != std::pair{chain_.revision, chain_.payments.size()}) read_books();
    return followed.has_value();
}

void ClubReader::read_books() {
    books_.follow(chain_);
    treasury_.emplace(books_, RegisterKeys{}, DeviceRecords{});
}

// A payment that a server has left out would be missing from the cache for ever. So a reader that
// sees a sign of that begins anew, once, and asks another server first.
void ClubReader::advance() {
    is_whole_ = false;
    if (!follow(BooksScope::board)) return;
    register_at_ = target_;
    if (!follow(scope())) return;
    fetched_.clear();
    const bool has_gap = treasury_->book().has_unlinked_entry ||
                         (scope() > BooksScope::board && treasury_->books().has_gap);
    if (has_gap && !std::exchange(has_begun_anew_, true)) {
        resting_[server_] = {};
        stored_.second = {};
        chain_ = {.revision = chain_.revision + 1, .undone = books_.undone};
        read_books();
        register_at_.reset();
        return advance();
    }
    target_.reset();
    failure_.reset();
    is_whole_ = true;
    if (treasury_->book().head == stored_.second && chain_.tip.height >= stored_.first &&
        chain_.tip.height.value - stored_.first.value < unstored_blocks_max)
        return;
    stored_ = {chain_.tip.height, treasury_->book().head};
    has_changed_ = true;
}

std::optional<Outgoing> ClubReader::request(const BlockName& tip,
                                            std::span<const std::string> servers, Time now) {
    // A server that has never failed comes first, and then the one that has rested longest.
    const auto rest_of = [&](const std::string& url) {
        return resting_.contains(url) ? std::optional{resting_.at(url)} : std::nullopt;
    };
    const auto best = std::ranges::min_element(servers, {}, rest_of);
    if (is_open_ || best == servers.end() || rest_of(*best) > now) return std::nullopt;
    while (!fetch_ && !is_at(tip)) {
        target_ = target_.value_or(tip);
        advance();
    }
    if (!fetch_) return std::nullopt;
    is_open_ = true;
    server_ = *std::ranges::min_element(servers, {}, rest_of);
    return Outgoing{++request_, server_,
                    encoded(Request{club_.genesis, fetch_->second.question().value()})};
}

void ClubReader::answered(std::uint64_t request, ByteView reply, Time now) {
    if (request != request_ || !std::exchange(is_open_, false)) return;
    auto& [asked, fetch] = fetch_.value();
    if (const auto taken = fetch.take(reply, server_); !taken) {
        failure_ = taken.error();
        resting_[server_] = now + reader_rest;
        target_.reset();
        fetched_.clear();
        fetch_.reset();
    } else if (!fetch.question()) {
        fetched_[asked] = fetch.result();
        fetch_.reset();
    }
}

void ClubReader::wake() {
    resting_.clear();
    register_at_.reset();
    is_open_ = is_whole_ = false;
}

void ClubReader::follow_dues() { is_whole_ = std::exchange(follows_dues_, true) && is_whole_; }

}  // namespace bezant::light
