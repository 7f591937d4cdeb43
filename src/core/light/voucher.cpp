// SPDX-License-Identifier: Apache-2.0
#include "core/light/voucher.hpp"

#include <algorithm>
#include "core/base/hex.hpp"
#include "core/books/wallet_meaning.hpp"
#include "core/keys/coin_choice.hpp"
#include "core/ledger/codec.hpp"
#include "core/light/messages.hpp"
#include "core/light/problem.hpp"

namespace bezant::light {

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

Transaction redemption_of(const Voucher& voucher, Amount amount, const PublicKeyHash& payee,
                          std::uint64_t fee_rate, const BlockHash& genesis) {
    const SigningKey key = voucher_key(voucher.secret);
    Output spent{amount, public_key_hash(key.public_key())};
    add(spent.amount, voucher_reserve);
    const std::uint64_t fee = std::clamp<std::uint64_t>(
        std::min(fee_rate, keys::units_per_byte_max) * encoded_size_of_transaction(1, 1),
        voucher_reserve.value,
        voucher_reserve.value + std::min(amount.value / 100, keys::fee_max_default.value));
    Transaction payment{.inputs = {{voucher.coin, key.public_key(), {}}},
                        .outputs = {{Amount{spent.amount.value - fee}, payee}},
                        .lock_height = {}};
    payment.inputs[0].signature = key.sign(signature_message(payment, {&spent, 1}, genesis).view());
    return payment;
}

Result<Redeemed> redeemed_in(ByteView reply, const std::string& server) {
    const auto read = reply_from_bytes(reply);
    if (read && std::holds_alternative<Accepted>(*read)) return Redeemed::now;
    const Refusal* const refusal = read ? std::get_if<Refusal>(&*read) : nullptr;
    if (refusal == nullptr)
        return unexpected{environment_error(server + " does not answer", "try again")};
    if (refusal->why != Refusal::Why::payment)
        return unexpected{environment_error(problem_of(problem_with(*refusal), server).text)};
    for (const std::string_view rule :
         {"conflict", "missing_parents", "unknown_coin", "coin_already_spent"})
        if (refusal->rule == rule) return Redeemed::coin_is_gone;
    return unexpected{environment_error(server + " refuses the voucher now (" + refusal->rule + ")",
                                        "keep it, and try again later")};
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

}  // namespace bezant::light
