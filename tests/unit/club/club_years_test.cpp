// SPDX-License-Identifier: Apache-2.0
// A club lives for years. Members come, are renamed, and lose wallets. The treasurer has two
// devices, restores them from her seed phrase and from old backups, crashes between steps, and
// hands over. She uses the terminal and the desk. Members use cards, and pay any address of the
// club with any topic. Payments are delayed, undone, and brought back in any order. The books must
// agree with a plain model of people and debts, and nothing is paid twice or to a replaced wallet.
#include <gtest/gtest.h>

#include <unistd.h>

#include <cmath>
#include <filesystem>
#include <fstream>

#include "club/journal_files.hpp"
#include "tests/seeds.hpp"
#include "tests/unit/club/card_years.hpp"

namespace bezant::test {
namespace {

/// What 0.3.0 did, and the generator must find.
enum class OldFault : std::uint8_t { none, dues_by_name, payee_by_label, vouchers_by_notes };

class ClubYears : public CardYears {
public:
    ClubYears(std::uint64_t seed, OldFault fault) : CardYears(seed), fault_(fault) {}

    /// Returns the first breach, and then the story; or nothing.
    std::string live(int steps) {
        ClubSitting first{chain_, device_of(0)};
        std::vector<RegisterRecord> records =
            first.treasury->name_bar({club_keys(bar_wallet).owner, "The bar"}, {}).value().records;
        chain_.confirm(first.sign(first.treasury->entry_of(records)).value());
        constexpr auto actions = std::to_array<void (ClubYears::*)()>(
            {&ClubYears::admit,        &ClubYears::admit,
             &ClubYears::redeem,       &ClubYears::redeem,
             &ClubYears::give_wallet,  &ClubYears::give_wallet,
             &ClubYears::charge,       &ClubYears::pay_dues,
             &ClubYears::pay_dues,     &ClubYears::pay_table,
             &ClubYears::pay_table,    &ClubYears::pay_anything,
             &ClubYears::pay_anything, &ClubYears::pay_anything,
             &ClubYears::pay_cash_out, &ClubYears::spend_privately,
             &ClubYears::refund,       &ClubYears::refund,
             &ClubYears::restore,      &ClubYears::hand_over,
             &ClubYears::forge,        &ClubYears::undo,
             &ClubYears::bring_back,   &ClubYears::give_order,
             &ClubYears::give_order,   &ClubYears::give_order,
             &ClubYears::give_order,   &ClubYears::give_order,
             &ClubYears::give_order,   &ClubYears::set_price,
             &ClubYears::repeat_order, &ClubYears::repeat_order,
             &ClubYears::scan_sign,    &ClubYears::scan_sign,
             &ClubYears::tap_dues,     &ClubYears::book_money,
             &ClubYears::book_money,   &ClubYears::book_money,
             &ClubYears::book_money,   &ClubYears::move_in});
        for (int step = 1; step <= steps && breach_.empty(); ++step) {
            const std::size_t action = people_.empty() ? 0 : random_.index_below(actions.size());
            story_ += fmt::format("{}@{} ", action, chain_.height());
            (this->*actions.at(action))();
            if (step % 20 == 0) audit();
        }
        return breach_.empty() ? "" : breach_ + '\n' + story_;
    }

    [[nodiscard]] ClubSitting treasurer_now() { return treasurer(); }

private:
    /// She repeats the list of all members, often with a new one.
    void admit() {
        if (people_.size() < 2 || (people_.size() < 8 && random_.chance(2, 3)))
            people_.push_back({fmt::format("Jürgen Ωмега {}", people_.size()), ++wallets_});
        ClubDevice& device = device_of(model_.treasurers.back());
        std::vector<VoucherOrder> orders;
        {
            ClubSitting at{chain_, device};
            std::vector<Intent> intents;
            for (std::size_t i = 0; i < people_.size(); ++i) {
                orders.push_back({std::to_string(i), name_of(i), bezants(20),
                                  at.treasury->member_id(typed(name_of(i)))});
                if (!model_.names.contains(i)) intents.push_back({Kind::name, i, name_of(i)});
            }
            if (!enter(at, at.treasury->admit(orders), intents) || random_.chance(1, 8)) return;
        }
        ClubSitting at{chain_, device};
        VoucherBook book = at.vouchers(fault_ != OldFault::vouchers_by_notes);
        if (fault_ != OldFault::vouchers_by_notes) book.recognise(orders);
        const auto unfunded = book.unfunded(orders, fault_ == OldFault::vouchers_by_notes);
        expect(unfunded.has_value(), "a list of members is refused");
        std::vector<Intent> intents;
        for (const VoucherOrder& each : unfunded.value_or(std::vector<VoucherOrder>{}))
            intents.push_back({Kind::voucher, std::stoul(each.where), {}, 2'000});
        if (!intents.empty())
            submit(at.sign(book.payouts_for(*unfunded, {sha256(as_bytes(story_)).bytes})), intents);
    }

    /// The present treasurer can print each unused voucher, also one of her predecessors.
    void redeem() {
        const auto person = some_member();
        if (!person) return;
        const ClubSitting at = treasurer();
        const VoucherBook book = at.vouchers();
        const IssuedVoucher* const voucher = book.named(name_of(*person));
        if (voucher == nullptr || !chain_.has_coin(voucher->voucher.coin)) return;
        expect(
            voucher_owner(voucher->voucher.secret) == chain_.coins.at(voucher->voucher.coin).owner,
            "an unused voucher is unknown");
        // A hand-made payment may spend it straight on dues.
        if (!model_.charges.empty() && random_.chance(1, 4)) {
            const auto& [topic, due] = *model_.charges.begin();
            const std::size_t office = model_.treasurers.back();
            submit(
                redemption_of(voucher->voucher, voucher->amount, {club_keys(office).owner, topic},
                              0, chain_.parameters().genesis_hash),
                {{Kind::dues, due.person, {}, 2'000, office, topic}});
            return;
        }
        submit(redemption_of(
                   voucher->voucher, voucher->amount,
                   {club_keys(people_[*person].wallet).owner, topic_of(TopicKind::redemption, {})},
                   0, chain_.parameters().genesis_hash),
               {});
    }

    /// She confirms the wallet of a member, who may have lost her last one.
    void give_wallet() {
        const auto person = some_member();
        if (!person) return;
        std::size_t& wallet = people_[*person].wallet;
        if (random_.chance(1, 2)) wallet = ++wallets_;
        ClubSitting at = treasurer();
        // The address may have a label with a name that was undone, which she then overrules.
        const auto change = at.treasury->name_address(MemberName::of(name_of(*person)).value(),
                                                      club_keys(wallet).owner, true);
        if (!change) return expect(false, to_text(change.error()));
        enter(at, *change, {{Kind::address, *person, {}, 0, wallet}});
    }

    void charge() {
        ClubSitting at = treasurer();
        const Treasury& treasury = *at.treasury;
        const std::string run = some_run();
        const RunTerms terms{typed(run)};
        const bool is_by_name = fault_ == OldFault::dues_by_name;
        const std::vector<RequestReport> all =
            is_by_name ? at.wallet->requests() : treasury.requests();
        std::vector<KnownRequest> known;
        for (const RequestReport& each : all)
            known.push_back({each.note, each.request.amount, each.request.time, false});
        std::vector<Due> dues;
        for (const auto& [person, name] : model_.names)
            dues.push_back({std::to_string(person),
                            treasury.members().once_called(typed(name))->shown(), bezants(5)});
        const DuesPlan plan = plan_dues(dues, known, "Dues", terms, at.facts()).value();
        std::vector<RequestReport> requests;
        std::vector<Intent> intents;
        for (std::size_t i = 0; i < dues.size(); ++i) {
            const auto made = at.wallet
                                  ->request(is_by_name ? terms_of(dues[i], "Dues", {run}, true)
                                                       : treasury.dues_of(dues[i], "Dues", terms))
                                  .value();
            if (!plan.kept[i]) at.device.records.add(made.changes.records);
            const RequestReport& request =
                requests.emplace_back(plan.kept[i] ? all[*plan.kept[i]] : made.value);
            if (!model_.charges.contains(request.topic))
                intents.push_back({Kind::charge, std::stoul(dues[i].where), run, 500,
                                   at.device.wallet, request.topic});
        }
        if (random_.chance(7, 8)) enter(at, treasury.charge(requests), intents);
    }

    /// A member pays all or half of a link, be it an old one or that of the present treasurer.
    void pay_dues() {
        if (model_.charges.empty()) return;
        const auto [topic, due] = *std::next(model_.charges.begin(),
                                             static_cast<std::ptrdiff_t>(random_.below(
                                                 std::min<std::size_t>(model_.charges.size(), 4))));
        const std::size_t payee = random_.chance(1, 2) ? due.wallet : model_.treasurers.back();
        ClubSitting at{chain_, device_of(people_[due.person].wallet)};
        const Address link{club_keys(payee).owner, topic};
        const auto bill =
            club_payment(*at.treasury, link, amount_of(random_.chance(1, 2) ? 250 : 500), 1,
                         [&] { return at.statement; });
        expect(bill.has_value() == (due.amount > 0), "withdrawn dues are misjudged");
        if (!bill || bill->kind != ClubPayment::Kind::dues || bill->amount == Amount{}) return;
        const Cents amount = cents_of(bill->amount);
        expect(amount <= std::min(due.amount - model_.paid[topic], model_.debt_of(due.person)),
               "dues are paid twice");
        const auto payment = at.sign(order_to(link, *bill));
        expect(payment || cents_of(balance_of(at.statement)) < amount, "an instalment is dropped");
        if (payment && model_.paid[topic] > 0) seen.insert("instalment");
        submit(payment, {{Kind::dues, due.person, {}, amount, payee, topic}});
    }

    std::optional<PublicKeyHash> address_of_member(const ClubSitting& at,
                                                   const WalletRecords& labels,
                                                   std::size_t person) {
        for (const auto& [subject, label] : labels.labels)
            if (fault_ == OldFault::payee_by_label && subject.first == LabelKind::address &&
                label == name_of(person))
                return PublicKeyHash{subject.second};
        const auto member = at.treasury->members().payee(typed(name_of(person)));
        return member ? (*member)->address : std::nullopt;
    }

    void pay_table() {
        ClubDevice& device = device_of(model_.treasurers.back());
        const WalletRecords before = device.records;
        ClubSitting at{chain_, device};
        std::vector<ListedPayout> table;
        for (const auto& [person, name] : model_.names)
            if (const auto owner = address_of_member(at, before, person))
                table.push_back({std::to_string(person), {text_of({*owner}), bezants(3)}});
        const std::string run = some_run();
        const RunTerms terms{typed(run)};
        const auto plan = fault_ == OldFault::payee_by_label
                              ? plan_table(table, at.statement, terms, at.facts())
                              : at.treasury->plan_rows(table, at.statement, terms, at.facts());
        if (!plan || plan->rows.empty()) return;
        if (plan->rows.size() < table.size()) seen.insert("rest of a run");
        std::vector<Payout> payouts;
        std::vector<Intent> intents;
        for (std::size_t i = 0; i < plan->rows.size() && (i == 0 || random_.chance(4, 5)); ++i) {
            const ListedPayout& row = table[plan->rows[i]];
            payouts.emplace_back(row.payout).id = plan->ids[i];
            intents.push_back(
                {Kind::row, std::stoul(row.where), run, 300,
                 wallet_with(address_on(chain_.parameters(), row.payout.address)->owner)});
        }
        submit(at.sign(payouts, terms.name), intents);
    }

    /// A member pays any public address of the club, with any topic that she knows or makes up.
    void pay_anything() {
        const std::size_t person = random_.index_below(people_.size());
        ClubSitting at{chain_, device_of(people_[person].wallet)};
        const std::size_t payee =
            random_.chance(1, 3) ? bar_wallet : random_.pick(model_.treasurers);
        std::vector topics{standing_topic(bezants(2), "Beer"), refund_topic(id_of_top_up(story_)),
                           topic_of(TopicKind::cash_out, story_), topic_of(TopicKind::cash_out, {}),
                           topic_of(static_cast<TopicKind>(random_.below(10)), story_)};
        if (!model_.charges.empty()) topics.push_back(model_.charges.rbegin()->first);
        const PaymentTopic topic = random_.pick(topics);
        const bool is_to_board = random_.chance(1, 10);
        SendOrder order{
            .outputs = {}, .fee = {}, .idempotency_key = fmt::format("random-{}", story_.size())};
        order.add_payee(
            {is_to_board ? at.treasury->club_register().board : club_keys(payee).owner, topic},
            bezants(2));
        Intent intent{Kind::asks_for_cash, person, {}, 200, payee, topic};
        if (is_kind(topic, TopicKind::request))
            intent.kind = payee == bar_wallet ? Kind::sale : Kind::dues;
        if (is_kind(topic, TopicKind::standing)) intent.kind = Kind::sale;
        submit(at.sign(order), is_to_board ? std::vector<Intent>{} : std::vector{intent});
    }

    /// The bar or a former treasurer pays a member, or the treasurer's cash-out link.
    void spend_privately() {
        const std::size_t payer = random_.chance(1, 2) ? bar_wallet : model_.treasurers.front();
        if (payer == model_.treasurers.back()) return;
        ClubSitting at{chain_, device_of(payer)};
        SendOrder order{
            .outputs = {}, .fee = {}, .idempotency_key = fmt::format("random-{}", story_.size())};
        const bool asks = payer == bar_wallet && random_.chance(1, 2);
        order.add_payee(asks ? Address{club_keys(model_.treasurers.back()).owner,
                                       topic_of(TopicKind::cash_out, story_)}
                             : Address{club_keys(random_.pick(people_).wallet).owner},
                        bezants(1));
        // The bar's money is the club's, so no cash may leave the box for it.
        if (const auto payment = at.sign(order); submit(payment, {}) && asks)
            expect(!treasurer().step_of(
                       {.kind = ClubOrder::Kind::cash_out, .sale = {transaction_id(*payment), 0}}),
                   "the bar gets cash");
    }

    void refund() {
        if (model_.sales.empty()) return;
        const auto [id, sale] =
            *std::next(model_.sales.begin(), static_cast<std::ptrdiff_t>(random_.below(
                                                 std::min<std::size_t>(model_.sales.size(), 3))));
        ClubSitting at{
            chain_,
            device_of(sale.intent.wallet == bar_wallet ? bar_wallet : model_.treasurers.back())};
        const Cents total = sale.intent.amount / 2 * static_cast<Cents>(1 + random_.below(2));
        const auto step =
            at.step_of({.kind = ClubOrder::Kind::refund, .amount = total, .sale = {id, 0}});
        if (!step || step->payouts.empty()) return;
        if (step->single->earlier) seen.insert("second refund");
        submit(at.sign(step->payouts),
               {{.kind = Kind::refund, .amount = cents_of(step->payouts[0].amount), .sale = id}});
    }

    void restore() {
        const std::size_t wallet = model_.treasurers.back();
        ClubDevice& device = device_of(wallet);
        ClubDevice& backup = backups_.try_emplace(wallet, device).first->second;
        if (random_.chance(1, 4)) backup = device;
        device = random_.chance(1, 3) ? ClubDevice{wallet} : backup;
    }

    /// She may crash before the money has followed. Any former treasurer passes on what she has.
    void hand_over() {
        if (model_.treasurers.size() < 4 && random_.chance(1, 2)) {
            const std::size_t next =
                model_.treasurers.size() == 2 && random_.chance(1, 2) ? 0 : ++wallets_;
            ClubSitting at = treasurer();
            const PublicKey key =
                key_in_code(successor_code(club_keys(next).seed, chain_.identity(club_keys(next))),
                            chain_.parameters().genesis_hash)
                    .value();
            submit(at.sign(at.step_of({.kind = ClubOrder::Kind::hand_over, .successor = key})
                               .value()
                               .payouts),
                   {{.kind = Kind::handover, .wallet = next}});
        }
        for (const std::size_t wallet : std::vector{model_.treasurers}) {
            if (wallet == model_.treasurers.back() || random_.chance(1, 8)) continue;
            ClubSitting at{chain_, device_of(wallet)};
            submit(at.sign({.outputs = {{{}, club_keys(model_.treasurers.back()).owner}},
                            .fee = {},
                            .meaning = keys::AmountMeaning::all}),
                   {});
        }
    }

    /// A member or a former treasurer writes an entry that would make her the treasurer.
    void forge() {
        const std::size_t wallet =
            random_.chance(1, 2) ? people_.front().wallet : model_.treasurers.front();
        if (wallet == model_.treasurers.back()) return;
        ClubSitting at{chain_, device_of(wallet)};
        if (enter(at, {{HandoverRecord{at.keys.owner, {}}}}, {})) seen.insert("forged");
    }

    void undo() {
        std::ranges::copy(
            chain_.undo(std::min<std::size_t>(1 + random_.below(4), chain_.height() - 1)),
            std::back_inserter(on_their_way_));
        recount();
    }

    void bring_back() {
        for (std::size_t left = 2 * on_their_way_.size(); left > 0; --left)
            if (chain_.confirm(random_.pick(on_their_way_))) seen.insert("came back");
        recount();
    }

    void audit() {
        ClubAudit audit{chain_, model_};
        audit.compare_with(treasurer().treasury->club_register());
        expect(audit.breach.empty(), audit.breach);
        audit_phones();
        if (model_.treasurers.size() > 1 && !model_.charges.empty()) seen.insert("successor");
    }

    OldFault fault_;
};

TEST(ClubYears, TheBooksAgreeWithAPlainModel) {
    std::set<std::string> seen;
    for (std::uint64_t seed = 0; seed < std::max<std::uint64_t>(seeds_to_try(30), 8); ++seed) {
        ClubYears club{seed, OldFault::none};
        ASSERT_EQ(club.live(180), "") << "seed " << seed;
        seen.merge(club.seen);
    }
    EXPECT_EQ(seen,
              (std::set<std::string>{"came back", "done before", "forged", "instalment", "old sign",
                                     "stale order", "tapped dues", "rest of a run", "same payment",
                                     "same refusal", "undone row", "second refund", "successor",
                                     "opening credit", "paid ahead", "reversal"}));
}

/// Returns the balances that hledger finds, by the first two parts of their accounts. A member's
/// dues count as "overpaid" if they are negative.
std::map<std::string, Cents> hledger_balances(const std::string& journal,
                                              const std::string& dates) {
    const auto path =
        std::filesystem::temp_directory_path() / fmt::format("years-{}.journal", getpid());
    std::ofstream{path} << journal;
    const std::string command = fmt::format(
        "LC_ALL=C.UTF-8 hledger -f '{}' balance --no-total --format '%(total) %(account)' {}",
        path.string(), dates);
    FILE* const output =
        popen(command.c_str(), "r");  // NOLINT(cert-env33-c,bugprone-command-processor)
    std::map<std::string, Cents> sums;
    for (std::array<char, 1'000> line{}; std::fgets(line.data(), line.size(), output) != nullptr;) {
        char* rest = nullptr;
        const Cents amount = std::llround(100 * std::strtod(line.data(), &rest));
        const std::string account{rest + 1, std::strlen(rest) - 2};
        EXPECT_LE(std::ranges::count(account, ':'), 2) << account;
        const std::string top = account.substr(0, account.find(':', account.find(':') + 1));
        sums[top == "assets:dues" && amount < 0 ? "overpaid" : top] += amount;
    }
    EXPECT_EQ(pclose(output), 0) << command;
    std::filesystem::remove(path);
    return sums;
}

TEST(ClubYears, HledgerFindsTheBalancesOfTheReportEastAndWestOfUtc) {
    for (std::uint64_t seed = 0; seed < std::max<std::uint64_t>(seeds_to_try(10), 2); ++seed) {
        ClubYears club{seed, OldFault::none};
        ASSERT_EQ(club.live(180), "");
        const ClubSitting at = club.treasurer_now();
        const std::vector<JournalRow>& rows = at.books->journal;
        // When summer time begins, the blocks move from 23:30 to 00:30 of the next day.
        const std::uint32_t change = rows[rows.size() / 2].time;
        const auto winter =
            static_cast<std::int32_t>(84'600 - change % 86'400) - (seed % 2 == 0 ? 0 : 86'400);
        const TimeZone zone{"Test", {{0, winter}, {change, winter + 3'600}}};
        const std::uint32_t first = (change / 86'400 - 9) * 86'400;
        const Period period{first, first + 20 * 86'400 - 1, zone};
        const auto day = [](std::uint32_t time) { return statement_time(time).substr(0, 10); };
        const std::string whole = journal_for_hledger(*at.treasury, {.zone = zone});
        const std::string end = "--end " + day(period.until + 1);
        auto report = figures_of(*at.treasury, period);
        const auto part = hledger_balances(journal_for_hledger(*at.treasury, period), "");
        for (auto sums : {part, hledger_balances(whole, end)}) {
            for (const auto& [account, key] : {std::pair{"liabilities:wallets", "in_wallets"},
                                               {"liabilities:lost wallets", "in_lost_wallets"},
                                               {"liabilities:vouchers", "in_vouchers"},
                                               {"liabilities:other wallets", "in_other_wallets"},
                                               {"overpaid", "dues_overpaid"}})
                EXPECT_EQ(-sums[account], report[key]) << key << seed;
            EXPECT_EQ(sums["assets:cash box"], report["cash_box"]) << seed;
            EXPECT_EQ(sums["assets:bank"], report["bank"]) << seed;
            EXPECT_EQ(sums["assets:dues"], report["dues_owed"]) << seed;
        }
        for (auto sums : {part, hledger_balances(whole, end + " --begin " + day(first))}) {
            for (const auto& [account, key] : {std::pair{"income:takings", "takings"},
                                               {"income:dues", "charged"},
                                               {"income:other", "booked_income"},
                                               {"income:unexplained", "other_income"}})
                EXPECT_EQ(-sums[account], report[key]) << key << seed;
            for (const auto& [account, key] :
                 {std::pair{"expenses:starting money", "starting_money"},
                  {"expenses:expenses", "explained_expenses"},
                  {"expenses:other", "booked_spending"},
                  {"expenses:unexplained", "unexplained_spending"}})
                EXPECT_EQ(sums[account], report[key]) << key << seed;
        }
    }
}

TEST(ClubYears, TheGeneratorFindsTheFaultsOf030) {
    for (const auto& [fault, breach] : {std::pair{OldFault::dues_by_name, "dues twice"},
                                        {OldFault::payee_by_label, "a replaced wallet is paid"},
                                        {OldFault::vouchers_by_notes, "a voucher twice"}}) {
        bool is_found = false;
        for (std::uint64_t seed = 0; seed < 30 && !is_found; ++seed)
            is_found = ClubYears{seed, fault}.live(180).starts_with(breach);
        EXPECT_TRUE(is_found) << breach;
    }
}

}  // namespace
}  // namespace bezant::test
