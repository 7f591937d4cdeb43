// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

#include "core/base/bytes.hpp"
#include "core/base/error.hpp"
#include "core/base/result.hpp"

namespace bezant::keys {

// A card is a wallet on paper, with a link as a QR code. Browsers keep and sync each link that they
// open, so the link has the secret only in encrypted form. The PIN that decrypts it is printed on
// the card (docs/spec/formats.md, "Cards").

/// The entropy of a card's twelve words. Whoever has it can spend the card's money.
using CardSecret = FixedBytes<struct CardSecretTag, 16>;
/// Names a card. It reveals neither the secret nor the address.
using CardId = FixedBytes<struct CardIdTag, 8>;
/// 40 bits, which must be drawn at random for each card.
using CardPin = FixedBytes<struct CardPinTag, 5>;
/// A card's id, and its encrypted secret. Each guess at the PIN costs one Argon2id over 64 MiB, and
/// serves only this card.
using LockedCard = FixedBytes<struct LockedCardTag, CardId::size() + CardSecret::size()>;

[[nodiscard]] CardId card_id(const CardSecret& secret);
/// Returns the id that a locked card claims. Only `unlock_card` proves it.
[[nodiscard]] CardId card_id(const LockedCard& locked);

/// Writes a PIN as it is printed, such as "7K3M-X9QD".
[[nodiscard]] std::string pin_text(const CardPin& pin);

/// Encrypts a card's secret. Fails only if memory runs out.
[[nodiscard]] Result<LockedCard> lock_card(const CardSecret& secret, const CardPin& pin);

/// Returns the secret whose id the locked card has, and never another one: a wrong PIN or an
/// altered card is refused. In the PIN it ignores case, spaces and hyphens, and reads O as 0, U as
/// V, and I and L as 1.
[[nodiscard]] Result<CardSecret> unlock_card(const LockedCard& locked, std::string_view typed_pin);

}  // namespace bezant::keys
