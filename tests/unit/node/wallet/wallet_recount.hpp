// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <ranges>

#include <gtest/gtest.h>

#include "tests/unit/node/wallet/wallet_host.hpp"

namespace bezant::node {

/// Compares all that a wallet shows with the plain function. The wallet must not be behind.
class WalletRecount {
public:
    WalletRecount(WalletHost& host, const NaiveWallet::Inputs& inputs)
        : host_(host),
          books_(host.books()),
          graph_(host.wallet().scanner().graph()),
          naive_(inputs),
          known_(inputs.known),
          height_(static_cast<std::uint32_t>(inputs.chain.size()) - 1) {}

    void expect_equal() {
        ASSERT_NO_FATAL_FAILURE(expect_history());
        ASSERT_NO_FATAL_FAILURE(expect_coins());
        ASSERT_NO_FATAL_FAILURE(expect_incomes());
        for (const std::uint32_t confirmations : {0U, 1U, 2U, 5U}) {
            ASSERT_NO_FATAL_FAILURE(expect_sums(confirmations)) << confirmations;
            ASSERT_NO_FATAL_FAILURE(expect_news(std::min(confirmations, height_))) << confirmations;
        }
    }

private:
    void expect_history() {
        const std::vector<TransactionId> history = host_.history();
        ASSERT_EQ(Ids(history.begin(), history.end()).size(), history.size()) << "listed twice";
        std::vector<TransactionId> confirmed;
        for (const TransactionId& id : history) {
            const HistoryItem item = host_.item_of(id).value();
            ASSERT_EQ(item.status, naive_.status_of(id));
            ASSERT_EQ(item.confirmations, naive_.confirmations_of(id));
            if (item.block) confirmed.push_back(id);
        }
        ASSERT_EQ(confirmed, naive_.confirmed());
        ASSERT_TRUE(std::ranges::is_partitioned(history, [&](const TransactionId& id) {
            return naive_.status_of(id) == PaymentStatus::waiting;
        }));
        const auto middle = history.begin() + std::ssize(history) / 2;
        ASSERT_EQ(host_.history(graph_.find(*middle)), std::vector(middle + 1, history.end()));
    }

    void expect_coins() {
        std::vector<UnspentCoin> coins = books_.unspent();
        for (UnspentCoin& coin : coins) {
            if (coin.confirmations > 0) {
                ASSERT_EQ(coin.is_usable, coin.is_mature && !coin.is_reserved);
            }
            coin.is_usable = false;
        }
        ASSERT_EQ(coins, naive_.unspent());
        ASSERT_EQ(books_.balance(), naive_.balance());
    }

    void expect_incomes() {
        // For each address: the confirmed payments, oldest first, with sum and smallest output.
        using Incomes = std::vector<std::tuple<TransactionId, Amount, Amount>>;
        std::map<PublicKeyHash, Incomes> expected;
        for (const UnspentCoin& coin : naive_.all_coins()) expected[coin.output.owner] = {};
        const std::vector<TransactionId> confirmed = naive_.confirmed();
        for (const TransactionId& id : std::views::reverse(confirmed)) {
            for (const auto& [amount, owner] : graph_.find(id)->transaction.outputs) {
                if (!expected.contains(owner)) continue;
                Incomes& incomes = expected[owner];
                if (incomes.empty() || std::get<0>(incomes.back()) != id)
                    incomes.emplace_back(id, Amount{}, amount);
                auto& [payment, sum, smallest] = incomes.back();
                add(sum, amount);
                smallest = std::min(smallest, amount);
            }
        }
        for (const auto& [owner, incomes] : expected) {
            Incomes found;
            for (const Income& each : books_.incomes_of({owner}))
                found.emplace_back(each.payment->id, each.sum, each.smallest);
            ASSERT_EQ(found, incomes);
        }
    }

    void expect_sums(std::uint32_t confirmations) {
        Amount spendable;
        std::map<PublicKeyHash, std::array<Amount, 2>> received;  // without and with immature
        for (const UnspentCoin& coin : naive_.all_coins()) {
            auto& [mature, all] = received[coin.output.owner];
            if (coin.confirmations < confirmations) continue;
            add(all, coin.output.amount);
            if (coin.is_mature) add(mature, coin.output.amount);
            if (coin.is_mature && !coin.is_reserved && !naive_.is_spent(coin.outpoint) &&
                (coin.confirmations > 0 || coin.is_change))
                add(spendable, coin.output.amount);
        }
        ASSERT_EQ(books_.spendable(confirmations), spendable);
        for (const auto& [owner, sums] : received) {
            ASSERT_EQ(books_.received_by({owner}, confirmations, false), sums.front());
            ASSERT_EQ(books_.received_by({owner}, confirmations, true), sums.back());
        }
    }

    /// A poller that knows all but the last blocks hears of each payment whose status it cannot
    /// know.
    void expect_news(std::uint32_t blocks) {
        Ids news;
        for (const PaymentFacts* payment : books_.since(Height{height_ - blocks}))
            news.insert(payment->id);
        NaiveWallet::Inputs earlier = host_.chain_alone();
        earlier.chain.resize(earlier.chain.size() - blocks);
        earlier.known = known_;
        const NaiveWallet before{earlier};
        for (const TransactionId& id : host_.history()) {
            const PaymentStatus status = naive_.status_of(id);
            if (status == PaymentStatus::confirmed) {
                ASSERT_EQ(news.contains(id), naive_.confirmations_of(id) <= blocks);
            } else if (status == PaymentStatus::waiting ||
                       before.status_of(id) == PaymentStatus::waiting) {
                ASSERT_TRUE(news.contains(id));
            }
        }
    }

    WalletHost& host_;
    const WalletBooks& books_;
    const PaymentGraph& graph_;
    NaiveWallet naive_;
    std::map<TransactionId, Transaction> known_;
    std::uint32_t height_;
};

}  // namespace bezant::node
