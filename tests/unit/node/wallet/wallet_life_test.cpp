// SPDX-License-Identifier: Apache-2.0
// Random payments, reorganisations, restarts, and wallet files that are restored or out of date.
// The wallet must show what a slow recount of the chain gives, and be able to pay what it shows.
#include <gtest/gtest.h>

#include "core/keys/signing.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/node/wallet/wallet_host.hpp"

namespace bezant::node {
namespace {

/// So that every coin is worth more than its own fee.
constexpr std::uint64_t least_payment = 20'000;

class WalletLife {
public:
    WalletLife(std::uint64_t seed, const MempoolLimits& limits)
        : host_({.seed = seed, .coins = 1 + seed % 3, .participant = {.mempool = limits}}),
          random_(seed),
          is_pool_small_(limits.bytes_max < MempoolLimits{}.bytes_max),
          old_file_(host_.file()) {}

    void run(int steps) {
        for (int step = 0; step < steps; ++step) {
            SCOPED_TRACE(step);
            live();
            let_strangers_hand_in();
            ASSERT_NO_FATAL_FAILURE(expect_right());
        }
        ASSERT_NO_FATAL_FAILURE(expect_an_end());
    }

    [[nodiscard]] std::size_t made() const { return made_ids_.size(); }
    [[nodiscard]] std::size_t deepest_return() const { return deepest_return_; }
    [[nodiscard]] std::size_t shortfalls() const { return shortfalls_; }

private:
    void live() {
        switch (random_.below(12)) {
            case 0:
                return host_.restart();
            case 1:
                // After a rescan, a wallet cannot know the payments that the pool evicted.
                if (is_pool_small_) return host_.restart();
                return host_.restart(random_.chance(1, 2) ? host_.words() : old_file_);
            case 2:
                old_file_ = host_.file();
                return host_.wallet().lock();
            case 3:
                return reorganise();
            case 4:
            case 5:
                return earn();
            case 6:
            case 7:
            case 8:
                host_.grow(host_.tip(), some_of(host_.waiting()), payee());
                return;
            default:
                return spend();
        }
    }

    void spend() {
        if (!host_.live().is_unlocked()) host_.unlock();
        for (std::uint64_t left = 1 + random_.below(12); left > 0; --left) {
            const std::uint64_t payable = payable_now();
            if (payable <= least_payment) {
                try_change();
                continue;
            }
            const std::uint64_t most = random_.chance(1, 4) ? payable : payable / 4 + least_payment;
            const Amount amount{
                std::min(payable, least_payment + random_.below(most - least_payment + 1))};
            const bool paid = pay(amount);
            ASSERT_TRUE(paid || is_pool_small_)
                << "the wallet must be able to pay its spendable balance";
        }
    }
    /// Waiting change is not promised: its payments may form too long a chain.
    void try_change() {
        const std::uint64_t change = host_.live().balance().waiting_change.value;
        if (change > least_payment) pay(Amount{least_payment + random_.below(change)});
    }
    bool pay(Amount amount) {
        const auto id = host_.pay(amount);
        if (!id) return false;
        const std::vector<Transaction> waiting = host_.waiting();
        const auto payment = std::ranges::find(
            waiting, *id, [](const Transaction& each) { return transaction_id(each); });
        CHECK(payment != waiting.end(), "the pool has what was paid");
        known_.push_back(*payment);
        made_ids_.insert(*id);
        return true;
    }
    /// Returns what a payment of all confirmed coins would pay.
    [[nodiscard]] std::uint64_t payable_now() const {
        const std::vector<UnspentCoin> coins = host_.live().unspent();
        const std::size_t fee = encoded_size_of_transaction(coins.size(), 2);
        const std::uint64_t spendable = host_.live().balance().spendable.value;
        return spendable - std::min<std::uint64_t>(spendable, fee);
    }

    [[nodiscard]] PublicKeyHash payee() {
        if (random_.chance(2, 3)) return host_.stranger().owner;
        const auto issued = host_.wallet().issue_address();
        return issued ? *issued : keys::owner_at(host_.all_keys(), keys::receiving(0));
    }
    /// A stranger pays the wallet from mining rewards.
    void earn() {
        const NaiveWallet naive = host_.naive();
        for (const auto& [outpoint, output] : naive.outputs) {
            if (output.owner != host_.stranger().owner || naive.spenders.contains(outpoint))
                continue;
            if (output.amount.value < 10 * least_payment || is_promised(outpoint)) continue;
            const test::Spend coin{outpoint, output, &host_.stranger()};
            const std::uint64_t part = least_payment + random_.below(output.amount.value / 2);
            const Transaction payment = test::make_payment(
                std::span{&coin, 1},
                {{Amount{part}, payee()},
                 {Amount{output.amount.value - part - 1'000}, host_.stranger().owner}},
                host_.parameters());
            if (host_.refusal_of(payment)) continue;
            host_.hand_in(payment);
            known_.push_back(payment);
            return;
        }
    }

    [[nodiscard]] bool is_promised(const OutPoint& coin) const {
        return std::ranges::any_of(known_, [&](const Transaction& payment) {
            return std::ranges::find(payment.inputs, coin, &Input::previous) !=
                   payment.inputs.end();
        });
    }
    /// Strangers are honest and resubmit their payments, too.
    void let_strangers_hand_in() {
        for (const Transaction& payment : known_)
            if (!spends_ours(payment) && !host_.refusal_of(payment)) host_.hand_in(payment);
    }

    [[nodiscard]] std::vector<Transaction> some_of(std::vector<Transaction> payments) {
        std::erase_if(payments, [&](const Transaction&) { return random_.chance(1, 8); });
        return payments;
    }
    void reorganise() {
        BlockHash at = host_.branches().ancestor(host_.tip(), 1 + random_.below(6));
        const bool is_empty = random_.chance(1, 2);
        const Height end = next(host_.branches().height(host_.tip()));
        while (host_.branches().height(at) < end)
            at = host_.grow(at, is_empty ? std::vector<Transaction>{} : some_of(known_), payee());
        ASSERT_EQ(host_.tip(), at);
        for (const TransactionIndex payment : host_.pool().payments())
            deepest_return_ = std::max(deepest_return_, host_.pool().ancestors(payment).size());
    }

    void expect_right() {
        NaiveWallet naive = host_.naive();
        const std::vector<Transaction> waiting = waiting_for(naive);
        ASSERT_NO_FATAL_FAILURE(expect_made_only(naive));
        ASSERT_TRUE(host_.live().is_complete());
        if (host_.live().shortfall()) {
            ++shortfalls_;
            lacked_keys_ = true;
            return;
        }
        if (std::exchange(lacked_keys_, false)) {
            forget_what_was_unknown();
            return expect_right();
        }
        ASSERT_EQ(host_.live().balance(),
                  naive.balance(waiting, host_.parameters().coinbase_maturity));
        ASSERT_NO_FATAL_FAILURE(expect_history(naive, waiting));
        ASSERT_NO_FATAL_FAILURE(expect_usable());
    }
    /// The payments that must count: those that the wallet sent, and other people's in the pool.
    /// Evicted ones may come again, so payments that depend on them wait, too.
    [[nodiscard]] std::vector<Transaction> waiting_for(NaiveWallet& naive) const {
        std::vector<Transaction> waiting = naive.waiting_among(known_);
        for (const Transaction& payment : waiting)
            for (std::uint32_t i = 0; i < payment.outputs.size(); ++i)
                naive.outputs[{transaction_id(payment), i}] = payment.outputs[i];
        std::erase_if(waiting, [&](const Transaction& payment) {
            return !spends_ours(payment) && !host_.pool().find(transaction_id(payment));
        });
        return waiting;
    }
    /// When a block is undone, a wallet with missing keys does not recognise its own payment in it,
    /// and forgets it when the pool does.
    void forget_what_was_unknown() {
        std::set<TransactionId> known;
        for (const HistoryItem& item : host_.live().history(SIZE_MAX))
            known.insert(item.payment.id);
        std::erase_if(known_, [&](const Transaction& payment) {
            return spends_ours(payment) && !known.contains(transaction_id(payment));
        });
    }
    /// Only payments that the wallet reported as made spend its coins.
    void expect_made_only(const NaiveWallet& naive) {
        for (const HistoryItem& item : naive.history) {
            if (item.payment.sent == Amount{}) continue;
            ASSERT_TRUE(made_ids_.contains(item.payment.id)) << "a payment that was refused exists";
        }
        for (const Transaction& payment : host_.waiting()) {
            if (spends_ours(payment)) {
                ASSERT_TRUE(made_ids_.contains(transaction_id(payment)));
            }
        }
    }
    [[nodiscard]] bool spends_ours(const Transaction& payment) const {
        return std::ranges::any_of(payment.inputs, [&](const Input& input) {
            return host_.all_keys().path_of(public_key_hash(input.public_key)).has_value();
        });
    }
    void expect_history(const NaiveWallet& naive, const std::vector<Transaction>& waiting) {
        std::vector<HistoryItem> confirmed;
        std::map<TransactionId, PaymentStatus> sent;
        for (const HistoryItem& item : host_.live().history(SIZE_MAX)) {
            if (item.status == PaymentStatus::confirmed) confirmed.push_back(item);
            if (item.payment.sent > Amount{}) sent.emplace(item.payment.id, item.status);
        }
        ASSERT_EQ(confirmed.size(), naive.history.size());
        for (std::size_t i = 0; i < confirmed.size(); ++i)
            ASSERT_EQ(confirmed[confirmed.size() - 1 - i].payment, naive.history[i].payment);
        std::map<TransactionId, PaymentStatus> expected;
        for (const Transaction& payment : known_) {
            if (!spends_ours(payment)) continue;
            const TransactionId id = transaction_id(payment);
            expected[id] =
                naive.transactions.contains(id) ? PaymentStatus::confirmed : PaymentStatus::lost;
        }
        for (const Transaction& payment : waiting)
            if (spends_ours(payment)) expected[transaction_id(payment)] = PaymentStatus::waiting;
        ASSERT_EQ(sent, expected);
    }
    /// The pool accepts a payment of any coin that is shown as spendable.
    void expect_usable() {
        std::vector<UnspentCoin> coins = host_.live().unspent();
        std::erase_if(coins, [](const UnspentCoin& coin) { return !coin.is_usable(); });
        if (coins.empty() || is_pool_small_) return;
        const UnspentCoin& coin = random_.pick(coins);
        const keys::SpentCoin spent{coin.outpoint, coin.output};
        const BlockHash& genesis = host_.parameters().genesis_hash;
        const auto payment = keys::prepare_payment(
            std::span{&spent, 1}, {{Amount{coin.output.amount.value}, host_.stranger().owner}},
            host_.all_keys(), genesis);
        const auto refusal =
            host_.refusal_of(keys::sign(payment, host_.all_keys(), genesis).value().transaction);
        ASSERT_FALSE(refusal) << to_text(*refusal);
    }

    /// In the end, blocks confirm all valid payments, and the words alone restore all money.
    void expect_an_end() {
        for (int block = 0; block < 40; ++block) {
            let_strangers_hand_in();
            host_.mine();
        }
        ASSERT_EQ(host_.pool().size(), 0U);
        ASSERT_TRUE(host_.live().to_submit().empty());
        host_.restart(host_.words());
        host_.unlock();
        ASSERT_FALSE(host_.live().shortfall());
        ASSERT_NO_FATAL_FAILURE(expect_right());
        host_.restart_from_nothing(host_.words());
        host_.unlock();
        ASSERT_EQ(host_.live().balance(), host_.confirmed_balance());
    }

    WalletHost host_;
    Random random_;
    bool is_pool_small_;
    keys::WalletFile old_file_;
    std::vector<Transaction> known_;  ///< all payments, in the order in which they were made
    std::set<TransactionId> made_ids_;
    bool lacked_keys_ = false;
    std::size_t deepest_return_ = 0;
    std::size_t shortfalls_ = 0;
};

TEST(WalletLife, ShowsTheCorrectBalanceAndCanSpendIt) {
    const MempoolLimits limits{.ancestors_max = 8, .descendants_max = 8};
    std::size_t made = 0;
    std::size_t deepest = 0;
    std::size_t shortfalls = 0;
    // With few seeds it goes on until the rare cases have happened, too.
    const auto lacks_a_case = [&] { return deepest <= limits.ancestors_max || shortfalls == 0; };
    constexpr std::uint64_t seeds_max = 20;
    for (std::uint64_t seed = 1;
         seed <= test::seeds_to_try(4) || (lacks_a_case() && seed <= seeds_max); ++seed) {
        SCOPED_TRACE(seed);
        WalletLife life{seed, limits};
        ASSERT_NO_FATAL_FAILURE(life.run(150));
        made += life.made();
        deepest = std::max(deepest, life.deepest_return());
        shortfalls += life.shortfalls();
    }
    EXPECT_GT(made, 100U);
    EXPECT_GT(deepest, limits.ancestors_max)
        << "chains that are too long must return to the pool in this test";
    EXPECT_GT(shortfalls, 0U) << "keys must be missing at times in this test";
}

TEST(WalletLife, ShowsTheCorrectBalanceThoughThePoolEvictsPayments) {
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(2); ++seed) {
        SCOPED_TRACE(seed);
        WalletLife life{seed, {.bytes_max = 5'000}};
        ASSERT_NO_FATAL_FAILURE(life.run(100));
    }
}

}  // namespace
}  // namespace bezant::node
