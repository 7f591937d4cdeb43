// SPDX-License-Identifier: Apache-2.0
// Statement, tables, vouchers and advice of wallet/books, with a light wallet as their source.
#include "club/dues.hpp"
#include "club/voucher_book.hpp"
#include "core/ledger/address.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/wallet/light/light_world.hpp"
#include "wallet/books/payment_advice.hpp"

namespace bezant::light {
namespace {

/// A treasurer with 60 BZT.
struct Treasurer {
    explicit Treasurer(std::uint64_t seed = 1)
        : world(local_network(9, std::vector<Output>(6, {bezants(10), mine_at(0)})), seed) {
        world.join(KeyAge::used);
        world.settle();
    }

    [[nodiscard]] const std::string& prefix() const {
        return world.wallet->stored().parameters.address_prefix;
    }
    [[nodiscard]] std::string member(std::uint64_t number) const {
        return address_of(PublicKeyHash{sha256(as_bytes(std::to_string(number))).bytes}, prefix());
    }
    [[nodiscard]] WalletStatement statement() const {
        const LightWallet& own = *world.wallet;
        return wallet_statement(own.books(), own.keyring(), own.stored().records);
    }

    [[nodiscard]] Result<TablePlan> plan(std::span<const ListedPayout> table, const RunTerms& run,
                                         std::int64_t days_later = 0) const {
        return plan_table(table, statement(), run, {world.now + seconds(86'400) * days_later});
    }

    void pay(std::span<const Payout> payouts, const std::string& key, const std::string& run = {}) {
        SendOrder order{
            .outputs = {}, .fee = {.units_per_byte = 2}, .idempotency_key = key, .run = run};
        for (const Payout& each : payouts) {
            order.add_payee(each.payee(), each.amount);
            order.purposes.back().voucher_name = each.voucher_name;
            order.notes.push_back(each.note);
        }
        ASSERT_TRUE(world.wallet->pay(order, world.now));
        world.settle();
    }
    void confirm() {
        world.node().mine();
        world.run_for(seconds(5));
    }

    LightWorld world;
};

void expect_consistent_statement(const Treasurer& treasurer) {
    const WalletStatement rows = treasurer.statement();
    const WalletBalance balance = treasurer.world.balance();
    EXPECT_EQ(balance_of(rows).value, balance.spendable.value + balance.immature.value +
                                          balance.waiting_change.value +
                                          balance.waiting_incoming.value);
    EXPECT_EQ(
        statement_from_json(json_or_null(json_text(statement_json(rows, treasurer.prefix())))),
        rows);
}

TEST(ClubBooks, ATableThatGrowsAndIsReorderedPaysEachRowOnce) {
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(20) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        Treasurer treasurer{seed};
        Random random{seed};
        std::vector<ListedPayout> table;
        for (int round = 0; round < 4; ++round) {
            for (auto left = random.below(4); left > 0; --left)
                table.push_back({"row",
                                 {treasurer.member(random.below(3)), bezants(1 + random.below(2)),
                                  random.chance(1, 2) ? "Beer" : ""}});
            random.shuffle(table);
            const TablePlan plan = treasurer.plan(table, {}).value();
            std::vector<Payout> payouts;
            for (const std::size_t row : plan.rows) payouts.push_back(table[row].payout);
            if (!payouts.empty()) treasurer.pay(payouts, plan.idempotency_key(0, payouts.size()));
            if (random.chance(1, 2)) treasurer.world.node().pay(mine_at(1), bezants(1));
            if (random.chance(1, 2)) treasurer.confirm();
            expect_consistent_statement(treasurer);
            EXPECT_EQ(std::ranges::count(treasurer.statement(), true, &StatementRow::is_outgoing),
                      std::ssize(table));
        }
    }
}

TEST(ClubBooks, AnEditedRowIsNotPaidUnaskedAndASingleRequestNever) {
    Treasurer treasurer;
    const Payout paid{treasurer.member(1), bezants(2), "Beer"};
    treasurer.pay({&paid, 1}, "first");
    const auto rows_to_pay = [&](const ListedPayout& row, bool may_repeat) {
        const auto plan = treasurer.plan({&row, 1}, {.may_repeat = may_repeat});
        return plan ? std::optional{plan->rows.size()} : std::nullopt;
    };
    EXPECT_EQ(rows_to_pay({"row", {paid.address, bezants(2), " beer"}}, false), 0U);
    EXPECT_EQ(rows_to_pay({"row", {paid.address, bezants(3), "Wine"}}, false), 1U);
    EXPECT_EQ(rows_to_pay({"row", {paid.address, bezants(3), "Wine", true}}, true), std::nullopt);
    EXPECT_EQ(rows_to_pay({"row", {paid.address, bezants(99), "Wine"}}, true), std::nullopt);
    for (const Payout& edit :
         {Payout{paid.address, bezants(3), "Beer"}, Payout{paid.address, bezants(2), "Wine"}}) {
        EXPECT_EQ(rows_to_pay({"row", edit}, false), std::nullopt);
        EXPECT_EQ(rows_to_pay({"row", edit}, true), 1U);
    }
}

/// Pays some of the rows that a run lacks, as a command does that is then interrupted.
void pay_a_part(Treasurer& treasurer, std::span<const ListedPayout> table, const std::string& run,
                std::size_t rows_max) {
    const TablePlan plan = treasurer.plan(table, {run}).value();
    std::vector<Payout> payouts;
    for (const std::size_t row : plan.rows)
        if (payouts.size() < rows_max) payouts.push_back(table[row].payout);
    if (!payouts.empty()) treasurer.pay(payouts, plan.idempotency_key(0, payouts.size()), run);
}

TEST(ClubBooks, EachRunPaysEachRowOnceHoweverItsRepeatsAreMixed) {
    for (std::uint64_t seed = 0; seed < test::seeds_to_try(12) && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        Treasurer treasurer{seed};
        Random random{seed};
        std::vector<ListedPayout> table;
        for (int row = 0; row < 4; ++row)
            table.push_back(
                {"row",
                 {treasurer.member(random.below(2)), bezants(1 + random.below(2)), "Coach"}});
        const std::vector<std::string> names{"May", " may", "June", "JUNE"};
        for (int command = 0; command < 8; ++command) {
            random.shuffle(table);
            pay_a_part(treasurer, table, random.pick(names), random.index_below(3));
            if (random.chance(1, 2)) treasurer.confirm();
            if (random.chance(1, 4)) treasurer.world.restart();
            treasurer.world.settle();
        }
        for (const std::string& name : names) pay_a_part(treasurer, table, name, table.size());
        std::multiset<std::pair<std::string, Amount>> expected;
        std::multiset<std::pair<std::string, Amount>> paid;
        for (const ListedPayout& row : table)
            expected.insert(
                {{row.payout.address, row.payout.amount}, {row.payout.address, row.payout.amount}});
        for (const StatementRow& row : treasurer.statement())
            if (row.is_outgoing)
                paid.emplace(address_of(row.address, treasurer.prefix()), row.amount);
        EXPECT_EQ(paid, expected);
        expect_consistent_statement(treasurer);
    }
}

TEST(ClubBooks, ATableStopsWhereItCannotTellARepeatFromANewMonth) {
    Treasurer treasurer;
    std::vector<ListedPayout> table{{"1", {treasurer.member(1), bezants(5), "Coaching"}},
                                    {"2", {treasurer.member(2), bezants(7), "Cleaning"}}};
    pay_a_part(treasurer, table, "May", 2);
    const auto rows_to_pay = [&](const RunTerms& run, std::int64_t days_later) {
        const auto plan = treasurer.plan(table, run, days_later);
        return plan ? std::optional{plan->rows.size()} : std::nullopt;
    };
    EXPECT_EQ(rows_to_pay({}, 1), 0U);
    EXPECT_EQ(rows_to_pay({}, 31), std::nullopt);
    EXPECT_EQ(rows_to_pay({"May"}, 31), 0U);
    EXPECT_EQ(treasurer.plan(table, {"May"}, 31)->old_time, "");
    EXPECT_NE(treasurer.plan(table, {"May"}, 365)->old_time, "");
    const RunFacts misdated{.now = treasurer.world.now + seconds(86'400) * 400,
                            .has_signed_blocks = true};
    const TablePlan late = plan_table(table, treasurer.statement(), {"May"}, misdated).value();
    EXPECT_TRUE(late.rows.empty()) << "a signer's wrong clock must not lead to paying again";
    EXPECT_NE(late.old_time, "") << "next year's run has skipped its rows without a doubt";
    EXPECT_EQ(rows_to_pay({"June"}, 31), 2U);
    table[1].payout.amount = bezants(8);
    EXPECT_EQ(rows_to_pay({.may_repeat = true}, 31), std::nullopt);
    EXPECT_EQ(rows_to_pay({"May"}, 1), std::nullopt) << "a correction must not pay the row again";
    table[0].payout.is_single_request = true;
    EXPECT_EQ(rows_to_pay({"June"}, 31), std::nullopt);

    table = {{"1", {treasurer.member(4), bezants(4), "Prize"}}};
    pay_a_part(treasurer, table, "", 1);
    EXPECT_EQ(rows_to_pay({"June"}, 1), std::nullopt) << "the same table, now with a name";
    EXPECT_EQ(rows_to_pay({"June", true}, 1), 1U);
    EXPECT_EQ(rows_to_pay({"June"}, 31), 1U);
    EXPECT_FALSE(plan_table(table, treasurer.statement(), {"June"}, misdated));

    table = {{"1", {treasurer.member(3), bezants(3), "Refund"}}};
    const RunFacts forced{.now = treasurer.world.now, .has_undone_blocks = true};
    EXPECT_FALSE(plan_table(table, treasurer.statement(), {}, forced));
    EXPECT_TRUE(plan_table(table, treasurer.statement(), {"June"}, forced));
}

TEST(ClubBooks, DuesKeepTheirRequestsOnlyWithinARun) {
    const std::vector<Due> dues{{"1", "Mia", bezants(5)}, {"2", "MIA", bezants(5)}};
    const std::vector<KnownRequest> known{{"Dues: Mia", bezants(5), 0, true},
                                          {"Dues, May: Mia", bezants(5), 0, true}};
    using Kept = std::vector<std::optional<std::size_t>>;
    const auto kept = [&](const std::string& run, std::int64_t days, std::uint32_t left = 100) {
        const RunFacts facts{.now = Time{} + seconds(86'400) * days, .requests_left = left};
        const auto plan = plan_dues(dues, known, "Dues", {run}, facts);
        return plan ? plan->kept : Kept{};
    };
    EXPECT_EQ(kept("", 1), (Kept{0U, std::nullopt}));
    EXPECT_EQ(kept("", 31), Kept{});
    EXPECT_EQ(kept("may", 31), (Kept{1U, std::nullopt}));
    EXPECT_EQ(kept("May", 365), Kept{});
    EXPECT_EQ(kept("June", 31, spare_requests + 2), Kept(2));
    EXPECT_EQ(kept("June", 31, spare_requests + 1), Kept{});
}

TEST(ClubBooks, AWalletMakesAsManyRequestsAsItSays) {
    Treasurer treasurer;
    LightWallet& own = *treasurer.world.wallet;
    std::uint32_t left = own.at(treasurer.world.now).requests_left();
    EXPECT_GT(left, 0U);
    for (; left > 0; --left) ASSERT_TRUE(own.request({}, treasurer.world.now));
    EXPECT_FALSE(own.request({}, treasurer.world.now));
}

TEST(ClubBooks, VouchersFollowFromTheStatementAndKeepTheirNumbers) {
    Treasurer treasurer;
    VoucherBook book{test_seed(), treasurer.prefix()};
    const std::vector<VoucherOrder> orders{{"1", "Mia", bezants(1)}, {"2", "Ben", bezants(2)}};
    const std::string key = book.next_idempotency_key();
    treasurer.pay(book.payouts_for(orders, PublicKeyHash{sha256(as_bytes("salt")).bytes}), key);
    ASSERT_TRUE(book.read(treasurer.statement()));
    EXPECT_TRUE(book.has_pending() && book.issued().empty());
    EXPECT_NE(book.next_idempotency_key(), key);

    treasurer.confirm();
    ASSERT_TRUE(book.read(treasurer.statement()));
    EXPECT_TRUE(!book.has_pending() && book.unfunded(orders, false).value().empty());
    const std::vector<VoucherOrder> respelled{{"1", "MIA", bezants(1)}};
    EXPECT_FALSE(book.unfunded(respelled, false));
    EXPECT_EQ(book.unfunded(respelled, true).value().size(), 1U);

    const IssuedVoucher mia = book.issued().at(0);
    PlainNode& node = treasurer.world.node();
    const BlockHash& genesis = node.parameters.genesis_hash;
    const Submit back{redemption_of(mia.voucher, mia.amount, {mine_at(1)}, 2, genesis)};
    ASSERT_TRUE(std::holds_alternative<Accepted>(node.answer({genesis, back})));
    treasurer.confirm();
    ASSERT_TRUE(book.read(treasurer.statement()));
    ASSERT_EQ(book.issued().size(), 1U);
    EXPECT_EQ(std::pair(book.issued()[0].number, book.issued()[0].name),
              std::pair(2U, std::string{"Ben"}));
    EXPECT_EQ(book.unfunded(orders, false).value().at(0).name, "Mia");
}

TEST(ClubBooks, ANoteMakesNoPayeeAVoucher) {
    Treasurer treasurer;
    const std::vector<Payout> rows{{treasurer.member(1), voucher_salt_amount},
                                   {treasurer.member(2), bezants(1), "voucher for the cinema"}};
    treasurer.pay(rows, "first");
    treasurer.confirm();
    treasurer.world.restart();
    treasurer.world.settle();
    treasurer.pay(std::span{rows}.last(1), "second");
}

TEST(ClubBooks, ACommentNamesNoVoucher) {
    Treasurer treasurer;
    VoucherBook book{test_seed(), treasurer.prefix()};
    const std::vector<VoucherOrder> orders{{"1", "Mia", bezants(1)}, {"2", "Ben", bezants(2)}};
    treasurer.pay(book.payouts_for(orders, PublicKeyHash{{1}}), "vouchers");
    treasurer.confirm();
    expect_consistent_statement(treasurer);
    const TransactionId id = treasurer.statement().back().payment;
    WalletRecords restored{.labels = {{{LabelKind::payment, id.bytes}, "voucher for Mia"}}};
    restored.migrate_released_labels();
    const LightWallet& own = *treasurer.world.wallet;
    ASSERT_TRUE(book.read(wallet_statement(own.books(), own.keyring(), restored)));
    EXPECT_EQ(book.issued().size(), 2U);
    EXPECT_EQ(book.named("Mia"), nullptr);
}

TEST(ClubBooks, OnlyItsMarkMakesAnAddressOneForVouchers) {
    Treasurer treasurer;
    LightWorld& world = treasurer.world;
    const Transaction all_of_a_coin = world.node().invent({{bezants(1), mine_at(1)}});
    treasurer.confirm();
    SendOrder order = order_of(bezants(1));
    order.outputs.front().owner = public_key_hash(all_of_a_coin.inputs.front().public_key);
    const auto is_refused_with = [&](const AddressEntry& entry) {
        world.wallet->apply(
            {.records = world.wallet->stored().records.changes_for(mine_at(1), entry)});
        const auto plan = world.wallet->at(world.now).quote(order);
        return !plan && plan.error() == SendError::voucher_address;
    };
    EXPECT_FALSE(is_refused_with({"Voucher"}));
    EXPECT_TRUE(is_refused_with({.mark = AddressMark::redeems}));
    EXPECT_TRUE(is_refused_with({"Gifts"}));
}

TEST(ClubBooks, EveryRefusalIsExplainedEverywhereWithAllItsValues) {
    const Treasurer treasurer;
    const UserWallet wallet = treasurer.world.wallet->at(treasurer.world.now);
    for (std::uint8_t number = 0; number <= std::to_underlying(SendError::dust); ++number) {
        for (const FrontEnd front_end : {FrontEnd::rpc, FrontEnd::terminal, FrontEnd::phone}) {
            const auto why = static_cast<SendError>(number);
            const Error error = explain_refusal(why, order_of(bezants(99)), wallet, front_end);
            EXPECT_FALSE(error.what.empty() || to_text(error).contains('{')) << to_text(error);
            EXPECT_EQ(error.kind == ErrorKind::environment, why == SendError::scanning);
            EXPECT_TRUE(why != SendError::insufficient_funds || error.advice.contains("59.99"));
        }
    }
}

/// Passes all questions on, and counts how often a payment's confirmations are weighed.
class CountingLedger final : public LedgerView {
public:
    explicit CountingLedger(const LedgerView& real) : real_(real) {}

    mutable std::size_t weighings = 0;

    const Parameters& parameters() const override { return real_.parameters(); }
    BlockIndex tip() const override { return real_.tip(); }
    Height height_of(BlockIndex tip) const override { return real_.height_of(tip); }
    Height fork_height(BlockIndex one, BlockIndex other) const override {
        return real_.fork_height(one, other);
    }
    bool has_block(BlockIndex tip, Height height, const BlockHash& block) const override {
        return real_.has_block(tip, height, block);
    }
    bool has_coin(const OutPoint& coin) const override { return real_.has_coin(coin); }
    double work_of_newest(std::uint32_t blocks) const override {
        ++weighings;
        return real_.work_of_newest(blocks);
    }
    double usual_work() const override { return real_.usual_work(); }
    bool holds(const TransactionId& id) const override { return real_.holds(id); }
    bool allows_child_of(std::span<const TransactionId> parents) const override {
        return real_.allows_child_of(parents);
    }
    Ancestry ancestry_of(const TransactionId& id) const override { return real_.ancestry_of(id); }
    std::vector<TransactionId> descendants_of(const TransactionId& id) const override {
        return real_.descendants_of(id);
    }
    std::vector<keys::SpentCoin> coins_of(const TransactionId& id) const override {
        return real_.coins_of(id);
    }

private:
    const LedgerView& real_;
};

TEST(ClubBooks, APaymentOfManyCrumbsToARequestIsReadOnce) {
    Treasurer bar;
    LightWallet& own = *bar.world.wallet;
    const PublicKeyHash code = own.request({.is_standing = true}, bar.world.now).value().owner;
    bar.pay(std::vector<Payout>(200, {address_of(code, bar.prefix()), Amount{1'000}}), "crumbs");
    bar.confirm();
    const CountingLedger ledger{own.books().ledger()};
    WalletBooks books{own.books().graph(), own.keyring(), ledger};
    books.update(false);
    const UserWallet wallet{books, own.keyring(), own.stored().records, {}};
    EXPECT_EQ(wallet.requests().at(0).received, Amount{200'000});
    EXPECT_LT(ledger.weighings, 10U) << "it searches the blocks, and does not weigh each output";
}

}  // namespace
}  // namespace bezant::light
