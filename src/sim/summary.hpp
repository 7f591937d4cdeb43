// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <array>
#include <string_view>
#include "core/base/amount.hpp"
#include "core/base/strong_integer.hpp"
#include "core/base/time.hpp"
#include "core/ledger/identifiers.hpp"
#include "sim/deviations/deviation.hpp"
#include "sim/results/chain_figures.hpp"
#include "sim/results/sentence.hpp"
#include "sim/workload/order.hpp"

namespace bezant::sim {

/// A named count: how often something happened, summed over participants.
struct Count {
    std::string name;
    std::uint64_t count = 0;

    friend bool operator==(const Count&, const Count&) = default;
};

/// What happens in a step of an attack.
enum class StepKind : std::uint8_t {
    observation,     ///< of the network, or of a payment
    move,            ///< the attacker does something that has no kind of its own
    publication,     ///< of secret blocks
    refusal,         ///< by an honest participant
    delivery,        ///< the victim hands over the goods
    reorganisation,  ///< of the victim's chain
    end,             ///< the attacker gives up, or leaves
};
inline constexpr auto step_kind_names = std::to_array<std::string_view>(
    {"observation", "move", "publication", "refusal", "delivery", "reorganisation", "end"});

/// What an attack tried, and what happened.
struct AttackOutcome {
    std::string name;
    bool succeeded = false;
    Sentence detail;  ///< one or two plain sentences, with the numbers
    struct Step {
        Duration at;  ///< since the start
        Sentence what;
        StepKind kind = StepKind::observation;
    };
    std::vector<Step> story;            ///< what happened, step by step, for people
    std::optional<double> theory_odds;  ///< probability of success by theory, if there is one
    struct Figure {
        std::string name;     ///< for programs: "revenue_share"
        std::string meaning;  ///< for people; empty if the table of measures has words for the name
        double value = 0;
        std::optional<double> theory;  ///< the value that theory predicts, if there is one
    };
    std::vector<Figure> figures{};  ///< measured results
    /// A payment for which the victim handed over goods, and which the attacker took back.
    struct Loss {
        std::uint32_t victim = 0;
        Amount amount;
    };
    std::optional<Loss> loss{};
    /// The assumption of the attack's theory that did not hold in this run: "it assumes …, but …".
    /// Then no member has a value by theory. It is empty otherwise.
    Sentence no_theory{};
    std::vector<Deviation> deviations{};  ///< those that only the attack can find
};

/// How compact blocks were received, between participants with a pool of payments. Bytes are those
/// of messages.
struct CompactBlocks {
    std::uint64_t arrived = 0;  ///< compact blocks received, duplicates included
    /// Compact blocks that were the first copy of their block. Their receiver reconstructs the
    /// block.
    std::uint64_t first = 0;
    /// Compact blocks whose receiver lacked some payments and requested them.
    std::uint64_t incomplete = 0;
    std::uint64_t fetched_whole = 0;  ///< full blocks fetched after reconstruction failed
    std::uint64_t missing = 0;        ///< payments requested
    std::uint64_t bytes = 0;          ///< size of `arrived`
    std::uint64_t missing_bytes = 0;  ///< size of the answers to these requests
    /// Size that the full blocks would have had for which these answers came.
    std::uint64_t incomplete_whole_bytes = 0;
    std::uint64_t first_bytes = 0;        ///< size of `first`
    std::uint64_t first_whole_bytes = 0;  ///< size that `first` would have had as full blocks

    /// The share of first copies that lacked payments.
    [[nodiscard]] double failure_share() const { return ratio(incomplete, first); }
    /// The share of such a block, in bytes, that was sent afterwards.
    [[nodiscard]] double missing_share() const {
        return ratio(missing_bytes, incomplete_whole_bytes);
    }
    [[nodiscard]] double missing_mean() const { return ratio(missing, incomplete); }
    [[nodiscard]] double bytes_mean() const { return ratio(first_bytes, first); }
    [[nodiscard]] double whole_bytes_mean() const { return ratio(first_whole_bytes, first); }

    friend bool operator==(const CompactBlocks&, const CompactBlocks&) = default;
};

/// The results of a run; docs/output.md explains each field.
struct Summary {
    std::string scenario;
    std::uint64_t seed = 0;
    std::string digest;  ///< only of a simulation
    std::uint32_t participants = 0;
    Duration virtual_time;
    std::uint64_t events = 0;

    struct Blocks {
        std::uint64_t mined = 0;
        std::uint64_t main_chain = 0;  ///< without genesis
        std::uint64_t stale = 0;       ///< valid, but not on the main chain
        std::uint64_t invalid = 0;     ///< refused, or built on a refused block

        [[nodiscard]] double stale_share() const { return ratio(stale, mined); }
    } blocks;

    struct Transactions {  ///< payments; coinbases are not counted
        std::uint64_t created = 0;
        std::uint64_t confirmed = 0;
        /// Payments that can never be confirmed: all refused them, or a conflicting one won.
        std::uint64_t rejected = 0;
        std::uint64_t pending = 0;
    } transactions;

    struct Agreement {
        std::uint32_t tips = 0;  ///< different tips among running participants; 1 means agreement
        Height height;           ///< the common tip's
        BlockHash tip;
        /// Signers have certified two blocks of one height. Participants stop when they see both,
        /// each on its own tip.
        bool is_halted = false;
    } agreement;

    struct Ledger {
        Amount allocated;  ///< by the genesis block
        Amount issued;     ///< allocated and mined, by the count that the rules keep
        Amount balances;   ///< sum of the balances of all wallets, and of all coins of other owners
        Amount coins;      ///< sum of all unspent coins of the best chain, added one by one
        std::uint64_t coin_count = 0;  ///< unspent coins of the best chain
        Amount fees;                   ///< all fees paid
        std::vector<Amount> by_participant;
        bool balanced = false;  ///< issued, balances and coins are equal
    } ledger;

    struct Propagation {  ///< from the mining of a main-chain block to its acceptance by each other
        std::uint64_t samples = 0;
        Duration p50;
        Duration p90;
        Duration p99;
        struct Point {
            std::uint32_t share_ppm = 0;  ///< of the samples
            Duration within;              ///< what they do not exceed
        };
        std::vector<Point> curve;  ///< rising, for drawing; not in the JSON
        // The arrivals that are left out
        std::uint64_t offline = 0;  ///< the participant, or the only holder, was off meanwhile
        std::uint64_t unobserved =
            0;                      ///< at an attacker, or of a block that was secret for very long
        std::uint64_t warm_up = 0;  ///< only of payments: it was made in the warm-up
    } propagation;

    /// From the making of each payment until each other participant has it, in its mempool or its
    /// chain. Arrivals are `offline` if the participant has started since, and `unobserved` if they
    /// never happened. JSON: `payment_propagation.{samples,p50_ms,p90_ms,p99_ms}` and
    /// `payment_propagation.left_out.{offline,unobserved,warm_up}`.
    Propagation payment_propagation;

    /// The payments in the window from the end of the warm-up to the end of the load. JSON:
    /// `throughput.{window_seconds,offered_per_second,confirmed_per_second}`.
    struct Throughput {
        Duration window;              ///< 0 if the load ended within the warm-up
        std::uint64_t offered = 0;    ///< payments that were made
        std::uint64_t confirmed = 0;  ///< payments that entered the main chain, whenever made

        /// The rates are empty without a window.
        [[nodiscard]] std::optional<double> offered_per_second() const { return rate(offered); }
        [[nodiscard]] std::optional<double> confirmed_per_second() const { return rate(confirmed); }

    private:
        [[nodiscard]] std::optional<double> rate(std::uint64_t count) const {
            if (window <= Duration{}) return std::nullopt;
            return static_cast<double>(count) * 1e6 / static_cast<double>(window.microseconds);
        }
    } throughput;

    /// From the making of each payment to the publication of its block, or to the certificate of a
    /// signed one, by Kaplan and Meier.
    struct Confirmation {
        std::uint64_t samples = 0;
        Duration mean;
        Duration p50;
        Duration p90;
        Duration p99;
        std::uint64_t censored = 0;  ///< payments that are not confirmed at the end
        std::uint64_t refused = 0;   ///< left out: invalid on the main chain, or never in a mempool
        /// The estimated share of payments that wait longer than the longest time in the run. The
        /// mean, and each quantile among these payments, is then only a lower bound.
        double beyond = 0;
        /// Left out: made in the warm-up. JSON: `confirmation.left_out.warm_up` and
        /// `finality.left_out.warm_up`.
        std::uint64_t warm_up = 0;

        /// Whether the quantile of this share is only a lower bound. The mean is one if that of 1
        /// is.
        [[nodiscard]] bool is_bound(double share) const { return beyond > 1 - share + 1e-9; }
    } confirmation;

    /// A block is final at a participant once that has its certificate, or enough confirmations.
    struct Finality {
        /// From the making of each payment until its block of the main chain is final at the first
        /// honest participant.
        Confirmation times;
        std::optional<std::uint32_t> confirmations;  ///< empty: a certificate makes a block final
        /// Payments that were final at an honest participant, and later left its chain or were not
        /// on the main chain.
        std::uint64_t undone = 0;
        std::uint64_t lost = 0;  ///< those of them that are not on the main chain at the end
    } finality;

    /// Spans of time in which a payment waits, and the main chain confirms none.
    struct Stalls {
        std::uint64_t count = 0;          ///< of those that last `finality.stall_min` or more
        Duration total;                   ///< of the same
        std::optional<Duration> longest;  ///< of all; empty without payments
    } stalls;

    ChainFigures chain;

    std::vector<Count> rejections;     ///< by reason
    std::vector<Count> dropped_peers;  ///< by misconduct
    std::vector<Count> messages;       ///< delivered, by kind
    std::uint64_t message_bytes = 0;
    std::vector<Count> bytes_by_kind;             ///< of the same messages
    std::optional<CompactBlocks> compact_blocks;  ///< if they are in use
    std::uint64_t checker_steps = 0;              ///< checks made; a check that fails ends the run
    std::vector<Count> votes{};                   ///< signed in rounds, by kind
    std::optional<AttackOutcome> attack;
    std::vector<Deviation> deviations;  ///< from what was asked for, those of the attack included
    /// Whether all miners had their first hash rates all the time, and no link failed.
    bool was_undisturbed = true;
    std::vector<OrderResult> refused_orders{};  ///< in the order of their results
};

}  // namespace bezant::sim
