// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <filesystem>

#include "core/participant/signing/signed_chain.hpp"
#include "node/log.hpp"

namespace bezant::cli {

/// The page that a node's flags ask for.
struct PageWish {
    std::string url;        ///< empty for the node's own
    bool is_named = false;  ///< by --wallets-page, and not only by an invitation
};

/// Chooses the page that a node's links open (docs/design/reach.md). The file `wallets.page` in the
/// node's folder has the wish, and the machine that the page follows.
class ClubPage {
public:
    ClubPage(const SignedChain& chain, PageWish wish, const std::filesystem::path& folder,
             spdlog::logger& log);

    /// Sets the members `page` and `page_machine`.
    void choose(ServerTrials& trials);

private:
    struct Owner {
        PublicKey key;
        MachineId machine = 0;
        std::string url;

        friend bool operator==(const Owner&, const Owner&) = default;
    };
    using Servers = std::vector<MemberServer>;

    [[nodiscard]] const MemberServer* server_of_page(const Servers& club) const;
    [[nodiscard]] bool has_page_left(const Servers& club, const MemberServer* own) const;
    [[nodiscard]] const MemberServer* successor_in(const Servers& club) const;
    void follow(const MemberServer& server);

    const SignedChain& chain_;
    PageWish wish_;
    std::filesystem::path file_;
    spdlog::logger& log_;
    std::optional<Owner> owner_;
};

}  // namespace bezant::cli
