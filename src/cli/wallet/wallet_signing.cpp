// SPDX-License-Identifier: Apache-2.0
// `bezant wallet sign`, `sign-message` and `verify-message`.
#include <fmt/format.h>

#include <memory>

#include <algorithm>
#include <utility>
#include "cli/client/secret_input.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "cli/wallet/wallet_network.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/ledger/currency.hpp"
#include "core/text/shell_word.hpp"
#include "wallet/keys/signed_message.hpp"
#include "wallet/keys/signing.hpp"

namespace bezant::cli {

namespace {

struct SigningFlags {
    std::string path;
    std::string password_file;
    std::string payment;
    std::string out;
    bool yes = false;
    bool is_json = false;
    std::string address;
    std::string signature;
    std::string text;
    NetworkFlags network;
};

Result<keys::UnsignedPayment> read_payment(const std::string& path) {
    const auto bytes = read_small_file(path, "name a payment of 'bezant wallet prepare'");
    if (!bytes) return unexpected{bytes.error()};
    auto payment = keys::unsigned_payment_from_bytes(*bytes);
    if (!payment && payment.error().reason == DecodeReason::bad_magic) {
        payment = keys::unsigned_payment_from_text(
            {reinterpret_cast<const char*>(bytes->data()), bytes->size()});
    }
    if (payment) return std::move(*payment);
    return unexpected{
        input_error(fmt::format("{} is not a whole payment: {}", path, to_text(payment.error())),
                    "it may be another kind of file, or damaged by a copy")};
}

/// An offline wallet sees no chain, so its file may lack keys that are in use. The search for them
/// gives up after this many further keys without a match, which takes about a second.
constexpr std::size_t searched_keys = 2 * std::size_t{keys::gap_limit_max};

constexpr std::string_view advice_on_keys =
    "if this wallet has handed out more than 20,000 addresses, add keys with 'bezant wallet export "
    "--keys'";

std::size_t count_unknown(std::span<const Output> outputs, const keys::Keyring& keyring) {
    return static_cast<std::size_t>(std::ranges::count_if(
        outputs, [&](const Output& each) { return !keyring.path_of(each.owner); }));
}

/// Unlocks a wallet, and derives keys until it has those of all `coins`, or the search gives up.
Result<keys::Keyring> keyring_for(std::span<const Output> coins, const keys::WalletFile& file,
                                  const std::string& password_file) {
    constexpr std::size_t step = 1'000;
    auto keyring = unlock_keyring(file, password_file);
    if (!keyring) return keyring;
    std::size_t unknown = count_unknown(coins, *keyring);
    for (std::size_t searched = 0; unknown > 0 && searched < searched_keys;) {
        keyring->derive_keys(keyring->keys().front().keys.size() + step);
        const std::size_t before = std::exchange(unknown, count_unknown(coins, *keyring));
        searched = unknown < before ? 0 : searched + step;
    }
    return keyring;
}

void show_payment(const keys::UnsignedPayment& payment, const WalletNetwork& network,
                  const keys::Keyring& keyring) {
    const std::string unit = unit_of(network.currency);
    const auto line = [&](std::string_view label, Amount amount, const Address& address) {
        say(fmt::format("  {:<9}{:>18} {}{}\n    {}\n", label, to_text(amount), unit,
                        keyring.path_of(address.owner) ? "  (this wallet)" : "",
                        address_of(address, network.address_prefix)));
    };
    for (const Output& coin : payment.spent) line("spends", coin.amount, {coin.owner});
    const Transaction& paying = payment.transaction;
    for (std::size_t i = 0; i < paying.outputs.size(); ++i)
        // A reference is an output of amount 0 that only carries a topic and an order id.
        if (!is_reference(paying, i))
            line("pays", paying.outputs[i].amount, address_paid_by(paying, i));
    const auto fee = keys::fee_of(payment);
    if (!network.currency || fee != Amount{})
        say(fmt::format("  {:<9}{:>18} {}\n", "fee", fee ? to_text(*fee) : "negative", unit));
}

Result<void> refuse_unsigned() {
    return unexpected{usage_error("not signed, because you did not confirm it",
                                  "answer y, or add --yes to sign without a question")};
}

/// Writes the finished transaction in hexadecimal or, if other wallets must still sign, the partly
/// signed payment in the format of `bezant wallet prepare`.
Result<void> write_signed(const SigningFlags& flags, keys::UnsignedPayment payment,
                          const keys::SignedPayment& done) {
    const std::string& out = flags.out;
    const json::object result{{"file", out}, {"complete", done.is_complete()}};
    if (done.is_complete()) {
        const std::string text = to_hex(encoded(done.transaction)) + "\n";
        if (auto written = write_new_file(out, as_bytes(text)); !written) return written;
        print_result(flags.is_json, result,
                     fmt::format("{}: the signed payment; send it with 'bezant wallet submit {}'\n",
                                 out, shell_word(out)));
        return {};
    }
    payment.transaction = done.transaction;
    if (auto written = write_new_file(out, encoded(payment)); !written) return written;
    print_result(
        flags.is_json, result,
        fmt::format(
            "{}: signed for {} of {} coins; the owners of the others must sign it too\n{}\n", out,
            done.signed_inputs, payment.spent.size(), advice_on_keys));
    return {};
}

Result<void> sign(const SigningFlags& flags) {
    const auto file = node::read_wallet_file(flags.path);
    if (!file) return unexpected{file.error()};
    auto payment = read_payment(flags.payment);
    if (!payment) return unexpected{payment.error()};
    Result<keys::Keyring> keyring = file->keyring();
    if (count_unknown(payment->spent, *keyring) > 0)
        keyring = keyring_for(payment->spent, *file, flags.password_file);
    if (!keyring) return unexpected{keyring.error()};
    show_payment(*payment, network_of(flags.path, *file), *keyring);
    if (!flags.yes && !confirm("Sign it? [y/N] ")) return refuse_unsigned();
    if (!keyring->is_unlocked()) keyring = unlock_keyring(*file, flags.password_file);
    if (!keyring) return unexpected{keyring.error()};
    const auto done = keys::sign(*payment, *keyring, file->genesis);
    if (!done && done.error() == keys::SigningError::nothing_ours)
        return unexpected{input_error(
            std::string{keys::to_text(done.error())},
            fmt::format("check its seed phrase, passphrase and account; {}", advice_on_keys))};
    if (!done) {
        return unexpected{input_error(std::string{keys::to_text(done.error())},
                                      "ask for a new payment where this one was prepared")};
    }
    return write_signed(flags, std::move(*payment), *done);
}

Result<PublicKeyHash> owner_from(const std::string& address, std::string_view prefix) {
    const auto read = address_from_text(address, prefix);
    if (read) return read->owner;
    return unexpected{input_error(read.error().text, "copy the whole address")};
}

Result<void> sign_text(const SigningFlags& flags) {
    const auto file = node::read_wallet_file(flags.path);
    if (!file) return unexpected{file.error()};
    const auto owner = owner_from(flags.address, network_of(flags.path, *file).address_prefix);
    if (!owner) return unexpected{owner.error()};
    const auto keyring = keyring_for(std::array{Output{{}, *owner}}, *file, flags.password_file);
    if (!keyring) return unexpected{keyring.error()};
    const auto path = keyring->path_of(*owner);
    if (!path) {
        return unexpected{input_error("the address does not belong to this wallet",
                                      "'bezant wallet address FILE --list' lists its addresses")};
    }
    const std::string signature = keys::to_hex_text(
        keys::sign_message(keyring->signing_key(*path), flags.text, file->genesis));
    print_result(flags.is_json, json::object{{"signature", signature}}, signature + '\n');
    return {};
}

/// A signature is valid for one network only. Returns those to try: the one that --network names,
/// or all that use the address's prefix, which ends before its first '1'.
Result<std::vector<WalletNetwork>> networks_for(const SigningFlags& flags) {
    if (!flags.network.name.empty()) {
        const auto named = network_of(flags.network);
        if (!named) return unexpected{named.error()};
        return std::vector{*named};
    }
    auto networks = networks_with_prefix(flags.address.substr(0, flags.address.find('1')));
    if (flags.network.genesis.empty()) return networks;
    for (WalletNetwork& network : networks)
        network = network_of(NetworkFlags{.name = network.name, .genesis = flags.network.genesis})
                      .value();
    return networks;
}

Result<void> verify_text(const SigningFlags& flags) {
    const auto networks = networks_for(flags);
    if (!networks) return unexpected{networks.error()};
    const std::string prefix = networks->empty() ? "bzt" : networks->front().address_prefix;
    const auto owner = owner_from(flags.address, prefix);
    if (!owner) return unexpected{owner.error()};
    const auto proof = keys::message_proof_from_text(flags.signature);
    if (!proof) {
        return unexpected{
            input_error("the signature is not 192 hexadecimal digits", "copy the whole signature")};
    }
    for (const WalletNetwork& network : *networks) {
        if (!keys::is_signed_by(*owner, flags.text, network.genesis, *proof)) continue;
        print_result(flags.is_json, {{"address", flags.address}, {"network", network.name}},
                     fmt::format("good: the owner of {} signed this text, for network {}\n",
                                 flags.address, network.name));
        return {};
    }
    return unexpected{
        check_error("the owner of this address did not sign this text",
                    "if it was signed for another network, name that with --network or "
                    "--genesis")};
}

void add_wallet_flags(CLI::App& app, SigningFlags& flags) {
    add_wallet_file(app, flags.path)->required();
    add_password_file(app, flags.password_file);
    add_json_flag(app, flags.is_json);
}

}  // namespace

Command add_wallet_sign(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("sign", "Sign a payment of 'bezant wallet prepare'");
    const auto flags = std::make_shared<SigningFlags>();
    add_wallet_flags(*app, *flags);
    app->add_option("payment", flags->payment, "Unsigned payment (.bzu)")->required();
    app->add_option(
           "out", flags->out,
           "File to write; must not exist. It gets the signed transaction in hexadecimal or, "
           "if other wallets must sign too, the payment for them")
        ->required();
    app->add_flag("--yes", flags->yes, "Sign without asking for confirmation");
    app->footer("Example: bezant wallet sign my.bzw payment.bzu signed.hex");
    return {app, [flags] { return exit_code_of(sign(*flags)); }};
}

Command add_wallet_sign_message(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("sign-message", "Sign a message, to prove that an address is yours");
    const auto flags = std::make_shared<SigningFlags>();
    add_wallet_flags(*app, *flags);
    app->add_option("address", flags->address, "Address of this wallet")->required();
    app->add_option("text", flags->text, "Text to sign")->required();
    app->footer("Example: bezant wallet sign-message my.bzw ADDRESS \"I am Alice.\"");
    return {app, [flags] { return exit_code_of(sign_text(*flags)); }};
}

Command add_wallet_verify_message(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("verify-message",
                                          "Check that the owner of an address signed a message");
    const auto flags = std::make_shared<SigningFlags>();
    flags->network.name.clear();
    app->add_option("address", flags->address, "Address of the owner")->required();
    app->add_option("signature", flags->signature, "Signature that sign-message printed")
        ->required();
    app->add_option("text", flags->text, "Text that was signed")->required();
    add_network_flags(*app, flags->network);
    add_json_flag(*app, flags->is_json);
    app->footer("Example: bezant wallet verify-message ADDRESS SIGNATURE \"I am Alice.\"");
    return {app, [flags] { return exit_code_of(verify_text(*flags)); }};
}

}  // namespace bezant::cli
