// SPDX-License-Identifier: Apache-2.0
// A wallet on a participant among others: waiting money, payments, and losses.
#include "node/wallet/live_wallet.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/keys/signing.hpp"
#include "core/ledger/address.hpp"
#include "tests/seeds.hpp"
#include "tests/support/error_of.hpp"
#include "tests/unit/node/wallet/wallet_node.hpp"

namespace bezant::node {
namespace {

using test::TestNetwork;
using testing::HasSubstr;

TestNetwork::Settings settings(std::uint64_t seed) {
    TestNetwork::Settings settings;
    settings.seed = seed;
    settings.jitter = milliseconds(100);
    if (seed % 2 == 0) settings.options.block_relay = BlockRelay::compact;
    return settings;
}

void connect_all(TestNetwork& network) {
    for (std::size_t i = 1; i < network.size(); ++i) network.connect(0, i);
}

/// The owner's balance, computed from the chain, the pool, and the owner's payments.
WalletBalance naive_balance(WalletNode& node, const std::vector<Transaction>& sent) {
    std::vector<Transaction> payments = node.pool();
    payments.insert(payments.end(), sent.begin(), sent.end());
    const NaiveWallet naive = node.naive();
    return naive.balance(naive.waiting_among(payments),
                         node.archive().parameters().coinbase_maturity);
}

SendOrder order_of(Amount amount, const PublicKeyHash& to, std::uint64_t rate = 3) {
    return {.outputs = {{amount, to}}, .units_per_byte = rate};
}

/// Spends exactly what the wallet reports as spendable, unless the payment would depend on too many
/// others.
void expect_pays_what_is_usable(LiveWallet& wallet) {
    std::set<OutPoint> usable;
    for (const UnspentCoin& coin : wallet.unspent())
        if (coin.is_usable()) usable.insert(coin.outpoint);
    Random random{1};
    SendOrder order = order_of({}, TestNetwork::person(1).owner, 0);
    order.meaning = keys::AmountMeaning::all;
    const auto all = wallet.choose(order, random);
    if (!all) {
        EXPECT_TRUE(usable.empty() || all.error() != SendError::insufficient_funds);
        return;
    }
    std::set<OutPoint> chosen;
    for (const keys::SpentCoin& coin : all->coins) chosen.insert(coin.coin);
    EXPECT_EQ(chosen, usable);
    EXPECT_EQ(wallet.payable(order), all->paid);
}

/// Payments to and from the wallet, blocks, forks and restarts.
TEST(LiveWallet, ShowsTheBalanceOfChainAndPool) {
    std::size_t paid = 0;
    for (std::uint64_t seed = 1; seed <= test::seeds_to_try(3); ++seed) {
        SCOPED_TRACE(seed);
        TestNetwork network{4, settings(seed)};
        WalletNode node{network};
        node.unlock();
        connect_all(network);
        Random random{seed};
        std::vector<Transaction> sent;
        for (int step = 0; step < 250; ++step) {
            const std::size_t who = 1 + random.below(network.size() - 1);
            if (random.chance(1, 3)) {
                network.pay(who, node.address(), Amount{1 + random.below(bezants(1).value)},
                            Amount{1'000 + random.below(1'000)});
            } else if (random.chance(1, 3)) {
                const Amount amount{1 + random.below(node.wallet().balance().spendable.value + 1)};
                if (auto payment = node.pay(order_of(amount, TestNetwork::person(who).owner, 10)))
                    sent.push_back(*payment);
            } else if (random.chance(1, 20)) {
                node.restart();
                node.unlock();
                for (const Transaction& again : node.wallet().to_submit()) node.hand_in(again);
            } else {
                network.mine(who);
                if (random.chance(1, 3)) network.mine(random.below(network.size()));
            }
            network.run_for(random.exponential(milliseconds(500)));
            ASSERT_EQ(node.wallet().balance(), naive_balance(node, sent)) << step;
            expect_pays_what_is_usable(node.wallet());
            ASSERT_FALSE(testing::Test::HasFailure()) << step;
        }
        paid += sent.size();
        EXPECT_NE(node.archive().window_edge(), genesis_index) << "it forgets old blocks";
    }
    EXPECT_GT(paid, 30U);
}

class WalletAmongOthers : public testing::Test {
protected:
    WalletAmongOthers() {
        connect_all(network);
        node.unlock();
    }
    /// Pays the wallet and confirms the payment.
    void earn(Amount amount = bezants(1), std::size_t times = 1) {
        for (std::size_t i = 0; i < times; ++i) {
            network.pay(1, node.address(), Amount{amount.value - 10'000}, Amount{10'000});
            network.run_for(seconds(5));
        }
        network.mine(1);
        network.run_for(seconds(5));
    }
    [[nodiscard]] PublicKeyHash stranger() const { return TestNetwork::person(2).owner; }
    [[nodiscard]] std::optional<HistoryItem> item_of(const Transaction& payment) {
        for (const HistoryItem& item : node.wallet().history(SIZE_MAX))
            if (item.payment.id == transaction_id(payment)) return item;
        return std::nullopt;
    }
    std::optional<SendError> error(const SendOrder& order) {
        return error_of(node.wallet().pay(order, random, network.now()));
    }

    TestNetwork network{3};
    WalletNode node{network};
    Random random{3};
};

TEST_F(WalletAmongOthers, WaitingPaymentsAreVisibleAtOnce) {
    network.pay(1, node.address(), Amount{5'000}, Amount{1'000});
    network.run_for(seconds(5));
    EXPECT_EQ(node.wallet().balance(), (WalletBalance{.spendable = {},
                                                      .immature = {},
                                                      .waiting_change = {},
                                                      .waiting_incoming = Amount{5'000}}));
    const HistoryItem waiting = node.wallet().history(10).front();
    EXPECT_EQ(waiting.status, PaymentStatus::waiting);
    EXPECT_EQ(waiting.confirmations, 0U);
    EXPECT_EQ(waiting.payment.received, Amount{5'000});
    EXPECT_EQ(waiting.payment.counterparts.front().owner, TestNetwork::person(1).owner);
    EXPECT_EQ(waiting.payment.time, wallet_seconds(network.now() - seconds(5)));
    EXPECT_EQ(error(order_of(Amount{1'000}, stranger(), 1)), SendError::insufficient_funds)
        << "a stranger's waiting payment is not spendable";
    network.mine(1);
    network.run_for(seconds(5));
    EXPECT_EQ(node.wallet().balance().spendable, Amount{5'000});
    EXPECT_EQ(node.wallet().history(10).front().confirmations, 1U);
}

TEST_F(WalletAmongOthers, TracksALimitedNumberOfWaitingPayments) {
    node.waiting_of_others_max = 3;
    node.restart();
    const PublicKeyHash address = node.address();
    for (std::size_t coin = 0; coin < 5; ++coin) node.hand_in(network.payment(1, coin, address));
    EXPECT_EQ(node.participant().mempool().size(), 5U);
    EXPECT_EQ(node.wallet().history(10).size(), 3U);
    network.mine(0);
    EXPECT_EQ(node.wallet().history(10).size(), 5U) << "all confirmed payments are known";
    node.hand_in(network.payment(1, 5, address));
    EXPECT_EQ(node.wallet().history(10).front().status, PaymentStatus::waiting)
        << "there is room again";
}

TEST_F(WalletAmongOthers, SendsChangeToANewKey) {
    earn();
    const auto payment = node.pay(order_of(Amount{30'000'000}, stranger()));
    ASSERT_TRUE(payment);
    network.run_for(seconds(5));
    const HistoryItem item = item_of(*payment).value();
    EXPECT_EQ(item.payment.kind, PaymentKind::ours);
    EXPECT_EQ(item.payment.fee, Amount{3 * encoded_size(*payment)});
    ASSERT_EQ(item.payment.counterparts.size(), 1U);
    EXPECT_EQ(item.payment.counterparts.front(), (Output{Amount{30'000'000}, stranger()}));
    EXPECT_EQ(node.wallet().balance().spendable, Amount{});
    EXPECT_EQ(node.wallet().balance().waiting_change, item.payment.received);
    for (const UnspentCoin& coin : node.wallet().unspent()) {
        if (coin.confirmations > 0) continue;
        EXPECT_EQ(coin.path.branch, keys::KeyBranch::change);
    }
    EXPECT_EQ(network[1].mempool().size(), 1U) << "the other participant has it";
    network.mine(2);
    network.run_for(seconds(5));
    EXPECT_EQ(item_of(*payment)->confirmations, 1U);
}

TEST_F(WalletAmongOthers, SpendsNoCoinTwice) {
    earn(bezants(1), 4);
    std::set<OutPoint> spent;
    for (int i = 0; i < 4; ++i) {
        const auto payment = node.pay(order_of(Amount{60'000'000}, stranger()));
        ASSERT_TRUE(payment);
        for (const Input& input : payment->inputs) EXPECT_TRUE(spent.insert(input.previous).second);
        network.run_for(seconds(1));
    }
    // Now only change of its own payments is left.
    const auto chained = node.pay(order_of(Amount{50'000'000}, stranger()));
    ASSERT_TRUE(chained);
    network.run_for(seconds(1));
    EXPECT_EQ(network[1].mempool().size(), 5U);
}

// Chains of payments have a maximum length. Each coin allows as many before the next block, in
// whatever order the coins are used.
TEST_F(WalletAmongOthers, PaysUntilAllChainsAreFull) {
    constexpr std::size_t coins = 3;
    earn(bezants(1), coins);
    const SendOrder order = order_of(Amount{10'000}, stranger());
    for (std::size_t i = 0; i < coins * MempoolLimits{}.ancestors_max; ++i) {
        ASSERT_TRUE(node.pay(order)) << i;
        ASSERT_TRUE(node.wallet().to_submit().empty()) << i << ": the pool refused it";
    }
    EXPECT_EQ(error(order), SendError::chain_too_long);
    EXPECT_EQ(node.wallet().payable(order), Amount{});
    network.run_for(seconds(1));
    network.mine(1);
    network.run_for(seconds(5));
    EXPECT_TRUE(node.pay(order));
}

TEST_F(WalletAmongOthers, CombinesChangeAndConfirmedCoins) {
    earn(bezants(1), 2);
    ASSERT_TRUE(node.pay(order_of(Amount{50'000'000}, stranger())));
    const SendOrder order = order_of(Amount{140'000'000}, stranger());
    ASSERT_TRUE(node.pay(order));
    EXPECT_TRUE(node.wallet().to_submit().empty());
    EXPECT_EQ(error(order), SendError::insufficient_funds);
}

TEST_F(WalletAmongOthers, PaysItsWholeBalance) {
    earn(bezants(1), 2);
    ASSERT_TRUE(node.pay(order_of(Amount{50'000'000}, stranger())));
    SendOrder all = order_of({}, stranger());
    all.meaning = keys::AmountMeaning::all;
    const Amount most = node.wallet().payable(all);
    const auto payment = node.pay(all);
    ASSERT_TRUE(payment);
    const Receipt receipt = node.wallet().receipt_of(all, *payment);
    EXPECT_EQ(receipt.paid, most);
    EXPECT_EQ(receipt.fee, Amount{3 * encoded_size(*payment)});
    EXPECT_EQ(node.wallet().balance(), WalletBalance{});
    EXPECT_EQ(error(all), SendError::insufficient_funds);
}

TEST_F(WalletAmongOthers, TakesTheFeeFromTheAmount) {
    earn();
    SendOrder order = order_of(Amount{50'000'000}, stranger());
    order.meaning = keys::AmountMeaning::spent;
    const auto payment = node.pay(order);
    ASSERT_TRUE(payment);
    const Receipt receipt = node.wallet().receipt_of(order, *payment);
    EXPECT_EQ(receipt.paid.value + receipt.fee.value, 50'000'000U);
    order.outputs.push_back(order.outputs.front());
    EXPECT_EQ(error(order), SendError::out_of_range) << "it is unclear which amount pays the fee";
}

TEST_F(WalletAmongOthers, PaysOnceForAnIdempotencyKey) {
    earn(bezants(1), 3);
    SendOrder order = order_of(Amount{10'000}, stranger());
    order.idempotency_key = "invoice 7";
    EXPECT_EQ(node.wallet().made_before(order).value(), std::nullopt);
    const auto payment = node.pay(order);
    ASSERT_TRUE(payment);
    const Receipt receipt = node.wallet().receipt_of(order, *payment);
    EXPECT_EQ(node.wallet().made_before(order).value(), receipt);
    node.restart();
    order.units_per_byte += 1;
    EXPECT_EQ(node.wallet().made_before(order).value(), receipt)
        << "limits on the cost do not matter";
    network.mine(1);
    network.run_for(seconds(5));
    EXPECT_EQ(node.wallet().made_before(order).value(), receipt);
    SendOrder other = order;
    other.outputs.front().amount = Amount{10'001};
    EXPECT_EQ(error_of(node.wallet().made_before(other)), SendError::key_of_another);
    other.idempotency_key = "invoice 8";
    EXPECT_EQ(node.wallet().made_before(other).value(), std::nullopt);
}

TEST_F(WalletAmongOthers, AnIdempotencyKeyIsFreeAfterItsPaymentWasGivenUp) {
    earn();
    SendOrder order = order_of(Amount{10'000}, stranger());
    order.idempotency_key = "invoice 7";
    const auto payment = node.wallet().pay(order, random, {});
    ASSERT_TRUE(payment);
    ASSERT_TRUE(node.wallet().made_before(order).value());
    ASSERT_TRUE(node.wallet().give_up(transaction_id(*payment)));
    EXPECT_EQ(node.wallet().made_before(order).value(), std::nullopt);
    EXPECT_TRUE(node.pay(order));
}

TEST_F(WalletAmongOthers, KeepsItsPaymentsOverARestart) {
    earn();
    const auto payment = node.pay(order_of(Amount{30'000'000}, stranger()));
    ASSERT_TRUE(payment);
    node.restart();
    EXPECT_EQ(node.participant().mempool().size(), 0U);
    EXPECT_EQ(item_of(*payment)->status, PaymentStatus::waiting);
    node.unlock();
    EXPECT_EQ(error(order_of(bezants(1), stranger())), SendError::insufficient_funds);
    ASSERT_EQ(node.wallet().to_submit(), std::vector{*payment});
    node.hand_in(*payment);
    EXPECT_TRUE(node.wallet().to_submit().empty());
    EXPECT_EQ(node.wallet().give_up(transaction_id(*payment)).error(), GiveUpError::held)
        << "other nodes may have it, too";
}

TEST_F(WalletAmongOthers, GivesUpAPaymentThatIsNotInThePool) {
    earn();
    const auto payment = node.wallet().pay(order_of(Amount{30'000'000}, stranger()), random, {});
    ASSERT_TRUE(payment);
    EXPECT_EQ(node.wallet().balance().spendable, Amount{});
    EXPECT_TRUE(node.wallet().give_up(transaction_id(*payment)));
    EXPECT_EQ(node.wallet().give_up(transaction_id(*payment)).error(), GiveUpError::unknown);
    EXPECT_EQ(node.wallet().balance().spendable, Amount{bezants(1).value - 10'000});
    node.restart();
    EXPECT_FALSE(item_of(*payment));
    EXPECT_TRUE(node.wallet().to_submit().empty());
}

TEST_F(WalletAmongOthers, ReportsAnAttemptedDoubleSpend) {
    const Transaction honest = network.payment(1, 0, node.address());
    const Transaction rival = network.payment(1, 0, stranger());
    node.hand_in(honest);
    node.hand_in(rival);
    ASSERT_EQ(node.notices.size(), 1U);
    EXPECT_EQ(node.notices[0].kind, WalletNotice::Kind::double_spend_attempted);
    EXPECT_EQ(node.notices[0].payment.id, transaction_id(honest));
    EXPECT_EQ(node.notices[0].rival, transaction_id(rival));
    const std::string text = to_text(node.notices[0], "tbzt");
    EXPECT_THAT(text, HasSubstr("ATTEMPTED DOUBLE SPEND: "));
    EXPECT_THAT(text, HasSubstr("which pays you 0.99999 BZT from " +
                                address_of(TestNetwork::person(1).owner, "tbzt")));
    // A double spend between strangers is not reported.
    node.hand_in(network.payment(1, 1, stranger()));
    node.hand_in(network.payment(1, 1, TestNetwork::person(1).owner));
    EXPECT_EQ(node.notices.size(), 1U);
}

TEST_F(WalletAmongOthers, ReportsAPaymentWhoseCoinsWereSpent) {
    const Transaction honest = network.payment(1, 0, node.address());
    const Transaction child = network.payment_of(
        coin_of(network.payment(1, 1, TestNetwork::person(2).owner), 0, TestNetwork::person(2)),
        node.address());
    node.hand_in(honest);
    node.hand_in(network.payment(1, 1, TestNetwork::person(2).owner));
    node.hand_in(child);
    EXPECT_EQ(node.wallet().history(10).size(), 2U);
    const std::vector<Transaction> rivals{network.payment(1, 0, stranger()),
                                          network.payment(1, 1, TestNetwork::person(1).owner)};
    const BlockIndex block = network.block_on(genesis_index, rivals, Amount{2'000});
    const auto outsider = network.stranger(0);
    network.says(*outsider, Headers{.headers = {block}});
    network.says(*outsider, BlockMessage{block});
    const auto tell = [&] {
        EXPECT_EQ(item_of(honest)->status, PaymentStatus::lost);
        EXPECT_EQ(item_of(honest)->rivals, std::vector{transaction_id(rivals[0])});
        EXPECT_EQ(item_of(child)->status, PaymentStatus::lost)
            << "it depends on a stranger's payment that was lost";
        EXPECT_EQ(item_of(child)->rivals, std::vector{transaction_id(rivals[1])});
        EXPECT_EQ(node.wallet().balance(), WalletBalance{});
    };
    ASSERT_EQ(network.tip(0), block);
    tell();
    // The participant reports the attempt, and then the chain shows that it succeeded.
    std::vector<WalletNotice> lost = node.notices;
    std::erase_if(lost, [](const WalletNotice& notice) {
        return notice.kind != WalletNotice::Kind::payment_lost;
    });
    ASSERT_EQ(lost.size(), 2U);
    for (const WalletNotice& notice : lost)
        EXPECT_THAT(to_text(notice, "tbzt"), HasSubstr("PAYMENT LOST: "));
    node.restart();
    tell();
}

TEST_F(WalletAmongOthers, ThePasswordUnlocksItForALimitedTime) {
    node.wallet().lock();
    EXPECT_FALSE(node.wallet().locks_at());
    EXPECT_EQ(error(order_of(Amount{1'000}, stranger())), SendError::locked);
    EXPECT_THAT(unsealed_seed(node.file(), "wrong horse").error().what, HasSubstr("password"));
    EXPECT_THAT(node.wallet().unlock(keys::secret_of(8).seed(), network.now()).error().what,
                HasSubstr("another wallet"));
    EXPECT_FALSE(node.wallet().is_unlocked());
    const Time end = network.now() + seconds(60);
    ASSERT_TRUE(
        node.wallet().unlock(unsealed_seed(node.file(), WalletNode::password).value(), end));
    EXPECT_EQ(node.wallet().locks_at(), end);
}

TEST_F(WalletAmongOthers, AWatchOnlyWalletPreparesPaymentsToSignElsewhere) {
    earn();
    node.use(keys::watch_only(node.wallet().file()));
    network.crash(0);
    network.start(0);
    connect_all(network);
    EXPECT_EQ(unsealed_seed(node.file(), WalletNode::password).error().what,
              "this wallet only watches");
    EXPECT_EQ(error(order_of(Amount{1'000}, stranger())), SendError::locked);
    const auto payment = node.wallet().prepare(order_of(Amount{30'000'000}, stranger()), random);
    ASSERT_TRUE(payment);
    EXPECT_EQ(node.wallet().balance().spendable, Amount{bezants(1).value - 10'000});
    const auto done =
        keys::sign(*payment, keys::keyring_of(7), network.archive().parameters().genesis_hash);
    ASSERT_TRUE(done && done->is_complete());
    node.hand_in(done->transaction);
    network.run_for(seconds(1));
    EXPECT_EQ(node.wallet().balance().spendable, Amount{}) << "now the coins are reserved";
    network.crash(0);
    network.start(0);
    EXPECT_EQ(node.wallet().to_submit(), std::vector{done->transaction});
}

TEST_F(WalletAmongOthers, RefusesInvalidOrders) {
    earn();
    EXPECT_EQ(error({.outputs = {}, .units_per_byte = 1}), SendError::out_of_range);
    EXPECT_EQ(error(order_of(Amount{}, stranger())), SendError::out_of_range);
    EXPECT_EQ(error({.outputs = {{Amount{1}, stranger()}, {Amount{UINT64_MAX}, stranger()}},
                     .units_per_byte = 1}),
              SendError::out_of_range);
    EXPECT_EQ(error(order_of(bezants(100), stranger())), SendError::insufficient_funds);
    for (int i = 0; i <= static_cast<int>(SendError::not_written); ++i)
        EXPECT_FALSE(to_text(static_cast<SendError>(i)).empty());
}

TEST_F(WalletAmongOthers, DoesNotIssueAnAddressTwiceAfterARestart) {
    const PublicKeyHash first = node.address();
    const keys::WalletFile old = node.file();
    network.crash(0);
    node.use(old);  // the old file: only the store knows that the address was issued
    network.start(0);
    const PublicKeyHash second = node.address();
    EXPECT_EQ(node.wallet().keyring().path_of(first), keys::receiving(0));
    EXPECT_EQ(node.wallet().keyring().path_of(second), keys::receiving(1));
}

TEST_F(WalletAmongOthers, RescansTheChainForNewKeys) {
    // The wallet knows only its first key, but the chain has coins of the 19th.
    keys::Keyring all = keys::keyring_of(7);
    keys::WalletFile narrow = node.file();
    narrow.keys = all.keys();
    for (keys::BranchKeys& branch : narrow.keys) branch.keys.resize(2);
    const PublicKeyHash late = keys::owner_at(all, keys::receiving(18));
    network.pay(1, late, Amount{5'000}, Amount{1'000});
    network.pay(2, keys::owner_at(all, keys::receiving(1)), Amount{3'000}, Amount{1'000});
    network.run_for(seconds(5));
    network.mine(1);
    network.run_for(seconds(5));
    EXPECT_EQ(node.wallet().balance().spendable, Amount{8'000});
    network.crash(0);
    node.use(narrow);
    network.start(0);
    EXPECT_EQ(node.wallet().balance().spendable, Amount{3'000});
    node.unlock();
    EXPECT_FALSE(node.wallet().is_complete());
    EXPECT_EQ(error(order_of(Amount{1'000}, stranger())), SendError::scanning);
    ASSERT_TRUE(node.wallet().scan().value());
    EXPECT_EQ(node.wallet().balance().spendable, Amount{8'000});
    EXPECT_EQ(node.wallet().file().keys[0].used, 19U);
    // Keys derived beyond that were never issued, so no block is read again for them.
    node.restart();
    node.unlock();
    EXPECT_TRUE(node.wallet().is_complete());
}

}  // namespace
}  // namespace bezant::node
