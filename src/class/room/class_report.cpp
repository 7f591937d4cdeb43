// SPDX-License-Identifier: Apache-2.0
#include "class/room/class_report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "core/text/csv.hpp"
#include "study/report/document/page.hpp"
#include "study/report/text_style.hpp"

namespace bezant::web {

namespace {

struct Account {
    std::uint64_t balance = 0;
    std::uint32_t blocks = 0;
    std::uint32_t payments = 0;
};

/// Returns an account for each seat, and a last one for keys of nobody.
std::vector<Account> accounts_at(BlockIndex tip, std::size_t seats, const Chronicle& chronicle) {
    const Archive& archive = chronicle.archive();
    std::vector<Account> accounts(seats + 1);
    const auto account_of = [&](const PublicKeyHash& owner) -> Account& {
        return accounts[chronicle.owner_of(owner).value_or(seats)];
    };
    for (Height height; height <= archive.blocks().height_of(tip); height = next(height)) {
        for (const TransactionIndex index : archive.body(archive.blocks().ancestor(tip, height))) {
            const TransactionFact& fact = archive.transactions()[index];
            for (const Output& output : fact.transaction.outputs)
                account_of(output.owner).balance += output.amount.value;
            for (const CoinIndex coin : fact.spends) {
                const Output& spent = *archive.coins().output(coin);
                account_of(spent.owner).balance -= spent.amount.value;
            }
            if (height == Height{}) continue;
            Account& maker = account_of(public_key_hash(fact.transaction.inputs[0].public_key));
            // As on the phones, a coin that goes back to its owner counts as no payment.
            if (fact.transaction.is_coinbase()) {
                ++maker.blocks;
            } else if (&account_of(fact.transaction.outputs.front().owner) != &maker) {
                ++maker.payments;
            }
        }
    }
    return accounts;
}

constexpr auto cheat_texts = std::to_array<std::pair<std::string_view, std::string_view>>(
    {{"twice", "tried to spend a coin twice"},
     {"forge", "tried to spend somebody's coin"},
     {"inflate", "tried to take too large a reward"},
     {"tamper", "tried to change an old payment"},
     {"team", "was in a team that published a secret chain"}});

/// Counts the blocks of a student that the chain with this tip lacks.
std::ptrdiff_t stale_blocks_of(Seat seat, BlockIndex tip, const Chronicle& chronicle) {
    return std::ranges::count_if(chronicle.deeds_of(seat).mined, [&](BlockIndex block) {
        return !chronicle.archive().blocks().is_ancestor(block, tip);
    });
}

/// Lists the cheats and the stale blocks of each student.
report::Page::Table deeds_table(BlockIndex tip, const ClassState& state,
                                const Chronicle& chronicle) {
    report::Page::Table table{.head = {"student", "what", "times"}, .rows = {}};
    for (Seat seat = 0; seat < state.students.size(); ++seat) {
        const std::string& name = state.students[seat].name;
        const Chronicle::Deeds& deeds = chronicle.deeds_of(seat);
        if (const auto stale = stale_blocks_of(seat, tip, chronicle); stale > 0)
            table.rows.push_back(
                {name, "mined a block that the chain lacks", std::to_string(stale)});
        for (const auto& [cheat, text] : cheat_texts)
            if (const auto tried = deeds.cheats.find(cheat); tried != deeds.cheats.end())
                table.rows.push_back({name, std::string{text}, std::to_string(tried->second)});
    }
    return table;
}

std::string minutes_text(Duration at) {
    const std::int64_t whole = at.microseconds / seconds(1).microseconds;
    return fmt::format("{}:{:02}", whole / 60, whole % 60);
}

}  // namespace

std::string class_results(const ClassState& state, const Chronicle& chronicle) {
    const BlockIndex tip = chronicle.common_tip();
    const auto accounts = accounts_at(tip, state.students.size(), chronicle);
    std::vector<std::string> row{"student", "blocks", "stale_blocks", "payments", "balance_bzt"};
    for (const auto& cheat : cheat_texts) row.push_back(fmt::format("cheat_{}", cheat.first));
    std::string text = "\ufeff" + csv_line(row);
    for (Seat seat = 0; seat < state.students.size(); ++seat) {
        const Account& account = accounts[seat];
        row = {spreadsheet_text(state.students[seat].name), std::to_string(account.blocks),
               std::to_string(stale_blocks_of(seat, tip, chronicle)),
               std::to_string(account.payments), to_text(Amount{account.balance})};
        const auto& tried = chronicle.deeds_of(seat).cheats;
        for (const auto& cheat : cheat_texts) {
            const auto times = tried.find(cheat.first);
            row.push_back(times == tried.end() ? "0" : std::to_string(times->second));
        }
        text += csv_line(row);
    }
    return text;
}

std::string class_report(const ClassState& state, const Chronicle& chronicle) {
    const BlockIndex tip = chronicle.common_tip();
    const BlockNode& top = chronicle.archive().blocks()[tip];
    const auto accounts = accounts_at(tip, state.students.size(), chronicle);
    report::Page::Table table{.head = {"student", "blocks", "payments", "BZT"}, .rows = {}};
    Amount sum;
    for (std::size_t seat = 0; seat < accounts.size(); ++seat) {
        const Account& account = accounts[seat];
        const bool is_student = seat < state.students.size();
        sum.value += account.balance;
        if (!is_student && account.balance + account.blocks + account.payments == 0) continue;
        table.rows.push_back({is_student ? state.students[seat].name : "other keys",
                              std::to_string(account.blocks), std::to_string(account.payments),
                              to_text(Amount{account.balance})});
    }
    report::Page page{"The ledger of a class"};
    page.paragraph(fmt::format(
        "{} kept one ledger for {} minutes. The chain that most of them follow has {} after the "
        "first, and ends with {}. They left or refused {}.",
        report::counted(state.students.size(), "student", "students"),
        minutes_text(chronicle.now()), report::counted(top.height.value, "block", "blocks"),
        to_hex_reversed(top.hash.view()),
        report::counted(chronicle.blocks().size() - 1 - top.height.value, "other block",
                        "other blocks")));
    page.heading("Who has what");
    page.paragraph(
        "This table counts the blocks and the payments to others that are in this chain. Payments "
        "at the bank are in no chain.");
    page.table(table);
    page.paragraph(fmt::format(
        "The balances add up to {} BZT. The first block and the rewards have made {} BZT.",
        to_text(sum), to_text(chronicle.archive().sums(tip).supply)));
    if (const auto deeds = deeds_table(tip, state, chronicle); !deeds.rows.empty()) {
        page.heading("Cheats and stale blocks");
        page.table(deeds);
    }
    if (chronicle.said().empty()) return page.finish();
    report::Page::Table steps{.head = {"minute", "what happened"}, .rows = {}};
    for (const auto& [at, sentence] : chronicle.said())
        steps.rows.push_back({minutes_text(at), sentence});
    page.heading("Cuts and secret chains");
    page.steps(steps);
    return page.finish();
}

}  // namespace bezant::web
