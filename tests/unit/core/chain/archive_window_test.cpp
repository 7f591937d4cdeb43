// SPDX-License-Identifier: Apache-2.0
// Compares an archive with a storage with the ledgers of a builder. Its verdicts must be the same,
// whatever it forgot and whenever it was restarted.
#include <gtest/gtest.h>

#include <array>
#include <set>

#include "core/chain/archive.hpp"
#include "core/chain/local_chain.hpp"
#include "core/chain/tip_coins.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/core/chain/late.hpp"
#include "tests/unit/core/chain/shared_archive.hpp"

namespace bezant {
namespace {

using test::ChainBuilder;
using test::CountingVerifier;

/// A storage that reads blocks of the builder, and the coins after one of them.
class BuilderStorage final : public StoredFacts {
public:
    explicit BuilderStorage(const ChainBuilder& builder) : builder_(builder) {}

    void store(std::size_t block) { stored_.insert(block); }
    void move_to(std::size_t tip) { tip_ = tip; }
    [[nodiscard]] std::size_t tip() const { return tip_; }
    [[nodiscard]] const std::set<std::size_t>& blocks() const { return stored_; }

    [[nodiscard]] int coins_sought() const { return coins_sought_; }

    [[nodiscard]] std::optional<Coin> coin(const OutPoint& outpoint) const override {
        ++coins_sought_;
        const CoinLookup found = builder_[tip_].coins.find(outpoint);
        return found.state == CoinState::unspent ? std::optional{found.coin} : std::nullopt;
    }
    [[nodiscard]] std::optional<Block> block(const BlockHash& hash) const override {
        const auto number = find(hash);
        return number ? std::optional{builder_[*number].block} : std::nullopt;
    }
    [[nodiscard]] std::optional<std::vector<SpentCoin>> spent_by(
        const BlockHash& hash) const override {
        const auto number = find(hash);
        if (!number || !builder_.is_ancestor(*number, tip_)) return std::nullopt;
        return builder_[*number].effect.spent;
    }
    void each_coin(const std::function<bool(const OutPoint&, const Coin&)>&) const override {
        ADD_FAILURE() << "validation reads single coins";
    }

private:
    [[nodiscard]] std::optional<std::size_t> find(const BlockHash& hash) const {
        for (const std::size_t number : stored_)
            if (builder_[number].hash == hash) return number;
        return std::nullopt;
    }

    const ChainBuilder& builder_;
    std::set<std::size_t> stored_{0};
    std::size_t tip_ = 0;
    mutable int coins_sought_ = 0;
};

/// The archive of a node, which stores valid blocks and follows the chain with most work.
class Deployed {
public:
    explicit Deployed(const ChainBuilder& builder) : builder_(builder), storage_(builder) {
        start();
    }

    [[nodiscard]] Archive& archive() { return *archive_; }
    [[nodiscard]] BlockIndex index(std::size_t block) const {
        return *archive_->blocks().find(builder_[block].hash);
    }
    [[nodiscard]] std::size_t tip() const { return storage_.tip(); }
    /// How many coins the archive has looked up in the storage.
    [[nodiscard]] int coins_sought() const { return storage_.coins_sought(); }

    /// Adds a block whose parent is known, and checks it.
    const Rejection* judge(std::size_t block) {
        return archive_->validate_block(*archive_->add_block(builder_[block].block));
    }
    /// Stores a valid block.
    void store(std::size_t block) {
        storage_.store(block);
        archive_->note_stored(index(block));
        if (builder_[block].work > builder_[storage_.tip()].work) {
            storage_.move_to(block);
            archive_->note_stored_tip(index(block));
        }
    }
    const Rejection* take(std::size_t block) {
        const Rejection* violation = judge(block);
        if (violation == nullptr) store(block);
        return violation;
    }

    void forget(Height height) {
        HeldFacts held;
        held.hold_all(held_payments_);
        archive_->forget_buried(height, held);
    }

    /// Adds a transaction that is held for some time.
    TransactionIndex hear_of(const Transaction& transaction) {
        const TransactionIndex heard = archive_->add_transaction(transaction);
        if (held_payments_.size() >= 3) held_payments_.erase(held_payments_.begin());
        held_payments_.push_back(heard);
        return heard;
    }
    [[nodiscard]] const std::vector<TransactionIndex>& held() const { return held_payments_; }

    /// Loads a random stored block, as if a peer had requested it.
    void serve(Random& random) {
        const auto block =
            std::ranges::next(storage_.blocks().begin(),
                              static_cast<std::ptrdiff_t>(random.below(storage_.blocks().size())));
        archive_->load(index(*block));
        ASSERT_EQ(archive_->assemble(index(*block)), builder_[*block].block);
    }

    void restart() {
        held_payments_.clear();
        start();
    }

private:
    void start() {
        archive_.reset();
        archive_.emplace(builder_.parameters(), verifier_, Archive::Backing{.stored = &storage_});
        for (const std::size_t block : storage_.blocks()) {
            if (block == 0) continue;  // genesis comes with the parameters
            const BlockEffect& effect = builder_[block].effect;
            archive_->recall(builder_[block].block.header,
                             {.fees = effect.fees,
                              .issued = effect.issued,
                              .destroyed = effect.destroyed,
                              .supply = builder_[block].coins.unspent_sum()});
        }
        archive_->resume_above(index(storage_.tip()));
    }

    const ChainBuilder& builder_;
    BuilderStorage storage_;
    CountingVerifier verifier_;
    std::optional<Archive> archive_;
    std::vector<TransactionIndex> held_payments_;
};

/// A spent coin may be forgotten, and is then unknown.
Reason without_memory(Reason reason) {
    return reason == Reason::coin_already_spent ? Reason::unknown_coin : reason;
}

void expect_same_verdict(const ChainBuilder& builder, std::size_t block, const Rejection* got) {
    ASSERT_EQ(got == nullptr, builder[block].is_valid());
    if (got != nullptr && builder[block].violation && builder[block].root == block) {
        ASSERT_EQ(without_memory(got->reason), without_memory(builder[block].violation->reason));
    }
}

void expect_coins_after_tip(const ChainBuilder& builder, Deployed& node) {
    const auto coins = node.archive().coins_at(node.index(node.tip()));
    const CoinTable& table = node.archive().coins();
    for (const auto& [outpoint, expected] : builder[node.tip()].coins.all()) {
        const auto index = table.find(outpoint);
        if (!index) continue;
        const CoinLookup got = coins.at(*index);
        ASSERT_EQ(got.state == CoinState::unspent, expected.state == CoinState::unspent);
        if (got.state == CoinState::unspent) {
            ASSERT_EQ(got.coin, expected.coin);
        }
    }
}

/// Expects that coins refer only to known transactions that touch them, since indices are reused.
void expect_own_transactions(const Archive& archive) {
    const auto touches = [&](TransactionIndex index, auto coins_of, CoinIndex coin) {
        return index == no_transaction ||
               (archive.transactions().is_known(index) &&
                std::ranges::count(archive.transactions()[index].*coins_of, coin) != 0);
    };
    for (std::uint32_t i = 0; i < archive.coins().size(); ++i) {
        const CoinIndex coin{i};
        if (!archive.coins().is_in_use(coin)) continue;
        ASSERT_TRUE(touches(archive.coins().transaction(coin), &TransactionFact::creates, coin));
        ASSERT_TRUE(
            touches(archive.coins().spending_transaction(coin), &TransactionFact::spends, coin));
    }
}

/// Picks a new block whose parent is known, perhaps far below the tip.
std::optional<std::size_t> pick_block(const ChainBuilder& builder, Random& random,
                                      const std::vector<bool>& here) {
    std::vector<std::size_t> ready;
    for (std::size_t block = 1; block < builder.size(); ++block)
        if (!here[block] && here[builder[block].parent]) ready.push_back(block);
    if (ready.empty()) return std::nullopt;
    return random.pick(ready);
}

TEST(ArchiveWindow, GivesTheSameVerdictsAsWithoutForgetting) {
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(80); ++seed) {
        SCOPED_TRACE(seed);
        ChainBuilder builder{seed};
        builder.grow_tree(60, 10);
        Random random{seed};
        Deployed node{builder};
        std::vector<bool> here(builder.size());
        here[0] = true;
        while (const auto block = pick_block(builder, random, here)) {
            here[*block] = true;
            // After a restart, invalid blocks are unknown.
            const auto header = node.archive().add_header(builder[*block].block.header);
            if (header && node.archive().header_violation(*header) == nullptr) {
                ASSERT_NO_FATAL_FAILURE(expect_same_verdict(builder, *block, node.take(*block)));
            }
            if (!builder.payments().empty() && random.chance(1, 2))
                node.hear_of(random.pick(builder.payments()));
            if (random.chance(1, 3))
                node.forget(Height{static_cast<std::uint32_t>(
                    random.below(builder[node.tip()].height.value + std::uint64_t{1}))});
            if (random.chance(1, 4)) node.serve(random);
            if (random.chance(1, 15)) node.restart();
            ASSERT_NO_FATAL_FAILURE(expect_coins_after_tip(builder, node));
            ASSERT_NO_FATAL_FAILURE(expect_own_transactions(node.archive()));
        }
    }
}

TEST(ArchiveWindow, DoesNotLookUpWhatUnconfirmedPaymentsCreate) {
    ChainBuilder builder{5};
    Deployed node{builder};
    const test::Person& alice = builder.person(0);
    const auto& coins = builder[0].coins.all();
    const auto hers = std::ranges::find(
        coins, alice.owner, [](const auto& each) { return each.second.coin.output.owner; });
    ASSERT_NE(hers, coins.end());
    test::Spend coin{hers->first, hers->second.coin.output, &alice};
    node.hear_of(test::make_payment(std::span{&coin, 1}, {coin.coin}, builder.parameters()));
    const int sought = node.coins_sought();
    for (int i = 0; i < 25; ++i) {  // as long a chain as a pool accepts
        const Transaction& parent = node.archive().transactions()[node.held().back()].transaction;
        coin = test::coin_of(parent, 0, alice);
        node.hear_of(test::make_payment(std::span{&coin, 1}, {coin.coin}, builder.parameters()));
    }
    EXPECT_EQ(node.coins_sought(), sought);
}

TEST(ArchiveWindow, KeepsHeldTransactions) {
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(20); ++seed) {
        ChainBuilder builder{seed};
        builder.grow_tree(30);
        Deployed node{builder};
        for (std::size_t block = 1; block < builder.size(); ++block) node.take(block);
        const Transaction& payment = builder.payments().back();
        const TransactionIndex held = node.hear_of(payment);
        node.forget(builder[node.tip()].height);
        const TransactionFact& fact = node.archive().transactions()[held];
        ASSERT_EQ(fact.transaction, payment);
        for (std::size_t i = 0; i < fact.creates.size(); ++i)
            ASSERT_EQ(*node.archive().coins().output(fact.creates[i]), payment.outputs[i]);
        for (std::size_t i = 0; i < fact.spends.size(); ++i)
            ASSERT_EQ(node.archive().coins().outpoint(fact.spends[i]), payment.inputs[i].previous);
    }
}

/// Until a stale block is stored, memory has the only copy.
TEST(ArchiveWindow, KeepsABodyUntilItIsStored) {
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(20); ++seed) {
        ChainBuilder builder{seed};
        const std::size_t fork = builder.grow(builder.grow(0));
        const std::size_t stale = builder.grow(fork);
        std::size_t tip = fork;
        for (int i = 0; i < 5; ++i) tip = builder.grow(tip);
        Deployed node{builder};
        for (std::size_t block = 1; block < stale; ++block) node.take(block);
        ASSERT_EQ(node.judge(stale), nullptr);
        for (std::size_t block = stale + 1; block < builder.size(); ++block) node.take(block);
        node.forget(builder[tip].height);
        const BlockIndex waiting = node.index(stale);
        ASSERT_TRUE(node.archive().is_loaded(waiting));
        EXPECT_EQ(node.archive().assemble(waiting), builder[stale].block);

        node.store(stale);
        node.forget(builder[tip].height);
        EXPECT_FALSE(node.archive().is_loaded(waiting));
        EXPECT_FALSE(node.archive().is_loaded(node.index(tip)));
        node.archive().load(waiting);
        EXPECT_EQ(node.archive().assemble(waiting), builder[stale].block);
    }
}

/// Such a body waits for its parent's body, or breaks a rule.
TEST(ArchiveWindow, KeepsABodyThatIsNotValidWhileItIsHeld) {
    ChainBuilder builder{9};
    const std::size_t missing = builder.grow(0);
    const std::size_t waiting = builder.grow(missing);
    const std::size_t bad = builder.grow_forged(0);
    const std::size_t tip = builder.grow(builder.grow(builder.grow(0)));
    Deployed node{builder};
    ASSERT_TRUE(node.archive().add_header(builder[missing].block.header));
    ASSERT_TRUE(node.archive().add_block(builder[waiting].block));
    for (std::size_t block = bad; block < builder.size(); ++block) node.take(block);
    const std::array bodies{node.index(waiting), node.index(bad)};
    HeldFacts held;
    held.hold_all(bodies);
    node.archive().forget_buried(builder[tip].height, held);
    for (const BlockIndex body : bodies) EXPECT_TRUE(node.archive().has_body(body));
    node.archive().forget_buried(builder[tip].height, {});
    for (const BlockIndex body : bodies) EXPECT_FALSE(node.archive().has_body(body));
}

TEST(ArchiveWindow, ForgetsWhatIsBelowTheWindow) {
    ChainBuilder builder{7};
    Deployed node{builder};
    std::size_t tip = 0;
    std::size_t transactions_max = 0;
    for (int i = 0; i < 200; ++i) {
        node.take(builder.grow_bad(tip));
        tip = builder.grow(tip);
        ASSERT_EQ(node.take(tip), nullptr);
        if (builder[tip].height.value > 5) node.forget(Height{builder[tip].height.value - 5});
        transactions_max = std::max(transactions_max, node.archive().transactions().size());
    }
    EXPECT_LT(transactions_max, 50U) << "six blocks of at most four transactions, and invalid ones";
    EXPECT_LT(node.archive().coins().size(), 200U);
}

TEST(ArchiveWindow, ReturnsBuriedBlocksAndTheirEffects) {
    ChainBuilder builder{8};
    builder.grow_tree(40);
    Deployed node{builder};
    node.archive().load(genesis_index);
    EXPECT_EQ(node.archive().effect_of(genesis_index),
              genesis_effect(builder.parameters().genesis));
    for (std::size_t block = 1; block < builder.size(); ++block) {
        node.take(block);
        ASSERT_EQ(node.archive().effect_of(node.index(block)), builder[block].effect);
    }
    node.forget(builder[node.tip()].height);
    for (std::size_t block = 0; block < builder.size(); ++block) {
        ASSERT_TRUE(node.archive().has_body(node.index(block)));
        node.archive().load(node.index(block));
        ASSERT_EQ(node.archive().assemble(node.index(block)), builder[block].block);
        ASSERT_EQ(node.archive().sums(node.index(block)).supply,
                  builder[block].coins.unspent_sum());
    }
}

TEST(ArchiveWindow, FindsForgottenUnspentCoins) {
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(20); ++seed) {
        ChainBuilder builder{seed};
        std::size_t tip = 0;
        for (int i = 0; i < 25; ++i) tip = builder.grow(tip);
        Deployed node{builder};
        for (std::size_t block = 1; block < builder.size(); ++block) node.take(block);
        node.restart();
        const auto coins = node.archive().coins_at(node.index(node.tip()));
        for (const auto& [outpoint, expected] : builder[node.tip()].coins.all()) {
            const auto found = node.archive().find_coin(outpoint);
            const CoinLookup got = found ? coins.at(*found) : CoinLookup{};
            ASSERT_EQ(got.state == CoinState::unspent, expected.state == CoinState::unspent);
            if (got.state == CoinState::unspent) {
                ASSERT_EQ(got.coin, expected.coin);
            }
        }
        const std::size_t known = node.archive().coins().size();
        EXPECT_EQ(node.archive().find_coin(OutPoint{}), std::nullopt);
        EXPECT_EQ(node.archive().coins().size(), known) << "looking for unknown coins adds none";
    }
}

TEST(ArchiveWindow, ChecksAReorganisationBelowTheWindow) {
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(30); ++seed) {
        ChainBuilder builder{seed};
        std::size_t fork = 0;
        for (int i = 0; i < 5; ++i) fork = builder.grow(fork);
        std::size_t first = fork;
        for (int i = 0; i < 20; ++i) first = builder.grow(first);
        std::size_t second = fork;
        for (int i = 0; i < 25; ++i) second = builder.grow(second);
        Deployed node{builder};
        for (std::size_t block = 1; block < builder.size(); ++block) {
            ASSERT_EQ(node.take(block), nullptr);
            if (block == first) {
                node.forget(builder[first].height);
                EXPECT_EQ(node.archive().window_edge(), node.index(first));
            }
        }
        EXPECT_EQ(node.tip(), second);
        EXPECT_EQ(node.archive().window_edge(), node.index(fork));
        expect_coins_after_tip(builder, node);
    }
}

TEST(ArchiveWindow, StartsWithNoBodyInMemoryAndTrustsWhatItRecalls) {
    ChainBuilder builder{3};
    const std::size_t tip = builder.grow(builder.grow(0));
    Deployed node{builder};
    for (std::size_t block = 1; block <= tip; ++block) node.take(block);
    node.restart();
    Archive& archive = node.archive();
    EXPECT_EQ(archive.window_edge(), node.index(tip));
    EXPECT_EQ(archive.blocks().trunk_tip(), node.index(tip));
    EXPECT_EQ(archive.sums(node.index(tip)).supply, builder[tip].coins.unspent_sum());
    EXPECT_TRUE(archive.has_body(genesis_index));
    EXPECT_FALSE(archive.is_loaded(genesis_index));
    const BlockIndex early = archive.recall(builder[builder.grow_too_early(tip)].block.header, {});
    EXPECT_EQ(archive.header_violation(early), nullptr) << "it is not checked again";
}

TEST(ArchiveWindow, ForgetsBodiesUpToTheHeightAndNoFurther) {
    ChainBuilder builder{3};
    Deployed node{builder};
    for (std::size_t parent = 0; parent < 4; ++parent) node.take(builder.grow(parent));
    node.forget(Height{2});
    for (std::size_t block = 0; block <= 4; ++block)
        EXPECT_EQ(node.archive().is_loaded(node.index(block)), block > 2) << block;
    node.forget(Height{1});
    EXPECT_EQ(node.archive().window_edge(), node.index(2));
}

TEST(ArchiveWindow, GivesTheCoinsOfAForgottenBranchWhenTheBestOneIsSetAside) {
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(5); ++seed) {
        ChainBuilder builder{seed};
        for (const std::size_t parent : {0U, 1U, 2U, 3U, 4U, 2U, 6U}) builder.grow(parent);
        Deployed node{builder};
        LocalChain chain{node.archive()};
        for (std::size_t block = 1; block <= 7; ++block) {
            node.take(block);
            ASSERT_TRUE(chain.accept_header(node.index(block), test::late));
            ASSERT_TRUE(chain.accept_body(node.index(block)));
        }
        node.forget(Height{5});
        for (const Transaction& payment : builder.payments()) node.hear_of(payment);
        ASSERT_EQ(chain.set_aside(node.index(3)).to, node.index(7));
        for (const auto& [outpoint, expected] : builder[7].coins.all()) {
            const auto coin = node.archive().find_coin(outpoint);
            ASSERT_EQ(coin && chain.coin(*coin).state == CoinState::unspent,
                      expected.state == CoinState::unspent);
        }
        (void)chain.set_aside(node.index(6));
        EXPECT_TRUE(node.archive().is_loaded(node.index(2))) << "a new tip is announced";
    }
}

TEST(ArchiveWindow, FindsTheCoinsOfAStoredPaymentThatABetterBranchLacks) {
    ChainBuilder builder{4};
    std::size_t stored = builder.grow(0);
    while (builder[stored].block.transactions.size() != 2) stored = builder.grow(0);
    const Transaction& payment = builder[stored].block.transactions.back();
    Deployed node{builder};
    node.take(stored);
    const std::size_t rival = builder.grow(0, 0);
    ASSERT_EQ(node.judge(rival), nullptr);
    ASSERT_EQ(node.judge(builder.grow(rival, 0)), nullptr);
    HeldFacts held;
    held.hold(node.archive().find_coin(payment.inputs.front().previous).value());
    node.archive().forget_buried(Height{1}, held);
    node.hear_of(payment);
    expect_coins_after_tip(builder, node);
}

}  // namespace
}  // namespace bezant
