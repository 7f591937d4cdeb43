// SPDX-License-Identifier: Apache-2.0
// A live wallet, its books and its planner by themselves: the test gives each notice and the time.
#include "node/wallet/wallet_scanner.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <vector>

#include "node/kept_pool.hpp"
#include "tests/support/death_in_new_process.hpp"
#include "tests/support/error_of.hpp"
#include "tests/unit/node/wallet/wallet_host.hpp"

namespace bezant::node {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

class WalletScannerAlone : public testing::Test {
public:
    explicit WalletScannerAlone(const WalletHost::Settings& settings = {}) : host(settings) {
        host.restart_without_wallet();
    }

    void start(const WalletLimits& limits = {}) {
        live.emplace(stored(), database, keyring, host.driver(), limits,
                     [this](const WalletNotice& notice) { told.push_back(notice); });
        live->update(now);
    }
    WalletContent stored() { return database.read().value(); }
    bool announce(const Transaction& payment) {
        const TransactionIndex index = host.pool().find(host.hand_in(payment)).value();
        return live->noticed(PaymentAccepted{{}, index}, now);
    }
    [[nodiscard]] Transaction deposit(std::uint32_t coin) const {
        return host.strangers_payment(coin, WalletHost::address(1));
    }
    [[nodiscard]] const PaymentFacts* known(const Transaction& payment) const {
        return live->graph().find(transaction_id(payment));
    }
    [[nodiscard]] OutPoint first_coin(std::uint32_t index) const {
        return {transaction_id(host.parameters().genesis.transactions.front()), index};
    }

    WalletHost host;
    keys::Keyring keyring = keys::keyring_of(7);
    const std::string database_path = host.path() + ".alone";
    WalletDatabase database = WalletDatabase::open(database_path, host.path()).value();
    std::optional<WalletScanner> live;
    std::vector<WalletNotice> told;
    Time now = host.now;
};

TEST_F(WalletScannerAlone, ReadsAndStoresOnePortionOfBlocksOrTransactionsAtATime) {
    for (int i = 0; i < 9; ++i) host.mine();
    start({.portion_blocks = 3});
    EXPECT_EQ(live->scanned_height(), Height{2});
    EXPECT_THAT(told, IsEmpty()) << "later blocks may change everything";
    start({.portion_transactions = 2});
    EXPECT_EQ(live->scanned_height(), Height{4});
    live->read_blocks(now);
    EXPECT_EQ(stored().progress, live->content().progress);
    EXPECT_EQ(stored().progress.reach, Height{6});
    EXPECT_EQ(stored().progress.genesis, host.parameters().genesis_hash);
    EXPECT_EQ(std::ranges::distance(live->graph().all()), 1) << "strangers' rewards are not kept";
    keys::Keyring other{keys::test_account};
    ASSERT_TRUE(database.merge_keys_into(other));
    EXPECT_EQ(other.keys(), keyring.keys());
    EXPECT_EQ(other.keys().front().used, 1U);
}

TEST_F(WalletScannerAlone, ReadsTheChainAgainOnlyForNewKeysWithinTheGapLimit) {
    const keys::AccountKeys all = keyring.keys();
    keys::AccountKeys few = all;
    few.back().keys.resize(2);
    keyring = keys::Keyring{keys::test_account, keys::gap_limit_of_bip44, few};
    host.grow(host.tip(), {}, keys::owner_at(WalletHost::all_keys(), keys::change(2)));
    start();
    EXPECT_NE(live->state(), WalletState::scanning);
    ASSERT_TRUE(keyring.merge(all, keys::gap_limit_of_bip44));
    EXPECT_EQ(live->state(), WalletState::scanning);
    live->update(now);
    EXPECT_EQ(live->books().unspent().size(), 2U);
}

TEST_F(WalletScannerAlone, DoesNotWaitForBlocksThatWereSetAside) {
    host.mine();
    const BlockHash second = host.mine();
    start();
    host.driver().handle(BlockSetAside{host.driver().archive().blocks().find(second).value()});
    host.run();
    live->update(now);
    EXPECT_EQ(live->scanned_height(), Height{1});
    EXPECT_EQ(live->state(), WalletState::up_to_date);
}

TEST_F(WalletScannerAlone, ReportsEachChangeOnceInTheOrderOfTheChain) {
    std::vector<Transaction> deposits;
    for (std::uint32_t coin = 0; coin < 5; ++coin) deposits.push_back(deposit(coin));
    const BlockHash block = host.grow(host.tip(), deposits, {});
    host.hand_in(deposit(5));
    start();
    ASSERT_EQ(told.size(), 7U) << "one waits in the mempool, and one is of the genesis block";
    EXPECT_EQ(told[0].item.status, PaymentStatus::waiting);
    const std::uint32_t time = host.branches().block(block).header.time;
    for (std::uint32_t i = 0; i < 5; ++i) {
        EXPECT_EQ(told[i + 2].item.block, (Sighting{Height{1}, i + 1, block, time}));
        EXPECT_EQ(known(deposits[i])->seen_at, from_unix_seconds(time));
        EXPECT_THAT(known(deposits[i])->spent,
                    ElementsAre(Output{bezants(1), host.stranger().owner}));
    }
    for (const WalletNotice& each : told) EXPECT_TRUE(database.reported(each.item.payment.id));
    told.clear();
    now = host.now - seconds(400'000'000);
    const BlockHash later = host.mine();
    live->update(now);
    start();
    ASSERT_EQ(told.size(), 1U);
    EXPECT_EQ(told[0].before, PaymentStatus::waiting);
    EXPECT_EQ(told[0].item.time, host.branches().block(later).header.time);
    std::size_t visits = 0;
    live->books().visit_history(nullptr, [&](const PaymentFacts*) { return ++visits < 2; });
    EXPECT_EQ(visits, 2U);
}

TEST_F(WalletScannerAlone, OffersAPaymentForTwoWeeksAndAsLongAsItsChild) {
    start();
    EXPECT_FALSE(announce(host.strangers_payment(1, {})));
    const Transaction parent = host.strangers_payment(0, host.stranger().owner);
    const Transaction child = host.passed_on(parent, 0, WalletHost::address(1));
    host.hand_in(parent);
    EXPECT_TRUE(announce(child));
    const Time end = now + pool_time_max;
    now = end - microseconds(1);
    announce(child);
    live->update(now);
    EXPECT_THAT(live->offered(now), ElementsAre(known(parent), known(child)));
    EXPECT_THAT(live->offered(end), IsEmpty()) << "seeing it again did not extend its time";
    now = end;
    announce(child);
    EXPECT_THAT(live->offered(end), ElementsAre(known(parent), known(child)));
}

TEST_F(WalletScannerAlone, CountsEachWaitingPaymentOnceAgainstItsRoom) {
    start({.waiting_bytes = 3 * encoded_size(deposit(0))});
    const Transaction parent = host.strangers_payment(0, host.stranger().owner);
    EXPECT_TRUE(live->add({.payments = {facts_of(parent, {}, {}, now)}}));
    host.hand_in(parent);
    EXPECT_TRUE(announce(host.passed_on(parent, 0, WalletHost::address(1))));
    EXPECT_TRUE(announce(deposit(1)));
    EXPECT_TRUE(announce(deposit(1)));
    EXPECT_TRUE(announce(deposit(2)));
    EXPECT_FALSE(announce(deposit(3)));
    live->update(now);
    EXPECT_EQ(live->offered(now).size(), 4U);
    EXPECT_FALSE(announce(deposit(3)));
    EXPECT_THAT(live->offered(now + pool_time_max), IsEmpty());
    EXPECT_TRUE(announce(deposit(3))) << "expired payments take no room";
}

TEST_F(WalletScannerAlone, StoresAtOnceWhatItsOwnerHasSignedElsewhere) {
    start();
    const Transaction own = host.paid_elsewhere(live->books().unspent().front());
    announce(own);
    EXPECT_TRUE(stored().graph.find(transaction_id(own)));
    EXPECT_TRUE(live->add({.payments = {*known(own)}, .records = {.labels = {{{}, "rent"}}}}));
    EXPECT_EQ(live->content().records.labels.at({}), "rent");
    EXPECT_EQ(stored().records.labels, live->content().records.labels);
}

TEST_F(WalletScannerAlone, ReportsADoubleSpendThatPaysItEvenIfOneOfItsCoinsIsUnknown) {
    start();
    const TransactionId held = host.hand_in(host.strangers_payment(0, {}));
    Transaction rival = deposit(0);
    rival.inputs.push_back({{{{9}}, 0}, {}, {}});
    told.clear();
    live->noticed(
        DoubleSpendAttempted{host.pool().find(held).value(), host.driver().add_transaction(rival)},
        now);
    ASSERT_EQ(told.size(), 1U);
    EXPECT_EQ(told[0].item.payment.id, transaction_id(rival));
    EXPECT_THAT(told[0].item.rivals, ElementsAre(held));
}

TEST_F(WalletScannerAlone, SeesAKnownRewardOfAStrangerInItsBlock) {
    start();
    const Transaction reward = host.branches().block(host.mine()).transactions.front();
    EXPECT_TRUE(live->add({.payments = {facts_of(reward, {}, Height{1}, now)}}));
    live->update(now);
    EXPECT_EQ(live->books().status_of(known(reward)), PaymentStatus::confirmed);
}

TEST_F(WalletScannerAlone, AStaleRewardIsLostAtItsHeightAndNoLongerCountsAsReceived) {
    const BlockHash stale = host.grow(host.tip(), {}, WalletHost::address(1));
    start();
    EXPECT_EQ(live->books().restorable_keys(keys::KeyBranch::receiving), 2U);
    host.replace(1);
    live->update(now);
    const WalletBooks& books = live->books();
    EXPECT_EQ(books.restorable_keys(keys::KeyBranch::receiving), 1U);
    const PaymentFacts* const reward = known(host.branches().block(stale).transactions.front());
    EXPECT_THAT(books.since(Height{0}), ElementsAre(reward));
    EXPECT_THAT(books.since(Height{1}), IsEmpty());
    EXPECT_EQ(books.received_by({WalletHost::address(1)}, 1, true), Amount{});
}

TEST_F(WalletScannerAlone, StoresPaymentsInAnOrderThatIsTheSameInEachRun) {
    start();
    ChangeSet changes;
    for (std::uint64_t fee = 0; fee < 12; ++fee)
        changes.payments.push_back(facts_of(host.strangers_payment(0, {}, fee), {}, {}, Time{1}));
    EXPECT_TRUE(live->add(changes));
    auto plain = sqlite::Database::open_existing(database_path);
    auto rows = plain.prepare("SELECT hex(id) FROM transactions WHERE seen_at = 1 ORDER BY rowid");
    std::vector<std::string> ids;
    while (rows.step()) ids.emplace_back(rows.text(0));
    EXPECT_EQ(ids.size(), 12U);
    EXPECT_TRUE(std::ranges::is_sorted(ids));
}

TEST_F(WalletScannerAlone, KeepsTheSignaturesWithTheLowerFullIdAndNoRewardAsASpender) {
    const Transaction one = deposit(0);
    Transaction other = one;
    other.inputs.front().signature = {};
    const Transaction& reward = host.parameters().genesis.transactions.front();
    PaymentGraph graph;
    for (const Transaction& each : {one, other, reward}) graph.add(facts_of(each, {}, {}, now));
    EXPECT_EQ(full_transaction_id(graph.find(transaction_id(one))->transaction),
              std::min(full_transaction_id(one), full_transaction_id(other)));
    EXPECT_TRUE(graph.spenders(reward.inputs.front().previous).empty());
}

TEST_F(WalletScannerAlone, EndsTheProgramIfItsDatabaseCannotBeWritten) {
    start();
    sqlite::Database::open_existing(database_path).run("DROP TABLE labels");
    const ChangeSet changes{.records = {.labels = {{{}, "rent"}}}};
    const test::DeathInNewProcess death;
    EXPECT_EXIT(std::ignore = live->add(changes), testing::ExitedWithCode(4),
                "bezant: error: the wallet's database .* cannot be used");
}

/// Books of made-up payments, which need no signatures. The wallet has four coins.
class BooksOfMadeUpPayments : public WalletScannerAlone {
public:
    BooksOfMadeUpPayments() : WalletScannerAlone({.coins = 4}) { start(); }

    /// Adds a payment of coins of the wallet. No two have the same amount.
    const PaymentFacts* spend(const std::vector<OutPoint>& coins,
                              const std::set<Sighting>& sightings = {},
                              const PublicKeyHash& to = WalletHost::address(1)) {
        Transaction payment;
        for (const OutPoint& coin : coins)
            payment.inputs.push_back({coin, keyring.public_key(keys::receiving(0)), {}});
        payment.outputs = {{Amount{++count}, to}};
        PaymentFacts facts = facts_of(payment, {}, {}, now);
        facts.sightings.insert(sightings.begin(), sightings.end());
        EXPECT_TRUE(live->add({.payments = {facts}}));
        live->update(now);
        return known(payment);
    }
    [[nodiscard]] std::set<Sighting> in(const BlockHash& block) {
        return {{host.branches().height(block), static_cast<std::uint32_t>(count), block, 0}};
    }
    [[nodiscard]] HistoryItem item(const PaymentFacts* payment) const {
        return live->books().item_of(payment).value();
    }
    [[nodiscard]] bool is_news(const PaymentFacts* payment, std::uint32_t height) const {
        return std::ranges::count(live->books().since(Height{height}), payment) > 0;
    }

    std::uint64_t count = 0;
};

TEST_F(BooksOfMadeUpPayments, ListEachRivalOnceAndInOrderAndDoNotCountContestedChange) {
    const std::vector coins{first_coin(0), first_coin(1), first_coin(2), first_coin(3)};
    const PaymentFacts* const payment = spend(coins);
    const PaymentFacts* const child = spend({{payment->id, 0}});
    EXPECT_EQ(live->books().free_change().size(), 1U);
    EXPECT_TRUE(live->books().counts(child));
    std::set<TransactionId> rivals{spend({coins[0], coins[1]})->id};
    for (const OutPoint& coin : coins) rivals.insert(spend({coin})->id);
    EXPECT_THAT(item(payment).rivals, testing::ElementsAreArray(rivals));
    EXPECT_FALSE(item(payment).is_impossible);
    EXPECT_FALSE(live->books().counts(payment));
    EXPECT_FALSE(live->books().counts(child));
}

TEST_F(BooksOfMadeUpPayments, LoseAPaymentAndItsChildAtTheHeightOfTheFirstRival) {
    const std::vector coins{first_coin(0), first_coin(1), first_coin(2), first_coin(3)};
    const BlockHash first = host.mine();
    const BlockHash second = host.mine();
    const PaymentFacts* const payment = spend(coins);
    const PaymentFacts* const child = spend({{payment->id, 0}});
    const std::set<TransactionId> rivals{spend({coins[0], coins[3]}, in(second))->id,
                                         spend({coins[1]}, in(first))->id,
                                         spend({coins[2]}, in(second))->id};
    for (const PaymentFacts* const each : {payment, child}) {
        EXPECT_THAT(item(each).rivals, testing::ElementsAreArray(rivals));
        EXPECT_TRUE(item(each).is_impossible);
        EXPECT_TRUE(is_news(each, 0));
        EXPECT_FALSE(is_news(each, 1));
    }
    EXPECT_EQ(live->books().free_change().size(), 0U);
}

TEST_F(BooksOfMadeUpPayments, LoseOnlyWhatRivalsDisproveWhileTheyAreBehind) {
    const PaymentFacts* const ahead = spend({first_coin(0)}, {{Height{1}, 1, {{9}}, 0}});
    const PaymentFacts* const beaten = spend({first_coin(0)});
    const PaymentFacts* const child = spend({{beaten->id, 0}});
    const PaymentFacts* const orphan = spend({{{{9}}, 0}});
    spend({first_coin(0)}, in(host.tip()));
    EXPECT_EQ(item(orphan).status, PaymentStatus::waiting) << "its parent may yet come";
    for (const PaymentFacts* const each : {ahead, child})
        EXPECT_EQ(item(each).status, PaymentStatus::lost);
    live->books().update(true);
    EXPECT_EQ(item(ahead).status, PaymentStatus::waiting) << "its block may yet come";
    EXPECT_EQ(item(orphan).status, PaymentStatus::waiting);
    EXPECT_EQ(item(child).status, PaymentStatus::lost);
}

TEST_F(BooksOfMadeUpPayments, DoNotOwnAStrangersCoinThatAnInputClaimsWithOurKey) {
    spend({first_coin(4)}, {}, {});
    EXPECT_EQ(live->books().unspent().size(), 4U);
}

TEST_F(BooksOfMadeUpPayments, FindChangeOfAKeyThatIsDerivedLaterAndCountNothingTwice) {
    const PaymentFacts* const payment = spend({first_coin(0)}, {}, WalletHost::address(200));
    keyring.derive_keys(201);
    live->update(now);
    EXPECT_TRUE(live->books().free_change().contains({payment->id, 0}));
    EXPECT_EQ(live->books().received_by({WalletHost::address(0)}, 1, true), bezants(40));
    EXPECT_TRUE(live->books().counts(known(host.parameters().genesis.transactions.front())));
}

/// A payment may depend on three that wait. The wallet has four coins of 10 BZT.
class PlansWithShortChains : public WalletScannerAlone {
public:
    PlansWithShortChains()
        : WalletScannerAlone({.coins = 4, .participant = {.mempool = {.ancestors_max = 4}}}) {
        start();
    }

    /// Turns a confirmed coin into change of this value, by a chain of payments.
    TransactionId chain(std::uint32_t index, int length, Amount value) {
        keys::SpentCoin coin{first_coin(index), {bezants(10), WalletHost::address(0)}};
        const Output change{value, WalletHost::address(0)};
        const BlockHash& genesis = host.parameters().genesis_hash;
        for (int i = 0; i < length; ++i) {
            const auto draft = keys::prepare_payment(
                std::span{&coin, 1},
                i > 0 ? std::vector{change}
                      : std::vector{change, Output{Amount{bezants(10).value - value.value}, {}}},
                keyring, genesis);
            const Transaction payment = keys::sign(draft, keyring, genesis).value().transaction;
            announce(payment);
            coin = {{transaction_id(payment), 0}, change};
        }
        live->update(now);
        return coin.coin.transaction;
    }
    PaymentPlanner planner() { return PaymentPlanner{live->books()}; }
    PaymentPlanner::Plan plan(Amount amount, keys::AmountMeaning meaning = {}) {
        SendOrder order = host.order_of(amount, 0);
        order.meaning = meaning;
        Random random{1};
        return planner().choose(order, random);
    }
    Amount payable() { return planner().payable(host.order_of({}, 0)); }
};

TEST_F(PlansWithShortChains, SkipChangeThatDependsOnTooManyAndTakeSmallerChange) {
    chain(0, 2, bezants(9));
    chain(1, 2, bezants(8));
    chain(2, 1, bezants(2));
    chain(3, 1, bezants(1));
    EXPECT_EQ(payable(), bezants(9 + 2));
    EXPECT_EQ(plan(bezants(11), keys::AmountMeaning::spent).value().coins.size(), 2U);
    EXPECT_EQ(error_of(plan({}, keys::AmountMeaning::all)), SendError::chain_too_long);
    EXPECT_EQ(error_of(plan(bezants(21))), SendError::insufficient_funds);
    EXPECT_EQ(live->books().balance().spendable, Amount{}) << "a plan confirms no change";
}

TEST_F(PlansWithShortChains, TakeSeveralShortChainsIfTheMostValuableOneLeavesNoRoom) {
    const TransactionId full = chain(0, 4, bezants(9));
    chain(1, 3, bezants(8));
    chain(2, 1, bezants(7));
    chain(3, 1, bezants(6));
    EXPECT_EQ(payable(), bezants(7 + 6));
    EXPECT_EQ(plan(bezants(12)).value().change, bezants(1));
    EXPECT_EQ(error_of(planner().bump(full, {5}, keyring)), SendError::chain_too_long);
    for (const UnspentCoin& coin : live->books().unspent())
        EXPECT_EQ(coin.is_usable, !coin.is_reserved && coin.outpoint.transaction != full);
}

TEST_F(PlansWithShortChains, HoldTheirLimitsToTheUnit) {
    Random random{1};
    SendOrder order = host.order_of(Amount{1'000});
    order.outputs.push_back({});
    EXPECT_EQ(error_of(planner().choose(order, random)), SendError::out_of_range);
    order.outputs = {{Amount{1'000}, {}}, {Amount{UINT64_MAX}, {}}, {Amount{1'000}, {}}};
    EXPECT_EQ(error_of(planner().choose(order, random)), SendError::out_of_range);
    EXPECT_EQ(error_of(planner().bump({}, {keys::units_per_byte_max + 1}, keyring)),
              SendError::fee_too_high);
    EXPECT_EQ(error_of(planner().merge(bezants(10), {keys::units_per_byte_max})),
              SendError::nothing_to_merge);

    const Amount fee{encoded_size_of_transaction(1, 2) + encoded_size_of_transaction(1, 1)};
    const Amount dust = keys::dust_limit(1);
    const TransactionId enough = chain(0, 1, Amount{fee.value + dust.value});
    EXPECT_EQ(planner().bump(enough, {1, fee}, keyring).value().change, dust);
    const TransactionId lacking = chain(1, 1, Amount{fee.value + dust.value - 1});
    EXPECT_EQ(error_of(planner().bump(lacking, {1, fee}, keyring)), SendError::fee_too_high)
        << "it needs a second coin, which costs more";
}

class PlansWithManyCoins : public WalletScannerAlone {
public:
    PlansWithManyCoins() : WalletScannerAlone({.coins = 800}) { start(); }
};

TEST_F(PlansWithManyCoins, MergeAsManyAsFitIntoAPayment) {
    PaymentPlanner planner{live->books()};
    const std::size_t merged = planner.merge(bezants(10), {1}).value().coins.size();
    EXPECT_LE(encoded_size_of_transaction(merged, 1), host.parameters().transaction_bytes_max);
    EXPECT_GT(encoded_size_of_transaction(merged + 1, 1), host.parameters().transaction_bytes_max);
}

class PlansWithSmallPayments : public WalletScannerAlone {
public:
    PlansWithSmallPayments()
        : WalletScannerAlone({.coins = 8, .payment_bytes_max = encoded_size_of_transaction(7, 1)}) {
        start();
    }
};

TEST_F(PlansWithSmallPayments, FillAPaymentToItsLastByte) {
    PaymentPlanner planner{live->books()};
    EXPECT_EQ(planner.merge(bezants(10), {1}).value().coins.size(), 7U);
}

TEST_F(PlansWithSmallPayments, SpeedUpAPaymentWithTheFirstOfEqualCoins) {
    const test::Spend coin =
        test::coin_of(host.parameters().genesis.transactions.front(), 8, host.stranger());
    const Output half{Amount{bezants(1).value / 2 - 500}, WalletHost::address(1)};
    const TransactionId id =
        host.hand_in(test::make_payment(std::span{&coin, 1}, {half, half}, host.parameters()));
    PaymentPlanner planner{live->books()};
    EXPECT_EQ(planner.bump(id, {50}, keyring).value().coins.front().coin, (OutPoint{id, 0}));
}

}  // namespace
}  // namespace bezant::node
