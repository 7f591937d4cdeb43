// SPDX-License-Identifier: Apache-2.0
// A club lives for years. Members come, are renamed, and lose wallets. The treasurer has two
// devices, restores them from her seed phrase and from old backups, crashes between steps, and
// hands over. She uses the terminal and the desk, and members use cards. Payments are delayed,
// undone, and brought back in any order. The books must agree with a plain model of people and
// debts, and nothing is paid twice or to a replaced wallet.
#include <gtest/gtest.h>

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
            {&ClubYears::admit,        &ClubYears::admit,       &ClubYears::redeem,
             &ClubYears::redeem,       &ClubYears::give_wallet, &ClubYears::give_wallet,
             &ClubYears::rename,       &ClubYears::charge,      &ClubYears::pay_dues,
             &ClubYears::pay_dues,     &ClubYears::pay_cash,    &ClubYears::pay_table,
             &ClubYears::pay_table,    &ClubYears::top_up,      &ClubYears::buy,
             &ClubYears::refund,       &ClubYears::refund,      &ClubYears::restore,
             &ClubYears::hand_over,    &ClubYears::forge,       &ClubYears::undo,
             &ClubYears::bring_back,   &ClubYears::give_order,  &ClubYears::give_order,
             &ClubYears::give_order,   &ClubYears::set_price,   &ClubYears::repeat_order,
             &ClubYears::repeat_order, &ClubYears::scan_sign,   &ClubYears::scan_sign,
             &ClubYears::tap_dues});
        for (int step = 1; step <= steps && breach_.empty(); ++step) {
            const std::size_t action = people_.empty() ? 0 : random_.index_below(actions.size());
            story_ += fmt::format("{}@{} ", action, chain_.height());
            (this->*actions.at(action))();
            if (step % 20 == 0) audit();
        }
        return breach_.empty() ? "" : breach_ + '\n' + story_;
    }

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
        VoucherBook book = at.vouchers(fault_ == OldFault::vouchers_by_notes
                                           ? at.statement
                                           : at.treasury->with_history(at.statement));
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
        const VoucherBook book = at.vouchers(at.treasury->with_history(at.statement));
        const IssuedVoucher* const voucher = book.named(name_of(*person));
        if (voucher == nullptr || !chain_.has_coin(voucher->voucher.coin)) return;
        expect(
            voucher_owner(voucher->voucher.secret) == chain_.coins.at(voucher->voucher.coin).owner,
            "an unused voucher is unknown");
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

    void rename() {
        const auto person = some_member();
        if (!person) return;
        ClubSitting at = treasurer();
        const std::string name = fmt::format("Zoë/Берг #{}", story_.size());
        const KnownMember* const member =
            at.treasury->members().once_called(typed(name_of(*person)));
        enter(at, at.treasury->rename(*member, MemberName::of(decomposed(name)).value()).value(),
              {{Kind::name, *person, name}});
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
        const Cents amount = random_.chance(1, 2) ? 250 : 500;
        const Cents rest = 500 - at.treasury->paid_by_others(link, at.statement);
        if (amount > rest) return;
        SendOrder order{.outputs = {},
                        .fee = {},
                        .idempotency_key = fmt::format("random-{}", story_.size()),
                        .requested = amount_of(rest)};
        order.add_payee(link, amount_of(amount));
        const auto payment = at.sign(order);
        const bool is_owed = model_.paid[topic] + amount <= 500;
        expect(!payment || is_owed, "dues are paid twice");
        expect(payment || !is_owed || cents_of(balance_of(at.statement)) < amount ||
                   at.wallet->paid_to(link).sum > amount_of(model_.paid[topic]),
               "an instalment is dropped");
        if (payment && model_.paid[topic] > 0) seen.insert("instalment");
        submit(payment, {{Kind::dues, due.person, {}, amount, payee, topic}});
    }

    void pay_cash() {
        const auto person = some_member();
        if (!person || model_.debt_of(*person) < 100) return;
        ClubDevice fresh{model_.treasurers.back()};
        ClubSitting at{chain_, fresh};
        const KnownMember* const member =
            at.treasury->members().known(typed(name_of(*person))).value();
        const RegisterChange change =
            at.treasury->note_cash(100, member, "in cash", story_).value();
        std::vector<Intent> intents;
        for (const RegisterRecord& each : change.records) {
            intents.push_back({Kind::cash,
                               *person,
                               {},
                               cents_of(std::get<CashRecord>(each).amount),
                               0,
                               std::get<CashRecord>(each).dues});
        }
        enter(at, change, intents);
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

    void top_up() {
        const auto person = some_member();
        ClubSitting at = treasurer();
        const auto member =
            at.treasury->members().payee(person ? typed(name_of(*person)) : "nobody");
        if (!member) return;
        const std::string key = fmt::format("{} {}", *person, some_run());
        const auto plan = at.treasury->top_up(**member, bezants(10), key,
                                              at.treasury->with_history(at.statement));
        if (plan && plan->payout.amount > Amount{})
            submit(at.sign({&plan->payout, 1}),
                   {{Kind::top_up, *person, key, 1'000, wallet_with((*member)->address.value())}});
    }

    /// A member buys a drink, or turns money into cash.
    void buy() {
        const std::size_t person = random_.index_below(people_.size());
        ClubSitting at{chain_, device_of(people_[person].wallet)};
        const bool is_drink = random_.chance(3, 4);
        const std::size_t payee = is_drink ? bar_wallet : model_.treasurers.back();
        SendOrder order{
            .outputs = {}, .fee = {}, .idempotency_key = fmt::format("random-{}", story_.size())};
        order.add_payee({club_keys(payee).owner, is_drink ? standing_topic(bezants(2), "Beer")
                                                          : topic_of(TopicKind::cash_out, story_)},
                        bezants(2));
        submit(at.sign(order), {{is_drink ? Kind::sale : Kind::cash_out, person, {}, 200, payee}});
    }

    void refund() {
        if (model_.sales.empty()) return;
        const auto [id, sale] =
            *std::next(model_.sales.begin(), static_cast<std::ptrdiff_t>(random_.below(
                                                 std::min<std::size_t>(model_.sales.size(), 3))));
        ClubSitting at{
            chain_,
            device_of(sale.intent.kind == Kind::sale ? bar_wallet : model_.treasurers.back())};
        const WalletStatement history = at.treasury->with_history(at.statement);
        const auto row = std::ranges::find(history, id, &StatementRow::payment);
        if (row == history.end()) return;
        const Amount total =
            amount_of(sale.intent.amount / 2 * static_cast<Cents>(1 + random_.below(2)));
        const auto plan = at.treasury->refund(*row, total, history);
        if (!plan || plan->payout.amount == Amount{}) return;
        if (plan->earlier) seen.insert("second refund");
        submit(at.sign({&plan->payout, 1}),
               {{.kind = Kind::refund, .amount = cents_of(plan->payout.amount), .sale = id}});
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
            enter(at,
                  at.treasury
                      ->hand_over(key, at.keys.seed,
                                  at.vouchers(at.treasury->with_history(at.statement)))
                      .value(),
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
        audit.compare_with(treasurer().treasury->book());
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
    EXPECT_EQ(seen, (std::set<std::string>{"came back", "done before", "forged", "instalment",
                                           "old sign", "stale order", "tapped dues",
                                           "rest of a run", "second refund", "successor"}));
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
