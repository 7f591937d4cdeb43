// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/treasury.hpp"

namespace bezant {

/// What a treasurer asks for at the desk (docs/design/desk.md).
struct DeskOrder {
    enum class Kind : std::uint8_t {
        add,       ///< a member called `text`, with `card`
        replace,   ///< her wallet, by `card`
        confirm,   ///< that `card`, which has used her voucher, is her wallet
        lose,      ///< her wallet
        rename,    ///< her to `text`
        leave,     ///< she leaves the club
        top_up,    ///< she has given `amount` in cash
        expense,   ///< she gets `amount` for `text`
        refund,    ///< `sale` goes back
        cash,      ///< `amount` goes into the cash box, for `text` or as a member's dues
        charge,    ///< the members owe `amount` for the run `text`
        withdraw,  ///< the unpaid dues of the run `text`, of these members or of all
        bar,       ///< the bar is called `text`, and has `card`
        price,     ///< the drink `text` costs `amount`; with 0 it is no longer sold
        hand_over  ///< to `successor`; without one, it only passes on a former treasurer's money
    };

    Kind kind{};
    std::vector<MemberId> members{};
    std::string text{};
    Cents amount = 0;
    PublicKeyHash card{};
    OutPoint sale{};
    std::optional<PublicKey> successor{};
    std::string key{};  ///< is drawn at random; money moves once for each
    /// The last entry of the register when the treasurer was told what the order does. An order
    /// enters nothing after another one, so a stale order cannot overrule a later decision.
    std::optional<Hash256> head{};
};

/// What is left of an order.
struct DeskStep {
    enum class Kind : std::uint8_t {
        done,
        wait,   ///< a payment of the treasurer is pending; nothing is decided before it is final
        pay,    ///< sign `payment`
        enter,  ///< the same; its id is then the order's `head`
        merge   ///< merge coins, because one payment cannot spend them all
    };

    Kind kind{};
    SendOrder payment{.outputs = {}, .fee = {}};
    std::vector<Phrase> says{};      ///< sentences on what the order will do
    std::vector<Phrase> warnings{};  ///< sentences on why the treasurer may not want that
};

/// What the desk knows. The books have BooksScope::everybody and the wallet's current keys, and are
/// at the tip of its statement.
struct DeskFacts {
    const Treasury& treasury;
    const WalletStatement& statement;
    const SecretBytes<64>& seed;
    RunFacts run;
    std::size_t coins = 0;  ///< of the wallet
};

/// Returns the next step of an order. It follows from the chain alone, so an order may be repeated
/// at any time and on any device. The caller makes the payment, waits until that is final, and asks
/// again.
[[nodiscard]] Result<DeskStep> next_desk_step(const DeskOrder& order, const DeskFacts& facts);

}  // namespace bezant
