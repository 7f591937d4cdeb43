// SPDX-License-Identifier: Apache-2.0
#include "system/os/machine.hpp"
#include <arpa/inet.h>
#include <dlfcn.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <pwd.h>
#include <sched.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <functional>
#include <thread>
#include "core/base/check.hpp"
#include "system/os/file.hpp"

#ifdef __APPLE__
#include <mach-o/dyld.h>
#else
#include <sys/prctl.h>
#endif

namespace bezant::system {

void fill_with_entropy(std::span<Byte> bytes) {
    constexpr std::size_t bytes_per_call_max = 256;  // GETENTROPY_MAX of POSIX
    while (!bytes.empty()) {
        const std::size_t count = std::min(bytes.size(), bytes_per_call_max);
        const int status = getentropy(bytes.data(), count);
        CHECK(status == 0, "the operating system gives random bytes");
        bytes = bytes.subspan(count);
    }
}

std::uint64_t peak_memory_bytes() {
#ifdef __APPLE__
    constexpr std::uint64_t unit_bytes = 1;
#else
    constexpr std::uint64_t unit_bytes = 1'024;
#endif
    rusage used{};
    (void)getrusage(RUSAGE_SELF, &used);
    return static_cast<std::uint64_t>(used.ru_maxrss) * unit_bytes;
}

unsigned usable_processors() {
#ifdef CPU_COUNT
    cpu_set_t usable;
    if (sched_getaffinity(0, sizeof usable, &usable) == 0)
        return static_cast<unsigned>(std::max(1, CPU_COUNT(&usable)));
#endif
    return std::max(1U, std::thread::hardware_concurrency());
}

void lower_thread_priority() {
#ifdef __APPLE__
    (void)setpriority(PRIO_DARWIN_THREAD, 0, PRIO_DARWIN_BG);
#else
    (void)setpriority(PRIO_PROCESS, 0, 15);  // Linux takes this for the thread
#endif
}

// A limit of zero bytes stops Linux from writing a core file, but not from piping it to a program
// that collects them (core(5)). Only a process that is not dumpable is safe from that.
Result<void> forbid_core_files() {
    const rlimit none{.rlim_cur = 0, .rlim_max = 0};
    bool is_forbidden = setrlimit(RLIMIT_CORE, &none) == 0;
#ifdef PR_SET_DUMPABLE
    is_forbidden = is_forbidden && prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) == 0;
#endif
    if (is_forbidden) return {};
    return unexpected{
        environment_error(std::string{"cannot turn off core files, which would contain secrets: "} +
                              std::strerror(errno),
                          "check whether a sandbox blocks setrlimit or prctl")};
}

std::size_t allow_open_files(std::size_t wanted) {
    rlimit files{};
    if (getrlimit(RLIMIT_NOFILE, &files) != 0) return 0;
    const rlim_t before = files.rlim_cur;
    files.rlim_cur = std::max(before, std::min<rlim_t>(files.rlim_max, wanted));
    return std::min<rlim_t>(setrlimit(RLIMIT_NOFILE, &files) == 0 ? files.rlim_cur : before,
                            wanted);
}

std::filesystem::path own_program() {
#ifdef __APPLE__
    std::array<char, PATH_MAX> path{};
    std::uint32_t size = path.size();
    return _NSGetExecutablePath(path.data(), &size) == 0 ? path.data() : "";
#else
    return "/proc/self/exe";
#endif
}

std::filesystem::path home_folder() {
    const char* const home = std::getenv("HOME");
    return home != nullptr ? home : ".";
}

std::string user_name() {
    const passwd* const user = getpwuid(getuid());
    return user != nullptr ? user->pw_name : std::to_string(getuid());
}

std::string time_zone_setting() {
    std::error_code error;
    std::string setting = std::filesystem::read_symlink("/etc/localtime", error).string();
    if (error) std::ifstream{"/etc/timezone"} >> setting;
    return setting;
}

const char* python_command() { return "python3"; }

// The symbols must be global, because parts of Open MPI that are loaded later need them.
Result<void*> load_function(const std::filesystem::path& library, const char* name) {
    void* loaded = dlopen(library.c_str(), RTLD_NOW | RTLD_GLOBAL);
    void* function = loaded == nullptr ? nullptr : dlsym(loaded, name);
    if (function == nullptr) return unexpected(environment_error(dlerror()));
    return function;
}

bool needs_address_reuse() { return true; }

namespace {

/// Returns nothing for another family, and for an address of IPv6 that no URL can name.
std::string host_text(const sockaddr& any) {
    std::array<char, INET6_ADDRSTRLEN> text{};
    if (any.sa_family == AF_INET) {
        sockaddr_in address{};
        std::memcpy(&address, &any, sizeof address);
        return inet_ntop(AF_INET, &address.sin_addr, text.data(), text.size());
    }
    if (any.sa_family != AF_INET6) return {};
    sockaddr_in6 address{};
    std::memcpy(&address, &any, sizeof address);
    if (IN6_IS_ADDR_LINKLOCAL(&address.sin6_addr)) return {};
    return '[' + std::string{inet_ntop(AF_INET6, &address.sin6_addr, text.data(), text.size())} +
           ']';
}

/// Returns the bytes of an address or a mask. Those of IPv4 follow ten times `filler` and ffff.
std::array<std::uint8_t, 16> mapped_bytes(const sockaddr& any, int family, std::uint8_t filler) {
    std::array<std::uint8_t, 16> bytes{};
    if (family == AF_INET6) {
        std::memcpy(bytes.data(), &reinterpret_cast<const sockaddr_in6&>(any).sin6_addr, 16);
        return bytes;
    }
    bytes.fill(filler);
    bytes[10] = bytes[11] = 0xff;
    std::memcpy(&bytes[12], &reinterpret_cast<const sockaddr_in&>(any).sin_addr, 4);
    return bytes;
}

}  // namespace

std::vector<OwnAddress> own_addresses() {
    ifaddrs* first = nullptr;
    if (getifaddrs(&first) != 0) return {};
    std::vector<OwnAddress> found;
    for (const ifaddrs* each = first; each != nullptr; each = each->ifa_next) {
        if (each->ifa_addr == nullptr ||
            (each->ifa_flags & (IFF_LOOPBACK | IFF_RUNNING)) != IFF_RUNNING)
            continue;
        const std::string_view name = each->ifa_name;
        auto kind = name.starts_with("wl") ? OwnAddress::Kind::wireless : OwnAddress::Kind::other;
        if (name.starts_with("en") || name.starts_with("eth")) kind = OwnAddress::Kind::wired;
        if (std::string host = host_text(*each->ifa_addr); !host.empty())
            found.push_back({kind, std::move(host)});
    }
    freeifaddrs(first);
    if (!std::ranges::all_of(found, &OwnAddress::is_ipv6))
        std::erase_if(found, std::mem_fn(&OwnAddress::is_ipv6));
    return found;
}

bool is_in_own_subnet(const std::array<std::uint8_t, 16>& host) {
    ifaddrs* first = nullptr;
    if (getifaddrs(&first) != 0) return false;
    bool is_in = false;
    for (const ifaddrs* each = first; each != nullptr && !is_in; each = each->ifa_next) {
        if (each->ifa_addr == nullptr || each->ifa_netmask == nullptr) continue;
        const int family = each->ifa_addr->sa_family;
        if (family != AF_INET && family != AF_INET6) continue;
        const auto own = mapped_bytes(*each->ifa_addr, family, 0);
        const auto mask = mapped_bytes(*each->ifa_netmask, family, 0xff);
        is_in = true;
        for (std::size_t i = 0; i < host.size(); ++i)
            is_in = is_in && ((host.at(i) ^ own.at(i)) & mask.at(i)) == 0;
    }
    freeifaddrs(first);
    return is_in;
}

std::string file_of_authorities() {
    for (const char* file :
         {"/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt",
          "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem"}) {
        if (is_taken(file)) return file;
    }
    return {};
}

}  // namespace bezant::system
