// SPDX-License-Identifier: Apache-2.0
// Blocks, reorganisations, events of the pool, restarts, lost stores and old files, in random
// order. After each step the wallet must show what a slow recount gives, and have told its owner of
// it.
#include <gtest/gtest.h>

#include "node/kept_pool.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/node/wallet/wallet_recount.hpp"

namespace bezant::node {
namespace {

/// So that every coin is worth more than its own fee.
constexpr std::uint64_t least_payment = 20'000;

/// How often rare things have happened.
using Rarities = std::map<std::string, std::size_t>;

class WalletLife {
public:
    WalletLife(std::uint64_t seed, const MempoolLimits& limits, Rarities& rarities)
        : host_({.coins = 1 + seed % 3,
                 .participant = {.mempool = limits},
                 .limits = {.portion_blocks = 3}}),
          random_(seed),
          is_pool_small_(limits.bytes_max < MempoolLimits{}.bytes_max),
          old_file_(host_.file()),
          rarities_(rarities) {}

    void run(int steps) {
        for (int step = 0; step < steps; ++step) {
            SCOPED_TRACE(step);
            // Several things may happen before the wallet has its turn.
            host_.is_lazy = random_.chance(1, 4);
            for (std::uint64_t left = host_.is_lazy ? 3 : 1; left > 0; --left) scanner();
            host_.is_lazy = false;
            host_.run();
            ASSERT_NO_FATAL_FAILURE(expect_right());
        }
        ASSERT_NO_FATAL_FAILURE(expect_an_end());
    }

private:
    void scanner() {
        static constexpr std::array actions{&WalletLife::restart,
                                            &WalletLife::lose_something,
                                            &WalletLife::reorganise,
                                            &WalletLife::reorganise,
                                            &WalletLife::mine,
                                            &WalletLife::mine,
                                            &WalletLife::mine,
                                            &WalletLife::earn,
                                            &WalletLife::earn,
                                            &WalletLife::earn,
                                            &WalletLife::spend,
                                            &WalletLife::spend,
                                            &WalletLife::spend_elsewhere,
                                            &WalletLife::stir_the_pool};
        (this->*actions.at(random_.below(actions.size())))();
    }

    // The owner.

    void restart() {
        const keys::WalletFile file = host_.file();
        host_.restart(random_.chance(1, 2)   ? file
                      : random_.chance(1, 2) ? host_.words()
                                             : old_file_);
        old_file_ = file;
    }
    /// The store, or some time in which the node runs without its wallet.
    void lose_something() {
        if (random_.chance(1, 2)) {
            host_.restart_without_wallet();
            has_wallet_ = false;
            reorganise();
            has_wallet_ = true;
            return host_.restart();
        }
        const bool was_lazy = std::exchange(host_.is_lazy, false);
        host_.run();
        std::vector<const Block*> chain = host_.lose_store();
        // The network may have replaced the last blocks meanwhile.
        const std::size_t replaced = std::min<std::size_t>(chain.size(), random_.below(2) * 4);
        chain.resize(chain.size() - replaced);
        host_.restart();
        ++rarities_["lost store"];
        for (const Block* block : chain) {
            if (random_.chance(1, 10)) {
                EXPECT_EQ(host_.wallet().state(), WalletState::unsure);
                repeat_an_order();
            }
            host_.take(*block);
        }
        for (std::size_t i = 0; i < replaced; ++i)
            host_.grow(host_.tip(), some_of(world_, 4), payee());
        host_.is_lazy = was_lazy;
        has_lost_stale_blocks_ = true;
    }

    void spend() {
        if (!host_.wallet().keyring().is_unlocked()) host_.unlock();
        for (std::uint64_t left = 1 + random_.below(8); left > 0; --left) {
            SendOrder order = host_.order_of({});
            const std::uint64_t payable = host_.wallet().decider().planner().payable(order).value;
            if (payable <= 2 * least_payment) break;
            const std::uint64_t most = random_.chance(1, 4) ? payable - least_payment : payable / 4;
            order.outputs.front().amount = Amount{least_payment + random_.below(most)};
            order.idempotency_key = std::to_string(random_.next());
            const bool can_pay = host_.wallet().state() != WalletState::scanning && !is_pool_small_;
            const auto paid = note_made(host_.wallet().pay(order));
            EXPECT_TRUE(paid || !can_pay) << "the wallet must be able to pay what it says";
            if (paid) orders_.emplace_back(order, *paid);
        }
        repeat_an_order();
        const std::vector<Transaction> waiting = host_.waiting();
        if (random_.chance(1, 4))
            note_made(host_.wallet().merge(bezants(5), {.units_per_byte = 1}));
        if (!waiting.empty() && note_made(host_.wallet().bump(transaction_id(random_.pick(waiting)),
                                                              {.units_per_byte = 20})))
            ++rarities_["bump"];
    }
    std::optional<TransactionId> note_made(const NodeWallet::Paid& paid) {
        if (!paid) return std::nullopt;
        EXPECT_TRUE(host_.pool().find(paid->payment));
        world_.push_back(host_.wallet().scanner().graph().find(paid->payment)->transaction);
        made_.insert(paid->payment);
        return paid->payment;
    }
    void repeat_an_order() {
        if (orders_.empty()) return;
        const auto& [order, payment] = random_.pick(orders_);

        if (given_up_.contains(payment)) return;
        const auto again = host_.wallet().pay(order);
        EXPECT_TRUE(host_.status_of(payment) == PaymentStatus::lost
                        ? !again
                        : again && again->payment == payment)
            << "an idempotency key pays once";
    }
    void abandon(const TransactionId& payment) {
        if (!host_.wallet().abandon(payment)) return;
        ++rarities_["given up"];
        const PaymentGraph& graph = host_.wallet().scanner().graph();
        Ids gone{payment};
        for (const Transaction& each : world_) {
            const auto is_gone = [&](const Input& input) {
                return gone.contains(input.previous.transaction);
            };
            if (graph.find(transaction_id(each)) != nullptr &&
                std::ranges::any_of(each.inputs, is_gone))
                gone.insert(transaction_id(each));
        }
        given_up_.merge(gone);
    }

    // The others.

    [[nodiscard]] PublicKeyHash payee() {
        if (random_.chance(1, 2)) return host_.stranger().owner;
        if (!has_wallet_ || host_.wallet().state() == WalletState::scanning)
            return WalletHost::address(0);
        const auto issued = host_.wallet().issue_address();
        if (issued) {
            EXPECT_TRUE(issued_.insert(issued->owner).second) << "an address was given out twice";
        }
        return issued ? issued->owner : WalletHost::address(0);
    }
    /// The stranger passes a recent coin on, often twice: a reward, or one of another payment.
    void earn() {
        std::vector<Transaction> sources = host_.waiting();
        const std::vector<const Block*> chain = host_.branches().chain(host_.tip());
        for (std::size_t i = chain.size() - std::min<std::size_t>(chain.size(), 4);
             i < chain.size(); ++i)
            sources.insert(sources.end(), chain[i]->transactions.begin(),
                           chain[i]->transactions.end());
        Transaction parent = random_.pick(sources);
        for (std::uint64_t left = 1 + random_.below(3); left > 0; --left) {
            const auto index = static_cast<std::uint32_t>(random_.below(parent.outputs.size()));
            const Output& coin = parent.outputs[index];
            if (coin.owner != host_.stranger().owner || coin.amount.value < 2 * least_payment)
                return;
            const PublicKeyHash to = left == 1 ? payee() : host_.stranger().owner;
            if (random_.chance(1, 2))
                world_.push_back(host_.passed_on(parent, index, payee(), 2'000));
            parent = host_.passed_on(parent, index, to);
            world_.push_back(parent);
            offer(parent);
        }
    }
    /// Another machine with the same words spends a coin, even one that this wallet has spent.
    void spend_elsewhere() {
        const std::vector<UnspentCoin> coins = host_.books().unspent();
        if (coins.empty()) return;
        world_.push_back(host_.paid_elsewhere(random_.pick(coins)));
        made_.insert(transaction_id(world_.back()));
        if (random_.chance(1, 2)) offer(world_.back());
    }
    void offer(const Transaction& payment) {
        if (!host_.refusal_of(payment)) host_.hand_in(payment);
    }
    void stir_the_pool() {
        const std::vector<Transaction> waiting = host_.waiting();
        if (!waiting.empty()) host_.evict(transaction_id(random_.pick(waiting)));
        if (random_.chance(1, 6)) host_.now = host_.now + pool_time_max;
        if (const auto history = host_.history(); random_.chance(1, 2))
            abandon(history.at(random_.below(std::min<std::size_t>(history.size(), 4))));
        for (const Transaction& payment : some_of(world_, 3)) offer(payment);
    }

    /// Returns each of the latest payments with a chance of so many eighths.
    [[nodiscard]] std::vector<Transaction> some_of(const std::vector<Transaction>& all,
                                                   std::uint64_t eighths) {
        std::vector<Transaction> some(all.end() - std::min<std::ptrdiff_t>(std::ssize(all), 60),
                                      all.end());
        std::erase_if(some, [&](const Transaction&) { return !random_.chance(eighths, 8); });
        return some;
    }
    void mine() {
        host_.grow(host_.tip(),
                   random_.chance(1, 4) ? some_of(world_, 4) : some_of(host_.waiting(), 7),
                   payee());
    }
    /// Replaces some blocks, or returns to the branch that was left last.
    void reorganise() {
        BlockHash at = host_.branches().ancestor(host_.tip(), 1 + random_.below(6));
        if (left_tip_ && random_.chance(1, 3) &&
            host_.branches().height(*left_tip_).value + 8 >
                host_.branches().height(host_.tip()).value) {
            at = *left_tip_;
            for (const Block* block : host_.branches().chain(at)) host_.take(*block);
        }
        left_tip_ = host_.tip();
        const std::uint64_t eighths = random_.below(8);
        const Height end = next(host_.branches().height(host_.tip()));
        while (host_.branches().height(at) < end)
            at = host_.grow(at, some_of(world_, eighths), payee());
        EXPECT_EQ(host_.tip(), at);
    }

    // The checks.

    void expect_right() {
        ASSERT_FALSE(testing::Test::HasFailure());
        const WalletScanner& live = host_.wallet().scanner();
        ASSERT_EQ(live.state(), WalletState::up_to_date);
        NaiveWallet::Inputs inputs = host_.chain_alone();
        inputs.owners = owners_of(host_.wallet().keyring().keys());
        for (const Transaction& payment : host_.waiting())
            inputs.pool.insert(transaction_id(payment));
        for (const PaymentFacts& facts : live.graph().all()) {
            inputs.known[facts.id] = facts.transaction;
            // A full pool can evict a payment at once, after the wallet has stored it.
            if (is_pool_small_ && facts.is_abandoned && !is_in_the_world(facts.id))
                given_up_.insert(facts.id);
        }
        inputs.given_up = given_up_;
        ASSERT_NO_FATAL_FAILURE(WalletRecount(host_, inputs).expect_equal());
        ASSERT_NO_FATAL_FAILURE(expect_nothing_forgotten(NaiveWallet{inputs}));
        ASSERT_NO_FATAL_FAILURE(expect_told());
        for (const Transaction& payment : world_) inputs.known[transaction_id(payment)] = payment;
        ASSERT_NO_FATAL_FAILURE(expect_no_false_loss(NaiveWallet{inputs}));
        ASSERT_NO_FATAL_FAILURE(expect_usable());
    }
    [[nodiscard]] bool is_in_the_world(const TransactionId& id) const {
        return std::ranges::any_of(
            world_, [&](const Transaction& each) { return transaction_id(each) == id; });
    }
    /// The history has all that it ever had, and all in the pool. What was refused is not made.
    void expect_nothing_forgotten(const NaiveWallet& naive) {
        for (const Transaction& payment : host_.waiting())
            if (naive.concerns(payment)) listed_.insert(transaction_id(payment));
        const std::vector<TransactionId> history = host_.history();
        listed_.insert(history.begin(), history.end());
        ASSERT_EQ(listed_.size(), history.size());
        for (const TransactionId& id : history) {
            const HistoryItem item = host_.item_of(id).value();
            if (item.payment.sent > Amount{} && !made_.contains(id)) {
                ASSERT_EQ(item.status, PaymentStatus::abandoned) << "a refused payment exists";
            }
        }
    }
    /// The notices add up to the present state.
    void expect_told() {
        for (const WalletNotice& notice : std::exchange(host_.notices, {})) {
            if (notice.kind != WalletNotice::Kind::changed) continue;
            const TransactionId& id = notice.item.payment.id;
            ASSERT_EQ(notice.before.has_value(), told_.contains(id));
            if (notice.before) {
                ASSERT_EQ(*notice.before, told_.at(id).status);
                ASSERT_TRUE(notice.before != notice.item.status ||
                            told_.at(id).block != notice.item.block);
                ++rarities_[std::string{to_text(*notice.before)} + " to " +
                            std::string{to_text(notice.item.status)}];
            }
            told_[id] = notice.item;
        }
        for (const TransactionId& id : host_.history()) {
            ASSERT_EQ(told_.at(id).status, host_.item_of(id)->status);
            ASSERT_EQ(told_.at(id).block, host_.item_of(id)->block);
        }
    }
    /// The wallet keeps enough of other people's payments: one that knew all would say the same.
    void expect_no_false_loss(const NaiveWallet& all_knowing) {
        if (has_lost_stale_blocks_ || is_pool_small_) return;
        for (const TransactionId& id : host_.history())
            ASSERT_EQ(host_.status_of(id), all_knowing.status_of(id));
    }
    /// The pool accepts a payment of any coin that is shown as usable.
    void expect_usable() {
        std::vector<UnspentCoin> coins = host_.books().unspent();
        std::erase_if(coins, [](const UnspentCoin& coin) { return !coin.is_usable; });
        if (coins.empty() || is_pool_small_) return;
        const auto refusal = host_.refusal_of(host_.paid_elsewhere(random_.pick(coins)));
        ASSERT_FALSE(refusal) << to_text(*refusal);
    }

    /// In the end, the words alone restore all money on the chain.
    void expect_an_end() {
        for (int block = 0; block < 10; ++block) host_.mine();
        ASSERT_NO_FATAL_FAILURE(expect_right());
        host_.lose_database();
        host_.restart(host_.words());
        host_.unlock();
        ASSERT_TRUE(host_.wallet().warnings().empty());
        ASSERT_EQ(host_.books().balance(), host_.confirmed_balance());
    }

    WalletHost host_;
    Random random_;
    bool is_pool_small_;
    keys::WalletFile old_file_;
    Rarities& rarities_;
    bool has_wallet_ = true;
    bool has_lost_stale_blocks_ = false;
    std::optional<BlockHash> left_tip_;
    std::vector<Transaction> world_;  ///< all payments, in the order in which they were made
    Ids made_;                        ///< those that spend the wallet's coins
    Ids given_up_;
    Ids listed_;
    Owners issued_;
    std::vector<std::pair<SendOrder, TransactionId>> orders_;
    std::map<TransactionId, HistoryItem> told_;
};

TEST(WalletLife, EqualsASlowRecountAfterEachStep) {
    Rarities rarities;
    const auto lacks_a_case = [&] {
        return !std::ranges::all_of(
            std::array{"lost store", "bump", "given up", "confirmed to lost",
                       "confirmed to waiting", "waiting to lost", "lost to waiting",
                       "lost to confirmed", "abandoned to waiting"},
            [&](const char* rarity) { return rarities.contains(rarity); });
    };
    // Unless it is told to try fewer seeds, it goes on until the rare cases have happened, too.
    const std::uint64_t seeds = test::seeds_to_try(8);
    const bool is_whole = seeds >= 8;
    for (std::uint64_t seed = 1; seed <= seeds || (is_whole && lacks_a_case() && seed <= 20);
         ++seed) {
        SCOPED_TRACE(seed);
        WalletLife life{seed, {.ancestors_max = 8, .descendants_max = 8}, rarities};
        ASSERT_NO_FATAL_FAILURE(life.run(70));
    }
    EXPECT_FALSE(is_whole && lacks_a_case()) << testing::PrintToString(rarities);
}

TEST(WalletLife, EqualsASlowRecountThoughThePoolEvictsPayments) {
    Rarities rarities;
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(3); ++seed) {
        SCOPED_TRACE(seed);
        WalletLife life{seed, {.bytes_max = 2'000}, rarities};
        ASSERT_NO_FATAL_FAILURE(life.run(70));
    }
}

}  // namespace
}  // namespace bezant::node
