// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/ledger/merkle_branch.hpp"
#include "core/rules/server_notice.hpp"
#include "wallet/light/checkpoint.hpp"

namespace bezant::light {

// What light wallets and their servers send each other (docs/spec/formats.md, "Light wallets").
// Each request is the body of an HTTP POST, and gets one reply. A server keeps no state between
// requests. An *owner* is the hash of a public key, and a *waiting* payment is in a mempool.

inline constexpr std::uint8_t protocol_version = 1;
/// Where requests go, below the server's URL.
inline constexpr std::string_view request_path = "/light";

// The longest lists that one message may have.
inline constexpr std::size_t owners_max = 1'000;
inline constexpr std::size_t locator_max = 32;
inline constexpr std::size_t headers_max = 4'000;
inline constexpr std::size_t proofs_max = 500;
inline constexpr std::size_t waiting_max = 200;
inline constexpr std::size_t notices_max = 100;
inline constexpr std::size_t request_bytes_max = 128'000;
/// A server stops adding payments at half of this, so that one more of any size fits.
inline constexpr std::size_t reply_bytes_max = 1'000'000;
/// A server answers a long poll after this time at the latest; proxies allow that much.
inline constexpr Duration wait_max = seconds(25);

/// A transaction's place in a chain.
struct Place {
    Height height;
    std::uint32_t position = 0;

    friend auto operator<=>(const Place&, const Place&) = default;
};

/// Asks for the network's rules and a checkpoint: at this height, or at the server's choice.
struct GetNetwork {
    std::optional<Height> checkpoint;
};
struct Network {
    Parameters parameters;
    Checkpoint checkpoint;
    std::string invited_epoch{};  ///< from the user's invitation link; not on the wire
    std::string server{};         ///< the URL that gave this reply; not sent either
};

/// Asks for the tip, and for the payments in the mempool that pay these owners or spend their
/// coins.
struct GetStatus {
    /// What a wallet knows of an earlier Status.
    struct Seen {
        BlockHash tip;
        Hash256 waiting;  ///< `digest_of` the ids of its waiting payments

        friend bool operator==(const Seen&, const Seen&) = default;
    };

    std::vector<BlockName> locator;  ///< blocks of the wallet's chain, newest first, genesis last
    std::vector<PublicKeyHash> owners;
    std::optional<Seen> seen;  ///< if set, a long poll: the server waits for a change

    /// What a wallet of a signed network knows.
    struct Shown {
        EpochId epoch;
        std::vector<Certificate> certificates;  ///< its newest, for the server to compare
    };
    std::optional<Shown> shown{};
    /// The owners whose payments in new blocks are wanted too. If not empty, the reply may be News.
    std::vector<PublicKeyHash> scanned{};
};
struct Status {
    BlockName tip;
    Uint256 work;
    std::uint8_t shared = 0;     ///< index of the first locator block that the server has
    std::uint64_t fee_rate = 0;  ///< for the next block, in units a byte
    std::vector<Transaction> waiting;

    /// The reply to GetStatus::shown.
    struct Signing {
        std::optional<std::vector<Certificate>> handovers{};  ///< all, if the epochs differ
        std::vector<Certificate> evidence{};  ///< which the wallet searches for a conflict
        std::optional<Signers> awaited{};  ///< if payments stall: whose vote or proposal is missing
        bool is_disputed = false;          ///< the server has seen signs of a second chain
    };
    std::optional<Signing> signing{};
};

/// Asks for the headers that follow a block of the server's chain: `count`, or all up to its tip.
struct GetHeaders {
    BlockName after;
    std::uint32_t count = 0;
};
struct Headers {
    std::vector<BlockHeader> headers;
    std::optional<Certificate> certificate{};  ///< of the last one, on a signed network
};

/// Asks for the transactions that pay these owners or spend their coins, in the chain's order: from
/// a place above genesis up to the end of a block of the server's chain.
struct GetPayments {
    Place first;
    BlockName last;
    std::vector<PublicKeyHash> owners;
};
struct ProvenPayment {
    Height height;
    BlockHeader header;
    Transaction transaction;
    MerkleProof proof;
};
struct Payments {
    std::vector<ProvenPayment> payments;  ///< at least one unless it is complete
    bool is_complete = true;
};

/// A status, and the replies to the two questions that follow from it. It saves two round trips.
struct News {
    Payments payments;  ///< the reply to `implied_payments`
    Headers headers;    ///< the reply to `implied_headers`
    Status status;
};

/// Hands in a signed payment.
struct Submit {
    Transaction payment;
};
/// The payment is in the mempool or in the chain, now or from before.
struct Accepted {};

/// Asks for the servers that the server knows of. Release 0.2.0 refuses that as malformed.
struct GetServers {};
struct Servers {
    std::vector<ServerNotice> notices;  ///< those of the signers first
};

/// A reply to any request. To a version that it does not know, a server answers in version 1.
struct Refusal {
    enum class Why : std::uint8_t {
        malformed,
        unknown_version,
        other_network,
        not_ready,     ///< the node or its index is catching up
        busy,          ///< past a limit; ask again later
        not_on_chain,  ///< the request names a block that is not on the server's chain
        payment,       ///< the mempool refuses the payment
    };

    Why why{};
    std::string rule{};  ///< for `payment`: a name of docs/spec/rules.md, of `a` to `z` and `_`
};

using Question = std::variant<GetNetwork, GetStatus, GetHeaders, GetPayments, Submit, GetServers>;
struct Request {
    BlockHash genesis;  ///< ignored in GetNetwork, but servers of 0.4.0 may refuse zeros there
    Question question;
};
/// The index of an alternative is its *kind*, the byte that names it on the wire. Keep the order.
using Reply = std::variant<Network, Status, Headers, Payments, Accepted, Refusal, Servers, News>;

/// Returns the kind of a question, which is that of the reply that it asks for. A server may send a
/// Refusal instead, or a Status in place of News.
[[nodiscard]] std::uint8_t kind_of(const Question& question);

/// These return the two questions that News answers: for the headers and payments of the blocks
/// above the wallet's tip. The locator must not be empty.
[[nodiscard]] GetHeaders implied_headers(const GetStatus& question);
[[nodiscard]] GetPayments implied_payments(const GetStatus& question, const BlockName& tip);

void encode(Encoder& out, const Request& request);
void encode(Encoder& out, const Reply& reply);
/// Another version of the protocol fails with `bad_version`.
[[nodiscard]] Result<Request, DecodeError> request_from_bytes(ByteView bytes);
[[nodiscard]] Result<Reply, DecodeError> reply_from_bytes(ByteView bytes);

/// Returns the SHA-256 of the sorted ids, one after the other.
[[nodiscard]] Hash256 digest_of(std::vector<TransactionId> payments);

}  // namespace bezant::light
