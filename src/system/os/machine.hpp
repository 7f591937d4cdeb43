// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a process asks of its machine.

#include <array>
#include <cstdint>
#include <filesystem>
#include <span>
#include <string>
#include <vector>
#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace bezant::system {

/// Fills the bytes from the system's source of randomness.
void fill_with_entropy(std::span<Byte> bytes);

/// The most bytes that this process has had in memory at one time.
[[nodiscard]] std::uint64_t peak_memory_bytes();

/// A cluster gives a job only some of a machine's processors.
[[nodiscard]] unsigned usable_processors();

/// Lowers the priority of the calling thread, and of no other.
void lower_thread_priority();

/// Keeps the memory of this process, and so its secrets, out of the report of a crash.
[[nodiscard]] Result<void> forbid_core_files();

/// Raises the limit of open files and sockets as far as wanted and allowed, and returns that.
std::size_t allow_open_files(std::size_t wanted);

/// The file of the running program; empty if the system does not tell it.
[[nodiscard]] std::filesystem::path own_program();

[[nodiscard]] std::filesystem::path home_folder();

/// Returns this user's name or, if she has none, her number. Only for nodes, so Windows lacks it.
[[nodiscard]] std::string user_name();

/// Returns the time zone that the system is set to: its IANA name, or the path of its file in a
/// zoneinfo folder. It is empty if the system does not tell it.
[[nodiscard]] std::string time_zone_setting();

/// The command that starts Python 3.
[[nodiscard]] const char* python_command();

/// Loads a shared library for good, and returns the address of a function in it.
[[nodiscard]] Result<void*> load_function(const std::filesystem::path& library, const char* name);

/// Whether a server needs SO_REUSEADDR to start again at once. On Windows that option would let two
/// servers share a port.
[[nodiscard]] bool needs_address_reuse();

/// An address of this machine, other than loopback. One of IPv6 has brackets, and is found only if
/// the machine has none of IPv4.
struct OwnAddress {
    enum class Kind : std::uint8_t { wireless, wired, other };
    Kind kind{};
    std::string host;

    [[nodiscard]] bool is_ipv6() const { return host.starts_with('['); }

    friend auto operator<=>(const OwnAddress&, const OwnAddress&) = default;
};
[[nodiscard]] std::vector<OwnAddress> own_addresses();

/// Whether a host is in the subnet of one of this machine's addresses. The 16 bytes are those of
/// IPv6, or of ::ffff:a.b.c.d. It exists only where full nodes run.
[[nodiscard]] bool is_in_own_subnet(const std::array<std::uint8_t, 16>& host);

/// Returns the file of the authorities that the system trusts for TLS. It is empty on Windows,
/// whose own TLS knows them.
[[nodiscard]] std::string file_of_authorities();

}  // namespace bezant::system
