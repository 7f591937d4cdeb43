// SPDX-License-Identifier: Apache-2.0
#include "system/os/machine.hpp"

// clang-format off
#include <ws2tcpip.h>  // the others need it
// clang-format on
#include <bcrypt.h>
#include <iphlpapi.h>
#include <psapi.h>
#include <algorithm>
#include <array>
#include <csignal>
#include <thread>
#include "core/base/check.hpp"
#include "system/os/file.hpp"

namespace bezant::system {

void fill_with_entropy(std::span<Byte> bytes) {
    if (bytes.empty()) return;
    const NTSTATUS status = BCryptGenRandom(nullptr, bytes.data(), static_cast<ULONG>(bytes.size()),
                                            BCRYPT_USE_SYSTEM_PREFERRED_RNG);
    CHECK(status == 0 && bytes.size() <= MAXDWORD, "the operating system gives random bytes");
}

std::uint64_t peak_memory_bytes() {
    PROCESS_MEMORY_COUNTERS used{};
    GetProcessMemoryInfo(GetCurrentProcess(), &used, sizeof used);
    return used.PeakWorkingSetSize;
}

unsigned usable_processors() { return std::max(1U, std::thread::hardware_concurrency()); }

void lower_thread_priority() { SetThreadPriority(GetCurrentThread(), THREAD_PRIORITY_LOWEST); }

Result<void> forbid_core_files() {
    SetErrorMode(GetErrorMode() | SEM_NOGPFAULTERRORBOX);
    // abort would report the fault, or end with the exit code of wrong input.
    std::signal(SIGABRT, [](int) { TerminateProcess(GetCurrentProcess(), 0xC000'0409); });
    return {};
}

// Sockets are handles, of which a process may have millions.
std::size_t allow_open_files(std::size_t wanted) { return wanted; }

std::filesystem::path own_program() {
    constexpr DWORD length_max = 32'768;
    std::wstring path(length_max, L'\0');
    path.resize(GetModuleFileNameW(nullptr, path.data(), length_max));
    return path;
}

std::filesystem::path home_folder() {
    const wchar_t* const home = _wgetenv(L"USERPROFILE");
    return home != nullptr ? home : L".";
}

// Windows has its own names for zones. Its ICU, which it has since version 1903, knows those of
// IANA.
std::string time_zone_setting() {
    const Result<void*> function = load_function("icu.dll", "ucal_getDefaultTimeZone");
    if (!function) return {};
    std::array<char16_t, 128> name{};
    int status = 0;
    const int size = reinterpret_cast<int (*)(char16_t*, int, int*)>(*function)(
        name.data(), static_cast<int>(name.size()), &status);
    return status > 0 ? std::string{} : std::string(name.begin(), name.begin() + size);
}

const char* python_command() { return "python"; }

Result<void*> load_function(const std::filesystem::path& library, const char* name) {
    HMODULE loaded = LoadLibraryW(library.c_str());
    FARPROC function = loaded == nullptr ? nullptr : GetProcAddress(loaded, name);
    if (function == nullptr)
        return unexpected(environment_error("cannot load " + utf8_of(library)));
    return reinterpret_cast<void*>(function);
}

bool needs_address_reuse() { return false; }

// The adapters of WSL and of virtual machines are wired, but have no gateway.
std::vector<OwnAddress> own_addresses() {
    std::vector<IP_ADAPTER_ADDRESSES> buffer;
    ULONG bytes = 16'384;
    ULONG status = ERROR_BUFFER_OVERFLOW;
    while (status == ERROR_BUFFER_OVERFLOW) {
        buffer.resize(bytes / sizeof buffer.front() + 1);
        status = GetAdaptersAddresses(AF_INET, GAA_FLAG_INCLUDE_GATEWAYS, nullptr, buffer.data(),
                                      &bytes);
    }
    if (status != ERROR_SUCCESS) return {};
    std::vector<OwnAddress> found;
    for (const auto* adapter = buffer.data(); adapter != nullptr; adapter = adapter->Next) {
        if (adapter->OperStatus != IfOperStatusUp || adapter->IfType == IF_TYPE_SOFTWARE_LOOPBACK)
            continue;
        auto kind = adapter->FirstGatewayAddress != nullptr ? OwnAddress::Kind::wired
                                                            : OwnAddress::Kind::other;
        if (adapter->IfType == IF_TYPE_IEEE80211) kind = OwnAddress::Kind::wireless;
        for (const auto* each = adapter->FirstUnicastAddress; each != nullptr; each = each->Next) {
            std::array<char, INET_ADDRSTRLEN> text{};
            inet_ntop(AF_INET,
                      &reinterpret_cast<const sockaddr_in*>(each->Address.lpSockaddr)->sin_addr,
                      text.data(), text.size());
            found.push_back({kind, text.data()});
        }
    }
    return found;
}

std::string file_of_authorities() { return {}; }

}  // namespace bezant::system
