// SPDX-License-Identifier: Apache-2.0
#include "wallet/keys/card.hpp"

#include <algorithm>
#include <optional>

#include "core/base/phrase.hpp"
#include "core/crypto/aead.hpp"
#include "core/crypto/bit_groups.hpp"
#include "core/crypto/hash.hpp"

namespace bezant::keys {

namespace {

/// Crockford's base 32.
constexpr std::string_view pin_digits = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
constexpr std::size_t pin_length = 8;

/// Argon2id's passes and KiB. A card's link does not state them, so no forged link can change them.
/// They must never change, or the cards that are already printed would no longer open.
constexpr SealCost pin_cost{3, 65'536};

template <class Fixed>
Fixed first_of(ByteView bytes) {
    Fixed first;
    std::ranges::copy(bytes.first(Fixed::size()), first.bytes.begin());
    return first;
}

char as_printed(char typed) {
    const char upper = typed >= 'a' && typed <= 'z' ? static_cast<char>(typed - 'a' + 'A') : typed;
    if (upper == 'O') return '0';
    if (upper == 'U') return 'V';
    return upper == 'I' || upper == 'L' ? '1' : upper;
}

std::optional<CardPin> pin_from_text(std::string_view typed) {
    Bytes groups;
    for (const char each : typed) {
        if (each == ' ' || each == '-') continue;
        const std::size_t digit = pin_digits.find(as_printed(each));
        if (digit == std::string_view::npos) return std::nullopt;
        groups.push_back(static_cast<Byte>(digit));
    }
    if (groups.size() != pin_length) return std::nullopt;
    return first_of<CardPin>(from_five_bit_groups(groups).value());
}

/// Encrypts or decrypts a secret. The id is salt and authenticator at once, as in SIV (RFC 5297):
/// each secret gets a key of its own, and the link stays short enough for a small QR code.
Result<CardSecret> masked(CardSecret bytes, const CardId& id, const CardPin& pin) {
    const auto salt = first_of<SealSalt>(tagged_hash("bezant/card-salt", id.view()).view());
    const auto key = argon2id(pin.view(), salt, pin_cost);
    if (!key) {
        return unexpected{environment_error(phrase("this device has too little free memory"),
                                            phrase("close other tabs and apps, and try again"))};
    }
    for (std::size_t i = 0; i < CardSecret::size(); ++i) bytes.bytes.at(i) ^= key->view()[i];
    return bytes;
}

}  // namespace

CardId card_id(const CardSecret& secret) {
    return first_of<CardId>(tagged_hash("bezant/card", secret.view()).view());
}

CardId card_id(const LockedCard& locked) { return first_of<CardId>(locked.view()); }

std::string pin_text(const CardPin& pin) {
    std::string text;
    for (const Byte group : to_five_bit_groups(pin.view())) text += pin_digits.at(group);
    return text.insert(pin_length / 2, 1, '-');
}

Result<LockedCard> lock_card(const CardSecret& secret, const CardPin& pin) {
    const CardId id = card_id(secret);
    const auto encrypted = masked(secret, id, pin);
    if (!encrypted) return unexpected{encrypted.error()};
    LockedCard locked;
    std::ranges::copy(encrypted->bytes, std::ranges::copy(id.bytes, locked.bytes.begin()).out);
    return locked;
}

Result<CardSecret> unlock_card(const LockedCard& locked, std::string_view typed_pin) {
    const Phrase advice = phrase("copy it from the inside of this card");
    const auto pin = pin_from_text(typed_pin);
    if (!pin) return unexpected{input_error(phrase("a PIN has eight letters and digits"), advice)};
    const CardId id = card_id(locked);
    auto secret = masked(first_of<CardSecret>(locked.view().subspan(CardId::size())), id, *pin);
    if (secret && card_id(*secret) != id)
        return unexpected{input_error(phrase("the PIN is wrong"), advice)};
    return secret;
}

}  // namespace bezant::keys
