// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/rules/signer_files.hpp"
#include "wallet/books/wallet_records.hpp"
#include "wallet/light/header_chain.hpp"
#include "wallet/light/link.hpp"

namespace bezant::light {

/// The first eight bytes of the file, built like those of a ledger file.
inline constexpr std::array<Byte, 8> light_file_magic{0x89, 'B', 'Z', 'L', '\r', '\n', 0x1a, '\n'};
inline constexpr std::uint32_t light_file_version = 3;

/// A number of keys for each branch: receiving keys, then change keys.
using KeyCounts = std::array<std::uint32_t, keys::key_branches.size()>;

/// A server of the wallet, and how far the wallet has scanned the chain there.
struct KnownServer {
    /// How the wallet has learned of the server.
    enum class Source : std::uint8_t {
        owner,       ///< the wallet's owner has added it
        notice,      ///< a signer's notice names it
        new_notice,  ///< the same, and the owner has not been told yet
    };

    std::string url;
    /// The server was asked for all payments of the first `keys` of each branch, up to `height`.
    KeyCounts keys{};
    Height height{};
    std::set<TransactionId> told{};  ///< the payments that it has proved
    Source source{};
    /// When its present silence began, on a signed network. Its next answer resets this.
    Time silent_at{};
};

/// Where the signers serve wallets, and which servers the owner does not want.
struct ClubServers {
    std::map<PublicKey, ServerNotice> notices{};  ///< the newest of each signer, verified
    std::set<std::string> removed_urls{};
    std::set<PublicKey> removed_keys{};  ///< the signers whose notices named those URLs

    friend bool operator==(const ClubServers&, const ClubServers&) = default;
};

/// What a wallet of a signed network keeps to know that its chain is final.
struct Finality {
    Epochs epochs;
    std::string invited{};  ///< the epoch that it must still reach, as links name it; or empty
    std::optional<Certificate> tip{};        ///< the signers' votes for the tip
    std::optional<Equivocation> conflict{};  ///< proof that signers have signed two chains

    [[nodiscard]] bool is_halted() const { return conflict && epochs.is_stopped_by(*conflict); }
};

/// A large wallet is saved as a *base*, which is a whole light file, and a short file of changes.
/// This lists those changes, except servers, tip and certificates, which are always written.
struct RecentChanges {
    Hash256 base;                        ///< the base's checksum
    std::set<TransactionId> payments{};  ///< that are new or changed, or that a server has proved
    WalletRecords records{};
};

/// What a light wallet keeps between two starts, besides its keys (docs/spec/formats.md, "Light
/// wallet file"). It has only what was proved, or what the owner did. The seed phrase restores all
/// but the records (orders, labels, requests), and payments that no server has received.
struct StoredState {
    Parameters parameters;
    PublicKeyHash first_owner;  ///< of the first receiving key; identifies the wallet
    Uint256 least_work;         ///< a chain with less work confirms nothing
    Height born;                ///< no block up to here, except genesis, pays these keys
    HeaderChain chain;
    std::vector<KnownServer> servers{};
    std::map<TransactionId, PaymentFacts> payments{};
    WalletRecords records{};
    /// Whether a database keeps the records, as on the command line. This file then omits them.
    bool is_cache = false;
    std::optional<Finality> finality{};  ///< on a signed network
    ClubServers club{};                  ///< empty on a mined network
    bool ignores_crumbs = false;         ///< it has received too many tiny outputs to keep more
    /// The changes since the saved base; empty if no base is valid. Code that removes anything from
    /// `payments`, `chain` or `servers` must reset this member.
    std::optional<RecentChanges> recent{};
};

/// Whether the keys of a wallet can have had money before now.
enum class KeyAge : std::uint8_t {
    fresh,  ///< no: the wallet starts at the network's checkpoint
    used,   ///< yes: it checks all headers, and asks for all payments
};

/// Returns the stored state of a wallet that joins a network, without a server.
[[nodiscard]] StoredState new_state(const Network& network, const keys::Keyring& keyring,
                                    KeyAge age);

/// Writes a whole light file.
void encode(Encoder& out, const StoredState& stored);
/// Reads a light file. `base` is needed if the file names one, and is ignored otherwise.
[[nodiscard]] Result<StoredState, DecodeError> stored_state_from_bytes(ByteView bytes,
                                                                       ByteView base = {});

/// A wallet with up to this many payments needs no base, because writing it whole is fast.
inline constexpr std::size_t payments_without_base_max = 500;
/// After this many changes a new base is written.
inline constexpr std::size_t recent_changes_max = 200;

/// A light file that may leave the history to a base. A driver stores both in one transaction.
struct SplitFile {
    Bytes file;
    std::optional<Hash256> base{};  ///< the checksum of the base that `file` needs
    Bytes new_base{};               ///< empty if the driver has that base already
};

/// Encodes the state in a time that does not depend on its history, unless a new base is due.
/// `stored_base` is the checksum of the base that the driver has. If storing fails, a later call
/// makes up for it.
[[nodiscard]] SplitFile split(StoredState& stored, const std::optional<Hash256>& stored_base);

}  // namespace bezant::light
