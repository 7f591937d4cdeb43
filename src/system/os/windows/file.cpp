// SPDX-License-Identifier: Apache-2.0
#include "system/os/file.hpp"
#include <aclapi.h>
#include <fcntl.h>
#include <sddl.h>
#include <algorithm>
#include <cerrno>
#include <memory>
#include <system_error>
#include "core/base/check.hpp"
#include "core/base/hex.hpp"
#include "system/os/machine.hpp"
#include "system/os/windows/handle.hpp"

namespace bezant::system {

namespace {

using LocalMemory = std::unique_ptr<void, decltype([](void* memory) { LocalFree(memory); })>;

/// Passes on the result of a call of Windows, and sets errno if it has failed.
bool with_errno(BOOL is_done) {
    if (is_done != FALSE) return true;
    switch (GetLastError()) {
        case ERROR_FILE_NOT_FOUND:
        case ERROR_PATH_NOT_FOUND:
            errno = ENOENT;
            break;
        case ERROR_FILE_EXISTS:
        case ERROR_ALREADY_EXISTS:
            errno = EEXIST;
            break;
        case ERROR_ACCESS_DENIED:
        case ERROR_WRITE_PROTECT:
            errno = EACCES;
            break;
        case ERROR_SHARING_VIOLATION:
            errno = EBUSY;
            break;
        case ERROR_DISK_FULL:
        case ERROR_HANDLE_DISK_FULL:
            errno = ENOSPC;
            break;
        case ERROR_INVALID_NAME:
        case ERROR_INVALID_FUNCTION:
            errno = EINVAL;
            break;
        default:
            errno = EIO;
    }
    return false;
}

std::string text_of_sid(PSID sid) {
    char* text = nullptr;
    CHECK(ConvertSidToStringSidA(sid, &text) != FALSE, "Windows gives valid SIDs");
    const LocalMemory owner{text};
    return text;
}

std::string own_sid() {
    HANDLE token = nullptr;
    alignas(TOKEN_USER) std::array<Byte, sizeof(TOKEN_USER) + SECURITY_MAX_SID_SIZE> user{};
    DWORD size = user.size();
    const bool is_known = OpenProcessToken(GetCurrentProcess(), TOKEN_QUERY, &token) != FALSE &&
                          GetTokenInformation(token, TokenUser, user.data(), size, &size) != FALSE;
    CHECK(is_known, "a process may ask for its user");
    CloseHandle(token);
    return text_of_sid(reinterpret_cast<TOKEN_USER*>(user.data())->User.Sid);
}

/// Gives all rights to this user alone, and inherits none. A folder passes that on.
SECURITY_ATTRIBUTES* only_for_user() {
    static SECURITY_ATTRIBUTES attributes = [] {
        const std::string rights = "O:" + own_sid() + "D:P(A;OICI;FA;;;" + own_sid() + ")";
        SECURITY_ATTRIBUTES made{sizeof made, nullptr, FALSE};
        const BOOL is_made = ConvertStringSecurityDescriptorToSecurityDescriptorA(
            rights.c_str(), SDDL_REVISION_1, &made.lpSecurityDescriptor, nullptr);
        CHECK(is_made != FALSE, "the rights are well-formed");
        return made;
    }();
    return &attributes;
}

File open_file(const std::filesystem::path& path, DWORD access, DWORD disposition,
               DWORD flags = FILE_ATTRIBUTE_NORMAL) {
    HANDLE handle = nullptr;
    // Another command that replaces the file, or a virus scanner, holds it for a moment.
    for (int tries = 1;; ++tries, Sleep(20)) {
        handle = CreateFileW(path.c_str(), access, FILE_SHARE_READ | FILE_SHARE_WRITE,
                             disposition == CREATE_NEW ? only_for_user() : nullptr, disposition,
                             flags, nullptr);
        if (with_errno(handle != INVALID_HANDLE_VALUE)) break;
        if (errno != EBUSY || tries == 25) return File{};
    }
    File file{_open_osfhandle(reinterpret_cast<std::intptr_t>(handle), _O_NOINHERIT)};
    if (!file.is_open()) CloseHandle(handle);
    return file;
}

bool lets_others_read(ACCESS_ALLOWED_ACE& entry) {
    return entry.Header.AceType == ACCESS_ALLOWED_ACE_TYPE && (entry.Mask & FILE_READ_DATA) != 0 &&
           text_of_sid(&entry.SidStart) != own_sid() &&
           std::ranges::none_of(
               std::array{WinLocalSystemSid, WinBuiltinAdministratorsSid, WinCreatorOwnerRightsSid},
               [&](auto known) { return IsWellKnownSid(&entry.SidStart, known) != FALSE; });
}

unsigned piece_size(std::size_t size) {
    return static_cast<unsigned>(std::min<std::size_t>(size, 1U << 24U));
}

}  // namespace

File::~File() {
    const int error = errno;
    if (is_open()) _close(descriptor_);
    errno = error;
}

File File::to_read(const std::filesystem::path& path) {
    return open_file(path, GENERIC_READ, OPEN_EXISTING);
}

File File::to_overwrite(const std::filesystem::path& path) {
    return open_file(path, GENERIC_WRITE, TRUNCATE_EXISTING,
                     FILE_ATTRIBUTE_HIDDEN | FILE_FLAG_OPEN_REPARSE_POINT);
}

File File::make_private(const std::filesystem::path& path) {
    return open_file(path, GENERIC_WRITE, CREATE_NEW);
}

File File::make_unique(std::filesystem::path& path) {
    std::array<Byte, 5> ending{};
    fill_with_entropy(ending);
    return make_private(path += "." + to_hex(ending));
}

// A lock of Windows also keeps readers from its bytes, so it lies far behind the file's end.
File File::locked(const std::filesystem::path& path, bool may_create) {
    File file = open_file(path, GENERIC_READ, may_create ? OPEN_ALWAYS : OPEN_EXISTING,
                          FILE_ATTRIBUTE_HIDDEN);
    const bool is_held = file.is_open()
                             ? LockFile(handle_of(file.descriptor_), 1U << 30U, 0, 1, 0) == FALSE &&
                                   GetLastError() == ERROR_LOCK_VIOLATION
                             : errno == EBUSY;
    if (!is_held) return file;
    errno = EWOULDBLOCK;
    return File{};
}

bool File::is_private() const {
    PACL list = nullptr;
    PSECURITY_DESCRIPTOR rights = nullptr;
    if (GetSecurityInfo(handle_of(descriptor_), SE_FILE_OBJECT, DACL_SECURITY_INFORMATION, nullptr,
                        nullptr, &list, nullptr, &rights) != ERROR_SUCCESS)
        return false;
    const LocalMemory owner{rights};
    if (list == nullptr) return false;  // which allows everything
    for (DWORD i = 0; i < list->AceCount; ++i) {
        void* entry = nullptr;
        if (GetAce(list, i, &entry) == FALSE ||
            lets_others_read(*static_cast<ACCESS_ALLOWED_ACE*>(entry)))
            return false;
    }
    return true;
}

bool File::take_owner_of(const std::filesystem::path& /*model*/) const { return true; }

bool File::sync() const { return with_errno(FlushFileBuffers(handle_of(descriptor_))); }

std::optional<std::size_t> read_some(int descriptor, std::span<Byte> buffer) {
    const int count = _read(descriptor, buffer.data(), piece_size(buffer.size()));
    if (count < 0) return std::nullopt;
    return static_cast<std::size_t>(count);
}

bool write_all(int descriptor, ByteView bytes) {
    while (!bytes.empty()) {
        const int count = _write(descriptor, bytes.data(), piece_size(bytes.size()));
        if (count <= 0) return false;
        bytes = bytes.subspan(static_cast<std::size_t>(count));
    }
    return true;
}

bool can_replace_open_files() { return false; }

// A reader, such as a virus scanner, keeps a file from being renamed or replaced for a moment.
bool rename_file(const std::filesystem::path& from, const std::filesystem::path& to,
                 Existing existing) {
    const DWORD flags =
        MOVEFILE_WRITE_THROUGH | (existing == Existing::replace ? MOVEFILE_REPLACE_EXISTING : 0);
    for (int tries = 1; !with_errno(MoveFileExW(from.c_str(), to.c_str(), flags)); ++tries) {
        if ((errno != EACCES && errno != EBUSY) || tries == 100) return false;
        Sleep(30);
    }
    (void)sync_file(to);
    return true;
}

bool sync_file(const std::filesystem::path& path) {
    const File file = open_file(path, GENERIC_WRITE, OPEN_EXISTING);
    return file.is_open() && (file.sync() || errno == EINVAL);
}

// Windows documents no way to flush a folder, so `rename_file` flushes the file again.
bool sync_folder(const std::filesystem::path& /*path*/) { return true; }

bool make_own_folder(const std::filesystem::path& path) {
    return with_errno(CreateDirectoryW(path.c_str(), only_for_user()));
}

std::string command_to_make_private(const std::filesystem::path& path) {
    const std::string command = "icacls \"" + utf8_of(path) + '"';
    return "on a drive with NTFS, run: " + command + " /reset; " + command +
           " /inheritance:r /grant:r *" + own_sid() + ":F";
}

bool is_taken(const std::filesystem::path& path) {
    return GetFileAttributesW(path.c_str()) != INVALID_FILE_ATTRIBUTES;
}

// For a folder, this right is the one to add a file.
bool may_write(const std::filesystem::path& path) {
    return open_file(path, FILE_WRITE_DATA, OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS).is_open();
}

FileStamp stamp_of(const std::filesystem::path& path) {
    const File file = File::to_read(path);
    BY_HANDLE_FILE_INFORMATION about{};
    if (!file.is_open() ||
        GetFileInformationByHandle(handle_of(file.descriptor()), &about) == FALSE)
        return {};
    return {std::int64_t{about.nFileIndexHigh} << 32U | about.nFileIndexLow,
            about.ftLastWriteTime.dwHighDateTime, about.ftLastWriteTime.dwLowDateTime};
}

}  // namespace bezant::system
