// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "club/register.hpp"
#include "core/crypto/aead.hpp"
#include "wallet/books/vouchers/voucher.hpp"

namespace bezant {

/// The keys with which a treasurer seals and reads names. Each term has its own, which follows from
/// its treasurer's seed. A handover passes on all earlier keys, so a successor reads every name,
/// and a former treasurer none that is entered later. These keys cannot spend money.
struct RegisterKeys {
    /// Derives the wallet's own keys, and opens the boxes of the handovers to it.
    [[nodiscard]] static RegisterKeys of(const SecretBytes<64>& seed, const ClubIdentity& club,
                                         const Register& book);

    /// Whether these are all keys that the wallet's seed would give, so that it may seal with them.
    [[nodiscard]] bool are_current(const ClubIdentity& club, const Register& book) const;

    /// Returns the id for a new member. The same name and number give the same id, so an admission
    /// that was undone and is repeated gets no second voucher.
    [[nodiscard]] MemberId member_id(std::string_view name_key, std::uint32_t number) const;

    /// Encrypts a text that belongs to an id. Its length shows only in steps of 32 bytes.
    [[nodiscard]] Bytes seal(const MemberId& id, std::string_view text) const;
    /// Returns nothing unless one of the keys has sealed one line of text for this id.
    [[nodiscard]] std::optional<std::string> open(const MemberId& id, ByteView sealed) const;

    Hash256 term{};                           ///< the start of the wallet's last term
    std::vector<SealKey> keys{};              ///< the key of that term is last
    std::vector<Voucher::Secret> vouchers{};  ///< of former treasurers; no file may store them
};

/// Returns the id for which the purpose of an expense is sealed. The rows of a run share the start
/// of their ids.
[[nodiscard]] inline MemberId id_of_purpose(const OrderId& expense) {
    return MemberId::from(expense.view().last<MemberId::size_bytes>());
}

/// So many unused vouchers fit into a handover.
inline constexpr std::size_t handed_vouchers_max = 600;

/// Returns the record that hands the keys and these vouchers to a successor's lasting key. It
/// returns nothing if that is no valid key.
[[nodiscard]] std::optional<HandoverRecord> handover_to(const PublicKey& successor,
                                                        const SecretBytes<64>& seed,
                                                        const RegisterKeys& keys,
                                                        std::span<const Voucher::Secret> vouchers);

// A successor gives the treasurer a *code*: her lasting key, with a checksum that covers the
// network. It is no secret.

[[nodiscard]] std::string successor_code(const SecretBytes<64>& seed, const ClubIdentity& club);
[[nodiscard]] std::optional<PublicKey> key_in_code(std::string_view code, const BlockHash& genesis);

// A node tells its conditions only to the treasurer, who signs its *challenge* for that.

/// Returns the wallet's lasting key, its signature, and the challenge.
[[nodiscard]] Bytes signed_challenge(ByteView challenge, const SecretBytes<64>& seed,
                                     const ClubIdentity& club);
/// Returns who has signed, and what; nothing unless the signature is valid for this network.
[[nodiscard]] std::optional<std::pair<PublicKeyHash, ByteView>> signer_of_challenge(
    ByteView reply, const BlockHash& genesis);

}  // namespace bezant
