// SPDX-License-Identifier: Apache-2.0
// How a light wallet pays. The driver checks that each payment is stored before it is sent.
#include "tests/unit/wallet/light/light_world.hpp"
#include "wallet/books/exclusion.hpp"
#include "wallet/books/node_policy.hpp"
#include "wallet/keys/signing.hpp"

namespace bezant::light {
namespace {

struct Paying : testing::Test {
    Paying() {
        world.join(KeyAge::used);
        world.settle();
    }

    Receipt pay(Amount amount, const std::string& key = {}) {
        const Receipt receipt = world.wallet->pay(order_of(amount, key), world.now).value();
        world.turn();
        return receipt;
    }
    void refuse_payments() {
        world.hosts.at(ada).lie = [this](const Question& asked, Reply& reply) {
            if (!std::holds_alternative<Submit>(asked)) return;
            refused = std::exchange(world.node().mempool, {});
            reply = Refusal{Refusal::Why::payment, "fee_too_low"};
        };
    }

    LightWorld world{local_network(9, std::vector<Output>(6, {bezants(10), mine_at(0)}))};
    std::vector<Transaction> refused;
};

TEST_F(Paying, ItPaysTheFeeThatItQuoted) {
    const auto plan = world.wallet->at(world.now).quote(order_of(bezants(25)));
    const Receipt receipt = pay(bezants(25));
    EXPECT_EQ(receipt.fee, plan.value().fee);
    EXPECT_FALSE(world.wallet->source().is_delivered(receipt.payment));
    world.settle();
    EXPECT_TRUE(world.wallet->source().is_delivered(receipt.payment));
    EXPECT_FALSE(world.wallet->abandon(receipt.payment, world.now));
    world.expect_recount();
}

TEST_F(Paying, AKeyPaysOnceThroughARestartAtAnyStep) {
    for (std::uint64_t steps = 0; steps < 6; ++steps) {
        const SendOrder order = order_of(bezants(1), "order " + std::to_string(steps));
        const Receipt receipt = pay(bezants(1), order.idempotency_key);
        for (std::uint64_t i = 0; i < steps; ++i) world.step();
        world.restart();
        EXPECT_EQ(world.wallet->pay(order, world.now).value(), receipt);
        world.settle();
        EXPECT_EQ(world.wallet->pay(order, world.now).value(), receipt);
        EXPECT_EQ(world.node().mempool.size(), steps + 1);
    }
    EXPECT_EQ(world.wallet->pay(order_of(bezants(2), "order 0"), world.now).error(),
              SendError::key_of_another);
}

TEST_F(Paying, ItDoesNotPayBeforeAServerIsSynced) {
    world.restart();
    EXPECT_EQ(world.wallet->pay(order_of(bezants(1)), world.now).error(), SendError::scanning);
    EXPECT_FALSE(world.wallet->source().fee_rate(world.now));
}

TEST_F(Paying, ARepeatedPaymentExcludesTheOneThatWasGivenUp) {
    for (const std::string key : {"rent", ""}) {
        refuse_payments();
        const Receipt first = pay(bezants(3), key);
        world.settle();
        EXPECT_EQ(world.problems(), Names{"refuses_payment " + ada});
        ASSERT_TRUE(world.wallet->abandon(first.payment, world.now));
        EXPECT_EQ(world.problems(), Names{});
        world.hosts.at(ada).lie = {};
        world.turn();
        world.restart();
        world.settle();
        EXPECT_TRUE(world.node().mempool.empty());

        EXPECT_NE(pay(bezants(3), key).payment, first.payment);
        world.settle();
        const Request old{world.node().parameters.genesis_hash, Submit{refused.at(0)}};
        EXPECT_TRUE(std::holds_alternative<Refusal>(world.node().answer(old)));
        world.node().mine_to(world.node().height() + 100);
        world.run_for(seconds(3));
        const WalletBooks& books = world.wallet->books();
        EXPECT_FALSE(exclusion_of(*books.graph().find(first.payment), books).coin);
    }
}

TEST_F(Paying, APaymentFromTheChangeOfOneThatHasComeBackIsNotLostWhileAServerIsSilent) {
    refuse_payments();
    const Receipt parent = pay(bezants(55));
    world.settle();
    ASSERT_TRUE(world.wallet->abandon(parent.payment, world.now));
    world.hosts.at(ada).lie = {};
    world.node().mempool = refused;
    world.run_for(seconds(30));
    const Receipt child = pay(bezants(1));
    world.run_for(seconds(3));
    world.hosts.at(ada).is_down = true;
    world.restart();
    world.run_for(seconds(3));
    const WalletBooks& books = world.wallet->books();
    for (const Receipt& each : {parent, child})
        EXPECT_EQ(books.status_of(books.graph().find(each.payment)), PaymentStatus::waiting);
}

TEST_F(Paying, ASubmittedChildDoesNotReviveAPaymentThatWasGivenUp) {
    const Receipt parent = pay(bezants(55));
    world.run_for(seconds(3));
    const auto child = keys::sign(world.wallet->prepare(order_of(bezants(1)), world.now).value(),
                                  keys::keyring_of(1), world.node().parameters.genesis_hash);
    world.node().mempool.clear();
    refuse_payments();
    world.node().mine();
    world.run_for(seconds(30));
    ASSERT_TRUE(world.wallet->abandon(parent.payment, world.now));
    ASSERT_TRUE(world.wallet->submit(child->transaction, world.now));
    EXPECT_TRUE(world.wallet->books().waiting().empty());
}

TEST_F(Paying, ARefusedPaymentIsOfferedOnceABlockAndForTwoWeeks) {
    refuse_payments();
    pay(bezants(3));
    world.settle();
    refused.clear();
    world.run_for(seconds(100));
    EXPECT_TRUE(refused.empty());
    world.node().mine();
    world.run_for(seconds(3));
    EXPECT_FALSE(std::exchange(refused, {}).empty());
    world.now = world.now + pool_time_max;
    world.restart();
    world.settle();
    EXPECT_TRUE(refused.empty());
    EXPECT_EQ(world.problems(), Names{"expired"});
}

TEST_F(Paying, APaymentThatWasSignedElsewhereIsCheckedAndOffered) {
    const auto prepared = world.wallet->prepare(order_of(bezants(3)), world.now).value();
    EXPECT_FALSE(world.wallet->submit(prepared.transaction, world.now));
    const Transaction payment =
        keys::sign(prepared, keys::keyring_of(1), world.node().parameters.genesis_hash)
            ->transaction;
    ASSERT_TRUE(world.wallet->submit(payment, world.now));
    ASSERT_TRUE(world.wallet->abandon(transaction_id(payment), world.now));
    ASSERT_TRUE(world.wallet->submit(payment, world.now));
    world.settle();
    EXPECT_EQ(world.node().mempool, std::vector{payment});
}

TEST_F(Paying, RequestsStayWithinTheGapLimitAndAnInventedPaymentTakesOnlyItsAddress) {
    world.node().pay(mine_at(small_gap - 1), bezants(1));
    world.run_for(seconds(3));
    for (const std::uint32_t index : {3U, 5U})
        EXPECT_EQ(world.wallet->request({}, world.now).value().owner, mine_at(index));
    EXPECT_FALSE(world.wallet->request({}, world.now));
}

TEST_F(Paying, KeysThatOnlyAStaleBlockPaidDoNotMoveTheGapLimit) {
    const auto change_at = [&](std::uint32_t index) {
        return keys::owner_at(world.wallet->keyring(), keys::change(index));
    };
    world.node().mempool = {world.node().gift(
        {{bezants(1), mine_at(small_gap)}, {bezants(1), change_at(small_gap - 1)}})};
    world.node().mine();
    world.run_for(seconds(3));
    world.node().cut(0);
    world.node().pay({}, bezants(1));  // a rival of the gift
    world.node().mine_to(2);
    world.run_for(seconds(3));
    EXPECT_FALSE(world.wallet->request({}, world.now));
    const Receipt receipt = pay(bezants(3));
    world.settle();
    world.node().mine();
    world.join(KeyAge::used);
    world.settle();
    EXPECT_EQ(world.balance().spendable.value, bezants(57).value - receipt.fee.value);
}

TEST_F(Paying, AKeyIsNotPaidAgainBecauseAStrangersPaymentHasLeftTheChain) {
    // So the order spends only the gift.
    SendOrder all = order_of({});
    all.meaning = keys::AmountMeaning::all;
    ASSERT_TRUE(world.wallet->pay(all, world.now));
    world.settle();
    world.node().mine();
    const TransactionId gift = world.node().pay(mine_at(1), bezants(90));
    world.node().mine();
    world.run_for(seconds(3));
    const Receipt first = pay(bezants(80), "rent");
    world.settle();
    // Only a payment of that one coin leaves the repetition no coin with which to exclude it.
    ASSERT_EQ(world.node().mempool.at(0).inputs.size(), 1U);
    refuse_payments();
    world.node().cut(1);
    world.node().pay(mine_at(2), bezants(1));  // only so that the next one spends another coin
    world.node().mempool = {world.node().gift({{bezants(90), mine_at(2)}})};
    world.node().mine_to(120);
    world.run_for(seconds(3));
    ASSERT_EQ(world.balance().spendable, bezants(90));
    EXPECT_EQ(pay(bezants(80), "rent"), first);
    ASSERT_TRUE(world.wallet->abandon(first.payment, world.now));
    EXPECT_EQ(error_of(world.wallet->pay(order_of(bezants(80), "rent"), world.now)),
              SendError::cannot_exclude);
    EXPECT_EQ(world.problems(), Names{"undone"});
    ASSERT_TRUE(world.wallet->abandon(gift, world.now));
    EXPECT_EQ(error_of(world.wallet->pay(order_of(bezants(80), "rent"), world.now)),
              SendError::cannot_exclude);
    EXPECT_EQ(world.problems(), Names{});
    EXPECT_TRUE(world.wallet->books().waiting().empty());
    world.hosts.at(ada).lie = {};
    world.node().mine_to(120 + final_confirmations);
    world.run_for(seconds(3));
    EXPECT_NE(pay(bezants(80), "rent"), first);
}

TEST_F(Paying, ALostPaymentInAMempoolDisplacesNoValidOne) {
    const auto signed_payment = [&](Amount amount) {
        return keys::sign(world.wallet->prepare(order_of(amount), world.now).value(),
                          keys::keyring_of(1), world.node().parameters.genesis_hash)
            ->transaction;
    };
    const Transaction of_all_coins = signed_payment(bezants(55));
    pay(bezants(3));
    world.settle();
    world.node().mine();
    world.add_host(eve);
    world.node().mempool = {of_all_coins};
    world.hosts.at(ada).ignores = [](const Question& asked) {
        return std::holds_alternative<Submit>(asked);
    };
    world.use(eve);
    world.run_for(seconds(3));
    const Receipt valid = pay(bezants(25));
    world.run_for(seconds(3));
    EXPECT_TRUE(world.wallet->source().is_delivered(valid.payment));
    EXPECT_FALSE(world.wallet->source().is_delivered(transaction_id(of_all_coins)));
}

TEST_F(Paying, AServerThatOnlyPretendsToTakeAPaymentIsFoundOut) {
    world.add_host(eve).lie = [](const Question&, Reply& reply) {
        if (auto* status = std::get_if<Status>(&reply)) status->fee_rate = 0;
    };
    world.use(eve);
    world.settle();
    EXPECT_EQ(world.wallet->source().fee_rate(world.now), 2U);
    refuse_payments();
    const Receipt receipt = pay(bezants(3));
    world.run_for(seconds(3));
    EXPECT_EQ(world.problems(), Names{"refuses_payment " + ada});
    ASSERT_TRUE(world.wallet->abandon(receipt.payment, world.now));
    world.turn();
    world.restart();
    world.settle();
    EXPECT_EQ(world.balance(), only_spendable(bezants(60)));
    world.hosts.at(ada).is_down = true;
    world.restart();
    world.run_for(seconds(3));
    EXPECT_EQ(world.balance(), only_spendable(bezants(60))) << "while the honest server is silent";
    world.hosts.at(ada).is_down = false;

    world.hosts.at(eve).lie = [](const Question&, Reply& reply) {
        if (auto* status = std::get_if<Status>(&reply)) status->fee_rate = UINT64_MAX;
    };
    world.run_for(seconds(30));
    EXPECT_EQ(world.wallet->source().fee_rate(world.now), 2U);
}

TEST_F(Paying, OfRivalsInTwoMempoolsOnlyOneCounts) {
    world.add_host(eve);
    for (const std::string& url : {ada, eve}) {
        const auto draft =
            world.wallet->prepare(order_of(bezants(url == ada ? 51 : 52)), world.now);
        world.node(url).mempool = {
            keys::sign(*draft, keys::keyring_of(1), world.node().parameters.genesis_hash)
                ->transaction};
    }
    world.use(eve);
    world.run_for(seconds(3));
    EXPECT_GT(world.balance().waiting_change, bezants(7));
    EXPECT_LT(world.balance().waiting_change, bezants(9));
}

}  // namespace
}  // namespace bezant::light
