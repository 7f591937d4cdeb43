// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <cmath>
#include <memory>
#include <new>

#include "cli/common/command.hpp"
#include "cli/common/terminal.hpp"
#include "cli/network/chosen_network.hpp"
#include "cli/verify/checked_ledger.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/currency.hpp"
#include "core/rules/signer_files.hpp"
#include "node/driver/signing_files.hpp"
#include "study/report/text_style.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

void print_account(const LedgerAccount& account, const std::string& checked) {
    const report::TextStyle style = output_style(Colour::automatic);
    const auto line = [](std::string_view label, const std::string& text) {
        fmt::print("  {:<14}{}\n", label, text);
    };
    line("network", account.parameters.name);
    line("genesis", to_hex_reversed(account.parameters.genesis_hash.view()));
    line("height", report::grouped(account.height.value));
    line("tip", to_hex_reversed(account.tip.view()));
    if (account.epochs) {
        line("signers", short_keys(account.parameters.signers));
        for (const auto& [decision, votes] : account.epochs->handovers()) {
            line("", fmt::format("{} after block {}{}", short_keys(decision.next),
                                 decision.block.height.value,
                                 decision.is_forced()
                                     ? ", FORCED: epoch " + epoch_name(epoch_after(decision))
                                     : ""));
        }
    }
    if (!account.epochs)
        line("work", fmt::format("2^{:.2f} hashes expected", std::log2(account.work.to_double())));
    line("transactions", report::grouped(account.transactions));
    line("supply", fmt::format("{} in {}", money_text(account.supply, account.parameters.currency),
                               report::counted(account.coins, "coin", "coins")));
    if (!account.parameters.currency)
        line("fees paid", fmt::format("{} BZT", to_text(account.fees)));
    line("checked", checked);
    fmt::print("{}\n", report::toned(style, report::Tone::good,
                                     "  intact, from the first byte to the last"));
}

/// A pipe can be read only once, so it counts as a ledger.
bool is_proof_of_conflict(const std::string& path) {
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(path, ignored)) return false;
    auto file = system::InputFile::open(path);
    FileMagic magic{};
    return file && file->read(magic) == magic.size() && magic == ConflictProof::magic;
}

Result<void> verify_proof(const std::string& path) {
    const auto bytes = system::read_file(path, node::signing_file_bytes_max);
    if (!bytes) return unexpected{bytes.error()};
    const auto proof = content_in<ConflictProof>(*bytes);
    if (!proof)
        return unexpected{input_error(
            fmt::format("{} is not a whole proof of a conflict: {}", path, to_text(proof.error())),
            "ask for it again")};
    const Signers culprits = proof->culprits();
    if (culprits.empty())
        return unexpected{check_error(
            path + " proves nothing: its certificates are false, or do not contradict each other")};
    fmt::print("  network       {}\n  genesis       {}\n", proof->parameters.name,
               to_hex_reversed(proof->parameters.genesis_hash.view()));
    for (const PublicKey& key : culprits) fmt::print("  signed both   {}\n", to_hex(key.view()));
    fmt::print("  proved: {}\n", conflict_text(culprits, proof->conflict));
    return {};
}

ExitCode verify(const std::string& path) {
    if (is_proof_of_conflict(path)) return exit_code_of(verify_proof(path));
    std::set_new_handler([] {
        exit_without_memory("verify keeps all unspent coins in memory; use a machine with more");
    });
    const auto ledger = check_ledger(ledger_path_of(path), KeptBlocks::none);
    if (!ledger) return ledger.error();
    if (ledger->was_torn)
        fmt::print("  the last write is incomplete, as after a power cut, and was ignored\n");
    print_account(ledger->account, fmt::format("{} in {:.2f} s", ledger->extent, ledger->seconds));
    return ExitCode::good;
}

}  // namespace

Command add_verify(CLI::App& program) {
    CLI::App* app = program.add_subcommand(
        "verify", "Check every block, signature and sum of a ledger, in a file or a node's folder");
    const auto path = std::make_shared<std::string>();
    const auto network = std::make_shared<std::string>();
    app->add_option("file", *path,
                    "Ledger file (.bzt), folder of 'simulate --out', data folder of a node, or "
                    "proof of a conflict (.bzc)");
    app->add_option("--network", *network,
                    "Check the default folder of this network's node instead")
        ->option_text("NAME|FILE")
        ->check(no_such_network);
    app->require_option(1);
    app->footer("Example: bezant simulate --out out && bezant verify out");
    return {app, [path, network] {
                if (network->empty()) return verify(*path);
                const auto chosen = network_named(*network);
                return chosen ? verify(chosen->data_folder().string())
                              : print_failure(chosen.error());
            }};
}

}  // namespace bezant::cli
