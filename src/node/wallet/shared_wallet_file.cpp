// SPDX-License-Identifier: Apache-2.0
#include "node/wallet/shared_wallet_file.hpp"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <utility>

#include "system/private_file.hpp"

namespace bezant::node {

namespace {

Result<keys::WalletFile> read_file(const std::filesystem::path& path) {
    std::ifstream in{path, std::ios::binary};
    const std::string text{std::istreambuf_iterator<char>{in}, {}};
    auto file = keys::wallet_file_from_bytes(as_bytes(text));
    if (file) return *std::move(file);
    return unexpected{
        input_error(path.string() + " is not a whole wallet file: " + to_text(file.error()))};
}

/// Adds the known keys to those of a file. Returns false if the file's keys are not an earlier
/// state of them.
bool bring_up_to_date(keys::AccountKeys& keys, const keys::AccountKeys& known) {
    for (std::size_t i = 0; i < keys.size(); ++i) {
        keys::BranchKeys& branch = keys[i];
        const auto& all = known[i].keys;
        if (branch.keys.size() > all.size() ||
            !std::equal(branch.keys.begin(), branch.keys.end(), all.begin()))
            return false;
        branch = {.keys = all,
                  .used = std::max(branch.used, known[i].used),
                  .issued = std::max(branch.issued, known[i].issued)};
    }
    return true;
}

}  // namespace

Result<SharedWalletFile> SharedWalletFile::open(const std::filesystem::path& path,
                                                const keys::AccountKeys& keys) {
    auto use = system::FileLock::to_use(path);
    if (!use) return unexpected{use.error()};
    return SharedWalletFile{*std::move(use), path, keys};
}

SharedWalletFile::SharedWalletFile(system::FileLock use, std::filesystem::path path,
                                   const keys::AccountKeys& keys)
    : use_(std::move(use)), path_(std::move(path)) {
    remember(keys);
}

Result<SharedWalletFile::Draft> SharedWalletFile::draft(const keys::AccountKeys& known) const {
    auto lock = system::FileLock::to_change(path_);
    if (!lock) return unexpected{lock.error()};
    auto file = read_file(path_);
    if (!file) return unexpected{file.error()};
    Draft draft{.lock = *std::move(lock), .before = *file, .file = *std::move(file)};
    if (bring_up_to_date(draft.file.keys, known)) return draft;
    return unexpected{input_error(
        path_.string() + " has other keys than when the node was started; restart the node")};
}

Result<void> SharedWalletFile::write(const Draft& draft) {
    if (draft.file != draft.before) {
        const auto written =
            system::write_private_file(system::resolve_links(path_), encoded(draft.file));
        if (!written) return unexpected{written.error()};
    }
    remember(draft.file.keys);
    return {};
}

bool SharedWalletFile::has_issued_keys(const keys::AccountKeys& known) const {
    for (std::size_t i = 0; i < known.size(); ++i)
        if (known[i].issued > key_counts_[i]) return false;
    return true;
}

void SharedWalletFile::remember(const keys::AccountKeys& keys) {
    for (std::size_t i = 0; i < keys.size(); ++i) key_counts_[i] = keys[i].keys.size();
}

}  // namespace bezant::node
