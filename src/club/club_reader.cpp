// SPDX-License-Identifier: Apache-2.0
// Fetches a club's payments for a browser, one request at a time: first the register,
// then what the wallet's role needs (BooksScope). `chain_` caches them, and `books_` derives
// register and journal from them. A server that fails rests for 10 s.
#include "club/club_reader.hpp"

#include <algorithm>

namespace bezant::light {

namespace {

constexpr Duration reader_rest = seconds(10);
/// A server rests after so many lost replies in a row.
constexpr std::uint32_t losses_max = 3;
/// A request that fails sooner has not held the owner up.
constexpr Duration quick_failure_max = seconds(2);
/// Storing takes as long as the chain is, so it waits for so many blocks, or for an entry.
constexpr std::uint32_t unstored_blocks_max = 100;

}  // namespace

ClubReader::ClubReader(ClubIdentity club, ClubChain cached)
    : club_(std::move(club)), chain_(std::move(cached)), books_(club_, chain_) {
    treasury_.emplace(books_, RegisterKeys{}, DeviceRecords{});
    booked_ = {chain_.revision, chain_.payments.size()};
    stored_ = {chain_.tip.height, treasury_->club_register().head};
}

BooksScope ClubReader::scope() const {
    const Register& book = treasury_->club_register();
    if (book.is_office(club_.own)) return BooksScope::everybody;
    const auto own = book.member_at.find(club_.own);
    const bool was_charged =
        own != book.member_at.end() && std::ranges::any_of(book.charges, [&](const auto& each) {
            return each.second.line.member == own->second;
        });
    return follows_dues_ || was_charged ? BooksScope::office : BooksScope::board;
}

/// Sets the next query, or ends the update. The register comes first, because it gives the scope.
void ClubReader::plan() {
    is_whole_ = false;
    if (lacks(BooksScope::board)) return;
    register_at_ = update_.value().last();
    if (!lacks(scope())) finish_update();
}

/// Sets the next query of a scope, and returns whether there is one.
bool ClubReader::lacks(BooksScope scope) {
    ChainUpdate& update = update_.value();
    // A chain of only the genesis block has no payments to ask for.
    while ((query_ = update.next_query(scope)) && query_->last.height == Height{0})
        std::ignore = update.take(*query_, {});
    read_books();
    return query_.has_value();
}

/// Lets the books follow the chain. It must run after each change, because they point into it.
void ClubReader::read_books() {
    const auto before = std::exchange(booked_, {chain_.revision, chain_.payments.size()});
    if (before == booked_) return;
    // Only a stored row can be listed once it is undone, so a treasurer stores her own at once.
    if (before.first != chain_.revision ||
        (books_.book.is_office(club_.own) &&
         std::ranges::count(std::span{chain_.payments}.subspan(before.second), club_.own,
                            &ChainPayment::payer) > 0))
        stored_.second = {};
    books_.follow(chain_);
    treasury_.emplace(books_, RegisterKeys{}, DeviceRecords{});
}

// A payment that a server has left out would be missing from the cache for ever. So a reader that
// sees a sign of that begins anew, once, and asks another server first.
void ClubReader::finish_update() {
    update_.reset();
    const bool has_gap = treasury_->club_register().has_unlinked_entry ||
                         (scope() > BooksScope::board && treasury_->books().has_gap);
    if (has_gap && !std::exchange(has_begun_anew_, true)) {
        resting_[server_] = {};
        chain_ = {.revision = chain_.revision + 1, .undone = books_.undone};
        register_at_.reset();
        return read_books();
    }
    failure_.reset();
    is_whole_ = true;
    if (treasury_->club_register().head == stored_.second && chain_.tip.height >= stored_.first &&
        chain_.tip.height.value - stored_.first.value < unstored_blocks_max)
        return;
    stored_ = {chain_.tip.height, treasury_->club_register().head};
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
    while (!query_ && (update_ || !is_at(tip))) {
        if (!update_) update_.emplace(club_, chain_, tip);
        plan();
    }
    if (!query_) return std::nullopt;
    const bool goes_on = fetches_.contains(server_) && rest_of(server_) <= now &&
                         std::ranges::count(servers, server_) > 0;
    if (!goes_on) server_ = *std::ranges::min_element(servers, {}, rest_of);
    is_open_ = true;
    asked_at_ = now;
    const PaymentFetch& fetch = fetches_.try_emplace(server_, *query_).first->second;
    return Outgoing{++request_, server_, encoded(Request{club_.genesis, fetch.question().value()})};
}

void ClubReader::answered(std::uint64_t request, ByteView reply, Time now,
                          const HeaderChain* checked) {
    if (request != request_ || !std::exchange(is_open_, false)) return;
    PaymentFetch& fetch = fetches_.at(server_);
    if (auto taken = fetch.take(reply, server_, checked); !taken)
        return fail(taken.error(), reply, now);
    losses_ = 0;
    if (fetch.question()) return;
    if (auto taken = update_.value().take(query_.value(), std::move(fetch).result()); !taken)
        return fail(taken.error(), reply, now);
    drop_query();
    read_books();
}

// A lost reply is asked for again at once, unless a server hangs from the start: the owner may be
// waiting to pay. After a refusal or a lie the update ends, because its last block may be stale.
void ClubReader::fail(Error error, ByteView reply, Time now) {
    const auto read = reply_from_bytes(reply);
    if (!read && ++losses_ < losses_max &&
        (fetches_.at(server_).has_begun() || now - asked_at_ < quick_failure_max))
        return;
    losses_ = 0;
    failure_ = std::move(error);
    resting_[server_] = now + reader_rest;
    const auto* const refusal = read ? std::get_if<Refusal>(&*read) : nullptr;
    if (!read || (refusal != nullptr && is_transient(problem_with(*refusal)))) return;
    drop_query();
    update_.reset();
}

void ClubReader::drop_query() {
    query_.reset();
    fetches_.clear();
}

void ClubReader::wake() {
    resting_.clear();
    register_at_.reset();
    is_open_ = is_whole_ = false;
}

void ClubReader::follow_dues() { is_whole_ = std::exchange(follows_dues_, true) && is_whole_; }

}  // namespace bezant::light
