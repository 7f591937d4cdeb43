// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/rules/epochs.hpp"
#include "wallet/books/vouchers/voucher.hpp"
#include "wallet/keys/card.hpp"
#include "wallet/light/messages.hpp"

namespace bezant {
struct RequestReport;
}

namespace bezant::light {

/// The first bytes of a hash, in hexadecimal.
using Fingerprint = std::string;

/// A server's URL, and what follows its `#`: an invitation to a network, or a request to pay
/// (docs/spec/formats.md, "Links"). Browsers do not send that part to the server.
struct Link {
    /// A checkpoint that the author of the link vouches for.
    struct Block {
        Height height;
        Fingerprint checkpoint;

        friend bool operator==(const Block&, const Block&) = default;
    };

    /// Whether the address is to be paid once or many times, or is a card's. Old links do not say.
    enum class Kind : std::uint8_t { unknown, once, standing, card };
    /// The secret of a card (a paper wallet), encrypted with a PIN. Release 0.4.0 printed it bare.
    using Card = std::variant<keys::LockedCard, keys::CardSecret>;

    std::string server;     ///< without a final slash; empty if the text begins with `#`
    Fingerprint network{};  ///< empty if the link names none
    std::optional<Block> block{};
    std::string address{};  ///< to be paid, not yet checked; empty in an invitation
    std::optional<Amount> amount{};
    std::string note{};
    Kind kind{};
    Fingerprint epoch{};  ///< the name of a signed network's epoch, unless it is the first
    std::string name{};   ///< the name that the payee claims, or the voucher's recipient
    std::optional<Voucher> voucher{};  ///< a coin of `amount`, and its key
    /// Other servers of the network, the most trusted first. Nothing verifies them.
    std::vector<std::string> further_servers{};
    std::optional<Card> card{};
    std::string member{};  ///< who owes these dues; printed on paper, but never in the URL

    friend bool operator==(const Link&, const Link&) = default;
};

/// An invitation names a block at least this far below the tip, out of a reorganisation's reach.
inline constexpr std::uint32_t checkpoint_depth = 100;
inline constexpr std::size_t url_bytes_max = 300;
inline constexpr std::size_t note_bytes_max = 200;
/// How many servers a wallet has, and a link names, at most.
inline constexpr std::size_t servers_max = 8;

/// Whether a text is a server's URL as `link_from_text` leaves it.
[[nodiscard]] bool is_server_url(std::string_view url);
/// Whether a URL leads to the machine on which it is used.
[[nodiscard]] bool is_loopback_url(std::string_view url);

[[nodiscard]] Fingerprint fingerprint_of(const BlockHash& genesis);
[[nodiscard]] Link invitation_to(std::string server, const BlockHash& genesis,
                                 const Checkpoint& checkpoint);
/// Returns an invitation to a signed network, which names the current epoch, not a checkpoint.
[[nodiscard]] Link invitation_to(std::string server, const BlockHash& genesis,
                                 const Epochs& epochs);

/// Returns the invitation with these further servers, as many as fit into a QR code on a screen. It
/// skips repetitions, invalid URLs, and loopback URLs unless the invitation's server is one.
[[nodiscard]] Link with_servers(Link invitation, std::span<const std::string> urls);
/// Returns the invitation with only those further servers that leave room in a QR code for a
/// request or a voucher.
[[nodiscard]] Link with_few_servers(Link invitation);

/// Returns the link of a request. It is an invitation, too, because the payer may have no wallet.
/// The link of a member's dues lacks her name.
[[nodiscard]] Link link_to(const RequestReport& report, Link invitation,
                           std::string_view address_prefix);

/// Returns "once", "standing", "card" or an empty text.
[[nodiscard]] std::string_view to_text(Link::Kind kind);
/// Writes a link. It leaves out a voucher's recipient, because a browser's history keeps the link.
[[nodiscard]] std::string to_text(const Link& link);
/// Reads a link or a plain URL. Without a scheme it is `http`. Unknown fields are skipped, because
/// later versions may add some.
[[nodiscard]] Result<Link> link_from_text(std::string_view text);

/// Refuses a note that is too long, is no UTF-8, or has control characters.
[[nodiscard]] Result<void> check_note(std::string_view note);

/// Returns the request with which a wallet learns the network of a link's server.
[[nodiscard]] Bytes network_request(const Link& link);
/// Reads the reply. It checks that the genesis block commits to the rules, and that network and
/// checkpoint are those of the link, as far as that names them.
[[nodiscard]] Result<Network> network_in_reply(const Link& link, ByteView reply);

}  // namespace bezant::light
