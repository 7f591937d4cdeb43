// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "core/base/hex.hpp"
#include "core/crypto/ed25519.hpp"
#include "node/serving/wallet_files.hpp"
#include "system/http/http_service.hpp"

namespace bezant::serving {

/// Where a node that joins asks for the network (docs/spec/formats.md, "Joining nodes").
inline constexpr std::string_view joining_path = "/join";

inline constexpr std::string_view trial_query_start = "?key=";
/// Returns the query by which a node's trial names the key whose server it expects.
[[nodiscard]] inline std::string trial_query(const PublicKey& key) {
    return std::string{trial_query_start} + to_hex(key.view());
}

/// Answers requests for the files of the phone's wallet. A browser keeps the page for a year
/// without asking, so that it opens while the server is off. The page names its other files with
/// "?v=" and a hash of all files, so that two versions never mix, and it renews itself
/// (page/src/wallet/renewal.ts).
class WalletSite {
public:
    explicit WalletSite(const WalletFiles& files);

    /// Returns the file that is asked for, or status 404. It is unpacked here if the client needs
    /// that.
    [[nodiscard]] system::HttpResponse answer(const system::RequestHead& head) const;

    std::string former_url;     ///< the answer to "/former": where wallets reached this node before
    std::string joining_reply;  ///< the answer to `joining_path`
    std::function<std::string()> invitation;  ///< answers "/invitation", for printed codes

private:
    struct File {
        std::string content;
        bool is_packed = true;
        std::string tag;  ///< names the content, in quotes (RFC 9110, section 8.8.3)
    };

    std::map<std::string, File, std::less<>> files_;
    std::string version_query_;  ///< "?v=" and the hash of all files
};

}  // namespace bezant::serving
