// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/light/light_file.hpp"

#include <fmt/format.h>

#include "cli/wallet/wallet_access.hpp"

namespace bezant::cli {

std::filesystem::path light_file_of(const std::filesystem::path& wallet) {
    return system::resolve_links(wallet) += ".light";
}

bool has_light_file(const std::filesystem::path& wallet) {
    return system::is_taken(light_file_of(wallet));
}

Result<system::FileLock> lock_light_file(const std::string& wallet) {
    constexpr int tries_max = 600;  // each takes a second
    for (int tries = 0; tries < tries_max; ++tries) {
        if (auto lock = system::FileLock::to_use(light_file_of(wallet))) return lock;
        if (tries == 0) fmt::print(stderr, "waiting for another command that uses {}\n", wallet);
    }
    return unexpected{environment_error("another command still uses " + wallet,
                                        "end it, or answer its question")};
}

Result<light::Memory> read_light_file(const std::string& wallet, const keys::WalletFile& keys) {
    const std::string path = light_file_of(wallet);
    const auto bytes = read_small_file(path, "check that you may read it");
    if (!bytes) return unexpected{bytes.error()};
    auto memory = light::memory_from_bytes(*bytes);
    if (!memory && memory.error().reason == DecodeReason::bad_version)
        return unexpected{input_error(path + " is from a newer program", "upgrade this one")};
    if (!memory) {
        return unexpected{input_error(
            fmt::format("{} is damaged: {}", path, to_text(memory.error())),
            "move it away, and name a server with --server: the money comes back, but notes and "
            "idempotency keys come only from a backup")};
    }
    const std::vector<PublicKey>& known = keys.keys.front().keys;
    const char* const advice = "move it away, and name a server with --server";
    if (known.empty() || memory->first_owner != public_key_hash(known.front())) {
        return unexpected{
            input_error(fmt::format("{} belongs to another wallet than {}", path, wallet), advice)};
    }
    if (memory->parameters.genesis_hash != keys.genesis) {
        return unexpected{input_error(fmt::format("{} is for network {}, and {} for another", path,
                                                  memory->parameters.name, wallet),
                                      advice)};
    }
    return *std::move(memory);
}

Result<void> write_light_file(const std::string& wallet, const light::Memory& memory) {
    return system::write_private_file(system::resolve_links(light_file_of(wallet)), encoded(memory),
                                      system::Existing::replace, wallet);
}

}  // namespace bezant::cli
