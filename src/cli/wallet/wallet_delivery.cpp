// SPDX-License-Identifier: Apache-2.0
// `bezant wallet submit`, `abandon` and `comment`, which concern one signed payment.
#include <fmt/format.h>

#include <memory>

#include "cli/wallet/light/light_paying.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/base/hex.hpp"
#include "system/wall_clock.hpp"

namespace bezant::cli {

namespace {

struct DeliveryFlags {
    WalletLocation location;
    std::string subject;  ///< the file to submit, or the id of the payment
    std::string comment;
};

Result<Transaction> read_signed_payment(const std::string& path) {
    const char* const advice = "name the file that 'bezant wallet sign' wrote";
    const auto bytes = read_small_file(path, advice);
    if (!bytes) return unexpected{bytes.error()};
    std::string digits{bytes->begin(), bytes->end()};
    digits.erase(digits.find_last_not_of(" \r\n") + 1);
    auto payment = transaction_from_bytes(from_hex(digits).value_or(Bytes{}));
    if (payment) return *std::move(payment);
    return unexpected{input_error(path + " is not a whole signed transaction", advice)};
}

Result<void> call_node(rpc::HttpClient& node, std::string_view method,
                       const std::vector<std::string>& words) {
    const auto answer = call(node, method, words);
    if (!answer) return unexpected{answer.error()};
    return {};
}

Result<void> submit_signed(const DeliveryFlags& flags) {
    const auto payment = read_signed_payment(flags.subject);
    if (!payment) return unexpected{payment.error()};
    const TransactionId id = transaction_id(*payment);
    const std::string shown = to_hex_reversed(id.view());
    const auto report = [&] {
        print_result(flags.location.is_json, json::object{{"txid", shown}},
                     "payment " + shown + '\n');
    };
    auto node = flags.location.find_node(LightDriver::Use::change);
    if (!node) return unexpected{node.error()};
    if (*node) {
        auto sent = call_node(**node, "sendrawtransaction", {to_hex(encoded(*payment))});
        if (sent) report();
        return sent;
    }
    const auto driver = LightDriver::open_fresh(flags.location.light(), LightDriver::Use::change);
    if (!driver) return unexpected{driver.error()};
    if (auto kept = (*driver)->wallet().submit(*payment, system::time_of_day()); !kept) {
        (*driver)->warn();
        const auto synced = (*driver)->check_synced("and does not know the coins of this payment");
        return synced ? kept : synced;
    }
    return deliver(**driver, id, report);
}

// The servers are asked whether they have the payment, but are not offered it once more. If one
// says that it has, the others are offered it, because that server may only pretend.
Result<void> abandon_light(const DeliveryFlags& flags) {
    const auto opened = LightDriver::open_fresh(flags.location.light(), LightDriver::Use::change,
                                                LightDriver::Offers::withhold);
    if (!opened) return unexpected{opened.error()};
    LightDriver& driver = **opened;
    const auto id = fixed_from_hex_reversed<TransactionId>(flags.subject).value();
    if (driver.wallet().source().is_delivered(id)) {
        driver.wallet().source().wake();
        if (auto synced = driver.sync(); !synced) return synced;
    }
    driver.warn();
    if (auto synced = driver.check_synced("so the payment is kept"); !synced) return synced;
    if (auto given_up = driver.wallet().abandon(id, system::time_of_day()); !given_up)
        return given_up;
    return driver.save();
}

Result<void> abandon_payment(const DeliveryFlags& flags) {
    auto node = flags.location.find_node(LightDriver::Use::change);
    if (!node) return unexpected{node.error()};
    auto done =
        *node ? call_node(**node, "abandontransaction", {flags.subject}) : abandon_light(flags);
    if (!done) return done;
    print_result(
        flags.location.is_json, json::object{{"txid", flags.subject}},
        "the payment is given up. Anyone who has it can still have it confirmed, so pay again only "
        "with the same idempotency key; or the same amount to the same address, while the history "
        "shows it as given up\n");
    return {};
}

Result<void> comment_light(const DeliveryFlags& flags) {
    if (auto plain = light::check_note(flags.comment); !plain) return plain;
    const auto driver = LightDriver::open_fresh(flags.location.light(), LightDriver::Use::change);
    if (!driver) return unexpected{driver.error()};
    light::LightWallet& wallet = (*driver)->wallet();
    const auto id = fixed_from_hex_reversed<TransactionId>(flags.subject).value();
    if (wallet.books().graph().find(id) == nullptr)
        return unexpected{
            input_error("the wallet has no payment of this id", "copy it from the history")};
    wallet.apply({.records = {.labels = {{{LabelKind::payment, id.bytes}, flags.comment}}}});
    return (*driver)->save();
}

Result<void> comment_on_payment(const DeliveryFlags& flags) {
    auto node = flags.location.find_node(LightDriver::Use::change);
    if (!node) return unexpected{node.error()};
    auto done = *node ? call_node(**node, "setcomment",
                                  {flags.subject, json_text(json::value(flags.comment))})
                      : comment_light(flags);
    if (done) print_result(flags.location.is_json, json::object{{"txid", flags.subject}}, {});
    return done;
}

}  // namespace

Command add_wallet_comment(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("comment", "Keep a text with a payment");
    const auto flags = std::make_shared<DeliveryFlags>();
    app->add_option("payment", flags->subject, "Id of the payment, as the history shows it")
        ->required()
        ->check(allow_payment_id());
    app->add_option("text", flags->comment, "The text; it replaces an earlier one")->required();
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet comment 65a6…13a4 \"rent of May\" --wallet mia.bzw");
    return {app, [flags] { return exit_code_of(comment_on_payment(*flags)); }};
}

Command add_wallet_submit(CLI::App& wallet) {
    CLI::App* app = wallet.add_subcommand("submit", "Send a payment that was signed elsewhere");
    const auto flags = std::make_shared<DeliveryFlags>();
    app->add_option("signed", flags->subject, "File that 'bezant wallet sign' wrote")->required();
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet submit signed.hex --wallet watch-only.bzw");
    return {app, [flags] { return exit_code_of(submit_signed(*flags)); }};
}

Command add_wallet_abandon(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("abandon", "Give up a payment that is stuck, and free its coins");
    const auto flags = std::make_shared<DeliveryFlags>();
    app->add_option("payment", flags->subject, "Id of the payment, as the history shows it")
        ->required()
        ->check(allow_payment_id());
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet abandon 65a6…13a4 --wallet mia.bzw");
    return {app, [flags] { return exit_code_of(abandon_payment(*flags)); }};
}

}  // namespace bezant::cli
