// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <variant>
#include <vector>

#include "core/chain/fact_index.hpp"
#include "sim/results/sentence.hpp"
#include "sim/scenario.hpp"

namespace bezant::sim {

/// Where an order is written: in one of the scenario's tables, or in a program's own workload.
enum class OrderSource : std::uint8_t { round, action, fault, program };

/// Something that the user has ordered: a payment, a block, a fault or a repair.
struct Order {
    OrderSource source{};
    std::size_t table = 0;  ///< among the tables of its source, from 0
    std::variant<Action, Fault> what;
};

/// Why an order was not carried out.
enum class OrderRefusal : std::uint8_t {
    insufficient_funds,
    refused_by_mempool,
    invalid_amount,
    offline,
    payee_offline,
    attacker,  ///< it follows its own plan
    no_hash_rate,
    signed_network,
    already_mining,
    no_such_link,
    nothing_to_change,  ///< the network is already as the fault or repair would leave it
};

/// What came of an order. Every order that is due in a run has exactly one result.
struct OrderResult {
    Order order;
    std::optional<OrderRefusal> refusal{};      ///< nothing if it was carried out
    TransactionIndex payment = no_transaction;  ///< the one that was made
    BlockIndex block = no_block;                ///< the one that was mined

    /// The money of a payer who had too little.
    struct Funds {
        Amount spendable{};
        Amount unconfirmed{};  ///< from payments of others that wait for a block
        Amount immature{};     ///< rewards that are too new
    };
    std::optional<Funds> funds{};
};

/// Returns the orders of a round: its payments in their order, without the order to mine.
[[nodiscard]] std::vector<Order> payments_of_round(const Round& round, std::size_t table);

/// Returns the order to mine of a round that names its miner.
[[nodiscard]] Order mining_of_round(const Round& round, std::size_t table);

/// Whether an order is one to pay, with the wallet or past it.
[[nodiscard]] bool is_payment(const Order& order);

/// These return names for programs. That of an order's kind is its `kind` in a scenario.
[[nodiscard]] std::string_view to_text(OrderSource source);
[[nodiscard]] std::string_view to_text(OrderRefusal refusal);
[[nodiscard]] std::string_view kind_of(const Order& order);

/// Names the money that cannot be spent yet, each part after a semicolon. Empty if there is none.
[[nodiscard]] std::string text_of_locked(const OrderResult::Funds& funds);

/// Says what came of an order, without a full stop.
[[nodiscard]] Sentence result_text(const OrderResult& result);

/// Says what a refused order asked for, and why it was refused, without a full stop.
[[nodiscard]] Sentence refusal_text(const OrderResult& refused);

/// Says where an order is written: "in round 2" or "at 5.00 s". Empty for a program's.
[[nodiscard]] std::string place_of(const Order& order);

}  // namespace bezant::sim
