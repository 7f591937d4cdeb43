// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/treasury.hpp"

namespace bezant {

/// A row of the sheet with which a club moves in.
struct Newcomer {
    std::string name;
    Cents balance = 0;  ///< her credit, or less than 0 her debt
    std::optional<Amount> rate{};
    PublicKeyHash card{};  ///< that was printed for her; zeros for none
};

/// What a treasurer asks for, at the desk or in the terminal (docs/design/desk.md).
struct ClubOrder {
    enum class Kind : std::uint8_t {
        add,        ///< a member called `text`, with a blank `card`
        replace,    ///< her wallet, by a blank `card`
        confirm,    ///< that `card`, which has used her voucher, is her wallet
        lose,       ///< her wallet
        rename,     ///< her to `text`
        leave,      ///< she leaves the club
        top_up,     ///< she has given `amount` in cash
        expense,    ///< she gets `amount` for `text`
        refund,     ///< `amount` of `sale` has gone back in all; with 0, all of it. Any wallet may
        cash_out,   ///< the payer of `sale`, who must be the member if there is one, gets cash
        book,       ///< `amount` as `booking` on `day`, for `text`; less than 0 reverses one
        tick_off,   ///< the members have paid their `rates`, the rest of the run `text`, as
                    ///< `booking`, on `day`
        cancel,     ///< the booking `cancelled` was wrong
        move_in,    ///< the `people` get their cards, rates and opening balances
        charge,     ///< the members owe `amount`, or each her own of `rates`, for the run `text`
        withdraw,   ///< `request`; or the dues of the run `text`, of the member or of all
        bar,        ///< the bar is called `text`, and has `card`, to which all drinks move
        price,      ///< the drink `text` costs `amount`; with 0 it is no longer sold
        hand_over,  ///< to `successor`; without one, it only passes on a former treasurer's money
        zone,       ///< the club's days are those of the time zone `text`
        address,    ///< the wallet `card` is that of `text`; see Treasury::name_address
        sign,       ///< the bar is called `text`, and has the wallet `card`, which has made `sign`
    };

    Kind kind{};
    std::vector<MemberId> members{};
    std::string name{};  ///< in place of `members`; the register may lack her
    std::string text{};
    Cents amount = 0;
    std::vector<Amount> rates{};  ///< in the order of `members`; 0 exempts her
    bool keeps_rates = false;     ///< the charge is not to become the members' rate
    RowKind booking{};
    std::uint16_t day = 0;  ///< see BookingRecord
    MemberId cancelled{};
    std::vector<Newcomer> people{};
    PublicKeyHash card{};
    bool is_misused = false;  ///< `card` is not the wallet of the member for whom it is proposed
    OutPoint sale{};
    Address request{};
    std::optional<SignRecord> sign{};
    std::optional<PublicKey> successor{};
    /// Money moves once for each key. With a random one, an equal order of the last hour is a
    /// doubt.
    std::string key{};
    /// The last entry of the register when the treasurer was told what the order does. An order
    /// enters nothing after another one, so a stale order cannot overrule a later decision.
    std::optional<Hash256> head{};

    /// Returns the wallet whose address the treasurer should compare; zeros if there is none.
    [[nodiscard]] PublicKeyHash party() const {
        return successor ? public_key_hash(*successor) : card;
    }
};

/// What is left of an order.
struct OrderStep {
    enum class Kind : std::uint8_t {
        done,
        pay,      ///< the `payouts`; nothing follows
        enter,    ///< the same, but the payment's id is then the order's `head`
        merge,    ///< merge coins, because one payment cannot spend them all
        pass_on,  ///< pay all money to the treasurer; nothing follows
    };

    Kind kind{};
    std::vector<Payout> payouts{};
    std::vector<Phrase> says{};  ///< sentences on what the order will do
    std::vector<Warning> warnings{};
    std::optional<SinglePayout> single{};  ///< of a top-up, an expense or a refund, also if done
};

/// The label of the payment of a step `pass_on`.
inline constexpr const char* handover_label = "Handover";

/// What a wallet knows. A treasurer's books have BooksScope::everybody and her current keys, and
/// are at the tip of the statement.
struct OrderFacts {
    const Treasury& treasury;
    const WalletStatement& statement;
    const SecretBytes<64>* seed = nullptr;  ///< only a handover needs it
    RunFacts run;
    std::size_t coins = 0;  ///< of the wallet
};

/// Returns the id of the booking that cancels this one.
[[nodiscard]] MemberId id_of_cancellation(const MemberId& booking);

/// Returns the next step of an order. It follows from the chain alone, so an order may be repeated
/// at any time and on any device. The caller makes the payment, waits until that is final, and asks
/// again. It fails while an entry of the wallet is pending.
[[nodiscard]] Result<OrderStep> next_step(const ClubOrder& order, const OrderFacts& facts);

}  // namespace bezant
