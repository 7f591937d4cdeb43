// SPDX-License-Identifier: Apache-2.0
#include "tests/torture/machine/disk.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <fstream>

#include "core/base/check.hpp"
#include "system/files.hpp"

namespace bezant::torture {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t sector_bytes = 512;

void apply(std::string& content, std::size_t offset, std::string_view bytes) {
    if (bytes.empty() || content.size() < offset + bytes.size())
        content.resize(offset + bytes.size());
    content.replace(offset, bytes.size(), bytes);
}

void keep_beginning(Inode& file) {
    file.changes.resize(1 + luck().below(file.changes.size()));
    std::string& last = file.changes.back().bytes;
    if (!last.empty()) last.resize(1 + luck().below(last.size()));
}

/// A sector is old or new as a whole. One that was never written reads as zeros.
void keep_some_sectors(Inode& file) {
    const std::string newest = file.content();
    if (luck().chance(1, 2)) file.synced.resize(newest.size());
    for (std::size_t at = 0; at < newest.size(); at += sector_bytes)
        if (luck().chance(1, 2)) apply(file.synced, at, newest.substr(at, sector_bytes));
    file.changes.clear();
}

void tear(Inode& inode) {
    if (!inode.changes.empty()) {
        const std::uint64_t way = luck().below(4);
        if (way == 0) inode.changes.clear();
        if (way == 1 || way == 2) keep_beginning(inode);
        if (way == 3) keep_some_sectors(inode);
    }
    inode.versions.resize(1 + luck().below(inode.versions.size()));
    inode.sync();
    for (const auto& [name, child] : inode.versions.back()) tear(*child);
}

void write_out(const Inode& inode, const fs::path& path) {
    if (inode.is_folder) {
        fs::create_directory(path);
        for (const auto& [name, child] : inode.versions.back()) write_out(*child, path / name);
    } else {
        std::ofstream{path, std::ios::binary} << inode.content();
    }
    fs::permissions(path, fs::perms::group_all | fs::perms::others_all, fs::perm_options::remove);
}

void check_seen(bool is_seen, const fs::path& path) {
    CHECK(is_seen, ("file_calls.cpp replaces each call that has changed " + path.native()).c_str());
}

/// SQLite changes its file `-shm` in memory, and makes it anew after a crash.
void check_against(const Inode& inode, const fs::path& path) {
    if (inode.is_folder) {
        const Inode::Names& names = inode.versions.back();
        for (const auto& entry : fs::directory_iterator{path})
            check_seen(names.contains(entry.path().filename()), entry);
        for (const auto& [name, child] : names) check_against(*child, path / name);
    } else if (!path.native().ends_with("-shm")) {
        const auto real = system::read_file(path, std::size_t{1} << 30U);
        check_seen(real && std::ranges::equal(*real, as_bytes(inode.content())), path);
    }
}

}  // namespace

void Inode::sync() {
    for (const Change& change : changes) apply(synced, change.offset, change.bytes);
    changes.clear();
    versions.erase(versions.begin(), versions.end() - 1);
}

std::string Inode::content() const {
    std::string whole = synced;
    for (const Change& change : changes) apply(whole, change.offset, change.bytes);
    return whole;
}

void Disk::mount() {
    folder_ = fmt::format("{}-{:03}", stem_.native(), ++mounts_);
    has_failed = false;
    write_out(*root_, folder_);
}

void Disk::unmount() {
    for (const auto& [number, inode] : std::exchange(open_files, {})) close(number);
    check_against(*root_, folder_);
}

void Disk::lose_power() { tear(*root_); }

std::shared_ptr<Inode> Disk::find(const fs::path& path) const {
    std::shared_ptr<Inode> inode = root_;
    for (const fs::path& part : path) {
        if (part.empty() || part == ".") continue;
        const auto child = inode->versions.back().find(part);
        if (child == inode->versions.back().end()) return nullptr;
        inode = child->second;
    }
    return inode;
}

void Disk::name(const fs::path& path, std::shared_ptr<Inode> inode) {
    auto& versions = find(path.parent_path())->versions;
    Inode::Names& names = versions.emplace_back(versions.back());
    names.erase(path.filename());
    if (inode) names.emplace(path.filename(), std::move(inode));
}

void Disk::rename(const fs::path& from, const fs::path& to) {
    CHECK(from.parent_path() == to.parent_path(), "a file is renamed within its folder");
    name(to, find(from));
    find(from.parent_path())->versions.back().erase(from.filename());
}

void Disk::put(const fs::path& path, std::optional<std::string> content) {
    fs::path above;
    for (const fs::path& part : path.parent_path()) {
        if (find(above / part) == nullptr) {
            if (!content) return;
            name(above / part, std::make_shared<Inode>(Inode{.is_folder = true}));
            find(above)->sync();
        }
        above /= part;
    }
    name(path, content ? std::make_shared<Inode>(Inode{.synced = *std::move(content)}) : nullptr);
    find(above)->sync();
}

}  // namespace bezant::torture
