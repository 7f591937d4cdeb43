// SPDX-License-Identifier: Apache-2.0
// A participant's own way to a verdict refuses every breach, whatever it knows of the payments.
#include <gtest/gtest.h>

#include <set>

#include "core/chain/local_chain.hpp"
#include "core/rules/reading.hpp"
#include "core/rules/sound_payment.hpp"
#include "tests/support/breaches.hpp"

namespace bezant::test::breaches {
namespace {

/// How the block's payments are known when its turn comes.
enum class Knowledge : std::uint8_t { none, from_the_pool, checked_together };
constexpr std::array all_knowledge{Knowledge::none, Knowledge::from_the_pool,
                                   Knowledge::checked_together};

/// A participant's chain on an archive with the history of a scene.
class Follower final : private PaymentChecks {
public:
    Follower(const Scene& scene, Knowledge knowledge)
        : archive_(scene.parameters, verifier_,
                   {.checks = knowledge == Knowledge::checked_together ? this : nullptr}) {
        for (const Block& block : std::span{Scene::history()}.subspan(1))
            CHECK(!offer(encoded(block)), "the history is valid");
        if (knowledge == Knowledge::from_the_pool) learn_payments(scene.block);
    }

    /// Returns the rule that these bytes break as a block.
    std::optional<Rejection> offer(ByteView bytes) {
        const auto block = read_block(bytes);
        if (!block) return block.error();
        if (const auto header = archive_.add_valid_header(block->header); !header)
            return header.error();
        const auto index = archive_.add_block(*block);
        if (!index) return index.error();
        if (const auto taken = chain_.accept_header(*index, from_unix_seconds(Scene::now)); !taken)
            return taken.error();
        const auto change = chain_.accept_body(*index);
        return change ? std::nullopt : std::optional{change.error()};
    }

    /// Returns how many of the block's payments are known to be sound.
    std::size_t sound(const Block& block) {
        return static_cast<std::size_t>(
            std::ranges::count_if(block.transactions, [&](const Transaction& transaction) {
                return archive_.transactions()[archive_.add_transaction(transaction)]
                    .fee.has_value();
            }));
    }

private:
    /// All coins that are known, as if none was spent: where a payment was valid once, the archive
    /// remembers that it is sound.
    class EveryCoin final : public IndexedCoins {
    public:
        explicit EveryCoin(const CoinTable& table) : table_(table) {}
        [[nodiscard]] CoinLookup at(CoinIndex coin) const override {
            const Output* output = table_.output(coin);
            if (output == nullptr) return {};
            return {CoinState::unspent, {.output = *output, .height = {}}};
        }

    private:
        const CoinTable& table_;
    };

    void learn_payments(const Block& block) {
        for (const Transaction& payment : block.transactions) {
            (void)archive_.check_payment_on(archive_.add_transaction(payment), Height{1'000},
                                            EveryCoin{archive_.coins()});
        }
    }

    void check_all(std::span<PaymentCheck> checks) override {
        PaymentBatch batch{archive_.parameters(), archive_.supply_max()};
        for (std::size_t i = 0; i < checks.size(); ++i)
            batch.add(i, *checks[i].payment, checks[i].spent);
        for (const auto& [position, fee] : batch.verify(verifier_)) checks[position].fee = fee;
    }

    DirectVerifier verifier_;
    Archive archive_;
    MostWorkFirstSeen choice_;
    LocalChain chain_{archive_, choice_};
};

TEST(EveryReasonInAnArchive, TheUnchangedBlockIsValid) {
    const Scene scene;
    for (const Knowledge knowledge : all_knowledge) {
        Follower follower{scene, knowledge};
        EXPECT_EQ(follower.offer(encoded(scene.block)), std::nullopt);
        EXPECT_EQ(follower.sound(scene.block), knowledge == Knowledge::none ? 0U : 3U);
    }
}

/// Offers the breaches that need more than a block on its parent. Returns the reasons given.
std::set<Reason> reasons_beyond_a_block(Knowledge knowledge) {
    Scene scene;
    Follower follower{scene, knowledge};
    std::set<Reason> given;
    const auto offer = [&](auto change) {
        Block block = scene.block;
        change(block);
        mine(block.header);
        given.insert(follower.offer(encoded(block)).value().reason);
        return block_hash(block.header);
    };
    offer([](Block& block) { block.header.previous = {}; });
    offer([](Block& block) { block.header.time += 7'201; });
    const BlockHash invalid = offer([](Block& block) {
        block.transactions.clear();
        commit(block);
    });
    offer([&](Block& block) {
        block.header.previous = invalid;
        ++block.header.time;
    });
    given.insert(follower.offer(Bytes{1}).value().reason);
    given.insert(read_transaction(Bytes{1}).error().reason);
    return given;
}

TEST(EveryReasonInAnArchive, IsRefusedWithPaymentsKnownBeforehandAndNot) {
    for (const Knowledge knowledge : all_knowledge) {
        SCOPED_TRACE(static_cast<int>(knowledge));
        std::set<Reason> given = reasons_beyond_a_block(knowledge);
        for (const Breach& breach : all_breaches()) {
            SCOPED_TRACE(to_text(breach.reason));
            Scene scene;
            breach.commit_it(scene);
            cover_up(scene, breach.reason);
            const auto rejection = Follower{scene, knowledge}.offer(encoded(scene.block));
            ASSERT_TRUE(rejection);
            EXPECT_EQ(to_text(*rejection), to_text(scene.check().error()));
            EXPECT_EQ(rejection->reason, breach.reason);
            given.insert(rejection->reason);
        }
        for (std::size_t i = 0; i < reason_count; ++i)
            EXPECT_TRUE(given.contains(static_cast<Reason>(i))) << to_text(static_cast<Reason>(i));
    }
}

}  // namespace
}  // namespace bezant::test::breaches
