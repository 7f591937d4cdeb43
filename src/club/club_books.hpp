// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/unordered/unordered_flat_map.hpp>

#include "club/club_chain.hpp"
#include "core/rules/coin_view.hpp"

namespace bezant {

/// A club's register and journal (docs/design/journal.md). They need no secret, and are a function
/// of the chain alone: any sequence of `follow` gives what one call on new books gives.
class ClubBooks {
public:
    /// A voucher of a treasurer, or of the reading wallet.
    struct Funding {
        OutPoint coin;
        Output output;
        OrderId id;
        PublicKeyHash issuer;
        bool is_official = false;             ///< see Register::is_official
        std::optional<PublicKeyHash> user{};  ///< to whom its coin has gone
        bool is_back = false;  ///< that is its issuer or a treasurer, and it has paid for nothing
    };

    /// Books all of a chain; see `follow`.
    ClubBooks(ClubIdentity identity, const ClubChain& chain);

    /// Catches up with a chain, which must then stay as it is while the books are read. New
    /// payments are appended. After a reorganisation, and after an entry that may change what
    /// earlier payments mean, it books all again, in linear time.
    void follow(const ClubChain& chain);

    /// Returns what an owner has. That is right only if she is followed.
    [[nodiscard]] Amount balance_of(const PublicKeyHash& owner) const {
        return balances_.contains(owner) ? amount_of(balances_.at(owner)) : Amount{};
    }
    /// Returns what treasurers have got under the topic of a request, also by bookings, oldest
    /// first.
    [[nodiscard]] std::vector<const JournalRow*> paid_for(const PaymentTopic& request) const;
    /// Returns what is booked for a member without a charge.
    [[nodiscard]] Amount paid_ahead_by(const MemberId& member) const {
        return ahead_.contains(member) ? amount_of(ahead_.at(member)) : Amount{};
    }
    /// Returns all that an address has got, also from the club, oldest first. It reads the journal.
    [[nodiscard]] std::vector<const JournalRow*> paid_to(const Address& address) const;
    /// Returns the row of an output; null if there is none. It reads the journal from its end.
    [[nodiscard]] const JournalRow* row_of(const OutPoint& coin) const;

    ClubIdentity club;
    std::span<const ChainPayment> payments;
    Register book;
    std::vector<JournalRow> journal;  ///< in the order of the chain
    std::vector<JournalRow> undone;   ///< those of ClubChain::undone that have not come back
    std::vector<Funding> vouchers;    ///< in the order of the chain
    /// A treasurer has spent a coin that these payments lack, so a server has left one out.
    bool has_gap = false;

private:
    [[nodiscard]] bool read_entries(std::span<const ChainPayment> news);
    void append(std::span<const ChainPayment> news);
    void add(const JournalRow& row);
    void add_payment(const ChainPayment& payment);
    void add_inputs(const ChainPayment& payment, JournalRow row);
    void add_output(const ChainPayment& payment, JournalRow row);
    void explain_income(const ChainPayment& payment, JournalRow& row);
    void match_refunds(std::size_t first_new);
    [[nodiscard]] Account wallet_of(const PublicKeyHash& owner, const OutPoint& coin) const;
    [[nodiscard]] MemberId member_with(const PublicKeyHash& owner) const;
    [[nodiscard]] std::multimap<ChainPlace, JournalRow> register_rows(ChainPlace first) const;

    std::uint64_t revision_ = 0;
    std::map<PublicKeyHash, Account> wallets_;
    std::map<PublicKeyHash, Cents> balances_;
    std::map<MemberId, Cents> ahead_;
    boost::unordered_flat_map<OutPoint, Cents, OutPointHasher> coins_;  ///< unspent, if known
    // These give positions in `vouchers` and in `journal`.
    std::map<OutPoint, std::size_t> voucher_at_;
    std::multimap<PaymentTopic, std::size_t> requests_;
    std::multimap<PaymentTopic, std::size_t> refunds_;
};

}  // namespace bezant
