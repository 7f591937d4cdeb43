// SPDX-License-Identifier: Apache-2.0
#include "cli/show/subject_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ostream>
#include <ranges>

#include "cli/show/balance.hpp"
#include "cli/verify/reservation.hpp"
#include "core/base/hex.hpp"
#include "core/base/text_encoding.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/codec.hpp"
#include "core/ledger/currency.hpp"
#include "study/report/amount_column.hpp"
#include "study/report/blocks/fields.hpp"
#include "study/report/blocks/report_choice.hpp"
#include "study/report/blocks/shown_path.hpp"
#include "study/report/wrapped_text.hpp"

namespace bezant::show {

namespace {

struct TreeLines {
    std::string_view first_child;
    std::string_view last_child;
    std::string_view passing;
};

/// A left sibling is drawn above the nodes below it on the path, and a right one after them all.
std::string tree_of(const report::TextStyle& style, const report::ShownPath& path) {
    const TreeLines lines =
        style.unicode ? TreeLines{"├─", "└─", "│ "} : TreeLines{"|-", "`-", "| "};
    const auto on_path = [&](const std::string& hash, std::string_view what) {
        const std::string digits = report::short_digits(style, hash);
        return fmt::format("{}{}{}\n", report::toned(style, report::Tone::accent, digits),
                           what.empty() ? "" : "  ", what);
    };
    std::string indent = "    ";
    std::string above = indent;
    std::string below;
    for (const auto& step : std::views::reverse(path.steps)) {
        const bool is_root = &step == &path.steps.back();
        above += on_path(step.parent, is_root ? "merkle root" : "");
        const std::string sibling =
            fmt::format("{}  {}\n", report::short_digits(style, step.sibling), step.covers);
        if (step.side == "left") {
            above += fmt::format("{0}{1}{2}{0}{3}", indent, lines.first_child, sibling,
                                 lines.last_child);
            indent += "  ";
        } else {
            above += fmt::format("{}{}", indent, lines.first_child);
            below.insert(0, fmt::format("{}{}{}", indent, lines.last_child, sibling));
            indent += lines.passing;
        }
    }
    return above + on_path(path.leaf, path.position == 0 ? "this reward" : "this payment") + below;
}

/// Draws a path as a tree, from the merkle root down. It fits 80 columns for blocks of up to
/// 131,072 transactions.
void print_path(std::ostream& out, const report::TextStyle& style, const report::ShownPath& path) {
    out << '\n' << report::heading(style, "Its path to the merkle root");
    if (path.steps.empty()) {
        out << report::wrapped(
            style, "  ",
            "The block has no other transaction, so the full hash is the merkle root.");
        return;
    }
    out << tree_of(style, path) << '\n';
    out << report::wrapped(
        style, "  ",
        fmt::format("The path begins with the full hash. Each parent is SHA-256 of SHA-256 of its "
                    "two children, and the root is in the block's header. So the header and {} "
                    "prove that this is one of the block's {} transactions.",
                    report::counted(path.steps.size(), "other hash", "other hashes"),
                    report::grouped(path.count)));
}

using report::counted;

/// Longer names are cut in the tables of the chain.
constexpr std::size_t name_columns_max = 36;

struct HeaderField {
    std::string_view name;
    std::size_t bytes = 0;
};
/// The fields of a header in the order of its encoding (docs/spec/formats.md).
constexpr auto header_fields = std::to_array<HeaderField>(
    {{"version", 4}, {"previous", 32}, {"merkle", 32}, {"time", 4}, {"target", 4}, {"nonce", 4}});

class SubjectPrinter {
public:
    SubjectPrinter(std::ostream& out, const report::TextStyle& style, const IndexedLedger& ledger,
                   const Names& names, report::Detail detail)
        : out_(out),
          style_(style),
          fields_(out, style),
          ledger_(ledger),
          names_(names),
          name_of_([&names](const PublicKeyHash& owner) { return names.name_of(owner); }),
          detail_(detail) {}

    void operator()(WholeChain) const {
        const LedgerAccount& account = ledger_.account();
        out_ << report::heading(style_, "The main chain");
        out_ << report::wrapped(
            style_, "  ",
            fmt::format(
                "Network {}{}: {} after genesis, {} in {}. {}", title_of(account.parameters),
                cli::mark_of(account.parameters), counted(account.height.value, "block", "blocks"),
                money_text(account.supply, currency()), counted(account.coins, "coin", "coins"),
                cli::reservation_of(account.parameters).empty()
                    ? "All checks passed."
                    : cli::verdict_with_reservation(account.parameters)));
        print_block_table();
        print_balances();
    }

    void operator()(AllBlocks) const {
        for (Height height; height.value < ledger_.blocks().size(); height = next(height)) {
            if (height != Height{}) out_ << '\n';
            print_block(height);
            print_transactions(height);
        }
    }

    void operator()(Height height) const {
        print_block(height);
        print_depth(height);
        print_header_bytes(ledger_.blocks()[height.value].header);
        print_transactions(height);
    }

    void operator()(Place place) const {
        print_transaction_at(place);
        const BlockHeader& header = ledger_.blocks()[place.height.value].header;
        fields_.digits("block", to_hex_reversed(block_hash(header).view()));
        print_depth(place.height);
        print_path(out_, style_, ledger_.shown_path(place));
    }

    void operator()(const Holder& holder) const {
        const Statement statement = statement_of(holder, ledger_);
        out_ << report::heading(style_, "Balance");
        if (!holder.name.empty()) fields_.text("name", holder.name);
        if (statement.key) fields_.digits("key", to_hex(statement.key->view()));
        std::vector<std::string> addresses;
        for (const PublicKeyHash& owner : holder.owners)
            addresses.push_back(address_of(owner, ledger_.parameters().address_prefix));
        fields_.rows(addresses.size() == 1 ? "address" : "addresses", addresses);
        fields_.text("balance", fmt::format("{} in {}", money_text(statement.balance, currency()),
                                            counted(statement.coins.size(), "coin", "coins")));
        print_coins(statement);
        print_history(statement);
    }

private:
    [[nodiscard]] const std::optional<Currency>& currency() const {
        return ledger_.parameters().currency;
    }

    [[nodiscard]] std::string short_hash(ByteView hash) const {
        return report::short_digits(style_, to_hex_reversed(hash));
    }

    [[nodiscard]] std::string table_name(const PublicKeyHash& owner) const {
        return report::clipped(style_, name_of_(owner), name_columns_max);
    }

    [[nodiscard]] std::string miner_name(const Block& block) const {
        return table_name(public_key_hash(block.transactions.front().inputs.front().public_key));
    }

    void print_block(Height height) const {
        const report::ShownBlock block = ledger_.shown_block(height);
        out_ << report::heading(style_, fmt::format("Block {}", height.value));
        print_block_header(fields_, block, ledger_.parameters(), report::Detail::full);
        if (height != Height{})
            print_block_body(fields_, block, name_of_, report::Detail::full, currency());
    }

    /// Prints a block's transactions in full detail, and always that of the genesis block.
    void print_transactions(Height height) const {
        if (detail_ == report::Detail::usual && height != Height{}) return;
        const std::size_t count = ledger_.blocks()[height.value].transactions.size();
        for (Place place{height, 0}; place.position < count; ++place.position) {
            out_ << '\n';
            print_transaction_at(place);
        }
    }

    void print_block_table() const {
        const std::vector<Block>& blocks = ledger_.blocks();
        std::size_t width = std::string_view{"genesis"}.size();
        for (const Block& block : std::span{blocks}.subspan(1))
            width = std::max(width, display_width(miner_name(block)));
        out_ << fmt::format("\n  {:>6}  {}  genesis\n", 0,
                            short_hash(ledger_.parameters().genesis_hash.view()));
        for (std::size_t height = 1; height < blocks.size(); ++height) {
            const Block& block = blocks[height];
            const std::size_t payments = block.transactions.size() - 1;
            out_ << fmt::format(
                "  {:>6}  {}  {} {:>12}{}\n", height, short_hash(block_hash(block.header).view()),
                report::padded(miner_name(block), width),
                payments == 0 ? "no payments" : counted(payments, "payment", "payments"),
                ledger_.parameters().is_signed() && hands_over(block.header) ? ", a handover" : "");
        }
        out_ << "  --blocks prints every block whole.\n";
    }

    void print_balances() const {
        std::vector<Balance> balances = balances_in(ledger_, names_);
        const std::size_t all = balances.size();
        if (detail_ == report::Detail::usual)
            balances.resize(std::min(all, report::participants_listed_max));
        report::AmountColumn amounts;
        std::size_t width = 0;
        for (const Balance& balance : balances) {
            amounts.make_room(balance.amount);
            width = std::max(width, display_width(table_name(balance.owner)));
        }
        out_ << '\n' << report::heading(style_, "Balances");
        for (const Balance& balance : balances) {
            out_ << fmt::format("  {}  {} {}\n", report::padded(table_name(balance.owner), width),
                                amounts.text(balance.amount), unit_of(currency()));
        }
        if (all == 0) out_ << "  none\n";
        if (balances.size() < all)
            out_ << fmt::format("  and {} more, which --verbose lists\n",
                                report::grouped(all - balances.size()));
    }

    void print_depth(Height height) const {
        fields_.text("depth", fmt::format("{}: the chain ends with block {}",
                                          ledger_.parameters().is_signed()
                                              ? "final"
                                              : counted(ledger_.confirmations(height),
                                                        "confirmation", "confirmations"),
                                          ledger_.account().height.value));
    }

    void print_header_bytes(const BlockHeader& header) const {
        out_ << '\n' << report::heading(style_, "The 80 bytes that were hashed");
        const Bytes bytes = encoded(header);
        ByteView rest{bytes};
        for (const HeaderField& field : header_fields) {
            fields_.digits(field.name, to_hex(rest.first(field.bytes)));
            rest = rest.subspan(field.bytes);
        }
        out_ << report::wrapped(
            style_, "  ",
            "Numbers and hashes are stored lowest byte first, and shown highest byte first. The "
            "block's hash is SHA-256 of SHA-256 of these bytes; --bytes writes them.");
    }

    void print_transaction_at(Place place) const {
        out_ << report::heading(style_, report::transaction_title(place.height, place.position));
        print_transaction(fields_, ledger_.spending(place), ledger_.parameters(), name_of_);
    }

    void print_coins(const Statement& statement) const {
        report::AmountColumn amounts;
        for (const SpentCoin& coin : statement.coins) amounts.make_room(coin.coin.output.amount);
        std::vector<std::string> rows;
        for (const SpentCoin& coin : statement.coins) {
            rows.push_back(fmt::format(
                "{} {}  output {} of {}, in block {}", amounts.text(coin.coin.output.amount),
                unit_of(currency()), coin.outpoint.index,
                short_hash(coin.outpoint.transaction.view()), coin.coin.height.value));
        }
        fields_.rows("coins", rows);
    }

    /// Says why a transaction changed a balance: "reward", "from Bob", "to Bob, with the fee".
    [[nodiscard]] std::string reason_of(const Statement::Entry& entry) const {
        const Place place = entry.transaction.place;
        if (place.height == Height{}) return "from genesis";
        if (place.position == 0) return "reward";
        const report::PaymentStory story = story_of(ledger_.spending(place), name_of_);
        if (entry.spent == Amount{}) return "from " + story.payer;
        return fmt::format("to {}{}", story.payee, story.fee == Amount{} ? "" : ", with fee");
    }

    void print_history(const Statement& statement) const {
        if (statement.history.empty()) return fields_.text("history", "none");
        const auto change_of = [](const Statement::Entry& entry) {
            const auto [low, high] = std::minmax(entry.received, entry.spent);
            return Amount{high.value - low.value};
        };
        report::AmountColumn amounts;
        for (const Statement::Entry& entry : statement.history) amounts.make_room(change_of(entry));
        const std::size_t digits = std::to_string(ledger_.account().height.value).size();
        std::vector<std::string> rows;
        for (const Statement::Entry& entry : statement.history) {
            rows.push_back(fmt::format(
                "block {:>{}}  {}  {} {} {}  {}", entry.transaction.place.height.value, digits,
                short_hash(entry.transaction.id.view()), entry.received < entry.spent ? '-' : '+',
                amounts.text(change_of(entry)), unit_of(currency()), reason_of(entry)));
        }
        fields_.rows("history", rows);
    }

    std::ostream& out_;
    report::TextStyle style_;
    report::Fields fields_;
    const IndexedLedger& ledger_;
    const Names& names_;
    report::NameOf name_of_;
    report::Detail detail_;
};

}  // namespace

void print_subject(std::ostream& out, const report::TextStyle& style, const Subject& subject,
                   const IndexedLedger& ledger, const Names& names, report::Detail detail) {
    if (const auto reservation = cli::reservation_of(ledger.parameters()); !reservation.empty())
        out << report::wrapped(style, "", reservation) << '\n';
    std::visit(SubjectPrinter{out, style, ledger, names, detail}, subject);
}

}  // namespace bezant::show
