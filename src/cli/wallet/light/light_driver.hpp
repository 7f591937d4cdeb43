// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <chrono>
#include "cli/client/web_client.hpp"
#include "node/wallet/light_store.hpp"
#include "system/file_lock.hpp"

namespace bezant::cli {

/// The flags that name a light wallet, and its new servers.
struct LightFlags {
    std::string wallet;
    std::vector<std::string> servers{};
    std::string password_file{};
    std::uint32_t wait_seconds = 0;  ///< how long to wait for a server that is not ready
    std::string node_folder{};       ///< a node's data folder, which may have the wallet's database
    std::string link{};  ///< the link to pay or redeem; its servers help if the wallet's are down
};

/// Locks a wallet's *light file*, which stores its chain, payments and servers. It waits for at
/// most ten minutes while another command uses that file.
[[nodiscard]] Result<system::FileLock> lock_light_file(const std::string& wallet);

/// Runs a light wallet for one command. It locks and stores the wallet's files, and carries the
/// Synchronizer's requests to the servers over HTTP.
class LightDriver {
public:
    /// `change` also locks out nodes, and fails if a running node has the wallet open.
    enum class Use : std::uint8_t { look, change };
    /// Whether the wallet submits its pending payments to the servers that lack them.
    enum class Offers : std::uint8_t { send, withhold };

    /// Reads the wallet, and adds the servers of the flags. A wallet without a light file starts
    /// with the state `first` or, without that, asks those servers for its network.
    [[nodiscard]] static Result<std::unique_ptr<LightDriver>> open(
        const LightFlags& flags, Use use, std::optional<light::StoredState> first = {});

    /// `open` calls this.
    LightDriver(LightFlags flags, std::unique_ptr<node::LightStore> store,
                std::vector<system::FileLock> locks);

    [[nodiscard]] light::LightWallet& wallet() { return wallet_; }
    [[nodiscard]] const std::string& path() const { return flags_.wallet; }
    [[nodiscard]] bool has_secret() const { return store_->file().secret.has_value(); }

    /// Stores what has changed. When this succeeds, it is on the disk.
    [[nodiscard]] Result<void> save() { return store_->save(); }
    /// Saves, and exchanges requests until each server has told all or has failed. Fails only if
    /// the files do; the wallet's state says whether it is up to date. It stops at `end`, with
    /// requests still open.
    [[nodiscard]] Result<void> sync(
        Offers offers = Offers::send,
        std::chrono::steady_clock::time_point end = std::chrono::steady_clock::time_point::max());
    /// Syncs. If the derived keys run out, it unlocks to derive more, if it can get the password.
    [[nodiscard]] Result<void> refresh(Offers offers = Offers::send);
    /// Unlocks a locked wallet, with the password from its file or the terminal. That may take long
    /// and add keys, so it syncs again.
    [[nodiscard]] Result<void> unlock(Offers offers = Offers::send);
    /// Unlocks, and returns the seed. It asks for the password at most once in a command.
    [[nodiscard]] Result<SecretBytes<64>> unlock_for_seed();

    /// Prints, once, which servers the owner could add. `sync` does so if an invitation names some.
    void tell_offers();
    /// Prints the wallet's problems as warnings, each once in a command.
    void warn();
    /// Returns an error unless the wallet is up to date. `consequence` ends the error's sentence.
    [[nodiscard]] Result<void> check_up_to_date(std::string_view consequence);
    /// Returns the same error, but only if no server is *synced*. A server is synced if the wallet
    /// lately had its tip, and all the wallet's payments there.
    [[nodiscard]] Result<void> check_synced(std::string_view consequence);

private:
    [[nodiscard]] Result<void> add_servers(const std::vector<light::Link>& links);
    [[nodiscard]] Result<void> forget_wrong_servers();
    void send_requests(Offers offers);
    void take_replies();

    LightFlags flags_;
    std::vector<system::FileLock> locks_;
    std::unique_ptr<node::LightStore> store_;
    light::LightWallet& wallet_;
    WebClient client_{light::reply_bytes_max};
    std::vector<std::string> new_servers_;    ///< that this command's flags have added
    std::vector<std::string> named_servers_;  ///< the further servers of the flags' invitations
    bool has_told_offers_ = false;
    std::set<std::string> warnings_;       ///< that were printed
    std::optional<SecretBytes<64>> seed_;  ///< while the wallet is unlocked
};

}  // namespace bezant::cli
