// SPDX-License-Identifier: Apache-2.0
// `bezant wallet submit`, `abandon` and `comment`, which concern one signed payment.
#include <fmt/format.h>

#include <memory>

#include "cli/wallet/backend/wallet_backend.hpp"
#include "cli/wallet/wallet_access.hpp"
#include "cli/wallet/wallet_commands.hpp"
#include "core/base/hex.hpp"

namespace bezant::cli {

namespace {

struct DeliveryFlags {
    WalletLocation location;
    std::string subject;  ///< the file to submit, or the id of the payment
    std::string comment;

    [[nodiscard]] TransactionId payment() const {
        return fixed_from_hex_reversed<TransactionId>(subject).value();
    }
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

Result<void> submit_signed(const DeliveryFlags& flags) {
    const auto payment = read_signed_payment(flags.subject);
    if (!payment) return unexpected{payment.error()};
    const auto wallet = open_backend(flags.location, WalletUse::write);
    if (!wallet) return unexpected{wallet.error()};
    const std::string id = to_hex_reversed(transaction_id(*payment).view());
    return (*wallet)->submit(*payment, [&] {
        print_result(flags.location.is_json, json::object{{"txid", id}}, "payment " + id + '\n');
    });
}

Result<void> abandon_payment(const DeliveryFlags& flags) {
    const auto wallet = open_backend(flags.location, WalletUse::abandon);
    if (!wallet) return unexpected{wallet.error()};
    if (auto done = (*wallet)->abandon(flags.payment()); !done) return done;
    print_result(
        flags.location.is_json, json::object{{"txid", flags.subject}},
        "the payment is abandoned. Anyone who has it can still have it confirmed, so pay again "
        "only "
        "with the same idempotency key; or the same amount to the same address, while the history "
        "shows it as abandoned\n");
    return {};
}

Result<void> comment_on_payment(const DeliveryFlags& flags) {
    const auto wallet = open_backend(flags.location, WalletUse::write);
    if (!wallet) return unexpected{wallet.error()};
    auto done = (*wallet)->comment(flags.payment(), flags.comment);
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
    CLI::App* app =
        wallet.add_subcommand("submit", "Broadcast a payment that was signed elsewhere");
    const auto flags = std::make_shared<DeliveryFlags>();
    app->add_option("signed", flags->subject, "File that 'bezant wallet sign' wrote")->required();
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet submit signed.hex --wallet watch-only.bzw");
    return {app, [flags] { return exit_code_of(submit_signed(*flags)); }};
}

Command add_wallet_abandon(CLI::App& wallet) {
    CLI::App* app =
        wallet.add_subcommand("abandon", "Abandon a payment that is stuck, and free its coins");
    const auto flags = std::make_shared<DeliveryFlags>();
    app->add_option("payment", flags->subject, "Id of the payment, as the history shows it")
        ->required()
        ->check(allow_payment_id());
    add_wallet_location(*app, flags->location);
    app->footer("Example: bezant wallet abandon 65a6…13a4 --wallet mia.bzw");
    return {app, [flags] { return exit_code_of(abandon_payment(*flags)); }};
}

}  // namespace bezant::cli
