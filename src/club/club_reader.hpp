// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/payment_fetch.hpp"
#include "club/treasury.hpp"
#include "wallet/light/synchronizer.hpp"

namespace bezant::light {

/// Keeps a club's books at the tip of a light wallet that cannot wait for a reply, as in a browser.
/// It reads the register first, and then as much as the wallet's role needs: the dues of a member,
/// or all balances for the treasurer. Like a Synchronizer it owns no clock, socket or file.
///
/// A ChainUpdate says which payments are missing, and a PaymentFetch gets them from one server. A
/// fetch outlasts silence, so a lost reply costs only that reply. No server continues the fetch of
/// another, because it would then be blamed for the other's false pages.
class ClubReader {
public:
    /// Its requests have numbers from this one on, which a Synchronizer never reaches.
    static constexpr std::uint64_t first_request = std::uint64_t{1} << 40U;

    ClubReader(ClubIdentity club, ClubChain cached);
    ClubReader(const ClubReader&) = delete;
    ClubReader& operator=(const ClubReader&) = delete;
    ~ClubReader() = default;

    /// Returns the next request, unless one is open. `servers` have the wallet's chain up to `tip`.
    [[nodiscard]] std::optional<Outgoing> request(const BlockName& tip,
                                                  std::span<const std::string> servers, Time now);
    /// Takes a reply; no bytes stand for silence. `checked` is the wallet's present chain, whose
    /// headers then need not be fetched again.
    void answered(std::uint64_t request, ByteView reply, Time now,
                  const HeaderChain* checked = nullptr);
    /// Forgets the open request and all failures. The register then counts as unread.
    void wake();
    /// Follows the dues from now on, although the wallet's member has none.
    void follow_dues();

    /// Whether it has read the register since `wake`.
    [[nodiscard]] bool has_register() const { return register_at_.has_value(); }
    [[nodiscard]] bool has_register_at(const BlockName& tip) const { return register_at_ == tip; }
    /// Whether it has all of its scope up to this block.
    [[nodiscard]] bool is_at(const BlockName& tip) const { return is_whole_ && chain_.tip == tip; }
    /// Whether a request is open. If none is after `request`, waiting brings nothing new.
    [[nodiscard]] bool is_reading() const { return is_open_; }
    /// Says why the last server has failed, until one has not.
    [[nodiscard]] const std::optional<Error>& failure() const { return failure_; }

    [[nodiscard]] const ClubIdentity& club() const { return club_; }
    [[nodiscard]] const ClubChain& chain() const { return chain_; }
    /// Returns the books without names. They are valid until the next `request` or `answered`.
    [[nodiscard]] const Treasury& treasury() const { return *treasury_; }
    /// Returns whether the driver should store the chain again.
    [[nodiscard]] bool take_changed() { return std::exchange(has_changed_, false); }

private:
    [[nodiscard]] BooksScope scope() const;
    void plan();
    [[nodiscard]] bool lacks(BooksScope scope);
    void read_books();
    void finish_update();
    void fail(Error error, ByteView reply, Time now);
    void drop_query();

    ClubIdentity club_;
    ClubChain chain_;
    ClubBooks books_;
    std::optional<Treasury> treasury_;
    std::pair<std::uint64_t, std::size_t> booked_;  ///< the chain's revision and size in `books_`
    std::optional<BlockName> register_at_;  ///< up to which the register was read since `wake`
    std::optional<ChainUpdate> update_;     ///< keeps its last block while the tip moves on
    std::optional<PaymentQuery> query_;     ///< of that update
    std::map<std::string, PaymentFetch> fetches_;  ///< of that query, by server
    std::string server_;                           ///< that was asked last
    Time asked_at_;
    std::uint32_t losses_ = 0;             ///< replies in a row that were lost
    std::map<std::string, Time> resting_;  ///< servers that have failed, and until when
    std::optional<Error> failure_;
    std::uint64_t request_ = first_request;
    std::pair<Height, Hash256> stored_;  ///< the height of the stored chain, and its last entry
    bool is_open_ = false;
    bool is_whole_ = false;
    bool follows_dues_ = false;
    bool has_begun_anew_ = false;
    bool has_changed_ = false;
};

}  // namespace bezant::light
