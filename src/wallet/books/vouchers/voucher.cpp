// SPDX-License-Identifier: Apache-2.0
#include "wallet/books/vouchers/voucher.hpp"

#include <algorithm>
#include "core/base/hex.hpp"
#include "core/ledger/codec.hpp"
#include "wallet/books/wallet_meaning.hpp"
#include "wallet/keys/coin_choice.hpp"

namespace bezant {

namespace {

SigningKey voucher_key(const Voucher::Secret& secret) {
    return SigningKey::from_seed(
        SecretSeed{tagged_hash("bezant/voucher-key", secret.view()).bytes});
}

}  // namespace

Voucher::Secret voucher_secret(const SecretBytes<64>& seed, const PublicKeyHash& salt,
                               std::uint32_t number) {
    Bytes place;
    Encoder{place}.fields(salt, number);
    const Hash256 hash = tagged_hasher("bezant/voucher").update(seed.view()).update(place).finish();
    return Voucher::Secret::from(hash.view().first<16>());
}

PublicKeyHash voucher_owner(const Voucher::Secret& secret) {
    return public_key_hash(voucher_key(secret).public_key());
}

// Without a currency, a voucher's coin is worth `amount` plus `voucher_reserve`, which always goes
// to the fee. Any further fee comes out of `amount`, and takes at most a hundredth of it.
Transaction redemption_of(const Voucher& voucher, Amount amount, const Address& payee,
                          std::uint64_t fee_rate, const BlockHash& genesis, const OrderId& id) {
    const SigningKey key = voucher_key(voucher.secret);
    Output spent{amount, public_key_hash(key.public_key())};
    Transaction payment{.inputs = {{voucher.coin, key.public_key(), {}}},
                        .outputs = {{amount, payee.owner}},
                        .lock_height = {}};
    if (payee.has_topic()) {  // the network has a currency, so there is no fee and no reserve
        payment.outputs.push_back(output_of(Reference{payee.topic, id}));
    } else {
        add(spent.amount, voucher_reserve);
        const std::uint64_t fee = std::clamp<std::uint64_t>(
            std::min(fee_rate, keys::units_per_byte_max) * encoded_size_of_transaction(1, 1),
            voucher_reserve.value,
            voucher_reserve.value + std::min(amount.value / 100, keys::fee_max_default.value));
        payment.outputs.front().amount.value = spent.amount.value - fee;
    }
    payment.inputs[0].signature = key.sign(signature_message(payment, {&spent, 1}, genesis).view());
    return payment;
}

std::string to_text(const Voucher& voucher) {
    Bytes bytes;
    Encoder{bytes}.fields(voucher.secret, voucher.coin.transaction, voucher.coin.index);
    return to_hex(bytes);
}

std::optional<Voucher> voucher_from_text(std::string_view text) {
    const Bytes bytes = from_hex(text).value_or(Bytes{});
    Decoder in{bytes};
    const Voucher voucher{in.fixed<Voucher::Secret>("secret"),
                          {in.fixed<TransactionId>("payment"), in.u32("output")}};
    return in.finish() ? std::optional{voucher} : std::nullopt;
}

}  // namespace bezant
