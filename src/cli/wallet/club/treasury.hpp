// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/wallet/payment_flags.hpp"

namespace bezant::cli {

/// A wallet for a command of several steps, whether a node has it or it asks servers.
class Treasury {
public:
    [[nodiscard]] static Result<Treasury> open(const WalletLocation& location,
                                               LightDriver::Use use);

    [[nodiscard]] const BlockHash& genesis() const { return genesis_; }
    /// Returns the present rows of light::statement_of. It fails unless the wallet is up to date.
    [[nodiscard]] Result<json::value> statement();
    /// Fails if the address is not one of this network.
    [[nodiscard]] Result<bool> owns(const std::string& address);
    [[nodiscard]] Result<std::string> new_address(const std::string& label);
    [[nodiscard]] Result<light::Link> invitation();
    /// Prints a warning if a link's epoch is unknown to the wallet, and returns whether it is.
    bool warn_of_epoch(const light::Fingerprint& epoch);
    /// Needs --wallet. The password is asked for once in a command.
    [[nodiscard]] Result<SecretBytes<64>> seed();
    /// Asks for the password, unless it is known or needless.
    [[nodiscard]] Result<void> unlock();
    /// After that or `seed`, pays links with checked addresses by one payment, and returns its id.
    [[nodiscard]] Result<std::string> pay(std::span<const light::Link> links, const FeeFlags& fee,
                                          const std::string& key);

private:
    [[nodiscard]] Result<std::string> pay_by_servers(std::span<const light::Link> links,
                                                     const FeeFlags& fee, const std::string& key);

    [[nodiscard]] rpc::HttpClient& connection();

    WalletLocation location_;
    std::chrono::steady_clock::time_point called_at_ = std::chrono::steady_clock::now();
    BlockHash genesis_;
    std::optional<rpc::HttpClient> node_;
    std::unique_ptr<LightDriver> driver_;
    std::vector<SecretBuffer> passwords_;
};

/// Returns what a row of a statement pays, or would have paid; 0 for income.
[[nodiscard]] Amount outgoing_in(const json::value& row);
[[nodiscard]] Error error_of_stuck(const json::value& row);

/// In a terminal it asks, and fails unless the answer is yes.
[[nodiscard]] Result<void> ask_to_go_on(std::string_view question);

}  // namespace bezant::cli
