// SPDX-License-Identifier: Apache-2.0
// What others send must not decide what a light wallet costs, and must not hide its money.
#include "tests/seeds.hpp"
#include "tests/unit/wallet/light/light_world.hpp"
#include "wallet/books/exclusion.hpp"
#include "wallet/books/statement.hpp"
#include "wallet/keys/signing.hpp"

namespace bezant::light {
namespace {

constexpr Amount dust{264};
constexpr Amount crumb{300};
const PublicKeyHash stranger{sha256(as_bytes("stranger")).bytes};

/// A wallet with 20 BZT in one coin.
struct Member {
    explicit Member(std::uint64_t seed = 1)
        : world(local_network(9, {{bezants(20), mine_at(0)}}), seed) {
        world.node().page_size = 4;
        world.join(KeyAge::used);
        world.settle();
    }

    [[nodiscard]] const StoredState& stored() const { return world.wallet->stored(); }
    [[nodiscard]] std::size_t file_bytes() const { return encoded(stored()).size(); }
    [[nodiscard]] bool has_coin(const OutPoint& coin) const {
        return world.wallet->books().free_coins().contains(coin);
    }

    void confirm() {
        world.node().mine();
        world.wallet->source().wake();
        world.settle();
    }
    /// Sends a large payment with one output for the wallet, and returns that coin.
    OutPoint get_large(Output own, std::uint32_t inputs = 1) {
        std::vector<Output> outputs(200, {dust, stranger});
        outputs[77] = own;
        return {transaction_id(world.node().invent(outputs, inputs)), 77};
    }
    /// Sends as many crumbs as the wallet keeps, and one payment more.
    void flood() {
        for (std::size_t sent = 0; sent <= crumbs_max; sent += 2'000)
            world.node().invent(std::vector<Output>(2'000, {crumb, mine_at(0)}));
        confirm();
    }
    /// Returns a signed payment of one coin of the first address, as another device would make it.
    [[nodiscard]] Transaction spend(const keys::SpentCoin& coin, Output paid) const {
        const BlockHash& genesis = stored().parameters.genesis_hash;
        const keys::Keyring& keyring = world.wallet->keyring();
        const auto draft = keys::prepare_payment(std::vector{coin}, {paid}, keyring, genesis);
        return keys::sign(draft, keyring, genesis).value().transaction;
    }

    LightWorld world;
};

/// Sends a payment of a drawn shape, and returns the coins above crumbs that it gives the wallet.
std::vector<keys::SpentCoin> send_anything(PlainNode& node, Random& random) {
    const auto few_or_many = [&](std::uint64_t many) {
        return 1 + random.below(random.chance(1, 2) ? 3 : many);
    };
    std::vector<Output> outputs(few_or_many(1'000) - 1, {dust, stranger});
    const std::vector<std::uint64_t> spans{50, 5'000, 110'000};
    const std::uint64_t span = random.pick(spans);
    for (std::uint64_t left = few_or_many(500); left > 0; --left) {
        const Output own{Amount{dust.value + random.below(span)},
                         mine_at(static_cast<std::uint32_t>(random.below(small_gap)))};
        outputs.insert(
            outputs.begin() + static_cast<std::ptrdiff_t>(random.below(outputs.size() + 1)), own);
    }
    const TransactionId id =
        transaction_id(node.invent(outputs, static_cast<std::uint32_t>(few_or_many(250))));
    std::vector<keys::SpentCoin> coins;
    for (std::uint32_t i = 0; i < outputs.size(); ++i)
        if (!keys::is_crumb(outputs[i].amount)) coins.push_back({{id, i}, outputs[i]});
    return coins;
}

/// Expects that each stored payment is about as long as what it gives the wallet.
void expect_bounded(const Member& member) {
    std::size_t crumbs = 0;
    for (const auto& [id, payment] : member.stored().payments) {
        if (concerns({}, payment.spent, member.world.wallet->keyring())) continue;
        std::uint64_t allowed = whole_bytes_max;
        for (const Output& output : payment.transaction.outputs) {
            if (output.owner == stranger) continue;
            allowed += output_bytes + output.amount.value / units_per_kept_byte;
            if (keys::is_crumb(output.amount)) ++crumbs;
        }
        EXPECT_LE(encoded_size(payment.transaction), allowed);
    }
    EXPECT_LE(crumbs, crumbs_max + small_gap * crumbs_of_address_min);
}

TEST(WalletCost, WhateverOthersSendTheWalletKeepsItsMoneyAndLittleElse) {
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(6) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        Member mia{seed};
        Random& random = mia.world.random;
        if (seed % 3 == 0) mia.flood();
        std::vector<keys::SpentCoin> real;
        for (int block = 0; block < 6; ++block) {
            for (std::uint64_t left = 1 + random.below(4); left > 0; --left)
                std::ranges::copy(send_anything(mia.world.node(), random),
                                  std::back_inserter(real));
            mia.confirm();
            if (random.chance(1, 3)) mia.world.restart();
            expect_bounded(mia);
        }
        mia.world.add_host(eve);
        mia.world.use(eve);
        mia.world.settle();
        expect_bounded(mia);
        for (const auto& [coin, output] : real) EXPECT_TRUE(mia.has_coin(coin));
        EXPECT_EQ(mia.world.problems(), seed % 3 == 0 ? Names{"ignores_crumbs"} : Names{});
        EXPECT_EQ(mia.world.state(), WalletState::up_to_date);
        const auto plan = mia.world.wallet->at(mia.world.now).quote(order_of(bezants(19)));
        EXPECT_LT(plan.value().coins.size(), 300U);
        SendOrder all = order_of({});
        all.meaning = keys::AmountMeaning::all;
        EXPECT_GT(mia.world.wallet->at(mia.world.now).quote(all).value().paid, bezants(19));
    }
}

TEST(WalletCost, TheCoinOfAnExcerptIsSpentUnderItsRealIndex) {
    Member mia;
    const std::size_t before = mia.file_bytes();
    std::vector<Output> outputs(2'000, {dust, stranger});
    outputs[1'234] = {Amount{50'000'000}, mine_at(1)};
    mia.world.node().mempool.push_back(mia.world.node().gift(outputs));
    mia.confirm();
    EXPECT_LT(mia.file_bytes(), before + 500);
    mia.world.restart();
    mia.world.settle();
    mia.world.expect_recount();
    const LightWallet& own = *mia.world.wallet;
    EXPECT_EQ(wallet_statement(own.books(), own.keyring(), {}).back().output, 1'234U);
    const Amount more_than_one_coin{bezants(20).value + 1'000'000};
    const TransactionId paid =
        mia.world.wallet->pay(order_of(more_than_one_coin), mia.world.now)->payment;
    mia.world.settle();
    mia.confirm();
    EXPECT_EQ(mia.world.status_of(paid), PaymentStatus::confirmed);
    mia.world.expect_recount();
}

TEST(WalletCost, AnExcerptGetsTheOutputsOfKeysThatComeLater) {
    Member mia;
    mia.world.restart(false);
    const auto beyond =
        static_cast<std::uint32_t>(mia.world.wallet->keyring().keys()[0].keys.size());
    std::vector<Output> outputs(300, {dust, stranger});
    outputs[5] = {Amount{200'000}, mine_at(beyond - 1)};
    outputs[6] = {Amount{200'000}, mine_at(1)};
    outputs[7] = {Amount{200'000}, mine_at(beyond)};
    const TransactionId id = transaction_id(mia.world.node().invent(outputs));
    mia.confirm();
    EXPECT_EQ(mia.stored().payments.at(id).output_indexes, (std::vector<std::uint32_t>{5, 6}));
    ASSERT_TRUE(mia.world.wallet->unlock(test_seed()));
    mia.world.settle();
    EXPECT_TRUE(mia.has_coin({id, 7}));
}

TEST(WalletCost, AnUndoneExcerptIsNotOfferedAndComesBack) {
    Member mia;
    const OutPoint coin = mia.get_large({Amount{500'000}, mine_at(1)}, 20);
    const Transaction whole = mia.world.node().mempool.back();
    mia.confirm();
    mia.world.hosts.at(ada).lie = [](const Question& question, Reply& /*reply*/) {
        EXPECT_FALSE(std::holds_alternative<Submit>(question));
    };
    mia.world.node().cut(0);
    mia.world.node().mine();
    mia.confirm();
    EXPECT_EQ(mia.world.balance(), only_spendable(bezants(20)));
    EXPECT_EQ(mia.world.problems(), Names{"undone"});
    mia.world.node().mempool.push_back(whole);
    mia.world.run_for(seconds(3));
    EXPECT_EQ(mia.world.balance().waiting_incoming, Amount{500'000});
    mia.confirm();
    EXPECT_TRUE(mia.has_coin(coin));
    EXPECT_EQ(mia.world.confirmed().size(), 2U);
}

TEST(WalletCost, AFileThatHasLargePaymentsWholeShrinksWhenItIsOpened) {
    Member mia;
    std::vector<OutPoint> coins;
    for (int i = 0; i < 10; ++i) coins.push_back(mia.get_large({dust, mine_at(0)}));
    mia.flood();
    const WalletBalance before = mia.world.balance();
    StoredState old = mia.stored();
    old.ignores_crumbs = false;
    const Block& block = mia.world.node().chain.back()->block;
    const Sighting first = *old.payments.at(coins[0].transaction).sightings.begin();
    for (std::uint32_t at = 1; at < block.transactions.size(); ++at) {
        PaymentFacts whole = facts_of(block.transactions[at], {}, first.height, {});
        whole.sightings.insert({first.height, at, first.block, first.time});
        old.servers[0].told.insert(whole.id);
        old.payments.insert_or_assign(TransactionId{whole.id}, std::move(whole));
    }
    const Bytes file = encoded(old);
    LightWallet opened{stored_state_from_bytes(file).value(), mia.world.wallet->keyring()};
    EXPECT_TRUE(opened.source().take_changed());
    EXPECT_LT(encoded(opened.stored()).size(), file.size() - 70'000);
    EXPECT_NEAR(static_cast<double>(opened.books().balance().spendable.value),
                static_cast<double>(before.spendable.value), 1'000);
    LightWallet again{stored_state_from_bytes(encoded(opened.stored())).value(), opened.keyring()};
    EXPECT_FALSE(again.source().take_changed());
    EXPECT_EQ(again.books().balance(), opened.books().balance());
}

TEST(WalletCost, AfterAFloodFurtherCrumbsCostNothing) {
    Member mia;
    mia.flood();
    const std::size_t before = mia.file_bytes();
    for (int i = 0; i < 30; ++i) mia.world.node().invent({{crumb, mine_at(0)}});
    mia.confirm();
    EXPECT_LT(mia.file_bytes(), before + 100);
    EXPECT_FALSE(mia.world.wallet->request({.amount = crumb}, mia.world.now));
    const PublicKeyHash owner = mia.world.wallet->request({}, mia.world.now).value().owner;
    mia.world.node().invent({{crumb, owner}});
    mia.world.node().invent({{crumb, owner}});
    mia.confirm();
    EXPECT_EQ(mia.world.wallet->at(mia.world.now).requests().at(0).received.value, 2 * crumb.value);
    const LightWallet& own = *mia.world.wallet;
    EXPECT_EQ(wallet_statement(own.books(), own.keyring(), {}).size(), 13U);
}

TEST(WalletCost, APaymentOfAnIgnoredCrumbByAnotherDeviceIsNotRepeated) {
    Member mia;
    mia.flood();
    const Output ignored{Amount{90'000}, mine_at(0)};
    const OutPoint coin{transaction_id(mia.world.node().invent({ignored})), 0};
    mia.confirm();
    ASSERT_FALSE(mia.has_coin(coin));
    const SendOrder order = order_of(Amount{80'000});
    const Transaction elsewhere = mia.spend({coin, ignored}, order.outputs[0]);
    mia.world.node().mempool.push_back(elsewhere);
    mia.world.run_for(seconds(3));
    EXPECT_EQ(mia.world.wallet->pay(order, mia.world.now).error(), SendError::scanning);
    EXPECT_TRUE(mia.world.problems().contains("unverified_payment " + ada));

    // The database of a node has it, and the owner has given it up. It can still be confirmed.
    mia.world.node().mempool.clear();
    PaymentFacts failed = facts_of(elsewhere, {ignored}, Height{1}, mia.world.now);
    failed.is_abandoned = true;
    mia.world.wallet->apply({.payments = {failed}});
    mia.world.node().mine_to(final_confirmations + 5);
    mia.confirm();
    EXPECT_EQ(mia.world.wallet->pay(order, mia.world.now).error(), SendError::cannot_exclude);
}

TEST(WalletCost, AnUndonePaymentOfAnIgnoredCrumbStillCountsAsMade) {
    Member mia;
    mia.flood();
    const Output ignored{Amount{90'000}, mine_at(0)};
    const OutPoint coin{transaction_id(mia.world.node().invent({ignored})), 0};
    mia.confirm();
    const SendOrder order = order_of(Amount{80'000});
    const Transaction by_node = mia.spend({coin, ignored}, order.outputs[0]);
    mia.world.wallet->apply({.payments = {facts_of(by_node, {ignored}, Height{3}, mia.world.now)}});
    mia.world.settle();
    mia.confirm();
    const WalletBooks& books = mia.world.wallet->books();
    EXPECT_EQ(books.item_of(books.graph().find(transaction_id(by_node)))->payment.sent,
              ignored.amount);
    mia.world.hosts.at(ada).lie = [](const Question& /*question*/, Reply& reply) {
        if (auto* status = std::get_if<Status>(&reply)) status->waiting.clear();
    };
    mia.world.node().cut(mia.world.node().height() - 1);
    mia.world.node().mine();
    mia.confirm();
    EXPECT_EQ(mia.world.wallet->at(mia.world.now).paid_to({order.outputs[0].owner}).sum,
              order.outputs[0].amount);
}

/// Gives the wallet so many ordinary payments.
void fill_history(Member& member, std::size_t payments) {
    member.world.node().page_size = proofs_max;
    for (std::size_t i = 1; i <= payments; ++i) {
        member.world.node().invent({{Amount{1'000'000}, mine_at(1)}, {bezants(1), stranger}});
        if (i % 20 == 0) member.world.node().mine();
    }
    member.confirm();
}

TEST(WalletCost, ANewPaymentNeitherRebuildsTheBooksNorSavesTheHistory) {
    Member bar;
    fill_history(bar, payments_without_base_max + 20);
    const auto oldest = [&] { return &bar.world.wallet->books().graph().all().front(); };
    // A rebuilt graph would lose this mark, which no interface of the books can set.
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast)
    const_cast<PaymentFacts*>(oldest())->offered_at = Time{1};
    bar.world.written_bytes = 0;
    const TransactionId id = transaction_id(bar.world.node().invent({{bezants(2), mine_at(1)}}));
    bar.world.run_for(seconds(3));
    EXPECT_EQ(bar.world.status_of(id), PaymentStatus::waiting);
    bar.confirm();
    EXPECT_EQ(bar.world.status_of(id), PaymentStatus::confirmed);
    EXPECT_EQ(oldest()->offered_at, Time{1});
    EXPECT_LT(bar.world.written_bytes, bar.file_bytes() / 10);
}

/// Does something to a wallet or its chain, at random.
void live_a_little(Member& member, std::uint64_t day) {
    LightWorld& world = member.world;
    switch (world.random.below(7)) {
        case 0:
            std::ignore = world.wallet->pay(order_of(bezants(1), std::to_string(day)), world.now);
            break;
        case 1:
            std::ignore = world.wallet->request({.note = std::to_string(day)}, world.now);
            break;
        case 2:
            world.node().cut(world.node().height() - 1);
            world.node().mine();
            break;
        case 3:
            fill_history(member, recent_changes_max / 2);
            break;
        case 4:
            member.get_large({Amount{200'000}, mine_at(2)});
            break;
        default:
            world.node().invent({{bezants(1), mine_at(1)}});
    }
}

// LightWorld::restart compares what it reads with the whole state.
TEST(WalletCost, AFileAndItsBaseHaveTheWholeWallet) {
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(4) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        Member bar{seed};
        fill_history(bar, payments_without_base_max + 1);
        for (std::uint64_t day = 0; day < 14 && !HasFailure(); ++day) {
            live_a_little(bar, day);
            bar.world.settle();
            bar.confirm();
            if (bar.world.random.chance(1, 2)) bar.world.restart();
        }
        bar.world.restart();
        bar.world.settle();
        EXPECT_EQ(bar.world.confirmed(),
                  bar.world.recount(bar.world.node(), bar.world.node().chain.size()));
    }
}

TEST(WalletCost, AFileIsRefusedWithAnotherBase) {
    Member bar;
    fill_history(bar, payments_without_base_max + 1);
    const SplitFile first = bar.world.wallet->split_file({});
    fill_history(bar, 1);
    const SplitFile second = bar.world.wallet->split_file({});
    EXPECT_TRUE(stored_state_from_bytes(second.file, second.new_base));
    EXPECT_FALSE(stored_state_from_bytes(second.file, first.new_base));
    EXPECT_FALSE(stored_state_from_bytes(second.file));
}

}  // namespace
}  // namespace bezant::light
