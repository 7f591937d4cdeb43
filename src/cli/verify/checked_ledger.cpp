// SPDX-License-Identifier: Apache-2.0
#include "cli/verify/checked_ledger.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <utility>

#include "cli/common/failure.hpp"
#include "cli/common/terminal.hpp"
#include "core/base/check.hpp"
#include "core/base/hex.hpp"
#include "core/chain/ledger_verification.hpp"
#include "core/rules/signer_files.hpp"
#include "core/text/shell_word.hpp"
#include "node/driver/signing_files.hpp"
#include "node/store/folder_state.hpp"
#include "node/store/index/index_reader.hpp"
#include "node/store/store_verification.hpp"
#include "study/report/text_style.hpp"
#include "system/files.hpp"

namespace bezant::cli {

namespace {

constexpr std::uint32_t blocks_between_progress = 256;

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

ExitCode print_violation(const std::string& path, const LedgerViolation& violation, ExitCode code) {
    print_error(fmt::format("{}: {}", path, text_of(violation)), violation.detail);
    if (violation.block)
        fmt::print(stderr, "  block hash {}\n", to_hex_reversed(violation.block->view()));
    return code;
}

ExitCode print_file_violation(const std::string& path, const LedgerViolation& violation) {
    if (!violation.height) {
        print_error(fmt::format("{} is not a whole ledger file: {}", path, violation.detail),
                    "it may be another kind of file, or damaged by a copy");
        return ExitCode::input;
    }
    const ExitCode code = print_violation(
        path, violation, violation.block ? ExitCode::check_failed : ExitCode::input);
    if (violation.height == Height{1} && violation.check == to_text(Reason::insufficient_work)) {
        fmt::print(stderr,
                   "  if the run had sampled proof of work, its blocks prove none: "
                   "simulate with --pow real\n");
    }
    return code;
}

/// Runs the check, and notes how many seconds it took.
template <class Check>
Result<CheckedLedger, LedgerViolation> timed(Check&& check) {
    DirectVerifier signatures;
    const auto started = std::chrono::steady_clock::now();
    Result<LedgerAccount, LedgerViolation> account = check(signatures);
    const std::chrono::duration<double> wall = std::chrono::steady_clock::now() - started;
    if (errors_go_to_terminal()) fmt::print(stderr, "\r\x1b[K");
    if (!account) return unexpected{account.error()};
    CheckedLedger checked;
    checked.account = *std::move(account);
    checked.seconds = wall.count();
    return checked;
}

/// Returns a source that appends all that it gives to `copy`.
ByteSource copying(ByteSource source, Bytes& copy) {
    source.read = [read = source.read, &copy](std::span<Byte> buffer) {
        const auto given = buffer.first(read(buffer));
        copy.insert(copy.end(), given.begin(), given.end());
        return given.size();
    };
    return source;
}

void keep_voters(CheckedLedger& checked, const std::optional<Certificate>& certificate) {
    if (certificate && checked.account.epochs)
        checked.voters[certificate->decision.block.height] =
            checked.account.epochs->voters_of(*certificate);
}

/// Without a whole file, no forced handover counts, and the check says so.
Consent consent_in(const std::filesystem::path& data) {
    const auto file =
        system::read_file(node::SigningFiles{data}.path_of(SigningInput::Kind::consent),
                          node::signing_file_bytes_max);
    return content_in<Consent>(file.value_or(Bytes{})).value_or(Consent{});
}

std::vector<Block> blocks_in_file(ByteView checked_file, CheckedLedger& checked) {
    auto reader = LedgerReader::open(checked_file);
    CHECK(reader, "a file that was checked can be read");
    std::vector<Block> blocks{reader->parameters().genesis};
    while (reader->blocks_left() > 0) {
        auto entry = reader->next_block();
        CHECK(entry, "the blocks of a file that was checked can be read");
        blocks.push_back(std::move(entry->block));
        keep_voters(checked, entry->certificate);
    }
    return blocks;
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

// The file is read once, so it may be a pipe, and the kept blocks are those that were checked.
Result<CheckedLedger, ExitCode> check_ledger_file(const std::string& path, KeptBlocks kept) {
    const auto unreadable = [](const Error& error) {
        print_error(error.what, "name a ledger file, as 'bezant simulate --out FOLDER' writes it");
        return unexpected{ExitCode::environment};
    };
    auto file = system::InputFile::open(path);
    if (!file) return unreadable(file.error());
    Bytes bytes;
    auto checked = timed([&](SignatureVerifier& signatures) {
        return verify_ledger(
            kept == KeptBlocks::all ? copying(file->source(), bytes) : file->source(), signatures,
            show_progress);
    });
    if (file->error()) return unreadable(*file->error());
    if (!checked) return unexpected{print_file_violation(path, checked.error())};
    checked->extent = fmt::format("{} bytes", report::grouped(file->bytes_read()));
    if (kept == KeptBlocks::all) checked->blocks = blocks_in_file(bytes, *checked);
    return *std::move(checked);
}

/// Says how to ask the node that uses this data folder.
std::string advice_for_running_node(const std::filesystem::path& data) {
    return fmt::format(
        "a node that is running shows its ledger itself: bezant rpc --data {} getblockchaininfo",
        shell_word(data.string()));
}

Result<CheckedLedger, ExitCode> check_ledger_folder(const std::filesystem::path& path,
                                                    KeptBlocks kept) {
    const std::filesystem::path inner = path / "store";
    const bool is_data_folder = store::is_database(inner.string());
    const std::string folder = is_data_folder ? inner : path;
    const auto advice = [data = is_data_folder ? path : path / ".."] {
        return advice_for_running_node(data);
    };
    const auto ledger = store::StoredLedger::open_to_read(folder, {.advice_if_in_use = advice});
    if (!ledger) return unexpected{print_failure(ledger.error())};
    const store::Database& database = (*ledger)->database();
    if (const auto read = database.read_all(); !read)
        return unexpected{print_failure(read.error())};
    auto checked = timed([&](SignatureVerifier& signatures) {
        return store::verify_store(**ledger, signatures, show_progress,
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

}  // namespace

Result<CheckedLedger, ExitCode> check_ledger(const std::filesystem::path& path, KeptBlocks kept) {
    std::error_code ignored;
    return std::filesystem::is_directory(path, ignored) ? check_ledger_folder(path, kept)
                                                        : check_ledger_file(path, kept);
}

}  // namespace bezant::cli
