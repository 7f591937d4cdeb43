// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "tests/support/scene.hpp"

namespace bezant::test::breaches {

// One case for each rule: a block that breaks only this rule, and that an attacker has mined again
// to obey all others.

using Position = std::optional<std::uint32_t>;
using Deed = std::function<void(Scene&)>;

struct Breach {
    Reason reason;
    Deed commit_it;
    Position transaction{};
    Position input{};
    std::string got{};
    std::string expected{};
};

/// Completes the block as a miner would, so that it breaks no other rule.
inline void cover_up(Scene& s, Reason reason) {
    if (reason > Reason::merkle_root_mismatch) {
        if (s.coinbase().is_coinbase()) sign_coinbase(s.block, s.miner, s.parameters);
        commit(s.block);
    }
    if (reason != Reason::insufficient_work && target_from_compact(s.block.header.target))
        s.mine_again();
}

inline void shrink_block_limit(Scene& s) {
    s.parameters.block_bytes_max = static_cast<std::uint32_t>(encoded_size(s.block) - 1);
}
inline void shrink_transaction_limit(Scene& s) {
    s.parameters.transaction_bytes_max = static_cast<std::uint32_t>(encoded_size(s.payment(3)) - 1);
}
inline void fail_to_mine(Scene& s) {
    const auto target = *target_from_compact(s.block.header.target);
    while (meets_target(block_hash(s.block.header), target)) ++s.block.header.nonce;
}
inline Deed aim_at(std::uint32_t target) {
    return [target](Scene& s) { s.block.header.target = CompactTarget{target}; };
}
inline Spend with_index(Spend coin, std::uint32_t index) {
    coin.outpoint.index = index;
    return coin;
}
inline Spend claimed_by(Spend coin, const Person& thief) {
    coin.owner = &thief;
    return coin;
}

inline const std::vector<Breach> breaches_of_blocks{
    {Reason::oversized_block, shrink_block_limit},
    {Reason::unknown_block_version, [](Scene& s) { s.block.header.version = 2; }, {}, {}, "2", "1"},
    {Reason::malformed_target,
     aim_at(0x20800000),
     {},
     {},
     "20800000",
     "the canonical form of a positive number"},
    {Reason::insufficient_work, fail_to_mine},
    {Reason::wrong_target, aim_at(0x207ffffe), {}, {}, "207ffffe", "207fffff"},
    {Reason::time_too_early,
     [](Scene& s) { s.block.header.time = s.parent.median_time_past; },
     {},
     {},
     "1799999950",
     "above 1799999950"},
    {Reason::merkle_root_mismatch, [](Scene& s) { s.block.header.merkle_root.bytes[0] ^= 1; }},
    {Reason::missing_coinbase,
     [](Scene& s) { s.block.transactions.erase(s.block.transactions.begin()); }, 0},
    {Reason::extra_coinbase, [](Scene& s) { s.block.transactions.push_back(s.coinbase()); }, 4},
    {Reason::coinbase_wrong_height,
     [](Scene& s) { s.coinbase().lock_height = Height{22}; },
     0,
     {},
     "height 22",
     "height 21"},
    {Reason::coinbase_bad_signature,
     [](Scene& s) { s.coinbase().inputs.front().public_key = s.carol.public_key; }, 0},
    {Reason::coinbase_overclaims,
     [](Scene& s) { ++s.coinbase().outputs.front().amount.value; },
     0,
     {},
     "10.60000001 BZT",
     "at most 10.60 BZT"},
};

inline const std::vector<Breach> breaches_of_formats{
    {Reason::oversized_transaction, shrink_transaction_limit, 3},
    {Reason::unknown_transaction_version,
     [](Scene& s) { s.payment(1).version = 2; },
     1,
     {},
     "2",
     "1"},
    {Reason::no_inputs, [](Scene& s) { s.only({s.pay({}, {{bezants(1), s.bob.owner}})}); }, 1},
    {Reason::no_outputs, [](Scene& s) { s.only({s.pay({s.alices_coin}, {})}); }, 1},
    {Reason::zero_output,
     [](Scene& s) {
         s.only({s.pay({s.alices_coin}, {{bezants(1), s.bob.owner}, {{}, s.bob.owner}})});
     },
     1, 1},
    {Reason::amount_overflow,
     [](Scene& s) {
         const Amount all = maximum_supply(s.parameters);
         s.only({s.pay({s.alices_coin}, {{all, s.bob.owner}, {Amount{1}, s.bob.owner}})});
     },
     1, 1, "0.00000001 BZT on top of 21000149.8635 BZT", "at most 21000149.8635 BZT in all"},
    {Reason::duplicate_input,
     [](Scene& s) {
         s.only({s.pay({s.bobs_coin, s.alices_coin, s.bobs_coin}, {{bezants(200), s.bob.owner}})});
     },
     1, 2},
    {Reason::unexpected_coinbase,
     [](Scene& s) {
         s.only({s.pay({s.alices_coin, with_index(s.bobs_coin, coinbase_output_index)},
                       {{bezants(100), s.bob.owner}})});
     },
     1, 1},
};

inline const std::vector<Breach> breaches_on_coins{
    {Reason::locked,
     [](Scene& s) { s.only({s.pay({s.alices_coin}, {{bezants(100), s.bob.owner}}, Height{22})}); },
     1,
     {},
     "a block of height 21",
     "height 22 or above"},
    {Reason::unknown_coin,
     [](Scene& s) {
         s.only(
             {s.pay({s.bobs_coin, with_index(s.alices_coin, 8)}, {{bezants(150), s.bob.owner}})});
     },
     1, 1},
    {Reason::coin_already_spent,
     [](Scene& s) { s.only({s.pay({s.bobs_coin, s.spent_coin}, {{bezants(57), s.bob.owner}})}); },
     1, 1},
    {Reason::immature_coinbase,
     [](Scene& s) {
         s.only({s.pay({s.mature_coinbase, s.immature_coinbase}, {{bezants(20), s.bob.owner}})});
     },
     1, 1, "a block of height 21", "height 22 or above"},
    {Reason::wrong_owner,
     [](Scene& s) {
         s.only({s.pay({s.bobs_coin, claimed_by(s.alices_coin, s.bob)},
                       {{bezants(150), s.bob.owner}})});
     },
     1, 1},
    {Reason::bad_signature, [](Scene& s) { s.payment(3).inputs[1].signature.bytes[40] ^= 1; }, 3,
     1},
    {Reason::outputs_exceed_inputs,
     [](Scene& s) {
         s.only({s.pay({s.alices_coin},
                       {{bezants(60), s.bob.owner}, {Scene::units("40.00000001"), s.bob.owner}})});
     },
     1,
     {},
     "100.00000001 BZT",
     "at most 100.00 BZT"},
};

inline std::vector<Breach> all_breaches() {
    std::vector<Breach> all = breaches_of_blocks;
    for (const auto* more : {&breaches_of_formats, &breaches_on_coins})
        all.insert(all.end(), more->begin(), more->end());
    return all;
}

}  // namespace bezant::test::breaches
