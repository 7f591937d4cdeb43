// SPDX-License-Identifier: Apache-2.0
// Checks the store of a node.
#include <fmt/format.h>
#include <algorithm>
#include "cli/common/failure.hpp"
#include "cli/verify/checking_steps.hpp"
#include "core/base/check.hpp"
#include "core/rules/signer_files.hpp"
#include "core/text/shell_word.hpp"
#include "node/driver/signing_files.hpp"
#include "node/store/folder_state.hpp"
#include "node/store/index/index_reader.hpp"
#include "node/store/store_verification.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

/// Without a whole file, no forced handover counts, and the check says so.
Consent consent_in(const std::filesystem::path& data) {
    const auto file =
        system::read_file(node::SigningFiles{data}.path_of(SigningInput::Kind::consent),
                          node::signing_file_bytes_max);
    return content_in<Consent>(file.value_or(Bytes{})).value_or(Consent{});
}

std::vector<Block> blocks_in_store(const store::StoredLedger& ledger, CheckedLedger& kept) {
    const LedgerAccount& checked = kept.account;
    std::vector<Block> blocks;
    for (BlockHash hash = checked.tip; hash != checked.parameters.genesis_hash;
         hash = blocks.back().header.previous) {
        auto block = ledger.block(hash);
        CHECK(block, "a store that was checked has the blocks of its chain");
        blocks.push_back(*std::move(block));
        if (checked.epochs) keep_voters(kept, ledger.certificate(hash));
    }
    blocks.push_back(checked.parameters.genesis);
    std::ranges::reverse(blocks);
    return blocks;
}

/// Says how to ask the node that uses this data folder.
std::string advice_for_running_node(const std::filesystem::path& data) {
    return fmt::format(
        "a node that is running shows its ledger itself: bezant rpc --data {} getblockchaininfo",
        shell_word(data.string()));
}

}  // namespace

Result<CheckedLedger, ExitCode> check_ledger_folder(const std::filesystem::path& path,
                                                    KeptBlocks kept) {
    const std::filesystem::path inner = path / "store";
    const bool is_data_folder = store::is_database(inner.string());
    const std::string folder = is_data_folder ? inner : path;
    const auto advice = [data = is_data_folder ? path : path / ".."] {
        return advice_for_running_node(data);
    };
    auto ledger = store::StoredLedger::open_to_read(folder, {.advice_if_in_use = advice});
    if (!ledger && ledger.error().kind == ErrorKind::missing && ledger.error().advice.empty())
        ledger.error().advice = "or name a ledger file (.bzt), or the folder of 'simulate --out'";
    if (!ledger) return unexpected{print_failure(ledger.error())};
    const store::Database& database = (*ledger)->database();
    if (const auto read = database.read_all(); !read)
        return unexpected{print_failure(read.error())};
    auto checked = timed_check([&](SignatureVerifier& signatures) {
        return store::verify_store(**ledger, signatures, show_checked_block,
                                   consent_in(is_data_folder ? path : path / "..").handovers);
    });
    if (!checked)
        return unexpected{print_violation(folder, checked.error(), ExitCode::check_failed)};
    checked->extent =
        store::IndexReader{database}.tip() ? "every record and index" : "every record";
    checked->was_torn = database.was_torn();
    if (kept == KeptBlocks::all) checked->blocks = blocks_in_store(**ledger, *checked);
    return *std::move(checked);
}

}  // namespace bezant::cli
