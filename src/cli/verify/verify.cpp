// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <chrono>
#include <cmath>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <new>

#include "cli/common/command.hpp"
#include "cli/common/terminal.hpp"
#include "core/base/hex.hpp"
#include "core/chain/ledger_verification.hpp"
#include "node/store/folder_state.hpp"
#include "node/store/index/index_reader.hpp"
#include "node/store/store_verification.hpp"
#include "study/report/text_style.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

constexpr std::uint32_t blocks_between_progress = 256;

void print_account(const LedgerAccount& account, const std::string& checked) {
    const report::TextStyle style = output_style(Colour::automatic);
    const auto line = [](std::string_view label, const std::string& text) {
        fmt::print("  {:<14}{}\n", label, text);
    };
    line("network", account.parameters.name);
    line("genesis", to_hex_reversed(account.parameters.genesis_hash.view()));
    line("height", report::grouped(account.height.value));
    line("tip", to_hex_reversed(account.tip.view()));
    line("work", fmt::format("2^{:.2f} hashes expected", std::log2(account.work.to_double())));
    line("transactions", report::grouped(account.transactions));
    line("supply", fmt::format("{} BZT in {}", to_text(account.supply),
                               report::counted(account.coins, "coin", "coins")));
    line("fees paid", fmt::format("{} BZT", to_text(account.fees)));
    line("checked", checked);
    fmt::print("{}\n", report::toned(style, report::Tone::good,
                                     "  intact, from the first byte to the last"));
}

std::string text_of(const LedgerViolation& violation) {
    std::string where = "the ledger as a whole";
    if (violation.height) where = fmt::format("block {}", violation.height->value);
    if (violation.transaction) where += fmt::format(", transaction {}", *violation.transaction);
    return fmt::format("{} fails the check '{}'", where, violation.check);
}

void show_progress(Height height, std::uint32_t block_count) {
    if (height.value % blocks_between_progress != 0 || !errors_go_to_terminal()) return;
    fmt::print(stderr, "\r\x1b[Kblock {} of {}", height.value, block_count);
    std::fflush(stderr);
}

using Account = Result<LedgerAccount, LedgerViolation>;

ExitCode print_violation(const std::string& path, const LedgerViolation& violation, ExitCode code) {
    print_error(fmt::format("{}: {}", path, text_of(violation)), violation.detail);
    if (violation.block)
        fmt::print(stderr, "  block hash {}\n", to_hex_reversed(violation.block->view()));
    return code;
}

/// Runs the check, and returns its result and how many seconds it took.
template <class Check>
std::pair<Account, double> timed(Check&& check) {
    DirectVerifier signatures;
    const auto started = std::chrono::steady_clock::now();
    Account account = check(signatures);
    const std::chrono::duration<double> wall = std::chrono::steady_clock::now() - started;
    if (errors_go_to_terminal()) fmt::print(stderr, "\r\x1b[K");
    return {std::move(account), wall.count()};
}

ExitCode verify_file(const std::string& path) {
    const auto unreadable = [](const Error& error) {
        print_error(error.what, "name a ledger file, as 'bezant simulate --out FOLDER' writes it");
        return ExitCode::environment;
    };
    auto file = system::InputFile::open(path);
    if (!file) return unreadable(file.error());
    const auto [account, seconds] = timed([&](SignatureVerifier& signatures) {
        return verify_ledger(file->source(), signatures, show_progress);
    });
    if (file->error()) return unreadable(*file->error());
    if (account) {
        print_account(*account, fmt::format("{} bytes in {:.2f} s",
                                            report::grouped(file->bytes_read()), seconds));
        return ExitCode::good;
    }
    const LedgerViolation& violation = account.error();
    if (!violation.height) {
        print_error(fmt::format("{} is not a whole ledger file: {}", path, violation.detail),
                    "it may be another kind of file, or damaged by a copy");
        return ExitCode::input;
    }
    return print_violation(path, violation,
                           violation.block ? ExitCode::check_failed : ExitCode::input);
}

/// Checks the store in a node's data folder, or in the folder itself.
ExitCode verify_folder(const std::filesystem::path& path) {
    const std::filesystem::path inner = path / "store";
    const std::string folder = store::is_database(inner.string()) ? inner : path;
    const auto ledger = store::StoredLedger::open_to_read(folder);
    if (!ledger) return print_failure(ledger.error());
    if (const auto read = (*ledger)->database().read_all(); !read)
        return print_failure(read.error());
    const auto [account, seconds] = timed([&](SignatureVerifier& signatures) {
        return store::verify_store(**ledger, signatures, show_progress);
    });
    if (!account) return print_violation(folder, account.error(), ExitCode::check_failed);
    const bool has_index = store::IndexReader{(*ledger)->database()}.tip().has_value();
    if ((*ledger)->database().was_torn())
        fmt::print("  the last write is incomplete, as after a power cut, and was ignored\n");
    print_account(*account,
                  fmt::format("{} in {:.2f} s",
                              has_index ? "every record and index" : "every record", seconds));
    return ExitCode::good;
}

ExitCode verify(const std::string& path) {
    std::set_new_handler([] {
        exit_without_memory("verify keeps all unspent coins in memory; use a machine with more");
    });
    std::error_code ignored;
    return std::filesystem::is_directory(path, ignored) ? verify_folder(path) : verify_file(path);
}

}  // namespace

Command add_verify(CLI::App& program) {
    CLI::App* app = program.add_subcommand(
        "verify", "Check every block, signature and sum of a ledger, in a file or a node's folder");
    const auto path = std::make_shared<std::string>();
    app->add_option("file", *path, "Ledger file (.bzt), or data folder of a node")->required();
    app->footer("Example: bezant simulate --out out && bezant verify out/ledger.bzt");
    return {app, [path] { return verify(*path); }};
}

}  // namespace bezant::cli
