// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <cmath>
#include <memory>
#include <new>

#include "cli/client/printed_result.hpp"
#include "cli/common/command.hpp"
#include "cli/common/terminal.hpp"
#include "cli/network/chosen_network.hpp"
#include "cli/verify/checked_ledger.hpp"
#include "cli/verify/reservation.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/currency.hpp"
#include "core/rules/signer_files.hpp"
#include "node/driver/signing_files.hpp"
#include "node/rpc/json/ledger_json.hpp"
#include "study/report/text_style.hpp"
#include "study/report/wrapped_text.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

void print_account(const LedgerAccount& account, const std::string& checked) {
    const report::TextStyle style = output_style(Colour::automatic);
    const std::string_view reservation = reservation_of(account.parameters);
    if (!reservation.empty()) fmt::print("{}", report::wrapped(style, "  ", reservation));
    print_fact("network",
               fmt::format("{}{}", account.parameters.name, mark_of(account.parameters)));
    print_fact("genesis", to_hex_reversed(account.parameters.genesis_hash.view()));
    print_fact("height", report::grouped(account.height.value));
    print_fact("tip", to_hex_reversed(account.tip.view()));
    if (account.epochs) {
        print_fact("signers", short_keys(account.parameters.signers));
        for (const auto& [decision, votes] : account.epochs->handovers()) {
            print_fact("", fmt::format("{} after block {}{}", short_keys(decision.next),
                                       decision.block.height.value,
                                       decision.is_forced()
                                           ? ", FORCED: epoch " + epoch_name(epoch_after(decision))
                                           : ""));
        }
    }
    if (!account.epochs && !is_sampled(account.parameters))
        print_fact("work",
                   fmt::format("2^{:.2f} hashes expected", std::log2(account.work.to_double())));
    print_fact("transactions", report::grouped(account.transactions));
    print_fact("supply",
               fmt::format("{} in {}", money_text(account.supply, account.parameters.currency),
                           report::counted(account.coins, "coin", "coins")));
    if (!account.parameters.currency)
        print_fact("fees paid", fmt::format("{} BZT", to_text(account.fees)));
    print_fact("checked", checked);
    if (reservation.empty())
        fmt::print("{}\n", report::toned(style, report::Tone::good,
                                         "  intact, from the first byte to the last"));
    else
        fmt::print("  {}\n", verdict_with_reservation(account.parameters));
}

json::value account_in_json(const CheckedLedger& ledger) {
    const LedgerAccount& account = ledger.account;
    json::array forced;
    if (account.epochs) {
        for (const auto& [decision, votes] : account.epochs->handovers())
            if (decision.is_forced()) forced.emplace_back(epoch_name(epoch_after(decision)));
    }
    return {{"proof_of_work", work_word_of(account.parameters)},
            {"commits_to_rules", commits_to_rules(account.parameters)},
            {"network", account.parameters.name},
            {"genesis", to_hex_reversed(account.parameters.genesis_hash.view())},
            {"height", account.height.value},
            {"tip", to_hex_reversed(account.tip.view())},
            {"signers",
             rpc::keys_in_json(account.epochs ? account.epochs->current().signers : Signers{})},
            {"forced_epochs", std::move(forced)},
            {"transactions", account.transactions},
            {"supply", in_json(account.supply)},
            {"coins", account.coins},
            {"fees", in_json(account.fees)},
            {"ignored_last_write", ledger.was_torn}};
}

/// A pipe can be read only once, so it counts as a ledger.
bool is_proof_of_conflict(const std::string& path) {
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(path, ignored)) return false;
    auto file = system::InputFile::open(path);
    FileMagic magic{};
    return file && file->read(magic) == magic.size() && magic == ConflictProof::magic;
}

Result<void> verify_proof(const std::string& path, bool is_json) {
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
            path + " proves nothing: its certificates are false, or do not contradict each other",
            "ask the person who gave it to you for another proof")};
    if (is_json) {
        print_result(true,
                     {{"network", proof->parameters.name},
                      {"genesis", to_hex_reversed(proof->parameters.genesis_hash.view())},
                      {"signed_both", rpc::keys_in_json(culprits)}},
                     {});
        return {};
    }
    fmt::print("  network       {}\n  genesis       {}\n", proof->parameters.name,
               to_hex_reversed(proof->parameters.genesis_hash.view()));
    for (const PublicKey& key : culprits) fmt::print("  signed both   {}\n", to_hex(key.view()));
    say(fmt::format("  proved: {}\n", conflict_text(culprits, proof->conflict)));
    return {};
}

ExitCode verify(const std::string& path, bool is_json) {
    if (path.empty())
        return print_failure(
            usage_error("no ledger is named", "name a file or a folder, or use --network"));
    if (is_proof_of_conflict(path)) return exit_code_of(verify_proof(path, is_json));
    std::set_new_handler([] {
        exit_without_memory("verify keeps all unspent coins in memory; use a machine with more");
    });
    const auto ledger = check_ledger(ledger_path_of(path), KeptBlocks::none);
    if (!ledger) return ledger.error();
    if (is_json) {
        print_result(true, account_in_json(*ledger), {});
        return ExitCode::good;
    }
    if (ledger->was_torn)
        fmt::print("  the last write is incomplete, as after a power cut, and was ignored\n");
    print_account(ledger->account, fmt::format("{} in {:.2f} s", ledger->extent, ledger->seconds));
    return ExitCode::good;
}

}  // namespace

Command add_verify(CLI::App& program) {
    CLI::App* app = program.add_subcommand("verify",
                                           "Validate every block, signature and sum of a ledger, "
                                           "in a file or a node's data directory");
    const auto path = std::make_shared<std::string>();
    const auto network = std::make_shared<std::string>();
    app->add_option("file", *path,
                    "Ledger file (.bzt), directory of 'simulate --out', data directory of a node, "
                    "or proof of a conflict (.bzc)");
    app->add_option("--network", *network,
                    "Validate the default data directory of this network's node instead")
        ->option_text("NAME|FILE")
        ->check(no_such_network)
        ->excludes("file");
    const auto is_json = std::make_shared<bool>();
    add_json_flag(*app, *is_json);
    app->require_option(1, 0);
    app->footer("Example: bezant simulate --out out && bezant verify out");
    return {app, [path, network, is_json] {
                if (network->empty()) return verify(*path, *is_json);
                const auto chosen = network_named(*network);
                return chosen ? verify(chosen->data_folder().string(), *is_json)
                              : print_failure(chosen.error());
            }};
}

}  // namespace bezant::cli
