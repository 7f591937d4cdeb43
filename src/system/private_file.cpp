// SPDX-License-Identifier: Apache-2.0
#include "system/private_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>

namespace bezant::system {

namespace {

constexpr mode_t of_others = S_IRWXG | S_IRWXO;
constexpr int links_max = 40;  ///< in a row, as Linux follows them

/// A file descriptor that is closed when this object is destroyed.
class File {
public:
    explicit File(int descriptor) : descriptor_(descriptor) {}
    File(const File&) = delete;
    File& operator=(const File&) = delete;
    ~File() {
        if (is_open()) close(descriptor_);
    }

    [[nodiscard]] bool is_open() const { return descriptor_ >= 0; }
    [[nodiscard]] bool is_private() const {
        struct stat about{};
        return fstat(descriptor_, &about) == 0 && (about.st_mode & of_others) == 0;
    }
    [[nodiscard]] bool write_all(ByteView bytes) const {
        while (!bytes.empty()) {
            const ssize_t count = write(descriptor_, bytes.data(), bytes.size());
            if (count < 0 && errno != EINTR) return false;
            if (count > 0) bytes = bytes.subspan(static_cast<std::size_t>(count));
        }
        return true;
    }
    /// Reads at most this many bytes. Returns nothing if reading fails.
    [[nodiscard]] std::optional<SecretBuffer> read_up_to(std::size_t bytes_max) const {
        SecretBuffer bytes(bytes_max);
        std::size_t filled = 0;
        while (filled < bytes_max) {
            const ssize_t count = read(descriptor_, bytes.data() + filled, bytes_max - filled);
            if (count < 0 && errno == EINTR) continue;
            if (count < 0) return std::nullopt;
            if (count == 0) break;
            filled += static_cast<std::size_t>(count);
        }
        bytes.resize(filled);
        return bytes;
    }
    /// Gives the file to the owner of another one, if that exists. Only root can.
    [[nodiscard]] bool take_owner_of(const std::filesystem::path& model) const {
        struct stat about{};
        if (geteuid() != 0 || stat(model.c_str(), &about) != 0) return true;
        // Some file systems give all files one owner.
        struct stat own{};
        if (fstat(descriptor_, &own) == 0 && own.st_uid == about.st_uid) return true;
        return fchown(descriptor_, about.st_uid, about.st_gid) == 0;
    }
    [[nodiscard]] bool sync() const { return fsync(descriptor_) == 0; }

private:
    int descriptor_;
};

Error system_error(const std::filesystem::path& path, const char* doing) {
    return environment_error(
        std::string{"cannot "} + doing + " " + path.string() + ": " + std::strerror(errno),
        "check the folder's owner and the disk, or choose another folder");
}

Error taken_error(const std::filesystem::path& path) {
    return input_error(path.string() + " exists and is not replaced", "choose another name");
}

/// Renames a new file to its final name.
bool give_name(const std::string& fresh, const std::string& name, Existing existing) {
    if (existing == Existing::replace) return rename(fresh.c_str(), name.c_str()) == 0;
#ifdef RENAME_NOREPLACE
    if (renameat2(AT_FDCWD, fresh.c_str(), AT_FDCWD, name.c_str(), RENAME_NOREPLACE) == 0)
        return true;
    if (errno != EINVAL && errno != ENOSYS) return false;
#endif
    // Only Linux can do this in one step, and not on NFS and some other file systems. A link does
    // not replace an existing file either.
    if (link(fresh.c_str(), name.c_str()) != 0) return false;
    (void)unlink(fresh.c_str());
    return true;
}

int open_to_read(const std::filesystem::path& path) {
    return open(path.c_str(), O_RDONLY | O_CLOEXEC);
}

std::filesystem::path folder_of(const std::filesystem::path& path) {
    return path.has_parent_path() ? path.parent_path() : ".";
}

/// Flushes a folder, so that its file names survive a power failure.
bool sync_folder(const std::filesystem::path& path) {
    const File folder{open_to_read(path)};
    return folder.is_open() && folder.sync();
}

}  // namespace

std::filesystem::path resolve_links(std::filesystem::path path) {
    std::error_code failure;
    for (int links = 0; links < links_max; ++links) {
        const auto target = std::filesystem::read_symlink(path, failure);
        if (failure) break;
        path = folder_of(path) / target;
    }
    return path;
}

bool is_taken(const std::filesystem::path& path) {
    return faccessat(AT_FDCWD, path.c_str(), F_OK, AT_SYMLINK_NOFOLLOW) == 0;
}

Result<void> make_private_folder(const std::filesystem::path& folder) {
    std::error_code failure;
    const auto whole = std::filesystem::absolute(folder, failure).lexically_normal();
    // A process that was killed may have made it without flushing its name to the disk.
    if (std::filesystem::is_directory(folder, failure)) {
        (void)sync_folder(folder_of(whole));
        return {};
    }
    auto there = whole.parent_path();
    while (!there.empty() && !std::filesystem::exists(there, failure)) there = there.parent_path();
    std::filesystem::create_directories(whole.parent_path(), failure);
    if (mkdir(folder.c_str(), S_IRWXU) != 0 && errno != EEXIST)
        return unexpected{system_error(folder, "make the folder")};
    for (auto parent = whole.parent_path();; parent = parent.parent_path()) {
        if (!sync_folder(parent)) return unexpected{system_error(folder, "make the folder")};
        if (parent == there) return {};
    }
}

Result<void> rename_folder(const std::filesystem::path& from, const std::filesystem::path& to) {
    if (std::rename(from.c_str(), to.c_str()) == 0 && sync_folder(folder_of(to))) return {};
    return unexpected{system_error(from, "rename the folder")};
}

Result<std::optional<SecretBuffer>> read_private_file(const std::filesystem::path& path,
                                                      std::size_t bytes_max) {
    const File file{open_to_read(path)};
    if (!file.is_open() && errno == ENOENT) return std::nullopt;
    if (!file.is_open()) return unexpected{system_error(path, "read")};
    if (!file.is_private()) {
        return unexpected{input_error(path.string() + " can be read by other users",
                                      "chmod 600 " + path.string())};
    }
    auto bytes = file.read_up_to(bytes_max + 1);
    if (!bytes) return unexpected{system_error(path, "read")};
    if (bytes->size() > bytes_max) {
        return unexpected{input_error(path.string() + " is larger than such a file can be",
                                      "move it away, or restore the original file")};
    }
    return bytes;
}

Result<void> write_private_file(const std::filesystem::path& path, ByteView bytes,
                                Existing existing, const std::filesystem::path& owned_like) {
    // An early check. A file that appears after it is detected when renaming.
    if (existing == Existing::keep && is_taken(path)) return unexpected{taken_error(path)};
    std::string fresh = path.string() + ".XXXXXX";
    const File file{mkostemp(fresh.data(), O_CLOEXEC)};  // mode 0600
    if (!file.is_open()) return unexpected{system_error(path, "write")};
    if (file.take_owner_of(owned_like) && file.write_all(bytes) && file.sync() &&
        give_name(fresh, path, existing)) {
        if (sync_folder(folder_of(path))) return {};
        return unexpected{system_error(path, "write")};
    }
    const Error error = errno == EEXIST ? taken_error(path) : system_error(path, "write");
    (void)unlink(fresh.c_str());
    return unexpected{error};
}

class PrivateStream::Descriptor : public File {
    using File::File;
};

PrivateStream::PrivateStream(std::unique_ptr<Descriptor> file) : file_(std::move(file)) {}
PrivateStream::PrivateStream(PrivateStream&&) noexcept = default;
PrivateStream& PrivateStream::operator=(PrivateStream&&) noexcept = default;
PrivateStream::~PrivateStream() = default;

Result<PrivateStream> PrivateStream::make(const std::filesystem::path& path) {
    auto file = std::make_unique<Descriptor>(
        open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, S_IRUSR | S_IWUSR));
    if (file->is_open()) return PrivateStream{std::move(file)};
    return unexpected{errno == EEXIST ? taken_error(path) : system_error(path, "write")};
}

Result<void> PrivateStream::append(ByteView bytes) {
    if (file_->write_all(bytes)) return {};
    return unexpected{environment_error(std::strerror(errno))};
}

}  // namespace bezant::system
