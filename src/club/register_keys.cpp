// SPDX-License-Identifier: Apache-2.0
#include "club/register_keys.hpp"

#include <algorithm>

#include "core/base/hex.hpp"
#include "core/base/text_encoding.hpp"
#include "core/ledger/codec.hpp"
#include "wallet/keys/keyring.hpp"

namespace bezant {

namespace {

constexpr std::size_t text_nonce_bytes = 16;
constexpr std::size_t text_step_bytes = 32;

SealKey key_from(std::string_view tag, std::initializer_list<ByteView> parts) {
    Sha256 hasher = tagged_hasher(tag);
    for (const ByteView part : parts) hasher.update(part);
    return SealKey{hasher.finish().bytes};
}

/// A wallet that never was the treasurer has the key of a first term, for the ids of its vouchers.
Hash256 last_term_of(const ClubIdentity& club, const Register& book) {
    Hash256 start = book.terms.front().start;
    for (const Register::Term& term : book.terms)
        if (term.treasurer == club.own) start = term.start;
    return start;
}

/// Each box has a sender's key of its own, so its nonce can be zeros.
std::optional<SealKey> key_of_box(const SecretSeed& own, const PublicKey& other,
                                  const PublicKey& sender) {
    const auto shared = shared_secret(own, other);
    if (!shared) return std::nullopt;
    return key_from("bezant/register/box", {shared->view(), sender.view()});
}

void open_box(ByteView box, const SecretSeed& own, RegisterKeys& into) {
    if (box.size() < PublicKey::size_bytes + seal_overhead_bytes) return;
    const auto sender = PublicKey::from(box.first<PublicKey::size_bytes>());
    const auto key = key_of_box(own, sender, sender);
    const auto content =
        key ? xchacha20_poly1305_decrypt(box.subspan(PublicKey::size_bytes), *key, {}, {})
            : std::nullopt;
    if (!content) return;
    Decoder in{*content};
    for (std::size_t left = in.size("keys", sizeof(SealKey)); left > 0; --left) {
        const auto bytes = in.raw(sizeof(SealKey), "key").first<sizeof(SealKey)>();
        if (std::ranges::none_of(into.keys, [&](const SealKey& each) {
                return std::ranges::equal(each.view(), bytes);
            }))
            into.keys.emplace_back(bytes);
    }
    while (in.left() >= Voucher::Secret::size_bytes && !in.failed())
        into.vouchers.push_back(in.fixed<Voucher::Secret>("voucher"));
}

std::string code_of_key(const PublicKey& key, const BlockHash& genesis) {
    return to_hex(key.view()) +
           to_hex(key_from("bezant/register/code", {genesis.view(), key.view()}).view().first(4));
}

/// The tag keeps a server from having a payment signed as its challenge.
Hash256 digest_of_challenge(ByteView challenge, const BlockHash& genesis) {
    return tagged_hasher("bezant/status").update(genesis.view()).update(challenge).finish();
}

}  // namespace

RegisterKeys RegisterKeys::of(const SecretBytes<64>& seed, const ClubIdentity& club,
                              const Register& book) {
    RegisterKeys all{.term = last_term_of(club, book)};
    for (const Register::Term& term : book.terms)
        if (term.treasurer == club.own)
            open_box(term.box, keys::first_key_of(seed, club.account), all);
    for (const Register::Term& term : book.terms)
        if (term.treasurer == club.own || term.start == all.term)
            all.keys.push_back(key_from("bezant/register/key",
                                        {seed.view(), club.genesis.view(), term.start.view()}));
    return all;
}

bool RegisterKeys::are_current(const ClubIdentity& club, const Register& book) const {
    return !keys.empty() && term == last_term_of(club, book);
}

MemberId RegisterKeys::member_id(std::string_view name_key, std::uint32_t number) const {
    Bytes count;
    Encoder{count}.u32(number);
    const SealKey hash =
        key_from("bezant/register/member", {keys.back().view(), count, as_bytes(name_key)});
    return MemberId::from(hash.view().first<MemberId::size_bytes>());
}

// The nonce follows from the key and the text, so two different texts never share one.
Bytes RegisterKeys::seal(const MemberId& id, std::string_view text) const {
    Bytes padded{as_bytes(text).begin(), as_bytes(text).end()};
    padded.resize((padded.size() + text_step_bytes - 1) / text_step_bytes * text_step_bytes);
    const SealKey hash = key_from("bezant/register/seal", {keys.back().view(), id.view(), padded});
    Bytes sealed{hash.view().begin(), hash.view().begin() + text_nonce_bytes};
    SealNonce nonce;
    std::ranges::copy(sealed, nonce.bytes.begin());
    Encoder{sealed}.raw(xchacha20_poly1305_encrypt(padded, keys.back(), nonce, id.view()));
    return sealed;
}

std::optional<std::string> RegisterKeys::open(const MemberId& id, ByteView sealed) const {
    if (sealed.size() < text_nonce_bytes + seal_overhead_bytes) return std::nullopt;
    SealNonce nonce;
    std::ranges::copy(sealed.first(text_nonce_bytes), nonce.bytes.begin());
    for (const SealKey& key : keys) {
        const auto padded =
            xchacha20_poly1305_decrypt(sealed.subspan(text_nonce_bytes), key, nonce, id.view());
        if (!padded) continue;
        const std::string_view text = as_text(*padded).substr(0, as_text(*padded).find('\0'));
        if (is_one_line(text)) return std::string{text};
    }
    return std::nullopt;
}

std::optional<HandoverRecord> handover_to(const PublicKey& successor, const SecretBytes<64>& seed,
                                          const RegisterKeys& keys,
                                          std::span<const Voucher::Secret> vouchers) {
    Bytes content;
    Encoder out{content};
    out.size(keys.keys.size());
    for (const SealKey& key : keys.keys) out.raw(key.view());
    for (const Voucher::Secret& secret :
         vouchers.last(std::min(vouchers.size(), handed_vouchers_max)))
        out.raw(secret.view());
    const SecretSeed own =
        key_from("bezant/register/sender", {seed.view(), successor.view(), content});
    const PublicKey sender = SigningKey::from_seed(own).public_key();
    const auto key = key_of_box(own, successor, sender);
    HandoverRecord record{public_key_hash(successor), {sender.bytes.begin(), sender.bytes.end()}};
    if (key) Encoder{record.box}.raw(xchacha20_poly1305_encrypt(content, *key, {}, {}));
    wipe(content);
    return key ? std::optional{record} : std::nullopt;
}

std::string successor_code(const SecretBytes<64>& seed, const ClubIdentity& club) {
    return code_of_key(SigningKey::from_seed(keys::first_key_of(seed, club.account)).public_key(),
                       club.genesis);
}

std::optional<PublicKey> key_in_code(std::string_view code, const BlockHash& genesis) {
    const auto key = fixed_from_hex<PublicKey>(code.substr(0, 2 * PublicKey::size_bytes));
    return key && from_hex(code) == from_hex(code_of_key(*key, genesis)) ? key : std::nullopt;
}

Bytes signed_challenge(ByteView challenge, const SecretBytes<64>& seed, const ClubIdentity& club) {
    const SigningKey key = SigningKey::from_seed(keys::first_key_of(seed, club.account));
    Bytes reply;
    Encoder out{reply};
    out.fields(key.public_key(), key.sign(digest_of_challenge(challenge, club.genesis).view()));
    out.raw(challenge);
    return reply;
}

std::optional<std::pair<PublicKeyHash, ByteView>> signer_of_challenge(ByteView reply,
                                                                      const BlockHash& genesis) {
    Decoder in{reply};
    const auto key = in.fixed<PublicKey>("key");
    const auto signature = in.fixed<Signature>("signature");
    const ByteView challenge = in.raw(in.left(), "challenge");
    if (in.failed() || !verify(key, digest_of_challenge(challenge, genesis).view(), signature))
        return std::nullopt;
    return std::pair{public_key_hash(key), challenge};
}

}  // namespace bezant
