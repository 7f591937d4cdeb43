// SPDX-License-Identifier: Apache-2.0
#include "cli/class/class_folder.hpp"

#include <fmt/format.h>

#include <fstream>

#include "system/files.hpp"

namespace bezant::cli {

namespace {

constexpr std::string_view class_file_name = "class.json";
constexpr std::size_t class_file_bytes_max = 4'000'000;

}  // namespace

Result<ClassFolder> ClassFolder::open(const std::filesystem::path& folder) {
    if (auto made = system::make_private_folder(folder); !made) return unexpected(made.error());
    auto lock = system::FileLock::to_use(folder / class_file_name);
    if (!lock)
        return unexpected(environment_error(
            lock.error().what, "end the other `bezant class`, or name another folder"));
    return ClassFolder{folder, *std::move(lock)};
}

Result<void> ClassFolder::make(const std::filesystem::path& folder, const web::ClassState& state) {
    if (auto made = system::make_private_folder(folder); !made) return made;
    return system::write_private_file(folder / class_file_name,
                                      as_bytes(web::state_file_of(state)));
}

std::filesystem::path ClassFolder::journal_path() const {
    return folder_ / fmt::format("journal-{}.jsonl", journal_number_);
}

Result<std::optional<web::ClassState>> ClassFolder::state() const {
    const auto path = folder_ / class_file_name;
    if (!system::is_taken(path)) return std::nullopt;
    const auto bytes = system::read_file(path, class_file_bytes_max);
    if (!bytes) return unexpected(bytes.error());
    auto state = web::state_from_file(std::string{bytes->begin(), bytes->end()});
    if (state) return *std::move(state);
    state.error().where = path.string();
    return unexpected(state.error());
}

Result<void> ClassFolder::replay(web::Room& room) {
    for (; system::is_taken(journal_path()); ++journal_number_) {
        std::ifstream file{journal_path(), std::ios::binary};
        std::size_t number = 1;
        bool is_good = file.is_open();
        for (std::string line; is_good && std::getline(file, line) && !file.eof();
             number += is_good ? 1 : 0)
            is_good = room.replay(line);
        if (is_good && !file.bad()) continue;
        return unexpected(Error{.where = fmt::format("{}:{}", journal_path().string(), number),
                                .what = "this line cannot be read, or is not of this class",
                                .advice = "delete the journals: the phones keep the ledger, and "
                                          "only the wall's history is lost"});
    }
    return {};
}

Result<void> ClassFolder::write(const web::RoomOutput& output) {
    if (output.state_file) {
        auto written =
            system::write_private_file(folder_ / class_file_name, as_bytes(*output.state_file));
        if (!written) return written;
    }
    if (output.journal.empty()) return {};
    if (!journal_) {
        auto made = system::PrivateStream::make(journal_path());
        if (!made) return unexpected(made.error());
        journal_ = *std::move(made);
    }
    return journal_->append(as_bytes(output.journal));
}

}  // namespace bezant::cli
