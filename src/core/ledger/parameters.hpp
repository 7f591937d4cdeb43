// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/base/amount.hpp"
#include "core/base/strong_integer.hpp"
#include "core/ledger/block.hpp"
#include "core/ledger/target.hpp"

namespace bezant {

/// How the target of the next block follows from the chain.
enum class TargetSchedule : std::uint8_t {
    fixed,     ///< always that of the genesis block
    asert,     ///< aserti3-2d, anchored at the genesis block
    retarget,  ///< Bitcoin's: it changes after each period of blocks, by the time that they took
    realtime,  ///< it eases while no block comes; chosen times defeat it
    bounded,   ///< for small networks: ASERT with a floor, in which a pause counts little
};

/// Whether the schedule adds up the gaps between blocks, whose times therefore never decrease.
[[nodiscard]] constexpr bool counts_gaps(TargetSchedule schedule) {
    return schedule == TargetSchedule::realtime || schedule == TargetSchedule::bounded;
}

/// Whether the hash of a block must prove its work.
enum class ProofOfWork : std::uint8_t {
    searched,  ///< yes: miners search for nonces
    sampled,   ///< no: simulations draw the times of blocks at random and ignore hashes
    none,      ///< no: the blocks are signed
};

/// The keys that sign blocks, in the order of their turns. Without rounds, the first one proposes.
using Signers = std::vector<PublicKey>;

/// A club's own money. A network that has one is signed, has no fees and two decimals, and knows
/// references (core/ledger/reference.hpp).
struct Currency {
    std::string title;  ///< of the club, such as "Chess Club"
    std::string unit;   ///< what people call 100,000,000 smallest units, such as "Pawn"

    friend bool operator==(const Currency&, const Currency&) = default;
};
/// With a currency, each amount is a multiple of this.
inline constexpr Amount hundredth{units_per_bezant / 100};

/// All settings in which the rules of two networks may differ. They are a value and passed as an
/// argument, so several networks can exist in one process.
struct Parameters {
    std::string name;
    std::string address_prefix;
    Block genesis;
    BlockHash genesis_hash;  ///< of genesis.header; signatures include it

    ProofOfWork proof_of_work = ProofOfWork::searched;
    TargetSchedule schedule = TargetSchedule::fixed;
    CompactTarget target_limit;                ///< the easiest target
    std::uint32_t block_interval_seconds = 0;  ///< the interval that the schedule aims for
    /// ASERT doubles or halves the target when blocks are this far off schedule. With the
    /// schedule `retarget` it is the planned length of a period.
    std::uint32_t half_life_seconds = 0;
    Amount initial_subsidy;
    std::uint32_t halving_interval = 0;   ///< blocks between halvings of the subsidy
    std::uint32_t coinbase_maturity = 0;  ///< blocks until a coinbase's coins can be spent
    std::uint32_t block_bytes_max = 0;
    std::uint32_t transaction_bytes_max = 0;
    /// A block's time may be this far ahead of a participant's clock.
    std::uint32_t future_seconds_max = 0;

    Signers signers{};  ///< those of the first epoch; none if blocks are mined
    std::optional<Currency> currency{};

    [[nodiscard]] bool is_signed() const { return !signers.empty(); }
    /// Whether the first signers take turns. A signed network needs no half life, so its greatest
    /// value says that: light wallets of release 50e74a1 would refuse a further field.
    [[nodiscard]] bool begins_with_rounds() const {
        return is_signed() && half_life_seconds == UINT32_MAX;
    }

    /// The target of the genesis block, from which every schedule starts.
    [[nodiscard]] CompactTarget first_target() const { return genesis.header.target; }

    friend bool operator==(const Parameters&, const Parameters&) = default;
};

/// Makes a network a signed one: without work, subsidy, waiting for fees, or a limit on times.
void set_signers(Parameters& parameters, Signers signers);
/// Lets the first signers of a signed network take turns. The genesis block must be made
/// afterwards.
inline void set_rounds(Parameters& parameters) { parameters.half_life_seconds = UINT32_MAX; }

/// Returns what the coinbase of a block at this height may claim in addition to the fees. It is
/// zero at height 0, whose allocation is part of the parameters. From height 1 on it is the initial
/// subsidy, halved (rounded down) after each `halving_interval` blocks.
[[nodiscard]] Amount subsidy_at(Height height, const Parameters& parameters);

/// Returns all money that can ever exist on the network: the genesis allocation and every subsidy.
/// Returns nothing if that needs more than 64 bits, which must be checked for parameters from
/// outside.
[[nodiscard]] std::optional<Amount> checked_maximum_supply(const Parameters& parameters);
/// Like checked_maximum_supply, for parameters that are known to be valid. No sum of money on the
/// network is larger.
[[nodiscard]] Amount maximum_supply(const Parameters& parameters);

/// Returns how much money exists in a chain of this height if every miner claims all that it may.
[[nodiscard]] Amount scheduled_supply(Height height, const Parameters& parameters);

/// Returns a genesis block that allocates these outputs. Its coinbase is not signed and its nonce
/// not searched: the block is valid because the parameters contain it.
[[nodiscard]] Block make_genesis(std::string_view network, std::uint32_t time, CompactTarget target,
                                 std::span<const Output> allocation);

/// Returns the parameters of a built-in network: "main", "test", "local" or "classroom". Returns
/// nothing for another name. `allocation` is added to the genesis block; main and test have none.
[[nodiscard]] std::optional<Parameters> built_in_parameters(
    std::string_view name, std::span<const Output> allocation = {});

}  // namespace bezant
