// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <filesystem>
#include <iostream>
#include <memory>
#include <new>
#include <optional>

#include "cli/common/command.hpp"
#include "cli/common/scenario_flags.hpp"
#include "cli/common/terminal.hpp"
#include "cli/show/subject_json.hpp"
#include "cli/show/subject_text.hpp"
#include "cli/verify/reservation.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/codec.hpp"
#include "core/ledger/currency.hpp"
#include "core/text/csv.hpp"
#include "sim/topology/foreign_text.hpp"
#include "system/os/terminal.hpp"

namespace bezant::cli {

namespace {

struct ShowFlags {
    std::string ledger;
    std::optional<std::string> word;
    bool json = false;
    bool bytes = false;
    bool blocks = false;
    bool balances = false;
    bool rounds_up = false;
    bool verbose = false;
    Colour colour = Colour::automatic;
};

/// Writes what is hashed of a block or a transaction. A terminal gets hexadecimal digits, because
/// it would take some of the bytes for commands.
ExitCode write_hashed_bytes(const show::Subject& subject, const show::IndexedLedger& ledger) {
    Bytes bytes;
    if (const auto* height = std::get_if<Height>(&subject)) {
        bytes = encoded(ledger.blocks()[height->value].header);
    } else if (const auto* place = std::get_if<show::Place>(&subject)) {
        bytes = encoded(ledger.transaction(*place));
    } else {
        return print_failure(usage_error("--bytes needs a block or a payment",
                                         "write its height or its hash after the ledger"));
    }
    if (system::is_terminal(system::standard_output)) {
        fmt::print("{}\n", to_hex(bytes));
    } else {
        fmt::print("{}", std::string{bytes.begin(), bytes.end()});
    }
    return ExitCode::good;
}

/// Prints a table for `wallet send --table`. An empty address gets a little, too: a restored wallet
/// stops its search at a gap. A table for a network with a currency has whole hundredths, rounded
/// up, so that no member loses by the move.
ExitCode write_balances(const show::IndexedLedger& ledger, bool has_hundredths) {
    const std::uint64_t units_min = has_hundredths ? hundredth.value : 1'000;
    const std::uint64_t step = has_hundredths ? hundredth.value : 1;
    std::map<PublicKeyHash, std::uint64_t> sums;
    for (const auto& indexed : ledger.transactions()) {
        const Transaction& transaction = ledger.transaction(indexed.place);
        for (OutPoint coin{indexed.id, 0}; coin.index < transaction.outputs.size(); ++coin.index) {
            const auto& [amount, owner] = transaction.outputs[coin.index];
            if (!is_reference(transaction, coin.index))
                sums[owner] += ledger.is_spent(coin) ? 0 : amount.value;
        }
    }
    const auto paid_for = [&](std::uint64_t sum) {
        return std::max((sum + step - 1) / step * step, units_min);
    };
    Amount total;
    for (const auto& [owner, sum] : sums) total.value += paid_for(sum);
    fmt::print(stderr, "{} for {} addresses, at height {}\n",
               money_text(total, ledger.parameters().currency), sums.size(),
               ledger.account().height.value);
    fmt::print("address,amount,note\n");
    for (const auto& [owner, sum] : sums) {
        const std::uint64_t units = paid_for(sum);
        fmt::print(
            "{}", csv_line_of(address_of(owner, ledger.parameters().address_prefix),
                              has_hundredths ? to_text(Amount{units})
                                             : fmt::format("{}.{:08}", units / units_per_bezant,
                                                           units % units_per_bezant),
                              fmt::format("{} in {}{}", sum < units_min ? "used" : "balance",
                                          ledger.parameters().name, mark_of(ledger.parameters()))));
    }
    return ExitCode::good;
}

ExitCode show_ledger(const ShowFlags& flags) {
    std::set_new_handler([] {
        exit_without_memory("show keeps the whole ledger in memory; use a machine with more");
    });
    const std::filesystem::path path = ledger_path_of(flags.ledger);
    auto checked = check_ledger(path, KeptBlocks::all);
    if (!checked) return checked.error();
    if (checked->was_torn)
        print_warning("the last write is incomplete, as after a power cut, and was ignored");
    const show::IndexedLedger ledger{*std::move(checked)};
    const std::string_view reservation = reservation_of(ledger.parameters());
    if (!reservation.empty() && (flags.balances || flags.bytes)) print_warning(reservation);
    if (flags.balances)
        return write_balances(ledger, flags.rounds_up || ledger.parameters().currency);
    const report::TextStyle style = output_style(flags.colour);
    show::Names names{ledger.parameters().address_prefix, style};
    if (auto read = names.read_beside(path, ledger.parameters().genesis_hash); !read)
        print_warning(read.error().message() + "; addresses are shown instead of names");
    Result<show::Subject> subject = show::WholeChain{};
    if (flags.blocks) subject = show::AllBlocks{};
    if (flags.word) subject = find_subject(sim::trimmed(*flags.word), ledger, names);
    if (!subject) {
        subject.error().where = path.string();
        return print_failure(subject.error());
    }
    if (flags.bytes) return write_hashed_bytes(*subject, ledger);
    if (flags.json) {
        fmt::print("{}\n", indented_json_text(subject_in_json(*subject, ledger, names)));
    } else {
        print_subject(std::cout, style, *subject, ledger, names,
                      flags.verbose ? report::Detail::full : report::Detail::usual);
    }
    return ExitCode::good;
}

}  // namespace

Command add_show(CLI::App& program) {
    CLI::App* app = program.add_subcommand(
        "show", "Validate a ledger, and print its chain, a block, a payment or a balance");
    const auto flags = std::make_shared<ShowFlags>();
    app->add_option(
           "ledger", flags->ledger,
           "Ledger file (.bzt), directory of 'simulate --out', or data directory of a stopped node")
        ->required();
    app->add_option_function<std::string>(
        "what", [&word = flags->word](const std::string& given) { word = given; },
        "Height or hash of a block; hash of a payment; or name, address or public key for a "
        "balance. The beginning of a hash, address or key is enough (default: the chain)");
    CLI::Option* const json = app->add_flag("--json", flags->json, "Print JSON instead of text");
    CLI::Option* const verbose =
        app->add_flag(
               "--verbose", flags->verbose,
               "Print blocks with all their payments in full, and the chain with all balances")
            ->excludes(json);
    app->add_flag("--bytes", flags->bytes,
                  "Write only the bytes whose double SHA-256 is the hash of the block, or the full "
                  "hash of the payment; a terminal gets them in hexadecimal digits")
        ->excludes(json)
        ->excludes(verbose);
    app->add_flag(
           "--blocks", flags->blocks,
           "Print every block whole: its hash, hash pointer, nonce, miner's key and payments")
        ->excludes("what", "--bytes");
    app->add_flag("--balances", flags->balances,
                  "Print each address's balance, as a table for 'bezant wallet send --table'")
        ->excludes("what", "--json", "--verbose", "--bytes", "--blocks");
    app->add_flag("--round-up", flags->rounds_up,
                  "Round those balances up to two decimals, for a network with a unit of its own")
        ->needs("--balances");
    add_colour_flag(*app, flags->colour);
    app->footer("Example: bezant simulate --out out && bezant show out/ledger.bzt 1");
    return {app, [flags] { return show_ledger(*flags); }};
}

}  // namespace bezant::cli
