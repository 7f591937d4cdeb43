// SPDX-License-Identifier: Apache-2.0
#include "cli/verify/checked_ledger.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <utility>

#include "cli/common/failure.hpp"
#include "cli/common/fitted_text.hpp"
#include "cli/common/terminal.hpp"
#include "cli/verify/checking_steps.hpp"
#include "core/base/check.hpp"
#include "core/base/hex.hpp"
#include "core/chain/ledger_verification.hpp"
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

ExitCode print_file_violation(const std::string& path, const LedgerViolation& violation) {
    if (!violation.height) {
        print_error(fmt::format("{} is not a whole ledger file: {}", path, violation.detail),
                    "it may be another kind of file, or damaged by a copy");
        return ExitCode::input;
    }
    const ExitCode code = print_violation(
        path, violation, violation.block ? ExitCode::check_failed : ExitCode::input);
    if (violation.height == Height{1} && violation.check == to_text(Reason::insufficient_work)) {
        say_aside(
            "  if the run had sampled proof of work, its blocks prove none: "
            "simulate with --pow real\n");
    }
    return code;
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

// The file is read once, so it may be a pipe, and the kept blocks are those that were checked.
Result<CheckedLedger, ExitCode> check_ledger_file(const std::string& path, KeptBlocks kept) {
    const auto unreadable = [](const Error& error) {
        print_error(error.what, "name a ledger file, as 'bezant simulate --out FOLDER' writes it");
        return unexpected{ExitCode::environment};
    };
    auto file = system::InputFile::open(path);
    if (!file) return unreadable(file.error());
    Bytes bytes;
    auto checked = timed_check([&](SignatureVerifier& signatures) {
        return verify_ledger(
            kept == KeptBlocks::all ? copying(file->source(), bytes) : file->source(), signatures,
            show_checked_block);
    });
    if (file->error()) return unreadable(*file->error());
    if (!checked) return unexpected{print_file_violation(path, checked.error())};
    checked->extent = fmt::format("{} bytes", report::grouped(file->bytes_read()));
    if (kept == KeptBlocks::all) checked->blocks = blocks_in_file(bytes, *checked);
    return *std::move(checked);
}

}  // namespace

void show_checked_block(Height height, std::uint32_t block_count) {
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

Result<CheckedLedger, LedgerViolation> timed_check(const LedgerCheck& check) {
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

void keep_voters(CheckedLedger& checked, const std::optional<Certificate>& certificate) {
    if (certificate && checked.account.epochs)
        checked.voters[certificate->decision.block.height] =
            checked.account.epochs->voters_of(*certificate);
}

std::filesystem::path ledger_path_of(const std::filesystem::path& named) {
    std::error_code ignored;
    const std::filesystem::path file = named / "ledger.bzt";
    const bool is_of_run = !named.empty() && std::filesystem::is_regular_file(file, ignored) &&
                           !std::filesystem::exists(named / "store", ignored);
    return is_of_run ? file : named;
}

Result<CheckedLedger, ExitCode> check_ledger(const std::filesystem::path& path, KeptBlocks kept) {
    std::error_code ignored;
    return std::filesystem::is_directory(path, ignored) ? check_ledger_folder(path, kept)
                                                        : check_ledger_file(path.string(), kept);
}

}  // namespace bezant::cli
