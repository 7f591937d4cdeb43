// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <optional>
#include <set>

#include "wallet/light/stored_state.hpp"

namespace bezant::light {

/// A light wallet keeps this many crumbs (outputs below 0.001 BZT) from others, then ignores more.
inline constexpr std::size_t crumbs_max = 20'000;
/// Even then it keeps the first few of each address, so that a payment request sees them.
inline constexpr std::size_t crumbs_of_address_min = 10;
/// A payment of others is kept whole if it has at most this many bytes, or gives the wallet at
/// least `units_per_kept_byte` for each byte. Only a whole payment can be broadcast again.
inline constexpr std::size_t whole_bytes_max = 1'000;
inline constexpr std::uint64_t units_per_kept_byte = 1'000;

/// Decides how much a light wallet keeps of a proved payment, so that others cannot bloat its
/// file. Beyond `crumbs_max`, the file grows only with own payments and with the money received.
///
/// - A payment that spends a coin of the wallet, a coinbase with one output, and the genesis
///   transaction stay whole.
/// - Of a payment that is too long, it keeps an excerpt: the id, the first input, which names the
///   payer, and the wallet's outputs with their topics and ids (PaymentFacts::output_indexes).
/// - After `crumbs_max` it sets StoredState::ignores_crumbs for good. It then keeps a crumb only if
///   it is among the first of its address, or an own payment, taken from a node's database, spends
///   it. Other crumbs stay on the chain, where the wallet of a node finds them.
///
/// The caller must first mark the paid keys as used, because that may derive further keys. Outputs
/// to keys that are derived later may be cut, but return when the servers are asked for those keys.
class PaymentTrimmer {
public:
    /// Both arguments must outlive it. It first trims the stored payments that are on the chain,
    /// because older releases and a node's database have them whole.
    PaymentTrimmer(StoredState& stored, const keys::Keyring& keyring);

    /// Whether the constructor has changed the stored state.
    [[nodiscard]] bool has_trimmed_stored() const { return has_trimmed_stored_; }
    /// Returns what the wallet must store of a whole payment, or nothing if it ignores the payment.
    /// The result includes all outputs that are stored already.
    [[nodiscard]] std::optional<PaymentFacts> trim(PaymentFacts whole);

private:
    void trim_stored();
    [[nodiscard]] bool cut(PaymentFacts& payment, bool keeps_all_crumbs);
    [[nodiscard]] bool admits(const OutPoint& coin, const PublicKeyHash& owner);
    [[nodiscard]] bool is_exempt(const PaymentFacts& payment) const;

    StoredState& stored_;
    const keys::Keyring& keyring_;
    std::size_t crumbs_ = 0;                                ///< stored at the start, or met since
    std::map<PublicKeyHash, std::size_t> crumbs_by_owner_;  ///< `crumbs_` for each address
    /// The coins that the wallet's own payments spend; collected when first needed.
    std::optional<std::set<OutPoint>> spent_;
    bool has_trimmed_stored_ = false;
};

}  // namespace bezant::light
