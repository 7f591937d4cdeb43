// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/club/treasury.hpp"

#include <fmt/format.h>
#include "cli/client/node_answer.hpp"
#include "cli/client/secret_input.hpp"
#include "cli/wallet/light/light_paying.hpp"
#include "core/base/hex.hpp"
#include "core/ledger/address.hpp"
#include "core/light/statement.hpp"
#include "system/os/terminal.hpp"
#include "system/wall_clock.hpp"

namespace bezant::cli {

Result<Treasury> Treasury::open(const WalletLocation& location, LightDriver::Use use) {
    Treasury wallet;
    wallet.location_ = location;
    auto node = location.find_node(use);
    if (!node) return unexpected{node.error()};
    if (*node) {
        const auto genesis = call(wallet.node_.emplace(**std::move(node)), "getblockhash",
                                  std::array{std::string{"0"}});
        if (!genesis) return unexpected{genesis.error()};
        wallet.genesis_ = fixed_from_hex_reversed<BlockHash>(*genesis).value_or(BlockHash{});
        return wallet;
    }
    auto driver = use == LightDriver::Use::change ? open_to_pay(location.light())
                                                  : LightDriver::open_fresh(location.light(), use);
    if (!driver) return unexpected{driver.error()};
    wallet.driver_ = *std::move(driver);
    wallet.driver_->warn();
    wallet.genesis_ = wallet.driver_->wallet().stored().parameters.genesis_hash;
    return wallet;
}

/// A node closes a connection that is idle while the user reads or types.
rpc::HttpClient& Treasury::connection() {
    const auto now = std::chrono::steady_clock::now();
    if (now - std::exchange(called_at_, now) > std::chrono::seconds{10}) {
        if (auto again = location_.find_node(LightDriver::Use::change); again && *again)
            node_.emplace(**std::move(again));
    }
    return node_.value();
}

Result<json::value> Treasury::statement() {
    if (node_) {
        const auto answer = call(connection(), "getstatement");
        if (!answer) return unexpected{answer.error()};
        json::value rows = json_or_null(*answer);
        if (!rows.is_array()) return not_understood("getstatement");
        return rows;
    }
    light::LightWallet& wallet = driver_->wallet();
    wallet.source().wake();
    auto known = driver_->sync();
    if (known) known = driver_->check_up_to_date("so payments may be missing");
    if (!known) return unexpected{known.error()};
    return light::statement_of(wallet.books(), wallet.keyring(), wallet.stored().records);
}

Result<bool> Treasury::owns(const std::string& address) {
    if (node_) {
        const auto about = call_named(connection(), "getaddressinfo",
                                      std::array{"address=" + json_text(json::value(address))});
        if (!about) return unexpected{about.error()};
        return member_of(json_or_null(*about), "ismine") == json::value(true);
    }
    const light::LightWallet& wallet = driver_->wallet();
    const auto owner = owner_of_address(address, wallet.stored().parameters.address_prefix);
    if (!owner) return unexpected{input_error(owner.error().text)};
    return wallet.keyring().path_of(*owner).has_value();
}

Result<std::string> Treasury::new_address(const std::string& label) {
    if (node_) return call(connection(), "getnewaddress", std::array{label});
    light::LightWallet& wallet = driver_->wallet();
    const auto path = wallet.at(system::time_of_day()).next_address(UserWallet::AddressUse::any);
    if (!path) return unexpected{input_error(std::string{to_text(path.error())})};
    const PublicKeyHash owner = public_key_hash(wallet.keyring().public_key(*path));
    wallet.apply(ChangeSet{.records = {.labels = {{{LabelKind::address, owner.bytes}, label}}},
                           .issued = *path});
    if (auto saved = driver_->save(); !saved) return unexpected{saved.error()};
    return address_of(owner, wallet.stored().parameters.address_prefix);
}

Result<light::Link> Treasury::invitation() {
    if (!node_) return invitation_of(driver_->wallet());
    const auto answer = call(connection(), "getinvitation");
    if (!answer) return unexpected{answer.error()};
    return light::link_from_text(text_in(json_or_null(*answer), "invitation"));
}

bool Treasury::warn_of_epoch(const light::Fingerprint& epoch) {
    return node_ ? cli::warn_of_epoch(epoch, connection())
                 : cli::warn_of_epoch(epoch, driver_->wallet());
}

Result<SecretBytes<64>> Treasury::seed() {
    const auto file = node::read_wallet_file(location_.wallet);
    if (!file) return unexpected{file.error()};
    if (!file->secret) return unexpected{watch_only_error(location_.wallet + " is")};
    auto passwords = passwords_from(location_.password_file);
    if (!passwords) return unexpected{passwords.error()};
    Error failure;
    for (const SecretBuffer& password : *passwords) {
        const auto secret = keys::open_secret(*file, as_text(password));
        if (secret) {
            passwords_ = {password};
            if (driver_ && !driver_->wallet().unlock(secret->seed()))
                return unexpected{
                    input_error(std::string{to_text(keys::KeyringError::other_seed)})};
            return secret->seed();
        }
        failure = input_error(std::string{to_text(secret.error())});
    }
    return unexpected{failure};
}

Result<void> Treasury::unlock() {
    if (!node_) return driver_->unlock();
    auto passwords = passwords_for(connection(), location_.password_file);
    if (!passwords) return unexpected{passwords.error()};
    passwords_ = *std::move(passwords);
    return {};
}

Result<std::string> Treasury::pay(std::span<const light::Link> links, const FeeFlags& fee,
                                  const std::string& key) {
    if (!node_) return pay_by_servers(links, fee, key);
    json::array texts;
    for (const light::Link& link : links)
        texts.emplace_back(to_text(light::Link{
            .server = {}, .address = link.address, .amount = link.amount, .note = link.note}));
    std::vector<std::string> arguments = arguments_of(fee);
    arguments.insert(arguments.end(), {"links=" + json_text(texts), "idempotency_key=" + key});
    return pay_by_node(connection(), "sendlinks", arguments, passwords_);
}

Result<std::string> Treasury::pay_by_servers(std::span<const light::Link> links,
                                             const FeeFlags& fee, const std::string& key) {
    if (auto unlocked = driver_->unlock(); !unlocked) return unexpected{unlocked.error()};
    light::LightWallet& wallet = driver_->wallet();
    SendOrder order{.outputs = {}, .fee = fee_order_of(fee, wallet), .idempotency_key = key};
    for (const light::Link& link : links) {
        order.outputs.push_back(
            {link.amount.value(),
             owner_of_address(link.address, wallet.stored().parameters.address_prefix).value()});
        order.notes.push_back(link.note);
    }
    const auto receipt = wallet.pay(order, system::time_of_day());
    if (!receipt) return refusal_of(*driver_, receipt.error(), order);
    if (auto sent = deliver(*driver_, receipt->payment, [] {}); !sent)
        return unexpected{sent.error()};
    return to_hex_reversed(receipt->payment.view());
}

Amount outgoing_in(const json::value& row) {
    const std::string text = text_in(row, "amount") + text_in(row, "unpaid");
    return text.starts_with('-') ? amount_from_text(text.substr(1)).value_or(Amount{}) : Amount{};
}

Error error_of_stuck(const json::value& row) {
    return check_error(
        "an earlier payment for this is neither confirmed nor in a mempool",
        fmt::format("wait, or give it up with 'bezant wallet abandon {}'; then repeat this command",
                    text_in(row, "txid")));
}

Result<void> ask_to_go_on(std::string_view question) {
    if (!system::is_terminal(system::standard_input) || confirm(fmt::format("{} [y/N] ", question)))
        return {};
    return unexpected{usage_error("nothing was done", "answer y to go on")};
}

}  // namespace bezant::cli
