// SPDX-License-Identifier: Apache-2.0
// The requests by which the page creates, restores, stores and unlocks the wallet in a browser.
// The page does all I/O, so `call.context` brings the password and random bytes, and a `Joining`
// brings a link and its server's reply. A card's secret is the entropy of a seed phrase.
#include "core/base/text_encoding.hpp"
#include "core/crypto/mnemonic.hpp"
#include "core/ledger/currency.hpp"
#include "wasm/wallet.hpp"

namespace bezant::web::wallet {

namespace {

/// Argon2id makes three passes over 64 MiB, as in the second choice of RFC 9106, section 4, but
/// with one lane. A browser on a phone may refuse the 256 MiB of seal_cost_default.
constexpr SealCost phone_seal_cost{3, 65'536};

/// The desk's password guards all the club's money against whoever copies the browser's files.
constexpr std::ptrdiff_t desk_password_characters_min = 10;

/// Decodes random bytes that the page has supplied.
template <class Fixed>
Fixed random_from_page(std::string_view hex) {
    const auto bytes = fixed_from_hex<Fixed>(hex);
    CHECK(bytes, "the page draws the random bytes of a request");
    return *bytes;
}

/// Returns the network in the server's reply, checked against the link.
Result<light::Network> network_of(const page::Joining& joining) {
    const auto link = light::link_from_text(joining.link);
    if (!link) return unexpected{link.error()};
    return light::network_in_reply(*link, bytes_of(joining.reply));
}

Result<void> check_new_password(const Call& call) {
    const std::string& password = call.context.password;
    if (password.empty())
        return unexpected{input_error(phrase("the password is empty"), phrase("choose one"))};
    std::ptrdiff_t characters = 0;
    for (std::string_view rest = password; !rest.empty(); ++characters) take_character(rest);
    if (call.context.is_desk && characters < desk_password_characters_min) {
        return unexpected{input_error(phrase("the desk's password needs at least ten characters"),
                                      phrase("choose a few words that nobody would guess"))};
    }
    return {};
}

Result<keys::WalletFile> sealed_file(const Call& call, const BlockHash& genesis,
                                     const keys::Keyring& keyring,
                                     const keys::WalletSecret& secret) {
    if (const auto fit = check_new_password(call); !fit) return unexpected{fit.error()};
    const SealLock lock{.cost = phone_seal_cost,
                        .salt = random_from_page<SealSalt>(call.context.salt),
                        .nonce = random_from_page<SealNonce>(call.context.nonce)};
    auto file = keys::make_wallet_file(genesis, keyring, secret, call.context.password, lock);
    if (!file) return unexpected{environment_error(phrase(to_text(file.error())))};
    return *std::move(file);
}

keys::KeyAccount account_on(const Parameters& network) {
    return {.coin_type = keys::coin_type_of(network.address_prefix)};
}

keys::WalletSecret secret_of(const keys::CardSecret& card) {
    return {.entropy = secret_copy(card.view()), .passphrase = {}};
}

Error lacks_cards() {
    return input_error(phrase("this network has no cards"), phrase("ask for its invitation"));
}

/// Makes the wallet of a secret for the link's network, and opens it unlocked. A card's wallet file
/// stores no secret, and so has no password.
Result<void> open_new_wallet(const Call& call, const page::Joining& joining,
                             const keys::WalletSecret& secret, light::KeyAge age,
                             bool is_card = false, std::uint32_t gap_limit = 0) {
    const auto network = network_of(joining);
    if (!network) return unexpected{network.error()};
    if (is_card && !network->parameters.currency) return unexpected{lacks_cards()};
    // A gap limit that is missing, or at most the old default of 20, becomes the present default.
    const bool is_chosen = gap_limit > keys::gap_limit_of_bip44 && gap_limit <= keys::gap_limit_max;
    keys::Keyring keyring{account_on(network->parameters),
                          is_chosen ? gap_limit : keys::gap_limit_default};
    CHECK(keyring.unlock(secret.seed()), "a keyring without keys takes any seed");
    const BlockHash& genesis = network->parameters.genesis_hash;
    auto file = is_card ? keys::WalletFile{genesis,
                                           account_on(network->parameters),
                                           {},
                                           keyring.gap_limit(),
                                           keyring.keys()}
                        : sealed_file(call, genesis, keyring, secret);
    if (!file) return unexpected{file.error()};
    light::StoredState stored = light::new_state(*network, keyring, age);
    stored.servers.push_back({.url = light::link_from_text(joining.link)->server});
    if (const std::string fallback = joining.stand_in.or_empty(); light::is_server_url(fallback))
        stored.servers.push_back({.url = fallback});
    call.open.emplace(*std::move(file), std::move(stored), std::move(keyring));
    if (age == light::KeyAge::used) call.light().apply(changes_of_restoring());
    open_club(call, /*books_file=*/{});
    return {};
}

/// Gives the open wallet a new password, if `secret` is its own. Unlike restoring it anew, this
/// keeps the notes and the idempotency keys.
Result<void> replace_password(const Call& call, const keys::WalletSecret& secret) {
    if (!call.light().unlock(secret.seed())) {
        return unexpected{input_error(phrase("this is the seed phrase of another wallet"),
                                      phrase("to use that one here, first remove this wallet"))};
    }
    auto file = sealed_file(call, call.wallet().file.genesis, call.light().keyring(), secret);
    if (!file) return unexpected{file.error()};
    call.wallet().file = *std::move(file);
    return {};
}

Error damaged_record() {
    return input_error(phrase("the wallet in this browser is damaged, or of a later version"),
                       phrase("remove it, and restore it from its seed phrase"));
}

/// Returns the secret of the context's `card`, or else decrypts the wallet's with its `password`.
Result<keys::WalletSecret> opened_secret(const Call& call) {
    if (const auto card = fixed_from_hex<keys::CardSecret>(call.context.card))
        return secret_of(*card);
    if (!call.wallet().file.secret) return unexpected{damaged_record()};
    auto secret = keys::open_secret(call.wallet().file, call.context.password);
    if (secret) return *std::move(secret);
    if (secret.error() == keys::SecretError::wrong_password_or_altered)
        return unexpected{input_error(phrase("the password is wrong"), phrase("try again"))};
    return unexpected{environment_error(phrase(to_text(secret.error())))};
}

page::Words words_of(const keys::WalletSecret& secret) {
    return {std::string{as_text(mnemonic_phrase(secret.entropy))}, !secret.passphrase.empty()};
}

}  // namespace

// Splits a link into its fields, and adds the request that asks its server for the network.
Result<page::Link> Routes::link(const Call& /*call*/, const LinkText& text) {
    const auto link = light::link_from_text(text.value);
    if (!link) return unexpected{link.error()};
    const page::Post post{link->server + std::string{light::request_path},
                          to_hex(light::network_request(*link))};
    page::Link parts{payee_of(*link), post, link->server, link->further_servers, link->network};
    parts.is_voucher = link->voucher.has_value();
    if (!link->card) return parts;
    if (const auto* unencrypted = std::get_if<keys::CardSecret>(&*link->card))
        parts.card = to_hex(unencrypted->view());
    parts.card_id = std::visit([](const auto& each) { return to_hex(keys::card_id(each).view()); },
                               *link->card);
    return parts;
}

Result<page::Network> Routes::network(const Call& /*call*/, const page::Joining& joining) {
    const auto network = network_of(joining);
    if (!network) return unexpected{network.error()};
    return page::Network{.network = light::fingerprint_of(network->parameters.genesis_hash),
                         .name = title_of(network->parameters),
                         .unit = own_unit_of(network->parameters)};
}

// Finds out whether the link's voucher is spent: first in the server's mempool, then on its chain.
// Each call returns the answer, or else a request that the page posts before it calls again with
// the reply. Nothing verifies the replies, so the answer only warns, and does not stop a wallet.
Result<page::VoucherStep> Routes::voucher(const Call& /*call*/,
                                          const page::VoucherQuestion& question) {
    const auto& [joining, last_reply] = question;
    const auto network = network_of(joining);
    if (!network) return unexpected{network.error()};
    const auto voucher = light::link_from_text(joining.link).value().voucher;
    const BlockHash& genesis = network->parameters.genesis_hash;
    const auto ask_server = [&](light::Question next) {
        return page::VoucherStep{{to_hex(encoded(light::Request{genesis, std::move(next)}))}};
    };
    const auto answer = [](bool is_used) { return page::VoucherStep{{}, {is_used}}; };
    if (!voucher) return answer(false);
    const std::vector owners{voucher_owner(voucher->secret)};
    const auto spends_it = [&](const Transaction& payment) {
        return std::ranges::count(payment.inputs, voucher->coin, &Input::previous) > 0;
    };
    if (last_reply.value.or_empty().empty())
        return ask_server(light::GetStatus{{{Height{0}, genesis}}, owners, {}});
    const auto last = light::reply_from_bytes(bytes_of(*last_reply.value));
    if (const auto* status = last ? std::get_if<light::Status>(&*last) : nullptr) {
        if (std::ranges::any_of(status->waiting, spends_it)) return answer(true);
        return ask_server(light::GetPayments{{Height{1}, 0}, status->tip, owners});
    }
    const auto* page = last ? std::get_if<light::Payments>(&*last) : nullptr;
    return answer(page != nullptr && std::ranges::any_of(page->payments, spends_it,
                                                         &light::ProvenPayment::transaction));
}

Result<page::Words> Routes::create(const Call& call, const page::Joining& joining) {
    using Entropy = FixedBytes<struct EntropyTag, 16>;
    const keys::WalletSecret secret{
        .entropy = secret_copy(random_from_page<Entropy>(call.context.entropy).view()),
        .passphrase = {}};
    if (auto joined = open_new_wallet(call, joining, secret, light::KeyAge::fresh); !joined)
        return unexpected{joined.error()};
    call.light().lock();
    return words_of(secret);
}

Result<void> Routes::restore(const Call& call, const page::Restoring& request) {
    auto entropy = mnemonic_entropy(request.words);
    if (!entropy) return unexpected{input_error(entropy.error().phrase)};
    const std::string& passphrase = request.passphrase;
    if (passphrase.size() > keys::passphrase_bytes_max || !is_mnemonic_passphrase(passphrase)) {
        return unexpected{input_error(phrase("no wallet has this passphrase"),
                                      phrase("it has at most 128 characters, all of ASCII"))};
    }
    const keys::WalletSecret secret{.entropy = *std::move(entropy),
                                    .passphrase = secret_copy(as_bytes(passphrase))};
    if (call.open) return replace_password(call, secret);
    return open_new_wallet(call, request, secret, light::KeyAge::used, /*is_card=*/false,
                           request.gap_limit);
}

Result<std::string> Routes::unlock_card(const Call& /*call*/,
                                        const Joined<LinkText, Only<"pin">>& request) {
    const auto& [text, pin] = request;
    const auto card = light::link_from_text(text.value).value().card.value();
    const auto secret = keys::unlock_card(std::get<keys::LockedCard>(card), pin.value);
    if (!secret) return unexpected{secret.error()};
    return to_hex(secret->view());
}

Result<void> Routes::card(const Call& call, const page::Joining& joining) {
    const auto card = fixed_from_hex<keys::CardSecret>(call.context.card).value();
    return open_new_wallet(call, joining, secret_of(card), light::KeyAge::used, /*is_card=*/true);
}

PublicKeyHash owner_of(const keys::CardSecret& card, const Parameters& network) {
    const SecretSeed key = keys::first_key_of(secret_of(card).seed(), account_on(network));
    return public_key_hash(SigningKey::from_seed(key).public_key());
}

// A new card has two links: the secret one holds its secret, locked by the PIN, and the public one
// only its address. Both are based on the club's invitation.
Result<page::BlankCard> Routes::blank_card(const Call& call,
                                           const Joined<page::Joining, Only<"pin">>& request) {
    const auto network = network_of(request.first);
    auto secret_link = network ? printed_invitation(call) : unexpected{network.error()};
    if (!secret_link) return unexpected{secret_link.error()};
    if (!network->parameters.currency) return unexpected{lacks_cards()};
    light::Link public_link = *secret_link;
    const auto card = random_from_page<keys::CardSecret>(call.context.entropy);
    const auto pin = random_from_page<keys::CardPin>(request.second.value);
    const auto locked = keys::lock_card(card, pin);
    if (!locked) return unexpected{locked.error()};
    secret_link->card = *locked;
    public_link.kind = light::Link::Kind::card;
    public_link.address =
        address_of(owner_of(card, network->parameters), network->parameters.address_prefix);
    return page::BlankCard{.secret_link = to_text(*secret_link),
                           .pin = keys::pin_text(pin),
                           .public_link = to_text(public_link),
                           .address = public_link.address,
                           .words = words_of(secret_of(card)).words};
}

// Opens the wallet that the browser has stored. It has four length-prefixed parts: the wallet file,
// the light state's recent changes, the snapshot (*base*) that they apply to, and the club's books.
Result<void> load(const Call& call, ByteView parts) {
    call.open.reset();
    if (parts.empty()) return {};
    Decoder in{parts};
    const auto next_part = [&] { return in.raw(in.u32("length"), "part"); };
    auto file = keys::wallet_file_from_bytes(next_part());
    const ByteView recent_changes = next_part();
    const ByteView base = next_part();
    auto stored = light::stored_state_from_bytes(recent_changes, base);
    if (!file || !stored || file->genesis != stored->parameters.genesis_hash)
        return unexpected{damaged_record()};
    const std::vector<PublicKey>& receiving = file->keys.front().keys;
    if (receiving.empty() || public_key_hash(receiving.front()) != stored->first_owner)
        return unexpected{damaged_record()};
    call.open.emplace(*file, *std::move(stored), file->keyring());
    open_club(call, next_part());
    return {};
}

// Returns the first three parts that `load` reads, and then the base's checksum. The base is empty
// if the browser's copy is still valid. The state counts as saved even if storing fails: the page
// then undoes a user's action by loading its old record, and servers' data can be fetched again.
Bytes save(const Call& call) {
    (void)call.light().source().take_changed();
    keys::WalletFile& file = call.wallet().file;
    file.keys = call.light().keyring().keys();
    file.gap_limit = call.light().keyring().gap_limit();
    light::SplitFile split = call.light().split_file(fixed_from_hex<Hash256>(call.context.base));
    const auto append = [](Bytes& bytes, ByteView part) {
        Encoder{bytes}.u32(static_cast<std::uint32_t>(part.size()));
        Encoder{bytes}.raw(part);
    };
    Bytes front;
    append(front, encoded(file));
    append(front, split.file);
    Encoder{front}.u32(static_cast<std::uint32_t>(split.new_base.size()));
    // The base may have tens of megabytes, so the other parts go into its spare capacity.
    Bytes parts = std::move(split.new_base);
    parts.insert(parts.begin(), front.begin(), front.end());
    append(parts, split.base ? ByteView{split.base->view()} : ByteView{});
    return parts;
}

Result<std::string> Routes::seed(const Call& call) {
    const auto secret = opened_secret(call);
    if (!secret) return unexpected{secret.error()};
    return to_hex(secret->seed().view());
}

Result<SecretBytes<64>> seed_of(const Call& call) {
    if (const auto seed = fixed_from_hex<FixedBytes<struct SeedTag, 64>>(call.context.seed);
        seed && call.context.password.empty())
        return SecretBytes<64>{seed->bytes};
    const auto secret = opened_secret(call);
    if (!secret) return unexpected{secret.error()};
    return secret->seed();
}

Result<void> Routes::unlock(const Call& call) {
    const auto seed = seed_of(call);
    if (!seed) return unexpected{seed.error()};
    if (!call.light().unlock(*seed)) return unexpected{damaged_record()};
    return {};
}

Result<page::Words> Routes::words(const Call& call) {
    const auto secret = opened_secret(call);
    if (!secret) return unexpected{secret.error()};
    return words_of(*secret);
}

}  // namespace bezant::web::wallet
