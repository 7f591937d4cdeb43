// SPDX-License-Identifier: Apache-2.0
#include "node/record/replay_folder.hpp"

#include <cerrno>
#include <cstdlib>
#include <string>
#include <utility>

#include "node/record/recorder.hpp"
#include "node/store/folder_state.hpp"

namespace bezant::node {

namespace {

using std::filesystem::path;

Error folder_error(const std::error_code& failure) {
    return environment_error("cannot make a folder where temporary files go: " + failure.message(),
                             "choose another folder for them with TMPDIR");
}

/// RocksDB writes its tables and blobs only once.
bool is_never_changed(const path& file) {
    return file.extension() == ".sst" || file.extension() == ".blob";
}

void take_file(const path& from, const path& to, std::error_code& failure) {
    if (is_never_changed(from)) {
        std::filesystem::create_hard_link(from, to, failure);
        if (!failure) return;
        failure.clear();
    }
    std::filesystem::copy_file(from, to, failure);
}

Error store_error(std::string what) {
    return input_error(std::move(what),
                       "copy the folder that was beside the record to this location");
}

}  // namespace

Result<ReplayFolder> ReplayFolder::make() {
    std::error_code failure;
    const path parent = std::filesystem::temp_directory_path(failure);
    std::string name = (parent / "bezant-replay-XXXXXX").string();
    if (!failure && mkdtemp(name.data()) == nullptr) failure = {errno, std::generic_category()};
    if (failure) return unexpected{folder_error(failure)};
    return ReplayFolder{name};
}

ReplayFolder::ReplayFolder(ReplayFolder&& other) noexcept
    : path_(std::exchange(other.path_, path{})) {}

ReplayFolder::~ReplayFolder() {
    std::error_code ignored;
    if (!path_.empty()) std::filesystem::remove_all(path_, ignored);
}

Result<void> ReplayFolder::take_store(const path& original) const {
    std::error_code failure;
    std::filesystem::create_directory(store(), failure);
    for (auto file = std::filesystem::directory_iterator{original, failure};
         !failure && file != std::filesystem::directory_iterator{}; file.increment(failure)) {
        take_file(file->path(), store() / file->path().filename(), failure);
        if (failure) break;
    }
    if (!failure) return {};
    return unexpected{
        environment_error("cannot copy the store " + original.string() + " to " + store().string() +
                              ": " + failure.message(),
                          "check the free space there, or choose another folder with TMPDIR")};
}

Result<std::unique_ptr<store::StoredLedger>> open_recorded_store(const path& record,
                                                                 const RecordStart& start,
                                                                 const ReplayFolder& folder) {
    const path original = recorded_store(record);
    if (start.store.blocks != 0) {
        if (!store::is_database(original.string())) {
            return unexpected{
                store_error("the record began with " + std::to_string(start.store.blocks) +
                            " stored blocks, but there is no store in " + original.string())};
        }
        if (auto taken = folder.take_store(original); !taken) return unexpected{taken.error()};
    }
    auto ledger =
        store::StoredLedger::open(folder.store().string(), start.parameters, {.synced = false});
    if (!ledger) return unexpected{environment_error(ledger.error().what)};
    if (mark_of(**ledger) != start.store) {
        return unexpected{store_error("the store in " + original.string() +
                                      " is not the one that the record began with")};
    }
    return *std::move(ledger);
}

}  // namespace bezant::node
