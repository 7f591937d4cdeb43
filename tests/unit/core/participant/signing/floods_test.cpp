// SPDX-License-Identifier: Apache-2.0
// Free payments are bounded, and a flood keeps no guest out.
#include "core/mempool/block_template.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/core/mempool/currency.hpp"
#include "tests/unit/core/participant/signing/twins.hpp"

namespace bezant::test {
namespace {

const Person flooder{"flooder"};
const Person guest{"guest"};

/// Takes all signatures as valid, because a day has thousands of blocks.
class Trusting final : public DirectVerifier {
public:
    bool is_valid(const PublicKey& /*key*/, const Hash256& /*message*/,
                  const Signature& /*signature*/) override {
        return true;
    }
};

/// One signer, who proposes all that its gate lets pass, a member with 20.00, and a guest
/// with 10.00.
struct Flood {
    explicit Flood(std::uint64_t seed)
        : random(seed),
          archive(network_with_currency({{bezants(20), flooder.owner}, {bezants(10), guest.owner}}),
                  verifier),
          coins{coin_of(archive.parameters().genesis.transactions.front(), 0, flooder)},
          of_guest(coin_of(archive.parameters().genesis.transactions.front(), 1, guest)) {}

    /// Offers a payment of these coins to their owner, in so many parts with references.
    Transaction offer(std::span<const Spend> spends, std::uint64_t parts) {
        Transaction payment;
        std::uint64_t sum = 0;
        for (const Spend& each : spends) {
            payment.inputs.push_back({each.outpoint, each.owner->public_key, {}});
            sum += each.coin.amount.value / hundredth.value;
        }
        parts = std::min(parts, sum);
        for (std::uint64_t i = 0; i < parts; ++i) {
            payment.outputs.insert(payment.outputs.end(),
                                   {{hundredths(sum / parts + (i == 0 ? sum % parts : 0)),
                                     spends.front().owner->owner},
                                    reference(++ids)});
        }
        EXPECT_TRUE(pool.add(archive.add_transaction(payment), chain.tip()));
        return payment;
    }

    /// The member spends all her coins whose payments are confirmed.
    void flood(std::uint64_t inputs_max, std::uint64_t parts_max) {
        const auto confirmed = std::ranges::partition(coins, [&](const Spend& each) {
            return pool.find(each.outpoint.transaction).has_value();
        });
        const std::vector<Spend> free{confirmed.begin(), confirmed.end()};
        coins.erase(confirmed.begin(), confirmed.end());
        for (std::span left{free}; !left.empty();) {
            const std::size_t count =
                std::min<std::size_t>(left.size(), 1 + random.below(inputs_max));
            const Transaction payment = offer(left.first(count), 1 + random.below(parts_max));
            left = left.subspan(count);
            const TransactionId id = transaction_id(payment);
            for (std::uint32_t i = 0; i < payment.outputs.size(); i += 2)
                coins.push_back({{id, i}, payment.outputs[i], &flooder});
        }
    }

    /// Makes a block if anything passes. Otherwise it waits for the gate, but not beyond `end`.
    void step(Time end) {
        const FloodGate::Verdict verdict = gate.judge(pool, chain.tip(), 1, now);
        if (verdict.passing.empty()) {
            now = std::min(end, verdict.next.value_or(end));
            return;
        }
        const Block block = make_block_template(archive, pool, chain.tip(), club_member(0).key, {},
                                                Time{}, {.only = &verdict.passing});
        const BlockIndex index = archive.add_block(block).value();
        gate.pay_for(index, 1, now);
        ASSERT_TRUE(chain.accept_header(index, now));
        pool.follow(chain.accept_body(index).value());
        gate.note_block(index, now);
        for (const Transaction& each : std::span{block.transactions}.subspan(1))
            if (each.inputs.front().public_key == flooder.public_key)
                weight += disk_weight_of(each);
    }

    Random random;
    Trusting verifier;
    Archive archive;
    LocalChain chain{archive};
    Mempool pool{archive, {}};
    Time now = from_unix_seconds(1'800'000'000);
    FloodGate gate{archive, now};
    std::vector<Spend> coins;
    Spend of_guest;
    std::uint64_t ids = 0;
    std::uint64_t weight = 0;  ///< of the member's confirmed payments
};

// The blocks claim the year 1970, so the member begins with coins of the greatest age.
TEST(Floods, ADayAddsAtMostTwentyMegabytesAndKeepsNoGuestOut) {
    const std::vector<std::pair<std::uint64_t, std::uint64_t>> shapes{{1, 1}, {8, 4}, {500, 300}};
    for (std::uint64_t seed = 0; seed < seeds_to_try(3) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        Flood day{seed};
        const auto [inputs_max, parts_max] = shapes[seed % shapes.size()];
        const auto flood_for = [&, inputs = inputs_max, parts = parts_max](Duration span) {
            for (const Time end = day.now + span; day.now < end && !HasFailure(); day.step(end))
                day.flood(inputs, parts);
        };
        for (int hour = 0; hour < 24; ++hour) {
            flood_for(seconds(3'400));
            // The guest pays twice. The second time she has had her coin for a minute.
            for (int time = 0; time < 2; ++time) {
                const Transaction paid = day.offer({&day.of_guest, 1}, 1);
                day.step(day.now);
                EXPECT_FALSE(day.pool.find(transaction_id(paid)));
                day.of_guest = coin_of(paid, 0, guest);
                flood_for(seconds(time == 0 ? 60 : 140));
            }
        }
        EXPECT_LE(day.weight, 20'000'000U);
        EXPECT_GT(day.weight, 4'000'000U) << "the member is slowed, and not stopped";
    }
}

TEST(Floods, ADueChildCarriesNoHeldParentAndUndonePaymentsPass) {
    Flood club{1};
    while (club.pool.size() == 0 ||
           !club.gate.judge(club.pool, club.chain.tip(), 1, club.now).passing.empty()) {
        club.step(club.now);
        club.flood(500, 100);
    }
    const std::vector<Spend> both{club.of_guest, club.coins.back()};
    const TransactionId child = transaction_id(club.offer(both, 1));
    EXPECT_FALSE(club.gate.judge(club.pool, club.chain.tip(), 1, club.now)
                     .passing.contains(club.pool.find(child).value()));

    const std::size_t held = club.pool.size();
    const TipChange undone = club.chain.move_to(genesis_index);
    club.gate.note_undone(undone);
    club.pool.follow(undone);
    EXPECT_GE(club.gate.judge(club.pool, genesis_index, 1, club.now).passing.size(),
              club.pool.size() - held);
}

TEST(Floods, AClockThatIsSetBackKeepsNoGuestOut) {
    Flood club{1};
    club.of_guest = coin_of(club.offer({&club.of_guest, 1}, 1), 0, guest);
    club.step(club.now);
    club.now = club.now - seconds(86'400);
    club.offer({&club.of_guest, 1}, 1);
    EXPECT_FALSE(club.gate.judge(club.pool, club.chain.tip(), 1, club.now).has_due);
    EXPECT_TRUE(club.gate.judge(club.pool, club.chain.tip(), 1, club.now + seconds(60)).has_due);
}

class FloodedClub : public testing::TestWithParam<std::vector<std::size_t>> {};

TEST_P(FloodedClub, AHeldPaymentIsNoStopAndBecomesFinalByItself) {
    const Parameters rules =
        network_with_currency({{bezants(2), flooder.owner}}, keys_of_members(GetParam()));
    Twins club{rules, 7, {0, 1, 2, 3, 4}};
    club.heal();
    Spend coin = coin_of(rules.genesis.transactions.front(), 0, flooder);
    Twins::Machine& server = club.machines.back();
    const auto submit = [&](const Transaction& payment) {
        club.give(server, PaymentSubmitted{server.archive.add_transaction(payment)});
    };
    // Payments of 200 outputs use up the budget, until one must wait.
    for (int round = 0; round < 12 && club.waited < seconds(60); ++round) {
        const Transaction split = make_payment(
            {&coin, 1}, std::vector<Output>(200, {hundredths(1), flooder.owner}), rules);
        std::vector<Spend> parts;
        for (std::uint32_t i = 0; i < 200; ++i)
            parts.push_back({{transaction_id(split), i}, split.outputs[i], &flooder});
        const Transaction joined = make_payment(parts, {{bezants(2), flooder.owner}}, rules);
        coin = coin_of(joined, 0, flooder);
        for (const Transaction& payment : {split, joined}) {
            submit(payment);
            for (bool is_idle = false; !is_idle;) {
                is_idle = club.run(1);
                for (const Twins::Machine& each : club.machines)
                    ASSERT_FALSE(each.signing().is_late(club.now));
            }
            ASSERT_EQ(server.participant->mempool().size(), 0U);
        }
    }
    EXPECT_GE(club.waited, seconds(60));
    EXPECT_TRUE(club.do_all_agree());
    EXPECT_EQ(club.blames, 0U);
}

INSTANTIATE_TEST_SUITE_P(Signers, FloodedClub,
                         testing::Values(std::vector<std::size_t>{0},
                                         std::vector<std::size_t>{0, 1, 2, 3}));

}  // namespace
}  // namespace bezant::test
